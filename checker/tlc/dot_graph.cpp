#include "checker/tlc/dot_graph.h"

#include <set>
#include <vector>

#include "checker/explore/store/state_store.h"
#include "checker/report/graph.h"
#include "checker/tlc/state_text.h"

namespace kelpie::tlc {

namespace {

std::string DotLabel(std::string_view text) {
  if (text.ends_with('\n')) text.remove_suffix(1);
  std::string label = "[label=\"";
  for (const char c : text) {
    if (c == '"' || c == '\\' || c == '\n') label += '\\';
    label += c == '\n' ? 'n' : c;
  }
  return label + "\"";
}

}  // namespace

std::string DotGraph(const explore::StateGraph& graph, const program::Program& program,
                     explore::StepInstances* instances) {
  std::string out = "digraph DiskGraph {\nnode [shape=box,style=rounded]\n";
  const std::vector<bool> is_initial = report::InitialOf(graph);
  for (std::uint32_t i = 0; i < graph.store.size(); ++i) {
    out += std::to_string(i + 1) + " " + DotLabel(StateText(program, {graph.store.state(i), {}, {}}));
    out += is_initial[i] ? ",style = filled]\n" : "];\n";
  }
  for (const explore::GraphStep& step : graph.steps) {
    const std::string name = report::NameOf(step, program);
    std::set<std::string> labels;
    if (instances != nullptr && !name.empty()) {
      for (const eval::ActionInstance& action : instances->Of(step)) labels.insert(name + ArgumentsText(action));
    }
    if (labels.empty()) labels.insert(name);
    for (const std::string& label : labels) {
      out += std::to_string(step.from + 1) + " -> " + std::to_string(step.to + 1) + " " + DotLabel(label);
      out += ",color=\"black\",fontcolor=\"black\"];\n";
    }
  }
  return out + "}\n";
}

}  // namespace kelpie::tlc
