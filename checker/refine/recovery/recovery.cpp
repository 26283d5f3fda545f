#include "checker/refine/recovery/recovery.h"

#include <algorithm>
#include <tuple>

#include "checker/base/assert.h"
#include "checker/observe/state_terms.h"
#include "checker/refine/event_stepper.h"
#include "checker/refine/explain/differences.h"
#include "checker/refine/frontier_search.h"
#include "checker/refine/recovery/relaxed_claim.h"

namespace kelpie::refine {

namespace {

eval::State WithLoggedValues(eval::State state, const std::vector<observe::Fact>& facts) {
  for (const observe::Fact& fact : facts) {
    const eval::Value* const old = observe::ValueAt(state, fact.path);
    if (old == nullptr || !fact.pattern.is_exact() || (fact.op != trace::UpdateOp::kSet && !old->is_set())) continue;
    const eval::Value& logged = fact.pattern.value();
    const eval::Value value = fact.op == trace::UpdateOp::kSet      ? logged
                              : fact.op == trace::UpdateOp::kRemove ? old->WithoutElement(logged)
                                                                    : old->WithElement(logged);
    state[fact.path.slot] = PutAt(state[fact.path.slot], fact.path.steps, value);
  }
  return state;
}

// One for each branch of the line. Many branches, or those of a Repeat, stay together, and only the nearest is forced.
std::vector<RelaxedClaim> ClaimsToForce(const program::Program& program, observe::ObservedStep line) {
  constexpr std::size_t kApartMax = 8;
  const auto branches = BranchesOf(line) != nullptr ? *BranchesOf(line) : observe::StateTerms::Branches();
  const auto repeats = [](const observe::ObservedStep& step) { return step.terms->plan().repetition != nullptr; };
  if (branches.empty() || branches.size() > kApartMax ||
      std::ranges::any_of(branches, [&](const auto& branch) { return std::ranges::any_of(branch, repeats); }))
    return {{program, line}};
  std::vector<RelaxedClaim> claims;
  for (const auto& branch : branches) {
    line.terms = std::make_shared<const observe::StateTerms>(observe::StateTerms::Branches{branch});
    claims.emplace_back(program, line);
  }
  return claims;
}

// Fills `forced` with the adopted and forced states, or else drops a conjunct. False: the claim cannot be forced.
bool ForceOrRelax(Stepper& stepper, const Frontier& frontier, const StepContext& context, RelaxedClaim& claim,
                  Frontier& forced) {
  Frontier starts;
  for (std::uint32_t i = 0; i < frontier.size(); ++i) {
    starts.push_back({.state = WithLoggedValues(frontier[i].state, claim.logged_before()), .parent = i});
    starts.push_back({.state = frontier[i].state, .parent = i});
  }
  MergeEqual(starts);
  Budget budget = stepper.budget();
  budget.hidden = {};
  budget.checks_properties = budget.is_vacuity_wanted = budget.holds_unknown = false;
  budget.kept_steps_min = 0;
  Stepper relaxed(claim.program(), stepper.constants(), budget, stepper.evaluator().options(), stepper.guard_options());
  EventStepper steps(relaxed);
  observe::Observation event{.steps = {claim.step()}};
  if (context.is_observation()) event.kind = trace::EventKind::kObserve;
  for (const Candidate& start : starts) {
    const Frontier next = steps.After(start.state, event, context.where);
    // Nothing shows which of several values was meant.
    if (steps.incomplete() != nullptr || (claim.has_freed_variable() && next.size() > 1)) {
      forced.clear();  // it has the successors of only some states
      return false;
    }
    for (const Candidate& to : next) {
      for (const eval::State& state : {WithLoggedValues(to.state, claim.logged_after()), to.state})
        forced.push_back({.state = state, .action = to.action, .parent = start.parent});
    }
    if (forced.size() > budget.frontier_max) break;
  }
  if (!forced.empty()) return true;
  FrontierSearch search(relaxed, "");
  search.Resume(std::move(starts));
  search.Advance(event, context.where);
  const std::vector<Explanation>& reasons = search.verdict().report().explanations;
  return !reasons.empty() && claim.Drop(reasons.front());
}

}  // namespace

bool IsSameFault(const Explanation& a, const Explanation& b) {
  const auto key = [](const Explanation& why) {
    const eval::ConjunctValue* const part = eval::FirstFalseOf(why.conjuncts);
    return std::tuple(
        why.check, why.name, part != nullptr ? part->expr : resolve::ExprId(),
        why.formula ? why.formula->span : why.clause,
        why.mismatch ? observe::PathText(std::to_string(why.mismatch->path.slot), why.mismatch->path.steps) : "");
  };
  return key(a) == key(b);
}

Frontier RecoverFrom(Stepper& stepper, const Frontier& frontier, const observe::ObservedStep& step,
                     const StepContext& context, const Explanation* why, bool is_repeated,
                     std::vector<Explanation>& further) {
  constexpr int kDropsMax = 16;
  KELPIE_ASSERT(!frontier.empty(), "a recovery begins in some state");
  std::vector<RelaxedClaim> claims = ClaimsToForce(stepper.program(), step);
  Frontier next;
  int drops = why != nullptr && claims.size() == 1 && claims.front().Drop(*why) ? 1 : 0;
  // The further faults are those of one branch: a forced one if there is any, and of those the one with the fewest.
  std::pair best(true, SIZE_MAX);
  for (; drops <= kDropsMax && next.empty(); ++drops) {
    for (auto claim = claims.begin(); claim != claims.end();) {
      Frontier forced;
      const bool goes_on = ForceOrRelax(stepper, frontier, context, *claim, forced);
      next.insert(next.end(), forced.begin(), forced.end());
      std::vector<Explanation> faults = claim->faults();
      // A repeated line shows the values of its first copy.
      std::erase_if(faults, [&](const Explanation& one) {
        return (is_repeated && one.mismatch) || (why != nullptr && IsSameFault(one, *why));
      });
      const std::pair rank(forced.empty(), faults.size());
      if ((!forced.empty() || !goes_on || drops == kDropsMax) && rank < best)
        std::tie(best, further) = std::pair(rank, faults);
      claim = goes_on ? claim + 1 : claims.erase(claim);
    }
  }
  const bool is_forced = !next.empty();
  for (std::uint32_t i = 0; !is_forced && i < frontier.size(); ++i)
    next.push_back({.state = WithLoggedValues(frontier[i].state, step.updates), .parent = i});
  for (Candidate& to : next) stepper.Link(frontier[to.parent], WitnessKind::kStep, step.action, context.where, to);
  if (!is_forced || is_repeated || std::ranges::any_of(claims, &RelaxedClaim::has_freed_variable)) {
    for (std::uint32_t i = 0; i < frontier.size(); ++i) next.emplace_back(frontier[i]).parent = i;
  }
  std::ranges::stable_sort(next, {}, &Candidate::parent);
  MergeEqual(next);
  return next;
}

}  // namespace kelpie::refine
