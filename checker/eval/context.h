// What the interpreter is looking at, and the names that all parts of the evaluator share.
#pragma once

#include <cstddef>
#include <cstdint>

#include "checker/eval/evaluator.h"
#include "checker/program/code.h"
#include "checker/value/function_ref.h"
#include "checker/value/value.h"
#include "checker/value/value_order.h"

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

class DrawEnumerator;
class Interpreter;
struct Compiled;

// Called at the end of a way; false stops the whole search.
using Continuation = FunctionRef<bool()>;
using ElementVisitor = FunctionRef<bool(const Value&)>;

// A conjunction that the search is inside of, and the conjunct at hand.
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

}  // namespace kelpie::eval
