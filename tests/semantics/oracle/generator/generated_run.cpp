#include "tests/semantics/oracle/generator/generated_run.h"

#include "tests/semantics/oracle/files.h"
#include "tests/semantics/oracle/mutation.h"

namespace kelpie::oracle {

namespace {

// The same trace for a form whose actions are those of a named instance.
Trace Renamed(Trace trace, const Naming& naming) {
  for (Event& event : trace) {
    Claim& claim = event.claim;
    if (claim.action.empty() || claim.action == "Unused") continue;
    claim.action = naming.prefix + claim.action;
    if (claim.positional.empty()) continue;
    auto place = claim.positional.begin();
    for (const Binding& argument : naming.instance_arguments)
      place = claim.positional.insert(place, argument.value) + 1;
  }
  return trace;
}

}  // namespace

void GeneratedRun::Add(std::uint64_t seed) {
  Random random(seed);
  const System system = RandomSystem(random);
  Random for_traces(~seed);  // the forms of a seed do not depend on the number of traces
  const std::vector<Trace> shared =
      MakeTraces(BuildGraph(system, {}), options_.trace_count / 2, options_.steps_max, for_traces);
  for (std::size_t number = 1; number <= options_.form_count; ++number) {
    const Form form = RandomForm(system, random);
    rewrites_.offered.insert(form.rewrites.offered.begin(), form.rewrites.offered.end());
    rewrites_.taken.insert(form.rewrites.taken.begin(), form.rewrites.taken.end());
    const Graph graph = BuildGraph(system, form.naming);
    std::vector<Trace> traces = MakeTraces(graph, options_.trace_count - shared.size(), options_.steps_max, for_traces);
    for (const Trace& trace : shared) traces.push_back(Renamed(trace, form.naming));
    const std::string folder = Format("$0/seed-$1-form-$2", {folder_, std::to_string(seed), std::to_string(number)});
    const std::size_t failure_count = report_.failures.size();
    CompareForm(form, graph, traces, folder);
    if (report_.failures.size() > failure_count) {
      report_.failures[failure_count].insert(0, Describe(form, seed, folder));
    } else if (!options_.keeps_files) {
      RemoveFolder(folder);
    }
  }
}

void GeneratedRun::CompareForm(const Form& form, const Graph& graph, const std::vector<Trace>& traces,
                               const std::string& folder) {
  for (const auto& [name, text] : form.files) WriteFile(Format("$0/$1", {folder, name}), text);
  const std::string spec = folder + "/Main.tla";
  const Exploration explored = checker_.Explore({spec, folder + "/Graph.cfg"}, {}, folder);
  if (explored.result != "ok") {
    report_.failures.push_back(Format("explore: $0 ($1)\n", {explored.result, explored.detail}));
    return;
  }
  const std::string difference = form.may_draw ? "" : FindDifference(graph, explored.graph);
  if (!difference.empty()) report_.failures.push_back("explore: " + difference + "\n");
  const Model model{spec, folder + "/Main.cfg", {}, form.style};
  Compare(checker_, {model, graph, traces}, options_.modes, folder, report_);
}

std::string GeneratedRun::Describe(const Form& form, std::uint64_t seed, const std::string& folder) const {
  std::string text = Format("replay: graph_oracle --seed $0 --systems 1 --forms $1 --traces $2 --steps $3\nfiles: $4\n",
                            {std::to_string(seed), std::to_string(options_.form_count),
                             std::to_string(options_.trace_count), std::to_string(options_.steps_max), folder});
  text += "rewrites: " + Join({form.rewrites.taken.begin(), form.rewrites.taken.end()}, "; ") + "\n";
  for (const auto& [name, content] : form.files) {
    if (name != "Graph.cfg") text += content;
  }
  return text;
}

}  // namespace kelpie::oracle
