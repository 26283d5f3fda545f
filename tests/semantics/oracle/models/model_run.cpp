#include "tests/semantics/oracle/models/model_run.h"

#include <algorithm>
#include <stdexcept>

#include "tests/semantics/oracle/files.h"
#include "tests/semantics/oracle/models/labelled_module.h"
#include "tests/semantics/oracle/mutation.h"

namespace kelpie::oracle {

namespace {

// The model file without `keywords` and without what `check` ignores, so that the graph has the behaviors that `check`
// accepts.
std::string GraphConfig(const ModelText& text, std::set<std::string> keywords) {
  keywords.insert({"CONSTRAINT", "ACTION_CONSTRAINT", "SYMMETRY", "VIEW", "ALIAS", "POSTCONDITION", "CHECK_DEADLOCK",
                   "_PERIODIC", "_POSSIBLE", "_RL_REWARD"});
  return text.ConfigWithout(keywords);
}

// Returns false if the graph keeps the action names that `explore` gave it.
bool LabelGraph(const Checker& checker, const ModelText& text, Words options, const std::string& folder, Graph& graph) {
  Words variables;
  for (const auto& variable : graph.nodes.front().state) variables.push_back(variable.first);
  const LabelledModule labelled(text, variables);
  const std::string base = folder + "/" + LabelledModule::kName;
  const std::string config = GraphConfig(text, {"INVARIANT", "PROPERTY", "INIT", "NEXT", "SPECIFICATION"});
  options.insert(options.end(), {"--library", text.folder()});
  const Model model{WriteFile(base + ".tla", labelled.text()),
                    WriteFile(base + ".cfg", config + LabelledModule::kBehavior), options};
  std::size_t last_level = 1;
  for (const Node& node : graph.nodes) last_level = node.is_expanded ? std::max(last_level, node.level) : last_level;
  return labelled.AddLabels(checker.Explore(model, {"--depth", std::to_string(2 * last_level)}, folder).graph, graph);
}

}  // namespace

std::string CompareModel(const Checker& checker, Model model, const ModelOptions& options, const std::string& folder,
                         Report& report) {
  const ModelText text(model.spec, model.config);
  const auto explore = [&](const std::set<std::string>& dropped) {
    const std::string config = WriteFile(folder + "/Graph.cfg", GraphConfig(text, dropped));
    return checker.Explore({model.spec, config, model.options}, {"--max-states", std::to_string(options.states_max)},
                           folder);
  };
  Exploration explored = explore({});
  const bool drops_properties = explored.graph.nodes.empty() && explored.result != "crash";
  if (drops_properties) {
    // The graph does not say which of its states break an invariant, so both sides do without.
    explored = explore({"INVARIANT", "PROPERTY"});
    model.config = WriteFile(folder + "/Check.cfg", text.ConfigWithout({"INVARIANT", "PROPERTY"}));
  }
  Graph& graph = explored.graph;
  if (graph.initial.empty() || !graph.nodes.front().is_expanded || graph.nodes.front().state.empty()) {
    throw std::runtime_error("explore gives no graph with all successors of the initial states: " + explored.result +
                             " " + explored.detail);
  }
  const bool has_arguments = LabelGraph(checker, text, model.options, folder, graph);
  Random random(options.seed);
  const std::vector<Trace> traces = MakeTraces(graph, options.trace_count, options.steps_max, random);
  Compare(checker, {model, graph, traces}, options.modes, folder, report);
  return std::to_string(graph.nodes.size()) + " states, " + (explored.result == "ok" ? "complete" : "partial") +
         (has_arguments ? ", names and arguments" : ", names only") +
         (drops_properties ? ", without invariants and properties" : "");
}

}  // namespace kelpie::oracle
