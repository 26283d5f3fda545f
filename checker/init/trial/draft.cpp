#include "checker/init/trial/draft.h"

#include <algorithm>

#include "checker/init/proposal/names.h"
#include "trace/value/text.h"

namespace kelpie::init {

std::optional<std::size_t> RuleOfLine(const Inputs& inputs, const Draft& draft, std::optional<std::size_t> line) {
  const auto has_line = [&](std::size_t event) {
    return inputs.envelope.events[event].first == line || inputs.envelope.events[event].last == line;
  };
  for (std::size_t r = 0; line && r < draft.rules.size(); ++r) {
    if (std::ranges::any_of(draft.rules[r].kind->lines, has_line)) return r;
  }
  return std::nullopt;
}

std::size_t FirstLineOf(const Inputs& inputs, const Kind& kind) {
  return inputs.envelope.events[kind.lines.front()].first;
}

std::set<std::string> NamedLeaves(const Draft& draft) {
  std::set<std::string> leaves;
  for (const Rule& rule : draft.rules) leaves.merge(rule.Leaves());
  return leaves;
}

bool IsLabel(const Inputs& inputs, const Action& action) {
  const auto counter = inputs.spec().FindVariable("pc");
  return counter && action.is_leaf && action.written.contains(counter->index) && action.words.contains(action.name);
}

bool IsLocalLabel(const Inputs& inputs, const Action& action) {
  return IsLabel(inputs, action) && std::ranges::all_of(action.written, [&](std::uint32_t slot) {
           return inputs.variables[slot].is_local || inputs.variables[slot].name == "pc";
         });
}

bool HasSimilarName(const Rule& rule) {
  return rule.is_active() && rule.action != nullptr && Similarity(rule.kind->label, rule.action->name) > 0;
}

std::ptrdiff_t SimilarNameCount(const Draft& draft) { return std::ranges::count_if(draft.rules, HasSimilarName); }

std::map<std::string, int> HiddenActionsOf(const Inputs& inputs, const Draft& draft) {
  std::map<std::string, int> hidden = draft.hidden;
  for (const Action& action : inputs.actions) {
    if (draft.hides_labels && IsLocalLabel(inputs, action)) hidden.emplace(action.name, 1);
  }
  for (const std::string& name : NamedLeaves(draft)) hidden.erase(name);
  return hidden;
}

std::vector<ConstantProposal> ConstantsOf(const Inputs& inputs, const Draft& draft) {
  std::vector<ConstantProposal> constants = ProposeConstants(
      inputs.program(), inputs.variables, inputs.envelope.columns, draft.rules, draft.names_model_values);
  std::erase_if(constants, [&](const ConstantProposal& one) {
    return draft.kept_constants.contains(one.name) || draft.fitted_constants.contains(one.name) ||
           (one.is_as_in_model && !draft.logged_constants.contains(one.name));
  });
  for (const auto& [name, constant] : draft.fitted_constants) constants.push_back(constant);
  for (ConstantProposal& constant : constants) {
    if (draft.logged_constants.contains(constant.name) && !constant.origin.fields.empty())
      constant.definition = FreshName(inputs.spec(), "Logged" + constant.name);
  }
  return constants;
}

std::string EndCondition(const Inputs& inputs, const Draft& draft) {
  if (inputs.program().liveness.empty() || !inputs.sample.is_whole || inputs.envelope.has_operations) return "";
  const std::vector<Line>& lines = inputs.envelope.events;
  std::map<std::size_t, std::size_t> last_lines;  // by log
  for (std::size_t i = 0; i < lines.size(); ++i) last_lines[lines[i].log] = i;
  const auto is_last = [&](std::size_t line) { return last_lines.at(lines[line].log) == line; };
  std::vector<std::string> conditions;
  std::size_t ended_count = 0;
  for (const Rule& rule : draft.rules) {
    if (rule.is_active() || rule.may_be_step || !std::ranges::all_of(rule.kind->lines, is_last)) continue;
    conditions.push_back(rule.kind->condition);
    ended_count += rule.kind->lines.size();
  }
  if (ended_count < last_lines.size()) return "";
  return conditions.size() <= 1 ? trace::Joined(conditions) : "(" + trace::Joined(conditions, ") \\/ (") + ")";
}

}  // namespace kelpie::init
