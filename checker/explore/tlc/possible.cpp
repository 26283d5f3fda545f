#include "checker/explore/tlc/possible.h"

#include <algorithm>

#include "checker/eval/constraints.h"
#include "checker/explore/outcome.h"

namespace kelpie::explore {

using eval::State;
using resolve::DefinitionId;

namespace {

constexpr std::string_view kRegister = "s:_possible";

bool IsRegisterRead(const resolve::ResolvedSpec& spec) {
  return std::any_of(spec.exprs.begin(), spec.exprs.end(), [](const resolve::Expr& e) {
    return e.kind == resolve::ExprKind::kString && e.text == kRegister;
  });
}

eval::Status LookAtInitial(eval::Evaluator& evaluator, eval::Constraints& constraints, PossibleJudge& judge) {
  eval::Status error;
  const auto status = evaluator.InitialStates([&](const State& state) {
    const auto allowed = constraints.Allow(state);
    if (!allowed.ok()) error = allowed.error();
    if (allowed.ok() && allowed.value()) error = judge.LookAt(state);
    return !error && !judge.is_done();
  });
  return error ? error : status;
}

}  // namespace

PossibleJudge::PossibleJudge(eval::Evaluator& evaluator)
    : evaluator_(evaluator),
      open_(evaluator.program().model->possible),
      counts_(open_.size()),
      counts_all_(!open_.empty() && IsRegisterRead(*evaluator.program().spec)) {}

eval::Status PossibleJudge::LookAt(const State& state) { return Look(false, state, nullptr); }

eval::Status PossibleJudge::LookAtStep(const State& state, const State& next) { return Look(true, state, &next); }

std::optional<std::string> PossibleJudge::FirstUnmet() const {
  const auto unmet = std::find(counts_.begin(), counts_.end(), 0);
  if (unmet == counts_.end()) return std::nullopt;
  return evaluator_.program().spec->definition(open_[static_cast<std::size_t>(unmet - counts_.begin())]).name;
}

void PossibleJudge::Publish() const {
  std::vector<std::pair<eval::Symbol, eval::Value>> fields;
  for (std::size_t i = 0; i < open_.size(); ++i) {
    fields.emplace_back(eval::Intern(evaluator_.program().spec->definition(open_[i]).name),
                        eval::Value::Int(counts_[i]));
  }
  evaluator_.SetRegister(eval::Value::String(kRegister), eval::Value::Record(std::move(fields)));
}

eval::Status PossibleJudge::Look(bool is_step, const State& state, const State* next) {
  for (std::size_t i = 0; i < open_.size();) {
    const bool is_about_steps = evaluator_.program().spec->definition(open_[i]).level == resolve::Level::kAction;
    const auto holds = is_about_steps == is_step ? evaluator_.Holds(evaluator_.program().Body(open_[i]), &state, next)
                                                 : eval::Result<bool>(false);
    if (!holds.ok()) return holds.error();
    if (holds.value() && !counts_all_) {
      open_.erase(open_.begin() + static_cast<std::ptrdiff_t>(i));
      counts_.pop_back();
    } else {
      counts_[i] += holds.value() ? 1 : 0;
      ++i;
    }
  }
  return std::nullopt;
}

void JudgePossible(eval::Evaluator& evaluator, eval::RunningExploration& running, const StateStore& states,
                   ExploreResult& result) {
  PossibleJudge judge(evaluator);
  const program::Program& program = evaluator.program();
  const auto is_about_steps = [&](DefinitionId id) {
    return program.spec->definition(id).level == resolve::Level::kAction;
  };
  const auto look = [&](auto&& look_at) {
    for (std::uint32_t i = 0; i < states.size() && !judge.is_done() && result.outcome == Outcome::kOk; ++i) {
      running.LookAt(states.level(i));
      if (const eval::Status error = look_at(states.state(i))) FailWithError(result, *error);
    }
  };
  if (judge.is_done() || result.outcome != Outcome::kOk) return;
  // A step in three ways is counted three times.
  const eval::SuccessorRequest request{.count_ways = judge.counts_all()};
  if (!judge.counts_all()) look([&](const State& state) { return judge.LookAt(state); });
  // SYMMETRY and VIEW take states for one that a predicate may tell apart.
  const std::vector<DefinitionId>& all = program.model->possible;
  if (judge.counts_all() || program.model->symmetry || program.model->view ||
      std::any_of(all.begin(), all.end(), is_about_steps)) {
    eval::Constraints constraints(evaluator);
    running.LookAt(1);
    if (const eval::Status error = LookAtInitial(evaluator, constraints, judge)) {
      FailWithError(result, *error);
      return;
    }
    look([&](const State& state) {
      eval::Status error;
      const auto status = evaluator.Successors(state, request, [&](const eval::Successor& next) {
        const auto allowed = constraints.Allow(state, next.state);
        if (!allowed.ok()) error = allowed.error();
        if (allowed.ok() && allowed.value()) error = judge.LookAt(next.state);
        if (allowed.ok() && allowed.value() && !error) error = judge.LookAtStep(state, next.state);
        return !error && !judge.is_done();
      });
      return error ? error : status;
    });
  }
  running.LookAt(0);
  if (result.outcome == Outcome::kOk) JudgePossible(judge, result);
}

void JudgePossible(const PossibleJudge& judge, ExploreResult& result) {
  if (judge.counts_all()) judge.Publish();
  const std::optional<std::string> unmet = judge.FirstUnmet();
  if (unmet && result.outcome == Outcome::kOk) Fail(result, Outcome::kPostcondition, *unmet);
}

}  // namespace kelpie::explore
