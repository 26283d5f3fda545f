#include "checker/refine/coverage/unlogged_invariants.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <utility>

#include "checker/program/expr_editor.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/abstract/term_interpreter.h"
#include "checker/refine/coverage/antecedents.h"

namespace kelpie::refine {

namespace {

// An action that a logged one applies keeps its steps.
std::shared_ptr<const program::Program> WithoutActions(const program::Program& program,
                                                       const std::set<std::string>& names) {
  program::ExprEditor editor(program);
  const resolve::ExprId never = editor.Add({.kind = resolve::ExprKind::kBool});
  for (const program::ActionOperator& action : program.actions) {
    const auto applies_it = [&](const program::ActionOperator& other) {
      return other.is_leaf && !names.contains(other.name) &&
             program::MayApply(program, program.Body(other.definition), action.definition);
    };
    if (!action.is_leaf || !names.contains(action.name) || std::ranges::any_of(program.actions, applies_it)) continue;
    editor.SetBody(program.Effective(action.definition), never);
  }
  return editor.program();
}

// The values that the steps of one program can give each variable by itself.
class VariableRanges {
 public:
  VariableRanges(const std::shared_ptr<const program::Program>& program, const eval::ConstantValues& constants,
                 std::span<const eval::State> starts)
      : program_(*program),
        evaluator_(program, constants, {}),
        interpreter_(program_, evaluator_, work_left_),
        any_(program_.spec->variables.size()),
        first_(any_.size(), AbstractValue::None()) {
    for (const eval::State& state : starts) {
      for (std::size_t slot = 0; slot < first_.size(); ++slot)
        first_[slot] = Join(first_[slot], AbstractValue::Of(state[slot]));
    }
    if (starts.empty()) AssumeInit();
  }

  [[nodiscard]] bool MayHold(resolve::ExprId formula) {
    AbstractState state = any_;
    const std::vector<bool> is_read = program::VariablesRead(program_, formula);
    for (std::uint32_t slot = 0; slot < state.size(); ++slot) {
      if (is_read[slot]) state[slot] = RangeOf(slot);
    }
    return !interpreter_.Assume(formula, {state, any_}).empty();
  }

 private:
  static constexpr std::int64_t kWorkMax = 2'000'000;  // visited terms; later variables may have any value

  void AssumeInit() {
    first_ = any_;
    for (const resolve::ExprId conjunct : program_.init)
      first_ = interpreter_.Satisfying(first_, conjunct).value_or(first_);
  }

  const AbstractValue& RangeOf(std::uint32_t slot) {
    constexpr std::size_t kJoinedRounds = 3;  // later rounds widen
    const auto [known, is_new] = ranges_.try_emplace(slot, first_[slot]);
    AbstractValue& range = known->second;
    for (std::size_t round = 0; is_new; ++round) {
      AbstractState state = any_;
      state[slot] = range;
      AbstractValue next = range;
      for (const AbstractStep& step : interpreter_.Take(nullptr, {}, {state, any_}))
        next = Join(next, step.after[slot]);
      if (range.Covers(next)) break;
      range = round < kJoinedRounds ? next : Widen(range, next);
    }
    return range;
  }

  const program::Program& program_;
  eval::Evaluator evaluator_;
  std::int64_t work_left_ = kWorkMax;
  TermInterpreter interpreter_;
  AbstractState any_;
  AbstractState first_;
  std::map<std::uint32_t, AbstractValue> ranges_;  // by slot
};

}  // namespace

std::vector<std::string> FindUnloggedInvariants(const program::Program& program, const eval::ConstantValues& constants,
                                                const std::set<std::string>& unlogged_actions,
                                                std::span<const eval::State> starts,
                                                const std::vector<std::string>& invariants) {
  if (invariants.empty() || unlogged_actions.empty() || program::HasEffects(program)) return {};
  const InvariantPremises all = FindPremises(program);
  program::ExprEditor editor(*all.program);
  std::vector<std::pair<std::string, resolve::ExprId>> premises;
  const std::vector<ExaminedInvariant> examined = ExaminedInvariants(program);
  for (std::size_t i = 0; i < examined.size(); ++i) {
    const std::string& name = examined[i].name;
    if (all.unmet[i].is_valid() && std::ranges::count(invariants, name) > 0)
      premises.emplace_back(name, editor.Add(resolve::Builtin::kNot, {all.unmet[i]}, {}));
  }
  VariableRanges by_all(editor.program(), constants, starts);
  VariableRanges by_logged(WithoutActions(*editor.program(), unlogged_actions), constants, starts);
  std::vector<std::string> found;
  for (const auto& [name, premise] : premises) {
    if (!by_logged.MayHold(premise) && by_all.MayHold(premise)) found.push_back(name);
  }
  return found;
}

}  // namespace kelpie::refine
