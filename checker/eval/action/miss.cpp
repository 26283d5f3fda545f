#include "checker/eval/action/miss.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/action/branch_ranking.h"
#include "checker/eval/action/conjunct_explainer.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/scoped_value.h"
#include "checker/eval/work_limit.h"

namespace kelpie::eval {

namespace {

ConjunctValue Describe(Interpreter& in, NodeId id, Value* f, ConjunctValue::Truth truth) {
  ConjunctValue conjunct;
  conjunct.truth = truth;
  ConjunctExplainer(in, conjunct).Describe(id, f);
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
  BranchRanking::Application named{is_claimed ? in.now().claimed : in.now().action,
                                   is_claimed ? in.now().claimed_frame : in.now().action_frame};
  const SuccessorRequest* const request = in.now().request;
  if (request != nullptr && request->ranking != nullptr && request->claim == nullptr)
    named = request->ranking->Named(in);
  if (named.node == kNoNode) return action;
  Value* const frame = named.frame;
  const program::Call& call = in.code().calls[in.node(named.node).b];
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

// Without a ranking, keeps the way that passed the most conjuncts below the claimed operator; ties keep the
// first, which is the first in text order.
NearestMiss* MissRecorder::TargetOf(NodeId id, Value* f) {
  if (ranking() != nullptr) {
    std::vector<NodeId> passed(passed_.size());
    std::ranges::transform(passed_, passed.begin(), &PassedLeaf::node);
    return ranking()->Offer(in_, id, f, passed);
  }
  NearestMiss& best = *in_.now().request->nearest;
  const bool is_first = best.conjuncts.empty() && !best.error;
  return is_first || passed_.size() > best.passed_count ? &best : nullptr;
}

bool MissRecorder::Record(NodeId id, Value* f, std::optional<std::uint32_t> slot, std::optional<Value> expected) {
  if (in_.now().request->claim != nullptr && !in_.now().is_entered) return false;
  NearestMiss* const target = TargetOf(id, f);
  if (target == nullptr) return false;
  NearestMiss& best = *target;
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
  for (const Choice* choice = choice_; choice != nullptr; choice = choice->outer) {
    if (choice->request == saved) ConjunctExplainer(in_, missed).AddConditions(choice->node, choice->frame);
  }
  const bool is_claimed = in_.now().claimed != kNoNode;
  const NodeId action = is_claimed ? in_.now().claimed : in_.now().action;
  if (best.is_guard && action != kNoNode && f == (is_claimed ? in_.now().claimed_frame : in_.now().action_frame))
    ConjunctExplainer(in_, missed).AddEnclosing(action, id, f);
  missed.slot = slot;
  missed.expected = std::move(expected);
  conjuncts.push_back(std::move(missed));
  AddRemaining(in_, conjuncts);
  in_.now().request = saved;
  best.conjuncts = std::move(conjuncts);
  return true;
}

void MissRecorder::MissAssertion(NodeId id, Value* f, const EvalError& assertion) {
  if (!is_wanted()) return;
  const NodeId condition = AssertedCondition(in_, id);
  if (Record(condition != kNoNode ? condition : id, f, {}, {})) MissError(assertion);
}

bool MissRecorder::InBranch(NodeId choice, Value* f, Continuation k, FunctionRef<bool(Continuation)> take) {
  const Choice inner{choice, f, in_.now().request, choice_};
  const ScopedValue inside(choice_, &inner);
  return take([&] {
    const ScopedValue after(choice_, inner.outer);
    return k();
  });
}

void MissRecorder::MissError(const EvalError& error) {
  if (is_wanted()) in_.now().request->nearest->error = error;
}

}  // namespace kelpie::eval
