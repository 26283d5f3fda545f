// Recognises a recording that is compared with itself or with a copy.
//
//   RunDigest digest;
//   while (events.Next()) digest.Add(events.written());
//   if (!digest.Text().empty() && digest.Text() == other.Text()) ...
//
// Two executions never agree in all readings of a real clock. A run without such readings may well be repeated exactly,
// as a simulation is, so it has no digest. Baselines store digests, so the function must stay as it is.
#pragma once

#include <cstdint>
#include <string>

#include "trace/file/located_event.h"

namespace kelpie::diff {

class RunDigest {
 public:
  // The order of the events and the names of their files do not count.
  void Add(const trace::file::LocatedEvent& located);
  // Empty if no event had a real time.
  [[nodiscard]] std::string Text() const { return has_real_time_ ? std::to_string(sum_) : ""; }

 private:
  std::uint64_t sum_ = 0;
  bool has_real_time_ = false;
};

}  // namespace kelpie::diff
