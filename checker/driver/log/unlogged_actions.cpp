#include "checker/driver/log/unlogged_actions.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/program/formula_parts.h"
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

void ExemptUnloggedActions(const program::Program& program, const observe::Mapping& mapping,
                           refine::CheckResult& result) {
  std::vector<std::string> hidden_names;
  for (const auto& [name, times] : mapping.hidden()) hidden_names.push_back(name);
  const std::set<std::string> hidden = CountedActions(program, hidden_names);
  const std::set<std::string> unlogged = CountedActions(program, mapping.unlogged());
  std::vector<std::string> required;
  for (std::string& action : result.vacuity.never_taken) {
    const bool is_exempt = hidden.contains(action) || unlogged.contains(action);
    (is_exempt ? result.vacuity.unlogged : required).push_back(std::move(action));
  }
  result.vacuity.never_taken = std::move(required);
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
