#include "checker/entities/entity_checker.h"

#include <algorithm>
#include <limits>
#include <unordered_map>
#include <utility>

#include "checker/base/assert.h"
#include "checker/entities/failed_entities.h"
#include "checker/entities/storage/state_codec.h"
#include "checker/entities/time/late_lines.h"
#include "checker/liveness/progress.h"
#include "checker/value/value_order.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::entities {

using liveness::LivenessStatus;
using liveness::PropertyProgress;
using refine::Verdict;

namespace {

// Of infinitely many successors the fast path follows a few. A replay finds others if these fail.
CheckOptions WithFewWitnesses(CheckOptions options) {
  options.guards.limits.witnesses_max = std::min<std::uint64_t>(options.guards.limits.witnesses_max, 2);
  return options;
}

// A trail that skips steps would lose their actions.
CheckOptions WithWholeTrails(CheckOptions options) {
  options.budget.hidden.listed_max = std::numeric_limits<decltype(options.budget.hidden.listed_max)>::max();
  return options;
}

// Only the fast path counts actions, so a replay's candidate takes the correction of the one with the same state.
void CopyCorrections(const refine::Frontier& followed, refine::Frontier& replayed) {
  std::unordered_map<std::uint64_t, const refine::Candidate*> by_hash;
  for (const refine::Candidate& one : followed) {
    if (one.pending) by_hash.emplace(eval::HashState(one.state), &one);
  }
  for (refine::Candidate& one : replayed) {
    const auto same = by_hash.empty() ? by_hash.end() : by_hash.find(eval::HashState(one.state));
    const bool is_same = same != by_hash.end() && eval::SameState(same->second->state, one.state);
    one.pending = is_same ? same->second->pending : nullptr;
  }
}

}  // namespace

EntityChecker::EntityChecker(const Setup& setup, Tally& tally)
    : setup_(setup),
      tally_(tally),
      side_(setup, WithWholeTrails(WithFewWitnesses(setup.options))),
      coverage_(side_.spec().loaded.program, side_.spec().constants, side_.stepper()->evaluator()) {
  EntityStarts starts(side_);
  if (const refine::Frontier* const listed = starts.ListInit()) init_ = *listed;
  side_.mapping().SkipLogInit();
}

Replayer& EntityChecker::replayer() {
  if (!replayer_)
    replayer_ = std::make_unique<Replayer>(setup_, WithWholeTrails(driver::ForVerdictOnly(setup_.options)));
  replayer_->side().stepper()->WatchPremises(vacuity_.untested());
  return *replayer_;
}

Entity EntityChecker::Unborn() {
  if (!init_) return {.is_exact = false};
  return {.frontier = *init_};
}

void EntityChecker::Take(const EntityLine& line, Entity& entity, bool is_counted) {
  AppendLine(line, entity.kept.lines);
  ++entity.kept_count;
  entity.is_done = false;
  entity.is_counted = is_counted;
  if (HasRegions(entity.kept.origin.states)) entity.is_exact = false;
  if (mapped_ == Mapped::kError) return entity.frontier.clear();
  const observe::Observation& observation = side_.observation();
  for (const observe::ObservedStep& step : observation.steps) vacuity_.NoteStep(step);
  if (entity.frontier.empty()) return;
  steps_.Advance(entity.frontier, observation, side_.Where(line, entity.kept.earlier_count + entity.kept_count),
                 is_counted ? &coverage_ : nullptr);
  if (steps_.incomplete() != nullptr || steps_.error()) {
    entity.is_exact = false;
    steps_.Reset();
  }
  if (entity.frontier.empty()) return;
  entity.counted = entity.kept_count;
  tally_.frontier_max = std::max<std::uint64_t>(tally_.frontier_max, entity.frontier.size());
  if (steps_.has_hidden_steps()) FoldHidden(entity);
  entity.is_done = IsDone(side_, entity.frontier);
}

void EntityChecker::FoldHidden(Entity& entity) {
  const auto is_new = [](const refine::HiddenStep* step) { return step != nullptr && !step->from.empty(); };
  // The tracker has counted those of the first candidate.
  for (const auto* step = entity.frontier.front().hidden.get(); entity.is_counted && is_new(step);
       step = step->earlier.get())
    Cover(step->action, -std::uint64_t{1});
  for (refine::Candidate& candidate : entity.frontier) {
    if (is_new(candidate.hidden.get()))
      candidate.hidden = TrailOf(CountsOf(candidate.hidden), candidate.hidden->before);
  }
  RecountHidden(entity);
}

void EntityChecker::RecountHidden(Entity& entity) {
  if (!entity.is_counted) return;
  HiddenCounts counts = CountsOf(refine::BestCandidate(entity.frontier)->hidden);
  if (counts == entity.counted_hidden) return;
  for (const auto& [action, count] : entity.counted_hidden) {
    tally_.hidden_count -= count;
    Cover(action, -count);
  }
  for (const auto& [action, count] : counts) {
    tally_.hidden_count += count;
    Cover(action, count);
  }
  entity.counted_hidden = std::move(counts);
}

// A trail does not say which action of a group was taken, so there the tracker's count stands.
void EntityChecker::Cover(const std::string& hidden_action, std::uint64_t count) {
  const program::Program& program = stepper().program();
  const program::ActionOperator* const action = program.FindClaimable(hidden_action);
  if (action != nullptr && action->is_leaf) tally_.coverage[program.spec->definition(action->definition).name] += count;
}

// An entity for which EntityDone has no value stays open, which hides nothing.
bool EntityChecker::IsDone(EntitySide& side, const refine::Frontier& frontier) {
  observe::MappedEntities& declarations = side.declarations();
  liveness::Progress* const progress = stepper().progress();
  const auto is_met = [](const PropertyProgress& one) { return one.status == LivenessStatus::kSatisfied; };
  return declarations.has_done() && std::ranges::all_of(frontier, [&](const refine::Candidate& candidate) {
           const std::optional<bool> known = done_.Find(candidate.state);
           const eval::Result<bool> holds = known ? eval::Result<bool>(*known) : declarations.IsDone(candidate.state);
           if (!known && holds.ok()) done_.Add(candidate.state, holds.value());
           if (!holds.ok() && tally_.doubts.empty())
             tally_.doubts.emplace_back(trace::DoubtKind::kBranchError, "EntityDone: " + holds.error().message);
           return holds.ok() && holds.value() &&
                  (progress == nullptr ||
                   std::ranges::all_of(progress->Tell(candidate.owed, candidate.state, true), is_met));
         });
}

void EntityChecker::AllowEntityStart(const std::string& key, const EntityLine& line, Entity& entity) {
  if (!side_.declarations().has_start() || mapped_ == Mapped::kError) return;
  if (AllowsStartAt(side_, line) && MayHaveBegun(key, line)) entity.other = Origin{.kind = Origin::Kind::kEntityStart};
}

void EntityChecker::AllowLateStart(const std::string& key, const EntityLine& line, Entity& entity) {
  const bool is_at_start =
      entity.kept.earlier_count == 0 && entity.kept.origin.loss == Loss::kNone && !entity.is_assumed;
  const bool has_other_start = entity.other && entity.other->kind != Origin::Kind::kLateStart;
  if (!side_.declarations().has_start() || !is_at_start || has_other_start) return;
  const std::vector<EntityLine> lines = DecodeLines(entity.kept.lines);
  const EntityLine* const first = FindLateStart(setup_.order, lines);
  if (first == nullptr || first->position.index != line.position.index) return;
  entity.other.reset();
  AllowEntityStart(key, line, entity);
  if (entity.other) entity.other->kind = Origin::Kind::kLateStart;
}

bool EntityChecker::MayHaveBegun(const std::string& key, const EntityLine& line) {
  const std::string& action = ClaimedAction(side_.observation());
  auto known = may_have_begun_.find(action);
  if (known == may_have_begun_.end())
    known = may_have_begun_.emplace(action, replayer().MayHaveBegun(key, line, action)).first;
  return known->second;
}

bool EntityChecker::IsBeginning(const std::string& key, const EntityLine& line) {
  if (mapped_ != Mapped::kTaken) return false;
  const std::string& action = ClaimedAction(side_.observation());
  if (action.empty()) return false;
  auto known = sets_all_.find(action);
  if (known == sets_all_.end()) known = sets_all_.emplace(action, SetsAllVariables(stepper().program(), action)).first;
  return known->second || (side_.declarations().has_start() && !MayHaveBegun(key, line));
}

observe::LineKeys EntityChecker::KeysOf(const EntityLine& line) {
  const refine::EventReference& where = side_.Where(line, 0);
  observe::LineKeys keys;
  if (side_.mapping().ReadKeys(line.event, {where.file, where.line}, keys)) keys.Clear();
  mapped_ = Mapped::kIgnored;
  return keys;
}

bool EntityChecker::HasViolatedProperty(const Entity& entity) {
  return !entity.is_done && !entity.frontier.empty() && ViolatesLiveness(entity.frontier, stepper(), false);
}

bool EntityChecker::KeepsViolatingLine(const Entity& entity) {
  return stepper().progress() != nullptr && entity.earlier && entity.kept.origin.kind == Origin::Kind::kStates &&
         HasViolatedProperty({.frontier = DecodeFrontier(entity.kept.origin.states, stepper())});
}

Replay EntityChecker::ReplayFrom(const Origin& origin, const Entity& entity, Replay replay) {
  replay.segment = {origin, entity.kept.earlier_count, entity.kept.lines};
  const bool is_other = &origin != &entity.kept.origin;
  replay.is_assumed = entity.is_assumed || is_other;
  if (!is_other && !KeepsViolatingLine(entity)) replay.earlier = entity.earlier;
  return replay;
}

// All lines have decided the verdict. Those of `earlier` only give its place. If they alone have another cause, as when
// a later line violates a second property, the failure stays as all lines have shown it.
void EntityChecker::MoveToViolatingLine(const Entity& entity, Failure& failure) {
  if (!entity.earlier || !KeepsViolatingLine(entity)) return;
  Replay replay{
      .key = failure.replay.key, .segment = *entity.earlier, .is_assumed = entity.is_assumed, .is_at_end = true};
  Failure earlier = replayer().Search(std::move(replay), {setup_.order.is_open()}).failure;
  earlier.tested = failure.tested;
  if (earlier.verdict == failure.verdict && earlier.cause == failure.cause) failure = std::move(earlier);
}

Replayer::Outcome EntityChecker::Search(Replay replay, const Entity& entity, const Origin& origin) {
  return replayer().Search(ReplayFrom(origin, entity, std::move(replay)), {entity.has_concurrent_lines});
}

std::optional<Replayer::Outcome> EntityChecker::FindAllStates(const std::string& key, const Entity& entity,
                                                              const Origin& origin, Cost cost) {
  if (cost == Cost::kNothing && !replayer().IsListed(origin)) return std::nullopt;
  const bool may_solve = cost == Cost::kSolver;
  const Replayer::Request request{entity.has_concurrent_lines, may_solve || &origin != &entity.kept.origin, may_solve};
  Replay replay = ReplayFrom(origin, entity, {.key = key});
  if (cost == Cost::kNothing) return replayer().Search(std::move(replay), request);
  return replayer().FindAllStates(std::move(replay), request);
}

void EntityChecker::Adopt(const Replayer::Outcome& outcome, Entity& entity) {
  const refine::Frontier followed = std::exchange(entity.frontier, DecodeFrontier(outcome.states, stepper()));
  CopyCorrections(followed, entity.frontier);
  if (entity.is_counted) coverage_.CountFirst(entity.frontier);
  // Equal stamps do not contradict the order of the file, so they are a doubt only if another order adds a state.
  if (setup_.order.is_guessed && entity.has_concurrent_lines && entity.frontier.size() > followed.size()) {
    const std::vector<EntityLine> lines = DecodeLines(entity.kept.lines);
    if (const EntityLine* const tie = FindFirstTie(setup_.order, lines)) tally_.ties.Note(tie->position);
  }
  KELPIE_ASSERT(!entity.frontier.empty(), "lines that conform lead to a state");
  entity.is_exact = outcome.is_exact && !HasRegions(outcome.states);
  RecountHidden(entity);
  for (; entity.counted < outcome.actions.size(); ++entity.counted) {
    if (entity.is_counted) tally_.Cover(outcome.actions[entity.counted]);
  }
  if (!outcome.actions.empty()) entity.is_done = IsDone(replayer().side(), entity.frontier);
}

std::optional<Failure> EntityChecker::Decide(Replay replay, Entity& entity) {
  // If the fast path has lost no state, a replay from the first origin could only explain its rejection.
  const bool is_refuted = entity.frontier.empty() && entity.is_exact && entity.kept.origin.loss == Loss::kNone;
  std::optional<Replayer::Outcome> early;
  if (is_refuted && entity.other) early = Search(replay, entity, *entity.other);
  Replayer::Outcome first =
      early && early->conforms() ? Replayer::Outcome() : Search(replay, entity, entity.kept.origin);
  if (!first.conforms() && entity.other) {
    Replayer::Outcome second = early ? std::move(*early) : Search(std::move(replay), entity, *entity.other);
    const bool is_weaker =
        second.failure.verdict != Verdict::kViolates || second.failure.line_count > first.failure.line_count;
    // A line that Init rejects at once says more about the states of EntityStart.
    const bool is_first_line = first.failure.line_count == 1 && entity.other->is_entity_start();
    if (second.conforms()) {
      // The first origin stays in reserve unless it is refuted for good. A concurrent line may yet help it.
      const bool is_open = first.failure.verdict == Verdict::kViolates
                               ? setup_.order.are_nodes_concurrent
                               : first.failure.verdict == Verdict::kInconclusive;
      std::swap(entity.kept.origin, *entity.other);
      if (!is_open) entity.other.reset();
      entity.earlier.reset();
      tally_.counts.assumed += std::exchange(entity.is_assumed, true) ? 0 : 1;
    }
    if (second.conforms() ||
        (second.has_start && first.failure.verdict == Verdict::kViolates && (is_weaker || is_first_line)))
      first = std::move(second);
  }
  if (!first.conforms()) return std::move(first.failure);
  Adopt(first, entity);
  return std::nullopt;
}

bool EntityChecker::AdvanceOther(const std::string& key, Entity& entity, Cost cost) {
  const std::optional<Replayer::Outcome> outcome = FindAllStates(key, entity, *entity.other, cost);
  const bool is_refuted = outcome && outcome->failure.verdict == Verdict::kViolates;
  const bool is_exact = is_refuted || (outcome && outcome->conforms() && outcome->is_exact);
  if (!is_exact && cost == Cost::kNothing) return false;
  const Loss loss = is_exact ? entity.other->loss : Loss::kDroppedLines;
  entity.other.reset();
  if (outcome && outcome->conforms()) {
    refine::Frontier both = entity.frontier;
    for (refine::Candidate& one : DecodeFrontier(outcome->states, stepper())) both.push_back(std::move(one));
    refine::MergeEqual(both);
    if (both.size() > entity.frontier.size() || HasRegions(outcome->states))
      entity.other = {Origin::Kind::kStates, loss, outcome->states};
  }
  if (!entity.other && !is_refuted && loss != Loss::kNone) entity.kept.origin.loss = loss;
  return true;
}

void EntityChecker::CountTested(const refine::InvariantSet& tested) {
  vacuity_.NoteTested(tested);
  stepper().WatchPremises(vacuity_.untested());
}

void EntityChecker::CountTested(const refine::Frontier& ends) {
  if (has_untested() && !ends.empty()) CountTested(stepper().TestedBy(*refine::BestCandidate(ends)));
}

// Entities in the same states then have the same bytes.
void EntityChecker::DropCommonCoverage(Entity& entity) {
  refine::InvariantSet common = vacuity_.untested();
  for (refine::Candidate& candidate : entity.frontier) {
    candidate.tested = stepper().TestedBy(candidate);
    common &= candidate.tested;
  }
  // A line may yet refute all candidates in favor of `other`, whose trails count from the same point.
  if (!entity.other) {
    DropCommonSteps(entity.frontier, entity.counted_hidden);
    CountTested(common);
  }
  for (refine::Candidate& candidate : entity.frontier) candidate.tested &= vacuity_.untested();
}

bool EntityChecker::DropLines(const std::string& key, Entity& entity, Cost cost) {
  if (entity.kept_count == 0) return true;
  std::string regions;
  bool is_exact = entity.is_exact;
  if (!is_exact) {
    const std::optional<Replayer::Outcome> outcome = FindAllStates(key, entity, entity.kept.origin, cost);
    if (outcome && outcome->conforms()) {
      Adopt(*outcome, entity);
      is_exact = outcome->is_exact;
      regions = RegionBytesOf(outcome->states);
    }
    if (!is_exact && cost == Cost::kNothing) return false;
  }
  if (entity.other && !AdvanceOther(key, entity, cost)) return false;
  DropCommonCoverage(entity);
  const Loss lost = entity.has_concurrent_lines ? Loss::kOrders : Loss::kDroppedLines;
  const Loss loss = is_exact || entity.kept.origin.loss != Loss::kNone ? entity.kept.origin.loss : lost;
  Segment next{{Origin::Kind::kStates, loss, regions + EncodeFrontier(entity.frontier, stepper(), !entity.is_done)},
               entity.kept.earlier_count + entity.kept_count};
  const bool has_violated = HasViolatedProperty(entity);
  if (!has_violated || !KeepsViolatingLine(entity)) entity.earlier = std::move(entity.kept);
  if (!has_violated && entity.has_concurrent_lines) entity.earlier.reset();
  entity.kept = std::move(next);
  entity.kept_count = entity.counted = 0;
  entity.is_exact = regions.empty();
  entity.has_concurrent_lines = false;
  return true;
}

bool EntityChecker::DropPassedLines(const std::string& key, std::int64_t now_ns, Entity& entity) {
  const std::optional<SplitLines> split =
      SplitAtTime(setup_.order, DecodeLines(entity.kept.lines), now_ns, setup_.entities.kept_lines);
  if (!split) return false;
  Entity rest = entity;
  const auto await_replay = [&](const std::vector<EntityLine>& lines, std::uint32_t counted) {
    rest.kept.lines = EncodeLines(lines);
    rest.kept_count = static_cast<std::uint32_t>(lines.size());
    rest.counted = std::min(counted, rest.kept_count);
    rest.frontier.clear();
    rest.is_exact = rest.is_done = false;
    rest.has_concurrent_lines = true;
  };
  await_replay(split->passed, entity.counted);
  const std::uint32_t later_counted = entity.counted - rest.counted;
  if (Resolve(key, rest)) return false;
  DropLines(key, rest, Cost::kSolver);
  for (const EntityLine& line : split->passed) setup_.order.Note(line, rest.dropped);
  if (split->are_concurrent) rest.kept.origin.Lose(Loss::kOrders);
  if (!split->recent.empty()) await_replay(split->recent, later_counted);
  entity = std::move(rest);
  return true;
}

std::optional<Failure> EntityChecker::Finish(const std::string& key, Entity& entity, const LinePosition& last,
                                             bool is_closed) {
  liveness::Progress* const progress = stepper().progress();
  std::vector<PropertyProgress> best;
  if (ViolatesLiveness(entity.frontier, stepper(), is_closed)) {
    std::optional<Failure> failure = Decide({.key = key, .is_at_end = true, .is_closed = is_closed}, entity);
    if (failure) MoveToViolatingLine(entity, *failure);
    if (failure && failure->position.index == 0) failure->position = last;
    if (failure) return failure;
  }
  CountTested(entity.frontier);
  const auto is_open = [](const PropertyProgress& one) {
    return !one.owed.empty() || one.status > LivenessStatus::kPending;
  };
  for (const refine::Candidate& candidate : entity.frontier) {
    if (progress == nullptr) break;
    std::vector<PropertyProgress> found = progress->Tell(candidate.owed, candidate.state, is_closed);
    if (best.empty() || std::ranges::count_if(found, is_open) < std::ranges::count_if(best, is_open))
      best = std::move(found);
  }
  // Hidden steps or another order may meet the obligations, and only a replay that knows of the end looks for those.
  const bool has_others = !entity.is_exact || entity.has_concurrent_lines || !stepper().budget().hidden.actions.empty();
  if (!is_closed && has_others && std::ranges::any_of(best, is_open) &&
      !trace::IsAccepted(setup_.options.accepted_doubts, trace::DoubtCode(trace::DoubtKind::kOpenObligation)) &&
      Search({.key = key, .is_at_end = true, .is_closed = true}, entity, entity.kept.origin).conforms()) {
    for (PropertyProgress& property : best) property.owed.clear();
  }
  tally_.counts.open += entity.is_done ? 0 : 1;
  for (PropertyProgress& property : best) {
    // The replay has found hidden steps at the end that fulfil it.
    if (property.status == LivenessStatus::kViolated) property = {.name = property.name, .status = {}};
    tally_.NoteLiveness(property.name, property.status);
    if (property.status != LivenessStatus::kUndecided) continue;
    tally_ += {.doubts = {{trace::DoubtKind::kUndecidedProperty,
                           "the property " + property.name + " was not decided: " + property.reason}}};
  }
  if (const auto open = std::ranges::find_if(best, is_open); open != best.end()) {
    ++tally_.counts.pending;
    tally_.AddPending({key, open->name, setup_.files->NameOf(last.file), last.line, last.index});
  }
  return std::nullopt;
}

Failure EntityChecker::Describe(const std::string& key, const Entity& entity, bool is_closed) {
  return Search({.key = key, .is_at_end = true, .is_closed = is_closed}, entity, entity.kept.origin).failure;
}

Failure EntityChecker::RejectKeyless(const EntityLine& line) {
  Replay replay{.lacks_key = mapped_ == Mapped::kTaken};
  AppendLine(line, replay.segment.lines);
  Failure failure = replayer().Search(std::move(replay), {}).failure;
  KELPIE_ASSERT(failure.verdict != Verdict::kConforms, "the replay of a line repeats its error");
  return failure;
}

void EntityChecker::AddCounts(Tally& tally) {
  refine::Checkpoint vacuity;
  vacuity_.Save(vacuity);
  const driver::EventMapper& mapper = *side_.spec().mapper;
  tally += {.coverage = coverage_.CountsOf(nullptr),
            .antecedents_met = {vacuity.are_antecedents_met.begin(), vacuity.are_antecedents_met.end()},
            .basis = std::move(vacuity.basis),
            .rules_taken = side_.mapping().taken(),
            .ignored = side_.mapping().ignored(),
            .audit = side_.mapping().audit().Save(),
            .doubts = mapper.Doubts(),
            .has_observed = vacuity.has_observed,
            .unknown = side_.mapping().unknown_kinds()};
}

void EntityChecker::ReportConditions(refine::CheckResult& result) { coverage_.Report(nullptr, result); }

}  // namespace kelpie::entities
