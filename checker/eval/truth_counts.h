// Truth values that are counted, so that what is never evaluated or never true is seen.
#pragma once

#include <cstdint>
#include <vector>

#include "checker/eval/context.h"

namespace kelpie::eval {

// How often a truth was asked for.
struct Truths {
  bool is_known = false;  // it is in code that was compiled
  std::uint64_t evaluated = 0;
  std::uint64_t held = 0;
};

class TruthCounter {
 public:
  explicit TruthCounter(std::size_t expr_count) : counts_(expr_count) {}

  [[nodiscard]] Truths& operator[](std::uint32_t expr) { return counts_[expr]; }
  // As Evaluator::TruthCounts.
  [[nodiscard]] std::vector<TruthCount> TruthCounts(const program::Program& program) const;

 private:
  std::vector<Truths> counts_;  // by ExprId; empty without EvalOptions::counts_truths
};

}  // namespace kelpie::eval
