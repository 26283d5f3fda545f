#include "checker/refine/explain/explainer.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>

#include "checker/eval/action/branch_ranking.h"
#include "checker/eval/work_limit.h"
#include "checker/observe/state_terms.h"
#include "checker/refine/explain/abridged_text.h"
#include "checker/refine/explain/claimed_steps.h"
#include "checker/refine/explain/clause.h"
#include "checker/refine/explain/differences.h"
#include "checker/refine/explain/impossible_path.h"
#include "checker/refine/explain/shown_formulas.h"
#include "checker/refine/explain/taken_effect.h"
#include "checker/refine/explain/unapplied_claim.h"
#include "checker/refine/time_limit.h"
#include "checker/value/value_order.h"
#include "trace/value/text.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;
using observe::Mismatch;
using observe::ObservedStep;
using resolve::Expr;
using resolve::ExprKind;
using Truth = eval::ConjunctValue::Truth;

namespace {
constexpr std::string_view kNoStepRemark = "no step agrees with the event, whatever the values that it leaves open";
constexpr std::string_view kNoConjunctRemark = "no step agrees with the event; no conjunct is shown, because ";

// A claim of Next, or of another disjunction of actions, leaves open which of them was meant.
bool ClaimsOneAction(const program::Program& program, const ObservedStep& step) {
  const program::ActionOperator* const named = step.action ? program.FindAction(step.action_name) : nullptr;
  return step.action && (named == nullptr || named->is_leaf);
}

// The binding of an \E, or the disjunct, with which the claimed action would give the logged values if its guards held.
std::optional<eval::BranchRanking::Miss> FindLoggedBranch(Stepper& stepper, const ObservedStep& step,
                                                          Explanation& explanation) {
  constexpr std::uint64_t kWorkPerComparison = 100;
  NearnessMeter meter(step, explanation.before);
  if (!step.action || !ClaimsOneAction(stepper.program(), step) || !meter.is_informative()) return std::nullopt;
  const eval::WorkLimit limit(stepper.budget().explain_work_max / 10);
  eval::BranchRanking ranking(
      [&](const State& after) { return eval::WorkLimit::TrySpend(kWorkPerComparison) && meter.Of(after).weight == 0; });
  const Stepper::Pinned pinned = observe::PinnedValues(step, explanation.before.size());
  eval::SuccessorRequest request = ranking.Request();
  request.claim = &*step.action;
  request.pinned = &pinned;
  (void)stepper.evaluator().Successors(explanation.before, request, [](const eval::Successor&) { return true; });
  std::vector<eval::BranchRanking::Miss> misses = ranking.TakeMisses();
  explanation.is_blame_cut_short = misses.empty() && eval::WorkLimit::is_reached();
  const bool is_found = !misses.empty() && misses.front().nearest.is_guard;
  return is_found ? std::optional(std::move(misses.front())) : std::nullopt;
}

eval::ClaimedAction ClaimOfInstance(const program::Program& program, const program::ClaimPaths& paths,
                                    const eval::ActionInstance& action, const ObservedStep& step) {
  eval::ClaimedAction claim{&paths, {}, {}};
  for (const auto& parameter : program.spec->definition(paths.definition).parameters) {
    const auto given = std::ranges::find(action.arguments, parameter.name, &std::pair<std::string, Value>::first);
    claim.parameters.push_back(given != action.arguments.end() ? std::optional(given->second) : std::nullopt);
  }
  // Names that are bound inside the action are part of what was claimed.
  if (step.action && step.action->paths->definition == paths.definition) claim.bound = step.action->bound;
  return claim;
}

}  // namespace

std::string WorkLimitWarning(const std::string& consequence, const Budget& budget) {
  if (eval::WorkLimit::is_stopped() && TimeLimit::IsReached(budget.time_limit))
    return consequence + ": " + budget.time_limit->Reason();
  return consequence + ": the limit max-explain (" + std::to_string(budget.explain_work_max) +
         ") was reached; raise it with --max-explain";
}

std::vector<Explanation> Explainer::Explain(std::optional<Check> furthest_failed, std::vector<observe::Fact>& updates) {
  constexpr std::size_t kExplainedMax = 16;  // more candidates of one frontier say the same
  std::vector<Explanation> explanations;
  for (std::size_t i = 0; i < frontier_.size() && i < kExplainedMax; ++i) {
    const State& state = frontier_[i].state;
    std::optional<ObservedStep> computed;
    const ObservedStep* const here = Stepper::Bind(state, step_, computed, ignored_);
    const ObservedStep& said = here != nullptr ? *here : step_;
    if (i == 0) updates = said.updates;
    is_unexplained_ = false;
    explanations.push_back(ExplainCandidate(state, said));
    if (eval::WorkLimit::is_reached()) {
      // A search that was cut short may not have come as far as the check itself did.
      if (i > 0) explanations.pop_back();
      if (i == 0 && furthest_failed > explanations.front().check)
        explanations.front() = {.check = *furthest_failed, .action = said.action_name, .before = state};
      break;
    }
    // Where the evaluator could not come to a false conjunct, the solver names the conjuncts.
    if (!stepper_.may_solve() || context_.is_observation() ||
        (stepper_.guard_options().engine == GuardEngine::kAuto && !is_unexplained_))
      continue;
    const auto pinned = observe::PinnedValues(said, program_.spec->variables.size());
    stepper_.Solver().AddCore(state, said, pinned, QueryName(context_.where, step_), explanations.back());
    if (is_unexplained_ && !explanations.back().core.empty()) explanations.back().remark = kNoStepRemark;
  }
  explanations = MergeAlike(std::move(explanations));
  // Either the logged values or the choice of the disjunct is wrong, so both are explained.
  if (Explanation& first = explanations.front(); first.check == Check::kEffect) {
    std::optional<ObservedStep> computed;
    const ObservedStep* const bound = Stepper::Bind(first.before, step_, computed, ignored_);
    if (auto miss = bound != nullptr ? FindLoggedBranch(stepper_, *bound, first) : std::nullopt) {
      Explanation other{.check = Check::kGuard, .action = first.action, .span = first.span, .before = first.before};
      other.remark = "another disjunct of " + first.action + " would give the logged values, but it is not enabled";
      other.conjuncts = std::move(miss->nearest.conjuncts);
      explanations.insert(explanations.begin() + 1, std::move(other));
    }
  }
  constexpr std::size_t kReportedMax = 3;
  if (explanations.size() > kReportedMax) explanations.resize(kReportedMax);
  for (Explanation& explanation : explanations) {
    explanation.rule = step_.rule;
    AddWriters(explanation);
  }
  return explanations;
}

namespace {

std::uint64_t DistanceOf(const Explanation& explanation) {
  std::uint64_t distance = 0;
  for (const Mismatch& m : MismatchesOf(explanation)) {
    if (m.found_value && m.expected) distance += Distance(*m.found_value, *m.expected);
  }
  return distance;
}

// With `is_whole` the report lists the conjuncts, and the applications serve only the title.
void BlameEffect(const program::Program& program, const observe::StatePath& path, TakenEffect taken, bool is_whole,
                 Explanation& explanation) {
  const eval::ConjunctValue& effect = taken.effect;
  std::vector<eval::ConjunctValue::Cause>& chain = taken.calls;
  if (is_whole) {
    explanation.conjuncts = std::move(taken.conjuncts);
    for (auto& conjunct : explanation.conjuncts) conjunct.expected.reset();  // the mismatch tells it
  } else {
    const tla::Span& span = program.expr(effect.expr).span;
    Clause clause = FindClause(program, path, effect.expr, effect.parts);
    if (!clause.span.is_known()) clause = {span, effect.parts};
    chain.push_back({.expr = effect.expr, .parts = clause.parts, .span = clause.span, .instance = effect.instance});
    for (auto& cause : CausesOfClause(clause.span, span, effect.causes)) chain.push_back(std::move(cause));
    explanation.clause_parts = std::move(clause.parts);
    explanation.clause_instance = effect.instance;
  }
  if (chain.empty()) return;
  explanation.clause = chain.front().span;
  explanation.clause_causes.assign(chain.begin() + 1, chain.end());
}

bool EndsAtAssertion(const eval::NearestMiss& nearest) {
  return nearest.error && nearest.error->kind == eval::ErrorKind::kAssert;
}

// What people would read twice: the values may be others.
bool IsAlike(const Explanation& a, const Explanation& b) {
  const auto of = [](const Explanation& e) {
    const eval::ConjunctValue* conjunct = eval::FirstFalseOf(e.conjuncts);
    return std::tuple(e.check, e.name, e.nearest_action, e.remark, conjunct != nullptr ? conjunct->expr : resolve::ExprId(),
                      e.mismatch ? observe::PathText("", e.mismatch->path.steps) : std::string());
  };
  return of(a) == of(b) && a.clause == b.clause && a.formula.has_value() == b.formula.has_value() &&
         (!a.formula || a.formula->span == b.formula->span) &&
         (!a.mismatch || !b.mismatch || a.mismatch->path.slot == b.mismatch->path.slot);
}

}  // namespace

// The candidate that came furthest is the nearest, and of those the one with the smallest difference.
std::vector<Explanation> Explainer::MergeAlike(std::vector<Explanation> explanations) const {
  std::stable_sort(explanations.begin(), explanations.end(), [](const Explanation& a, const Explanation& b) {
    return a.check != b.check ? a.check > b.check : DistanceOf(a) < DistanceOf(b);
  });
  std::vector<Explanation> kept;
  for (Explanation& explanation : explanations) {
    const auto known = std::ranges::find_if(kept, [&](const Explanation& one) { return IsAlike(one, explanation); });
    if (known != kept.end()) {
      ++known->alike_count;
    } else {
      kept.push_back(std::move(explanation));
    }
  }
  return kept;
}

namespace {
constexpr std::size_t kPlacesMax = 5;  // that differ; more of them are one mistake, mostly

void MarkEffectAsGuessed(Explanation& explanation) {
  explanation.is_effect_guessed = true;
  explanation.remark = "Kelpie did not find the branch that the step took, so the formula that it shows is a guess";
}

void SetPlaces(std::vector<Mismatch> places, Explanation& explanation) {
  explanation.mismatch = std::move(places.front());
  explanation.also.assign(std::make_move_iterator(places.begin() + 1), std::make_move_iterator(places.end()));
}
}  // namespace

// Every fact for itself: what an event shows of two places may be wrong in both.
void SetMismatches(const ObservedStep& said, const State& before, const State& after, Explanation& explanation) {
  std::vector<Mismatch> all;
  const auto add = [&](const std::optional<Mismatch>& found) {
    if (!found || all.size() >= kPlacesMax) return;
    for (Mismatch& place : PlacesOf(*found, kPlacesMax - all.size())) all.push_back(std::move(place));
  };
  for (const observe::Fact& fact : said.updates) add(observe::FirstUpdateMismatch({.updates = {fact}}, before, after));
  if (all.empty()) add(observe::FirstUpdateMismatch(said, before, after));
  if (!all.empty()) SetPlaces(std::move(all), explanation);
}

Explanation Explainer::ExplainCandidate(const State& state, const ObservedStep& said) {
  Explanation explanation{.action = said.action_name, .before = state};
  if (const auto mismatch = observe::FirstReadMismatch(said.reads, state)) {
    // A false guard is the reason why the rule's path has no value.
    if (mismatch->is_impossible && said.rule.is_known() && !context_.is_observation() && !NeedsSearchForGuards(said)) {
      const ObservedStep rest = WithoutAbsentReads(said, state);
      std::optional<ObservedStep> computed;
      const ObservedStep* const bound = Stepper::Bind(state, rest, computed, ignored_);
      Explanation guard = ExplainCandidate(state, bound != nullptr ? *bound : rest);
      if (guard.formula || guard.mismatch || eval::FirstFalseOf(guard.conjuncts) != nullptr) return guard;
    }
    explanation.check = context_.is_observation() ? Check::kEffect : Check::kGuard;
    SetPlaces(PlacesOf(*mismatch, kPlacesMax), explanation);
    explanation.remark = "the state before the step is not what the event read";
    return explanation;
  }
  if (said.terms) {
    explanation.check = context_.is_observation() ? Check::kEffect : Check::kGuard;
    explanation.formula = said.terms->FirstFalse(state, nullptr);
    explanation.remark = "the state before the step is not what the mapping says";
    return explanation;
  }
  if (context_.is_observation()) {
    explanation.check = Check::kEffect;
    SetMismatches(said, state, state, explanation);
    if (!explanation.mismatch && said.formulas) explanation.formula = said.formulas->FirstFalse(state, &state);
    explanation.remark = "the state is not what the event observed";
    return explanation;
  }
  ObservedStep step = said;
  if (step.action && step.action->paths->is_next && step.action->bound.empty() && !program_.FindAction(step.action_name))
    step.action.reset();  // every step is one of Next
  ExplainMiss(state, step, explanation);
  return explanation;
}

void Explainer::Look(const State& state, const ObservedStep& said, const Pinned* pinned, eval::NearestMiss* nearest,
                     NearnessMeter& meter, Refused& best) {
  constexpr std::size_t kSeenMax = 10'000;  // successors; enough to name a near one
  eval::SuccessorRequest request{.claim = said.action ? &*said.action : nullptr, .pinned = pinned, .nearest = nearest};
  std::size_t seen = 0;
  const auto visit = [&](const eval::Successor& successor) {
    std::optional<Check> check;
    {
      const eval::WorkLimit as_in_the_check(eval::WorkLimit::kNone);
      check = stepper_.CheckSuccessor(state, said, successor.state, ignored_);
    }
    if (!check || (best.check && *best.check > *check)) return ++seen < kSeenMax;
    const Nearness nearness = meter.Of(successor.state);
    if (best.check && *best.check == *check && best.nearness <= nearness) return ++seen < kSeenMax;
    best = {check, nearness, successor.state, successor.action()};
    return ++seen < kSeenMax;
  };
  const eval::Status status = ForEachClaimedStep(stepper_, state, request, visit);
  // An argument of a set without end may be told by what the event shows.
  const bool is_endless = status && status->kind == eval::ErrorKind::kNotEnumerable && said.action;
  const auto told = is_endless ? stepper_.inversion().Complete(*said.action, state, said.updates) : std::nullopt;
  if (!told) return;
  if (nearest != nullptr) *nearest = {};
  request.claim = &*told;
  (void)ForEachClaimedStep(stepper_, state, request, visit);
}

// With all that was observed of whole variables the search ends at the conjunct that says otherwise. If that is one of
// the effect, the action is enabled: what it would have led to is looked for, and the nearest is told.
void Explainer::ExplainMiss(const State& state, const ObservedStep& said, Explanation& explanation) {
  const Pinned pinned = observe::PinnedValues(said, program_.spec->variables.size());
  eval::NearestMiss nearest;
  Refused best;
  NearnessMeter meter(said, state);
  Look(state, said, &pinned, &nearest, meter, best);
  if (!best.check && EndsAtAssertion(nearest)) return ExplainGuard(said, std::move(nearest), pinned, explanation);
  const bool is_any_pinned = std::ranges::any_of(pinned, [](const auto& one) { return one.has_value(); });
  if (!best.check && is_any_pinned) Look(state, said, nullptr, nullptr, meter, best);
  const bool is_effect = best.check ? *best.check == Check::kEffect : !nearest.is_guard;
  if (!ClaimsOneAction(program_, said) && (is_effect || !best.check) && meter.is_informative()) {
    const Nearness enabled = best.check ? best.nearness : meter.Of(state);
    if (ExplainUnclaimed(state, said, meter, enabled, explanation)) return;
  }
  auto logged = is_effect || !best.check ? FindLoggedBranch(stepper_, said, explanation) : std::nullopt;
  if (logged && !(best.check && logged->is_in_disjunct)) {
    Explanation former = explanation;
    best.check ? ExplainEffect(state, said, best, former) : ExplainGuard(said, std::move(nearest), pinned, former);
    explanation.former = former.former ? former.former : std::make_shared<const Explanation>(std::move(former));
    return ExplainGuard(said, std::move(logged->nearest), pinned, explanation);
  }
  if (!best.check && is_effect && eval::WorkLimit::is_reached()) MarkEffectAsGuessed(explanation);
  if (!best.check) return ExplainGuard(said, std::move(nearest), pinned, explanation);
  explanation.check = *best.check;
  explanation.after = best.state;
  explanation.arguments = best.action.arguments;
  explanation.span = best.action.span;
  NameNearestAction(said, best.action, explanation);
  if (*best.check == Check::kEffect) {
    ExplainEffect(state, said, best, explanation);
  } else {
    ExplainBroken(stepper_, state, best.state, explanation);
  }
}

void Explainer::NameNearestAction(const ObservedStep& said, const eval::ActionInstance& action,
                                  Explanation& explanation) const {
  if (!ClaimsOneAction(program_, said) && action.definition.is_valid())
    explanation.nearest_action = program_.spec->definition(action.definition).name;
}

eval::NearestMiss Explainer::Miss(const State& state, const eval::ActionInstance& action, const Pinned& next) {
  eval::NearestMiss nearest;
  if (!action.definition.is_valid()) return nearest;
  const program::ClaimPaths paths = program::FindClaimPaths(program_, action.definition);
  const eval::ClaimedAction claim = ClaimOfInstance(program_, paths, action, step_);
  const eval::SuccessorRequest request{.claim = &claim, .pinned = &next, .nearest = &nearest};
  (void)ForEachClaimedStep(stepper_, state, request, [](const eval::Successor&) { return true; });
  return nearest;
}

void Explainer::ExplainEffect(const State& state, const ObservedStep& said, const Refused& refused,
                              Explanation& explanation) {
  SetMismatches(said, state, refused.state, explanation);
  if (!explanation.mismatch) {
    if (said.formulas) explanation.formula = said.formulas->FirstFalse(state, &refused.state);
    explanation.remark = "the step is not what the mapping says";
    return;
  }
  const Mismatch& mismatch = *explanation.mismatch;
  const std::uint32_t slot = mismatch.path.slot;
  // The same step with what was observed there: one conjunct says that this is wrong, and by which values.
  Pinned next(refused.state.begin(), refused.state.end());
  next[slot] = mismatch.found_value && mismatch.remark.empty()
                   ? PutAt(refused.state[slot], mismatch.path.steps, *mismatch.found_value)
                   : state[slot];
  const bool is_other = !eval::Same(*next[slot], refused.state[slot]);
  if (!is_other) next[slot] = Value::ModelValue("(another value)");
  const bool is_whole = std::any_of(said.updates.begin(), said.updates.end(), [&](const observe::Fact& fact) {
    return fact.path.slot == slot && fact.path.steps.empty() && fact.op == trace::UpdateOp::kSet;
  });
  const auto named = program_.spec->FindDefinition(step_.action_name);
  const auto body = named ? program_.Body(*named) : program_.next;
  std::optional<program::ClaimPaths> paths;
  std::optional<eval::ClaimedAction> claim = said.action;
  if (const resolve::DefinitionId action = refused.action.definition; action.is_valid())
    claim = ClaimOfInstance(program_, paths.emplace(program::FindClaimPaths(program_, action)), refused.action, step_);
  auto taken = FindTakenEffect(stepper_, claim ? &*claim : nullptr, body, state, refused.state, next);
  if (taken && !is_other) taken->effect = {taken->effect.expr};
  Explanation former = explanation;
  if (taken) BlameEffect(program_, mismatch.path, *taken, is_whole && is_other && taken->effect.slot, explanation);
  if (taken && !stepper_.budget().finds_former_titles) return;

  // Stored titles name the branch with the most true conjuncts, or else the first clause in the text. That is also the
  // guess if the search above has used up its work.
  const eval::WorkLimit limit(stepper_.budget().explain_work_max);
  const eval::NearestMiss nearest = is_other ? Miss(state, refused.action, next) : eval::NearestMiss();
  const eval::ConjunctValue* wrong = eval::FirstFalseOf(nearest.conjuncts);
  if (wrong != nullptr && wrong->slot != slot) wrong = nullptr;
  const bool is_own = wrong != nullptr && IsWithin(program_.expr(wrong->expr).span, program_.expr(body).span);
  if (is_own || (wrong != nullptr && is_whole)) {
    BlameEffect(program_, mismatch.path, {nearest.conjuncts, *wrong}, is_whole, former);
  } else {
    former.clause = FindClause(program_, mismatch.path, body, {}).span;
  }
  if (!taken && (wrong != nullptr || former.clause.is_known())) MarkEffectAsGuessed(explanation);
  if (!taken && wrong != nullptr)
    BlameEffect(program_, mismatch.path, {nearest.conjuncts, *wrong}, is_whole, explanation);
  if (!taken && wrong == nullptr) explanation.clause = former.clause;
  // Another conjunct of the action itself has that title today, and accepting it must not accept this fault.
  const auto clause = std::ranges::find(program_.spec->exprs, former.clause, &Expr::span);
  const bool is_call = clause != program_.spec->exprs.end() && clause->kind == ExprKind::kApply;
  if (is_own ? !taken || wrong->expr == taken->effect.expr
             : is_call || !former.clause.is_known() || former.clause == explanation.clause)
    explanation.former = std::make_shared<const Explanation>(std::move(former));
}

void Explainer::ExplainGuard(const ObservedStep& said, eval::NearestMiss nearest, const Pinned& pinned,
                             Explanation& explanation) {
  explanation.arguments = nearest.action.arguments;
  explanation.span = nearest.action.span;
  NameNearestAction(said, nearest.action, explanation);
  explanation.check = nearest.is_guard ? Check::kGuard : Check::kEffect;
  if (EndsAtAssertion(nearest)) {
    explanation.check = Check::kGuard;
    explanation.remark = nearest.error->message;
  } else if (nearest.conjuncts.empty() && nearest.error) {
    explanation.remark = std::string(kNoConjunctRemark) + nearest.error->message;
    is_unexplained_ = true;
  } else if (nearest.conjuncts.empty() && said.action) {
    explanation.remark =
        "no instance of " + said.action_name + " has the claimed arguments and passes the conditions around it in Next";
    if (std::optional<Obstacle> obstacle = FindObstacle(stepper_, *said.action, explanation.before)) {
      explanation.remark += ": " + obstacle->remark;
      explanation.formula = std::move(obstacle->formula);
      explanation.constant = std::move(obstacle->constant);
    }
  }
  const eval::ConjunctValue* const conjunct = eval::FirstFalseOf(nearest.conjuncts);
  if (conjunct != nullptr && conjunct->slot && !nearest.is_guard) {
    Mismatch mismatch{
        .path = {*conjunct->slot, {}}, .found_value = pinned[*conjunct->slot], .expected = conjunct->expected};
    mismatch.found = mismatch.found_value ? eval::ToString(*mismatch.found_value) : "?";
    SetPlaces(PlacesOf(mismatch, kPlacesMax), explanation);
  }
  explanation.conjuncts = std::move(nearest.conjuncts);
}

namespace {

std::string InstanceText(const std::string& name, const eval::ActionInstance& action) {
  const auto text = [](const auto& argument) { return argument.first + " = " + AbridgedText(argument.second); };
  return action.arguments.empty() ? name : name + "(" + trace::Joined(action.arguments, ", ", text) + ")";
}

}  // namespace

// Of several the nearest, and of those the one with the fewest false guards.
bool Explainer::ExplainUnclaimed(const State& state, const ObservedStep& said, NearnessMeter& meter,
                                 const Nearness& enabled, Explanation& explanation) {
  constexpr std::size_t kTriedMax = 100;  // instances of one nearness
  std::map<Nearness, std::size_t> tried;
  std::optional<std::pair<Nearness, std::size_t>> best;
  UnguardedSteps(stepper_).ForEach(said, state, meter, [&](const eval::Successor& successor, const Nearness& nearness) {
    const bool is_exact = nearness.weight == 0;
    if (!successor.definition.is_valid() || (!is_exact && nearness.weight >= enabled.weight)) return;
    if ((best && best->first < nearness) || ++tried[nearness] > kTriedMax) return;
    eval::ActionInstance action = successor.action();
    eval::NearestMiss nearest = Miss(state, action, Pinned(successor.state.begin(), successor.state.end()));
    const auto false_count =
        static_cast<std::size_t>(std::ranges::count(nearest.conjuncts, Truth::kFalse, &eval::ConjunctValue::truth));
    if (!nearest.is_guard || false_count == 0 || (best && *best <= std::pair(nearness, false_count))) return;
    best = {nearness, false_count};
    explanation.check = Check::kGuard;
    explanation.conjuncts = std::move(nearest.conjuncts);
    const std::string instance = InstanceText(program_.spec->definition(action.definition).name, action);
    explanation.remark = said.action ? said.action_name + " has several actions; " : "no action is claimed; ";
    explanation.remark += is_exact ? "it would be " + instance + ", if that were enabled"
                                   : instance + " is nearest to what the event changed, but it is not enabled, and it "
                                                "would give other values";
    explanation.span = action.span;
    NameNearestAction(said, action, explanation);
    explanation.arguments = std::move(action.arguments);
  });
  return best.has_value();
}

}  // namespace kelpie::refine
