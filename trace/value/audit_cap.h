// The size at which an audit, or the search for another reading of a log, stops collecting.
//
//   constexpr AuditCap kIds{1'000, "ids", "further ones were not compared"};
//   if (!kIds.IsReached(ids.size())) ids.insert(id);
//   if (kIds.IsReached(ids.size())) doubts.push_back(kIds.DoubtAt(place));
//
// A cap has no state, so a table that threads have merged or a checkpoint has restored shows that it was reached.
#pragma once

#include <cstddef>
#include <string>
#include <utility>

#include "trace/value/doubt_kind.h"

namespace kelpie::trace {

struct AuditCap {
  std::size_t max;
  const char* counted;      // a plural; it is also the key of the doubt
  const char* consequence;  // a sentence in lower case
  // kAdviceCap if the audit can find only advice, since what it misses then leaves the verdict true.
  DoubtKind kind = DoubtKind::kAuditCap;

  [[nodiscard]] constexpr bool IsReached(std::size_t count) const { return count >= max; }
  [[nodiscard]] Doubt DoubtAt(Place place) const {
    std::string cause = "the limit of " + std::to_string(max) + " " + counted + " was reached, so " + consequence;
    return Doubt(kind, std::move(place), std::move(cause)).WithKey(counted);
  }
};

}  // namespace kelpie::trace
