#include "checker/driver/log/unlogged_actions.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/program/formula_parts.h"
#include "checker/refine/coverage/unlogged_invariants.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

// The names under which coverage counts the steps of these actions.
std::set<std::string> CountedActions(const program::Program& program, const std::vector<std::string>& names) {
  std::set<std::string> counted;
  for (const std::string& name : names) {
    const program::ActionOperator* const named = program.FindClaimable(name);
    if (named == nullptr) continue;
    counted.insert(named->name);
    if (named->is_leaf && program.FindAction(named->name) != nullptr) continue;
    for (const program::ActionOperator& action : program.actions) {
      if (program::MayApply(program, program.Body(named->definition), action.definition)) counted.insert(action.name);
    }
  }
  return counted;
}

}  // namespace

void ExemptUnloggedActions(const program::Program& program, const eval::ConstantValues& constants,
                           const observe::Mapping& mapping, refine::CheckResult& result) {
  std::vector<std::string> names = mapping.unlogged();
  for (const auto& [name, times] : mapping.hidden()) names.push_back(name);
  std::set<std::string> exempt = CountedActions(program, names);
  refine::Vacuity& vacuity = result.vacuity;
  std::vector<std::string> required;
  for (std::string& action : vacuity.never_taken)
    (exempt.contains(action) ? vacuity.unlogged : required).push_back(std::move(action));
  vacuity.never_taken = std::move(required);

  if (exempt.empty() || vacuity.trivial_invariants.empty() || result.verdict != refine::Verdict::kConforms) return;
  for (const std::string& action : CountedActions(program, mapping.LoggedActions())) exempt.erase(action);
  const std::vector<eval::State> starts = mapping.start() ? mapping.start()->states : std::vector<eval::State>();
  for (std::string& name :
       refine::FindUnloggedInvariants(program, constants, exempt, starts, vacuity.trivial_invariants)) {
    std::erase(vacuity.trivial_invariants, name);
    vacuity.unlogged.push_back(std::move(name));
  }
}

void NoteLoggedActions(const program::Program& program, const observe::Mapping& mapping,
                       const refine::HiddenOptions& hidden_options, refine::CheckResult& result) {
  if (mapping.unlogged().empty()) return;
  std::vector<std::string> hidden_names;
  hidden_names.reserve(hidden_options.actions.size());
  for (const refine::HiddenAction& action : hidden_options.actions) hidden_names.push_back(action.name);
  const std::set<std::string> hidden = CountedActions(program, hidden_names);
  const std::set<std::string> logged = CountedActions(program, mapping.LoggedActions());
  for (const std::string& action : CountedActions(program, mapping.unlogged())) {
    const auto steps = result.coverage.find(action);
    // The count of a hidden action does not tell its logged steps from the others.
    if (steps == result.coverage.end() || steps->second == 0 || (hidden.contains(action) && !logged.contains(action)))
      continue;
    trace::Doubt note(trace::DoubtKind::kLoggedAction,
                      "a line took the action " + action + ", which the mapping lists in Unlogged");
    note.key = action;
    result.AddDoubt(std::move(note));
  }
}

}  // namespace kelpie::driver
