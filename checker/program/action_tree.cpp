#include "checker/program/action_tree.h"

#include <algorithm>
#include <deque>
#include <set>
#include <utility>

#include "tla/resolve/expr_parts.h"

namespace kelpie::program {
namespace {

using resolve::Expr;
using resolve::ExprKind;

// What a parameter or a bound variable stands for, in a chain of scopes.
struct Binding {
  const Binding* outer = nullptr;
  LocalId local;
  ExprId expr;                                   // the argument; of a bound variable, its set
  const Binding* scope = nullptr;                // of `expr`
  ActionTree::Index binder = ActionTree::kNone;  // the node that binds the variable; kNone: it is a parameter
  bool is_action = false;
  bool has_action = false;     // this binding or an outer one is an action
  std::size_t open_count = 0;  // applications that were being expanded where `expr` stands
};

class TreeExpander {
 public:
  explicit TreeExpander(const Program& program) : program_(program) {}

  ActionTree Run() {
    if (program_.next.is_valid()) AddChild(ActionTree::kNone, {program_.next, nullptr});
    return std::move(tree_);
  }

 private:
  using Index = ActionTree::Index;
  using Kind = ActionTree::Kind;
  struct Closure {
    ExprId expr;
    const Binding* scope = nullptr;
  };

  static const Binding* Find(const Binding* scope, LocalId local) {
    while (scope != nullptr && scope->local != local) scope = scope->outer;
    return scope;
  }

  const Binding* Bind(const Binding* outer, LocalId local, Closure value, Index binder = ActionTree::kNone) {
    const bool is_action = value.expr.is_valid() && IsAction(value);
    const bool has_action = is_action || (outer != nullptr && outer->has_action);
    return &bindings_.emplace_back(
        Binding{outer, local, value.expr, value.scope, binder, is_action, has_action, open_.size()});
  }

  // The level of an expression does not count the arguments that its parameters stand for.
  [[nodiscard]] bool IsAction(Closure formula) const {
    if (program_.expr(formula.expr).level >= resolve::Level::kAction) return true;
    if (formula.scope == nullptr || !formula.scope->has_action) return false;
    std::vector<ExprId> open{formula.expr};
    std::set<DefinitionId> seen;
    while (!open.empty()) {
      const Expr& e = program_.expr(open.back());
      open.pop_back();
      if (e.kind == ExprKind::kEnabled) continue;
      if (const Binding* binding = Find(formula.scope, e.local); binding != nullptr && binding->is_action) return true;
      if (program_.let_of.contains(e.definition.index) && seen.insert(e.definition).second) {
        open.push_back(program_.Body(e.definition));
      }
      resolve::ForEachPart(e, [&](ExprId part) { open.push_back(part); });
    }
    return false;
  }

  void AddChild(Index parent, Closure formula) {
    if (!formula.expr.is_valid() || !IsAction(formula)) return;
    if (tree_.nodes.size() >= ActionTree::kNodesMax || depth_ >= ActionTree::kDepthMax) {
      tree_.is_complete = false;
      return;
    }
    const auto index = static_cast<Index>(tree_.nodes.size());
    tree_.nodes.push_back({.kind = Kind::kChoice, .expr = formula.expr});
    if (parent != ActionTree::kNone) tree_.nodes[parent].children.push_back(index);
    ++depth_;
    Expand(index, formula.scope);
    --depth_;
  }

  void Expand(Index index, const Binding* scope) {
    const Expr& e = program_.expr(tree_.nodes[index].expr);
    const auto add = [&](Kind kind, std::size_t first, std::size_t end) {
      tree_.nodes[index].kind = kind;
      for (std::size_t i = first; i < end; ++i) AddChild(index, {e.operands[i], scope});
    };
    switch (e.kind) {
      case ExprKind::kAnd: return add(Kind::kConjunction, 0, e.operands.size());
      case ExprKind::kOr: return add(Kind::kChoice, 0, e.operands.size());
      case ExprKind::kIf: return add(Kind::kChoice, 1, 3);
      case ExprKind::kLet:
      case ExprKind::kLabel:
      case ExprKind::kSquareAction:
      case ExprKind::kAngleAction: return add(Kind::kChoice, 0, 1);
      case ExprKind::kFunctionApply: return add(Kind::kFunction, 0, 1);
      case ExprKind::kCase:
        for (const resolve::CaseArm& arm : e.arms) AddChild(index, {arm.value, scope});
        return;
      case ExprKind::kExists: return ExpandBinder(index, Kind::kExists, e, scope);
      case ExprKind::kForAll: return ExpandBinder(index, Kind::kForAll, e, scope);
      case ExprKind::kFunction:
      case ExprKind::kRecursiveFunction: return ExpandBinder(index, Kind::kFunction, e, scope);
      case ExprKind::kLocal: return ExpandName(index, Find(scope, e.local));
      case ExprKind::kApply: return ApplyDefinition(index, e.definition, scope, scope);
      case ExprKind::kApplyLocal: return ApplyArgument(index, Find(scope, e.local), scope);
      case ExprKind::kConstant: return ApplyReplacement(index, program_.Replaces(e.constant), scope);
      case ExprKind::kBuiltin:
        if (e.builtin == resolve::Builtin::kImplies) return add(Kind::kImplication, 1, 2);
        if (e.builtin == resolve::Builtin::kNot) return add(Kind::kOpaque, 0, 0);
        return ApplyReplacement(index, program_.Replaces(e.builtin, e.is_instanced), scope);
      case ExprKind::kPrime:
      case ExprKind::kUnchanged:
      case ExprKind::kCompose: return add(Kind::kOpaque, 0, 0);
      default: return ExpandOpaque(index, scope);
    }
  }

  void ExpandOpaque(Index index, const Binding* scope) {
    tree_.nodes[index].kind = Kind::kOpaque;
    resolve::ForEachPart(program_.expr(tree_.nodes[index].expr), [&](ExprId part) { AddChild(index, {part, scope}); });
  }

  void ExpandBinder(Index index, Kind kind, const Expr& e, const Binding* scope) {
    tree_.nodes[index].kind = kind;
    const Binding* inner = scope;
    if (e.kind == ExprKind::kRecursiveFunction) inner = Bind(inner, e.local, {tree_.nodes[index].expr, scope}, index);
    for (const resolve::Bound& bound : e.bounds) {
      for (const LocalId local : bound.locals) inner = Bind(inner, local, {bound.set, scope}, index);
    }
    AddChild(index, {e.operands[0], inner});
  }

  void ExpandName(Index index, const Binding* binding) {
    if (binding == nullptr) return;
    ActionTree::Node& node = tree_.nodes[index];
    if (binding->binder != ActionTree::kNone && tree_.nodes[binding->binder].expr == binding->expr) {
      node.kind = Kind::kRecursion;  // a recursive function names itself
      node.target = binding->binder;
      return;
    }
    if (binding->binder != ActionTree::kNone) node.kind = Kind::kOpaque;  // an element of a set of truth values
    node.is_from_argument = true;
    // An argument that applies the operator again, as in F(F(A)), is no recursion.
    const auto open = open_;
    open_.resize(std::min(open_.size(), binding->open_count));
    AddChild(index, {binding->expr, binding->scope});
    open_ = open;
  }

  void ApplyReplacement(Index index, const resolve::Replacement* replacement, const Binding* scope) {
    if (replacement == nullptr || !replacement->definition) return ExpandOpaque(index, scope);
    ApplyDefinition(index, *replacement->definition, nullptr, scope);
  }

  // The node applies an operator parameter to its operands, which stand in `scope`.
  void ApplyArgument(Index index, const Binding* parameter, const Binding* scope) {
    if (parameter == nullptr) return ExpandOpaque(index, scope);
    tree_.nodes[index].is_from_argument = true;
    const Expr& op = program_.expr(parameter->expr);
    if (op.definition.is_valid()) return ApplyDefinition(index, op.definition, parameter->scope, scope);
    if (op.kind == ExprKind::kOperatorRef) return ApplyArgument(index, Find(parameter->scope, op.local), scope);
    if (op.kind != ExprKind::kLambda) return ExpandOpaque(index, scope);
    const std::vector<ExprId>& operands = program_.expr(tree_.nodes[index].expr).operands;
    const Binding* inner = parameter->scope;
    std::size_t at = 0;
    for (const resolve::Bound& bound : op.bounds) {
      for (const LocalId local : bound.locals) {
        if (at < operands.size()) inner = Bind(inner, local, {operands[at++], scope});
      }
    }
    AddChild(index, {op.operands[0], inner});
  }

  // `home`: where the operator was named, which a definition of a LET may read. `scope`: where the operands stand.
  void ApplyDefinition(Index index, DefinitionId named, const Binding* home, const Binding* scope) {
    const DefinitionId effective = program_.Effective(named);
    const resolve::Definition& definition = program_.spec->definition(effective);
    const std::vector<ExprId>& operands = program_.expr(tree_.nodes[index].expr).operands;
    if (program_.overrides.contains(effective.index) || definition.parameters.size() != operands.size()) {
      return ExpandOpaque(index, scope);
    }
    const auto open = std::find_if(open_.begin(), open_.end(), [&](const auto& one) { return one.first == effective; });
    if (definition.is_recursive && open != open_.end()) {
      tree_.nodes[index].kind = Kind::kRecursion;
      tree_.nodes[index].target = open->second;
      return;
    }
    const bool is_let = program_.let_of.contains(effective.index);
    const Binding* inner = is_let ? home : nullptr;
    for (std::size_t i = 0; i < operands.size(); ++i) {
      inner = Bind(inner, definition.parameters[i].local, {operands[i], scope});
    }
    // A function is no action, and a definition of a LET without parameters is compiled as its body.
    const ExprKind body = program_.expr(definition.body).kind;
    const bool is_function = body == ExprKind::kFunction || body == ExprKind::kRecursiveFunction;
    if (!is_function && (!is_let || !operands.empty() || definition.is_recursive)) {
      ActionTree::Node& node = tree_.nodes[index];
      node.kind = Kind::kApplication;
      node.named = named;
      node.definition = effective;
      for (const ExprId operand : operands) node.arguments.push_back(VariableNamedBy({operand, scope}));
    }
    open_.emplace_back(effective, index);
    AddChild(index, {definition.body, inner});
    open_.pop_back();
  }

  [[nodiscard]] ActionTree::BoundVariable VariableNamedBy(Closure argument) const {
    while (program_.expr(argument.expr).kind == ExprKind::kLocal) {
      const Binding* binding = Find(argument.scope, program_.expr(argument.expr).local);
      if (binding == nullptr) break;
      if (binding->binder != ActionTree::kNone) return {binding->binder, binding->local};
      argument = {binding->expr, binding->scope};
    }
    return {};
  }

  const Program& program_;
  ActionTree tree_;
  std::deque<Binding> bindings_;
  std::vector<std::pair<DefinitionId, Index>> open_;  // the applications that are being expanded, outermost first
  std::size_t depth_ = 0;
};

}  // namespace

ActionTree ExpandNext(const Program& program) { return TreeExpander(program).Run(); }

}  // namespace kelpie::program
