#include "checker/init/search/review.h"

#include <algorithm>

#include "checker/init/proposal/names.h"
#include "checker/init/search/confirmation.h"
#include "checker/init/search/failure.h"
#include "checker/init/search/value_repairs.h"

namespace kelpie::init {

namespace {

constexpr std::size_t kRivalsMax = 6;

bool KeepIfAsGood(Draft changed, Trials& trials, Draft& draft) {
  if (!trials.Run(changed).IsAsGoodAs(trials.Run(draft))) return false;
  draft = std::move(changed);
  return true;
}

template <typename Map>
void RemoveNeedlessEntries(Map Draft::*entries, Trials& trials, Draft& draft) {
  for (const auto& [key, value] : Map(draft.*entries)) {
    Draft without = draft;
    (without.*entries).erase(key);
    KeepIfAsGood(std::move(without), trials, draft);
  }
}

Draft WithRule(Draft draft, std::size_t index, Rule rule) {
  draft.rules[index] = std::move(rule);
  return draft;
}

// Also of the fields that no name supports.
std::size_t ConfirmedFieldCount(const Inputs& inputs, const RuleChoices& choices, Trials& trials, Draft draft,
                                std::size_t index) {
  std::vector<Rule> alone(draft.rules.size());
  alone[index] = draft.rules[index];
  (void)ConfirmBindings(inputs, choices.FieldsOf(alone), trials, draft);
  return draft.rules[index].bindings.size();
}

void ReviewRivals(const Inputs& inputs, RuleChoices& choices, Trials& trials, std::size_t index, Draft& draft) {
  const Rule first = draft.rules[index];
  const std::vector<RuleChoice>& all = choices.Of(*first.kind);
  const auto own = std::ranges::find_if(
      all, [&](const RuleChoice& one) { return one.rule.is_active() && one.rule.action == first.action; });
  std::size_t count = 0;
  for (const auto& [rival, price] : all) {
    if (own == all.end() || !rival.is_active() || rival.action == nullptr || !rival.action->is_leaf ||
        rival.action == first.action || !rival.others.empty() || price > own->cost || SharingCost(draft, rival) > 0 ||
        ++count > kRivalsMax)
      continue;
    Draft other = WithRule(draft, index, rival);
    if (!trials.Run(other).IsAsGoodAs(trials.Run(draft))) continue;
    const auto order = ConfirmedFieldCount(inputs, choices, trials, other, index) <=>
                       ConfirmedFieldCount(inputs, choices, trials, draft, index);
    if (std::is_gt(order)) draft = std::move(other);
    if (std::is_neq(order)) continue;
    Rule both = draft.rules[index];
    draft.notes.push_back(both.action->name + " and " + rival.action->name + " fit the kind " + first.kind->label +
                          " equally; choose one");
    both.others.push_back(rival);
    KeepIfAsGood(WithRule(draft, index, choices.WithLikelyBindings(std::move(both))), trials, draft);
  }
}

// The bindings that had the open argument as a key get the field in its place.
Rule WithArgument(const RuleChoices& choices, Rule rule, std::size_t parameter, const Column* column) {
  std::map<std::pair<std::string, std::string>, Binding*> by_form;
  for (const LoggedField& field : choices.FieldsOf({rule})) {
    for (const Candidate& candidate : field.candidates) {
      const auto bound = std::ranges::find(rule.bindings, candidate.by_rule.at(0).comparison, &Binding::comparison);
      if (bound != rule.bindings.end()) by_form[{field.name, candidate.form}] = &*bound;
    }
  }
  rule.arguments[parameter].whole = column;
  for (const LoggedField& field : choices.FieldsOf({rule})) {
    for (const Candidate& candidate : field.candidates) {
      if (Binding* const bound = by_form[{field.name, candidate.form}]) *bound = candidate.by_rule.at(0);
    }
  }
  return rule;
}

// Nothing if no field fits, or two with different values do.
const Column* OnlyFittingField(const RuleChoices& choices, Trials& trials, const Draft& draft, std::size_t index,
                               std::size_t parameter) {
  const Column* fitting = nullptr;
  for (const Column* const column : FieldsForArgument(draft.rules[index], parameter)) {
    if (fitting != nullptr && fitting->values == column->values) continue;
    // A field that never changes fits by chance.
    if (column->DistinctScalars().size() < 2 && !IsNodeName(*column)) continue;
    const Outcome outcome =
        trials.Run(WithRule(draft, index, WithArgument(choices, draft.rules[index], parameter, column)));
    if (!outcome.was_run() || (outcome.conforms() && fitting != nullptr)) return nullptr;
    if (outcome.conforms()) fitting = column;
  }
  return fitting;
}

}  // namespace

void RemoveUntestedBindings(const Inputs& inputs, Trials& trials, Draft& draft) {
  Outcome outcome = trials.Run(draft);
  if (outcome.conforms() || (!outcome.was_run() && trials.points_left() == 0)) return;
  const Failure failure = Diagnose(inputs, trials, draft, outcome);
  for (std::size_t r = 0; r < draft.rules.size(); ++r) {
    Rule& rule = draft.rules[r];
    const auto is_explained = [&](std::size_t event) { return outcome.Explains(inputs.envelope.events[event]); };
    if (rule.action == nullptr) continue;
    if (std::ranges::none_of(rule.kind->lines, is_explained)) {
      rule.bindings.clear();
    } else if (failure.rule == r && failure.binding && outcome.verdict != FirstMapping::Verdict::kInconclusive) {
      WithdrawInitialConstant(inputs, rule.bindings[*failure.binding], failure.held, draft);
      rule.bindings.resize(*failure.binding);
    }
  }
}

void RemoveNeedlessAssumptions(const Inputs& inputs, Trials& trials, Draft& draft) {
  RemoveNeedlessEntries(&Draft::hidden, trials, draft);
  RemoveNeedlessEntries(&Draft::start, trials, draft);
  RemoveNeedlessEntries(&Draft::fitted_constants, trials, draft);
  Draft without = draft;
  without.hides_labels = false;
  KeepIfAsGood(std::move(without), trials, draft);
  // An algorithm must pass its labels, however seldom.
  const auto is_hidden_label = [&](const Action& one) {
    return draft.hidden.contains(one.name) && IsLabel(inputs, one);
  };
  if (draft.hidden.empty() || std::ranges::any_of(inputs.actions, is_hidden_label)) return;
  const Outcome explained = trials.Run(draft, trials.Run(draft).failed.value_or(SIZE_MAX));
  if (!explained.conforms() || explained.hidden_count != 1) return;
  draft.notes.push_back("one step of " + draft.hidden.begin()->first +
                        " without a line would explain the log; see Hidden in the mapping");
  draft.hidden.clear();
}

void ReviewGuessedSteps(const Inputs& inputs, RuleChoices& choices, Trials& trials, Draft& draft) {
  for (std::size_t r = 0; r < draft.rules.size(); ++r) {
    const Rule rule = draft.rules[r];
    if (rule.evidence != Rule::Evidence::kReplay) continue;
    const bool is_supported = !rule.bindings.empty() || Similarity(rule.kind->label, rule.action->name) > 0 ||
                              IsLabel(inputs, *rule.action) ||
                              RuleOfLine(inputs, draft, trials.Run(draft).failed) == r ||
                              ConfirmedFieldCount(inputs, choices, trials, draft, r) > 0;
    if (!is_supported && KeepIfAsGood(WithRule(draft, r, {rule.kind, rule.action, rule.arguments}), trials, draft))
      continue;
    if (rule.action->is_leaf && rule.others.empty()) ReviewRivals(inputs, choices, trials, r, draft);
  }
}

void FitInitialConstants(const Inputs& inputs, const RuleChoices& choices, Trials& trials, Draft& draft) {
  // Any constant fits one line, so a draft that fails early confirms none.
  if (!trials.Run(draft).conforms()) return;
  for (Repair& repair : InitialConstantRepairs(inputs, choices, draft, SIZE_MAX)) {
    if (KeepIfAsGood(std::move(repair.draft), trials, draft))
      return FitInitialConstants(inputs, choices, trials, draft);
  }
}

void FillOpenArguments(const Inputs& inputs, const RuleChoices& choices, Trials& trials, Draft& draft) {
  if (inputs.envelope.has_operations || !trials.Run(draft).conforms()) return;
  for (std::size_t r = 0; r < draft.rules.size(); ++r) {
    Rule& rule = draft.rules[r];
    for (std::size_t p = 0; rule.is_active() && p < rule.arguments.size(); ++p) {
      if (!rule.arguments[p].is_open()) continue;
      if (const Column* const column = OnlyFittingField(choices, trials, draft, r, p))
        rule = WithArgument(choices, rule, p, column);
    }
  }
}

}  // namespace kelpie::init
