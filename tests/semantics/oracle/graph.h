// The state graph of a specification, with the operator applications that each step passes through.
//
//   for (const Edge& edge : graph.nodes[i].edges) Use(graph.nodes[edge.to].state, edge.label->applications);
//
// A step that Next allows on several branches has one edge for each branch.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/semantics/oracle/value.h"

namespace kelpie::oracle {

using State = std::map<std::string, Value>;  // by variable

struct Binding {
  std::string name;
  Value value;
};

struct Application {
  std::string name;
  std::optional<std::vector<Binding>> parameters;  // absent: only the name is known
  std::vector<Binding> bound;                      // by an \E around or inside it, on this branch
};

// One branch of Next.
struct Label {
  std::vector<Application> applications;
  // Operators and bound variables that may be on the branch as well. `I` stands for every `I!A`.
  std::set<std::string> possible_names;
  bool is_any_name_possible = false;

  [[nodiscard]] bool IsPossible(const std::string& name) const {
    return is_any_name_possible || possible_names.contains(name.substr(0, name.find('!')));
  }
};

struct Edge {
  std::size_t to = 0;
  std::shared_ptr<const Label> label;
  bool breaks_property = false;
};

struct Node {
  State state;
  std::vector<Edge> edges;
  std::size_t level = 1;    // 1: an initial state
  bool is_expanded = true;  // false: it may have successors that the graph lacks
  bool breaks_invariant = false;
  bool breaks_initial_condition = false;  // of a property; matters only where a behavior starts here
};

struct Graph {
  std::vector<Node> nodes;
  std::vector<std::size_t> initial;         // all of them
  std::vector<std::string> unused_actions;  // defined, and on no branch of Next
};

// Describes one difference in the states, initial states or steps; empty if there is none. Labels are not compared.
[[nodiscard]] std::string FindDifference(const Graph& expected, const Graph& found);

[[nodiscard]] std::string StateText(const State& state);

}  // namespace kelpie::oracle
