#include "checker/refine/footprint/fixed_domain.h"

#include <algorithm>

#include "checker/value/value_order.h"

namespace kelpie::refine {

namespace {

class DomainFinder {
 public:
  DomainFinder(TermEvaluator& terms, std::uint32_t slot) : terms_(terms), slot_(slot) {}

  eval::Value Find() {
    const program::Program& program = terms_.expander().program();
    for (const resolve::ExprId init : program.init) ReadInit(terms_.Expand(init));
    const bool is_kept = domain_.is_set() && IsKeptBy(program::ExpandAction(terms_.Expand(program.next)));
    return is_kept ? domain_ : eval::Value::Unset();
  }

 private:
  using Term = program::Term;
  using ExprKind = resolve::ExprKind;

  eval::Value Constant(const Term& term) { return term.free.empty() ? terms_.Known(term) : eval::Value::Unset(); }

  eval::Value DomainOf(const Term& function) {
    if (function.Is(ExprKind::kFunction) && function.names.size() == 1) {
      const Term& set = function[1];
      return set.Is(resolve::Builtin::kDomain) && set[0].IsVariable(slot_) ? domain_ : Constant(set);
    }
    const eval::Value value = Constant(function);
    return value.is_function() ? value.Domain() : eval::Value::Unset();
  }

  void ReadInit(const Term& term) {
    if (term.Is(ExprKind::kAnd)) std::ranges::for_each(term.parts, [&](const Term* part) { ReadInit(*part); });
    if (domain_.is_set() || term.parts.size() != 2 || !term[0].IsVariable(slot_)) return;
    if (term.Is(resolve::Builtin::kEqual)) domain_ = DomainOf(term[1]);
    if (term.Is(resolve::Builtin::kIn) && term[1].Is(ExprKind::kFunctionSet)) domain_ = Constant(term[1][0]);
  }

  bool HasDomain(const Term& value) {
    if (value.IsVariable(slot_)) return true;
    if (value.Is(ExprKind::kExcept)) return HasDomain(value[0]);
    if (value.Is(ExprKind::kIf)) return HasDomain(value[1]) && HasDomain(value[2]);
    const eval::Value domain = DomainOf(value);
    return domain.is_set() && eval::Same(domain, domain_);
  }

  // Whether each branch gives the variable a value with that domain.
  bool IsKeptBy(const program::ExpandedAction& action) {
    using Kind = program::ExpandedAction::Kind;
    const auto keeps_it = [&](const program::ExpandedAction& child) { return IsKeptBy(child); };
    switch (action.kind) {
      case Kind::kGuard: return action.term->free.empty() && terms_.IsFalse(action);
      case Kind::kAssignment: return action.slots[0] == slot_ && HasDomain(action.value());
      case Kind::kUnchanged: return std::ranges::binary_search(action.slots, slot_);
      case Kind::kAny: return std::ranges::all_of(action.children, keeps_it);
      default: return std::ranges::any_of(action.children, keeps_it);
    }
  }

  TermEvaluator& terms_;
  std::uint32_t slot_;
  eval::Value domain_ = eval::Value::Unset();
};

}  // namespace

eval::Value FindFixedDomain(TermEvaluator& terms, std::uint32_t slot) { return DomainFinder(terms, slot).Find(); }

}  // namespace kelpie::refine
