// The one place that chooses how a log is read.
//
//   survey -> first reading -> engine -> other readings -> compare
//
//   const Attempt settled = Settle(engine, path, options);
//   RunEngine(engine, settled.input->corrected_reading(), other_options);   // sees the same events
//
// Whatever reads the log again takes the settled reading, and guesses nothing.
#pragma once

#include <string>

#include "checker/driver/reading/engine.h"

namespace kelpie::driver {

// The attempt that is reported, with the doubts that its other readings raise.
// Requires: `following` is given if, and only if, `options.follow` is set.
[[nodiscard]] Attempt Settle(const Engine& engine, const std::string& path, const CheckOptions& options,
                             Following* following = nullptr);

// The reading by which a check of a whole log has numbered its events.
[[nodiscard]] Reading ReadingOf(const report::CheckCase& checked);

// For a comparison of logs that have no mapping.
[[nodiscard]] Reading PlainLogReading(std::string path);
// The same with the lines of several logs in the order of their stamps, if they have any. Requires: `input` has a
// PlainLogReading, and is open.
[[nodiscard]] Reading OrderPlainLogs(TraceInput& input);

}  // namespace kelpie::driver
