// The released form of MedianKeyOf.
#pragma once

#include <string>

#include "checker/diff/sets/profile.h"

namespace kelpie::diff {

// The title of the median of the same latency; any other title as it is.
[[nodiscard]] inline std::string PlainTitle(const std::string& title) {
  const bool has_suffix = title.ends_with(kTailTitle) || title.ends_with(kShortestTitle);
  return has_suffix ? title.substr(0, title.rfind(" (")) : title;
}

}  // namespace kelpie::diff
