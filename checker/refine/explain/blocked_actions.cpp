#include "checker/refine/explain/blocked_actions.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "checker/eval/work_limit.h"
#include "checker/refine/explain/claimed_steps.h"
#include "checker/refine/explain/differences.h"
#include "checker/refine/explain/explainer.h"
#include "checker/refine/explain/forced_steps.h"
#include "checker/refine/explain/shown_formulas.h"
#include "checker/refine/order/footprint.h"
#include "checker/value/value_order.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

namespace {

// A place that the false formula reads.
struct ReadPlace {
  observe::StatePath path;
  std::optional<eval::Value> wanted;  // what the formula compares it with
};

void AddReadPlaces(const program::Program& program, const std::vector<eval::ConjunctValue::Part>& parts,
                   std::vector<ReadPlace>& places) {
  for (const eval::ConjunctValue::Part& part : parts) {
    const auto variable = part.variable.empty() ? std::nullopt : program.spec->FindVariable(part.variable);
    if (!variable) continue;
    const auto other = std::ranges::find_if(parts, [&](const eval::ConjunctValue::Part& one) {
      return one.variable.empty() && !one.value.is_bool() && one.value.kind() == part.value.kind();
    });
    places.push_back({{variable->index, part.path}, other != parts.end() ? std::optional(other->value) : std::nullopt});
  }
}

std::vector<ReadPlace> ReadPlacesOf(const program::Program& program, const Explanation& explanation) {
  std::vector<ReadPlace> places;
  const auto add = [&](const auto& parts, const std::vector<eval::ConjunctValue::Cause>& causes) {
    AddReadPlaces(program, parts, places);
    for (const eval::ConjunctValue::Cause& cause : causes) AddReadPlaces(program, cause.parts, places);
  };
  for (const observe::Mismatch& one : MismatchesOf(explanation)) places.push_back({one.path, one.found_value});
  for (const eval::ConjunctValue& conjunct : explanation.conjuncts) {
    if (conjunct.truth == eval::ConjunctValue::Truth::kFalse) add(conjunct.parts, conjunct.causes);
  }
  if (explanation.formula) add(explanation.formula->parts, explanation.formula->causes);
  add(explanation.clause_parts, explanation.clause_causes);
  // A formula that reads x[k] also shows all of x.
  const std::vector<ReadPlace> all = places;
  std::erase_if(places, [&](const ReadPlace& whole) {
    return std::ranges::any_of(all, [&](const ReadPlace& part) {
      return part.path.steps.size() > whole.path.steps.size() && IsPathWithin(part.path, whole.path);
    });
  });
  return places;
}

std::size_t FalseGuardCount(const eval::NearestMiss& miss) {
  if (!miss.is_guard) return 0;
  return static_cast<std::size_t>(
      std::ranges::count(miss.conjuncts, eval::ConjunctValue::Truth::kFalse, &eval::ConjunctValue::truth));
}

// How near a step that no hidden step has taken comes to explaining the event. The least is the nearest.
struct BlockedRank {
  bool is_event_impossible = true;
  std::uint64_t distance = UINT64_MAX;  // of the places from their wanted values
  FalseGuardCounts false_guards = {};

  // NOLINTNEXTLINE(modernize-use-nullptr): clang-tidy 14 takes the comparison with 0 for one with a pointer
  friend auto operator<=>(const BlockedRank&, const BlockedRank&) = default;
};

struct RankedAction {
  BlockedRank rank;
  BlockedAction blocked;
};

class BlockedActionFinder {
 public:
  BlockedActionFinder(Stepper& stepper, const Frontier& frontier, const observe::Observation& event,
                      const StepContext& context, std::vector<ReadPlace> places)
      : stepper_(stepper),
        program_(stepper.program()),
        frontier_(frontier),
        event_(event),
        context_(context),
        places_(std::move(places)),
        footprints_(program_, stepper.evaluator()),
        event_footprint_(footprints_.OfEvent(event)),
        forced_(stepper) {
    // The last states have the most hidden steps behind them.
    for (std::size_t i = frontier.size(); i-- > 0;) {
      if (i < kStatesMax / 2 || i + kStatesMax / 2 >= frontier.size()) states_.push_back(&frontier[i].state);
    }
  }

  std::optional<RankedAction> Find(const eval::ClaimedAction& hidden) {
    const Footprint footprint = footprints_.Of({.action = hidden});
    const bool may_write_place = MayWritePlace(footprint);
    if (!may_write_place && !MayEnableEvent(footprint)) return std::nullopt;
    std::vector<Instance> instances;
    const eval::State* without_step = nullptr;
    for (const eval::State* state : states_) {
      if (!AddInstances(hidden, *state, instances) && without_step == nullptr) without_step = state;
    }
    if (!instances.empty()) return Nearest(hidden, instances);
    // Without its guard, an action such as q # <<>> /\ x' = Head(q) has no value.
    if (without_step == nullptr || !may_write_place) return std::nullopt;
    eval::NearestMiss miss;
    bool is_enabled = false;
    (void)ForEachClaimedStep(stepper_, *without_step, {.claim = &hidden, .nearest = &miss},
                             [&](const eval::Successor&) { return !(is_enabled = true); });
    return is_enabled ? std::nullopt : Blocked({}, std::move(miss), hidden);
  }

  [[nodiscard]] bool has_met_limit() const { return forced_.has_met_limit(); }
  // Names an invariant or a property that an enabled hidden step towards the event violates. Empty: none was found.
  [[nodiscard]] const std::string& property_remark() const { return property_remark_; }

 private:
  static constexpr std::size_t kStatesMax = 64;
  static constexpr std::size_t kStepsMax = 10'000;  // of one action in one state
  static constexpr std::size_t kInstancesMax = 1'000;
  static constexpr std::size_t kComparedMax = 100;  // instances that are equally near

  // A step that no hidden step has taken, and that lets the event happen or changes a place.
  struct Instance {
    BlockedRank rank;
    const eval::State* before = nullptr;
    eval::State after;
    ForcedSteps::Instance forced;
    eval::ActionInstance action;
  };

  static bool Writes(const Footprint& footprint, const Access& read) {
    return footprint.is_all || std::ranges::any_of(footprint.accesses, [&](const Access& one) {
             return one.is_write && one.Overlaps(read);
           });
  }

  [[nodiscard]] bool MayWritePlace(const Footprint& footprint) const {
    return std::ranges::any_of(places_, [&](const ReadPlace& place) {
      const std::vector<eval::Value>& steps = place.path.steps;
      return Writes(footprint, {place.path.slot, steps.empty() ? std::nullopt : std::optional(steps.front())});
    });
  }

  // A false formula about the next state does not show what its step has read, such as a message.
  [[nodiscard]] bool MayEnableEvent(const Footprint& footprint) const {
    return event_footprint_.is_all ||
           std::ranges::any_of(event_footprint_.accesses, [&](const Access& used) { return Writes(footprint, used); });
  }

  // False: the action has no step in this state, not even without its guards.
  bool AddInstances(const eval::ClaimedAction& hidden, const eval::State& before, std::vector<Instance>& instances) {
    if (instances.size() == kInstancesMax) return true;
    std::size_t step_count = 0;
    const std::uint64_t distance_before = DistanceIn(before);
    forced_.ForEach(hidden, before, [&](const ForcedSteps::Instance& forced, const eval::Successor& successor) {
      const eval::State& after = successor.state;
      const auto is_it = [&](const Candidate& one) { return eval::SameState(one.state, after); };
      if (std::ranges::none_of(frontier_, is_it)) {
        const bool is_possible = AllowsEvent(after);
        const BlockedRank rank{!is_possible, is_possible ? 0 : DistanceIn(after), forced.false_guards};
        if (is_possible || (rank.distance <= distance_before && ChangesPlace(before, after)))
          instances.push_back({rank, &before, after, forced, successor.action()});
      }
      return ++step_count < kStepsMax && instances.size() < kInstancesMax;
    });
    return step_count > 0;
  }

  [[nodiscard]] bool ChangesPlace(const eval::State& before, const eval::State& after) const {
    return std::ranges::any_of(places_, [&](const ReadPlace& place) { return !IsSameAt(before, after, place.path); });
  }

  [[nodiscard]] std::uint64_t DistanceIn(const eval::State& state) const {
    constexpr std::uint64_t kFar = UINT32_MAX;
    std::uint64_t sum = 0;
    for (const ReadPlace& place : places_) {
      const eval::Value* const value = observe::ValueAt(state, place.path);
      if (place.wanted) sum += value != nullptr ? std::min(Distance(*value, *place.wanted), kFar) : kFar;
    }
    return sum;
  }

  bool AllowsEvent(const eval::State& state) {
    StepResult ignored;
    Frontier reached = {{state}};
    for (const observe::ObservedStep& step : event_.steps) {
      if (context_.is_observation()) return Stepper::IsObservedIn(state, step, ignored);
      if (!step.is_disjunct) return false;
      const Stepper::Pinned pinned = observe::PinnedValues(step, state.size());
      for (const Candidate& from : std::exchange(reached, {}))
        stepper_.Expand(from.state, step, pinned, context_, ignored, reached);
    }
    return !reached.empty();
  }

  // Nothing: the nearest instance is enabled, so its bound, a property or the search has kept it from happening.
  std::optional<RankedAction> Nearest(const eval::ClaimedAction& hidden, std::vector<Instance>& instances) {
    std::ranges::stable_sort(instances, {}, &Instance::rank);
    eval::NearestMiss best;
    for (std::size_t i = 0; i < std::min(instances.size(), kComparedMax) && instances[i].rank == instances[0].rank;
         ++i) {
      const Instance& one = instances[i];
      const Stepper::Pinned pinned(one.after.begin(), one.after.end());
      const eval::ClaimedAction claim = forced_.ClaimOf(one.forced, one.action);
      eval::NearestMiss miss;
      const eval::SuccessorRequest request{.claim = &claim, .pinned = &pinned, .nearest = &miss};
      if (forced_.GuardedEvaluator(one.forced).HasSuccessor(*one.before, request)) {
        NoteBrokenProperty(one, hidden);
        return std::nullopt;
      }
      const std::size_t count = FalseGuardCount(miss);
      if (count > 0 && (best.conjuncts.empty() || count < FalseGuardCount(best))) best = std::move(miss);
    }
    return Blocked(instances[0].rank, std::move(best), hidden);
  }

  void NoteBrokenProperty(const Instance& step, const eval::ClaimedAction& hidden) {
    const bool is_nearer = !step.rank.is_event_impossible || step.rank.distance < DistanceIn(*step.before);
    if (!is_nearer || !property_remark_.empty()) return;
    eval::Status error;
    std::optional<std::string> name = stepper_.properties().BrokenInvariant(step.after, error);
    if (!name) name = stepper_.properties().BrokenProperty(*step.before, step.after, error);
    if (!name || error) return;
    property_remark_ = "a hidden " + program_.spec->definition(hidden.paths->definition).name +
                       " would come nearer, but that step violates " + *name;
  }

  [[nodiscard]] std::optional<RankedAction> Blocked(const BlockedRank& rank, eval::NearestMiss miss,
                                                    const eval::ClaimedAction& hidden) const {
    if (FalseGuardCount(miss) == 0) return std::nullopt;
    const resolve::DefinitionId named =
        miss.action.definition.is_valid() ? miss.action.definition : hidden.paths->definition;
    std::erase_if(miss.conjuncts, [&](const eval::ConjunctValue& conjunct) {
      return program_.expr(conjunct.expr).level >= resolve::Level::kAction &&
             conjunct.truth != eval::ConjunctValue::Truth::kFalse;
    });
    return RankedAction{
        rank, {program_.spec->definition(named).name, std::move(miss.action.arguments), std::move(miss.conjuncts)}};
  }

  Stepper& stepper_;
  const program::Program& program_;
  const Frontier& frontier_;
  const observe::Observation& event_;
  const StepContext& context_;
  std::vector<ReadPlace> places_;
  FootprintFinder footprints_;
  Footprint event_footprint_;
  ForcedSteps forced_;
  std::vector<const eval::State*> states_;
  std::string property_remark_;
};

}  // namespace

void AddBlockedActions(Stepper& stepper, const std::vector<eval::ClaimedAction>& hidden, const Frontier& frontier,
                       const observe::Observation& event, const StepContext& context, CheckResult& report) {
  if (report.explanations.empty() || stepper.budget().repairs_max == 0 || stepper.is_interrupted()) return;
  Explanation& explanation = report.explanations.front();
  if (explanation.check != Check::kGuard && explanation.check != Check::kEffect) return;
  std::vector<ReadPlace> places = ReadPlacesOf(stepper.program(), explanation);
  if (report.truths.empty()) report.truths = stepper.evaluator().TruthCounts();  // without what is evaluated here
  const eval::WorkLimit limit(stepper.budget().explain_work_max);
  BlockedActionFinder finder(stepper, frontier, event, context, std::move(places));
  BlockedRank nearest;
  for (const eval::ClaimedAction& action : hidden) {
    std::optional<RankedAction> found = finder.Find(action);
    if (eval::WorkLimit::is_reached()) {
      return report.AddDoubt({trace::DoubtKind::kIncompleteReport,
                              WorkLimitWarning("the guards of hidden actions are not all shown", stepper.budget())});
    }
    if (!found || nearest < found->rank) continue;
    if (found->rank < std::exchange(nearest, found->rank)) explanation.blocked.clear();
    if (std::ranges::count(explanation.blocked, found->blocked.action, &BlockedAction::action) == 0)
      explanation.blocked.push_back(std::move(found->blocked));
  }
  if (!finder.property_remark().empty())
    explanation.remark += (explanation.remark.empty() ? "" : "; ") + finder.property_remark();
  if (finder.has_met_limit()) {
    report.AddDoubt({trace::DoubtKind::kIncompleteReport,
                     "a hidden action has too many instances to try, so a nearer one may be missing from the report"});
  }
}

}  // namespace kelpie::refine
