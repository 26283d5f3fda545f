// The phrases about values and their history that the text and the page share.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checker/report/results.h"

namespace kelpie::report {

inline constexpr const char* kBlameLimitText =
    "not every element was tried as the cause, because of a limit; raise it with --max-explain";

// refine::AbridgedText, with control characters as escapes.
[[nodiscard]] std::string ShownText(const eval::Value& value, std::size_t length = 80);
// "item = apple, n = 2", with short values.
[[nodiscard]] std::string ShownBindings(const std::vector<std::pair<std::string, eval::Value>>& bindings);
// A long collection by the elements in question and a count of the others. `location`: its path; may be empty.
[[nodiscard]] std::string RelevantText(const eval::Value& value, const std::string& location,
                                       const refine::Explanation& explanation);
// The record of a set that differs from an absent one in the fewest fields, by those fields. Empty: none is near.
[[nodiscard]] std::string NearestElementText(const eval::Value& set, const eval::Value& absent);
// " is in seen: added by event 1, Handle(id = 7)", which follows the element or its name.
[[nodiscard]] std::string ElementPredicate(const refine::BlamedElement& element,
                                           const std::optional<refine::EventReference>& rejected);
// "set by event 9, Pay(n = 1)", or "f was last changed by" that event.
[[nodiscard]] std::string SetByText(const refine::Writer& writer, const CheckCase& c);
// When the formula last held, and what changed then beside the elements that the explanation lists.
[[nodiscard]] std::vector<std::string> LastHeldLines(const refine::Explanation& explanation, const CheckCase& c);
// The event that began the oldest obligation which the end of the run leaves open. Null: that is not the violation, or
// the event is not known.
[[nodiscard]] const refine::EventReference* OldestObligation(const CheckCase& c);
// The event with "that value" in place of each argument that is this long value.
[[nodiscard]] refine::EventReference WithoutRepeated(refine::EventReference event, const eval::Value& value);

}  // namespace kelpie::report
