// Splits an expression into its inputs and the function that it computes of them.
//
//   {m \in msgs[n] : m.term > term[n] + 1}     has the inputs msgs[n] and term[n] + 1
//
// The inputs are the largest parts that input_finder.h accepts. Two expressions with equal tokens have equal values for
// equal inputs, so the applications of one operator share their results, whatever their arguments are and whether they
// are primed.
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
  bool reads_state = false;
};

// Nothing: the expression has effects, assigns variables, or is too large.
[[nodiscard]] std::optional<ExpressionShape> FindShape(const Compiled& compiled, NodeId id);

}  // namespace kelpie::eval
