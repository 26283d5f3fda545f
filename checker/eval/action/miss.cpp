#include "checker/eval/action/miss.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/expr/quantifiers.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/work_limit.h"

namespace kelpie::eval {

namespace {

void CollectParts(Interpreter& in, NodeId id, Value* f, std::vector<ConjunctValue::Part>& parts, std::size_t depth);

// May a described set be made to be shown? Not where it is put together of subsets, functions or products.
bool IsListed(const Code& code, NodeId id) {
  const Node& node = code.nodes[id];
  switch (node.op) {
    case Opcode::kPowerSet:
    case Opcode::kNatSet:
    case Opcode::kIntSet:
    case Opcode::kStringSet:
    case Opcode::kAnySet:
    case Opcode::kFunctionSet:
    case Opcode::kRecordSet:
    case Opcode::kCross:
    case Opcode::kSeqSet:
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
    default: return true;
  }
}

// A variable, or f[i].g... over one: its value and its place in the state.
bool AddPlace(Interpreter& in, NodeId id, Value* f, std::vector<ConjunctValue::Part>& parts) {
  std::vector<NodeId> steps;
  NodeId root = id;
  while (in.node(root).op == Opcode::kApply) {
    steps.push_back(root);
    root = in.node(root).a;
  }
  const Node& base = in.node(root);
  if (base.op != Opcode::kVariable && base.op != Opcode::kNextVariable) return false;
  ConjunctValue::Part part;
  part.span = in.SpanOf(id);
  part.is_primed = base.op == Opcode::kNextVariable && !in.now().is_init;
  part.variable = in.program().SlotName(base.a);
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) part.path.push_back(in.Finite(in.node(*step).b, f));
  part.value = in.Finite(id, f);
  parts.push_back(std::move(part));
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    if (in.node(in.node(*step).b).op != Opcode::kLiteral) CollectParts(in, in.node(*step).b, f, parts, 1);
  }
  return true;
}

void CollectParts(Interpreter& in, NodeId id, Value* f, std::vector<ConjunctValue::Part>& parts, std::size_t depth) {
  constexpr std::size_t kDepthMax = 12;  // deeper parts help nobody read a report
  constexpr std::size_t kPartsMax = 24;
  if (depth > kDepthMax || parts.size() >= kPartsMax) return;
  const Node& node = in.node(id);
  try {
    if ((node.flags & program::kFlagName) != 0) {
      ConjunctValue::Part part{.span = in.SpanOf(id), .value = in.Finite(id, f)};
      part.is_local = true;
      parts.push_back(std::move(part));
      return;
    }
    const resolve::ExprKind kind = in.program().expr(node.origin).kind;
    // What a LET calls a set that is described.
    const bool is_let_set = kind == resolve::ExprKind::kApply && node.is_described() && node.op != Opcode::kInline;
    if (is_let_set && !node.is_step() && IsListed(in.code(), id))
      parts.push_back({.span = in.SpanOf(id), .value = in.Finite(id, f)});
    switch (node.op) {
      case Opcode::kVariable:
      case Opcode::kNextVariable:
      case Opcode::kApply:
        if (AddPlace(in, id, f, parts)) return;
        if (node.op == Opcode::kApply) parts.push_back({.span = in.SpanOf(id), .value = in.Finite(id, f)});
        break;
      case Opcode::kMemo:  // of a LET: where it comes from is told, too
        if (kind == resolve::ExprKind::kApply && !node.is_step())
          parts.push_back({.span = in.SpanOf(id), .value = in.Finite(id, f)});
        break;
      case Opcode::kOnce:
      case Opcode::kConstant:
      case Opcode::kCall:
      case Opcode::kInline: {
        if (node.op == Opcode::kInline && !in.code().calls[node.b].definition.is_valid()) return;
        const bool is_name = kind == resolve::ExprKind::kConstant || kind == resolve::ExprKind::kApply;
        if (is_name && !node.is_step() && (!node.is_described() || IsListed(in.code(), id)))
          parts.push_back({.span = in.SpanOf(id), .value = in.Finite(id, f)});
        if (node.op == Opcode::kInline) {
          // The operator was not entered if its result was cached.
          for (const SlotId slot : in.code().calls[node.b].memo_slots) f[slot] = Value::Unset();
          for (const NodeId argument : in.code().calls[node.b].parameters) {
            if (argument != kNoNode) CollectParts(in, argument, f, parts, depth + 1);
          }
          return;
        }
        if (node.op != Opcode::kCall) return;
        break;
      }
      case Opcode::kForAll:
      case Opcode::kExists:
      case Opcode::kChoose:
      case Opcode::kSetFilter:
      case Opcode::kSetMap:
      case Opcode::kFunction:
      case Opcode::kRecursiveFunction:
        // The bodies are about names that have no value here.
        for (const Binder& binder : in.code().bound(node)) {
          if (binder.set != kNoNode) CollectParts(in, binder.set, f, parts, depth + 1);
        }
        return;
      case Opcode::kLambda: return;
      default: break;
    }
  } catch (const EvalFailure&) {
    return;  // a part without a value is left out
  }
  program::ForEachChild(in.code(), node, [&](NodeId child) { CollectParts(in, child, f, parts, depth + 1); });
}

// Follows a false state predicate inwards to the first part of it that is false: through
// conjunctions, the conclusion of an implication, LET and the operators that it applies.
void CollectCauses(Interpreter& in, NodeId id, Value* f, std::vector<ConjunctValue::Cause>& causes) {
  constexpr std::size_t kCausesMax = 6;
  const Node& node = in.node(id);
  const auto follow = [&](NodeId part) {
    if (causes.size() >= kCausesMax) return;
    ConjunctValue::Cause cause{in.node(part).origin, {}};
    CollectParts(in, part, f, cause.parts, 0);
    causes.push_back(std::move(cause));
    CollectCauses(in, part, f, causes);
  };
  try {
    if (node.op == Opcode::kAnd) {
      for (const NodeId operand : in.code().list(node)) {
        if (in.Test(operand, f)) continue;
        follow(operand);
        return;
      }
    } else if (node.op == Opcode::kImplies) {
      follow(node.b);
    } else if (node.op == Opcode::kForAll) {
      // The frame keeps the binding that decided: it is the one to name.
      if (HasDecisive(in, node, f, false)) follow(node.a);
    } else if (node.op == Opcode::kNot) {
      NodeId exists = node.a;
      while (in.node(exists).op == Opcode::kInline || in.node(exists).op == Opcode::kCount) exists = in.node(exists).a;
      if (in.node(exists).op != Opcode::kExists || !HasDecisive(in, in.node(exists), f, true)) return;
      ConjunctValue::Cause cause{node.origin, {}};
      CollectParts(in, in.node(exists).a, f, cause.parts, 0);
      causes.push_back(std::move(cause));
    } else if (node.op == Opcode::kCount) {
      CollectCauses(in, node.a, f, causes);
    } else if (node.op == Opcode::kInline) {
      const program::Call& call = in.code().calls[node.b];
      for (const SlotId slot : call.memo_slots) f[slot] = Value::Unset();
      const Opcode body = in.node(node.a).op;
      if (!call.definition.is_valid() || body == Opcode::kAnd || body == Opcode::kInline) {
        CollectCauses(in, node.a, f, causes);
      } else {
        follow(node.a);
      }
    }
  } catch (const EvalFailure&) {
    return;  // the causes found so far are still right
  }
}

ConjunctValue Describe(Interpreter& in, NodeId id, Value* f, ConjunctValue::Truth truth) {
  ConjunctValue conjunct;
  conjunct.expr = in.node(id).origin;
  conjunct.truth = truth;
  CollectParts(in, id, f, conjunct.parts, 0);
  if (truth == ConjunctValue::Truth::kFalse && !in.node(id).is_step()) CollectCauses(in, id, f, conjunct.causes);
  return conjunct;
}

void AddRemaining(Interpreter& in, std::vector<ConjunctValue>& conjuncts) {
  for (const AndFrame* frame = in.now().and_top; frame != nullptr; frame = frame->outer) {
    const Node& node = in.node(frame->node);
    if (in.program().expr(node.origin).kind == resolve::ExprKind::kUnchanged) continue;
    for (std::size_t i = frame->index + 1; i < node.list_size; ++i) {
      const NodeId operand = in.code().lists[node.list + i];
      ConjunctValue::Truth truth = ConjunctValue::Truth::kUnknown;
      if (!in.node(operand).is_step()) {
        try {
          truth = in.Test(operand, frame->frame) ? ConjunctValue::Truth::kTrue : ConjunctValue::Truth::kFalse;
        } catch (const EvalFailure&) {
          if (!WorkLimit::is_reached()) truth = ConjunctValue::Truth::kError;
        }
      }
      conjuncts.push_back(Describe(in, operand, frame->frame, truth));
    }
  }
}

}  // namespace

ActionInstance CurrentAction(Interpreter& in) {
  ActionInstance action;
  const bool is_claimed = in.now().claimed != kNoNode;
  if (!is_claimed && in.now().action == kNoNode) return action;
  Value* const frame = is_claimed ? in.now().claimed_frame : in.now().action_frame;
  const program::Call& call = in.code().calls[in.node(is_claimed ? in.now().claimed : in.now().action).b];
  const resolve::Definition& definition = in.spec().definition(call.effective);
  action.definition = call.definition;
  action.span = in.spec().definition(call.definition).name_span;
  for (std::size_t i = 0; i < call.parameters.size(); ++i) {
    if (call.parameters[i] == kNoNode || in.node(call.parameters[i]).is_step()) continue;
    try {
      action.arguments.emplace_back(definition.parameters[i].name, in.Finite(call.parameters[i], frame));
    } catch (const EvalFailure&) {
      // An argument that nobody evaluated and that has no value: the action goes without it.
    }
  }
  return action;
}

// Keeps the way that passed the most conjuncts below the claimed operator; ties keep the
// first, which is the first in text order.
void MissRecorder::Record(NodeId id, Value* f, std::optional<std::uint32_t> slot, std::optional<Value> expected) {
  if (in_.now().request->claim != nullptr && !in_.now().is_entered) return;
  NearestMiss& best = *in_.now().request->nearest;
  const bool is_first = best.conjuncts.empty() && !best.error;
  if (!is_first && passed_.size() <= best.passed_count) return;
  best = NearestMiss{};
  best.passed_count = passed_.size();
  // An \E is missed when its set has no element that the claim allows, whatever its body says of the next state.
  const auto is_of_state = [&](const Binder& binder) {
    return binder.set == kNoNode || !in_.node(binder.set).is_step();
  };
  best.is_guard = !in_.node(id).is_step() || (in_.node(id).op == Opcode::kExists &&
                                              std::ranges::all_of(in_.code().bound(in_.node(id)), is_of_state));
  best.action = CurrentAction(in_);
  // Describing evaluates; it must not be described itself.
  const SuccessorRequest* saved = in_.now().request;
  in_.now().request = nullptr;
  std::vector<ConjunctValue> conjuncts;
  for (const PassedLeaf& leaf : passed_) {
    // UNCHANGED <<x, y>> is one conjunct of the text.
    const bool repeats = !conjuncts.empty() && conjuncts.back().expr == in_.node(leaf.node).origin;
    if (!repeats) conjuncts.push_back(Describe(in_, leaf.node, leaf.frame, ConjunctValue::Truth::kTrue));
  }
  if (!conjuncts.empty() && conjuncts.back().expr == in_.node(id).origin) conjuncts.pop_back();
  ConjunctValue missed = Describe(in_, id, f, ConjunctValue::Truth::kFalse);
  missed.slot = slot;
  missed.expected = std::move(expected);
  conjuncts.push_back(std::move(missed));
  AddRemaining(in_, conjuncts);
  in_.now().request = saved;
  best.conjuncts = std::move(conjuncts);
}

void MissRecorder::MissError(const EvalError& error) {
  if (is_wanted()) in_.now().request->nearest->error = error;
}

}  // namespace kelpie::eval
