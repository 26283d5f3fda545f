// The executable form of a node: the functions that evaluate it, chosen once when its code is loaded.
//
//   compiled.closures = LinkClosures(compiled, options.use_caches);
//   const Closure& closure = compiled.closures[id];
//   const bool holds = closure.test(in, closure, f);
//
// general.h has functions for every opcode. specialized.h replaces them where the form of the operands allows less
// work, and the expression cache wraps those of nodes that loop. Source: Feeley and Lapalme, Using Closures for Code
// Generation (Computer Languages 12, 1987).
#pragma once

#include <cstdint>
#include <vector>

#include "checker/eval/context.h"

namespace kelpie::eval {

struct alignas(64) Closure {
  using Test = bool (*)(Interpreter&, const Closure&, Value* f);
  using Eval = Value (*)(Interpreter&, const Closure&, Value* f);
  // Returns the value if that takes no loop and no allocation. It never fails: null means that the node has to be
  // evaluated, which also finds its errors.
  using Find = const Value* (*)(Interpreter&, const Closure&, Value* f);

  // The closure of a child. Children have smaller ids.
  [[nodiscard]] const Closure& Child(NodeId child) const { return *(this - (id - child)); }

  Test test = nullptr;
  Eval eval = nullptr;
  Find find = nullptr;
  NodeId id = kNoNode;
  std::uint32_t a = 0;  // operands, in the form that the functions above expect
  std::uint32_t b = 0;
  std::uint32_t site = 0;           // index in Compiled::cache_sites, if the expression cache wraps this node
  bool can_find = false;            // false: `find` always returns null
  bool is_stable = false;           // what `find` returns stays valid while other nodes are evaluated
  mutable bool is_touched = false;  // a constant set whose parts were evaluated without an error
  mutable Value number = {};        // the last result of `find`, if it computes one
};

// Returns the closures by NodeId. Cost: O(nodes).
[[nodiscard]] std::vector<Closure> LinkClosures(Compiled& compiled, bool is_optimized);

}  // namespace kelpie::eval
