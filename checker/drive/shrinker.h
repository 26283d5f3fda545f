// Shrinks a violating run by running the system again.
//
//   Shrinker shrinker(runner, lister, attempts_max, failure, on_attempt);
//   shrinker.Shrink();                          // failure.events is the violating run, and then the shrunk one
//
// It removes ranges of requests, single ones and pairs, and then tries earlier values of arguments, until nothing
// helps. An attempt counts if it is rejected for the same reason (driver::Refusal). If the failure is flaky, each
// attempt is repeated. Source: Zeller and Hildebrandt, Simplifying and Isolating Failure-Inducing Input (2002).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "checker/drive/replayer.h"
#include "checker/drive/runner.h"
#include "checker/driver/refusal.h"

namespace kelpie::drive {

// The requests that name an action.
[[nodiscard]] std::uint64_t CountInputs(const std::vector<trace::Event>& events);

class Shrinker {
 public:
  // Requires: the runner's last run is a violation. The runner, the lister and `failure` outlive the object.
  Shrinker(Runner& runner, const InputLister& lister, std::uint64_t attempts_max, FailedRun& failure,
           std::function<void()> on_attempt);

  void Shrink();
  // The adapter's log at the end of the run in FailedRun::events.
  [[nodiscard]] const std::string& log() const { return log_; }

 private:
  struct Reason {
    refine::Verdict verdict = refine::Verdict::kConforms;
    driver::Refusal refusal;
    std::string property;  // of a liveness violation
    std::string death;     // how the adapter ended
    friend bool operator==(const Reason&, const Reason&) = default;
  };

  [[nodiscard]] Reason ReasonOfLastRun();
  [[nodiscard]] bool Reproduces(Replayer& replayer);
  // Runs the present script until it is known how often it fails.
  void MeasureReproduction();
  void Adopt(const Replayer& replayer);
  // `must_be_shorter`: false if the candidate is simpler in its arguments.
  bool Try(const Script& candidate, bool must_be_shorter);
  bool TryWithout(std::size_t begin, std::size_t count, std::size_t also = SIZE_MAX);
  bool RemoveRanges();
  bool RemovePairs();
  bool LowerArguments();
  bool LowerArgument(std::size_t index, const std::string& name, const trace::Value& value);

  Runner& runner_;
  const InputLister& lister_;
  std::uint64_t attempts_max_;
  FailedRun& failure_;
  std::function<void()> on_attempt_;
  Reason reason_;
  Script script_;                                 // of failure_.events
  std::map<std::size_t, PositionRef> positions_;  // as Replayer has them; empty before a replay has failed
  std::string log_;
  std::set<std::string> tried_;  // the requests of attempts that did not fail
  std::uint64_t repeat_count_ = 1;
  std::uint64_t timeout_count_ = 0;
  bool is_stopped_ = false;
};

}  // namespace kelpie::drive
