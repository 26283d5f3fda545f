#include "checker/entities/regions/region_search.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

#include "checker/entities/replayer.h"
#include "checker/liveness/progress.h"
#include "checker/observe/mapping/predicate_import.h"
#include "checker/observe/state_terms.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/solver/guards.h"

namespace kelpie::entities {

using observe::ObservedStep;
using symbolic::TooComplex;

namespace {

symbolic::GuardLimits RegionLimitsOf(refine::Stepper& stepper) {
  (void)stepper.Solver();  // it adds the constants that come from the log
  symbolic::GuardLimits limits = stepper.guard_options().limits;
  limits.paths_max = std::min(limits.paths_max, RegionGraph::kRegionsMax);
  return limits;
}

void RequireProperties(refine::Stepper& stepper, const std::vector<resolve::ExprId>& invariants,
                       symbolic::UnknownStates& states) {
  if (!stepper.budget().checks_properties) return;
  states.RequireSteps(stepper.program().action_properties);
  states.Require(invariants);
}

bool IsPoint(const RegionGraph::Node* node) { return node->region.leaf_count == 0; }

}  // namespace

std::optional<Regions> FindInitialRegions(const std::shared_ptr<const program::Program>& program,
                                          refine::Stepper& stepper) try {
  if (!stepper.may_solve()) return std::nullopt;
  Regions start;
  symbolic::RegionStepper regions(program, stepper.constants(), stepper.evaluator(), RegionLimitsOf(stepper),
                                  start.strings);
  symbolic::UnknownStates& states = regions.BeginWhere(program->init);
  states.Require(program->initial_property_exprs);
  states.Require(stepper.properties().InvariantConjuncts());
  const liveness::Owed owed = stepper.progress() != nullptr ? stepper.progress()->Begin() : nullptr;
  for (symbolic::DerivedRegion& one : regions.Project(start.is_exact))
    start.parts.push_back({std::move(one.region), owed});
  return start.parts.empty() ? std::nullopt : std::optional(std::move(start));
} catch (const TooComplex&) {
  return std::nullopt;
}

std::optional<bool> AllowsActions(const std::shared_ptr<const program::Program>& program, refine::Stepper& stepper,
                                  const Regions& start, const std::vector<std::string>& actions) try {
  Regions reached = start;
  symbolic::RegionStepper regions(program, stepper.constants(), stepper.evaluator(), RegionLimitsOf(stepper),
                                  reached.strings);
  const std::vector<resolve::ExprId> invariants = stepper.properties().InvariantConjuncts();
  for (const std::string& name : actions) {
    program::ClaimPaths paths;
    eval::ClaimedAction claim;
    if (!name.empty()) {
      const program::ActionOperator* const action = program->FindClaimable(name);
      if (action == nullptr) return std::nullopt;
      paths = program::FindClaimPaths(*program, action->definition);
      claim.paths = &paths;
      claim.parameters.resize(program->spec->definition(action->definition).parameters.size());
    }
    for (const Regions::Part& from : std::exchange(reached.parts, {})) {
      symbolic::UnknownStates& states = regions.BeginAt(from.region);
      states.Take({.claim = name.empty() ? nullptr : &claim});
      RequireProperties(stepper, invariants, states);
      for (symbolic::DerivedRegion& one : regions.Project(reached.is_exact))
        reached.parts.push_back({std::move(one.region), nullptr});
      if (&name == &actions.back() && !reached.parts.empty()) return true;
      if (reached.parts.size() > RegionGraph::kRegionsMax * RegionGraph::kRegionsMax) return std::nullopt;
    }
  }
  return reached.is_exact ? std::optional(false) : std::nullopt;
} catch (const TooComplex&) {
  return std::nullopt;
}

// What the symbolic evaluator gets of one step of a line.
struct RegionSearch::PreparedStep {
  const eval::ClaimedAction* claim = nullptr;
  bool is_observation = false;
  std::vector<symbolic::PlaceFact> reads = {};
  std::vector<symbolic::PlaceFact> updates = {};
  refine::Stepper::Pinned pinned = {};
  std::vector<resolve::ExprId> formulas = {};
};

RegionSearch::RegionSearch(EntitySide& side)
    : side_(side),
      stepper_(*side.stepper()),
      invariants_(stepper_.properties().InvariantConjuncts()),
      watched_(stepper_.program().spec->variables.size()) {
  for (const program::LivenessProperty& property : stepper_.program().liveness) {
    const std::vector<bool> reads = program::VariablesRead(stepper_.program(), property.expr);
    for (std::size_t slot = 0; slot < watched_.size(); ++slot) watched_[slot] = watched_[slot] || reads[slot];
  }
}

bool RegionSearch::BeginIn(const Regions& start, const refine::HiddenTrail& hidden) try {
  graph_.Clear();
  last_.clear();
  lines_ = {};
  explained_ = 0;
  strings_ = start.strings;
  is_exact_ = start.is_exact;
  for (const Regions::Part& part : start.parts)
    std::ranges::copy(SplitByWatched(graph_.Keep({part.region, part.owed, hidden})), std::back_inserter(last_));
  if (!RegionGraph::Trim(last_)) is_exact_ = false;
  return true;
} catch (const TooComplex&) {
  return false;
}

bool RegionSearch::BeginAt(std::string_view states) {
  const refine::Frontier frontier = DecodeFrontier(states, stepper_);
  if (HasRegions(states)) return BeginIn(DecodeRegions(states, stepper_), frontier.front().hidden);
  if (!stepper_.may_solve() || frontier.size() > RegionGraph::kRegionsMax) return false;
  (void)BeginIn({});
  for (const refine::Candidate& one : frontier)
    last_.push_back(graph_.Keep({symbolic::Region::Of(one.state), one.owed, one.hidden}));
  return true;
}

RegionSearch::Layer RegionSearch::SplitByWatched(Node* node) {
  if (stepper_.progress() == nullptr || IsPoint(node)) return {node};
  auto parts = symbolic::SplitRegion(node->region, watched_, RegionGraph::kRegionsMax, strings_);
  if (!parts) throw TooComplex();
  Layer layer;
  for (symbolic::DerivedRegion& part : *parts) layer.push_back(graph_.Derive(*node, std::move(part)));
  return layer;
}

RegionSearch::PreparedStep RegionSearch::Prepare(const ObservedStep& step, bool is_observation) {
  PreparedStep prepared{.claim = step.action ? &*step.action : nullptr, .is_observation = is_observation};
  bool is_whole = step.closed_slots.empty() && !(step.terms && !step.terms->plan().late_goals.empty());
  prepared.reads = refine::KnownPlaces(step.reads, false, is_whole);
  prepared.updates = refine::KnownPlaces(step.updates, !is_observation, is_whole);
  observe::StepFormulas formulas = observe::ImportStep(step, is_observation, *editor_);
  if (!is_whole || !formulas.is_whole) throw TooComplex();
  prepared.formulas = std::move(formulas.conjuncts);
  if (step.may_stutter || (step.terms && step.terms->plan().repetition)) is_exact_ = false;
  prepared.pinned = observe::PinnedValues(step, watched_.size());
  return prepared;
}

RegionSearch::Layer RegionSearch::Successors(const Node& from, const PreparedStep& step) {
  symbolic::UnknownStates& states = regions_->BeginAt(from.region);
  states.Agree(step.reads);
  if (step.is_observation) {
    states.Agree(step.updates);
    states.Require(step.formulas);
  } else {
    states.Take({.claim = step.claim, .pinned = &step.pinned, .facts = step.updates});
    for (const resolve::ExprId formula : step.formulas) states.RequireSteps({{.action = formula}});
    RequireProperties(stepper_, invariants_, states);
  }
  Layer layer;
  for (symbolic::DerivedRegion& derived : regions_->Project(is_exact_)) {
    for (Node* const node : SplitByWatched(graph_.Derive(from, std::move(derived)))) {
      if (from.owed && !step.is_observation) {
        node->owed =
            stepper_.progress()->After(from.owed, RegionGraph::SampleOf(from, strings_),
                                       RegionGraph::SampleOf(*node, strings_), earlier_count_ + explained_ + 1);
      }
      layer.push_back(node);
    }
  }
  return layer;
}

std::vector<std::vector<RegionSearch::PreparedStep>> RegionSearch::PrepareHidden(
    const observe::Observation& observation) {
  const std::vector<refine::HiddenAction>& actions = stepper_.budget().hidden.actions;
  std::vector<std::vector<PreparedStep>> steps(actions.size());
  for (std::size_t i = 0; i < actions.size(); ++i) {
    const eval::ClaimedAction* const claim = &steps_.hidden().claims()[i];
    if (!observation.hidden) {
      steps[i].push_back({.claim = claim, .pinned = refine::Stepper::Pinned(watched_.size())});
      continue;
    }
    is_exact_ = false;  // a rule about another action may allow a step of this one, too
    for (const std::vector<ObservedStep>& branch : *observe::BranchesOf(*observation.hidden)) {
      const ObservedStep& rule = branch.front();
      if (rule.terms->plan().is_observation || (rule.action && rule.action_name != actions[i].name)) continue;
      PreparedStep& step = steps[i].emplace_back(Prepare(rule, false));
      if (step.claim == nullptr) step.claim = claim;
    }
  }
  return steps;
}

RegionSearch::Layer RegionSearch::TakeHidden(const observe::Observation& observation) {
  struct Reached {
    Node* node = nullptr;
    std::vector<std::uint32_t> taken;  // by action
    std::uint64_t depth = 0;
  };
  const refine::HiddenOptions& options = stepper_.budget().hidden;
  const std::vector<std::vector<PreparedStep>> steps = PrepareHidden(observation);
  std::vector<Reached> all;
  for (Node* const node : last_) all.push_back({node, std::vector<std::uint32_t>(steps.size())});
  const auto add = [&](Reached next) {
    const auto covers = [&](const Reached& known) {
      return std::ranges::equal(known.taken, next.taken, std::less_equal()) &&
             liveness::IsSame(known.node->owed, next.node->owed) &&
             symbolic::Contains(known.node->region, next.node->region);
    };
    if (std::ranges::any_of(all, covers)) return;
    const bool fits = next.depth <= options.steps_max && all.size() < 4 * RegionGraph::kRegionsMax;
    if (fits) all.push_back(std::move(next));
    is_exact_ = is_exact_ && fits;
  };
  Layer layer;
  while (layer.size() < all.size()) {
    const Reached from = all[layer.size()];
    layer.push_back(from.node);
    for (std::size_t action = 0; action < steps.size(); ++action) {
      if (from.taken[action] == options.actions[action].times_max) continue;
      std::vector<std::uint32_t> taken = from.taken;
      taken[action] += options.actions[action].is_unbounded() ? 0 : 1;
      for (const PreparedStep& step : steps[action]) {
        for (Node* const node : Successors(*from.node, step)) add({node, taken, from.depth + 1});
      }
    }
  }
  return layer;
}

RegionSearch::Layer RegionSearch::TakeSteps(const Layer& from, std::span<const ObservedStep> steps, bool is_branch,
                                            bool is_observation) {
  Layer layer = from;
  for (const ObservedStep& step : steps) {
    if (!step.is_disjunct) return {};
    // A goal may read the state before an earlier step.
    if (is_branch && &step != steps.data() && !step.terms->plan().goals.empty()) throw TooComplex();
    const PreparedStep prepared = Prepare(step, is_branch ? step.terms->plan().is_observation : is_observation);
    for (const Node* const node : std::exchange(layer, {})) {
      for (Node* const next : Successors(*node, prepared)) RegionGraph::Add(next, layer);
    }
    if (!RegionGraph::Trim(layer)) is_exact_ = false;
  }
  return layer;
}

RegionSearch::Layer RegionSearch::TakeLine(const observe::Observation& observation) {
  constexpr std::size_t kImportedExprsMax = 256;  // each makes the next formula slower to compile
  const std::size_t exprs_max = stepper_.program().spec->exprs.size() + kImportedExprsMax;
  if (!editor_ || editor_->program()->spec->exprs.size() > 2 * exprs_max) {
    regions_.reset();
    editor_.emplace(stepper_.program());
    regions_.emplace(editor_->program(), stepper_.constants(), stepper_.evaluator(), RegionLimitsOf(stepper_),
                     strings_);
  }
  const auto has_branches = [](const ObservedStep& step) { return observe::BranchesOf(step) != nullptr; };
  if (observation.kind == trace::EventKind::kInit || observation.steps.empty()) throw TooComplex();
  const Layer from = steps_.has_hidden_steps() ? TakeHidden(observation) : last_;
  if (std::ranges::none_of(observation.steps, has_branches))
    return TakeSteps(from, observation.steps, false, observation.kind == trace::EventKind::kObserve);
  if (observation.steps.size() > 1) throw TooComplex();
  Layer layer;
  for (const std::vector<ObservedStep>& branch : *observe::BranchesOf(observation.steps.front())) {
    for (Node* const node : TakeSteps(from, branch, true, false)) RegionGraph::Add(node, layer);
  }
  if (!RegionGraph::Trim(layer)) is_exact_ = false;
  return layer;
}

void RegionSearch::Follow(const std::string& key, std::span<const EntityLine> lines, std::uint64_t earlier_count) try {
  key_ = key;
  lines_ = lines;
  earlier_count_ = earlier_count;
  for (const EntityLine& line : lines) {
    if (side_.Map(line, key) != EntitySide::Mapped::kTaken) throw TooComplex();
    Layer next = TakeLine(side_.observation());
    if (next.empty()) return;
    for (Node* const node : next) node->ends_line = true;
    last_ = std::move(next);
    ++explained_;
  }
} catch (const TooComplex&) {
  is_exact_ = false;
}

refine::Frontier RegionSearch::Starts() try {
  refine::Frontier starts;
  for (const Node* const node : last_) starts.push_back(RegionGraph::FindPath(*node, !is_exact_, strings_).start);
  refine::MergeEqual(starts);
  return starts;
} catch (const TooComplex&) {
  is_exact_ = false;
  return {};
}

refine::Frontier RegionSearch::Ends() try {
  refine::Frontier ends;
  for (const Node* const node : last_)
    ends.push_back({.state = RegionGraph::SampleOf(*node, strings_), .owed = node->owed});
  return ends;
} catch (const TooComplex&) {
  is_exact_ = false;
  return {};
}

std::optional<RegionSearch::Layer> RegionSearch::ListLast() {
  const std::vector<bool> all(watched_.size(), true);
  Layer points;
  for (const Node* const node : last_) {
    auto parts = symbolic::SplitRegion(node->region, all, RegionGraph::kRegionsMax, strings_);
    if (!parts || points.size() + parts->size() > RegionGraph::kRegionsMax) return std::nullopt;
    for (symbolic::DerivedRegion& part : *parts) points.push_back(graph_.Derive(*node, std::move(part)));
  }
  return points;
}

bool RegionSearch::Walk(const std::vector<RegionGraph::Path>& paths, refine::Frontier& ends, Confirmed& confirmed) {
  std::vector<refine::Frontier> walked;
  walked.reserve(paths.size());
  for (const RegionGraph::Path& path : paths) walked.push_back({path.start});
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    (void)side_.Map(lines_[i], key_);
    observe::Observation& observation = side_.observation();
    confirmed.actions.push_back(ClaimedActions(observation));
    std::vector<observe::Fact>& updates = observation.steps.back().updates;
    const std::size_t logged_count = updates.size();
    for (std::size_t j = 0; j < paths.size(); ++j) {
      const eval::State& after = paths[j].after_lines[i];
      for (std::uint32_t slot = 0; slot < after.size(); ++slot)
        updates.push_back({{slot, {}}, trace::UpdateOp::kSet, observe::Pattern::Exact(after[slot])});
      steps_.Advance(walked[j], observation, side_.Where(lines_[i], earlier_count_ + i + 1));
      steps_.Reset();
      updates.resize(logged_count);
      if (walked[j].empty()) return false;
    }
  }
  for (refine::Frontier& one : walked) std::ranges::move(one, std::back_inserter(ends));
  refine::MergeEqual(ends);
  return true;
}

std::optional<RegionSearch::Confirmed> RegionSearch::Confirm(bool wants_all_states) try {
  std::optional<Layer> points;
  if (std::ranges::all_of(last_, IsPoint)) points = last_;
  if (!points && wants_all_states) points = ListLast();
  Layer shown;
  std::vector<RegionGraph::Path> paths;
  for (Node* const node : points ? *points : last_) {
    const auto owes_the_same = [&](const Node* other) { return liveness::IsSame(other->owed, node->owed); };
    if (!points && std::ranges::any_of(shown, owes_the_same)) continue;
    shown.push_back(node);
    paths.push_back(RegionGraph::FindPath(*node, true, strings_));
  }
  Confirmed confirmed{.is_exact = is_exact_ && (points || wants_all_states)};
  refine::Frontier ends;
  if (!Walk(paths, ends, confirmed)) throw TooComplex();
  if (!points && wants_all_states) {
    Regions regions;
    for (const Node* const node : last_) {
      regions.parts.push_back({node->region, node->owed});
      if (symbolic::HasUnknownString(node->region.state)) regions.strings = strings_;
    }
    confirmed.states = EncodeRegions(regions, stepper_);
  }
  confirmed.states += EncodeFrontier(ends, stepper_);
  return confirmed;
} catch (const TooComplex&) {
  is_exact_ = false;
  return std::nullopt;
}

}  // namespace kelpie::entities
