// Finds initial states and successors: a depth-first search through the branches of an action.
//
//   Status status = generator.Successors(state, request, [&](const Successor& next) { ...; return true; });
//
// Each Act... method follows every branch of one node and calls the continuation `k` at the end of each, with the
// primed variables of that branch assigned. It returns false when `k` stopped the search. `role` says whether the node
// names the step and whether it has to contain the claimed action (claimed_action.h). Source: Specifying Systems,
// section 14.2.6.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "checker/eval/action/miss.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

struct GroupPlace;

class SuccessorGenerator {
 public:
  explicit SuccessorGenerator(Interpreter& in) : in_(in), misses_(in) {}

  // Whole searches, as in Evaluator.
  Status InitialStates(const SuccessorRequest& request, const Evaluator::StateVisitor& visit);
  Status Successors(const State& state, const SuccessorRequest& request, const Evaluator::SuccessorVisitor& visit);
  Status GroupSuccessors(const GroupPlace& place, const State& state, const SuccessorRequest& request,
                         const Evaluator::SuccessorVisitor& visit, Reads* reads, const Value* element);
  [[nodiscard]] std::uint64_t between_count() const { return between_count_; }

  // Searches inside an expression: ENABLED A, and A \cdot B of a given step.
  bool Enabled(const Node& node, Value* f);
  [[gnu::noinline]] bool TestCompose(const Node& node, Value* f);

 private:
  // The next state while it is made.
  struct Buffer {
    State next;
    std::vector<std::uint8_t> assigned;
  };

  Status Search(const State& state, const SuccessorRequest& request, const Evaluator::SuccessorVisitor& visit);
  Buffer& TakeBuffer(std::size_t slot_count);
  void BeginSearch(Buffer& buffer, const SuccessorRequest& request);
  bool FinishInit(const Evaluator::StateVisitor& visit, std::size_t conjunct);

  // Connectives and quantifiers.
  bool Act(NodeId id, Value* f, Continuation k, Role role);
  bool ActNode(NodeId id, Value* f, Continuation k, Role role);
  bool ActCompound(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  [[gnu::noinline, gnu::cold]] bool ActPastAssertions(NodeId id, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActOther(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActAngle(const Node& node, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActConjunct(NodeId id, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActAnd(NodeId id, const Node& node, std::size_t index, Value* f, Continuation k, Role role);
  bool ActAndFrom(NodeId id, const Node& node, std::size_t index, Value* f, Continuation k, Role role,
                  std::uint64_t& given);
  bool ActAndNamingMisses(NodeId id, const Node& node, std::size_t index, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActOr(const Node& node, Value* f, Continuation k, Role role);
  bool ActExists(NodeId id, const Node& node, std::size_t index, std::size_t slot, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActForAll(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActBranch(NodeId id, NodeId taken, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActCounted(const Node& node, Value* f, Continuation k, Role role);

  // Applications of operators and of functions.
  [[gnu::noinline]] bool ActApplication(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  bool ActBody(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActCall(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  bool ActApply(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  bool ActRule(NodeId constructor, const Value& argument, Value* f, const Span& at, Continuation k, Role role);

  // Guards and assignments.
  [[gnu::noinline]] bool ActLeaf(NodeId id, Value* f, Continuation k);
  [[gnu::noinline, gnu::cold]] void MissGuard(NodeId id, Value* f);
  [[gnu::noinline]] bool ActAssign(NodeId id, const Node& node, Value* f, Continuation k);
  [[gnu::noinline]] bool ActAssignIn(NodeId id, const Node& node, Value* f, Continuation k);
  [[gnu::noinline]] bool ActUnchanged(NodeId id, const Node& node, Value* f, Continuation k);

  // Claims.
  bool ActClaimed(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  bool BindClaimed(NodeId id, const Binder& binder, std::size_t slot, Value* f, Continuation k, Role role);

  // A \cdot B.
  bool ActCompose(NodeId id, const Node& node, Value* f, Continuation k);
  bool ForEachBetween(const Node& node, Value* f, FunctionRef<bool(std::vector<Value>&)> visit);

  Interpreter& in_;
  MissRecorder misses_;
  std::vector<std::unique_ptr<Buffer>> buffers_;  // one for each nested search
  std::uint64_t between_count_ = 0;
  bool passes_assertions_ = false;  // a false Assert ends only its branch
};

}  // namespace kelpie::eval
