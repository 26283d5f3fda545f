#include "checker/init/repairs.h"

#include <algorithm>

#include "checker/init/module_text.h"
#include "checker/init/names.h"

namespace kelpie::init {

namespace {

constexpr int kErrorRepairsMax = 20;
constexpr std::size_t kHiddenActionsMax = 4;

// The mildest first.
std::vector<Draft> RepairsOfError(const Inputs& inputs, const Draft& draft, const Outcome& outcome,
                                  std::optional<std::size_t> rule) {
  std::vector<Draft> drafts;
  const auto add = [&](const std::string& change) -> Draft& {
    drafts.push_back(draft);
    drafts.back().notes.push_back(change + ", since the check stopped with an error: " + outcome.reason);
    return drafts.back();
  };
  const std::vector<ConstantProposal> constants = ConstantsOf(inputs, draft);
  if (!draft.names_model_values && !constants.empty())
    add("the log's names are model values").names_model_values = true;
  for (const ConstantProposal& constant : constants) {
    const std::optional<resolve::ConstantId> id = inputs.spec().FindConstant(constant.name);
    if (id && ModelOf(inputs.program(), *id) != nullptr)
      add(constant.name + " keeps the model's value").kept_constants.insert(constant.name);
  }
  if (inputs.envelope.without_clock && !draft.ignores_clock) add("the vector clock is not used").ignores_clock = true;
  if (!rule || !draft.rules[*rule].is_active()) return drafts;
  const Rule& failed = draft.rules[*rule];
  for (std::size_t p = 0; p < failed.arguments.size(); ++p) {
    if (failed.arguments[p].is_open()) continue;
    add("the argument " + failed.action->parameters[p].name + " of " + failed.action->name + " is open")
        .rules[*rule]
        .arguments[p] = {};
  }
  add("the kind " + failed.kind->label + " is ignored").rules[*rule].evidence = Rule::Evidence::kNone;
  return drafts;
}

// If the refused line is a message of a node to itself, the draft that ignores such lines of its kind.
std::optional<Draft> WithoutOwnMessages(Draft draft, const Outcome& outcome, const Trials& trials) {
  const std::optional<std::size_t> index = trials.RuleOf(outcome.failed);
  if (!index || !outcome.failed) return std::nullopt;
  Rule& rule = draft.rules[*index];
  const auto find = [&](std::string_view role) {
    return std::ranges::find_if(rule.kind->columns,
                                [&](const Column& one) { return Similarity(one.name, role) >= 70; });
  };
  const auto from = find("from");
  const auto to = find("to");
  if (from == rule.kind->columns.end() || to == rule.kind->columns.end() || rule.IsArgument(*from) ||
      from->At(*outcome.failed) == nullptr || !(*from->At(*outcome.failed) == *to->At(*outcome.failed)))
    return std::nullopt;
  rule.extra_condition += " /\\ " + from->expression + " # " + to->expression;
  draft.notes.push_back("lines of the kind " + rule.kind->label +
                        " from a node to itself are ignored, since the specification refuses them");
  return draft;
}

const Column* NodeColumnOf(const Rule& rule) {
  const auto found = std::ranges::find_if(
      rule.kind->columns, [](const Column& column) { return IsNodeName(column) && !column.DistinctScalars().empty(); });
  return found == rule.kind->columns.end() || rule.IsArgument(*found) ? nullptr : &*found;
}

}  // namespace

void RepairErrors(const Inputs& inputs, Trials& trials, Draft& draft) {
  Outcome current = trials.Run(draft);
  for (int round = 0; round < kErrorRepairsMax && current.is_error(); ++round) {
    const std::size_t note_count = draft.notes.size();
    for (Draft& repaired : RepairsOfError(inputs, draft, current, trials.RuleOf(current.failed))) {
      Outcome outcome = trials.Run(repaired);
      if (!outcome.was_run() || (outcome.is_error() && outcome.progress <= current.progress)) continue;
      draft = std::move(repaired);
      current = std::move(outcome);
      break;
    }
    if (draft.notes.size() == note_count) return;
  }
}

void RepairRefusal(const Inputs& inputs, Trials& trials, Draft& draft) {
  // A history has a line for every operation.
  if (inputs.envelope.has_operations) return;
  const std::uint64_t reserve = trials.points_left() / 2;  // for the bindings
  Draft best = draft;
  Outcome current = trials.Run(draft);
  const std::vector<std::string> unpaired = UnpairedActions(inputs, draft, current.taken);
  while (current.is_violation() && best.hidden.size() < kHiddenActionsMax) {
    if (std::optional<Draft> fewer = WithoutOwnMessages(best, current, trials)) {
      if (Outcome outcome = trials.Run(*fewer); outcome.progress > current.progress && !outcome.is_error()) {
        best = std::move(*fewer);
        current = std::move(outcome);
        continue;
      }
    }
    const Draft before = best;
    for (const std::string& action : unpaired) {
      if (std::ranges::count(before.hidden, action) > 0 || current.conforms() || trials.points_left() <= reserve)
        continue;
      Draft more = before;
      more.hidden.push_back(action);
      if (Outcome outcome = trials.Run(more); outcome.progress > current.progress && !outcome.is_error()) {
        best = std::move(more);
        current = std::move(outcome);
      }
    }
    if (best.hidden == before.hidden) return;
  }
  current = trials.RunOrShorten(best);
  if (!current.conforms()) return;
  const std::string names = Listed(best.hidden);
  if (best.hidden.empty()) {
    draft = std::move(best);
  } else if (current.hidden_count > 1) {
    draft = std::move(best);
    draft.notes.push_back("the log conforms only if steps of " + names + " happen without a line, so Hidden has them");
  } else {
    draft.notes.push_back("one step of " + names + " without a line would explain the log; see Hidden in the mapping");
  }
}

void PassNodes(Trials& trials, Draft& draft) {
  std::optional<Outcome> current;
  for (std::size_t r = 0; r < draft.rules.size(); ++r) {
    const Rule& rule = draft.rules[r];
    const Column* const node = rule.is_active() ? NodeColumnOf(rule) : nullptr;
    const auto open = std::ranges::find_if(rule.arguments, &Argument::is_open);
    if (node == nullptr || open == rule.arguments.end()) continue;
    const auto p = static_cast<std::size_t>(open - rule.arguments.begin());
    // A known domain has been compared with the field already.
    const Parameter& parameter = rule.action->parameters[p];
    if (!parameter.fields.empty() || parameter.domain.type != Domain::Type::kUnknown || parameter.domain.constant)
      continue;
    if (!current) current = trials.Run(draft);
    for (const Column* const reading : {node, node->as_integer.get()}) {
      Draft changed = draft;
      changed.rules[r].arguments[p].whole = reading;
      if (reading == nullptr || !trials.Run(changed).IsAsGoodAs(*current)) continue;
      draft = std::move(changed);
      break;
    }
  }
}

void NarrowSteps(const Inputs& inputs, Trials& trials, Draft& draft) {
  for (std::size_t r = 0; r < draft.rules.size(); ++r) {
    if (draft.rules[r].evidence != Rule::Evidence::kState || draft.rules[r].kind->label.empty()) continue;
    const auto conforms_as = [&](const Rule& rule) {
      Draft changed = draft;
      changed.rules[r] = rule;
      return trials.Run(changed).conforms();
    };
    Rule observation = draft.rules[r];
    observation.evidence = Rule::Evidence::kObservation;
    if (conforms_as(observation)) {
      draft.rules[r] = std::move(observation);
      continue;
    }
    std::vector<Rule> fitting;
    for (const Action& action : inputs.actions) {
      const auto names_it = [&](const Rule& rule) { return rule.is_active() && rule.action == &action; };
      if (!action.is_leaf || fitting.size() > 1 || std::ranges::any_of(draft.rules, names_it)) continue;
      Rule rule = draft.rules[r];
      rule.action = &action;
      rule.arguments = PairArguments(*rule.kind, action).arguments;
      rule.evidence = Rule::Evidence::kReplay;
      if (conforms_as(rule)) fitting.push_back(std::move(rule));
    }
    if (fitting.size() == 1 && trials.points_left() > 0) draft.rules[r] = std::move(fitting.front());
  }
}

}  // namespace kelpie::init
