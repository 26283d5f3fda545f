#include "checker/driver/reading/second_check.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "checker/base/assert.h"
#include "checker/driver/settings.h"
#include "checker/report/phrases.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

// If two files have the same step, the order of ties decides which of the two lines is rejected.
bool RejectSameStepOfTwoFiles(const refine::CheckResult& one, const refine::CheckResult& other) {
  return one.failed_at && other.failed_at && one.failed_at->file != other.failed_at->file &&
         !one.failed_at->action.empty() && one.failed_at->action == other.failed_at->action &&
         one.failed_at->arguments == other.failed_at->arguments;
}

}  // namespace

std::vector<report::CheckCase> SecondCheck::Under(Reading reading) const {
  const std::string finished = survey_.finished_path();
  KELPIE_ASSERT(!finished.empty(), "a log that gets a second check can be read again");
  const bool is_copy = finished != survey_.path();
  if (is_copy) {
    reading.path = finished;
    reading.copy_of_pipe = survey_.pipe_copy();
  }
  CheckOptions options = ForVerdictOnly(survey_.options());
  options.requires_end = false;
  refine::SearchProgress* const progress = options.budget.progress;
  if (progress != nullptr) progress->set_second_reading(true);
  std::vector<report::CheckCase> cases = RunEngine(engine_, std::move(reading), std::move(options)).cases;
  if (progress != nullptr) progress->set_second_reading(false);
  return cases;
}

Reading InStampOrder(Reading reading, trace::file::StampOrder order) {
  reading.is_file_order = false;
  reading.keeps_stamps = reading.keeps_stamps || order.sorts_lines;
  reading.stamp_order = std::make_shared<const trace::file::StampOrder>(std::move(order));
  return reading;
}

const refine::CheckResult& Counterpart(const std::vector<report::CheckCase>& others, std::size_t index) {
  KELPIE_ASSERT(!others.empty(), "a check has a result");
  return others[std::min(index, others.size() - 1)].result;
}

void CompareVerdicts(refine::CheckResult& result, const refine::CheckResult& other, trace::Doubt doubt) {
  const std::string place = FailedPlaceOf(other);
  const bool is_same = result.verdict == other.verdict;
  // A copy has the stamps of its original, so which line fails first depends on the order of ties.
  const bool fails_alike = (FailAtSameEvent(result, other) || RejectSameStepOfTwoFiles(result, other)) &&
                           !doubt.is(trace::DoubtKind::kCopiedLines);
  if (is_same && (Conforms(result) || fails_alike)) return;
  if (Conforms(other)) {
    doubt.message += " the log conforms";
  } else if (Violates(other)) {
    doubt.message += " the log violates" + (place.empty() ? "" : " at " + place);
  } else {
    doubt.message += " the log could not be decided" + (other.bad_input ? ": " + other.bad_input->message : "");
    if (other.limit && report::IsLimitOfSize(*other.limit)) doubt.message += ": " + report::LimitText(other);
  }
  if (doubt.place.file.empty() && other.failed_at && !place.empty() && Violates(other))
    doubt.place = {.file = other.failed_at->file, .line = other.failed_at->line};
  // If both violate, the guess decides only which line is rejected.
  result.AddDoubt(is_same && Violates(result) ? doubt.AsSettled() : std::move(doubt));
}

bool IsDecided(const refine::CheckResult& result) { return Conforms(result) || Violates(result); }

std::string FailedPlaceOf(const refine::CheckResult& result) {
  if (!result.failed_at || result.failed_at->line == 0) return "";
  return result.failed_at->file + ":" + std::to_string(result.failed_at->line);
}

bool FailAtSameEvent(const refine::CheckResult& one, const refine::CheckResult& other) {
  const std::string place = FailedPlaceOf(one);
  if (place != FailedPlaceOf(other)) return false;
  return place.empty() || !one.failed_at || !other.failed_at || one.failed_at->offset == other.failed_at->offset;
}

}  // namespace kelpie::driver
