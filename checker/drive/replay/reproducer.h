// Runs scripts again to see whether they fail as a given run did, and keeps the smallest run that has.
//
//   Reproducer reproducer(runner, lister, reason, attempts_max, failure, on_attempt);
//   reproducer.MeasureRate();
//   if (reproducer.Try(candidate, true)) ... reproducer.script() ...
//
// Limits: --max-shrink runs. A flaky failure and a hang also get only a time that is proportional to it.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "checker/drive/replay/replayer.h"
#include "checker/drive/run/runner.h"
#include "checker/driver/refusal.h"

namespace kelpie::drive {

// Why a run has failed.
struct Reason {
  refine::Verdict verdict = refine::Verdict::kConforms;
  driver::Refusal refusal;  // its places are whole variables
  std::string property;     // of a liveness violation
  std::string death;        // how the adapter ended
  bool is_hang = false;
  bool has_calls = false;  // the false conjunct then depends on the order that the search has tried

  [[nodiscard]] static Reason OfLastRun(Runner& runner);
  [[nodiscard]] bool is_shrinkable() const { return verdict == refine::Verdict::kViolates || is_hang; }
  [[nodiscard]] bool IsLike(const Reason& other) const;
};

// The requests that name an action.
[[nodiscard]] std::uint64_t CountInputs(const std::vector<trace::Event>& events);

// `factor` times the mean wait for a failure with this rate, or 1 if every replay failed.
[[nodiscard]] std::uint64_t RepeatsFor(std::uint64_t reproduced_count, std::uint64_t replay_count,
                                       std::uint64_t factor);

class Reproducer {
 public:
  // The runner, the lister and `failure`, which has the failing run, outlive the object.
  Reproducer(Runner& runner, InputLister& lister, Reason reason, std::uint64_t attempts_max, FailedRun& failure,
             std::function<void()> on_attempt);

  // Replays the present script until it is known how often it fails. Earlier runs of it count.
  // `is_rough`: a rare failure gets no further replays.
  void MeasureRate(bool is_rough = false);
  // Each later candidate is run until the same requests have been sent this often, for whichever candidate.
  // `is_thorough`: also one that has lost the last race, or the rejected action.
  void SetRepeats(std::uint64_t count, bool is_thorough);
  // Adopts the candidate's run if it fails. `must_be_smaller`: false if the candidate is simpler in its values.
  bool Try(const Script& candidate, bool must_be_smaller);
  // Replays the present script in a new adapter process, with the whole --timeout.
  void Confirm();

  [[nodiscard]] const FailedRun& failure() const { return failure_; }
  [[nodiscard]] const InputLister& lister() const { return lister_; }
  [[nodiscard]] const Script& script() const { return script_; }
  // As Replayer has them; empty before a replay has failed.
  [[nodiscard]] const std::vector<PositionRef>& positions() const { return positions_; }
  // The adapter's log at the end of the run in FailedRun::events.
  [[nodiscard]] const std::string& log() const { return log_; }
  [[nodiscard]] const Reason& last_reason() const { return last_reason_; }

 private:
  [[nodiscard]] double Seconds() const {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - begin_).count();
  }
  [[nodiscard]] bool Reproduces(Replayer& replayer);
  bool Adopt(const Replayer& replayer, bool must_be_smaller);
  [[nodiscard]] bool MayGoOn();
  [[nodiscard]] std::uint64_t RepeatsOf(const Script& sent) const;

  Runner& runner_;
  InputLister& lister_;
  const Reason reason_;
  Reason last_reason_;  // of the adopted run
  std::uint64_t attempts_max_;
  double seconds_max_;
  const std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  FailedRun& failure_;
  const std::vector<trace::Event> original_;
  std::function<void()> on_attempt_;
  Script script_;  // of failure_.events
  std::vector<PositionRef> positions_;
  std::string log_;
  std::set<std::string> tried_;                      // the requests of earlier candidates
  std::map<std::string, std::uint64_t> run_counts_;  // by the requests that were really sent
  std::uint64_t repeat_count_ = 1;
  bool is_thorough_ = true;
  std::uint64_t timeout_count_ = 0;
  bool is_stopped_ = false;
};

}  // namespace kelpie::drive
