#include "checker/explore/checkpoint/search_snapshot.h"

#include <utility>
#include <vector>

namespace kelpie::explore {

namespace {

// Writes UINT32_MAX, which stands for "none", as 0.
void SaveIndex(std::uint32_t index, ValueWriter& out) { out.Number(index + 1U); }
std::uint32_t RestoreIndex(std::size_t end, ValueReader& in) { return in.Below(end + 1) - 1U; }

void SaveKeptSteps(const KeptSteps& kept, ValueWriter& out) {
  const liveness::BehaviorGraph& graph = kept.behavior();
  out.Number(kept.arrival_count());
  for (std::uint32_t i = 0; i < kept.arrival_count(); ++i) out.State(graph.arrival(i));
  out.Number(graph.size());
  for (std::uint32_t state = 0; state < graph.size(); ++state) {
    out.Number(graph.offsets[state + 1] - graph.offsets[state]);
    for (std::uint64_t step = graph.offsets[state]; step < graph.offsets[state + 1]; ++step) {
      out.Number(graph.targets[step]);
      if (kept.arrival_count() > 0) SaveIndex(graph.arrivals[step], out);
    }
  }
  out.Number(kept.steps().size());
  for (const GraphStep& step : kept.steps()) {
    out.Number(step.from);
    out.Number(step.to);
    SaveIndex(step.definition.index, out);
  }
}

void RestoreKeptSteps(ValueReader& in, const resolve::ResolvedSpec& spec, std::size_t state_count, KeptSteps& kept) {
  liveness::BehaviorGraph& graph = kept.behavior();
  for (std::size_t count = in.Count(); count > 0; --count) kept.AddArrival(in.State(spec.variables.size()));
  for (std::uint32_t states = in.Below(state_count + 1); states > 0; --states) {
    for (std::size_t steps = in.Count(); steps > 0; --steps) {
      graph.targets.push_back(in.Below(state_count));
      if (kept.arrival_count() > 0) graph.arrivals.push_back(RestoreIndex(kept.arrival_count(), in));
    }
    graph.offsets.push_back(graph.targets.size());
  }
  std::vector<GraphStep> steps(in.Count());
  for (GraphStep& step : steps) {
    step.from = in.Below(state_count);
    step.to = in.Below(state_count);
    step.definition.index = RestoreIndex(spec.definitions.size(), in);
  }
  kept.RestoreSteps(std::move(steps));
}

void SaveViolations(const std::vector<Violation>& violations, ValueWriter& out) {
  out.Number(violations.size());
  for (const Violation& violation : violations) {
    out.Number(static_cast<std::uint64_t>(violation.outcome));
    out.Text(violation.violated);
    out.Number(violation.count);
    out.Number(violation.trace.size());
    for (const TraceState& entry : violation.trace) out.State(entry.state);
  }
}

std::vector<Violation> RestoreViolations(ValueReader& in, std::size_t variable_count, FoundBehaviors& behaviors) {
  std::vector<Violation> violations(in.Count());
  for (Violation& violation : violations) {
    violation.outcome = static_cast<Outcome>(in.Below(static_cast<std::uint64_t>(Outcome::kDeadlock) + 1));
    violation.violated = in.Text();
    violation.count = in.Number();
    for (std::size_t count = in.Count(); count > 0; --count) behaviors.Add(in.State(variable_count), violation.trace);
  }
  return violations;
}

}  // namespace

void SearchSnapshot::Save(ValueWriter& out) const {
  const auto registers = evaluator.Registers();
  out.Number(registers.size());
  for (const auto& [key, value] : registers) {
    out.Value(key);
    out.Value(value);
  }
  out.Number(store.size());
  for (std::uint32_t i = 0; i < store.size(); ++i) {
    SaveIndex(store.parent(i), out);
    out.State(store.state(i));
  }
  out.Number(expanded_count);
  out.Number(result.generated_count);
  out.Number(result.depth);
  out.Number(next_liveness_size);
  out.Number(actions.by_definition().size());
  for (const ActionCounter::Numbers& numbers : actions.by_definition()) {
    out.Number(numbers.generated);
    out.Number(numbers.distinct);
  }
  SaveKeptSteps(kept, out);
  left_out.Save(out);
  SaveViolations(result.violations, out);
}

bool SearchSnapshot::Restore(ValueReader& in, const AddState& add) const {
  const resolve::ResolvedSpec& spec = *evaluator.program().spec;
  std::vector<std::pair<eval::Value, eval::Value>> registers(in.Count());
  for (auto& [key, value] : registers) {
    key = in.Value();
    value = in.Value();
    evaluator.SetRegister(key, value);
  }
  for (std::size_t count = in.Count(); count > 0; --count) {
    const std::uint32_t parent = RestoreIndex(store.size(), in);
    if (!add(in.State(spec.variables.size()), parent)) return false;
  }
  expanded_count = in.Below(store.size() + 1);
  result.generated_count = in.Number();
  result.depth = in.Number();
  next_liveness_size = in.Number();
  if (in.Number() != actions.by_definition().size()) throw BadCheckpoint{"another version of Kelpie wrote it"};
  for (ActionCounter::Numbers& numbers : actions.by_definition()) {
    numbers.generated = in.Number();
    numbers.distinct = in.Number();
  }
  RestoreKeptSteps(in, spec, store.size(), kept);
  left_out.Restore(in);
  result.violations = RestoreViolations(in, spec.variables.size(), behaviors);
  // Finding the actions of the violations has evaluated Next, which may set registers.
  for (const auto& [key, value] : registers) evaluator.SetRegister(key, value);
  return true;
}

}  // namespace kelpie::explore
