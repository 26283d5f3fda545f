#include "checker/driver/reading/stamp_guesses.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/driver/input/read_warnings.h"
#include "checker/driver/settings.h"
#include "trace/file/log/line_time.h"
#include "trace/file/log/stamp_meanings.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

bool HasGuessedDate(const std::vector<report::CheckCase>& cases) {
  return std::ranges::any_of(cases, [](const auto& c) {
    return HasDoubt(c.result, trace::DoubtKind::kGuessedDate) || HasDoubt(c.result, trace::DoubtKind::kGuessedZone);
  });
}

// A guessed order of the stamps holds the first one of each log, so it is found again.
Reading WithStampChoice(const LogSurvey& survey, const Attempt& attempt, std::size_t choice) {
  Reading reading = attempt.input->corrected_reading();
  reading.stamp_choice = choice;
  if (!reading.stamp_order) return reading;
  Reading unordered = reading;
  unordered.stamp_order = nullptr;
  TraceInput input(std::move(unordered), ForVerdictOnly(survey.options()));
  std::optional<trace::file::StampOrder> order = input.Open() ? input.FindStampOrder(input.path()) : std::nullopt;
  if (!order) return reading;
  order->sorts_lines = reading.stamp_order->sorts_lines;
  return InStampOrder(std::move(reading), std::move(*order));
}

// Stamps that only choose among the orders of concurrent logs cause no violation.
bool MayViolateByStamps(const trace::file::ReaderOptions& reader) {
  return !reader.stamp_order || reader.stamp_order->sorts_lines ||
         reader.reads_field(std::string(trace::file::kLineTimeField));
}

}  // namespace

void CompareStampMeanings(const LogSurvey& survey, const SecondCheck& second, Attempt& attempt) {
  const CheckOptions& options = survey.options();
  const std::string finished = survey.finished_path();
  const bool is_prefix = options.at > 0 && !options.checkpoint.is_wanted();
  bool is_open = HasGuessedDate(attempt.cases);
  std::vector<std::vector<report::CheckCase>> others;
  // The copy of a pipe is settled by all its lines, so its first meaning may be another one.
  for (std::size_t choice = finished == survey.path() ? 1 : 0; choice < trace::file::StampMeaning::kChoiceCount;
       ++choice) {
    if (!is_open || finished.empty() || !(survey.is_whole_check() || is_prefix)) break;
    is_open = HasGuessedDate(others.emplace_back(second.Under(WithStampChoice(survey, attempt, choice))));
  }
  for (std::size_t i = 0; i < attempt.cases.size(); ++i) {
    refine::CheckResult& result = attempt.cases[i].result;
    if (!IsDecided(result)) continue;
    std::optional<trace::Doubt> guessed = TakeDoubt(result, trace::DoubtKind::kGuessedDate);
    if (!guessed) guessed = TakeDoubt(result, trace::DoubtKind::kGuessedZone);
    if (Violates(result) && !MayViolateByStamps(attempt.input->reading().lanes.reader)) {
      TakeDoubt(result, trace::DoubtKind::kMissingDate);
      continue;
    }
    const auto differs = [&](const auto& cases) { return Counterpart(cases, i).verdict != result.verdict; };
    if (const auto other = std::ranges::find_if(others, differs); guessed && other != others.end()) {
      guessed->message += "; in another meaning of the stamps";
      CompareVerdicts(result, Counterpart(*other, i), guessed->As(trace::DoubtKind::kGuessedDate));
    } else if (guessed && is_open) {
      result.AddDoubt(std::move(*guessed));
    }
  }
}

}  // namespace kelpie::driver
