#include "checker/diff/sets/guard_measures.h"

#include <algorithm>
#include <vector>

#include "checker/driver/trace_check.h"
#include "checker/report/phrases.h"

namespace kelpie::diff {

namespace {

// A violation is not proved, because that may never end.
std::map<std::uint64_t, eval::State> FindBehavior(StepReader& reader) {
  const RunInput& input = reader.input();
  CheckOptions options = driver::ForVerdictOnly(input.options().CheckOptionsOf(input.path()));
  options.specs = {reader.side()->c.spec_file};
  options.budget.is_vacuity_wanted = false;
  options.budget.is_witness_wanted = true;
  options.budget.orders.is_first_search_enough = true;
  const report::CheckCase checked = std::move(driver::CheckTraceAs(input.reading(), options).front());
  std::map<std::uint64_t, eval::State> before;
  if (checked.result.verdict != refine::Verdict::kConforms) return before;
  eval::State state(checked.program->spec->variables.size());
  for (const refine::WitnessStep& step : checked.result.witness) {
    if (step.kind != refine::WitnessKind::kInitial) before.try_emplace(step.index, state);
    for (const refine::StateEdit& edit : step.edits) refine::ApplyEdit(edit, state);
  }
  return before;
}

}  // namespace

States GuardMeasures::StateBefore(const Step& step) {
  if (!behavior_ || behavior_->empty()) {
    States states = reader_.side()->checker->States();
    const refine::Budget& budget = reader_.side()->search.budget;
    if (!behavior_ && !budget.hidden.actions.empty() && states.size() > budget.small_frontier_max)
      behavior_ = FindBehavior(reader_);
    states.resize(std::min<std::size_t>(states.size(), 1));
    return states;
  }
  auto found = behavior_->extract(step.where.index);
  return found ? States{std::move(found.mapped())} : States();
}

void GuardMeasures::Add(std::span<const Step> steps) {
  std::vector<States> before;
  for (const Step& step : steps) {
    if (!is_followed_) return;
    (void)counter_.After(before.emplace_back(StateBefore(step)), step);
    is_followed_ = behavior_ && !behavior_->empty() ? step.is_checkable : Follow(reader_, step);
  }
  if (!FindNewOutcomes(counter_, nullptr)) return;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    (void)locator_.After(before[i], steps[i]);
    LazyExample example(steps[i]);
    FindNewOutcomes(locator_, &example);
  }
}

bool GuardMeasures::FindNewOutcomes(StepRunner& runner, LazyExample* step) {
  bool is_any_new = false;
  for (const eval::TruthCount& count : runner.evaluator().TruthCounts()) {
    for (const bool truth : {true, false}) {
      const bool occurs = truth ? count.held_count > 0 : count.held_count < count.evaluated_count;
      if (!occurs || examples_.contains({count.expr.index, truth})) continue;
      is_any_new = true;
      if (step != nullptr) examples_[{count.expr.index, truth}] = step->Get();
    }
  }
  return is_any_new;
}

bool GuardMeasures::AddTo(const std::string& spec, Profile& profile) {
  constexpr std::size_t kTextBytesMax = 100;
  if (!is_followed_) return false;
  const program::Program& program = counter_.evaluator().program();
  // A condition is named by its text and its definition, which stay the same when other lines of the file change.
  std::map<MeasureKey, std::map<std::string, Tally>> conditions;
  for (const eval::TruthCount& count : counter_.evaluator().TruthCounts()) {
    const resolve::Expr& expr = program.expr(count.expr);
    if (count.evaluated_count == 0 || expr.level > resolve::Level::kState || !expr.span.is_known()) continue;
    const auto definition = std::ranges::find_if(program.spec->definitions, [&](const resolve::Definition& one) {
      return !one.is_local && one.span.file == expr.span.file && one.span.line <= expr.span.line &&
             expr.span.line <= one.span.end_line;
    });
    const bool is_named = definition != program.spec->definitions.end();
    // A constant, such as the set of all logged ids, is computed once and says nothing about the steps.
    if (is_named && definition->level == resolve::Level::kConstant && definition->parameters.empty()) continue;
    const std::string name = is_named ? definition->name : "";
    const std::string text =
        report::Shorten(report::OneLine(reader_.side()->c.sources->TextOf(expr.span)), kTextBytesMax);
    std::string title = "`" + text + "`";
    if (!name.empty()) title.append(" in ").append(name);
    std::map<std::string, Tally>& tallies = conditions[{spec, MeasureKind::kGuard, name, title}];
    for (const bool truth : {true, false}) {
      Tally& tally = tallies[truth ? "TRUE" : "FALSE"];
      tally.count +=
          truth ? count.held_count : count.evaluated_count - std::min(count.held_count, count.evaluated_count);
      if (!tally.example) tally.example = examples_[{count.expr.index, truth}];
    }
  }
  for (const auto& [key, tallies] : conditions) profile.AddShares(key, tallies);
  return true;
}

}  // namespace kelpie::diff
