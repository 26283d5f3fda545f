// Checks a log under another reading, and compares that verdict with the first.
//
//   const std::vector<CheckCase> others = second.Under(reading);
//   CompareVerdicts(result, Counterpart(others, index), doubt);
//
// If the verdicts agree, the guess did not matter. Otherwise the result gets a doubt.
// ADR 0033 has the reasons.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "checker/driver/reading/engine.h"
#include "checker/driver/reading/log_survey.h"

namespace kelpie::driver {

class SecondCheck {
 public:
  // Both outlive the object.
  SecondCheck(const Engine& engine, const LogSurvey& survey) : engine_(engine), survey_(survey) {}

  // Only for the verdicts, so it writes and prints nothing. Requires: the survey has a finished path.
  [[nodiscard]] std::vector<report::CheckCase> Under(Reading reading) const;

 private:
  const Engine& engine_;
  const LogSurvey& survey_;
};

[[nodiscard]] Reading InStampOrder(Reading reading, trace::file::StampOrder order);

// The result of the same specification under the other reading. If that reading failed as a whole, it has one result.
[[nodiscard]] const refine::CheckResult& Counterpart(const std::vector<report::CheckCase>& others, std::size_t index);

// `doubt` names the guess and ends with the other reading, as in "...; without it".
void CompareVerdicts(refine::CheckResult& result, const refine::CheckResult& other, trace::Doubt doubt);

[[nodiscard]] bool IsDecided(const refine::CheckResult& result);
// "file:line", or empty.
[[nodiscard]] std::string FailedPlaceOf(const refine::CheckResult& result);
// One line may hold many events, as that of a JSON array does.
[[nodiscard]] bool FailAtSameEvent(const refine::CheckResult& one, const refine::CheckResult& other);

}  // namespace kelpie::driver
