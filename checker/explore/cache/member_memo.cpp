#include "checker/explore/cache/member_memo.h"

#include <algorithm>

#include "checker/program/formula_parts.h"

namespace kelpie::explore {

using eval::Value;
using eval::ValueKind;

std::optional<MemberMemo> MemberMemo::Of(const program::Program& program, resolve::ExprId predicate) {
  const resolve::Expr& e = program.expr(predicate);
  if (e.kind != resolve::ExprKind::kBuiltin || e.operands.size() != 2) return std::nullopt;
  const resolve::Expr& variable = program.expr(e.operands[0]);
  if (variable.kind != resolve::ExprKind::kVariable) return std::nullopt;
  const bool is_functions =
      e.builtin == resolve::Builtin::kIn && program.expr(e.operands[1]).kind == resolve::ExprKind::kFunctionSet;
  if (!is_functions && e.builtin != resolve::Builtin::kSubsetEq) return std::nullopt;
  const std::vector<bool> reads = program::VariablesRead(program, e.operands[1]);
  if (std::find(reads.begin(), reads.end(), true) != reads.end()) return std::nullopt;
  return MemberMemo(is_functions ? Form::kFunctions : Form::kSubset, variable.variable.index);
}

// False where the visitor says so, or the value is of another kind.
template <typename Visit>
bool MemberMemo::AllParts(const Value& value, const Visit& visit) const {
  constexpr std::uint32_t kDomain = 100;
  constexpr std::uint32_t kLength = 101;
  // The evaluator checks only the new elements of a larger set, which costs less than a look at each.
  if (form_ == Form::kSubset && value.size() > Value::kBlockMax) return false;
  if (form_ == Form::kSubset ? !value.is_set() : !value.is_function()) return false;
  if (value.kind() == ValueKind::kFunction && !visit(Part{value.domain_ref().Identity(), kDomain})) return false;
  if (value.kind() == ValueKind::kSequence && !visit(Part{value.size(), kLength})) return false;
  return std::all_of(value.items().begin(), value.items().end(), [&](const Value& item) {
    // Empty collections have no object in common.
    const bool is_empty = item.kind() >= ValueKind::kSet && item.size() == 0;
    return visit(Part{is_empty ? 0 : item.Identity(), static_cast<std::uint32_t>(item.kind())});
  });
}

bool MemberMemo::Knows(const Value& value) const {
  return AllParts(value, [this](const Part& part) { return parts_.contains(part); });
}

void MemberMemo::Accept(const Value& value) {
  if (parts_.size() > kPartsMax) parts_.clear();
  (void)AllParts(value, [this](const Part& part) {
    parts_.insert(part);
    return true;
  });
}

}  // namespace kelpie::explore
