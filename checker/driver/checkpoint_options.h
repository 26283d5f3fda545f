// Where a check saves its progress, and where it resumes from.
#pragma once

#include <string>

namespace kelpie::driver {

struct CheckpointOptions {
  std::string file;     // --checkpoint; empty: none is written
  std::string resume;   // --resume; empty: from the beginning
  double seconds = 30;  // --checkpoint-every: between two of them; 0: as often as it can be
  [[nodiscard]] bool is_wanted() const { return !file.empty() || !resume.empty(); }
};

}  // namespace kelpie::driver
