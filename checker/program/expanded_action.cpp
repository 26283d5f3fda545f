#include "checker/program/expanded_action.h"

#include <algorithm>
#include <utility>

namespace kelpie::program {

namespace {

using resolve::ExprKind;
using ActionKind = ExpandedAction::Kind;

// Returns whether the slot is new.
bool InsertSlot(std::uint32_t slot, std::vector<std::uint32_t>& slots) {
  const auto at = std::ranges::lower_bound(slots, slot);
  if (at != slots.end() && *at == slot) return false;
  slots.insert(at, slot);
  return true;
}

void Adopt(ExpandedAction&& child, ExpandedAction& parent) {
  parent.assigns_twice = parent.assigns_twice || child.assigns_twice;
  for (const std::uint32_t slot : child.slots) {
    if (!InsertSlot(slot, parent.slots) && parent.kind == ActionKind::kAll) parent.assigns_twice = true;
  }
  parent.children.push_back(std::move(child));
}

// Returns false unless the term is a variable, or a tuple of such terms.
bool ListVariables(const Term& term, std::vector<std::uint32_t>& slots) {
  if (term.Is(ExprKind::kVariable)) {
    InsertSlot(term.expr->variable.index, slots);
    return true;
  }
  return term.Is(ExprKind::kTuple) &&
         std::ranges::all_of(term.parts, [&](const Term* part) { return ListVariables(*part, slots); });
}

// The branches of an IF, a CASE or an implication. The first true condition decides.
class BranchBuilder {
 public:
  explicit BranchBuilder(ExpandedAction& choice) : choice_(choice), rest_{ActionKind::kAll, choice.term} {
    choice.kind = ActionKind::kAny;
  }

  void AddBranch(const Term& condition, ExprId written_condition, const Term& action, ExprId written) {
    const ActionKind kind = condition.level < resolve::Level::kAction ? ActionKind::kGuard : ActionKind::kOther;
    rest_.children.push_back({.kind = kind, .term = &condition, .written = written_condition, .is_condition = true});
    AddOther(&action, written);
    rest_.children.back().is_negated = true;
  }

  // `action`: null stands for TRUE.
  void AddOther(const Term* action, ExprId written) {
    if (action != nullptr && action->form == Term::Form::kExcluded) return;
    ExpandedAction branch = rest_;
    if (action != nullptr) Adopt(ExpandAction(*action, written), branch);
    Adopt(std::move(branch), choice_);
  }

 private:
  ExpandedAction& choice_;
  ExpandedAction rest_;  // the conditions so far
};

void ExpandConditional(const Term& term, ExpandedAction& action) {
  const resolve::Expr& e = *term.expr;
  BranchBuilder builder(action);
  if (e.kind != ExprKind::kCase) {
    builder.AddBranch(term[0], e.operands[0], term[1], e.operands[1]);
    return builder.AddOther(e.kind == ExprKind::kIf ? &term[2] : nullptr, e.operands.back());
  }
  for (std::size_t i = 0; i < e.arms.size(); ++i) {
    if (!e.arms[i].guard.is_valid()) return builder.AddOther(&term[2 * i], e.arms[i].value);
    builder.AddBranch(term[2 * i], e.arms[i].guard, term[2 * i + 1], e.arms[i].value);
  }
}

void ExpandExists(const Term& term, ExpandedAction& action) {
  action.kind = ActionKind::kExists;
  action.arguments = ArgumentsOfBinder(term);
  Adopt(ExpandAction(term[0], term.expr->operands[0]), action);
}

void ExpandSquare(const Term& term, ExpandedAction& action) {
  ExpandedAction stutter{ActionKind::kUnchanged, &term};
  if (!term.has_claim && !ListVariables(term[1], stutter.slots)) return;
  action.kind = ActionKind::kAny;
  Adopt(ExpandAction(term[0], term.expr->operands[0]), action);
  if (!term.has_claim) Adopt(std::move(stutter), action);
}

}  // namespace

std::optional<ExpandedAction::Argument> ArgumentOfBinder(const Term& binder, std::size_t index) {
  std::size_t part = 1;
  std::size_t name_count = 0;
  for (const resolve::Bound& bound : binder.expr->bounds) {
    const Term* const set = bound.set.is_valid() ? &binder[part++] : nullptr;
    name_count += bound.locals.size();
    if (index < name_count) return ExpandedAction::Argument{binder.names[index], set, bound.is_tuple};
  }
  return std::nullopt;
}

std::vector<ExpandedAction::Argument> ArgumentsOfBinder(const Term& binder) {
  std::vector<ExpandedAction::Argument> arguments;
  while (const auto argument = ArgumentOfBinder(binder, arguments.size())) arguments.push_back(*argument);
  return arguments;
}

ExpandedAction ExpandAction(const Term& term, ExprId written) {
  ExpandedAction action{ActionKind::kOther, &term, written};
  if (term.form == Term::Form::kClaimed) {
    action.kind = ActionKind::kClaimed;
    for (std::size_t i = 0; i < term.names.size(); ++i) action.arguments.push_back({term.names[i], &term[i + 1][0]});
    Adopt(ExpandAction(term[0]), action);
  } else if (term.level < resolve::Level::kAction && !term.Is(ExprKind::kAnd)) {
    action.kind = ActionKind::kGuard;
  } else if (term.Is(ExprKind::kAnd) || term.Is(ExprKind::kOr)) {
    action.kind = term.Is(ExprKind::kAnd) ? ActionKind::kAll : ActionKind::kAny;
    for (std::size_t i = 0; i < term.parts.size(); ++i) {
      if (term[i].form != Term::Form::kExcluded) Adopt(ExpandAction(term[i], term.expr->operands[i]), action);
    }
  } else if (term.Is(ExprKind::kIf) || term.Is(ExprKind::kCase) || term.Is(resolve::Builtin::kImplies)) {
    ExpandConditional(term, action);
  } else if (term.Is(ExprKind::kExists)) {
    ExpandExists(term, action);
  } else if (term.Is(ExprKind::kSquareAction)) {
    ExpandSquare(term, action);
  } else if (term.Is(ExprKind::kUnchanged)) {
    if (ListVariables(term[0], action.slots)) action.kind = ActionKind::kUnchanged;
  } else if (term.Is(resolve::Builtin::kEqual) && term[0].Is(ExprKind::kPrime) && term[0][0].Is(ExprKind::kVariable)) {
    action.slots = {term[0][0].expr->variable.index};
    action.kind = term[1].IsVariable(action.slots[0]) ? ActionKind::kUnchanged : ActionKind::kAssignment;
  }
  return action;
}

}  // namespace kelpie::program
