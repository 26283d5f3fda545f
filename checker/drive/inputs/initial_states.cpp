#include "checker/drive/inputs/initial_states.h"

#include <algorithm>
#include <utility>

#include "checker/drive/run/protocol.h"
#include "checker/program/expanded_action.h"
#include "checker/program/expr_editor.h"

namespace kelpie::drive {

namespace {

bool IsFiniteValue(const eval::Value& value) {
  if (value.is_lazy() || value.is_unset()) return false;
  return value.is_scalar() || std::ranges::all_of(value.items(), IsFiniteValue);
}

// The specification need not use a constant that is only there for the adapter, so each gets an expression.
std::vector<trace::Value::Field> FiniteConstants(refine::Stepper& stepper) {
  const std::vector<resolve::Constant>& constants = stepper.program().spec->constants;
  program::ExprEditor editor(stepper.program());
  std::map<std::string, resolve::ExprId> uses;
  for (std::uint32_t i = 0; i < constants.size(); ++i) {
    if (constants[i].arity == 0)
      uses.emplace(constants[i].name, editor.Add({.kind = resolve::ExprKind::kConstant, .constant = {i}}));
  }
  eval::Evaluator evaluator(editor.program(), stepper.constants(), stepper.evaluator().options());
  std::vector<trace::Value::Field> fields;
  for (const auto& [name, use] : uses) {
    const eval::Result<eval::Value> value = evaluator.Evaluate(use);
    if (value.ok() && IsFiniteValue(value.value())) fields.emplace_back(name, ToPlainValue(value.value()));
  }
  return fields;
}

}  // namespace

InitialStates::InitialStates(refine::Stepper& stepper, ValueDrawer& drawer, const std::vector<std::string>& variables)
    : stepper_(stepper), drawer_(drawer), constants_(FiniteConstants(stepper)) {
  for (const std::string& name : variables)
    slots_[name] = stepper.program().spec->FindVariable(name).value_or(resolve::VariableId()).index;
  if (slots_.empty()) return;
  program::TermExpander expander(stepper.program());
  const auto note_large_set = [&](const program::ExpandedAction& conjunct) {
    const program::Term& term = *conjunct.term;
    if (!term.Is(resolve::Builtin::kIn) || !term[0].Is(resolve::ExprKind::kVariable)) return;
    if (std::optional<DrawnSet> set = ReadDrawnSet(term[1], expander, stepper); set && set->is_large)
      large_.emplace(term[0].expr->variable.index, std::move(*set));
  };
  for (const resolve::ExprId init : stepper.program().init)
    program::ForEachCommonNode(program::ExpandAction(expander.Expand(init)), note_large_set);
}

eval::Status InitialStates::List(const refine::Stepper::Pinned& pinned, std::vector<eval::State>& states) {
  const auto add = [&states](const eval::State& state) {
    states.push_back(state);
    return states.size() < kListedMax;
  };
  return stepper_.evaluator().InitialStates(add, {.pinned = &pinned});
}

InputRef InitialStates::RequestFor(const eval::State& state) const {
  std::vector<trace::Value::Field> chosen;
  chosen.reserve(slots_.size());
  for (const auto& [name, slot] : slots_) chosen.emplace_back(name, ToPlainValue(state[slot]));
  return std::make_shared<const Input>(Input::kNoAction, eval::Value(), InitRequest(constants_, chosen),
                                       InitLine(constants_, chosen));
}

eval::Result<InputRef> InitialStates::Draw() {
  constexpr int kTriesMax = 1'000;
  if (slots_.empty()) return RequestFor({});
  if (!large_.empty()) listed_.clear();
  refine::Stepper::Pinned pinned(stepper_.program().spec->variables.size());
  for (int i = 0; i < (large_.empty() ? 1 : kTriesMax) && listed_.empty(); ++i) {
    for (const auto& [slot, set] : large_) pinned[slot] = drawer_.Draw(set, {});
    if (eval::Status error = List(pinned, listed_)) return std::move(*error);
  }
  if (!listed_.empty()) return RequestFor(listed_[drawer_.random().Below(listed_.size())]);
  return eval::EvalError{eval::ErrorKind::kIncompleteState,
                         "no state was found that satisfies Init",
                         {},
                         "take the variables from smaller sets",
                         {}};
}

InputRef InitialStates::Find(const trace::Value& state, const observe::ValueReader& reader) {
  if (state.fields().size() != slots_.size()) return nullptr;
  if (slots_.empty()) return RequestFor({});
  refine::Stepper::Pinned pinned(stepper_.program().spec->variables.size());
  for (const auto& [name, written] : state.fields()) {
    const eval::Value value = reader.TryExact(written);
    if (!slots_.contains(name) || value.is_unset()) return nullptr;
    pinned[slots_.at(name)] = value;
  }
  std::vector<eval::State> states;
  return List(pinned, states) || states.empty() ? nullptr : RequestFor(states.front());
}

}  // namespace kelpie::drive
