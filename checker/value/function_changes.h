// Where two functions differ whose DOMAINs may differ, too: a map that gained a key, or lost one.
//
//   ForEachEntryChange(before, after, [&](const Value& key, const Value* was, const Value* is) { ...; return true; });
//
// `was` and `is` are null outside a DOMAIN. What is the same object is no change; an equal value that was made anew may
// be one. In the order of the keys, until the visitor returns false, which is returned then.
// Requires: functions or sequences. Cost: a look at each key of both; O(changes * log n) where WithEntry or Appended
// made a large one of the other.
#pragma once

#include "checker/value/function_ref.h"
#include "checker/value/value.h"

namespace kelpie::eval {

// Are they functions that can be compared place by place: of one DOMAIN, or sequences of one length?
[[nodiscard]] bool HaveOneDomain(const Value& before, const Value& after);

// Are they functions of different DOMAINs that are best compared key by key? Two sequences are not, unless the second
// is longer: the items of a queue all change their keys.
[[nodiscard]] bool AreComparedByKey(const Value& before, const Value& after);

// Whether two functions are small, or share all but a few of their parts, so that their changes are found in a time
// that does not depend on their size. Cost: O(1).
[[nodiscard]] bool AreCheapToCompare(const Value& before, const Value& after);

using EntryVisitor = FunctionRef<bool(const Value& key, const Value* was, const Value* is)>;

bool ForEachEntryChange(const Value& before, const Value& after, EntryVisitor visit);

// The same of two sequences, of which `after` has lost `shift` items at its beginning. A key is the position in
// `after`, so it is less than 1 for those items.
bool ForEachItemChange(const Value& before, const Value& after, std::ptrdiff_t shift, EntryVisitor visit);

}  // namespace kelpie::eval
