#include "checker/entities/time/tick_action.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "checker/base/assert.h"
#include "checker/observe/mapping/clock_actions.h"
#include "checker/program/formula_parts.h"
#include "checker/value/value_order.h"

namespace kelpie::entities {

std::optional<std::int64_t> LatestTimeOf(std::optional<std::uint32_t> clock, const refine::Frontier& states) {
  std::optional<std::int64_t> latest;
  for (const refine::Candidate& one : states) {
    if (clock && one.state[*clock].is_int()) latest = std::max(latest, std::optional(one.state[*clock].as_int()));
  }
  return latest;
}

TickAction::TickAction(EntitySide& side, std::string name) : side_(side), name_(std::move(name)) {
  refine::Stepper& stepper = *side.stepper();
  const program::Program& spec = stepper.program();
  const program::ActionOperator* const action = spec.FindClaimable(name_);
  KELPIE_ASSERT(action != nullptr, "a tick is an action of the specification");
  span_ = spec.spec->definition(action->definition).name_span;
  if (!program::HasEffects(spec)) clock_ = observe::FindClockOf(spec, action->definition);
  if (!clock_) return;
  eval::EvalOptions options = side.spec().search.eval;
  options.counts_truths = false;
  ClockCuts& cuts = cuts_.emplace(spec, stepper.constants(), *clock_);
  cuts.AddTick(action->definition);
  paths_.push_back(program::FindClaimPaths(spec, action->definition));
  for (const refine::HiddenAction& named : stepper.budget().hidden.actions) {
    const program::ActionOperator* const hidden = spec.FindClaimable(named.name);
    if (hidden == nullptr) continue;
    cuts.AddEnabled(hidden->definition);
    paths_.push_back(program::FindClaimPaths(spec, hidden->definition));
  }
  for (const program::Invariant& invariant : spec.invariants) cuts.AddPredicate(invariant.expr);
  for (const program::ActionProperty& property : spec.action_properties) cuts.AddActionProperty(property);
  for (const program::LivenessProperty& property : spec.liveness) cuts.AddTemporal(property.expr);
  cuts.Compile(options);

  const observe::MappedEntities& declarations = side.declarations();
  if (!declarations.has_done() || declarations.does_done_read_line()) return;
  const program::Program& module = declarations.module();
  const auto slot = module.spec->FindVariable(spec.spec->variables[*clock_].name);
  if (!slot || !program::VariablesRead(module, declarations.done())[slot->index]) return;
  cuts_of_done_.emplace(module, declarations.constants(), slot->index).AddPredicate(declarations.done());
  cuts_of_done_->Compile(options);
}

std::optional<TimeInterval> TickAction::QuietTimes(const refine::Frontier& frontier) {
  if (!clock_ || !cuts_) NoteObstacle(span_);
  if (!clock_ || !cuts_ || frontier.empty()) return std::nullopt;
  const eval::Value& now = frontier.front().state[*clock_];
  if (!now.is_int() || now.as_int() == INT64_MAX) return std::nullopt;
  TimeInterval quiet;
  for (const refine::Candidate& candidate : frontier) {
    if (!eval::Same(candidate.state[*clock_], now)) return std::nullopt;
    eval::Status error = cuts_->Narrow(candidate.state, quiet);
    if (!error && cuts_of_done_) error = cuts_of_done_->Narrow(side_.declarations().InModule(candidate.state), quiet);
    if (error) NoteObstacle(error->span.is_known() ? error->span : span_);
    if (error || !IsQuiet(candidate.state, *clock_)) return std::nullopt;
  }
  if (is_ordered()) quiet.low = now.as_int() + (is_strict() ? 1 : 0);
  return quiet;
}

bool TickAction::IsQuiet(const eval::State& state, std::uint32_t clock) {
  eval::Evaluator& evaluator = side_.stepper()->evaluator();
  eval::State next = state;
  next[clock] = eval::Value::Int(state[clock].as_int() + (is_strict() ? 1 : 0));
  const eval::ClaimedAction tick{&paths_.front(), {next[clock]}, {}};
  bool is_quiet = false;
  const auto compare = [&](const eval::Successor& one) { return is_quiet = eval::SameState(one.state, next); };
  if (evaluator.Successors(state, {.claim = &tick}, compare)) return false;
  for (std::size_t i = 1; is_quiet && i < paths_.size(); ++i) {
    eval::ClaimedAction hidden{&paths_[i], {}, {}};
    hidden.parameters.resize(evaluator.program().spec->definition(paths_[i].definition).parameters.size());
    if (evaluator.Successors(state, {.claim = &hidden}, [&](const eval::Successor&) { return is_quiet = false; }))
      return false;
  }
  return is_quiet;
}

void TickAction::NoteObstacle(const tla::Span& span) {
  const auto order = [](const tla::Span& one) { return std::tuple(one.file.index, one.line, one.column); };
  if (!obstacle_.is_known() || order(span) < order(obstacle_)) obstacle_ = span;
}

}  // namespace kelpie::entities
