#include "checker/liveness/bound_names.h"

#include <algorithm>

#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::liveness {

using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using Op = eval::TemporalFormula::Op;

namespace {

class NameFinder {
 public:
  NameFinder(eval::Evaluator& evaluator, const eval::TemporalFormula& formula)
      : evaluator_(evaluator), program_(evaluator.program()), formula_(formula), names_(formula.nodes.size()) {}

  std::vector<BoundNames> Find(ExprId property) {
    program::WalkExprs(*program_.spec, {property}, [&](const Expr& e, std::vector<ExprId>& open) {
      if (e.kind == ExprKind::kForAll || e.kind == ExprKind::kExists) quantifiers_.push_back(&e);
      if (e.kind == ExprKind::kApply) open.push_back(program_.Body(e.definition));
      resolve::ForEachPart(e, [&](ExprId part) { open.push_back(part); });
    });
    Walk(formula_.root, {});
    return std::move(names_);
  }

 private:
  // In the order of its values, whoever goes through it.
  bool IsInOrder(ExprId set, std::size_t depth = 0) const {
    const Expr& e = program_.expr(set);
    switch (e.kind) {
      case ExprKind::kConstant:
      case ExprKind::kSetEnumeration: return true;
      case ExprKind::kBuiltin: return e.builtin == resolve::Builtin::kInterval;
      case ExprKind::kSetFilter: return IsInOrder(e.bounds[0].set, depth);
      case ExprKind::kApply:
        return depth < 20 && e.operands.empty() && IsInOrder(program_.Body(e.definition), depth + 1);
      default: return false;
    }
  }

  // One list of names for each time that the body was written out; none: that is not known.
  std::vector<BoundNames> Bindings(const Expr& quantifier) const {
    std::vector<BoundNames> all(1);
    for (const resolve::Bound& bound : quantifier.bounds) {
      if (!bound.set.is_valid() || bound.is_tuple || !IsInOrder(bound.set)) return {};
      const auto set = evaluator_.Evaluate(bound.set, nullptr, nullptr);
      if (!set.ok() || !set.value().is_set()) return {};
      for (const resolve::LocalId local : bound.locals) {
        std::vector<BoundNames> more;
        for (const BoundNames& names : all) {
          for (const eval::Value& element : set.value().items()) {
            more.push_back(names);
            more.back().emplace_back(program_.spec->local_names[local.index], element);
          }
        }
        all = std::move(more);
      }
    }
    return all;
  }

  void Walk(std::uint32_t index, const BoundNames& names) {
    names_[index] = names;
    const eval::TemporalFormula::Node& node = formula_.nodes[index];
    std::vector<BoundNames> bindings;
    const auto quantifier = std::ranges::find(quantifiers_, node.span, &Expr::span);
    if (quantifier != quantifiers_.end() && (node.op == Op::kAnd || node.op == Op::kOr))
      bindings = Bindings(**quantifier);
    for (std::size_t i = 0; i < node.parts.size(); ++i) {
      BoundNames inner = names;
      if (bindings.size() == node.parts.size()) inner.insert(inner.end(), bindings[i].begin(), bindings[i].end());
      Walk(node.parts[i], inner);
    }
  }

  eval::Evaluator& evaluator_;
  const program::Program& program_;
  const eval::TemporalFormula& formula_;
  std::vector<BoundNames> names_;
  std::vector<const Expr*> quantifiers_;
};

}  // namespace

std::vector<BoundNames> NamesAround(eval::Evaluator& evaluator, ExprId property, const eval::TemporalFormula& formula) {
  return NameFinder(evaluator, formula).Find(property);
}

}  // namespace kelpie::liveness
