#include "checker/eval/action/part_collector.h"

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "checker/eval/scoped_value.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

namespace {

// Whether a described set is small enough to be shown. One of subsets, functions or products is not.
bool IsListed(const Code& code, NodeId id) {
  const Node& node = code.nodes[id];
  switch (node.op) {
    case Opcode::kBigUnion: return false;
    case Opcode::kUnion:
    case Opcode::kIntersect:
    case Opcode::kSetMinus: return IsListed(code, node.a) && IsListed(code, node.b);
    case Opcode::kSetFilter: {
      const NodeId set = code.binders[node.b].set;
      return set != program::kNoNode && IsListed(code, set);
    }
    case Opcode::kInline: return IsListed(code, node.a);
    case Opcode::kConstant:
    case Opcode::kMemo:
    case Opcode::kOnce: return node.b == program::kNoNode || IsListed(code, node.b);
    default: return !IsAlwaysDescribed(node.op);
  }
}

class PartCollector {
 public:
  using Part = ConjunctValue::Part;

  PartCollector(Interpreter& in, Value* f, const std::function<void(NodeId)>& visit_choice)
      : in_(in), f_(f), visit_choice_(visit_choice) {}

  std::vector<Part> Run(NodeId id) {
    Visit(id, in_.node(id).origin);
    std::vector<Part> kept;
    for (const Part& part : parts_) {
      const auto shows_it = [&](const Part& other) { return !other.is_indirect && IsSamePath(other, part); };
      if (!part.is_indirect || std::ranges::none_of(parts_, shows_it)) kept.push_back(part);
    }
    return kept;
  }

 private:
  using ExprKind = resolve::ExprKind;

  static bool IsSamePath(const Part& a, const Part& b) {
    return a.variable == b.variable && a.is_primed == b.is_primed && std::ranges::equal(a.path, b.path, ValueSame());
  }

  void Add(Part&& part) {
    constexpr std::ptrdiff_t kDirectMax = 24;
    constexpr std::ptrdiff_t kIndirectMax = 12;
    const auto is_same = [&](const Part& other) {
      return part.is_indirect ? IsSamePath(other, part)
                              : !other.is_indirect && other.span == part.span && other.is_primed == part.is_primed;
    };
    const auto count = std::ranges::count(parts_, part.is_indirect, &Part::is_indirect);
    if (count < (part.is_indirect ? kIndirectMax : kDirectMax) && std::ranges::none_of(parts_, is_same))
      parts_.push_back(std::move(part));
  }

  // A prime leaves no node of its own.
  [[nodiscard]] bool IsUnderPrime(ExprId written) const {
    const Span& inner = in_.program().expr(written).span;
    return std::ranges::any_of(in_.spec().exprs, [&](const resolve::Expr& e) {
      return (e.kind == ExprKind::kPrime || e.kind == ExprKind::kUnchanged) && e.span.file == inner.file &&
             e.span != inner && std::tie(e.span.line, e.span.column) <= std::tie(inner.line, inner.column) &&
             std::tie(inner.end_line, inner.end_column) <= std::tie(e.span.end_line, e.span.end_column);
    });
  }

  bool HasValue(NodeId id) {
    const Node& node = in_.node(id);
    if (is_frame_lost_) return node.op == Opcode::kLiteral;
    // An exploration is explained after its search, when nothing is printed or written any more.
    if (node.has_effects() && !in_.options().running) return false;
    if (unbound_.empty()) return true;
    if (--visits_left_ < 0 || (node.op == Opcode::kLocal && unbound_.contains(node.a))) return false;
    bool has_value = node.op != Opcode::kCall || in_.code().units[node.a].inherited_count == 0;
    program::ForEachChild(in_.code(), node, [&](NodeId child) { has_value = has_value && HasValue(child); });
    return has_value;
  }

  [[nodiscard]] Part PartOf(NodeId id, ExprId written) {
    const resolve::Expr& e = in_.program().expr(written);
    return {.span = e.span,
            .value = in_.Finite(id, f_),
            .is_primed = is_primed_ && in_.node(id).is_step(),
            .is_local = e.kind == ExprKind::kLocal || e.kind == ExprKind::kAt,
            .is_indirect = is_inside_};
  }

  // Returns false unless the node is a variable, or f[i].g over one with keys that have values.
  bool AddPath(NodeId id, ExprId written) {
    std::vector<NodeId> keys;
    NodeId root = id;
    for (; in_.node(root).op == Opcode::kApply; root = in_.node(root).a) keys.insert(keys.begin(), in_.node(root).b);
    const Node& base = in_.node(root);
    if (base.op != Opcode::kVariable && base.op != Opcode::kNextVariable) return false;
    if (!std::ranges::all_of(keys, [&](NodeId key) { return HasValue(key); })) return false;
    Part part = PartOf(id, written);
    part.is_primed = base.op == Opcode::kNextVariable && !in_.now().is_init;
    part.variable = in_.program().SlotName(base.a);
    for (const NodeId key : keys) part.path.push_back(in_.Finite(key, f_));
    const ScopedValue inside(is_inside_, is_inside_ || part.is_local);
    // A name for x' has no prime of its own.
    if (part.is_primed && !part.is_indirect && !is_primed_ && !IsUnderPrime(base.origin)) part = PartOf(id, written);
    Add(std::move(part));
    for (const NodeId key : keys) Visit(key, in_.node(key).origin);
    return true;
  }

  // A reader counts a few items, but a report cuts a long value off.
  void AddSize(NodeId id, ExprId written) {
    constexpr std::int64_t kCountedMax = 5;
    if (!HasValue(id)) return;
    Part part = PartOf(id, written);
    if (part.value.is_int() && part.value.as_int() > kCountedMax) Add(std::move(part));
  }

  // `written`: the text of the node; invalid: the compiler has made it up.
  void Visit(NodeId id, ExprId written) {
    constexpr int kDepthMax = 40;
    if (depth_ > kDepthMax || (is_inside_ && !visit_choice_) || --visits_left_ < 0) return;
    const Node& node = in_.node(id);
    if (node.op == Opcode::kCount) return Visit(node.a, written);
    const ScopedValue depth(depth_, depth_ + 1);
    const bool may_be_primed = node.is_step() && written.is_valid() && !in_.now().is_init;
    const ScopedValue primed(is_primed_, is_primed_ || (may_be_primed && IsUnderPrime(written)));
    const ExprKind kind = written.is_valid() ? in_.program().expr(written).kind : ExprKind::kBool;
    const bool is_local = kind == ExprKind::kLocal || kind == ExprKind::kAt;
    const bool is_applied = kind == ExprKind::kApply || kind == ExprKind::kConstant || kind == ExprKind::kApplyLocal;
    try {
      if (written.is_valid() && AddPath(id, written)) return;
      const bool is_shown = is_local || (node.op == Opcode::kApply && written.is_valid()) ||
                            (is_applied && !node.is_step() && node.op != Opcode::kLiteral);
      if (written.is_valid() && !is_inside_ && (node.op == Opcode::kLen || node.op == Opcode::kCardinality))
        AddSize(id, written);
      if (is_shown && !is_inside_ && HasValue(id) && (!node.is_described() || IsListed(in_.code(), id)))
        Add(PartOf(id, written));
      const ScopedValue inside(is_inside_, is_inside_ || is_local || (is_applied && is_primed_));
      VisitChildren(id, written);
    } catch (const EvalFailure&) {
      // A part without a value is left out.
    }
  }

  void VisitChild(const Node& parent, NodeId child) {
    const ExprId origin = in_.node(child).origin;
    Visit(child, origin != parent.origin ? origin : ExprId());
  }

  void VisitChildren(NodeId id, ExprId written) {
    const Node& node = in_.node(id);
    switch (node.op) {
      case Opcode::kOnce:
      case Opcode::kConstant:
      case Opcode::kEnabled:
      case Opcode::kCompose: return;
      case Opcode::kInline:
      case Opcode::kCall: return VisitApplication(node, written);
      case Opcode::kExcept: return VisitUpdates(node);
      case Opcode::kLambda: return VisitBody(node);
      case Opcode::kIf:
      case Opcode::kCase:
        if (!visit_choice_ || is_primed_ || !IsWrittenChoice(in_, node) || !HasValue(id)) break;
        visit_choice_(id);
        if (node.op == Opcode::kIf && !is_inside_) VisitCondition(node);
        return VisitChild(node, BranchOf(in_, id, f_));
      default:
        if (program::ChildrenOf(node.op) == "aB") return VisitBody(node);
    }
    program::ForEachChild(in_.code(), node, [&](NodeId child) { VisitChild(node, child); });
  }

  // The visitor of the choice has followed it inwards.
  void VisitCondition(const Node& choice) {
    for (Part& part : CollectParts(in_, choice.a, f_, nullptr)) Add(std::move(part));
  }

  void VisitApplication(const Node& node, ExprId written) {
    const program::Call& call = in_.code().calls[node.b];
    // A constant has no choice to show. It is remembered, and so not entered, unless it has an effect.
    if (node.has_effects() && call.parameters.empty() && call.definition.is_valid() &&
        in_.spec().definition(call.effective).level == resolve::Level::kConstant)
      return;
    // The operator was not entered if its result was cached.
    for (const SlotId slot : is_frame_lost_ ? std::vector<SlotId>() : call.memo_slots) f_[slot] = Value::Unset();
    const resolve::Expr& e = in_.program().expr(written.is_valid() ? written : node.origin);
    // The node of a parameter has the whole application as its origin.
    const bool has_operands = written.is_valid() && e.operands.size() == call.parameters.size() &&
                              (e.kind == ExprKind::kApply || e.kind == ExprKind::kApplyLocal ||
                               e.kind == ExprKind::kConstant || e.kind == ExprKind::kBuiltin);
    for (std::size_t i = 0; i < call.parameters.size(); ++i) {
      if (call.parameters[i] != kNoNode && (has_operands || node.op == Opcode::kCall))
        Visit(call.parameters[i], has_operands ? e.operands[i] : in_.node(call.parameters[i]).origin);
    }
    const ScopedValue inside(is_inside_, is_inside_ || e.kind != ExprKind::kLet || call.definition.is_valid());
    if (node.op == Opcode::kInline) return VisitChild(node, node.a);
    const ScopedValue frame(is_frame_lost_, true);
    if (units_.insert(node.a).second) VisitChild(node, in_.code().units[node.a].body);
  }

  // The names that the node binds have no value in its body.
  void VisitBody(const Node& node) {
    const ScopedValue unbound(unbound_);
    const auto list = in_.code().list(node);
    if (node.op == Opcode::kLambda) unbound_.insert(list.begin(), list.end());
    if (node.op == Opcode::kRecursiveFunction) unbound_.insert(list.front());
    for (const Binder& binder : node.op == Opcode::kLambda ? std::span<const Binder>() : in_.code().bound(node)) {
      if (binder.set != kNoNode) VisitChild(node, binder.set);
      unbound_.insert(binder.slots.begin(), binder.slots.end());
    }
    const ScopedValue inside(is_inside_, true);
    VisitChild(node, node.a);
  }

  // An @ has a known value unless an earlier update has changed it.
  void VisitUpdates(const Node& except) {
    VisitChild(except, except.a);
    const bool is_known = HasValue(in_.IdOf(except));
    const Value function = is_known ? in_.Finite(except.a, f_) : Value();
    std::vector<std::vector<Value>> paths;
    for (const program::Update& update : in_.code().updates_of(except)) {
      std::vector<Value> path;
      const Value* old = &function;
      for (const NodeId key : update.path) {
        VisitChild(except, key);
        if (is_known) path.push_back(in_.Finite(key, f_));
        old = old != nullptr && old->is_function() ? old->Apply(path.back()) : nullptr;
      }
      const auto overlaps = [&](const std::vector<Value>& other) {
        const auto [one, two] = std::ranges::mismatch(path, other, ValueSame());
        return one == path.end() || two == other.end();
      };
      const ScopedValue unbound(unbound_);
      if (old == nullptr || std::ranges::any_of(paths, overlaps)) {
        unbound_.insert(update.at);
      } else {
        f_[update.at] = *old;
      }
      VisitChild(except, update.value);
      paths.push_back(std::move(path));
    }
  }

  Interpreter& in_;
  Value* f_;
  const std::function<void(NodeId)>& visit_choice_;
  std::vector<Part> parts_;
  std::set<SlotId> unbound_;
  std::set<program::UnitId> units_;  // whose bodies have been visited
  bool is_inside_ = false;           // of an operator or a quantifier, where only paths of the state are added
  bool is_frame_lost_ = false;       // in the body of a recursive operator, where no name has a value
  bool is_primed_ = false;
  int depth_ = 0;
  int visits_left_ = 5'000;
};

}  // namespace

std::vector<ConjunctValue::Part> CollectParts(Interpreter& in, NodeId id, Value* f,
                                              const std::function<void(NodeId)>& visit_choice) {
  return PartCollector(in, f, visit_choice).Run(id);
}

bool IsWrittenChoice(const Interpreter& in, const Node& choice) {
  return choice.op == Opcode::kIf || choice.list_size == 0 ||
         in.node(in.code().list(choice).front()).origin != choice.origin;
}

NodeId BranchOf(Interpreter& in, NodeId choice, Value* f) {
  const Node& node = in.node(choice);
  if (node.op == Opcode::kCase) return in.CaseArm(choice, node, f);
  return in.Test(node.a, f) ? node.b : node.c;
}

}  // namespace kelpie::eval
