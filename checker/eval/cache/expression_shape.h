// Splits an expression into its inputs and the function that it computes of them.
//
//   {m \in msgs[n] : m.term > term[n] + 1}     has the inputs msgs[n] and term[n] + 1
//
// An input is a largest part that can be found without evaluation (closure/closure.h) and that reads nothing which the
// expression binds itself. Two expressions with equal tokens have equal values for equal inputs, so the applications of
// one operator share their results, whatever their arguments are and whether they are primed.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/eval/context.h"

namespace kelpie::eval {

struct ExpressionShape {
  static constexpr std::size_t kInputsMax = 12;

  std::vector<std::uint64_t> tokens;
  std::vector<NodeId> inputs;
  // For each input: the expression reads it only through at least so many applications, as in log[n][i].term.
  std::vector<std::size_t> applied_counts;
  bool reads_state = false;
};

// What a loop evaluates for each of its elements.
struct LoopBody {
  std::vector<NodeId> parts;
  std::vector<SlotId> bound;
  const Value* frame = nullptr;  // an argument or LET definition that has its value here is an input
};

// Nothing: the expression has effects, assigns variables, or is too large.
[[nodiscard]] std::optional<ExpressionShape> FindShape(const Compiled& compiled, NodeId id);
[[nodiscard]] std::optional<ExpressionShape> FindShape(const Compiled& compiled, const LoopBody& body);

}  // namespace kelpie::eval
