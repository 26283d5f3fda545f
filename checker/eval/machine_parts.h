// What the evaluator's inside (machine.h) is made of.
#pragma once

#include <array>
#include <cstdint>
#include <utility>
#include <vector>

#include "checker/eval/action/draw_enumerator.h"
#include "checker/eval/action/reads.h"
#include "checker/eval/cache/call_memory.h"
#include "checker/eval/cache/filtered_sets.h"
#include "checker/eval/cache/sequence_elements.h"
#include "checker/eval/cache/state_values.h"
#include "checker/eval/compiled.h"
#include "checker/eval/evaluator.h"
#include "checker/eval/incremental/changed_bindings.h"
#include "checker/eval/incremental/step_changes.h"
#include "checker/eval/reading_order.h"
#include "checker/value/value.h"

namespace kelpie::eval {

using program::Binder;
using program::Code;
using program::kNoNode;
using program::Mode;
using program::Node;
using program::NodeId;
using program::Opcode;
using program::SlotId;
using program::UnitId;
using resolve::Builtin;
using tla::Span;

// A conjunct that held on the way, where the nearest miss is looked for.
struct PassedLeaf {
  NodeId node;
  Value* frame;
};

// A state, or the two of a step, of which a formula is known to hold.
struct KnownPair {
  const Value* state = nullptr;
  const Value* next = nullptr;
  std::uint64_t generation = 0;        // of `state`
  std::uint64_t changed = UINT64_MAX;  // variables that may be other objects now, as VariableBit has them
};

// Under which number operators remember what they are in a state.
struct StateNumber {
  State state;
  std::uint64_t generation = 0;
};

// What ForAllHoldsSince needs from one question to the next.
struct ChangeMemory {
  ChangedBindings found = {};
  ChangedBinding open = {};  // that is being made
  StepChanges steps;
};

// The next state while it is made.
struct Buffer {
  State next;
  std::vector<std::uint8_t> assigned;
};

// A formula about a state or step, and what is bound around it.
struct StepAtom {
  Compiled* compiled = nullptr;
  NodeId node = kNoNode;
  std::vector<Value> frame;
};

// A value of an operator in the present state, by its arguments.
struct SharedValue {
  std::uint64_t generation = 0;
  DefinitionId definition;
  Value arguments[2];
  Value value;
};

// What operators were, for who asks again.
struct OperatorMemory {
  std::vector<SharedValue> shared;
  StateValues of_state;
  CallMemory calls;
  SequenceElements sequences;
  FilteredSets filters;
  KnownOrders orders;
};

// How often a truth was asked for.
struct Truths {
  bool is_known = false;  // it is in code that was compiled
  std::uint64_t evaluated = 0;
  std::uint64_t held = 0;
};

struct AndFrame {
  NodeId node;
  std::size_t index;
  Value* frame;
  const AndFrame* outer;
};
// What is being looked at; saved and restored as a whole.
struct Context {
  Compiled* compiled = nullptr;
  const Value* state = nullptr;
  Value* next = nullptr;
  std::uint8_t* assigned = nullptr;
  State* next_state = nullptr;
  const SuccessorRequest* request = nullptr;
  bool is_init = false;
  bool is_entered = false;
  bool is_composed = false;  // a part of A \cdot B
  NodeId action = kNoNode;
  Value* action_frame = nullptr;
  NodeId claimed = kNoNode;  // the claimed application, where another operator or none names the step
  Value* claimed_frame = nullptr;
  std::uint64_t unbound = 0;        // the entries of ClaimedAction::bound that the branch has not bound yet
  DrawEnumerator* draws = nullptr;  // null: a draw has one outcome
  const AndFrame* and_top = nullptr;
  std::size_t depth = 0;
  std::size_t buffer_count = 0;
  std::uint64_t generation = 0;  // of the state: another one for each call from outside
  Reads* reads = nullptr;        // where reading the present state is noted, if anybody wants to know
  std::uint64_t changed = 0;     // by the step that a formula is about: disjuncts that do not allow it are passed over
  std::uint32_t next_from = 0;   // of a formula about a step: there the next state's variables are noted
  bool notes_changes = false;    // and what is given to the next state, which is that of the step
};

// Where a group of steps stands in the code of Next, or of truths in that of a predicate.
struct GroupPlace {
  NodeId node = kNoNode;
  std::vector<std::pair<SlotId, Value>> bindings;
  std::vector<SlotId> cleared;  // of the operators on the way
  std::vector<NodeId> inlines;  // those operators, outermost first
};

}  // namespace kelpie::eval
