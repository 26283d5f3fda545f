// Tries the rejected event alone under other constants, from the states in which it was rejected.
//
//   StepTrial trial(reading, case_index, result, checked.rejected);
//   if (!trial.IsRejectedAlike(options)) CheckTraceAs(reading, options);
//
// Cost: each trial loads the specification. The trace is read up to the event only if the check has not kept it.
#pragma once

#include <cstddef>
#include <memory>

#include "checker/driver/check_options.h"
#include "checker/driver/reading/reading.h"
#include "checker/refine/verdict.h"
#include "checker/report/results.h"

namespace kelpie::driver {

class EventStream;

class StepTrial {
 public:
  // `reading` and `result` outlive the object. Requires: the result is a violation with an event and an explanation.
  StepTrial(const Reading& reading, std::size_t case_index, const refine::CheckResult& result,
            std::shared_ptr<const report::RejectedEvent> rejected);

  // Whether the same check rejects the event again. False also where one step cannot tell, as for an operation.
  [[nodiscard]] bool IsRejectedAlike(CheckOptions options);

 private:
  void FindEvent(EventStream& events);

  const Reading& reading_;
  std::size_t case_index_;
  const refine::CheckResult& result_;
  bool can_tell_;
  std::shared_ptr<const report::RejectedEvent> rejected_;  // null: it must still be read
};

}  // namespace kelpie::driver
