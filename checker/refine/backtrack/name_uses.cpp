#include "checker/refine/backtrack/name_uses.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>

#include "checker/eval/work_limit.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::refine {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

namespace {

// clang-format off
constexpr std::array kCommutingBuiltins = {
    Builtin::kNot, Builtin::kImplies, Builtin::kEquivalent, Builtin::kEqual, Builtin::kNotEqual,
    Builtin::kIn, Builtin::kNotIn, Builtin::kSubsetEq, Builtin::kUnion2, Builtin::kIntersect, Builtin::kSetMinus,
    Builtin::kPowerSet, Builtin::kBigUnion, Builtin::kDomain, Builtin::kBooleanSet, Builtin::kStringSet,
    Builtin::kNat, Builtin::kIntSet, Builtin::kPlus, Builtin::kMinus, Builtin::kNegate, Builtin::kTimes,
    Builtin::kPower, Builtin::kDiv, Builtin::kMod, Builtin::kInterval, Builtin::kMax, Builtin::kMin,
    Builtin::kLess, Builtin::kLessEqual, Builtin::kGreater, Builtin::kGreaterEqual,
    Builtin::kSeq, Builtin::kHead, Builtin::kTail, Builtin::kAppend, Builtin::kSelectSeq, Builtin::kToSet,
    Builtin::kIsFiniteSet, Builtin::kCardinality, Builtin::kMakeFunction, Builtin::kMergeFunctions, Builtin::kRange,
    Builtin::kPermutations, Builtin::kAssert, Builtin::kTlcEval,
    Builtin::kIsABag, Builtin::kBagToSet, Builtin::kSetToBag, Builtin::kBagIn, Builtin::kEmptyBag, Builtin::kBagAdd,
    Builtin::kBagRemove, Builtin::kBagUnion, Builtin::kBagSubsetEq, Builtin::kSubBag, Builtin::kBagOfAll,
    Builtin::kBagCardinality, Builtin::kCopiesIn};
// clang-format on

bool Commutes(Builtin builtin) { return std::ranges::find(kCommutingBuiltins, builtin) != kCommutingBuiltins.end(); }

// The names in a set that is given by a rule cannot be found.
bool HasLazyPart(const eval::Value& value) {
  return value.is_lazy() || std::ranges::any_of(value.items(), HasLazyPart);
}

}  // namespace

void NameUseFinder::Add(ExprId formula, NameUses& uses) {
  if (is_covered_.size() < program_.spec->exprs.size()) {
    is_covered_.resize(program_.spec->exprs.size());
    facts_.emplace(program_);
  }
  open_.push_back(formula);
  while (!open_.empty()) {
    const ExprId id = open_.back();
    open_.pop_back();
    if (!id.is_valid() || is_covered_[id.index]) continue;
    is_covered_[id.index] = true;
    if (AddConstant(id, uses)) continue;
    AddOperator(program_.expr(id), uses);
    resolve::ForEachPart(program_.expr(id), [this](ExprId part) { open_.push_back(part); });
  }
}

// Looking at the parts of a constant in place of its value is sound, but finds fewer permutations: {"a", "b"} has two,
// and its parts have one. Sets such as [S -> T] are left to their parts, because their values may be huge.
bool NameUseFinder::AddConstant(ExprId id, NameUses& uses) {
  constexpr std::uint64_t kWorkMax = 1'000'000;
  const Expr& e = program_.expr(id);
  const bool is_worth_value = e.kind == ExprKind::kConstant || e.kind == ExprKind::kSetEnumeration ||
                              e.kind == ExprKind::kSetMap || e.kind == ExprKind::kChoose ||
                              (e.kind == ExprKind::kApply && program_.IsReplacedByValue(e.definition)) ||
                              (e.kind == ExprKind::kBuiltin &&
                               (!Commutes(e.builtin) || program_.Replaces(e.builtin, e.is_instanced) != nullptr));
  if (!is_worth_value || !facts_ || !facts_->IsFixed(id)) return false;
  const eval::WorkLimit limit(kWorkMax);
  const eval::Result<eval::Value> value = evaluator_.Evaluate(id);
  if (!value.ok() || HasLazyPart(value.value())) return false;
  uses.constants.push_back(value.value());
  return true;
}

void NameUseFinder::AddOperator(const Expr& e, NameUses& uses) {
  switch (e.kind) {
    case ExprKind::kString:
    case ExprKind::kField: return uses.constants.push_back(eval::Value::String(e.text));
    case ExprKind::kRecord:
    case ExprKind::kRecordSet:
      for (const std::string& field : e.fields) uses.constants.push_back(eval::Value::String(field));
      return;
    case ExprKind::kConstant: {
      if (const resolve::Replacement* const given = program_.Replaces(e.constant)) {
        if (given->definition) return AddDefinition(*given->definition, uses);
        if (given->builtin && Commutes(*given->builtin)) return;
      }
      uses.reads_order = true;
      return;
    }
    case ExprKind::kApply:
    case ExprKind::kOperatorRef:
      if (e.definition.is_valid()) AddDefinition(e.definition, uses);
      return;
    case ExprKind::kBuiltin:
    case ExprKind::kBuiltinRef: return AddBuiltin(e, uses);
    case ExprKind::kChoose: uses.reads_order = uses.reads_order || !ChoosesInteger(e); return;
    default: return;
  }
}

void NameUseFinder::AddBuiltin(const Expr& e, NameUses& uses) {
  if (const resolve::Replacement* const replaced = program_.Replaces(e.builtin, e.is_instanced)) {
    if (replaced->definition) return AddDefinition(*replaced->definition, uses);
    uses.reads_order = true;
  } else if (e.builtin == Builtin::kLen) {
    uses.reads_length = true;
  } else if (e.builtin == Builtin::kConcat || e.builtin == Builtin::kSubSeq) {
    // A string cannot be joined with a tuple.
    const auto is_tuple = [this](ExprId id) { return program_.expr(id).kind == ExprKind::kTuple; };
    uses.reads_text = uses.reads_text || std::ranges::none_of(e.operands, is_tuple);
  } else if (!Commutes(e.builtin)) {
    uses.reads_order = true;
  }
}

void NameUseFinder::AddDefinition(resolve::DefinitionId id, NameUses& uses) {
  if (program_.IsReplacedByValue(id)) {
    uses.reads_order = true;
  } else {
    open_.push_back(program_.Body(id));
  }
}

// CHOOSE x \in a..b : P, or the usual maximum and minimum, CHOOSE x \in S : \A y \in S : x >= y.
bool NameUseFinder::ChoosesInteger(const Expr& choose) const {
  const resolve::Bound& bound = choose.bounds.front();
  if (!bound.set.is_valid() || bound.is_tuple) return false;
  const auto is_builtin = [this](const Expr& e, Builtin builtin) {
    return IsBuiltin(e, builtin) && program_.Replaces(builtin, e.is_instanced) == nullptr;
  };
  const Expr& set = program_.expr(bound.set);
  if (is_builtin(set, Builtin::kInterval)) return true;
  const Expr& all = program_.expr(choose.operands.front());
  if (all.kind != ExprKind::kForAll || all.bounds.size() != 1 || !all.bounds.front().set.is_valid()) return false;
  const Expr& other_set = program_.expr(all.bounds.front().set);
  const bool is_same_set = set.kind == other_set.kind && set.local == other_set.local &&
                           set.variable == other_set.variable &&
                           (set.kind == ExprKind::kLocal || set.kind == ExprKind::kVariable);
  const Expr& test = program_.expr(all.operands.front());
  return is_same_set && (is_builtin(test, Builtin::kLessEqual) || is_builtin(test, Builtin::kGreaterEqual)) &&
         std::ranges::any_of(test.operands, [&](ExprId id) {
           return program_.expr(id).kind == ExprKind::kLocal && program_.expr(id).local == bound.locals.front();
         });
}

}  // namespace kelpie::refine
