// Evaluates applications of defined operators, and reuses their earlier results.
//
//   const Value value = in.cache().EvalCall(id, node, f);      // evaluated, or found
//
// A result is stored with the depth of calls that it needed. It is not reused where that depth would exceed
// EvalLimits::depth_max, so a hit never hides the error. Without EvalOptions::use_caches nothing is stored.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "checker/eval/cache/state_values.h"
#include "checker/eval/context.h"

namespace kelpie::eval {

class OperatorCache {
 public:
  explicit OperatorCache(Interpreter& in);

  // Measures how deeply operators nest in an evaluation whose result is to be cached.
  class DepthScope {
   public:
    DepthScope(OperatorCache& cache, std::size_t depth)
        : cache_(cache), depth_(depth), outer_(std::exchange(cache.deepest_, depth)) {}
    ~DepthScope() { cache_.NoteDepth(outer_); }
    DepthScope(const DepthScope&) = delete;
    DepthScope& operator=(const DepthScope&) = delete;
    [[nodiscard]] std::size_t nested() const { return cache_.deepest_ - depth_; }

   private:
    OperatorCache& cache_;
    std::size_t depth_;
    std::size_t outer_;
  };

  // An operator that is called, not inlined.
  Value EvalCall(NodeId id, const Node& node, Value* f);
  // An operator of the state without parameters: by the values of the variables that it reads.
  [[gnu::noinline]] Value EvalOfState(const Node& node, Value* f);
  [[gnu::noinline]] bool ForEachOfState(const Node& node, Value* f, ElementVisitor visit);

  void NoteDepth(std::size_t depth) { deepest_ = std::max(deepest_, depth); }

 private:
  static constexpr int kSharedBits = 10;                  // what falls on one place replaces the other
  static constexpr std::uint64_t kSharedGenerations = 4;  // older values are not asked for again
  // The value of a called operator without parameters in the present state.
  struct SharedValue {
    std::uint64_t generation = 0;
    const program::Unit* unit = nullptr;
    Value value;
  };

  StateValues::Entry* KnownOfState(const Node& node, const StateValues::Reading& reading);

  Interpreter& in_;
  std::size_t deepest_ = 0;  // the greatest call depth since the evaluation of the innermost cached result began
  std::vector<SharedValue> shared_;
  StateValues of_state_;
};

}  // namespace kelpie::eval
