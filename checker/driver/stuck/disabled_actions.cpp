#include "checker/driver/stuck/disabled_actions.h"

#include <algorithm>
#include <utility>

#include "checker/driver/stuck/value_changes.h"
#include "checker/eval/work_limit.h"
#include "checker/refine/explain/differences.h"
#include "checker/report/phrases.h"
#include "checker/report/value_phrases.h"
#include "checker/value/value_order.h"

namespace kelpie::driver {

namespace {

// The line contradicts a next value, and that often follows from the value before the step.
void AddValuesBefore(const program::Program& program, const eval::State& state, eval::ConjunctValue& conjunct) {
  for (eval::ConjunctValue::Part part : std::vector(conjunct.parts)) {
    const auto variable = part.is_primed ? program.spec->FindVariable(part.variable) : std::nullopt;
    const eval::Value* const before = variable ? observe::ValueAt(state, {variable->index, part.path}) : nullptr;
    const auto is_shown = [&](const eval::ConjunctValue::Part& other) {
      return !other.is_primed && other.variable == part.variable;
    };
    if (before == nullptr || std::ranges::any_of(conjunct.parts, is_shown)) continue;
    part.value = *before;
    part.is_primed = false;
    part.is_indirect = true;
    conjunct.parts.push_back(std::move(part));
  }
}

// Two conjuncts give a variable different next values. Returns a sentence about the first few places that differ, and
// shows those places among the parts, in the stead of the whole variable.
std::string DescribeConflict(const program::Program& program, const eval::State& state, std::uint32_t slot,
                             const eval::Value& given, const eval::Value& needed, eval::ConjunctValue& conjunct) {
  constexpr std::size_t kPlacesShownMax = 3;
  constexpr std::size_t kValueBytesMax = 160;
  const auto text = [&](const std::optional<eval::Value>& value) {
    return value ? report::ShownText(*value, kValueBytesMax) : "absent";
  };
  const std::string& name = program.spec->variables[slot].name;
  std::erase_if(conjunct.parts, [&](const auto& part) { return part.variable == name && part.path.empty(); });
  std::vector<ValueChange> changes = ChangesBetween(needed, given);
  changes.resize(std::min(changes.size(), kPlacesShownMax));
  std::string sentence;
  for (const ValueChange& change : changes) {
    sentence += sentence.empty() ? "" : "; ";
    sentence += report::Shorten(observe::PathText(name + "'", change.path), kValueBytesMax);
    if (!change.is_element) {
      sentence += " is " + text(change.after) + ", but this conjunct " +
                  (change.before ? "needs " + text(change.before) : "has no such entry");
    } else if (change.after) {
      sentence += " has " + text(change.after) + ", but this conjunct excludes it";
    } else {
      sentence += " lacks " + text(change.before) + ", but this conjunct needs it";
    }
    if (const eval::Value* const before = observe::ValueAt(state, {slot, change.path}))
      conjunct.parts.push_back(
          {.span = {}, .value = *before, .variable = name, .path = change.path, .is_indirect = true});
  }
  return sentence;
}

}  // namespace

refine::Explanation ExplanationOf(eval::BranchRanking::Miss miss, const eval::State& state,
                                  const report::CheckCase& names) {
  constexpr std::size_t kSetBytesMax = 80;
  const program::Program& program = *names.program;
  eval::ActionInstance& action = miss.nearest.action;
  refine::Explanation explanation;
  explanation.check = miss.nearest.is_guard ? refine::Check::kGuard : refine::Check::kEffect;
  if (action.definition.is_valid()) explanation.nearest_action = program.spec->definition(action.definition).name;
  explanation.arguments = std::move(action.arguments);
  explanation.span = miss.branch.is_valid() && !action.span.is_known() ? program.expr(miss.branch).span : action.span;
  explanation.conjuncts = std::move(miss.nearest.conjuncts);
  explanation.before = miss.between.empty() ? state : miss.between;
  for (eval::ConjunctValue& conjunct : explanation.conjuncts) {
    if (conjunct.truth != eval::ConjunctValue::Truth::kFalse) continue;
    const resolve::Expr& e = program.expr(conjunct.expr);
    // An action under \E is missed as a whole only if the set is empty, so nothing in it is a cause.
    if (e.kind == resolve::ExprKind::kExists && e.level == resolve::Level::kAction && miss.nearest.is_guard) {
      conjunct.causes.clear();
    } else if (conjunct.slot && conjunct.expected && *conjunct.slot < explanation.before.size()) {
      explanation.remark =
          DescribeConflict(program, explanation.before, *conjunct.slot, miss.given, *conjunct.expected, conjunct);
      conjunct.expected.reset();
    } else {
      AddValuesBefore(program, explanation.before, conjunct);
    }
  }
  if (miss.state_set.is_valid() && explanation.remark.empty()) {
    const std::string set = report::OneLine(names.sources->TextOf(program.expr(miss.state_set).span));
    explanation.remark = "no element of " + report::Shorten(set, kSetBytesMax) + " fits; the nearest one is shown";
  }
  return explanation;
}

void ExplainDisabled(eval::Evaluator& evaluator, const eval::State& state, report::Stuck& stuck) {
  constexpr std::size_t kListedMax = 10;
  eval::BranchRanking ranking(std::nullopt, &refine::Distance);
  const auto ignore = [](const eval::Successor&) { return true; };
  if (const eval::Status error = evaluator.Successors(state, ranking.Request(), ignore)) NoteIncomplete(*error, stuck);
  std::vector<eval::BranchRanking::Miss> misses = ranking.TakeMisses();
  stuck.kind = report::Stuck::Kind::kDisabled;
  stuck.states = {state};
  stuck.state_count = 1;
  stuck.unlisted_count = misses.size() - std::min(misses.size(), kListedMax);
  misses.resize(misses.size() - stuck.unlisted_count);
  for (eval::BranchRanking::Miss& miss : misses)
    stuck.explained.result.explanations.push_back(ExplanationOf(std::move(miss), state, stuck.explained));
}

void NoteIncomplete(const std::string& reason, report::Stuck& stuck) {
  if (std::ranges::count(stuck.warnings, "incomplete-report", &report::Warning::code) == 0)
    stuck.warnings.push_back({"incomplete-report", "the explanation is incomplete: " + reason});
}

void NoteIncomplete(const eval::EvalError& error, report::Stuck& stuck) {
  const bool is_limit = eval::WorkLimit::is_reached();
  NoteIncomplete(is_limit ? "the limit max-explain was reached; raise it with --max-explain" : error.message, stuck);
}

}  // namespace kelpie::driver
