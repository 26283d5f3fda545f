#include "checker/refine/order/refute/pending_stepper.h"

#include <algorithm>
#include <utility>

#include "checker/observe/state_terms.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/frontier_search.h"

namespace kelpie::refine {

namespace {

// The program with only the conjuncts of an invariant, or the action property, that the explanation finds broken.
std::shared_ptr<const program::Program> WithSuspectAlone(const OrderSetup& setup, const Explanation* suspect) {
  auto program = std::make_shared<program::Program>(*setup.program);
  const auto is_suspect = [&](const std::string& name, Check check) {
    return suspect != nullptr && suspect->check == check && suspect->name == name && suspect->after;
  };
  program->liveness.clear();
  std::erase_if(program->action_properties,
                [&](const auto& property) { return !is_suspect(property.name, Check::kActionProperty); });
  for (const program::Invariant& invariant : std::exchange(program->invariants, {})) {
    if (!is_suspect(invariant.name, Check::kInvariant)) continue;
    eval::Evaluator evaluator(setup.program, setup.constants, {});
    for (const resolve::ExprId conjunct : program::ConjunctsOf(*setup.program, invariant.expr)) {
      const eval::Result<bool> holds = evaluator.Holds(conjunct, &*suspect->after);
      if (holds.ok() && !holds.value()) program->invariants.push_back({invariant.name, invariant.definition, conjunct});
    }
  }
  return program;
}

// No closure reaches this bound. Without any bound, one closure that overflows would end those of all other parts.
constexpr std::uint32_t kUnreachedBound = 1'000'000'000;

OrderSetup Relaxed(const OrderSetup& setup, const Relaxation& relaxation) {
  OrderSetup relaxed = setup;
  relaxed.program = WithSuspectAlone(setup, relaxation.focus ? nullptr : relaxation.suspect);
  relaxed.budget.checks_properties = setup.budget.checks_properties && !relaxation.checks_at_end;
  relaxed.budget.is_witness_wanted = false;
  relaxed.budget.is_sensitivity_wanted = false;
  relaxed.budget.is_vacuity_wanted = false;
  relaxed.budget.holds_unknown = false;
  relaxed.options.counts_truths = false;
  for (HiddenAction& action : relaxed.budget.hidden.actions) {
    if (relaxation.splits_hidden) action.times_max = std::max(action.times_max, kUnreachedBound);
  }
  return relaxed;
}

// Each formula is evaluated whole, because a relaxed step before this one may have broken it. An error counts as TRUE.
bool BreaksProperty(eval::Evaluator& evaluator, const eval::State& before, const eval::State& after) {
  const auto broken = evaluator.FirstBroken(evaluator.program().action_properties, before, after);
  return (broken.ok() && broken.value()) ||
         std::ranges::any_of(evaluator.program().invariants, [&](const program::Invariant& invariant) {
           return !evaluator.Holds(invariant.expr, &after).value_or(true);
         });
}

}  // namespace

PendingStepper::PendingStepper(const OrderSetup& setup, const Relaxation& relaxation)
    : relaxation_(relaxation),
      setup_(Relaxed(setup, relaxation)),
      stepper_(setup_.program, setup_.constants, setup_.budget, setup_.options, setup_.guards),
      steps_(stepper_),
      finder_(*setup_.program, stepper_.evaluator(), setup.starts_in_init()) {
  if (!relaxation.checks_at_end && setup.overlooked != OverlookedDependence::kJudged) properties_ = finder_.Judged();
  is_property_wide_ = std::ranges::any_of(properties_, [](const Footprint& property) {
    return property.is_all ||
           std::ranges::any_of(property.accesses, [](const Access& a) { return !a.key && !a.is_each; });
  });
  // A hidden step is checked against the invariant wherever it is taken.
  if (relaxation.splits_hidden && !relaxation.checks_at_end && !steps_.hidden().has_rule())
    hidden_parts_.emplace(finder_, steps_.hidden(), properties_);
  if (!relaxation.focus) return;
  eval::Evaluator& evaluator =
      suspect_evaluator_.emplace(WithSuspectAlone(setup, relaxation.suspect), setup_.constants, setup_.options);
  for (const Footprint& reads : FootprintFinder(evaluator.program(), evaluator).Judged()) suspect_reads_.Join(reads);
}

std::vector<eval::State> PendingStepper::InitialStates(ItemReader& reader) {
  FrontierSearch start(stepper_, reader.claimed_spec());
  if (auto& initial = reader.initial()) {
    start.Advance(initial->observation, initial->where);
  } else {
    start.Start({}, reader.where());
  }
  VerdictBuilder& verdict = start.verdict();
  const bool is_unknown =
      verdict.is_final() || verdict.incomplete() || start.is_sample() || verdict.FailWithEarlierError({});
  return is_unknown ? std::vector<eval::State>() : StatesOf(start.frontier());
}

bool PendingStepper::ChecksSuspect(const PendingItem& item) const {
  const std::vector<observe::ObservedStep>& steps = item.observation.steps;
  if (!item.is_near || !item.footprint.ConflictsWith(suspect_reads_)) return false;
  // An action property is about single steps.
  return suspect_evaluator_->program().action_properties.empty() ||
         (steps.size() == 1 && observe::BranchesOf(steps.front()) == nullptr && !steps_.has_hidden_steps());
}

void PendingStepper::Describe(PendingItem& item) {
  Footprint& footprint = item.footprint = finder_.OfEvent(item.observation);
  const std::optional<std::uint64_t>& focus = relaxation_.focus;
  item.is_near =
      focus && !item.is_optional && item.where.index <= *focus && item.where.index + relaxation_.radius >= *focus;
  item.checks_suspect = ChecksSuspect(item);
  if (item.checks_suspect) footprint.Join(suspect_reads_);
  if (hidden_parts_) item.hidden = &hidden_parts_->Join(footprint);
  footprint.is_all = footprint.is_all || (steps_.has_hidden_steps() && !hidden_parts_);
  footprint.AddReadsOf(properties_);
  if (focus && !item.is_near && !footprint.is_all && footprint.has_write() &&
      (item.hidden == nullptr || item.hidden->empty()))
    item.relaxed = RelaxedStep::Of(finder_.terms(), item.observation);
  if (item.relaxed) footprint = item.relaxed->footprint();
  if (setup_.overlooked == OverlookedDependence::kReads)
    std::erase_if(footprint.accesses, std::not_fn(&Access::is_write));
  if (footprint.accesses.empty()) footprint.accesses.push_back({.slot = 0, .key = eval::Value::ModelValue("no key")});
}

Frontier PendingStepper::After(const eval::State& state, const PendingItem& item) {
  Frontier next;
  if (item.relaxed) {
    has_failed_ = !item.relaxed->AddSuccessors(state, next) || has_failed_;
    MergeEqual(next);
    return next;
  }
  steps_.hidden().Restrict(item.hidden);
  next = steps_.After(state, item.observation, item.where);
  if (item.checks_suspect)
    std::erase_if(next, [&](const Candidate& one) { return BreaksProperty(*suspect_evaluator_, state, one.state); });
  return next;
}

void PendingStepper::Reset() {
  steps_.Reset();
  has_failed_ = false;
}

}  // namespace kelpie::refine
