#include "checker/init/search/drafting.h"

#include <algorithm>

#include "checker/init/proposal/names.h"
#include "checker/init/search/confirmation.h"
#include "checker/init/search/draft_search.h"
#include "checker/init/search/file_arguments.h"
#include "checker/init/search/review.h"
#include "checker/init/search/value_repairs.h"
#include "checker/init/trial/module_text.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

// The lines for which the draft names no single action or process, and one more for each hidden action.
std::size_t VagueLineCount(const Draft& draft) {
  std::size_t count = draft.hidden.size();
  for (const Rule& rule : draft.rules) {
    const bool is_vague = !rule.is_active() || rule.evidence == Rule::Evidence::kState || !rule.others.empty();
    count += is_vague && !rule.kind->is_aborted ? rule.kind->lines.size() : 0;
  }
  return count;
}

// Whether each action has a kind of its own. A finer division of the lines can then name no further one.
bool NamesEachAction(const Inputs& inputs, const Draft& draft) {
  return std::ranges::all_of(inputs.actions, [&](const Action& action) {
    const auto names_it = [&](const Rule& rule) {
      return rule.is_active() && rule.action == &action && rule.others.empty();
    };
    return !action.is_leaf || action.written.empty() || std::ranges::any_of(draft.rules, names_it);
  });
}

// The second division of the lines is tried if the first leaves something open, and must then do better.
FoundDraft BestDraft(const Inputs& inputs, RuleChoices& choices, Trials& trials) {
  FoundDraft first = SearchDraft(inputs, inputs.divisions.front(), choices, trials, trials.points_left() * 3 / 5);
  if (first.conforms && NamesEachAction(inputs, first.draft)) return first;
  const Kinds& other = inputs.divisions.back();
  const auto is_divided = [&](const Rule& rule) {
    return std::ranges::count(other.all, rule.kind->condition, &Kind::condition) == 0 &&
           (!first.conforms || (rule.evidence != Rule::Evidence::kName && other.all.size() > first.draft.rules.size()));
  };
  if (std::ranges::none_of(first.draft.rules, is_divided) || (!first.conforms && trials.is_search_over())) return first;
  FoundDraft second = SearchDraft(inputs, other, choices, trials, trials.points_left() / 3);
  const bool wins_tie = !first.conforms || (SimilarNameCount(second.draft) > SimilarNameCount(first.draft) &&
                                            NamedLeaves(second.draft).size() > NamedLeaves(first.draft).size());
  const bool is_better = second.conforms &&
                         VagueLineCount(second.draft) < VagueLineCount(first.draft) + (wins_tie ? 1 : 0) &&
                         NamedLeaves(second.draft).size() >= NamedLeaves(first.draft).size();
  return is_better ? second : first;
}

// A draft that does not accept the log may still be right, because the log may show a bug.
bool IsSupported(const Inputs& inputs, const FoundDraft& found, Trials& trials) {
  constexpr std::size_t kConvincingSteps = 50;
  constexpr std::ptrdiff_t kFewRules = 10;  // among more, some names are similar by chance
  const bool is_search_over = trials.is_search_over();
  const auto is_guessed = [](const Rule& rule) { return rule.is_active() && rule.evidence != Rule::Evidence::kName; };
  const auto rule_count = std::ranges::count_if(found.draft.rules, &Rule::is_active);
  const bool is_named = std::ranges::none_of(found.draft.rules, is_guessed) ||
                        (rule_count <= kFewRules && 2 * SimilarNameCount(found.draft) >= rule_count);
  if (!is_search_over && (is_named || found.is_bug)) return true;
  const Outcome outcome = trials.Run(found.draft);
  if (outcome.conforms() || (found.conforms && !outcome.was_run())) return true;
  std::size_t step_count = 0;
  std::size_t explained_count = 0;
  for (const Rule& rule : found.draft.rules) {
    if (!rule.is_active()) continue;
    step_count += rule.kind->lines.size();
    for (const std::size_t line : rule.kind->lines)
      explained_count += outcome.Explains(inputs.envelope.events[line]) ? 1 : 0;
  }
  return explained_count > 0 && (is_named || 2 * explained_count >= step_count || explained_count >= kConvincingSteps);
}

bool IsSameResult(const Outcome& before, const Outcome& after) {
  return after.verdict == before.verdict && (!after.is_violation() || after.progress == before.progress);
}

// A variable's first value and the number of its keys only set a run up. Any other number may limit the steps, and a
// log that stated its own limit could never exceed it.
bool MayBeLimit(const Inputs& inputs, const ConstantProposal& constant) {
  const std::optional<resolve::ConstantId> id = inputs.spec().FindConstant(constant.name);
  const auto sets_up = [&](const Variable& one) {
    return one.initial_constant == id || std::ranges::count(one.keys, id, &Domain::upper_bound) > 0;
  };
  return constant.origin.form == ConstantOrigin::Form::kStated && constant.value.kind() == trace::ValueKind::kInt &&
         std::ranges::none_of(inputs.variables, sets_up);
}

// Each constant that is no limit, and whose definition gives the sample the same result as its value.
void TakeConstantsFromLog(const Inputs& inputs, Trials& trials, Draft& draft) {
  if (!trials.can_read_log_again()) return;
  Draft all = draft;
  for (const resolve::Constant& constant : inputs.spec().constants) all.logged_constants.insert(constant.name);
  std::optional<Outcome> before;
  for (const ConstantProposal& constant : ConstantsOf(inputs, all)) {
    if (constant.definition.empty()) continue;
    if (!MayBeLimit(inputs, constant)) {
      if (!before) before = trials.RunOn(draft, inputs.sample.lines);
      draft.logged_constants.insert(constant.name);
      if (IsSameResult(*before, trials.RunOn(draft, inputs.sample.lines))) continue;
      draft.logged_constants.erase(constant.name);
    }
    draft.notes.push_back(constant.name + " has a fixed value, so another run may need --constant");
  }
}

// A step that chooses its amount leaves the value before it open.
void NoteUncertainStarts(const Inputs& inputs, Trials& trials, Draft& draft) {
  for (const auto& [slot, value] : draft.start) {
    const std::optional<std::int64_t> number = IntegerOf(value.common);
    for (const int change : {1, -1}) {
      Draft other = draft;
      other.start[slot].common = std::to_string(number.value_or(0) + change);
      if (!number || !trials.Run(other).conforms()) continue;
      draft.notes.push_back("several first values of " + inputs.variables[slot].name +
                            " fit the log; put the real one into LogInit");
      break;
    }
  }
}

void MarkPossibleSteps(const Inputs& inputs, RuleChoices& choices, Draft& draft) {
  std::set<std::string> used = NamedLeaves(draft);
  for (const auto& [name, bound] : HiddenActionsOf(inputs, draft)) used.insert(name);
  for (Rule& rule : draft.rules) {
    const Rule* const step = rule.is_active() ? nullptr : FindPossibleStep(choices.Of(*rule.kind), used);
    if (step == nullptr) continue;
    rule = {rule.kind, step->action, step->arguments};
    rule.may_be_step = true;
    draft.notes.push_back("the kind " + rule.kind->label + " may be a step, such as " + step->action->name +
                          "; complete its rule, or add it to IgnoredLines");
  }
}

// Whether a field of a commented rule has further elements of a set: it is the argument of a possible step, or it
// shares its name or some words with the fields that give the set.
bool HasElementsOf(resolve::ConstantId constant, const std::vector<FieldValues>& fields, const Rule& rule,
                   const Column& column) {
  const bool is_number = (fields.empty() ? column : *fields.front().column).HasOnly(trace::ValueKind::kInt);
  if (!column.HasOnly(is_number ? trace::ValueKind::kInt : trace::ValueKind::kString)) return false;
  for (std::size_t i = 0; rule.may_be_step && i < rule.arguments.size(); ++i) {
    const Column* const argument = rule.arguments[i].whole;
    if (argument != nullptr && argument->expression == column.expression &&
        rule.action->parameters[i].domain.constant == constant)
      return true;
  }
  const auto is_known = [&](const std::string& literal) {
    return std::ranges::any_of(fields,
                               [&](const FieldValues& one) { return one.column->DistinctScalars().contains(literal); });
  };
  const auto has_its_name = [&](const FieldValues& one) { return one.column->expression == column.expression; };
  if (std::ranges::all_of(column.DistinctScalars(), is_known)) return false;
  return std::ranges::any_of(fields, has_its_name) ||
         (!is_number && std::ranges::any_of(column.DistinctScalars(), is_known));
}

// Returns whether a commented rule has elements of the set.
bool AddLaterElements(resolve::ConstantId constant, const std::vector<FieldValues>& fields, Draft& draft) {
  bool is_added = false;
  for (Rule& rule : draft.rules) {
    if (rule.is_active()) continue;
    for (const Column& column : rule.kind->columns) {
      for (const Column* const form : {&column, column.as_integer.get()}) {
        if (form == nullptr || !HasElementsOf(constant, fields, rule, *form)) continue;
        rule.later_elements.emplace_back(constant, FieldValues{rule.kind, form});
        is_added = true;
      }
    }
  }
  return is_added;
}

// So that completing a commented rule is enough. The larger set must give the sample the same result.
void AddElementsOfCommentedRules(const Inputs& inputs, Trials& trials, Draft& draft) {
  const std::vector<ConstantProposal> proposals = ConstantsOf(inputs, draft);
  for (resolve::ConstantId id{0}; id.index < inputs.spec().constants.size(); ++id.index) {
    const std::string& name = inputs.spec().constants[id.index].name;
    const auto proposal = std::ranges::find(proposals, name, &ConstantProposal::name);
    const bool is_new = proposal == proposals.end();
    const ConstantOrigin origin = is_new ? ConstantOrigin() : proposal->origin;
    if (!is_new && (origin.form != ConstantOrigin::Form::kAll || origin.fields.empty())) continue;
    Draft larger = draft;
    if (!AddLaterElements(id, origin.fields, larger)) continue;
    if (is_new && trials.can_read_log_again()) larger.logged_constants.insert(name);
    const Outcome before = trials.RunOn(draft, inputs.sample.lines);
    if (IsSameResult(before, trials.RunOn(larger, inputs.sample.lines))) {
      draft = std::move(larger);
    } else {
      draft.notes.push_back(name + " lacks the values of commented rules; add them when you complete one");
    }
  }
}

// A small model often has other limits and rates than the program, and then no draft fits.
void NoteNumbersOfModel(const Inputs& inputs, Draft& draft) {
  const std::vector<ConstantProposal> proposals = ConstantsOf(inputs, draft);
  std::vector<std::string> numbers;
  for (const auto& [id, model] : inputs.program().model->constants) {
    const std::string& name = inputs.spec().constants[id.index].name;
    const auto uses_it = [&](const Action& action) { return action.words.contains(name); };
    if (ModelNumber(inputs, id) && std::ranges::any_of(inputs.actions, uses_it) &&
        std::ranges::count(proposals, name, &ConstantProposal::name) == 0)
      numbers.push_back(name);
  }
  if (numbers.empty()) return;
  draft.notes.push_back("the draft assumes the model's value of " + trace::Joined(numbers) +
                        "; if the program has another, run init again with a model file of its values as --config");
}

void NoteAssumptions(const Inputs& inputs, RuleChoices& choices, Draft& draft) {
  std::vector<std::string> hidden;
  for (const auto& [name, bound] : HiddenActionsOf(inputs, draft)) hidden.push_back(name);
  if (!hidden.empty())
    draft.notes.push_back("the log fits only if steps of " + trace::Joined(hidden) +
                          " happen without a line, so Hidden has them");
  for (const auto& [slot, value] : draft.start)
    draft.notes.push_back("the run does not begin in Init; LogInit assumes " + StartText(inputs, slot, value));
  for (const auto& [name, constant] : draft.fitted_constants)
    draft.notes.push_back(name +
                          " was changed to fit the logged state; if the model's value is right, the log shows a bug");
  const std::vector<Rule> named = PairByName(draft.kinds->all, inputs.actions);
  for (std::size_t r = 0; r < named.size(); ++r) {
    const auto compares = [](const RuleChoice& one) { return !one.rule.bindings.empty(); };
    if (!draft.rules[r].is_active() && !draft.rules[r].may_be_step &&
        std::ranges::any_of(choices.Of(*named[r].kind), compares))
      draft.notes.push_back("the kind " + named[r].kind->label +
                            " seems to show state, but no step was confirmed for it, so it is ignored");
    if (named[r].is_active() && named[r].action != draft.rules[r].action)
      draft.notes.push_back("the kind " + named[r].kind->label + " is named like " + named[r].action->name +
                            ", but the logged state fits another step; that may be a bug");
  }
}

}  // namespace

std::optional<FinishedDraft> MakeDraft(const Inputs& inputs, Trials& trials) {
  RuleChoices choices(inputs);
  FoundDraft found = BestDraft(inputs, choices, trials);
  TakeArgumentsFromFiles(inputs, choices, trials, found.draft);
  if (!IsSupported(inputs, found, trials)) return std::nullopt;
  FinishedDraft finished{std::move(found.draft), {}};
  Draft& draft = finished.draft;
  RemoveUntestedBindings(inputs, trials, draft);
  const auto lacks_value = [](const ConstantProposal& one) { return one.value.is_unknown(); };
  if (std::ranges::any_of(ConstantsOf(inputs, draft), lacks_value)) {
    draft.notes.emplace_back(
        "no binding could be tried; give each constant a value, and run init again with that file as --config");
    MarkPossibleSteps(inputs, choices, draft);
    return finished;
  }
  const bool is_rejected = trials.RunOrShorten(draft).is_violation();
  FitInitialConstants(inputs, choices, trials, draft);
  ReviewGuessedSteps(inputs, choices, trials, draft);
  RemoveNeedlessAssumptions(inputs, trials, draft);
  FillOpenArguments(inputs, choices, trials, draft);
  finished.refuted = ConfirmBindings(inputs, choices.FieldsOf(draft.rules), trials, draft);
  NoteUncertainStarts(inputs, trials, draft);
  TakeConstantsFromLog(inputs, trials, draft);
  MarkPossibleSteps(inputs, choices, draft);
  AddElementsOfCommentedRules(inputs, trials, draft);
  NoteAssumptions(inputs, choices, draft);
  if (is_rejected || std::ranges::any_of(draft.rules, &Rule::may_be_step)) NoteNumbersOfModel(inputs, draft);
  draft.end_condition = EndCondition(inputs, draft);
  if (!draft.end_condition.empty())
    draft.notes.emplace_back(
        "a run with unfinished work has no verdict until LogFields marks the end of each process; the comment below "
        "LogFields proposes how");
  return finished;
}

}  // namespace kelpie::init
