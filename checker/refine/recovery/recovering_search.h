// Follows a trace past its rejected events, for --keep-going.
//
//   RecoveringSearch search(stepper, split, header, clock_error_ns, proved_index, listener);
//   while (... && !search.stop()) search.Feed(event, where, terms);
//   CheckResult rest = search.Finish();
//
// Every finding after the first rests on the guesses of recovery.h, so this search gives no trace its verdict.
#pragma once

#include <bitset>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "checker/observe/observer.h"
#include "checker/refine/frontier_search.h"
#include "checker/refine/recovery/guess_checker.h"
#include "checker/refine/recovery/guess_limit.h"
#include "checker/refine/recovery/recovery_counts.h"
#include "checker/refine/recovery/tied_events.h"

namespace kelpie::refine {

class RecoveringSearch {
 public:
  // A finding is a violation, an evaluation error or bad input.
  struct Listener {
    // Returns whether the user has accepted its cause.
    std::function<bool(const CheckResult&)> add;
    std::function<bool(const CheckResult&)> is_known;  // its cause has an example already
  };

  // The stepper has the program of `split`, and both outlive the object. `clock_error_ns`: absent if the trace has one
  // order. `proved_index`: of the event that the first finding must be about; 0: any.
  RecoveringSearch(Stepper& stepper, const SplitProgram& split, const trace::Header& header,
                   std::optional<std::int64_t> clock_error_ns, std::uint64_t proved_index, Listener listener);

  void Feed(const trace::Event& event, EventReference where, const observe::EventTerms& terms);
  // Unless the search has stopped: the result as if the rejected events had been explained. It may violate a
  // liveness property.
  [[nodiscard]] CheckResult Finish();

  [[nodiscard]] const std::optional<RecoveryStop>& stop() const { return stop_; }
  [[nodiscard]] const RecoveryCounts& counts() const { return counts_; }

 private:
  void TakeTies();
  // `has_all_orders`: no other order of the events could explain this one.
  void Take(observe::Observation& observation, const EventReference& where, bool has_all_orders);
  [[nodiscard]] std::optional<RecoveryStop> FindStop(const EventReference& where, bool has_all_orders);
  // Rejects the event without a search for writers and offending elements, if its cause needs no example.
  void RejectIfKnown(observe::Observation observation, const EventReference& where);
  void Recover(const observe::Observation& observation, const EventReference& where, bool is_repeated);
  // Reports what GuessChecker finds, except for what the event was rejected for.
  void ReportBroken(const Frontier* before, const Frontier& after, const EventReference& where);
  // Whether a number that cannot be adopted, such as Len(queue), is off by as much as at its last finding.
  [[nodiscard]] bool RepeatsOffset(const Explanation& why);

  Stepper& stepper_;
  observe::Observer observer_;
  FrontierSearch search_;
  FrontierSearch probe_{stepper_, ""};
  EventStepper steps_{stepper_};
  GuessChecker guesses_;
  GuessLimit limit_;
  std::optional<TiedEvents> ties_;
  std::uint64_t proved_index_;
  Listener listener_;
  RecoveryCounts counts_;
  std::optional<RecoveryStop> stop_;
  bool has_recovered_ = false;
  std::bitset<20> rejections_;                    // of the last events
  std::deque<std::uint64_t> recent_;              // hashes of the last events
  std::map<std::string, std::uint64_t> offsets_;  // by the paths that a false comparison has read
};

}  // namespace kelpie::refine
