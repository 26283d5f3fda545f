// Tries the rejected event alone under other constants, from the states in which it was rejected.
//
//   StepTrial trial(reading, case_index, result);
//   if (!trial.IsRejectedAlike(options)) CheckTraceAs(reading, options);
//
// Cost: the trace is read once up to the event, and each trial loads the specification.
#pragma once

#include <cstddef>
#include <optional>

#include "checker/driver/check_options.h"
#include "checker/driver/reading/reading.h"
#include "checker/refine/verdict.h"
#include "trace/value/event.h"

namespace kelpie::driver {

class EventStream;

class StepTrial {
 public:
  // `reading` and `result` outlive the object. Requires: the result is a violation with an event and an explanation.
  StepTrial(const Reading& reading, std::size_t case_index, const refine::CheckResult& result);

  // Whether the same check rejects the event again. False also where one step cannot tell, as for an operation.
  [[nodiscard]] bool IsRejectedAlike(CheckOptions options);

 private:
  void FindEvent(EventStream& events);

  const Reading& reading_;
  std::size_t case_index_;
  const refine::CheckResult& result_;
  bool can_tell_;
  std::optional<trace::Event> event_;
  refine::EventReference where_;
};

}  // namespace kelpie::driver
