// Recognises a recording that is compared with itself or with a copy.
//
//   RunDigest digest;
//   while (events.Next()) digest.Add(events.written());
//   if (!digest.Text().empty() && digest.Text() == other.Text()) ...
//
// Two executions never agree in all readings of a real clock. A run without such readings may well be repeated exactly,
// as a simulation is, so it has no digest. A clock that counts from zero is taken for a simulated one, and two runs may
// lie within one whole second.
// Baselines store digests, so the function must stay as it is.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "trace/file/located_event.h"

namespace kelpie::diff {

class RunDigest {
 public:
  // The order of the events and the names of their files do not count.
  void Add(const trace::file::LocatedEvent& located);
  // Empty if another execution may have the same times.
  [[nodiscard]] std::string Text() const { return has_telling_time_ ? std::to_string(sum_) : ""; }

 private:
  std::uint64_t sum_ = 0;
  std::optional<std::int64_t> first_ns_;
  bool has_telling_time_ = false;
};

}  // namespace kelpie::diff
