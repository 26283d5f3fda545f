// Runs `drive` from options to a result: replays, then runs until one fails, and then shrinks that.
//
//   tl::expected<DriveResult, std::string> result = DriveSystem(options);
//
// A verdict other than "conforms" always comes from the check of a saved run. Threads: all adapters are served from
// the calling thread, in a fixed order, so that a seed gives the same inputs with any number of them.
#pragma once

#include <string>
#include <tl/expected.hpp>

#include "checker/drive/options.h"
#include "checker/drive/results.h"

namespace kelpie::drive {

// The error says which option or file cannot be used. Requires: there is a command, and a replay or a run to make.
[[nodiscard]] tl::expected<DriveResult, std::string> DriveSystem(const DriveOptions& options);

}  // namespace kelpie::drive
