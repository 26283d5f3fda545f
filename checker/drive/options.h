// The options of `drive`, each with its flag. They belong to the library interface, checker/kelpie.h.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "checker/driver/check_options.h"

namespace kelpie::report {
struct OtherCoverage;
}

namespace kelpie::drive {

enum class Strategy : std::uint8_t { kCoverAndAim, kRandom, kCover, kAim };

struct Progress {
  std::uint64_t run_count = 0;
  std::uint64_t input_count = 0;
  std::size_t action_count = 0;        // that the adapter lists
  std::size_t taken_action_count = 0;  // of these: that have taken effect
  std::uint64_t pair_count = 0;        // of a state and an input, as far as they are known
  std::uint64_t tried_pair_count = 0;
  std::uint64_t shrunk_length = 0;  // while a failure is shrunk: its inputs so far
  std::uint64_t attempt_count = 0;  // of the shrinking; 0: it has not begun
};

struct DriveOptions {
  std::vector<std::string> command;  // the adapter
  std::string folder;                // in which it starts; empty: the current one
  // One specification. --strict, --coverage, hidden actions and the limits of the search apply as in a check.
  CheckOptions check;

  std::vector<std::string> replays;  // --replay; they come before the runs
  std::uint64_t runs_max = 1'000;    // --runs
  std::uint64_t depth_max = 30;      // --depth: requests of one run, without `init` and the last `observe`
  double seconds_max = 0;            // --seconds: no run begins after this time; 0: no limit
  std::uint64_t seed = 1;            // --seed
  std::size_t jobs = 1;              // --jobs

  Strategy strategy = Strategy::kCoverAndAim;             // --strategy
  std::string goal;                                       // --goal: a state predicate
  const report::OtherCoverage* other_coverage = nullptr;  // --covered and --explored; null: there is none
  std::uint64_t states_max = 500'000;                     // --max-states; reached: further states are not remembered

  double timeout_seconds = 10;                              // --timeout; reached: inconclusive
  std::uint64_t line_bytes_max = std::uint64_t{16} << 20U;  // --max-line; reached: bad input
  std::uint64_t log_bytes_max = std::uint64_t{1} << 20U;    // --max-log; reached: the log loses its beginning
  std::uint64_t shrink_runs_max = 5'000;  // --max-shrink; reached: the shortest run so far is reported

  std::string out;            // --out
  std::string export_folder;  // --export; `command` is not used then
  // SIGINT and SIGTERM end the call with the limit "interrupted". Only one call at a time may ask for that.
  bool handles_signals = false;
  std::function<void(const Progress&)> progress;  // called about five times a second
  bool keeps_going = false;                       // --keep-going
};

}  // namespace kelpie::drive
