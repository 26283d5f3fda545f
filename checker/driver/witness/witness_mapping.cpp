#include "checker/driver/witness/witness_mapping.h"

#include <algorithm>

#include "checker/base/assert.h"
#include "checker/refine/branch_search.h"
#include "checker/value/value_order.h"

namespace kelpie::driver {

WitnessMapping::WitnessMapping(SpecSide& side)
    : side_(side),
      stepper_(side.loaded.program, side.constants, side.search.budget, side.search.eval, side.search.guards) {
  KELPIE_ASSERT(side.mapper != nullptr, "the specification has a mapping");
  side_.mapping->KeepBranches();
}

std::optional<std::string> WitnessMapping::Translate(trace::Event& event, const refine::EventReference& where,
                                                     Line& line) {
  eval::Result<observe::SaidEvent> said = mapper().MapLine(event, where);
  if (!said.ok())
    return "the mapping cannot read " + where.file + ":" + std::to_string(where.line) + ": " + said.error().message;
  const observe::EventTerms& terms = said.value().terms;
  line.hidden = terms.hidden;
  event.claims = std::move(said.value().event.claims);
  if (!terms.is_mapped) return std::nullopt;
  line.branches.emplace().terms = terms.steps.front();
  event.claims.clear();
  return std::nullopt;
}

bool WitnessMapping::is_start_assumed() const {
  return side_.search.budget.log_start && side_.search.budget.log_start->is_assumed;
}

std::optional<std::string> WitnessMapping::Begin(const eval::State& state) const {
  const auto is_state = [&](const eval::State& one) { return eval::SameState(one, state); };
  if (side_.search.budget.log_start) {
    if (std::ranges::any_of(side_.search.budget.log_start->states, is_state)) return std::nullopt;
    return "the state is not one that LogInit describes";
  }
  return KeepsOwnVariables(eval::State(state.size(), eval::Value::String(observe::kNoValueYet)), state);
}

void WitnessMapping::Open(const Line& line, std::string name, const eval::State& before) {
  open_ = &line;
  open_name_ = std::move(name);
  path_ = {before};
}

std::optional<std::string> WitnessMapping::Close() {
  const Line* const line = std::exchange(open_, nullptr);
  if (line == nullptr || !line->branches) return std::nullopt;
  const std::string why = Follow(*line->branches, path_);
  return why.empty() ? std::nullopt : std::optional("the states of " + open_name_ + why);
}

std::optional<std::string> WitnessMapping::KeepsOwnVariables(const eval::State& before,
                                                             const eval::State& after) const {
  const program::Program& program = stepper_.program();
  for (std::uint32_t slot = 0; slot < before.size(); ++slot) {
    if (program.IsCarried(slot) && !eval::Same(before[slot], after[slot]))
      return "no rule gives the mapping's variable " + program.spec->variables[slot].name + " this value";
  }
  return std::nullopt;
}

std::optional<std::string> WitnessMapping::CheckHidden(const Line* next) {
  const auto& rule = next != nullptr && next->hidden ? next->hidden : side_.mapping->last_hidden_step();
  for (const std::vector<eval::State>& step : std::exchange(hidden_, {})) {
    if (rule && !Follow(*rule, step).empty()) return "a hidden step before this line does not satisfy HiddenStep";
  }
  return std::nullopt;
}

std::string WitnessMapping::Follow(const observe::ObservedStep& branches, const std::vector<eval::State>& path) {
  const refine::EventReference nowhere;
  const refine::StepContext context{nowhere};
  refine::StepResult result;
  refine::BranchSearch search(&stepper_, branches, context, result);
  search.set_path(path);
  refine::Frontier reached;
  search.Run({path.front()}, reached);
  if (!reached.empty()) return "";
  return result.error ? " cannot be compared with the mapping: " + result.error->message
                      : " satisfy no branch of the mapping";
}

}  // namespace kelpie::driver
