// The evaluator's inside: what it is looking at, and the meaning of each opcode for concrete values, split by topic
// (README.md lists the files). Errors travel as EvalFailure and are caught where Evaluator's public calls end.
//
// Frames: slots are set before they are read (a binder binds, an application clears what it remembers), so a frame is
// not cleared between uses; what it still holds is released when overwritten.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "checker/eval/chance.h"
#include "checker/eval/frame_stack.h"
#include "checker/eval/incremental/margins.h"
#include "checker/eval/machine_parts.h"
#include "checker/eval/work_limit.h"
#include "checker/value/function_ref.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

// Called at the end of a way; false stops the whole search.
using Continuation = FunctionRef<bool()>;
using ElementVisitor = FunctionRef<bool(const Value&)>;

class Machine {
 public:
  Machine(const program::Program& program, ConstantValues constants, EvalOptions options);

  // --- machine.cpp
  Compiled& CompiledFor(ExprId expr, Mode mode) {
    const std::unique_ptr<Compiled>& known = compiled_[expr.index * kModeCount + static_cast<std::size_t>(mode)];
    return known != nullptr ? *known : MakeCompiled(expr, mode);
  }
  [[noreturn, gnu::cold]] void Fail(ErrorKind kind, std::string message, NodeId at, std::string hint = {}) const;
  [[noreturn, gnu::cold]] void FailAt(ErrorKind kind, std::string message, const Span& span,
                                      std::string hint = {}) const;
  [[nodiscard]] const Span& SpanOf(NodeId id) const { return program_.expr(nodes_[id].origin).span; }

  // --- eval_node.cpp. Eval may give a kLazy value, Finite never does.
  Value Eval(NodeId id, Value* f);
  Value Finite(NodeId id, Value* f);
  const Value& Ref(NodeId id, Value* f, Value& scratch);
  // The value of a place, when it is there already; null: it must be evaluated, or is an error.
  [[nodiscard]] const Value* Place(NodeId id, Value* f) const;
  [[nodiscard]] const Value* Leaf(Opcode op, std::uint32_t index, Value* f) const;
  [[nodiscard]] const Value* FollowPath(const Node& node, Value* f) const;
  bool Test(NodeId id, Value* f);
  std::int64_t Int(NodeId id, Value* f);

  // --- flat_type.cpp and flat_formula.cpp. Null: it has to be evaluated. TestWhole: as Test, of a formula that is
  // asked often.
  [[nodiscard]] const Value* FlatValue(NodeId id, Value* f);
  [[gnu::noinline]] const Value* FirstFlatValue(NodeId id, Value* f);
  bool TestWhole(NodeId id, Value* f);
  const FlatType& FlatTypeOf(NodeId set, Value* f);
  FlatType MakeFlatType(NodeId set, Value* f);

  // --- eval_set.cpp and eval_member.cpp
  bool ForEach(NodeId set, Value* f, ElementVisitor visit);
  bool ForEachDescribed(NodeId set, Value* f, ElementVisitor visit);
  bool ForEachValue(const Value& set, NodeId at, ElementVisitor visit);
  bool Contains(NodeId set, Value* f, const Value& value, NodeId at);
  bool ContainsValue(const Value& set, const Value& value, NodeId at);
  bool IsFinite(NodeId set, Value* f);
  Value Force(Value value);
  const Value& SetRef(NodeId id, Value* f, Value& scratch);
  bool EqualValues(const Value& a, const Value& b, NodeId at);
  bool ForEachBinding(std::span<const Binder> binders, Value* f, NodeId at, FunctionRef<bool()> visit);
  void Bind(const Binder& binder, std::size_t slot, const Value& element, Value* f) const {
    ++asked_count_;
    WorkLimit::Spend();
    if (binder.is_tuple) return BindTuple(binder, element, f);
    f[binder.slots[slot]] = element;
  }
  void BindTuple(const Binder& binder, const Value& element, Value* f) const;

  // --- search.cpp
  Status RunSuccessors(const State& state, const SuccessorRequest& request, const Evaluator::SuccessorVisitor& visit);
  Status RunInit(const SuccessorRequest& request, const Evaluator::StateVisitor& visit);
  Result<Value> Evaluate(ExprId expr, const State* state, const State* next);
  Result<bool> Holds(ExprId expr, const State* state, const State* next);
  Result<std::optional<std::size_t>> FirstFalse(std::span<const ExprId> exprs, const State& state, const State* known);
  Result<bool> HoldsSince(ExprId formula, const State& state, const State& next, const State& known_state,
                          const State& known_next);
  Result<std::optional<std::size_t>> FirstBroken(std::span<const program::ActionProperty> properties,
                                                 const State& state, const State& next);
  Result<Value> ConstantValue(resolve::ConstantId constant);
  Value SharedDomain(Value domain);
  [[nodiscard]] StepChanges& step_changes() { return changes_.steps; }
  [[nodiscard]] std::uint64_t between_count() const { return between_count_; }
  [[nodiscard]] std::uint64_t asked_count() const { return asked_count_; }
  [[nodiscard]] const std::optional<Span>& sampled_draw() const { return sampled_draw_; }

  // --- step_groups.cpp and predicate_groups.cpp
  const std::vector<StepGroup>& StepGroups();
  Status RunGroup(std::size_t group, const State& state, const SuccessorRequest& request,
                  const Evaluator::SuccessorVisitor& visit, Reads* reads, const Value* element);
  std::optional<std::size_t> PredicateGroups(ExprId predicate);
  Result<bool> HoldsGroup(ExprId predicate, std::size_t group, const State& state, const State* next, Reads* reads);

  // --- truth_counts.cpp and temporal.cpp
  void SetRegister(const Value& key, Value value) { registers_[key] = std::move(value); }
  [[nodiscard]] std::vector<TruthCount> TruthCounts() const;
  Result<TemporalFormula> ExpandTemporal(ExprId expr);
  Result<bool> HoldsAtom(AtomId atom, const State& state, const State* next);

 private:
  friend class Operands;
  friend class TemporalWalker;
  struct Lot;
  class Entry;
  class FrameScope;
  class CallScope;
  class ActionScope;

  static constexpr std::size_t kModeCount = 3;
  static constexpr int kSharedBits = 10;  // what falls on one place replaces the other
  [[gnu::cold]] Compiled& MakeCompiled(ExprId expr, Mode mode);
  Value* BeginEvaluation(Entry& entry, ExprId expr, const State* state, const State* next);
  void Enter(Compiled& compiled);
  template <typename Body>
  auto InCall(const Node& node, Value* f, const Body& evaluate);
  void AddErrorFrame(EvalError& error, NodeId at, Value* f) const;

  // --- eval_node.cpp and eval_logic.cpp
  [[gnu::noinline]] Value EvalOther(NodeId id, const Node& node, Value* f);
  Value EvalCollection(NodeId id, const Node& node, Value* f);
  [[gnu::noinline]] bool TestOther(NodeId id, const Node& node, Value* f);
  [[gnu::noinline]] bool TestQuantifier(NodeId id, const Node& node, Value* f);
  [[gnu::noinline]] bool TestEqual(NodeId id, const Node& node, Value* f);
  [[gnu::noinline]] bool TestIn(NodeId id, const Node& node, Value* f);
  [[gnu::noinline]] bool TestInline(NodeId id, const Node& node, Value* f);
  [[gnu::noinline]] std::int64_t IntOther(NodeId id, const Node& node, Value* f);
  bool HasDecisive(const Node& node, std::size_t index, std::size_t slot, Value* f, bool wanted);
  bool TestStep(NodeId id, const Node& node, Value* f);
  [[gnu::noinline]] bool TestCounted(const Node& node, Value* f);
  const Value& SharedRef(NodeId id, const Node& node, Value* f, Value& scratch);
  const Value& NextRef(NodeId id, const Node& node) const;
  [[gnu::noinline]] const Value& ConstantRef(NodeId id, const Node& node, Value* f, Value& scratch);
  [[gnu::noinline]] const Value& OnceRef(const Node& node, Value* f, Value& scratch);
  // --- eval_call.cpp and eval_state.cpp
  void PassArguments(const program::Unit& unit, const Node& call, Value* f, Value* inner);
  bool IsPure(UnitId id);
  Value EvalCall(NodeId id, const Node& node, Value* f);
  [[nodiscard]] std::optional<StateValues::Reading> ReadingOf(const Node& node) const;
  StateValues::Entry* KnownOfState(const Node& node, const StateValues::Reading& reading);
  [[gnu::noinline]] Value EvalOfState(const Node& node, Value* f);
  [[gnu::noinline]] bool ForEachOfState(const Node& node, Value* f, ElementVisitor visit);
  Value EvalChoose(NodeId id, const Node& node, Value* f);
  NodeId CaseArm(NodeId id, const Node& node, Value* f);
  std::int64_t Arithmetic(NodeId id, const Node& node, Value* f);
  std::int64_t ArithmeticOn(Opcode op, std::int64_t a, std::int64_t b, NodeId id) const;

  // --- eval_set.cpp
  Value SetOf(std::vector<Value> elements, NodeId at);
  Value Listed(NodeId id, Value* f);
  Value EvalSetOperation(NodeId id, const Node& node, Value* f);
  bool EvalWithOne(const Node& node, Value* f, Value& result);
  Value CombineSets(NodeId id, Opcode op, const Value& a, const Value& b);
  const Value* FixedSet(NodeId id, Value* f);
  Value EvalSetFilter(NodeId id, const Node& node, Value* f);
  Value EvalSetMap(NodeId id, const Node& node, Value* f);
  bool ForEachPart(const Node& big_union, Value* f, FunctionRef<bool(NodeId)> visit);
  Value EvalBigUnion(NodeId id, const Node& node, Value* f);
  Value EvalDomain(NodeId id, const Node& node, Value* f);
  const FixedElements& FixedElementsOf(NodeId id, Value* f);
  bool ForEachMade(NodeId id, const Node& node, Value* f, ElementVisitor visit);
  bool ForEachInterval(NodeId id, const Node& node, Value* f, ElementVisitor visit);
  bool ForEachSubset(NodeId id, NodeId of, Value* f, ElementVisitor visit);
  bool ForEachFunction(NodeId id, const Node& node, Value* f, ElementVisitor visit);
  bool ForEachProduct(NodeId id, const Node& node, Value* f, ElementVisitor visit);
  bool ForEachOfTwo(NodeId id, const Node& node, Value* f, ElementVisitor visit);
  void CheckSize(std::size_t size, NodeId at) const;

  // --- eval_member.cpp
  [[noreturn, gnu::cold]] void FailMember(const Value& value, const char* what, NodeId at) const;
  [[gnu::noinline]] bool ContainsOther(NodeId set, Value* f, const Value& value, NodeId at);
  [[gnu::noinline]] bool InInteger(NodeId id, const Node& node, Value* f, const Value& value, NodeId at);
  [[gnu::noinline]] bool InStructure(const Node& node, Value* f, const Value& value, NodeId at);
  bool InFunctionSet(const Node& node, Value* f, const Value& value, NodeId at);
  [[gnu::noinline]] bool InEnumeration(NodeId id, const Node& node, Value* f, const Value& value, NodeId at);
  void Touch(NodeId id, Value* f);
  void TouchOnce(NodeId id, const Node& node, Value* f);
  [[gnu::noinline]] bool InTwo(NodeId id, const Node& node, Value* f, const Value& value, NodeId at);
  bool InDomain(const Node& node, Value* f, const Value& value, NodeId at);
  [[nodiscard]] NodeId DescriptionOf(NodeId id) const;
  [[gnu::noinline]] bool IsSubset(NodeId id, NodeId left, NodeId right, Value* f);
  template <typename Ask>
  auto AskLazy(const Value& lazy, const Ask& ask);

  // --- eval_rule.cpp
  Value MakeLazy(NodeId id, Value* f);
  Value PartOf(NodeId id, Value* f);
  bool HasEnd(const Value& lazy);
  Value EvalAsRule(NodeId id, Value* f);
  [[nodiscard]] NodeId PartAt(const Node& node, const Value& argument) const;
  Value ApplyRule(const Value& lazy, const Value& argument, NodeId at);
  Value DomainOfRule(const Value& function, NodeId at);
  bool IsInDomainOf(const Value& function, const Value& argument, NodeId at);
  Value ChangedRule(const Value& function, const Value& argument, Value part, NodeId at);

  // --- eval_function.cpp
  const Value& ApplyRef(NodeId id, const Node& node, Value* f, Value& scratch);
  const Value& ApplyTo(const Value& function, const Value& argument, NodeId at);
  Value DomainOf(std::span<const Binder> binders, Value* f, NodeId at);
  Value EvalFunction(NodeId id, const Node& node, Value* f);
  Value EvalExcept(NodeId id, const Node& node, Value* f);
  Value UpdateAt(Value base, const program::Update& update, std::size_t step, Value* f);
  Value EvalRecord(NodeId id, const Node& node, Value* f);
  void BindArgument(std::span<const Binder> binders, const Value& argument, Value* f, NodeId at) const;
  bool IsArgument(std::span<const Binder> binders, const Value& argument, Value* f, NodeId at);

  // --- eval_module.cpp and eval_tlc.cpp
  Value EvalSequence(NodeId id, const Node& node, Value* f);
  Value SequenceArgument(NodeId id, Value* f, const char* op);
  Value EvalSubSeq(NodeId id, const Node& node, Value* f);
  Value EvalModuleOperator(NodeId id, const Node& node, Value* f);
  Value CallLambda(NodeId lambda, Value* f, std::initializer_list<const Value*> args);
  Value MergeFunctions(const Value& left, const Value& right, NodeId at);
  Value Permutations(const Value& set, NodeId at);
  Value EvalExtension(NodeId id, const Node& node, Value* f);
  Value EvalBagOperator(NodeId id, const Node& node, Value* f);
  Value BagArgument(NodeId id, Value* f);
  Value SubBags(const Value& bag, NodeId at);
  bool ErrsWith(NodeId id, Value* f, const Value& text);
  Value DefinitionNamed(const Value& name, NodeId id);
  Value EvalLibrary(NodeId id, const Node& node, Value* f);
  bool IsFiniteLibrarySet(const Node& node, Value* f);
  bool IsAskedLibrarySet(const Node& node) const;
  bool InLibrarySet(NodeId id, const Node& node, Value* f, const Value& value, NodeId at);
  const Value* Register(const Value& key) const;
  static bool IsRegister(const Value& key);
  Value RunningValue(const Value& key, bool is_primed, NodeId id);
  Value AllRegisters() const;
  Value TraceValue(NodeId id);
  Value RecordOf(const Value* state) const;
  Value ToolboxValue(Builtin builtin, NodeId id);
  void SetRunning(const Value& key, const Value& value, NodeId id);
  Value SortSequence(NodeId id, const Node& node, Value* f);
  Value EvalRandom(NodeId id, const Node& node, Value* f);
  Lot LotOf(NodeId set, Value* f);
  std::int64_t CountOf(NodeId set, Value* f);
  Value DrawDistinct(const Lot& lot, std::uint64_t wanted, NodeId set, Value* f);

  // --- act.cpp
  bool Act(NodeId id, Value* f, Continuation k, Role role);
  bool IsSettled() const;
  bool IsRestTested(const Node& node, std::size_t index, Role role) const;
  [[gnu::noinline]] bool ActConjunct(NodeId id, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActAnd(NodeId id, const Node& node, std::size_t index, Value* f, Continuation k,
                                Role role);
  bool ActAndFrom(NodeId id, const Node& node, std::size_t index, Value* f, Continuation k, Role role,
                  std::uint64_t& given);
  bool ActStraight(NodeId id, Value* f, std::uint64_t& given);  // straight_parts.cpp
  bool ActAndNamingMisses(NodeId id, const Node& node, std::size_t index, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActOther(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActAngle(const Node& node, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActOr(const Node& node, Value* f, Continuation k, Role role);
  bool ActExists(NodeId id, const Node& node, std::size_t binder, std::size_t slot, Value* f, Continuation k,
                 Role role);
  [[gnu::noinline]] bool ActForAll(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActBranch(NodeId id, NodeId taken, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActApplication(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActCall(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  [[gnu::noinline]] bool ActCounted(const Node& node, Value* f, Continuation k, Role role);
  bool ActBody(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  bool Enabled(const Node& node, Value* f);

  // --- act_claim.cpp
  bool ClaimAgrees(const program::Call& call, Value* f, bool is_primed);
  bool ActClaimed(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  [[gnu::cold]] bool ActUnfollowed(NodeId id, Value* f);
  bool ContainsClaimed(NodeId set, Value* f, const Value& value, NodeId at);
  bool BindClaimed(NodeId id, const Binder& binder, std::size_t slot, Value* f, Continuation k, Role role);

  // --- act_compose.cpp and act_function.cpp
  bool ForEachBetween(const Node& node, Value* f, FunctionRef<bool(std::vector<Value>&)> visit);
  bool ActCompose(NodeId id, const Node& node, Value* f, Continuation k);
  [[gnu::noinline]] bool TestCompose(const Node& node, Value* f);
  NodeId ConstructorBehind(NodeId id) const;
  bool ActApply(NodeId id, const Node& node, Value* f, Continuation k, Role role);
  bool ActRule(NodeId constructor, const Value& argument, Value* f, const Span& at, Continuation k, Role role);

  // --- act_assign.cpp
  [[gnu::noinline]] bool ActLeaf(NodeId id, Value* f, Continuation k);
  [[gnu::noinline]] bool ActAssign(NodeId id, const Node& node, Value* f, Continuation k);
  [[gnu::noinline]] bool ActAssignIn(NodeId id, const Node& node, Value* f, Continuation k);
  [[gnu::noinline]] bool ActUnchanged(NodeId id, const Node& node, Value* f, Continuation k);
  bool Passed(NodeId id, Value* f, Continuation k);
  bool Assign(std::uint32_t slot, Value value, Continuation k);
  [[nodiscard]] bool IsPinned(std::uint32_t slot) const;
  // Does the slot's value agree with what the spec says? What cannot be compared with an observed one is different.
  bool AgreesWith(std::uint32_t slot, const Value& value, NodeId at);
  bool IsInSet(std::uint32_t slot, const Node& node, Value* f, NodeId at);
  bool InAssigned(const Node& node, Value* f, const Value& value, NodeId at);

  // --- holds_since.cpp and contains_since.cpp
  class ChangeFinder;
  bool HoldsSince(const Increment& increment, const KnownPair& known, Value* f);
  bool ForAllHoldsSince(const Increment& increment, const KnownPair& known, Value* f);
  class BindingWalk;
  bool ContainsSince(NodeId set, Value* f, const Value& before, const Value& after, NodeId at);
  bool IsTypedSince(const Increment& increment, const KnownPair& known, Value* f);
  bool IsSubsetSince(NodeId set, Value* f, const Value& before, const Value& after, NodeId at);
  bool FindChanges(std::span<const Increment::Read> reads, const KnownPair& known, Value* f);
  [[nodiscard]] bool IsLastJudged(const State& state) const;

  // --- derived_since.cpp and given_step.cpp
  Value DerivedSince(const Node& node, const StateValues::Entry& known, Value* f);
  Value FunctionSince(const Increment& increment, std::size_t depth, Value old, const ChangedBinding& changed,
                      Value* f);
  Value FilterSince(const Increment& increment, const Value& base, Value old, const ChangedBinding& changed, Value* f);
  class WitnessGuess;
  bool HoldsOfStep(Entry& entry, ExprId formula, const State& state, const State& next);
  bool IsFoundTrue(const FrameConditions& conditions, Value* f);

  // --- margins.cpp
  void KeepMargins(Entry& entry, std::span<const ExprId> exprs, const State& known, const State& state, Moves moves);
  void NarrowFor(const Comparison& comparison, std::size_t index, const ChangedBinding* fixed, Value* f);
  void NarrowBy(const Comparison& comparison, Value* f);
  void NarrowIn(const Node& node, Value* f);
  void NarrowBelow(NodeId id, const Room& room, Value* f);
  Room RoomIn(NodeId range, std::int64_t value, Value* f);

  // --- reads.cpp
  [[gnu::noinline]] const Value* FollowPathWatched(const Node& node, Value* f) const;
  [[gnu::noinline]] const Value& ApplyVariableWatched(NodeId id, const Node& node, Value* f, Value& scratch);
  [[nodiscard]] const Value* WatchedSize(NodeId id, ValueKind kind) const;
  std::optional<Value> PartThrough(NodeId function, const Value& argument, Value* f);
  Value GivenValue(std::uint32_t slot, NodeId id, Value* f);
  std::optional<Value> ChangedValue(std::uint32_t slot, NodeId id, Value* f);
  std::optional<Value> ChangedSet(std::uint32_t slot, NodeId id, const Node& node, Value* f);
  void Watch(std::uint32_t slot) const {
    if (now_.reads != nullptr) [[unlikely]]
      now_.reads->AddWhole(slot);
  }
  // Of which a value may be made, where a step is being made.
  void WatchNext(std::uint32_t slot) const { Watch(slot + now_.next_from); }
  void NoteUnchanged(std::uint32_t slot) const {
    if (now_.reads != nullptr && now_.notes_changes) now_.reads->SetUnchanged(slot);
  }

  // --- search.cpp
  Buffer& TakeBuffer(std::size_t slot_count);
  bool SameSubscript(ExprId a, ExprId b) const;
  bool IsChanged(ExprId subscript, const State& state, const State& next);
  void BeginSearch(Buffer& buffer, const SuccessorRequest& request);
  void ForEachDraw(FunctionRef<bool()> search);
  void NoteSampled(const Span& draw);
  bool Finish(const Evaluator::SuccessorVisitor& visit);
  bool FinishInit(const Evaluator::StateVisitor& visit, std::size_t conjunct);
  ActionInstance CurrentAction();

  // --- step_groups.cpp, predicate_groups.cpp and temporal.cpp
  void PlanGroups(NodeId id, GroupPlace& place, Value* f);
  void ForEachBound(const Node& node, std::size_t binder, std::size_t slot, GroupPlace& place, Value* f,
                    FunctionRef<bool(GroupPlace&)> visit);
  [[nodiscard]] bool HasFixedSets(const Node& quantifier) const;
  [[nodiscard]] bool IsOfStateAlone(const GroupPlace& place) const;
  bool PlanPredicate(NodeId id, GroupPlace& place, Value* f, std::vector<GroupPlace>& places);
  AtomId AddAtom(NodeId id, const Value* f, std::size_t frame_size);

  // --- miss.cpp
  void Miss(NodeId id, Value* f, std::optional<std::uint32_t> slot = {}, std::optional<Value> expected = {});
  void MissError(const EvalError& error);
  void AddRemaining(std::vector<ConjunctValue>& conjuncts);
  ConjunctValue Describe(NodeId id, Value* f, ConjunctValue::Truth truth);
  void CollectCauses(NodeId id, Value* f, std::vector<ConjunctValue::Cause>& causes);
  void CollectParts(NodeId id, Value* f, std::vector<ConjunctValue::Part>& parts, std::size_t depth);
  bool AddPlace(NodeId id, Value* f, std::vector<ConjunctValue::Part>& parts);

  const program::Program& program_;
  const resolve::ResolvedSpec& spec_;
  std::vector<Value> constants_;  // by ConstantId: given, or evaluated once; unset until then
  EvalOptions options_;
  std::vector<std::unique_ptr<Compiled>> compiled_;  // by ExprId and mode
  OperatorMemory memory_;
  std::vector<Value> record_domains_;  // one object for all records with the same fields, found by comparing
  std::size_t deepest_ = 0;            // CallScope was since it was set back
  std::uint64_t generation_ = 0;
  StateNumber last_judged_;  // by FirstFalse
  ChangeMemory changes_;
  Margins margins_;  // of the walk that FirstFalse follows
  std::uint64_t between_count_ = 0;
  mutable std::uint64_t asked_count_ = 0;
  std::vector<Value> once_;                      // by ExprId: values that hold for the whole run
  std::map<Value, Value, ValueLess> registers_;  // of TLCSet
  FileValues files_;
  Chance chance_;
  Span last_draw_;  // of those that were enumerated
  std::optional<Span> sampled_draw_;
  std::vector<StepGroup> groups_;  // of Next; none: not planned yet
  std::vector<GroupPlace> group_places_;
  std::map<std::uint32_t, std::optional<std::vector<GroupPlace>>> predicate_places_;  // by ExprId; null: it has none
  std::vector<StepAtom> atoms_;                                                       // by AtomId
  std::vector<Truths> truths_;  // by ExprId, with EvalOptions::counts_truths
  FrameStack frames_;
  std::vector<std::unique_ptr<Buffer>> buffers_;
  std::vector<std::uint8_t> all_assigned_;
  std::vector<PassedLeaf> passed_;
  const char* stack_base_ = nullptr;

  Context now_;
  const Node* nodes_ = nullptr;  // of now_.compiled
  const Code* code_ = nullptr;
  const Value* literals_ = nullptr;
  std::size_t frame_size_ = 0;  // of the unit being evaluated
};

}  // namespace kelpie::eval
