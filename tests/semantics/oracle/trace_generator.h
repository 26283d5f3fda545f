// Random behaviors of a graph, reported as traces at a random level of observation.
//
//   TraceGenerator generator(graph, 8);
//   const Trace trace = generator.Generate(random);
//
// A generated trace conforms unless its behavior breaks an invariant or a property.
#pragma once

#include <cstddef>

#include "tests/semantics/oracle/random.h"
#include "tests/semantics/oracle/trace.h"

namespace kelpie::oracle {

class TraceGenerator {
 public:
  // Requires: `graph` has an initial state and outlives the generator.
  TraceGenerator(const Graph& graph, std::size_t steps_max);

  [[nodiscard]] Trace Generate(Random& random) const;

 private:
  const Graph& graph_;
  std::size_t steps_max_;
  // No trace of so many steps, and none of one more, needs the successors of a node that is not expanded.
  std::size_t safe_steps_max_;
};

// Names one application of `label`, and some of its arguments.
[[nodiscard]] Claim RandomClaim(const Label& label, Random& random);

}  // namespace kelpie::oracle
