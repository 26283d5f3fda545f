#include "tests/semantics/oracle/graph.h"

namespace kelpie::oracle {

namespace {

std::set<std::string> GraphLines(const Graph& graph) {
  std::vector<std::string> texts;
  texts.reserve(graph.nodes.size());
  for (const Node& node : graph.nodes) texts.push_back(StateText(node.state));
  std::set<std::string> lines;
  for (const std::size_t index : graph.initial) lines.insert("the initial state " + texts[index]);
  for (std::size_t from = 0; from < texts.size(); ++from) {
    lines.insert("the state " + texts[from]);
    for (const Edge& edge : graph.nodes[from].edges) lines.insert("the step " + texts[from] + " -> " + texts[edge.to]);
  }
  return lines;
}

}  // namespace

std::string StateText(const State& state) {
  std::vector<std::string> parts;
  for (const auto& [variable, value] : state) parts.push_back(JsonString(variable) + ":" + value.json());
  return "{" + Join(parts, ",") + "}";
}

std::string FindDifference(const Graph& expected, const Graph& found) {
  const std::set<std::string> expected_lines = GraphLines(expected);
  const std::set<std::string> found_lines = GraphLines(found);
  for (const std::string& line : expected_lines) {
    if (!found_lines.contains(line)) return "the graph lacks " + line;
  }
  for (const std::string& line : found_lines) {
    if (!expected_lines.contains(line)) return "the graph should not have " + line;
  }
  return "";
}

}  // namespace kelpie::oracle
