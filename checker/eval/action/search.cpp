// Evaluations and searches, from beginning to end.
#include <algorithm>

#include "checker/eval/scopes.h"

namespace kelpie::eval {

// A buffer that no search further out is using.
Buffer& Machine::TakeBuffer(std::size_t slot_count) {
  const std::size_t index = now_.buffer_count++;
  if (index == buffers_.size()) {
    buffers_.push_back(std::make_unique<Buffer>());
  }
  Buffer& buffer = *buffers_[index];
  if (buffer.next.size() != slot_count) [[unlikely]] {
    buffer.next.resize(slot_count);
    buffer.assigned.resize(slot_count);
  }
  std::fill(buffer.assigned.begin(), buffer.assigned.end(), 0);
  return buffer;
}

void Machine::BeginSearch(Buffer& buffer, const SuccessorRequest& request) {
  now_.next = buffer.next.data();
  now_.assigned = buffer.assigned.data();
  now_.next_state = &buffer.next;
  now_.request = &request;
  if (request.claim != nullptr) {
    now_.is_entered = !request.claim->needs_application();
    now_.unbound = request.claim->bound_bits();
  }
  passed_.clear();
  if (request.pinned == nullptr) return;
  for (std::size_t slot = 0; slot < request.pinned->size(); ++slot) {
    if (!(*request.pinned)[slot]) continue;
    buffer.next[slot] = *(*request.pinned)[slot];
    buffer.assigned[slot] = 1;
  }
}

Value* Machine::BeginEvaluation(Entry& entry, ExprId expr, const State* state, const State* next) {
  Value* f = entry.Start(CompiledFor(expr, Mode::kStep));
  if (state != nullptr) now_.state = state->data();
  if (next != nullptr) {
    // Only read: nothing assigns outside a search.
    now_.next = const_cast<Value*>(next->data());
    now_.assigned = all_assigned_.data();
  }
  return f;
}

Result<Value> Machine::Evaluate(ExprId expr, const State* state, const State* next) {
  Entry entry(*this);
  try {
    Value* f = BeginEvaluation(entry, expr, state, next);
    return Finite(code_->units[0].body, f);
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

Result<bool> Machine::Holds(ExprId expr, const State* state, const State* next) {
  Entry entry(*this);
  try {
    if (state != nullptr && next != nullptr) return HoldsOfStep(entry, expr, *state, *next);
    Value* f = BeginEvaluation(entry, expr, state, next);
    return Test(code_->units[0].body, f);
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

Result<std::optional<std::size_t>> Machine::FirstFalse(std::span<const ExprId> exprs, const State& state,
                                                       const State* known) {
  Entry entry(*this);
  try {
    changes_.steps.BeginQuestion();
    // Operators remember what they are in a state: the one that was judged last is mostly the next one's known state.
    const bool is_walk = known != nullptr && IsLastJudged(*known);
    const std::uint64_t generation = is_walk ? last_judged_.generation : known != nullptr ? ++generation_ : 0;
    const std::uint64_t changed = known != nullptr ? ChangedBits(*known, state) : 0;
    const Moves moves = is_walk ? margins_.Since(*known, state, changed) : Moves();
    const KnownPair pair{known != nullptr ? known->data() : nullptr, nullptr, generation, changed};
    now_.state = state.data();
    for (std::size_t i = 0; i < exprs.size(); ++i) {
      Compiled& compiled = CompiledFor(exprs[i], Mode::kStep);
      if (is_walk && margins_.is_made() && margins_.MayLeaveOut(compiled, moves)) continue;
      Value* f = entry.Start(compiled);
      const bool holds = known != nullptr ? HoldsSince(compiled.increment, pair, f) : Test(code_->units[0].body, f);
      if (!holds) return std::optional<std::size_t>(i);
    }
    if (known != nullptr) {
      if (is_walk) {
        KeepMargins(entry, exprs, *known, state, moves);
        ForEachVariable(changed, state.size(), [&](std::uint32_t slot) { last_judged_.state[slot] = state[slot]; });
      } else {
        margins_.Interrupt();
        CopyChanged(state, last_judged_.state);
      }
      last_judged_.generation = now_.generation;
    }
    return std::optional<std::size_t>();
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

Result<bool> Machine::HoldsSince(ExprId formula, const State& state, const State& next, const State& known_state,
                                 const State& known_next) {
  Entry entry(*this);
  try {
    changes_.steps.BeginQuestion();
    Value* f = BeginEvaluation(entry, formula, &state, &next);
    if (now_.compiled->increment.form == Increment::Form::kWhole) return HoldsOfStep(entry, formula, state, next);
    return HoldsSince(now_.compiled->increment, {known_state.data(), known_next.data(), ++generation_}, f);
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

Result<std::optional<std::size_t>> Machine::FirstBroken(std::span<const program::ActionProperty> properties,
                                                        const State& state, const State& next) {
  Entry entry(*this);
  try {
    bool is_changed = false;
    for (std::size_t i = 0; i < properties.size(); ++i) {
      const program::ActionProperty& property = properties[i];
      // Properties usually have one subscript in common: all variables.
      const bool is_known = i > 0 && SameSubscript(properties[i - 1].subscript, property.subscript);
      if (!is_known) is_changed = IsChanged(property.subscript, state, next);
      if (!is_changed) continue;
      if (!HoldsOfStep(entry, property.action, state, next)) return std::optional<std::size_t>(i);
    }
    return std::optional<std::size_t>();
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

// The same expression, or the same definition applied: `_vars` of two properties.
bool Machine::SameSubscript(ExprId a, ExprId b) const {
  if (a == b) return true;
  const resolve::Expr& x = program_.expr(a);
  const resolve::Expr& y = program_.expr(b);
  return x.kind == resolve::ExprKind::kApply && y.kind == resolve::ExprKind::kApply && x.operands.empty() &&
         y.operands.empty() && x.definition == y.definition;
}

// Is the state function's value in `next` another one than in `state`?
bool Machine::IsChanged(ExprId subscript, const State& state, const State& next) {
  const resolve::Expr& e = program_.expr(subscript);
  if (e.kind == resolve::ExprKind::kTuple) {
    for (const ExprId part : e.operands) {
      if (IsChanged(part, state, next)) return true;
    }
    return false;
  }
  if (e.kind == resolve::ExprKind::kVariable) {
    const Value& before = state[e.variable.index];
    const Value& after = next[e.variable.index];
    if (before.is_same_object(after)) return false;
    const std::optional<bool> equal = Equal(before, after);
    if (!equal) {
      FailAt(ErrorKind::kIncomparable, "cannot compare " + ToString(before) + " with " + ToString(after), e.span,
             "values of different kinds are neither equal nor different in TLA+");
    }
    return !*equal;
  }
  if (e.kind == resolve::ExprKind::kApply && e.operands.empty() && !program_.overrides.contains(e.definition.index)) {
    // A function or a filter is asked for by its name, under which it is remembered.
    const ExprId body = spec_.definition(e.definition).body;
    const resolve::ExprKind kind = program_.expr(body).kind;
    if (kind != resolve::ExprKind::kFunction && kind != resolve::ExprKind::kSetFilter)
      return IsChanged(body, state, next);
  }
  const Result<Value> before = Evaluate(subscript, &state, nullptr);
  if (!before.ok()) throw EvalFailure{before.error()};
  const Result<Value> after = Evaluate(subscript, &next, nullptr);
  if (!after.ok()) throw EvalFailure{after.error()};
  const std::optional<bool> equal = Equal(before.value(), after.value());
  if (!equal) {
    FailAt(ErrorKind::kIncomparable, "cannot compare " + ToString(before.value()) + " with " + ToString(after.value()),
           e.span);
  }
  return !*equal;
}

Result<Value> Machine::ConstantValue(resolve::ConstantId constant) {
  if (!constants_[constant.index].is_unset()) return constants_[constant.index];
  const tla::Span& span = spec_.constants[constant.index].span;
  // An expression that names the constant, if the spec has one; its compiled form knows the model.
  for (std::uint32_t i = 0; i < spec_.exprs.size(); ++i) {
    const resolve::Expr& e = spec_.exprs[i];
    const bool is_it = e.kind == resolve::ExprKind::kConstant && e.constant == constant && e.operands.empty();
    if (is_it) return Evaluate(ExprId{i}, nullptr, nullptr);
  }
  return EvalError{
      ErrorKind::kUnsupported, "the constant " + spec_.constants[constant.index].name + " is not used", span, "", {}};
}

ActionInstance Machine::CurrentAction() {
  ActionInstance action;
  const bool is_claimed = now_.claimed != kNoNode;
  if (!is_claimed && now_.action == kNoNode) return action;
  Value* const frame = is_claimed ? now_.claimed_frame : now_.action_frame;
  const program::Call& call = code_->calls[nodes_[is_claimed ? now_.claimed : now_.action].b];
  const resolve::Definition& definition = spec_.definition(call.effective);
  action.definition = call.definition;
  action.span = spec_.definition(call.definition).name_span;
  for (std::size_t i = 0; i < call.parameters.size(); ++i) {
    if (call.parameters[i] == kNoNode || nodes_[call.parameters[i]].is_step()) continue;
    try {
      action.arguments.emplace_back(definition.parameters[i].name, Finite(call.parameters[i], frame));
    } catch (const EvalFailure&) {
      // An argument that nobody evaluated and that has no value: the action goes without it.
    }
  }
  return action;
}

bool Machine::Finish(const Evaluator::SuccessorVisitor& visit) {
  if (now_.request->claim != nullptr && (!now_.is_entered || now_.unbound != 0)) return true;
  const NodeId named = now_.action != kNoNode ? now_.action : now_.claimed;
  const DefinitionId definition = named == kNoNode ? DefinitionId{} : code_->calls[nodes_[named].b].definition;
  for (std::size_t slot = 0; slot < spec_.variables.size(); ++slot) {
    if (now_.assigned[slot] != 0) continue;
    const Span& span =
        definition.is_valid() ? spec_.definition(definition).name_span : program_.expr(program_.next).span;
    const std::string name = definition.is_valid() ? spec_.definition(definition).name : "Next";
    FailAt(ErrorKind::kIncompleteState,
           name + " does not say what " + spec_.variables[slot].name + " is in the next state", span,
           "add a conjunct for " + spec_.variables[slot].name + "', or list it under UNCHANGED");
  }
  const std::function<ActionInstance()> describe = [this] { return CurrentAction(); };
  return visit(Successor(*now_.next_state, definition, describe));
}

// Runs a search once, or for a trace once for each sequence of outcomes that its random draws can have.
void Machine::ForEachDraw(FunctionRef<bool()> search) {
  DrawEnumerator draws;
  const ScopedValue scope(now_.draws, program_.draws_are_choices ? &draws : nullptr);
  while (search() && draws.Advance()) {
  }
  if (draws.is_cut_off()) NoteSampled(last_draw_);
}

void Machine::NoteSampled(const Span& draw) {
  if (program_.draws_are_choices && !sampled_draw_) sampled_draw_ = draw;
}

Status Machine::RunSuccessors(const State& state, const SuccessorRequest& request,
                              const Evaluator::SuccessorVisitor& visit) {
  Entry entry(*this);
  std::vector<PassedLeaf> saved_passed = std::move(passed_);
  Status status;
  try {
    Value* f = entry.Start(CompiledFor(program_.next, Mode::kStep));
    now_.state = state.data();
    BeginSearch(TakeBuffer(spec_.variables.size()), request);
    const Role role{.is_named = true, .has_claim = request.claim != nullptr && request.claim->needs_application()};
    const auto finish = [&] { return Finish(visit); };
    ForEachDraw([&] { return Act(code_->units[0].body, f, finish, role); });
  } catch (EvalFailure& failure) {
    MissError(failure.error);
    status = std::move(failure.error);
  }
  passed_ = std::move(saved_passed);
  return status;
}

// The conjuncts of the initial predicate have code of their own; one continues into the next.
bool Machine::FinishInit(const Evaluator::StateVisitor& visit, std::size_t conjunct) {
  if (conjunct < program_.init.size()) {
    Compiled& outer = *now_.compiled;
    const std::size_t outer_size = frame_size_;
    Compiled& compiled = CompiledFor(program_.init[conjunct], Mode::kInit);
    Enter(compiled);
    frame_size_ = compiled.frame.size();
    struct Restore {
      Machine& machine;
      Compiled& compiled;
      std::size_t size;
      ~Restore() {
        machine.Enter(compiled);
        machine.frame_size_ = size;
      }
    };
    const Restore restore{*this, outer, outer_size};
    const FrameScope frame(*this, compiled.frame.size());
    const auto rest = [&] {
      const bool goes_on = FinishInit(visit, conjunct + 1);
      Enter(compiled);
      return goes_on;
    };
    const NodeId body = code_->units[0].body;
    if (conjunct > 0 && IsSettled()) return !Test(body, frame.get()) || rest();
    return Act(body, frame.get(), rest, {});
  }
  for (std::size_t slot = 0; slot < spec_.variables.size(); ++slot) {
    if (now_.assigned[slot] != 0) continue;
    FailAt(ErrorKind::kIncompleteState,
           "the initial predicate does not give " + spec_.variables[slot].name + " a value",
           spec_.variables[slot].span);
  }
  return visit(*now_.next_state);
}

Status Machine::RunInit(const SuccessorRequest& request, const Evaluator::StateVisitor& visit) {
  if (program_.init.empty()) return std::nullopt;
  Entry entry(*this);
  std::vector<PassedLeaf> saved_passed = std::move(passed_);
  Status status;
  try {
    Enter(CompiledFor(program_.init[0], Mode::kInit));
    now_.is_init = true;
    BeginSearch(TakeBuffer(spec_.variables.size()), request);
    ForEachDraw([&] { return FinishInit(visit, 0); });
  } catch (EvalFailure& failure) {
    MissError(failure.error);
    status = std::move(failure.error);
  }
  passed_ = std::move(saved_passed);
  return status;
}

}  // namespace kelpie::eval
