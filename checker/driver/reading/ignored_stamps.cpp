#include "checker/driver/reading/ignored_stamps.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "checker/driver/input/read_warnings.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

constexpr std::array kLateLineDoubts = {trace::DoubtKind::kTimeGoesBack, trace::DoubtKind::kRunsBackwards};

bool IsAboutLateLines(const trace::Doubt& doubt) {
  return std::ranges::any_of(kLateLineDoubts, [&](trace::DoubtKind kind) { return doubt.is(kind); });
}

void CheckAgain(const Engine& engine, const LogSurvey& survey, Attempt& attempt) {
  Reading reading = attempt.input->corrected_reading();
  reading.step_lines = survey.step_lines();
  attempt = RunEngine(engine, std::move(reading), survey.options());
}

// Ignored lines only add orders, so only a pass or a tie can be wrong. A verdict that holds stays that of the first
// reading, by which `recheck` numbers the events of a witness.
void KeepStepsInOrder(const Engine& engine, LogSurvey& survey, const SecondCheck& second, Attempt& attempt) {
  const auto may_be_wrong = [](const report::CheckCase& c) {
    return c.result.verdict == refine::Verdict::kConforms || HasDoubt(c.result, trace::DoubtKind::kEqualTimes);
  };
  if (std::ranges::none_of(attempt.cases, may_be_wrong) || !survey.FindStepLines(*attempt.input).has_misplaced_noise)
    return;
  const std::vector<report::CheckCase> others = second.Under(attempt.input->corrected_reading());
  const auto verdict_of = [](const report::CheckCase& c) { return c.result.verdict; };
  if (!std::ranges::equal(attempt.cases, others, {}, verdict_of, verdict_of))
    return CheckAgain(engine, survey, attempt);
  for (std::size_t i = 0; i < others.size(); ++i) {
    if (!HasDoubt(others[i].result, trace::DoubtKind::kEqualTimes))
      TakeDoubt(attempt.cases[i].result, trace::DoubtKind::kEqualTimes);
  }
}

// The lines were checked in their places.
void DoubtOnlyLateSteps(const Engine& engine, LogSurvey& survey, Attempt& attempt) {
  // A doubt with a key is that of an entity, and so about steps. But an ignored line may have ended its wait for a late
  // one.
  const auto may_depend_on_ignored_lines = [](const report::CheckCase& c) {
    const bool was_read = !c.result.bad_input || c.result.bad_input->code == "entities";
    return was_read && std::ranges::any_of(c.result.doubts, [&](const trace::Doubt& doubt) {
             return IsAboutLateLines(doubt) &&
                    (doubt.key.empty() || doubt.key == kTieKey || c.result.verdict == refine::Verdict::kInconclusive);
           });
  };
  if (std::ranges::none_of(attempt.cases, may_depend_on_ignored_lines) ||
      survey.FindStepLines(*attempt.input).ignored.empty())
    return;
  // A check by entity has withdrawn its violation already, and an ignored line may have held back a log of a folder.
  if (engine.kind == Engine::Kind::kByEntity || attempt.input->reading().lanes.reader.stamp_order)
    return CheckAgain(engine, survey, attempt);
  trace::order::MergeOptions reading = attempt.input->reading();
  reading.lanes.reader.step_lines = survey.step_lines();
  EventStream events(survey.path(), std::move(reading));
  events.SkipToEnd();
  if (!events.is_open()) return;
  trace::Doubts of_steps = events.merged().Warnings();
  std::erase_if(of_steps, [](const trace::Doubt& doubt) { return !IsAboutLateLines(doubt); });
  for (report::CheckCase& c : attempt.cases) {
    if (!may_depend_on_ignored_lines(c)) continue;
    for (const trace::DoubtKind kind : kLateLineDoubts) TakeDoubt(c.result, kind);
    for (const trace::Doubt& doubt : of_steps) c.result.AddDoubt(doubt);
  }
}

}  // namespace

void SetIgnoredLinesAside(const Engine& engine, LogSurvey& survey, const SecondCheck& second, Attempt& attempt) {
  if (survey.options().maps.empty() || attempt.input->reading().lanes.reader.step_lines) return;
  const trace::file::StampOrder* const order = attempt.input->reading().lanes.reader.stamp_order.get();
  if (order == nullptr || !order->sorts_lines) {
    DoubtOnlyLateSteps(engine, survey, attempt);
  } else if (order->has_decrease && *order->has_decrease) {
    KeepStepsInOrder(engine, survey, second, attempt);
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
