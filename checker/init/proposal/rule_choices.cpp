#include "checker/init/proposal/rule_choices.h"

#include <algorithm>

#include "checker/init/proposal/costs.h"
#include "checker/init/proposal/names.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

// A history that names no key is about one object.
bool IsUnnamedKey(const Inputs& inputs, const Parameter& parameter) {
  const std::optional<resolve::ConstantId> constant = parameter.domain.constant;
  if (!constant || !IsNameOfKeys(inputs.spec().constants[constant->index].name)) return false;
  return std::ranges::none_of(PairByName(inputs.divisions.front().all, inputs.actions), [&](const Rule& rule) {
    for (std::size_t p = 0; rule.is_active() && p < rule.arguments.size(); ++p) {
      if (rule.arguments[p].whole != nullptr && rule.action->parameters[p].domain.constant == constant) return true;
    }
    return false;
  });
}

// Fills in the arguments that follow from the form of a history.
void FillArgumentsOfHistory(const Inputs& inputs, Rule& rule) {
  const std::string nothing = NameOfNothing(inputs.spec());
  rule.extra_condition.clear();
  for (std::size_t p = 0; p < rule.arguments.size(); ++p) {
    Argument& argument = rule.arguments[p];
    const Parameter& parameter = rule.action->parameters[p];
    if (argument.whole != nullptr) {
      if (!argument.whole->IsUnder("return") || !IsResultName(*argument.whole)) continue;
      const std::string test = argument.whole->PathTest(1);
      if (nothing.empty()) {
        rule.extra_condition += " /\\ " + test;
      } else {
        argument.text = trace::Joined({"IF", test, "THEN", argument.whole->expression, "ELSE", nothing}, " ");
      }
    } else if (parameter.domain.type == Type::kBoolean) {
      // An operation that failed reaches no rule.
      if (HasWord(parameter.name, {"ok", "done", "success", "succeeded", "swapped"})) argument.text = "TRUE";
    } else if (parameter.domain.constant && IsUnnamedKey(inputs, parameter)) {
      const std::string& set = inputs.spec().constants[parameter.domain.constant->index].name;
      argument.text = trace::Joined({"CHOOSE", parameter.open_name, "\\in", set, ": TRUE"}, " ");
    }
  }
}

// One word of a sentence may name the action.
int NameBonus(const Rule& rule) {
  if (rule.action == nullptr) return 0;
  int similarity = Similarity(rule.kind->label, rule.action->name);
  for (const std::string& word : WordsOf(rule.kind->label)) {
    if (rule.action->is_leaf) similarity = std::max(similarity, Similarity(word, rule.action->name) * 2 / 3);
  }
  return similarity / 4;
}

// As "renewal refused" does for Renew. Such a line seldom stands for that step.
bool ReportsRefusalOf(const Rule& rule) {
  const auto has_refusal = [](const std::string& name) {
    return HasWord(name, {"refuse", "refused", "reject", "rejected", "deny", "denied", "decline", "declined"});
  };
  return rule.action->is_leaf && has_refusal(rule.kind->label) && !has_refusal(rule.action->name);
}

int ActionCost(const Inputs& inputs, const Rule& rule) {
  const Action& action = *rule.action;
  const auto is_changed = [&](const Binding& one) {
    return one.variable == nullptr || one.variable->IsWrittenBy(action);
  };
  const auto is_mentioned = [&](const Column& one) {
    return !one.values.empty() && action.words.contains(one.values.begin()->second.text());
  };
  int hints = rule.KnownArgumentCount() < rule.arguments.size() ? 1 : 0;
  if (!rule.bindings.empty() && !action.written.empty() && std::ranges::none_of(rule.bindings, is_changed)) ++hints;
  if (IsLocalLabel(inputs, action)) ++hints;
  if (action.is_leaf && std::ranges::any_of(rule.kind->selectors, is_mentioned)) --hints;
  const int price = (action.is_leaf ? cost::kAction : cost::kProcess) + (ReportsRefusalOf(rule) ? cost::kRefusal : 0);
  return std::max(0, price - NameBonus(rule) + hints * cost::kHint);
}

// The choice among the actions whose names match the kind best, as "end" matches EndKilled and EndNormal.
std::optional<RuleChoice> EitherOfNamesakes(const std::vector<RuleChoice>& choices) {
  std::optional<RuleChoice> either;
  for (const auto& [rule, price] : choices) {
    const int bonus = rule.action->is_leaf ? NameBonus(rule) : 0;
    if (bonus > (either ? NameBonus(either->rule) : 0)) {
      either = {rule, price + cost::kHint};
    } else if (either && bonus == NameBonus(either->rule)) {
      either->rule.others.push_back(rule);
    }
  }
  return either && !either->rule.others.empty() ? either : std::nullopt;
}

int ReadFieldCount(const Rule& rule) {
  return static_cast<int>(std::ssize(rule.bindings) + std::ranges::count_if(rule.arguments, [](const Argument& one) {
                            return one.whole != nullptr;
                          }));
}

}  // namespace

Rule RuleChoices::WithLikelyBindings(Rule rule) const {
  if (inputs_.envelope.has_operations) FillArgumentsOfHistory(inputs_, rule);
  rule.bindings.clear();
  rule.keys.clear();
  std::set<std::string> tests;
  for (const LoggedField& field : FieldsOf({rule})) {
    const auto covers = [&](const Binding& one) { return IsPartOf(field.name, one.field); };
    if (field.role == LoggedField::Role::kUnnamed || std::ranges::any_of(rule.bindings, covers)) continue;
    rule.bindings.push_back(field.candidates.front().by_rule.at(0));
    tests.insert(field.presence.at(0));
    for (const auto& [index, keys] : field.keys) rule.keys.insert(rule.keys.end(), keys.begin(), keys.end());
  }
  // Without an action, a line that has none of these fields says nothing.
  if (rule.action == nullptr && !tests.contains("") && !inputs_.envelope.has_operations)
    rule.extra_condition = " /\\ ((" + trace::Joined(tests, ") \\/ (") + "))";
  return rule;
}

std::vector<RuleChoice> RuleChoices::StepsOf(const Kind& kind) const {
  using enum Rule::Evidence;
  std::vector<RuleChoice> choices;
  if (kind.is_aborted || kind.condition == "FALSE") return choices;
  for (const Action& action : inputs_.actions) {
    if (action.leaves.empty() || (action.is_leaf && kind.label.empty())) continue;
    Rule rule = PairArguments(kind, action);
    rule.evidence = kReplay;
    const bool has_arguments = rule.KnownArgumentCount() > 0;
    if (!action.is_leaf && !has_arguments && NameBonus(rule) == 0) continue;
    rule = WithLikelyBindings(std::move(rule));
    const bool may_recur = action.parameters.empty() && !action.written.empty() && kind.lines.size() > 1;
    if (!rule.bindings.empty() || NameBonus(rule) > 0 || (!kind.label.empty() && (has_arguments || may_recur)))
      choices.push_back({rule, ActionCost(inputs_, rule)});
  }
  if (std::optional<RuleChoice> either = EitherOfNamesakes(choices))
    choices.push_back({WithLikelyBindings(std::move(either->rule)), either->cost});
  for (const auto& [evidence, price] :
       {std::pair(kObservation, cost::kObservation), std::pair(kState, cost::kAnyStep)}) {
    if (evidence == kState ? inputs_.envelope.has_operations : kind.label.empty() && kind.lines.size() > 1) continue;
    if (Rule rule = WithLikelyBindings({&kind, nullptr, {}, evidence}); !rule.bindings.empty())
      choices.push_back({std::move(rule), price});
  }
  return choices;
}

const std::vector<RuleChoice>& RuleChoices::Of(const Kind& kind) {
  const auto [entry, is_new] = cache_.try_emplace(&kind);
  std::vector<RuleChoice>& choices = entry->second;
  if (!is_new) return choices;
  choices = StepsOf(kind);
  int most_bindings = 0;
  RuleChoice ignored{{&kind, nullptr, {}}, cost::kIgnored};
  for (const auto& [rule, price] : choices) {
    most_bindings = std::max(most_bindings, static_cast<int>(rule.bindings.size()));
    ignored.cost = std::max(ignored.cost, cost::kIgnored + NameBonus(rule) +
                                              (rule.KnownArgumentCount() > 0 ? cost::kIgnoredArgument : 0) +
                                              (rule.bindings.empty() ? 0 : cost::kIgnoredState));
    if (NameBonus(rule) > NameBonus(ignored.rule)) ignored.rule = {&kind, rule.action, rule.arguments};
  }
  for (auto& [rule, price] : choices) {
    price += cost::kUnboundField * std::clamp(most_bindings - ReadFieldCount(rule), 0, 3);
    if (rule.bindings.empty() && most_bindings > 0) price += cost::kUnboundField;
  }
  choices.push_back(std::move(ignored));
  std::ranges::stable_sort(choices, {}, &RuleChoice::cost);
  return choices;
}

const Rule* FindPossibleStep(const std::vector<RuleChoice>& choices, const std::set<std::string>& used) {
  const Rule* found = nullptr;
  int most_signs = 1;
  for (const auto& [rule, price] : choices) {
    if (!rule.is_active() || rule.action == nullptr || !rule.action->is_leaf) continue;
    const bool is_unused = !used.contains(rule.action->name);
    if (!is_unused && ReportsRefusalOf(rule)) continue;
    const std::size_t known = rule.KnownArgumentCount();
    const bool has_arguments = known > 0 && (is_unused || known == rule.arguments.size());
    const int signs = (NameBonus(rule) > 0 ? 1 : 0) + (has_arguments ? 1 : 0) + (is_unused ? 1 : 0);
    if (signs <= most_signs) continue;
    most_signs = signs;
    found = &rule;
  }
  return found;
}

int SharingCost(const Draft& draft, const Rule& rule) {
  const std::set<std::string> own = rule.Leaves();
  int price = 0;
  for (const Rule& other : draft.rules) {
    if (other.kind == rule.kind ||
        std::ranges::none_of(other.Leaves(), [&](const auto& one) { return own.contains(one); }))
      continue;
    // No line has confirmed a later kind's rule yet, and the logged state may refute it.
    const bool is_open = other.kind->lines.front() > rule.kind->lines.front() && !rule.bindings.empty();
    price = std::max(price, is_open ? cost::kHint : cost::kSharedAction);
  }
  return price;
}

}  // namespace kelpie::init
