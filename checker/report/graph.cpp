#include "checker/report/graph.h"

#include "checker/explore/store/state_store.h"
#include "trace/value/printable.h"

namespace kelpie::report {
namespace {

// Inside quotes of dot: lines are set to the left.
std::string DotText(const std::string& text) {
  std::string out;
  for (const char c : trace::PrintableLine(text)) {
    if (c == '"' || c == '\\') out += '\\';
    out += c;
  }
  return out;
}

}  // namespace

std::string NameOf(const explore::GraphStep& step, const program::Program& program) {
  return step.definition.is_valid() ? program.spec->definition(step.definition).name : "";
}

std::vector<bool> InitialOf(const explore::StateGraph& graph) {
  std::vector<bool> is_initial(graph.store.size(), false);
  for (const std::uint32_t index : graph.initial) is_initial[index] = true;
  return is_initial;
}

std::string GraphToDot(const explore::StateGraph& graph, const program::Program& program, const StepLabels& labels) {
  std::string out = "digraph \"" + DotText(program.spec->name) + "\" {\n  node [shape=box, fontname=\"monospace\"];\n";
  const std::vector<bool> is_initial = InitialOf(graph);
  for (std::uint32_t i = 0; i < graph.store.size(); ++i) {
    out += "  " + std::to_string(i + 1) + " [label=\"";
    const eval::State state = graph.store.state(i);
    for (std::size_t slot = 0; slot < state.size(); ++slot) {
      out += DotText(program.spec->variables[slot].name + " = " + eval::ToString(state[slot])) + "\\l";
    }
    out += is_initial[i] ? "\", style=filled];\n" : "\"];\n";
  }
  for (const explore::GraphStep& step : graph.steps) {
    for (const std::string& name : labels ? labels(step) : std::set{NameOf(step, program)}) {
      out += "  " + std::to_string(step.from + 1) + " -> " + std::to_string(step.to + 1);
      out += name.empty() ? ";\n" : " [label=\"" + DotText(name) + "\"];\n";
    }
  }
  return out + "}\n";
}

}  // namespace kelpie::report
