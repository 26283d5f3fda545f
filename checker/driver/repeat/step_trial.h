// Tries the rejected event alone under other constants, from the states in which it was rejected.
//
//   StepTrial trial(reading, case_index, checked, rejected);
//   if (trial.is_possible() && trial.IsAccepted(options)) ...
//
// Cost: each trial loads the specification. The trace is read up to the event only if the check has not kept it.
#pragma once

#include <cstddef>
#include <memory>
#include <vector>

#include "checker/driver/check_options.h"
#include "checker/driver/reading/reading.h"
#include "checker/refine/verdict.h"
#include "checker/report/results.h"

namespace kelpie::driver {

class EventStream;

class StepTrial {
 public:
  // Requires: `checked` is a violation at the event `where`, with an explanation.
  StepTrial(Reading reading, std::size_t case_index, const report::CheckCase& checked, refine::EventReference where);

  // False where one step cannot tell, as for an operation.
  [[nodiscard]] bool is_possible() const { return is_possible_; }
  [[nodiscard]] bool IsAccepted(CheckOptions options);

 private:
  void FindEvent(EventStream& events);

  Reading reading_;
  std::size_t case_index_;
  refine::EventReference where_;
  bool begins_in_init_;  // the event is the first one, so each trial has the initial states of its own constants
  bool is_possible_;
  std::vector<eval::State> before_;
  std::shared_ptr<const report::RejectedEvent> rejected_;  // null: it must still be read
};

}  // namespace kelpie::driver
