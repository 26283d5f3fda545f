#include "checker/eval/action/successor_generator.h"

#include <algorithm>
#include <bit>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "checker/eval/action/assignments.h"
#include "checker/eval/action/branch_ranking.h"
#include "checker/eval/action/draw_enumerator.h"
#include "checker/eval/action/false_assertion.h"
#include "checker/eval/action/group_planner.h"
#include "checker/eval/action/miss.h"
#include "checker/eval/analysis/code_places.h"
#include "checker/eval/cache/element_index.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/functions.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/expr/quantifiers.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/scoped_value.h"
#include "checker/eval/work_limit.h"
#include "checker/eval/work_meter.h"

namespace kelpie::eval {

namespace {

bool Finish(Interpreter& in, const Evaluator::SuccessorVisitor& visit) {
  if (in.now().request->claim != nullptr && (!in.now().is_entered || in.now().unbound != 0)) return true;
  const NodeId named = in.now().action != kNoNode ? in.now().action : in.now().claimed;
  const DefinitionId definition = named == kNoNode ? DefinitionId{} : in.code().calls[in.node(named).b].definition;
  for (std::size_t slot = 0; slot < in.spec().variables.size(); ++slot) {
    if (in.now().assigned[slot] != 0) continue;
    if (in.program().IsCarried(slot)) {
      in.now().next[slot] = in.now().state[slot];
      continue;
    }
    const Span& span =
        definition.is_valid() ? in.spec().definition(definition).name_span : in.program().expr(in.program().next).span;
    const std::string name = definition.is_valid() ? in.spec().definition(definition).name : "Next";
    in.FailAt(ErrorKind::kIncompleteState,
              name + " does not say what " + in.spec().variables[slot].name + " is in the next state", span,
              "add a conjunct for " + in.spec().variables[slot].name + "', or list it under UNCHANGED");
  }
  const std::function<ActionInstance()> describe = [&in] { return CurrentAction(in); };
  return visit(Successor(*in.now().next_state, definition, describe));
}

// Runs a search once, or for a trace once for each sequence of outcomes that its random draws can have.
void ForEachDraw(Interpreter& in, FunctionRef<bool()> search) {
  DrawEnumerator draws;
  const ScopedValue scope(in.now().draws, in.program().draws_are_choices ? &draws : nullptr);
  while (search() && draws.Advance()) {
  }
  if (draws.is_cut_off()) in.runtime().NoteSampled(in.runtime().last_draw());
}

// As for TLC: once every variable has its value, what is still to come is true in one way or not at
// all. Asked only where ways are counted; elsewhere a failing conjunct may have to be named.
bool IsSettled(const Interpreter& in) {
  const bool is_counted = in.now().request != nullptr && in.now().request->nearest == nullptr &&
                          (in.now().is_init || in.now().request->count_ways);
  return is_counted && std::find(in.now().assigned, in.now().assigned + in.spec().variables.size(), 0) ==
                           in.now().assigned + in.spec().variables.size();
}

// Whether the conjuncts from `index` on are only tested. The first action among them is still entered if it names the
// step, and so is the one that has the claim.
bool IsRestTested(const Interpreter& in, const Node& node, std::size_t index, Role role) {
  if (index == 0 || !IsSettled(in) || (role.has_claim && role.claim_operand >= index)) return false;
  if (!role.is_named || node.c < index || node.c >= node.list_size) return true;
  const auto before = in.code().list(node).first(node.c);
  return std::any_of(before.begin(), before.end(), [&](NodeId operand) { return in.node(operand).is_step(); });
}

// Of `p = e` in a recursive operator that was given a variable for p which had no value yet.
std::optional<std::uint32_t> SlotThroughParameter(const Code& code, const Node& node, const Value* f) {
  if (node.op != Opcode::kEqual) return std::nullopt;
  const Node* left = &code.node(node.a);
  for (const LazyRule* rule = nullptr; left->op == Opcode::kLocal;) {
    const Value& value = rule == nullptr ? f[left->a] : rule->frame.at(left->a);
    if (!value.is_lazy()) break;
    rule = static_cast<const LazyRule*>(value.lazy());
    if (!rule->changed.is_unset()) return std::nullopt;
    left = &rule->compiled->code->node(rule->node);
  }
  return left->op == Opcode::kNextVariable ? std::optional(left->a) : std::nullopt;
}

bool Assign(Interpreter& in, std::uint32_t slot, Value value, Continuation k) {
  WorkLimit::Spend();
  in.now().next[slot] = std::move(value);
  in.now().assigned[slot] = 1;
  const bool goes_on = k();
  in.now().assigned[slot] = 0;
  return goes_on;
}

// Compares either the arguments that read the next state or the others.
bool ClaimAgrees(Interpreter& in, const program::Call& call, Value* f, bool is_primed) {
  const ClaimedAction& claim = *in.now().request->claim;
  for (std::size_t i = 0; i < call.parameters.size() && i < claim.parameters.size(); ++i) {
    if (!claim.parameters[i] || call.parameters[i] == kNoNode) continue;
    const Node& given = in.node(call.parameters[i]);
    if (given.is_step() != is_primed) continue;
    if (given.op == Opcode::kLocal && f[given.a].is_same_object(*claim.parameters[i])) continue;
    if (!Same(in.Finite(call.parameters[i], f), *claim.parameters[i])) return false;
  }
  return true;
}

[[gnu::noinline]] void ListArguments(Interpreter& in, const program::Call& call, Value* f) {
  ArgumentListing& listing = *in.now().request->listing;
  if (!ClaimAgrees(in, call, f, false)) return;
  std::vector<Value> arguments;
  arguments.reserve(listing.positions.size());
  for (const std::uint32_t position : listing.positions) arguments.push_back(in.Finite(call.parameters[position], f));
  listing.tuples.push_back(Value::Sequence(std::move(arguments)));
}

// The claim has reached a formula that is evaluated as a whole.
[[gnu::cold]] bool ActUnfollowed(Interpreter& in, NodeId id, Value* f) {
  const ClaimedAction& claim = *in.now().request->claim;
  if (!claim.MayBeIn(in.node(id)) || !in.Test(id, f)) return true;
  in.Fail(ErrorKind::kUnsupported, UnfollowedClaimMessage(in.program(), claim), id,
          "claim the operator around this formula, or no action");
}

// Agreement with an event never errs: a claimed value that the set cannot be asked about is compared with its elements.
bool ContainsClaimed(Interpreter& in, NodeId set, Value* f, const Value& value, NodeId at) {
  try {
    return Contains(in, set, f, value, at);
  } catch (const EvalFailure& failure) {
    if (failure.error.kind != ErrorKind::kIncomparable) throw;
  }
  bool is_found = false;
  std::size_t count = 0;
  try {
    (void)ForEach(in, set, f, [&](const Value& element) {
      is_found = Same(element, value);
      return !is_found && ++count < in.options().limits.set_size_max;
    });
  } catch (const EvalFailure& failure) {
    if (failure.error.kind != ErrorKind::kNotEnumerable && failure.error.kind != ErrorKind::kSize) throw;
  }
  return is_found;
}

bool MayRead(const Code& code, NodeId from, std::uint32_t variable) {
  std::set<NodeId> seen{from};
  std::vector<NodeId> open{from};
  const auto add = [&](NodeId id) {
    if (seen.insert(id).second) open.push_back(id);
  };
  while (!open.empty()) {
    const Node& node = code.node(open.back());
    open.pop_back();
    if ((node.op == Opcode::kVariable || node.op == Opcode::kUnchanged) && node.a == variable) return true;
    if (node.op == Opcode::kCall) add(code.units[node.a].body);
    program::ForEachChild(code, node, add);
  }
  return false;
}

// The function constructor that a node stands for in this frame, if it is one.
NodeId ConstructorBehind(const Interpreter& in, NodeId id) {
  id = BehindOperators(in.code(), id);
  if (in.node(id).op == Opcode::kMemo) return ConstructorBehind(in, in.node(id).b);
  return in.node(id).op == Opcode::kFunction ? id : kNoNode;
}

// ENABLED <<A>>_v compares all of v, as in TLC, although one changed variable would decide it. `unchanged`: of v.
void RequireSubscriptAssigned(Interpreter& in, NodeId unchanged) {
  const Node& node = in.node(unchanged);
  if (node.op == Opcode::kAnd) {
    for (const NodeId part : in.code().list(node)) RequireSubscriptAssigned(in, part);
  } else if ((node.op == Opcode::kUnchanged || node.op == Opcode::kAssign) && in.now().assigned[node.a] == 0) {
    in.Fail(ErrorKind::kUnassigned,
            "the action A of WF_v(A), SF_v(A) or <<A>>_v does not specify the primed value of the variable " +
                in.program().SlotName(node.a) + ", which is part of v",
            unchanged, "add it to an UNCHANGED of the action, or take it out of the subscript");
  }
}

// While it lives, a ranking of misses sees one part of A \cdot B, or what follows the composition.
class RankedPart {
 public:
  RankedPart(MissRecorder& misses, BranchRanking& ranking, BranchRanking::Surroundings surroundings,
             MissRecorder::Branch passed, std::size_t application_count)
      : misses_(misses),
        outer_passed_(misses.Suspend()),
        surroundings_(ranking.surroundings(), surroundings),
        applications_(ranking.applications()) {
    misses.Resume(std::move(passed));
    ranking.applications().resize(std::min(application_count, ranking.applications().size()));
  }
  ~RankedPart() { misses_.Resume(std::move(outer_passed_)); }
  RankedPart(const RankedPart&) = delete;
  RankedPart& operator=(const RankedPart&) = delete;

  [[nodiscard]] const MissRecorder::Branch& outer_passed() const { return outer_passed_; }
  [[nodiscard]] const BranchRanking::Surroundings& outer_surroundings() const { return surroundings_.saved(); }

 private:
  MissRecorder& misses_;
  MissRecorder::Branch outer_passed_;
  ScopedValue<BranchRanking::Surroundings> surroundings_;
  ScopedValue<std::vector<BranchRanking::Application>> applications_;
};

}  // namespace

// A buffer that no search further out is using. The next state is built in it from now on.
SuccessorGenerator::Buffer& SuccessorGenerator::TakeBuffer(std::size_t slot_count) {
  const std::size_t index = in_.now().buffer_count++;
  if (index == buffers_.size()) {
    buffers_.push_back(std::make_unique<Buffer>());
  }
  Buffer& buffer = *buffers_[index];
  if (buffer.next.size() != slot_count) [[unlikely]] {
    buffer.next.resize(slot_count);
    buffer.assigned.resize(slot_count);
  }
  std::fill(buffer.assigned.begin(), buffer.assigned.end(), 0);
  in_.now().next = buffer.next.data();
  in_.now().assigned = buffer.assigned.data();
  in_.now().next_state = &buffer.next;
  return buffer;
}

void SuccessorGenerator::BeginSearch(Buffer& buffer, const SuccessorRequest& request) {
  in_.now().request = &request;
  if (request.claim != nullptr) {
    in_.now().is_entered = !request.claim->needs_application();
    in_.now().unbound = request.claim->bound_bits();
  }
  misses_.Clear();
  if (request.pinned == nullptr) return;
  for (std::size_t slot = 0; slot < request.pinned->size(); ++slot) {
    if (!(*request.pinned)[slot]) continue;
    buffer.next[slot] = *(*request.pinned)[slot];
    buffer.assigned[slot] = 1;
  }
}

// A false assertion is rare, so only a second search pays for going on after it.
Status SuccessorGenerator::Successors(const State& state, const SuccessorRequest& request,
                                      const Evaluator::SuccessorVisitor& visit) {
  const ScopedValue outer(passes_assertions_, request.ranking != nullptr);
  Status status = Search(state, request, visit);
  if (status && IsFalseAssertion(in_.program(), *status)) [[unlikely]] {
    passes_assertions_ = true;
    if (request.nearest != nullptr) *request.nearest = {};
    if (Status other = Search(state, request, visit)) status = std::move(other);
  }
  return status;
}

inline Status SuccessorGenerator::Search(const State& state, const SuccessorRequest& request,
                                         const Evaluator::SuccessorVisitor& visit) {
  Interpreter::Entry entry(in_);
  MissRecorder::Branch outer = misses_.Suspend();
  Status status;
  try {
    Value* f = entry.Start(in_.CompiledFor(in_.program().next, Mode::kStep));
    in_.now().state = state.data();
    BeginSearch(TakeBuffer(in_.spec().variables.size()), request);
    const Role role{.is_named = true, .has_claim = request.claim != nullptr && request.claim->needs_application()};
    const auto finish = [&] { return Finish(in_, visit); };
    ForEachDraw(in_, [&] { return Act(in_.code().units[0].body, f, finish, role); });
  } catch (EvalFailure& failure) {
    misses_.MissError(failure.error);
    status = std::move(failure.error);
  }
  misses_.Resume(std::move(outer));
  return status;
}

Status SuccessorGenerator::GroupSuccessors(const GroupPlace& place, const State& state, const SuccessorRequest& request,
                                           const Evaluator::SuccessorVisitor& visit, Reads* reads,
                                           const Value* element) {
  Interpreter::Entry entry(in_);
  Value* const f = entry.Start(in_.CompiledFor(in_.program().next, Mode::kStep));
  try {
    in_.now().state = state.data();
    in_.now().reads = reads;
    in_.now().notes_changes = true;
    BeginSearch(TakeBuffer(in_.spec().variables.size()), request);
    for (const auto& [slot, value] : place.bindings) f[slot] = value;
    for (const SlotId slot : place.cleared) f[slot] = Value::Unset();
    if (!place.inlines.empty()) {
      in_.now().action = place.inlines.back();
      in_.now().action_frame = f;
    }
    for (const NodeId count : place.counts) ++in_.truths()[in_.node(count).b].evaluated;
    std::span<const NodeId> unheld = place.counts;
    const auto finish = [&] {
      for (const NodeId count : std::exchange(unheld, {})) ++in_.truths()[in_.node(count).b].held;
      return Finish(in_, visit);
    };
    if (element == nullptr) {
      (void)Act(place.node, f, finish, {.is_named = true});
    } else {
      const Node& node = in_.node(place.node);
      const Binder& binder = in_.code().binders[node.b];
      in_.Bind(binder, 0, *element, f);
      const bool is_last = binder.slots.size() == 1;
      (void)ActExists(place.node, node, is_last ? 1 : 0, is_last ? 0 : 1, f, finish, {.is_named = true});
    }
  } catch (EvalFailure& failure) {
    for (std::size_t i = place.inlines.size(); i-- > 0;) in_.AddErrorFrame(failure.error, place.inlines[i], f);
    return std::move(failure.error);
  }
  return std::nullopt;
}

// The conjuncts of the initial predicate have code of their own; one continues into the next.
bool SuccessorGenerator::FinishInit(const Evaluator::StateVisitor& visit, std::size_t conjunct) {
  if (conjunct < in_.program().init.size()) {
    Compiled& compiled = in_.CompiledFor(in_.program().init[conjunct], Mode::kInit);
    const Interpreter::CodeScope code(in_, compiled);
    const Interpreter::FrameScope frame(in_, compiled.frame.size());
    const auto rest = [&] {
      const bool goes_on = FinishInit(visit, conjunct + 1);
      in_.Enter(compiled);
      return goes_on;
    };
    const NodeId body = in_.code().units[0].body;
    if (conjunct > 0 && IsSettled(in_)) return !in_.Test(body, frame.get()) || rest();
    return Act(body, frame.get(), rest, {});
  }
  for (std::size_t slot = 0; slot < in_.spec().variables.size(); ++slot) {
    if (in_.now().assigned[slot] != 0) continue;
    in_.FailAt(ErrorKind::kIncompleteState,
               "the initial predicate does not give " + in_.spec().variables[slot].name + " a value",
               in_.spec().variables[slot].span);
  }
  return visit(*in_.now().next_state);
}

Status SuccessorGenerator::InitialStates(const SuccessorRequest& request, const Evaluator::StateVisitor& visit) {
  if (in_.program().init.empty()) return std::nullopt;
  Interpreter::Entry entry(in_);
  MissRecorder::Branch outer = misses_.Suspend();
  Status status;
  try {
    in_.Enter(in_.CompiledFor(in_.program().init[0], Mode::kInit));
    in_.now().is_init = true;
    BeginSearch(TakeBuffer(in_.spec().variables.size()), request);
    ForEachDraw(in_, [&] { return FinishInit(visit, 0); });
  } catch (EvalFailure& failure) {
    misses_.MissError(failure.error);
    status = std::move(failure.error);
  }
  misses_.Resume(std::move(outer));
  return status;
}

bool SuccessorGenerator::Act(NodeId id, Value* f, Continuation k, Role role) {
  if (passes_assertions_) [[unlikely]]
    return ActPastAssertions(id, f, k, role);
  return ActNode(id, f, k, role);
}

// Each conjunct that follows has a call of its own, so what is caught here was thrown by this formula.
bool SuccessorGenerator::ActPastAssertions(NodeId id, Value* f, Continuation k, Role role) {
  // A ranked search always comes through here, so the others pay nothing for it.
  const Node& node = in_.node(id);
  std::optional<BranchRanking::Entered> entered;
  if (misses_.ranking() != nullptr && (node.op == Opcode::kInline || node.op == Opcode::kCall) &&
      in_.code().calls[node.b].definition.is_valid())
    entered.emplace(*misses_.ranking(), in_, id, f);
  try {
    return ActNode(id, f, k, role);
  } catch (const EvalFailure& failure) {
    // ENABLED has no request, and no value if an assertion in it is false.
    if (failure.error.kind != ErrorKind::kAssert || in_.now().request == nullptr) throw;
    misses_.MissAssertion(id, f, failure.error);
    return true;
  }
}

[[gnu::always_inline]] inline bool SuccessorGenerator::ActNode(NodeId id, Value* f, Continuation k, Role role) {
  const Node& node = in_.node(id);
  // A guard has one truth; only who counts as TLC does splits it into its ways.
  const bool is_counted = in_.now().request != nullptr && in_.now().request->count_ways;
  if (!node.is_step() && (!is_counted || node.is_single_way()))
    return role.has_claim ? ActUnfollowed(in_, id, f) : ActLeaf(id, f, k);
  return ActCompound(id, node, f, k, role);
}

[[gnu::always_inline]] inline bool SuccessorGenerator::ActCompound(NodeId id, const Node& node, Value* f,
                                                                   Continuation k, Role role) {
  switch (node.op) {
    case Opcode::kAnd:
      if (!role.has_claim) return ActAnd(id, node, 0, f, k, role);
      for (role.claim_operand = 0; role.claim_operand < node.list_size; ++role.claim_operand) {
        const Node& operand = in_.node(in_.code().lists[node.list + role.claim_operand]);
        if (in_.now().request->claim->MayBeIn(operand) && !ActAnd(id, node, 0, f, k, role)) return false;
      }
      return true;
    case Opcode::kOr: return ActOr(node, f, k, role);
    case Opcode::kExists: return ActExists(id, node, 0, 0, f, k, role);
    case Opcode::kInline:
    case Opcode::kCall: return ActApplication(id, node, f, k, role);
    default: return ActOther(id, node, f, k, role);
  }
}

// A function of its own, so that the frame of Act, which every level of nesting has, stays small.
bool SuccessorGenerator::ActOther(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  switch (node.op) {
    case Opcode::kForAll: return ActForAll(id, node, f, k, role);
    case Opcode::kIf: return ActBranch(id, in_.Test(node.a, f) ? node.b : node.c, f, k, role);
    case Opcode::kCase: return ActBranch(id, in_.CaseArm(id, node, f), f, k, role);
    case Opcode::kSquare: return Act(node.a, f, k, role) && (role.has_claim || Act(node.b, f, k, {}));
    case Opcode::kAngle: return ActAngle(node, f, k, role);
    case Opcode::kOnce: return Act(node.b, f, k, role.Unnamed());  // has several ways
    case Opcode::kCount: return ActCounted(node, f, k, role);
    case Opcode::kApply: return ActApply(id, node, f, k, role);
    case Opcode::kImplies:
      // As for TLC: P is a truth, Q takes part in the step.
      return in_.Test(node.a, f) ? ActBranch(id, node.b, f, k, role.Unnamed())
                                 : role.has_claim || misses_.Passed(id, f, k);
    case Opcode::kMemo:  // an action as the argument of a LAMBDA
      if (node.is_step()) return Act(node.b, f, k, role);
      break;
    default: break;
  }
  if (role.has_claim) return ActUnfollowed(in_, id, f);
  switch (node.op) {
    case Opcode::kAssign: return ActAssign(id, node, f, k);
    case Opcode::kAssignIn:
    case Opcode::kAssignSubset: return ActAssignIn(id, node, f, k);
    case Opcode::kUnchanged: return ActUnchanged(id, node, f, k);
    case Opcode::kCompose: return ActCompose(id, node, f, k);
    default: return ActLeaf(id, f, k);
  }
}

bool SuccessorGenerator::ActAngle(const Node& node, Value* f, Continuation k, Role role) {
  return Act(
      node.a, f,
      [&] {
        if (in_.now().request == nullptr) RequireSubscriptAssigned(in_, node.b);
        return in_.Test(node.b, f) || k();
      },
      role);
}

// Branches of a conjunct that assign nothing are all alike to what follows, so only the first of them goes on.
// Otherwise n such conjuncts, as in \A i : \E j : P(x'), would multiply their numbers of branches.
bool SuccessorGenerator::ActConjunct(NodeId id, Value* f, Continuation k, Role role) {
  const bool counts_ways = in_.now().is_init || (in_.now().request != nullptr && in_.now().request->count_ways);
  if (role.is_named || role.has_claim || counts_ways) return Act(id, f, k, role);
  const auto progress = [&] {
    return std::tuple(std::count(in_.now().assigned, in_.now().assigned + in_.spec().variables.size(), 0),
                      in_.now().unbound);
  };
  const auto before = progress();
  bool has_gone_on = false;
  return Act(
      id, f, [&] { return (progress() == before && std::exchange(has_gone_on, true)) || k(); }, role);
}

// Conjuncts that have one way at most are taken in a loop, and only one that may have several continues
// into what is left. Where a miss has to be named, every conjunct is met one inside the other.
bool SuccessorGenerator::ActAnd(NodeId id, const Node& node, std::size_t index, Value* f, Continuation k, Role role) {
  const SuccessorRequest* request = in_.now().request;
  if ((request != nullptr && request->nearest != nullptr) || passes_assertions_ ||
      in_.program().slot_count() > StraightPart::kSlotsMax) {
    return ActAndNamingMisses(id, node, index, f, k, role);
  }
  std::uint64_t given = 0;  // variables that got their next value here
  const bool goes_on = ActAndFrom(id, node, index, f, k, role, given);
  for (; given != 0; given &= given - 1) in_.now().assigned[std::countr_zero(given)] = 0;
  return goes_on;
}

bool SuccessorGenerator::ActAndFrom(NodeId id, const Node& node, std::size_t index, Value* f, Continuation k, Role role,
                                    std::uint64_t& given) {
  const bool is_counted = in_.now().request != nullptr && in_.now().request->count_ways;
  const NodeId* operands = in_.code().lists.data() + node.list;
  for (; index < node.list_size; ++index) {
    const NodeId operand = operands[index];
    const Node& part = in_.node(operand);
    const bool is_assignment = part.op == Opcode::kUnchanged || part.op == Opcode::kAssign;
    const Role here = role.OfOperand(node, index);
    const bool is_entered = here.has_claim || (here.is_named && !is_assignment);
    if (!is_entered && (in_.now().compiled->straight[operand].is_straight || (!part.is_step() && !is_counted))) {
      if (!ActStraight(in_, operand, f, given)) return true;
      continue;
    }
    if (IsRestTested(in_, node, index, role)) {
      for (; index < node.list_size; ++index) {
        if (!in_.Test(operands[index], f)) return true;
      }
      break;
    }
    if (index + 1 == node.list_size) return ActConjunct(operand, f, k, here);
    return ActConjunct(
        operand, f, [&] { return ActAnd(id, node, index + 1, f, k, role); }, here);
  }
  return k();
}

bool SuccessorGenerator::ActAndNamingMisses(NodeId id, const Node& node, std::size_t index, Value* f, Continuation k,
                                            Role role) {
  if (index == node.list_size) return k();
  if (IsRestTested(in_, node, index, role)) {
    for (; index < node.list_size; ++index) {
      if (!in_.Test(in_.code().lists[node.list + index], f)) return true;
    }
    return k();
  }
  const AndFrame frame{id, index, f, in_.now().and_top};
  in_.now().and_top = &frame;
  const bool goes_on = ActConjunct(
      in_.code().lists[node.list + index], f,
      [&] {
        in_.now().and_top = frame.outer;
        const bool more = ActAndNamingMisses(id, node, index + 1, f, k, role);
        in_.now().and_top = &frame;
        return more;
      },
      role.OfOperand(node, index));
  in_.now().and_top = frame.outer;
  return goes_on;
}

bool SuccessorGenerator::ActOr(const Node& node, Value* f, Continuation k, Role role) {
  for (const NodeId operand : in_.code().list(node)) {
    if (role.has_claim && !in_.now().request->claim->MayBeIn(in_.node(operand))) continue;
    try {
      if (!Act(operand, f, k, role)) return false;
    } catch (const EvalFailure& failure) {
      const bool is_passed = in_.now().request != nullptr && in_.now().request->passed_over != nullptr;
      if (!is_passed || failure.error.kind != ErrorKind::kNotEnumerable) throw;
      *in_.now().request->passed_over = failure.error;
    }
  }
  return true;
}

bool SuccessorGenerator::ActExists(NodeId id, const Node& node, std::size_t index, std::size_t slot, Value* f,
                                   Continuation k, Role role) {
  if (index == node.c) return Act(node.a, f, k, role);
  const Binder& binder = in_.code().binders[node.b + index];
  if (binder.set == kNoNode) {
    in_.FailAt(ErrorKind::kNotEnumerable, "an unbounded quantifier cannot be evaluated", binder.span, "give it a set");
  }
  const bool is_last = binder.is_tuple || slot + 1 == binder.slots.size();
  const auto rest = [&] {
    return ActExists(id, node, is_last ? index + 1 : index, is_last ? 0 : slot + 1, f, k, role);
  };
  if (in_.now().request != nullptr && in_.now().request->claim != nullptr)
    return BindClaimed(id, binder, slot, f, rest, role);
  bool is_any = false;
  const auto visit = [&](const Value& element) {
    is_any = true;
    in_.Bind(binder, slot, element, f);
    return rest();
  };
  const auto is_useless = [&] { return !misses_.is_wanted() && HasFalseLoopGuard(in_, node, binder.slots[slot], f); };
  LoopElements elements(in_, binder.set, f);
  const bool goes_on = MayBeMany(in_, elements) ? ForEachOfMany(in_, LoopOf(in_, id, binder.slots[slot]), elements, f,
                                                                !misses_.is_wanted(), visit, is_useless)
                                                : ForEachInLoop(in_, elements, f, visit, is_useless);
  if (!is_any) misses_.Miss(id, f);
  return goes_on;
}

// A conjunction over the bindings. What one binding's ways have in the frame is put back after
// the later bindings, which use the same slots, have had their turn.
bool SuccessorGenerator::ActForAll(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  const auto binders = in_.code().bound(node);
  std::vector<std::vector<Value>> bindings;
  ForEachBinding(in_, binders, f, id, [&] {
    std::vector<Value>& binding = bindings.emplace_back();
    for (const Binder& binder : binders) {
      for (const SlotId slot : binder.slots) binding.push_back(f[slot]);
    }
    CheckSize(in_, bindings.size(), id);
    return true;
  });
  const std::uint32_t first = in_.code().lists[node.list];
  const std::uint32_t last = in_.code().lists[node.list + 1];
  std::size_t claim_index = 0;  // the binding that has the claim
  const auto go = [&](const auto& self, std::size_t index) -> bool {
    if (index == bindings.size()) return k();
    std::size_t at = 0;
    for (const Binder& binder : binders) {
      for (const SlotId slot : binder.slots) f[slot] = bindings[index][at++];
    }
    const Role here{.has_claim = role.has_claim && index == claim_index};
    if (index > 0 && !here.has_claim && IsSettled(in_)) return !in_.Test(node.a, f) || self(self, index + 1);
    return ActConjunct(
        node.a, f,
        [&] {
          const std::vector<Value> saved(f + first, f + last);
          const bool goes_on = self(self, index + 1);
          std::copy(saved.begin(), saved.end(), f + first);
          return goes_on;
        },
        here);
  };
  if (!role.has_claim) return go(go, 0);
  for (; claim_index < bindings.size(); ++claim_index) {
    if (!go(go, 0)) return false;
  }
  return true;
}

bool SuccessorGenerator::ActBranch(NodeId id, NodeId taken, Value* f, Continuation k, Role role) {
  if (role.has_claim && !in_.now().request->claim->MayBeIn(in_.node(taken))) {
    misses_.Miss(id, f);
    return true;
  }
  if (misses_.is_wanted() && !role.has_claim) [[unlikely]]
    return misses_.InBranch(id, f, k, [&](Continuation rest) { return Act(taken, f, rest, role); });
  return Act(taken, f, k, role);
}

bool SuccessorGenerator::ActApplication(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  const program::Call& call = in_.code().calls[node.b];
  for (const SlotId slot : call.memo_slots) f[slot] = Value::Unset();
  if (!call.definition.is_valid()) return Act(node.a, f, k, role);
  // Of a recursive operator the outermost application names the step.
  const bool recurs = node.op == Opcode::kCall && in_.now().action != kNoNode &&
                      in_.code().calls[in_.node(in_.now().action).b].effective == call.effective;
  if (call.is_helper) role.is_named = false;
  const bool names_step = role.is_named && !recurs;
  const ScopedValue action(in_.now().action, names_step ? id : in_.now().action);
  const ScopedValue action_frame(in_.now().action_frame, names_step ? f : in_.now().action_frame);
  if (role.has_claim && in_.now().request->claim->paths->definition == call.effective)
    return ActClaimed(id, node, f, k, role);
  return ActBody(id, node, f, k, role);
}

bool SuccessorGenerator::ActBody(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  if (node.op == Opcode::kCall) return ActCall(id, node, f, k, role);
  try {
    return Act(node.a, f, k, role);
  } catch (EvalFailure& failure) {
    in_.AddErrorFrame(failure.error, id, f);
    throw;
  }
}

// A recursive operator in the place of an action.
bool SuccessorGenerator::ActCall(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  const program::Unit& unit = in_.code().units[node.a];
  const Interpreter::CallScope scope(in_, id, unit.name);
  const std::size_t caller_size = in_.frame_size();
  const Interpreter::FrameScope frame(in_, unit.frame_size);
  Value* inner = frame.get();
  in_.set_frame_size(caller_size);
  in_.PassArguments(unit, node, f, inner);
  in_.set_frame_size(unit.frame_size);
  return Act(
      unit.body, inner,
      [&] {
        in_.set_frame_size(caller_size);
        const bool goes_on = k();
        in_.set_frame_size(unit.frame_size);
        return goes_on;
      },
      role);
}

bool SuccessorGenerator::Enabled(const Node& node, Value* f) {
  const ScopedValue restore(in_.now());
  // Under a prime the next state takes the part of the present one.
  if (node.b == 1) {
    in_.now().state = in_.now().next;
    in_.now().generation = in_.NewGeneration();  // what is remembered is of the other one
  }
  TakeBuffer(in_.program().slot_count());
  in_.now().request = nullptr;
  in_.now().notes_changes = false;
  in_.now().changed = 0;
  in_.now().is_init = false;
  in_.now().and_top = nullptr;
  const auto stop = [] { return false; };
  return !Act(node.a, f, stop, {});
}

bool SuccessorGenerator::ActLeaf(NodeId id, Value* f, Continuation k) {
  try {
    if (!in_.Test(id, f)) {
      if (misses_.is_wanted()) [[unlikely]]
        MissGuard(id, f);
      return true;
    }
  } catch (const EvalFailure& failure) {
    if (failure.error.kind != ErrorKind::kUnassigned) throw;
    const bool is_counted = in_.node(id).op == Opcode::kCount;
    const Node& equation = is_counted ? in_.node(in_.node(id).a) : in_.node(id);
    const std::optional<std::uint32_t> slot = SlotThroughParameter(in_.code(), equation, f);
    if (!slot || in_.now().assigned[*slot] != 0) throw;
    if (is_counted) ++in_.truths()[in_.node(id).b].held;
    Value value = in_.Finite(equation.b, f);
    return misses_.Passed(id, f, [&] { return Assign(in_, *slot, std::move(value), k); });
  }
  return misses_.Passed(id, f, k);
}

// A false guard has no branch that goes on, so the search inside it only meets misses.
void SuccessorGenerator::MissGuard(NodeId id, Value* f) {
  if (misses_.ranking() == nullptr || !misses_.ranking()->IsSplit(in_, id)) return misses_.Miss(id, f);
  const auto end = [] { return true; };
  (void)ActCompound(id, in_.node(id), f, end, {});
}

bool SuccessorGenerator::ActAssign(NodeId id, const Node& node, Value* f, Continuation k) {
  const std::uint32_t slot = node.a;
  const bool is_given = in_.now().assigned[slot] == 0;
  Value value = is_given ? GivenValue(in_, slot, node.b, f) : in_.Finite(node.b, f);
  if (is_given) {
    return misses_.Passed(id, f, [&] { return Assign(in_, slot, std::move(value), k); });
  }
  if (!AgreesWith(in_, slot, value, id)) {
    misses_.Miss(id, f, slot, std::move(value));
    return true;
  }
  return misses_.Passed(id, f, k);
}

bool SuccessorGenerator::ActAssignIn(NodeId id, const Node& node, Value* f, Continuation k) {
  const std::uint32_t slot = node.a;
  if (in_.now().assigned[slot] != 0) {
    if (!IsInSet(in_, slot, node, f, id)) {
      misses_.Miss(id, f, slot);
      return true;
    }
    return misses_.Passed(id, f, k);
  }
  bool is_any = false;
  const auto assign = [&](const Value& element) {
    is_any = true;
    if (in_.now().reads != nullptr && in_.now().notes_changes) in_.now().reads->SetAll(slot);
    return misses_.Passed(id, f, [&] { return Assign(in_, slot, element, k); });
  };
  const bool goes_on =
      node.op == Opcode::kAssignIn ? ForEach(in_, node.b, f, assign) : ForEachSubset(in_, id, node.b, f, assign);
  if (!is_any) misses_.Miss(id, f, slot);
  return goes_on;
}

bool SuccessorGenerator::ActUnchanged(NodeId id, const Node& node, Value* f, Continuation k) {
  const std::uint32_t slot = node.a;
  const Value& value = in_.now().state[slot];
  if (in_.now().assigned[slot] == 0) {
    NoteUnchanged(in_, slot);
    return misses_.Passed(id, f, [&] { return Assign(in_, slot, value, k); });
  }
  if (!AgreesWith(in_, slot, value, id)) {
    misses_.Miss(id, f, slot, value);
    return true;
  }
  return misses_.Passed(id, f, k);
}

// An application of the claimed operator is the claimed one, or else that stands inside it.
bool SuccessorGenerator::ActClaimed(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  const program::Call& call = in_.code().calls[node.b];
  if (in_.now().request->listing != nullptr) [[unlikely]] {
    ListArguments(in_, call, f);
  } else if (ClaimAgrees(in_, call, f, false)) {
    const bool is_named = in_.now().action == id && in_.now().action_frame == f;
    const ScopedValue claimed(in_.now().claimed, is_named ? kNoNode : id);
    const ScopedValue frame(in_.now().claimed_frame, f);
    const ScopedValue is_entered(in_.now().is_entered, true);
    // An argument such as x' has its value once the body has given it one.
    const auto rest = [&] { return !ClaimAgrees(in_, call, f, true) || k(); };
    if (!ActBody(id, node, f, rest, role.WithoutClaim())) return false;
  }
  return !in_.now().request->claim->paths->is_nested || ActBody(id, node, f, k, role);
}

// Calls `k` with each element bound that the claim allows for the variable, or for the tuple.
bool SuccessorGenerator::BindClaimed(NodeId id, const Binder& binder, std::size_t slot, Value* f, Continuation k,
                                     Role role) {
  const ClaimedAction& claim = *in_.now().request->claim;
  bool is_any = false;
  const auto take = [&](const Value& element) {
    WorkMeter::Count(Work::kBinding);
    in_.Bind(binder, slot, element, f);
    std::uint64_t unbound = in_.now().unbound;
    for (std::size_t i = slot; !claim.bound.empty() && i < (binder.is_tuple ? binder.slots.size() : slot + 1); ++i) {
      const std::optional<std::size_t> entry = claim.FindBound(binder.locals[i]);
      if (!entry) continue;
      if (Same(f[binder.slots[i]], claim.bound[*entry].second)) {
        unbound &= ~(std::uint64_t{1} << *entry);
      } else if (!claim.IsRepeated(*entry)) {
        return true;
      }
    }
    is_any = true;
    const ScopedValue scope(in_.now().unbound, unbound);
    return k();
  };
  const auto take_given = [&](const Value& element) {
    return !ContainsClaimed(in_, binder.set, f, element, id) || take(element);
  };
  bool goes_on = true;
  if (const std::optional<Value> fixed = claim.FixedElement(binder, slot, role)) {
    goes_on = take_given(*fixed);
  } else {
    bool has_hint = false;
    for (const auto& [local, element] : claim.hints) {
      if (local != binder.locals[slot]) continue;
      has_hint = true;
      goes_on = goes_on && take_given(element);
    }
    if (!has_hint) {
      LoopElements elements(in_, binder.set, f);
      goes_on = MayBeMany(in_, elements)
                    ? ForEachOfMany(
                          in_, LoopOf(in_, id, binder.slots[slot]), elements, f, !misses_.is_wanted(), take,
                          [] { return false; }, role.has_claim ? &claim : nullptr)
                    : elements.ForEach(in_, f, take);
    }
  }
  if (!is_any) misses_.Miss(id, f);
  return goes_on;
}

// Visits each state t between with A(s, t), which is the present one while it is visited. What names around the formula
// were found to be in s is given to the visitor, in the order of the node's list: in t they may be something else.
bool SuccessorGenerator::ForEachBetween(const Node& node, Value* f, FunctionRef<bool(std::vector<Value>&)> visit) {
  const ScopedValue restore(in_.now());
  const Context& outer = restore.saved();
  SuccessorRequest request;
  request.count_ways = outer.request != nullptr && outer.request->count_ways;
  request.ranking = misses_.ranking();
  if (request.ranking != nullptr) request.nearest = outer.request->nearest;
  Buffer& between = TakeBuffer(in_.program().slot_count());
  in_.now().request = outer.request != nullptr ? &request : nullptr;
  in_.now().is_init = false;
  in_.now().changed = 0;
  in_.now().is_composed = true;
  in_.now().and_top = nullptr;
  const auto slots = in_.code().list(node);
  return Act(node.a, f,
             [&] {
               // What the second action does not look at may be anything there.
               for (std::size_t slot = 0; slot < in_.spec().variables.size(); ++slot) {
                 if (between.assigned[slot] != 0) continue;
                 if (!MayRead(in_.code(), node.b, static_cast<std::uint32_t>(slot))) continue;
                 in_.Fail(ErrorKind::kIncompleteState,
                          "the first action of \\cdot does not say what " + in_.spec().variables[slot].name +
                              " is in the state between",
                          node.a,
                          "add a conjunct for " + in_.spec().variables[slot].name + "', or list it under UNCHANGED");
               }
               const Context inside = in_.now();
               std::vector<Value> known;
               for (const SlotId slot : slots) known.push_back(std::exchange(f[slot], Value::Unset()));
               in_.now() = outer;
               in_.now().state = between.next.data();
               in_.now().changed = 0;
               in_.now().is_composed = true;
               in_.now().generation = in_.NewGeneration();
               in_.now().buffer_count = inside.buffer_count;
               in_.now().depth = inside.depth;
               const bool goes_on = visit(known);
               for (std::size_t i = 0; i < slots.size(); ++i) f[slots[i]] = std::move(known[i]);
               in_.now() = inside;
               return goes_on;
             },
             {});
}

bool SuccessorGenerator::ActCompose(NodeId id, const Node& node, Value* f, Continuation k) {
  const Context outer = in_.now();
  // What is claimed is about the step as a whole, and so is the nearest miss unless misses are ranked.
  SuccessorRequest request = outer.request != nullptr ? *outer.request : SuccessorRequest{};
  request.claim = nullptr;
  BranchRanking* const ranking = request.ranking;
  if (ranking == nullptr) request.nearest = nullptr;
  std::optional<RankedPart> first;
  BranchRanking::Surroundings around;
  const std::size_t application_count = ranking != nullptr ? ranking->applications().size() : 0;
  if (ranking != nullptr) {
    first.emplace(misses_, *ranking, ranking->surroundings(), MissRecorder::Branch(), SIZE_MAX);
    std::vector<NodeId> passed;
    for (const MissRecorder::PassedLeaf& leaf : first->outer_passed()) passed.push_back(leaf.node);
    around = ranking->AroundComposition(in_, id, f, passed);
    ranking->surroundings() = ranking->AroundFirst(in_, node, around);
  }
  const auto slots = in_.code().list(node);
  bool is_any = false;
  const bool goes_on = ForEachBetween(node, f, [&](std::vector<Value>& known) {
    if (request.count_ways && !outer.is_composed) ++between_count_;
    if (outer.request != nullptr) in_.now().request = &request;
    in_.now().and_top = nullptr;
    std::optional<RankedPart> second;
    if (ranking != nullptr) {
      second.emplace(misses_, *ranking, ranking->AroundSecond(in_, node, outer.state, around), MissRecorder::Branch(),
                     application_count);
    }
    return Act(node.b, f,
               [&] {
                 is_any = true;
                 std::optional<RankedPart> rest;
                 if (first)
                   rest.emplace(misses_, *ranking, first->outer_surroundings(), first->outer_passed(), SIZE_MAX);
                 // The rest of the formula is about s again.
                 const Context inside = in_.now();
                 in_.now().state = outer.state;
                 in_.now().is_composed = outer.is_composed;
                 in_.now().generation = outer.generation;
                 in_.now().request = outer.request;
                 in_.now().and_top = outer.and_top;
                 for (std::size_t i = 0; i < slots.size(); ++i) std::swap(f[slots[i]], known[i]);
                 const bool more = misses_.Passed(id, f, k);
                 for (std::size_t i = 0; i < slots.size(); ++i) std::swap(f[slots[i]], known[i]);
                 in_.now() = inside;
                 return more;
               },
               {});
  });
  if (!is_any && ranking == nullptr) misses_.Miss(id, f);
  return goes_on;
}

bool SuccessorGenerator::TestCompose(const Node& node, Value* f) {
  const ScopedValue request(in_.now().request, misses_.ranking() != nullptr ? nullptr : in_.now().request);
  return !ForEachBetween(node, f, [&](std::vector<Value>&) { return !in_.Test(node.b, f); });
}

// f[x] of an f given by a rule is the rule's formula about x: in it, variables may get their values, and there may be
// several ways. A table has its truth values.
bool SuccessorGenerator::ActApply(NodeId id, const Node& node, Value* f, Continuation k, Role role) {
  const auto as_value = [&] {
    if (role.has_claim) return ActUnfollowed(in_, id, f);
    // A table of truth values does not say how its entries bound the variables that a claim names.
    const Node& table = in_.node(node.a);
    const bool may_bind = in_.now().unbound != 0 && in_.now().request != nullptr &&
                          in_.now().request->claim != nullptr && table.is_step() && !table.is_place();
    if (may_bind && in_.Test(id, f)) {
      in_.Fail(ErrorKind::kUnsupported, "cannot decide whether this formula binds the variables that the event names",
               id, "leave them out of the event's arguments");
    }
    return ActLeaf(id, f, k);
  };
  if (!node.is_step() && node.is_single_way()) return as_value();
  const NodeId constructor = ConstructorBehind(in_, node.a);
  if (constructor != kNoNode) return ActRule(constructor, in_.Finite(node.b, f), f, in_.SpanOf(id), k, role);
  Value held;
  const Value function = in_.Ref(node.a, f, held);
  if (!function.is_lazy()) return as_value();
  const Value argument = in_.Finite(node.b, f);
  const auto& rule = *static_cast<const LazyRule*>(function.lazy());
  const Opcode op = rule.compiled->code->nodes[rule.node].op;
  const bool is_constructor = op == Opcode::kFunction || op == Opcode::kRecursiveFunction;
  if (!is_constructor || !rule.changed.is_unset()) return as_value();
  const Interpreter::CallScope scope(in_, id, "a recursive function");
  const Span& span = in_.SpanOf(id);
  Compiled* const outer = in_.now().compiled;
  const std::size_t outer_size = in_.frame_size();
  const Interpreter::CodeScope code(in_, *rule.compiled);
  const Interpreter::FrameScope frame(in_, rule.frame.size());
  rule.frame.CopyTo(frame.get());
  const std::size_t inner_size = in_.frame_size();
  if (const SlotId self = in_.code().lists[in_.node(rule.node).list]; self != kNoNode) frame.get()[self] = function;
  const auto rest = [&] {
    in_.Enter(*outer);
    in_.set_frame_size(outer_size);
    const bool goes_on = k();
    in_.Enter(*rule.compiled);
    in_.set_frame_size(inner_size);
    return goes_on;
  };
  return ActRule(rule.node, argument, frame.get(), span, rest, role);
}

// What follows may use the same slots for another argument.
bool SuccessorGenerator::ActRule(NodeId constructor, const Value& argument, Value* f, const Span& at, Continuation k,
                                 Role role) {
  const Node& function = in_.node(constructor);
  const auto binders = in_.code().bound(function);
  if (!IsArgument(in_, binders, argument, f, constructor)) {
    in_.FailAt(ErrorKind::kOutsideDomain, "the function is applied to " + ToString(argument) + ", outside its DOMAIN",
               at);
  }
  BindArgument(in_, binders, argument, f);
  return Act(
      function.a, f,
      [&] {
        const bool goes_on = k();
        BindArgument(in_, binders, argument, f);
        return goes_on;
      },
      role.Unnamed());
}

bool SuccessorGenerator::ActCounted(const Node& node, Value* f, Continuation k, Role role) {
  Truths& truths = in_.truths()[node.b];
  ++truths.evaluated;
  bool has_way = false;
  return Act(
      node.a, f,
      [&] {
        if (!has_way) ++truths.held;
        has_way = true;
        return k();
      },
      role);
}

}  // namespace kelpie::eval
