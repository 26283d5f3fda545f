// The reference verdict: the sets of graph nodes that explain each prefix of a trace.
//
//   const Expectation expected = Walk(graph, trace);
//   if (expected.is_decided() && expected.first_failure == 0) ...  // the trace conforms
//
// Where the graph is partial, the walk keeps two sets: nodes that certainly explain the prefix, and nodes that may.
#pragma once

#include <cstddef>
#include <string>

#include "tests/semantics/oracle/trace.h"

namespace kelpie::oracle {

// Events count from 1; 0 is "none".
struct Expectation {
  std::size_t first_failure = 0;     // the first event that no node certainly explains
  std::size_t last_failure = 0;      // the first event that no node possibly explains
  std::size_t bad_event = 0;         // the first event with a surplus argument
  bool has_left_graph = false;       // the walk needed successors of a node that is not expanded
  bool has_impossible_path = false;  // an event that may fail has a path into a value without parts

  [[nodiscard]] bool is_decided() const { return first_failure == last_failure; }
  [[nodiscard]] std::string ToString() const;
};

[[nodiscard]] Expectation Walk(const Graph& graph, const Trace& trace);

// Whether the event has a Boolean, an integer or a string where no state or step of the graph has one of that kind.
[[nodiscard]] bool HasWrongKind(const Graph& graph, const Event& event);

// Null if the path leaves a domain, or leads into a value without parts; the latter sets `is_impossible`.
[[nodiscard]] const Value* ValueAt(const State& state, const Fact& fact, bool& is_impossible);

}  // namespace kelpie::oracle
