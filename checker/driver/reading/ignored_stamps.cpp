#include "checker/driver/reading/ignored_stamps.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "checker/driver/input/read_warnings.h"
#include "checker/driver/settings.h"
#include "checker/refine/time_limit.h"
#include "checker/report/doubted_violation.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

constexpr std::array kLateLineDoubts = {trace::DoubtKind::kTimeGoesBack, trace::DoubtKind::kRunsBackwards};

bool IsAboutLateLines(const trace::Doubt& doubt) {
  return std::ranges::any_of(kLateLineDoubts, [&](trace::DoubtKind kind) { return doubt.is(kind); });
}

}  // namespace

void SetIgnoredLinesAside(const Engine& engine, const LogSurvey& survey, Attempt& attempt) {
  Reading reading = attempt.input->corrected_reading();
  const trace::file::StampOrder* const order = attempt.input->reading().lanes.reader.stamp_order.get();
  if (survey.options().maps.empty() || reading.finds_ignored_lines || (order != nullptr && order->sorts_lines)) return;
  const std::optional<observe::BadInput>& bad = attempt.cases.front().result.bad_input;
  const bool has_failed = bad && bad->code == trace::CodeOf(trace::ErrorKind::kTimeOrder);
  // A doubt with a key is that of an entity, and so about steps. But an ignored line may have ended its wait for a late
  // one.
  const auto may_depend_on_ignored_lines = [](const report::CheckCase& c) {
    const bool was_read = !c.result.bad_input || c.result.bad_input->code == "entities";
    return was_read && std::ranges::any_of(c.result.doubts, [&](const trace::Doubt& doubt) {
             return IsAboutLateLines(doubt) &&
                    (doubt.key != report::kEitherOrderKey || c.result.verdict == refine::Verdict::kInconclusive);
           });
  };
  const auto has_ignored_lines = [&](const report::CheckCase& c) {
    return c.result.verdict != refine::Verdict::kConforms || c.result.ignored_count > 0;
  };
  if (!has_failed && (std::ranges::none_of(attempt.cases, may_depend_on_ignored_lines) ||
                      std::ranges::none_of(attempt.cases, has_ignored_lines)))
    return;
  reading.finds_ignored_lines = true;
  // An ignored line may have ended the wait of an entity, or held back a log of a folder.
  if (has_failed || engine.kind == Engine::Kind::kByEntity || order != nullptr) {
    attempt = RunEngine(engine, std::move(reading), survey.options());
    return;
  }
  TraceInput input(std::move(reading), ForVerdictOnly(survey.options()));
  TraceInput::Opened events = input.Open();
  if (!events) return;
  while (events->NextAsWritten() != nullptr) {
    if (refine::TimeLimit::IsReached(survey.options().budget.time_limit)) return;  // the doubts stay
  }
  trace::Doubts of_steps = events->merged().Warnings();
  std::erase_if(of_steps, [](const trace::Doubt& doubt) { return !IsAboutLateLines(doubt); });
  for (report::CheckCase& c : attempt.cases) {
    if (!may_depend_on_ignored_lines(c)) continue;
    for (const trace::DoubtKind kind : kLateLineDoubts) TakeDoubt(c.result, kind);
    for (const trace::Doubt& doubt : of_steps) c.result.AddDoubt(doubt);
  }
}

void SuspectOnlyPartsWithSteps(const LogSurvey& survey, Attempt& attempt) {
  // Where stamps settle which files are nodes, both doubts are gone.
  const auto has_guessed = [](const report::CheckCase& c) {
    return HasDoubt(c.result, trace::DoubtKind::kGuessedNodes);
  };
  if (survey.options().maps.empty() || std::ranges::none_of(attempt.cases, has_guessed)) return;
  TraceInput& input = *attempt.input;
  const std::optional<trace::Doubt> doubt =
      trace::file::SuspectPartsBySteps(survey.path(), input.reading().lanes.reader, input.StepTest());
  for (report::CheckCase& c : attempt.cases) {
    if (!has_guessed(c)) continue;
    trace::Doubts doubts;
    for (const trace::Doubt& one : c.result.doubts) {
      if (!one.is(trace::DoubtKind::kPartsAsNodes)) doubts.push_back(one);
      if (one.is(trace::DoubtKind::kGuessedNodes) && doubt) doubts.push_back(*doubt);
    }
    c.result.SetDoubts(std::move(doubts));
  }
}

}  // namespace kelpie::driver
