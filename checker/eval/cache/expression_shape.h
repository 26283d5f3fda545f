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

  // A value that is only compared with LoopBody::index, as Len(h) is in i + 1 <= Len(h). Its change concerns only the
  // indices near its old and new value and between them.
  struct Threshold {
    NodeId node = kNoNode;
    bool is_domain = false;  // the node is a function, and the index is asked to be in its DOMAIN
  };
  std::vector<Threshold> thresholds;
  std::int64_t offset_max = 0;  // the most that is added to the index, or subtracted from it, in these comparisons
};

// What a loop evaluates for each of its elements.
struct LoopBody {
  std::vector<NodeId> parts;
  std::vector<SlotId> bound;
  const Value* frame = nullptr;  // an argument or LET definition that has its value here is an input
  std::optional<SlotId> index;   // the bound variable that may have thresholds
};

// Nothing: the expression has effects, assigns variables, or is too large.
[[nodiscard]] std::optional<ExpressionShape> FindShape(const Compiled& compiled, NodeId id);
[[nodiscard]] std::optional<ExpressionShape> FindShape(const Compiled& compiled, const LoopBody& body);

}  // namespace kelpie::eval
