// Checks one trace against the specifications that it is about.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checker/driver/check_options.h"
#include "checker/report/results.h"

namespace kelpie::driver {

class Following;
struct Reading;

// What follows the verdict.
enum class LastStep : std::uint8_t {
  kRefuseUnknownLines,
  // A pass that owes something to a liveness property gets the doubt open-obligation. The caller weighs the doubts, and
  // then calls RefuseUnknownLines.
  kDoubtObligations,
  kNone,
};

// One case for each specification, or one without a program if the trace or the specifications cannot be read.
// `is_strict`, `jobs` and `progress` of the options are the caller's job. `following` is the caller's own way to wait
// for more events, and requires `options.follow`.
[[nodiscard]] std::vector<report::CheckCase> CheckTrace(const std::string& path, const CheckOptions& options,
                                                        LastStep last = LastStep::kRefuseUnknownLines,
                                                        Following* following = nullptr);

// CheckTrace without other readings, repairs and an explorer. It numbers the events as a plain TraceInput does.
// Requires: `options.follow` is not set.
[[nodiscard]] std::vector<report::CheckCase> CheckTraceAsDeclared(const std::string& path, const CheckOptions& options);
// The same under a reading that an earlier check has settled (reading/settle.h). It refuses no unknown line.
[[nodiscard]] std::vector<report::CheckCase> CheckTraceAs(const Reading& reading, const CheckOptions& options);

}  // namespace kelpie::driver
