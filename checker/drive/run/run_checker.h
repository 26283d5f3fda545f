// Checks runs while they are made, in the way in which `check` will check them when they are saved.
//
//   checker.BeginRun();
//   checker.Feed(events);                        // whenever the run has grown
//   if (!checker.EndRun(events)) ... checker.Result() ...
//
// Up to the first call, the side's refine::Checker takes each event. A run with calls goes to the search over orders
// when it ends, and driver::PossibleStates supplies the states in which its inputs are chosen.
#pragma once

#include <optional>
#include <vector>

#include "checker/driver/driven/possible_states.h"

namespace kelpie::drive {

class RunChecker {
 public:
  // Requires: the side has a checker.
  RunChecker(driver::SpecSide side, trace::Header header);
  RunChecker(const RunChecker&) = delete;
  RunChecker& operator=(const RunChecker&) = delete;

  void BeginRun();
  // Numbers the events, and checks the new ones that precede all calls.
  void Feed(std::vector<trace::Event>& events);
  // Empty: the run cannot go on.
  [[nodiscard]] std::vector<eval::State> States(const std::vector<trace::Event>& events);
  [[nodiscard]] bool IsReturnDue(const std::vector<trace::Event>& events) { return Follow(events).IsReturnDue(); }
  [[nodiscard]] bool IsRefuted(const std::vector<trace::Event>& events) { return Follow(events).is_refuted(); }
  // Returns whether the run conforms.
  [[nodiscard]] bool EndRun(const std::vector<trace::Event>& events);
  // Of the last run, if it does not conform.
  [[nodiscard]] refine::CheckResult Result() { return failure_ ? *failure_ : side_.checker->Finish(); }
  // The counts and doubts of all runs.
  [[nodiscard]] refine::CheckResult Totals();

  [[nodiscard]] bool is_used() const { return is_used_; }
  [[nodiscard]] bool has_calls() const { return has_calls_; }
  [[nodiscard]] driver::SpecSide& side() { return side_; }

 private:
  driver::PossibleStates& Follow(const std::vector<trace::Event>& events);
  [[nodiscard]] refine::CheckResult SearchOrders(const std::vector<trace::Event>& events);

  driver::SpecSide side_;
  trace::Header header_;
  std::optional<driver::PossibleStates> possible_;  // made when it is first needed
  refine::EventReference where_;                    // of the last event that the side has had
  bool is_used_ = false;
  bool has_calls_ = false;
  bool has_idle_ = false;
  std::optional<refine::CheckResult> failure_;
  std::optional<refine::CheckResult> searched_;  // the totals of what the side's checker has not seen
  trace::Doubts doubts_;
};

// Adds the counts, coverage and doubts of further runs.
void AddResult(const refine::CheckResult& more, refine::CheckResult& all);

}  // namespace kelpie::drive
