#include "checker/refine/explain/branching.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "checker/eval/work_limit.h"
#include "checker/refine/backtrack/state_set.h"
#include "checker/refine/event_number.h"
#include "checker/refine/event_stepper.h"
#include "trace/value/text.h"

namespace kelpie::refine {

namespace {

// "a, b and c"
std::string ListInWords(const std::vector<std::string>& words, const char* conjunction) {
  if (words.size() < 2) return trace::Joined(words);
  return trace::Joined(std::span(words).first(words.size() - 1)) + conjunction + words.back();
}

std::string DifferingVariables(const program::Program& program, const std::vector<eval::State>& states) {
  std::vector<std::string> names;
  for (std::size_t slot = 0; !states.empty() && slot < states.front().size(); ++slot) {
    const auto differs = [&](const eval::State& state) { return !eval::Same(state[slot], states.front()[slot]); };
    if (std::ranges::any_of(states, differs)) names.push_back(program.spec->variables[slot].name);
  }
  return ListInWords(names, " and ");
}

// The action and the arguments that differ among the steps from `state` to `successors`.
std::vector<std::string> OpenChoices(Stepper& stepper, const eval::State& state, const observe::ObservedStep& step,
                                     const Frontier& successors) {
  const resolve::ResolvedSpec& spec = *stepper.program().spec;
  StateSet accepted;
  std::set<resolve::DefinitionId> actions;
  for (const Candidate& successor : successors) {
    accepted.Insert(successor.state);
    if (successor.action.is_valid()) actions.insert(successor.action);
  }
  std::map<std::pair<resolve::DefinitionId, std::string>, std::set<eval::Value, eval::ValueLess>> arguments;
  const auto visit = [&](const eval::Successor& successor) {
    if (!actions.contains(successor.definition) || !accepted.Contains(successor.state)) return true;
    for (const auto& [name, value] : successor.action().arguments)
      arguments[{successor.definition, name}].insert(value);
    return true;
  };
  // An error leaves the list shorter.
  const eval::WorkLimit limit(stepper.budget().explain_work_max);
  (void)stepper.evaluator().Successors(state, {.claim = step.action ? &*step.action : nullptr}, visit);
  std::vector<std::string> choices;
  if (actions.size() > 1 && !step.action) {
    std::vector<std::string> names;
    names.reserve(actions.size());
    for (const resolve::DefinitionId action : actions) names.push_back(spec.definition(action).name);
    choices.push_back("the action (" + ListInWords(names, " or ") + ")");
  }
  for (const auto& [argument, values] : arguments) {
    if (values.size() > 1)
      choices.push_back("the argument " + argument.second + " of " + spec.definition(argument.first).name);
  }
  return choices;
}

}  // namespace

std::string DescribeBranching(Stepper& stepper, const std::vector<eval::State>& states,
                              const observe::Observation& event, const EventReference& where) {
  constexpr std::size_t kStatesMax = 8;
  EventStepper steps(stepper);
  Frontier successors;
  const eval::State* from = nullptr;
  for (std::size_t i = 0; i < std::min(states.size(), kStatesMax); ++i) {
    Frontier found = steps.After(states[i], event, where);
    if (found.size() <= std::max<std::size_t>(successors.size(), 1)) continue;
    successors = std::move(found);
    from = &states[i];
  }
  if (from == nullptr) return "";
  std::vector<std::string> choices = OpenChoices(stepper, *from, event.steps.front(), successors);
  const std::string hidden = trace::Joined(stepper.budget().hidden.actions, ", ", &HiddenAction::name);
  if (!hidden.empty()) choices.push_back("the hidden steps (" + hidden + ")");
  const std::string variables = DifferingVariables(stepper.program(), StatesOf(successors));
  std::string text = "event " + EventNumber(where) + " leads from one state to " + std::to_string(successors.size()) +
                     ", which differ in " + variables + "; log ";
  if (!choices.empty()) text += ListInWords(choices, " and ") + ", or ";
  return text + "the new value of " + variables;
}

std::string DescribeCandidates(const program::Program& program, const std::vector<eval::State>& states) {
  const std::string variables = DifferingVariables(program, states);
  return variables.empty() ? "" : "the candidates differ in " + variables + "; log the value of " + variables;
}

std::string DescribeOrders(const std::vector<OrderItem>& items) {
  const auto is_unknown = [](const OrderItem& item) { return item.is_effect && item.is_optional; };
  const auto first_of = [&](const auto& is_it) {
    const EventReference& where = std::ranges::find_if(items, is_it)->where;
    return "event " + EventNumber(where);
  };
  std::vector<std::string> causes;
  if (const auto count = std::ranges::count_if(items, is_unknown); count > 1) {
    causes.push_back(std::to_string(count) + " operations have an unknown outcome, the first at " +
                     first_of(is_unknown) + "; log the `outcome` of those that certainly failed");
  }
  if (std::ranges::any_of(items, &OrderItem::is_lost))
    causes.push_back("any steps may stand for the loss at " + first_of(&OrderItem::is_lost));
  std::set<std::uint32_t> chains;
  for (const OrderItem& item : items) {
    if (item.observation.is_seen && !item.is_optional) chains.insert(item.chain);
  }
  if (chains.size() > 1 && std::ranges::any_of(items, &OrderItem::is_effect)) {
    causes.emplace_back("operations overlap; log each as one step where it takes effect, or use fewer clients a key");
  } else if (chains.size() > 1) {
    causes.emplace_back(
        "events of several nodes are concurrent; log `causes`, `vclock`, `versions` or times with a clock error");
  }
  return trace::Joined(causes, "; ");
}

}  // namespace kelpie::refine
