#include "checker/init/drafting.h"

#include <algorithm>

#include "checker/init/confirmation.h"
#include "checker/init/module_text.h"
#include "checker/init/names.h"
#include "checker/init/pairing_search.h"
#include "checker/init/repairs.h"

namespace kelpie::init {

namespace {

// A history that names no key is about one object.
bool IsUnnamedKey(const Parameter& parameter, const std::vector<Rule>& rules, const resolve::ResolvedSpec& spec) {
  const std::optional<resolve::ConstantId> constant = parameter.domain.constant;
  if (!constant || !IsNameOfKeys(spec.constants[constant->index].name)) return false;
  return std::ranges::none_of(rules, [&](const Rule& rule) {
    for (std::size_t p = 0; rule.is_active() && p < rule.arguments.size(); ++p) {
      if (rule.arguments[p].whole != nullptr && rule.action->parameters[p].domain.constant == constant) return true;
    }
    return false;
  });
}

// Fills in the arguments that follow from the form of a history.
void CompleteOperations(const Inputs& inputs, Draft& draft) {
  const std::string nothing = NameOfNothing(inputs.spec());
  for (Rule& rule : draft.rules) {
    for (std::size_t p = 0; rule.is_active() && p < rule.arguments.size(); ++p) {
      Argument& argument = rule.arguments[p];
      const Parameter& parameter = rule.action->parameters[p];
      if (argument.whole != nullptr) {
        if (!argument.whole->IsUnder("return") || !IsResultName(*argument.whole)) continue;
        const std::string test = argument.whole->NullTest();
        if (nothing.empty()) {
          rule.extra_condition += " /\\ " + test;
        } else {
          argument.text = Listed({"IF", test, "THEN", argument.whole->expression, "ELSE", nothing}, " ");
        }
      } else if (parameter.domain.type == Domain::Type::kBoolean) {
        // An operation that failed reaches no rule.
        if (HasWord(parameter.name, {"ok", "done", "success", "succeeded", "swapped"})) argument.text = "TRUE";
      } else if (parameter.domain.constant && IsUnnamedKey(parameter, draft.rules, inputs.spec())) {
        const std::string& set = inputs.spec().constants[parameter.domain.constant->index].name;
        argument.text = Listed({"CHOOSE", parameter.open_name, "\\in", set, ": TRUE"}, " ");
      }
    }
  }
}

// A kind without an action allows any step if its lines carry state. Lines with none of these fields stay ignored.
void ActivateStateRules(const Inputs& inputs, Draft& draft) {
  std::vector<Rule> tentative = draft.rules;
  for (Rule& rule : tentative) {
    const bool is_selectable = !rule.kind->is_aborted && rule.kind->condition != "FALSE";
    const bool may_be_step = !rule.is_active() && is_selectable && !inputs.envelope.has_operations;
    rule = {rule.kind, nullptr, {}, may_be_step ? Rule::Evidence::kState : Rule::Evidence::kNone};
  }
  std::map<std::size_t, std::set<std::string>> tests;
  for (const LoggedField& field : ProposeBindings(inputs, tentative)) {
    if (field.role > LoggedField::Role::kSimilar) continue;
    for (const auto& [rule, test] : field.presence) tests[rule].insert(test);
    for (const auto& [rule, keys] : field.keys)
      tentative[rule].keys.insert(tentative[rule].keys.end(), keys.begin(), keys.end());
  }
  for (const auto& [rule, of_rule] : tests) {
    draft.rules[rule] = std::move(tentative[rule]);
    if (of_rule.contains("")) continue;
    draft.rules[rule].extra_condition = " /\\ ((" + Listed({of_rule.begin(), of_rule.end()}, ") \\/ (") + "))";
  }
}

// Whether rules that allow any step leave more states than a trial can search, and their bindings do not help.
bool IsTooOpen(const Inputs& inputs, Trials& trials, const Draft& draft) {
  return std::ranges::count(draft.rules, Rule::Evidence::kState, &Rule::evidence) > 0 &&
         !trials.Run(WithLikelyBindings(draft, ProposeBindings(inputs, draft.rules))).conforms() &&
         trials.Run(draft).verdict == FirstMapping::Verdict::kInconclusive;
}

FinishedDraft Complete(const Inputs& inputs, Trials& trials, Draft draft) {
  RepairErrors(inputs, trials, draft);
  PairByReplay(inputs, trials, draft);
  PassNodes(trials, draft);
  const std::vector<LoggedField> fields = ProposeBindings(inputs, draft.rules);
  if (Draft likely = WithLikelyBindings(draft, fields); trials.Run(likely).conforms()) {
    draft = std::move(likely);
  } else {
    RepairRefusal(inputs, trials, draft);
  }
  std::vector<FirstMapping::Refuted> refuted = ConfirmBindings(inputs, fields, trials, draft);
  return {std::move(draft), std::move(refuted)};
}

}  // namespace

FinishedDraft MakeDraft(const Inputs& inputs, Trials& trials) {
  Draft named{PairByName(inputs.kinds.all, inputs.actions)};
  if (inputs.envelope.has_operations) CompleteOperations(inputs, named);
  Draft draft = named;
  ActivateStateRules(inputs, draft);
  if (IsTooOpen(inputs, trials, draft) && std::ranges::any_of(named.rules, &Rule::is_active)) draft = named;
  FinishedDraft finished = Complete(inputs, trials, draft);

  const auto lacks_value = [](const ConstantProposal& one) { return one.value.is_unknown(); };
  if (std::ranges::any_of(ConstantsOf(inputs, finished.draft), lacks_value)) {
    finished.draft.notes.emplace_back(
        "no binding could be tried; give each constant a value, and run init again with that file as --config");
    return finished;
  }

  // A rule that allows any step and compares nothing would only hide violations.
  bool is_changed = false;
  for (std::size_t r = 0; r < draft.rules.size(); ++r) {
    const Rule& rule = finished.draft.rules[r];
    if (rule.evidence != Rule::Evidence::kState || !rule.bindings.empty()) continue;
    const auto is_suspect = [](const FirstMapping::Refuted& one) { return one.is_suspect; };
    if (!rule.unconfirmed.empty() && std::ranges::any_of(finished.refuted, is_suspect)) continue;
    draft.rules[r] = named.rules[r];
    is_changed = true;
  }
  if (is_changed) finished = Complete(inputs, trials, draft);
  NarrowSteps(inputs, trials, finished.draft);
  return finished;
}

}  // namespace kelpie::init
