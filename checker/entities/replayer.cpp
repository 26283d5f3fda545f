#include "checker/entities/replayer.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "checker/base/assert.h"
#include "checker/driver/log/mapped_lines.h"
#include "checker/entities/entity_orders.h"
#include "checker/entities/storage/state_codec.h"
#include "checker/entities/time/late_lines.h"
#include "checker/liveness/progress.h"
#include "checker/observe/mapping/predicate_import.h"
#include "checker/observe/state_terms.h"
#include "checker/refine/verdict_builder.h"
#include "checker/report/entity_causes.h"
#include "checker/stored/former_titles.h"
#include "checker/symbolic/solver_reuse.h"

namespace kelpie::entities {

namespace {

std::optional<refine::LimitReached> LimitOf(Loss loss) {
  switch (loss) {
    case Loss::kNone: break;
    case Loss::kDroppedLines:
      return {{"entity-lines", 0, "--entity KEY, which keeps all its lines",
               "earlier lines of the entity were dropped while only some of its states were known; give the variables "
               "small sets in EntityStart, or let it read `event`"}};
    case Loss::kOrders:
      return {{"entity-orders", 0,
               "clock_error |-> 0 in LogFields, which sorts a file, finer time stamps, or small sets in EntityStart",
               "not all orders of the entity's concurrent lines were tried"}};
    case Loss::kLateLine:
      return {{"entity-late-line", 0,
               "clock_error |-> 0 in LogFields, which sorts a file, or --entity KEY, which keeps all its lines",
               "a line may be concurrent with one that was not read, or no longer kept"}};
    case Loss::kEarlyLine:
      return {{"entity-late-line", 0,
               "a mapping without Entities, or clock_error |-> 0 in LogFields and time stamps that order the two lines",
               "a line of this key may precede an AllEntities line that was read while the key was unknown"}};
    case Loss::kForgotten:
      return {
          {"max-entities", 0, "--max-entities", "this key may have been used before, and its states were forgotten"}};
  }
  return std::nullopt;
}

const EntityLine& StartLineOf(const LineOrder& order, const Origin& origin, const std::vector<EntityLine>& lines) {
  const bool is_late = origin.kind == Origin::Kind::kLateStart;
  const EntityLine* const first = is_late ? FindLateStart(order, lines) : FindFirstRead(lines);
  KELPIE_ASSERT(first != nullptr, "an entity is assumed to start at a line");
  return *first;
}

// Whether the solver finds a behavior for the lines if there is one, whichever sample it begins with.
bool IsLeftToSolver(EntitySide& side, refine::Stepper& stepper, const std::string& key,
                    const std::vector<EntityLine>& lines) {
  if (stepper.progress() != nullptr || !stepper.budget().hidden.actions.empty()) return false;
  std::optional<program::ExprEditor> editor;
  const auto is_plain = [&](const observe::ObservedStep& step) {
    if (!step.terms) return !step.may_stutter;
    if (!editor) editor.emplace(stepper.program());
    const bool is_observation = side.observation().kind == trace::EventKind::kObserve;
    return !step.may_stutter && observe::ImportStep(step, is_observation, *editor).is_whole;
  };
  return std::ranges::all_of(lines, [&](const EntityLine& line) {
    return side.Map(line, key) == EntitySide::Mapped::kTaken && std::ranges::all_of(side.observation().steps, is_plain);
  });
}

// The title of a cause names the first false guard of the first explanation. That must be the one whose hidden steps
// have made the most guards true.
void PreferFurthestGuard(std::vector<refine::Explanation>& explanations) {
  if (explanations.empty() || explanations.front().check != refine::Check::kGuard) return;
  const auto progress = [](const refine::Explanation& one) -> std::ptrdiff_t {
    const eval::ConjunctValue* const first = eval::FirstFalseOf(one.conjuncts);
    return one.check != refine::Check::kGuard || first == nullptr ? -1 : first - one.conjuncts.data();
  };
  const auto furthest = std::ranges::max_element(explanations, {}, progress);
  if (furthest == explanations.begin()) return;
  std::swap(furthest->blocked, explanations.front().blocked);
  std::rotate(explanations.begin(), furthest, std::next(furthest));
}

void AppendClaimedActions(const std::vector<observe::ObservedStep>& steps, std::string& actions) {
  for (const observe::ObservedStep& step : steps) {
    const observe::StateTerms::Branches* const branches = observe::BranchesOf(step);
    if (branches != nullptr && branches->size() == 1) {
      AppendClaimedActions(branches->front(), actions);
    } else if (step.action && !step.may_stutter) {
      actions.append(actions.empty() ? "" : " ").append(step.action_name);
    }
  }
}

}  // namespace

bool ViolatesLiveness(const refine::Frontier& frontier, refine::Stepper& stepper, bool is_closed) {
  const auto violates = [&](const refine::Candidate& candidate) {
    return std::ranges::count(stepper.progress()->Tell(candidate.owed, candidate.state, is_closed),
                              liveness::LivenessStatus::kViolated, &liveness::PropertyProgress::status) > 0;
  };
  return stepper.progress() != nullptr && std::ranges::all_of(frontier, violates);
}

const std::string& ClaimedAction(const observe::Observation& observation) {
  static const std::string kNoAction;
  const bool is_plain =
      observation.steps.size() == 1 && observation.steps.front().action && !observation.steps.front().may_stutter;
  return is_plain ? observation.steps.front().action_name : kNoAction;
}

std::string ClaimedActions(const observe::Observation& observation) {
  std::string actions;
  AppendClaimedActions(observation.steps, actions);
  return actions;
}

bool Replayer::MayHaveBegun(const std::string& key, const EntityLine& first, const std::string& action) {
  (void)side_.Map(first, key);
  side_.ReadAsStart(first);
  return action.empty() || starts_.MayFollowAStep(action);
}

bool Replayer::IsListed(const Origin& origin) {
  if (!origin.is_entity_start()) return !HasRegions(origin.states);
  return !side_.declarations().do_starts_vary() && starts_.FindRegions() == nullptr && starts_.FindAssumed().listed;
}

eval::Status Replayer::ReadStartLine(const Replay& replay, const std::vector<EntityLine>& lines) {
  const EntityLine& first = StartLineOf(side_.setup().order, replay.segment.origin, lines);
  (void)side_.Map(first, replay.key);
  side_.ReadAsStart(first);
  const eval::Result<bool> is_allowed = side_.declarations().AllowsStartAtLine();
  return is_allowed.ok() ? std::nullopt : eval::Status(is_allowed.error());
}

bool Replayer::FollowRegions(const Replay& replay, const std::vector<EntityLine>& lines, bool from_any) {
  const Origin& origin = replay.segment.origin;
  bool has_begun = false;
  if (origin.is_entity_start()) {
    if (ReadStartLine(replay, lines)) return false;
    // From a list of states, all orders of the lines can be searched.
    if (origin.kind == Origin::Kind::kLateStart && starts_.FindAssumed().listed) return false;
    const Regions* const start = starts_.FindRegions();
    has_begun = start != nullptr && regions_.BeginIn(*start);
  } else if (origin.kind == Origin::Kind::kStates) {
    has_begun = (from_any || HasRegions(origin.states)) && regions_.BeginAt(origin.states);
  } else if (from_any && starts_.ListInit() != nullptr) {
    has_begun = regions_.BeginAt(EncodeFrontier(*starts_.ListInit(), *side_.stepper()));
  } else if (from_any && !side_.mapping().start()) {
    const std::optional<Regions> start = FindInitialRegions(side_.stepper()->shared_program(), *side_.stepper());
    has_begun = start && regions_.BeginIn(*start);
  }
  if (has_begun) regions_.Follow(replay.key, lines, replay.segment.earlier_count);
  return has_begun;
}

std::optional<Replayer::Outcome> Replayer::Confirm(const std::vector<EntityLine>& lines, const Request& request) {
  if (regions_.explained() < lines.size()) return std::nullopt;
  std::optional<RegionSearch::Confirmed> confirmed = regions_.Confirm(request.wants_all_states);
  if (!confirmed) return std::nullopt;
  return Outcome{.failure = {.verdict = refine::Verdict::kConforms},
                 .states = std::move(confirmed->states),
                 .is_exact = confirmed->is_exact && !request.has_concurrent_lines,
                 .actions = std::move(confirmed->actions)};
}

std::optional<Replayer::Outcome> Replayer::Summarize(const Replay& replay, const std::vector<EntityLine>& lines,
                                                     bool has_concurrent_lines, bool from_any) {
  if (!FollowRegions(replay, lines, from_any)) return std::nullopt;
  if (regions_.explained() == lines.size()) return Confirm(lines, {has_concurrent_lines, true});
  if (!regions_.is_exact() || has_concurrent_lines || replay.segment.origin.loss != Loss::kNone) return std::nullopt;
  return Outcome{.failure = {.verdict = refine::Verdict::kViolates}, .is_exact = true};
}

std::optional<Replay> Replayer::WithLateStart(const Replay& replay) {
  if (replay.segment.origin.kind != Origin::Kind::kEntityStart) return std::nullopt;
  const std::vector<EntityLine> lines = DecodeLines(replay.segment.lines);
  const EntityLine* const first = FindLateStart(side_.setup().order, lines);
  if (first == nullptr || side_.Map(*first, replay.key) != EntitySide::Mapped::kTaken) return std::nullopt;
  const std::string action = ClaimedAction(side_.observation());
  if (!AllowsStartAt(side_, *first) || !MayHaveBegun(replay.key, *first, action)) return std::nullopt;
  Replay late = replay;
  late.segment.origin.kind = Origin::Kind::kLateStart;
  return late;
}

std::optional<Replay> Replayer::InStampOrder(Replay replay) {
  const Origin& origin = replay.segment.origin;
  std::vector<EntityLine> lines = DecodeLines(replay.segment.lines);
  std::optional<std::int64_t> first_time;
  if (origin.is_entity_start()) {
    const bool begins_at_other_line =
        origin.kind == Origin::Kind::kEntityStart && FindLateStart(side_.setup().order, lines) != nullptr;
    if (begins_at_other_line || ReadStartLine(replay, lines) || starts_.FindAssumed().listed) return std::nullopt;
    first_time = OwnTimeOf(side_, StartLineOf(side_.setup().order, origin, lines));
  } else {
    if (!HasRegions(origin.states)) return std::nullopt;
    first_time = ClockOf(side_, DecodeFrontier(origin.states, *side_.stepper()));
  }
  SortConcurrentLines(side_.setup().order, lines);
  AddTicksOfLateLines(side_, replay.key, first_time, lines);
  replay.segment.lines = EncodeLines(lines);
  return replay;
}

Replayer::Outcome Replayer::Join(Outcome one, Outcome other) {
  const auto rank = [](const Outcome& outcome) {
    const Failure& failure = outcome.failure;
    return std::tuple(outcome.conforms(), failure.verdict != refine::Verdict::kViolates, failure.line_count);
  };
  if (rank(other) > rank(one)) std::swap(one, other);
  if (!one.conforms() || other.failure.verdict == refine::Verdict::kViolates) return one;
  const bool are_listed = other.conforms() && !HasRegions(one.states) && !HasRegions(other.states);
  one.is_exact = one.is_exact && other.is_exact && are_listed;
  if (!are_listed) return one;
  refine::Stepper& stepper = *side_.stepper();
  refine::Frontier both = DecodeFrontier(one.states, stepper);
  std::ranges::move(DecodeFrontier(other.states, stepper), std::back_inserter(both));
  refine::MergeEqual(both);
  one.states = EncodeFrontier(both, stepper);
  return one;
}

std::optional<Replayer::Outcome> Replayer::TryStarts(Replay replay, bool has_concurrent_lines, const Check& check) {
  if (!has_concurrent_lines) return check(std::move(replay));
  if (replay.segment.origin.kind == Origin::Kind::kLateStart) return check(InStampOrder(replay).value_or(replay));
  const std::optional<Replay> late = WithLateStart(replay);
  std::optional<Outcome> first = check(replay);
  std::optional<Outcome> second;
  if (late) {
    second = TryStarts(*late, true, check);
  } else if (const std::optional<Replay> sorted = first && first->conforms() ? std::nullopt : InStampOrder(replay)) {
    second = check(*sorted);
  } else {
    return first;
  }
  // The caller evaluates EntityDone, which may read the line that was mapped last.
  (void)side_.Map(DecodeLines(replay.segment.lines).back(), replay.key);
  if (first && second) return Join(std::move(*first), std::move(*second));
  std::optional<Outcome>& known = first ? first : second;
  if (!known || !known->conforms()) return std::nullopt;
  known->is_exact = false;
  return std::move(known);
}

Replayer::Outcome Replayer::Search(Replay replay, const Request& request) {
  const auto check = [&](Replay one) { return SearchOneStart(std::move(one), request); };
  std::optional<Outcome> outcome = TryStarts(std::move(replay), request.has_concurrent_lines, check);
  KELPIE_ASSERT(outcome.has_value(), "a search that may use the solver has an outcome");
  return std::move(*outcome);
}

std::optional<Replayer::Outcome> Replayer::FindAllStates(Replay replay, const Request& request) {
  const auto check = [&](Replay one) { return FindAllStatesOfOneStart(std::move(one), request); };
  return TryStarts(std::move(replay), request.has_concurrent_lines, check);
}

std::optional<Replayer::Outcome> Replayer::FindAllStatesOfOneStart(Replay replay, const Request& request) {
  const std::vector<EntityLine> lines = DecodeLines(replay.segment.lines);
  const Origin& origin = replay.segment.origin;
  std::optional<Outcome> summary = Summarize(replay, lines, request.has_concurrent_lines, false);
  if (summary && summary->is_exact) return summary;
  if (HasRegions(origin.states)) return summary ? std::move(summary) : SearchOneStart(std::move(replay), request);
  if (origin.is_entity_start() && !request.may_solve &&
      (side_.declarations().do_starts_vary() || !starts_.FindAssumed().listed))
    return summary;
  Outcome listed = SearchStates(replay, lines, request);
  if (listed.is_exact || listed.failure.verdict == refine::Verdict::kViolates) return listed;
  if (summary) return summary;
  // A step may have left too many states, such as one whose argument is not logged.
  if (!request.has_concurrent_lines && origin.loss == Loss::kNone) summary = Summarize(replay, lines, false, true);
  return summary && summary->is_exact && summary->conforms() ? std::move(summary) : std::move(listed);
}

Replayer::Outcome Replayer::SearchProposed(Replay replay, const std::vector<EntityLine>& lines,
                                           const Request& request) {
  refine::Stepper& stepper = *side_.stepper();
  const bool is_explained = regions_.explained() == lines.size();
  // Hidden steps after the last line may fulfil an obligation from some states only.
  const bool is_refuted = !is_explained || (replay.is_at_end && stepper.budget().hidden.actions.empty() &&
                                            ViolatesLiveness(regions_.Ends(), stepper, replay.is_closed));
  const std::uint64_t refuted_count = replay.segment.earlier_count + regions_.explained() + 1;
  refine::Frontier starts = regions_.Starts();
  Origin& origin = replay.segment.origin;
  if (!regions_.is_exact()) std::ranges::move(DecodeFrontier(origin.states, stepper), std::back_inserter(starts));
  if (starts.empty()) return SearchStates(std::move(replay), lines, request);
  refine::MergeEqual(starts);
  origin = {Origin::Kind::kStates, origin.loss, EncodeFrontier(starts, stepper)};
  if (is_refuted && regions_.is_exact() && !request.has_concurrent_lines) {
    Outcome outcome = SearchStates(replay, lines, request);
    if (!outcome.conforms() && (is_explained || outcome.failure.line_count == refuted_count)) return outcome;
  }
  origin.Lose(request.has_concurrent_lines ? Loss::kOrders : Loss::kDroppedLines);
  Outcome outcome = SearchStates(std::move(replay), lines, request);
  outcome.is_exact = false;
  return outcome;
}

void Replayer::ListEarlierStates(Failure& failure) {
  std::optional<Segment>& earlier = failure.replay.earlier;
  if (!earlier || !HasRegions(earlier->origin.states)) return;
  const std::vector<EntityLine> lines = DecodeLines(earlier->lines + failure.replay.segment.lines);
  refine::Frontier starts;
  if (FollowRegions({.key = failure.replay.key, .segment = {earlier->origin, earlier->earlier_count}}, lines) &&
      earlier->earlier_count + regions_.explained() + 1 == failure.line_count)
    starts = regions_.Starts();
  if (starts.empty()) return earlier.reset();
  earlier->origin = {Origin::Kind::kStates, failure.replay.segment.origin.loss,
                     EncodeFrontier(starts, *side_.stepper())};
}

Replayer::Outcome Replayer::SearchOneStart(Replay replay, const Request& request) {
  constexpr std::size_t kExplainedStartsMax = 1'024;  // more cost more than the solver does for infinitely many
  constexpr std::size_t kSolvedLinesMax = 20;         // the solver may go back over all of them for each one
  const std::vector<EntityLine> lines = DecodeLines(replay.segment.lines);
  const Origin& origin = replay.segment.origin;
  const bool is_followed = origin.loss != Loss::kForgotten && FollowRegions(replay, lines);
  if (is_followed && !replay.is_at_end) {
    if (std::optional<Outcome> outcome = Confirm(lines, {request.has_concurrent_lines})) return std::move(*outcome);
  }
  Outcome outcome;
  if (!is_followed) {
    if (HasRegions(origin.states)) replay.segment.origin.Lose(Loss::kDroppedLines);
    outcome = SearchStates(std::move(replay), lines, request);
    outcome.is_exact = outcome.is_exact && !HasRegions(outcome.failure.replay.segment.origin.states);
  } else if (!origin.is_entity_start()) {
    outcome = SearchProposed(std::move(replay), lines, request);
  } else {
    // The title of a cause depends on the state that is explained, so the checker's own search comes first.
    const bool is_decided = regions_.is_exact() && !request.has_concurrent_lines;
    const bool is_skipped =
        starts_.has_too_large_set() ||
        (is_decided && (regions_.explained() > kSolvedLinesMax || starts_.HasMoreStatesThan(kExplainedStartsMax)));
    if (!is_skipped) outcome = SearchStates(replay, lines, request);
    if (is_skipped || (is_decided && outcome.failure.verdict == refine::Verdict::kInconclusive))
      outcome = SearchProposed(std::move(replay), lines, request);
  }
  if (!outcome.conforms() || outcome.failure.replay.is_at_end) ListEarlierStates(outcome.failure);
  return outcome;
}

Replayer::Start Replayer::FindStart(const Replay& replay, const std::vector<EntityLine>& lines) {
  const Origin& origin = replay.segment.origin;
  Start start{side_.stepper()};
  if (origin.kind == Origin::Kind::kStates) start.states = DecodeFrontier(origin.states, *start.stepper);
  if (origin.kind == Origin::Kind::kInit) {
    if (const refine::Frontier* const listed = starts_.ListInit()) start.states = *listed;
    if (!start.states) side_.mapping().BeginRun();
  }
  if (!origin.is_entity_start()) return start;
  if (eval::Status error = ReadStartLine(replay, lines)) return {.stepper = start.stepper, .error = std::move(error)};
  const EntityStarts::Assumed& assumed = starts_.FindAssumed();
  return {assumed.stepper ? assumed.stepper : start.stepper, assumed.listed, assumed.error};
}

bool Replayer::SearchOrders(Start& start, std::vector<EntityLine>& lines, Outcome& outcome) {
  Replay& replay = outcome.failure.replay;
  Origin& origin = replay.segment.origin;
  const bool is_unborn =
      start.states && origin.kind == Origin::Kind::kStates && replay.segment.earlier_count == 0 && !replay.is_assumed;
  if (is_unborn && !HasRegions(origin.states) && BeginBeforeLateLines(side_, replay.key, *start.states, lines))
    origin.states = EncodeFrontier(*start.states, *start.stepper);
  if (side_.setup().order.has_clock) SortConcurrentLines(side_.setup().order, lines);
  if (!start.states) {
    replay.segment.lines = EncodeLines(lines);
    origin.Lose(Loss::kOrders);
    return false;
  }
  AddTicksOfLateLines(side_, replay.key, ClockOf(side_, *start.states), lines);
  Orders found = SearchEntityOrders(side_, replay.key, lines, *start.states, replay.segment);
  std::vector<EntityLine> ordered;
  ordered.reserve(lines.size());
  for (const std::size_t line : found.order) ordered.push_back(std::move(lines[line]));
  lines = std::move(ordered);
  replay.segment.lines = EncodeLines(lines);
  if (found.frontier.empty() ||
      (replay.is_at_end && ViolatesLiveness(found.frontier, *start.stepper, replay.is_closed))) {
    if (!found.is_complete) replay.segment.origin.Lose(Loss::kOrders);
    return false;
  }
  outcome.states = EncodeFrontier(found.frontier, *start.stepper);
  outcome.is_exact = found.is_complete;
  return true;
}

void Replayer::Feed(const Replay& replay, const Start& start, const std::vector<EntityLine>& lines) {
  driver::SpecSide& spec = side_.spec();
  const refine::InvariantSet watched = side_.stepper()->watched_premises();
  spec.checker = std::make_unique<refine::Checker>(start.stepper, side_.setup().header);
  start.stepper->WatchPremises(watched);  // a new checker watches all
  spec.checker->DeferRepairs();
  spec.mapping_error = start.error;
  if (!lines.empty()) spec.erred_at = side_.Where(lines.front(), replay.segment.earlier_count + 1);
  if (replay.lacks_key) {
    observe::LineKeys keys;
    spec.mapping_error = spec.mapping->ReadKeys(lines.front().event, {spec.erred_at.file, spec.erred_at.line}, keys);
  }
  const std::optional<refine::LimitReached> loss = LimitOf(replay.segment.origin.loss);
  spec.checker->GoOnFrom({.is_started = start.states.has_value(),
                          .has_observed = true,
                          .is_complete = !loss,
                          .event_count = replay.segment.earlier_count,
                          .lost = loss,
                          .frontier = start.states.value_or(refine::Frontier())});
  side_.declarations().Select(replay.key);
  std::uint64_t number = replay.segment.earlier_count;
  for (auto line = lines.begin(); line != lines.end() && !spec.is_over(); ++line)
    spec.Feed(line->event, side_.Where(*line, ++number));
  if (!replay.is_closed || spec.is_judged()) return;
  const trace::Event end{.kind = trace::EventKind::kEnd, .log = std::make_shared<const trace::LogLine>()};
  (void)spec.checker->Feed(end, {.index = number});
}

report::CheckCase Replayer::Finish(const Replay& replay, const std::vector<EntityLine>& lines) {
  driver::SpecSide& spec = side_.spec();
  spec.c.result = spec.checker->Finish();
  if (!side_.stepper()->budget().hidden.actions.empty()) PreferFurthestGuard(spec.c.result.explanations);
  if (spec.mapping_error) (void)spec.CloseMapping(false);
  report::CheckCase c = spec.c;
  if (replay.segment.origin.loss == Loss::kForgotten && c.result.verdict == refine::Verdict::kConforms)
    refine::VerdictBuilder::HitLimit(c.result, *LimitOf(Loss::kForgotten), std::nullopt);
  c.result.ignored_count = 0;
  c.line_text.clear();
  if (c.result.verdict == refine::Verdict::kConforms || lines.empty()) return c;
  // The checker does not know the line of a liveness property.
  const std::uint64_t first = replay.segment.earlier_count + 1;
  const std::uint64_t number = c.result.failed_at ? c.result.failed_at->index : 0;
  const EntityLine& line = lines[std::clamp<std::uint64_t>(number, first, first + lines.size() - 1) - first];
  if (!c.result.failed_at || c.result.failed_at->file.empty())
    c.result.failed_at = side_.Where(line, first + static_cast<std::uint64_t>(&line - lines.data()));
  c.line_text = driver::FieldsText(line.event);
  return c;
}

std::vector<std::string> Replayer::ActionsOf(const std::string& key, const std::vector<EntityLine>& lines) {
  std::vector<std::string> actions;
  actions.reserve(lines.size());
  for (const EntityLine& line : lines)
    actions.push_back(side_.Map(line, key) == EntitySide::Mapped::kTaken ? ClaimedActions(side_.observation()) : "");
  return actions;
}

Replayer::Outcome Replayer::SearchStates(Replay replay, const std::vector<EntityLine>& as_read,
                                         const Request& request) {
  Outcome outcome{.failure = {.verdict = refine::Verdict::kConforms, .replay = std::move(replay)}};
  Failure& failure = outcome.failure;
  Start start = FindStart(failure.replay, as_read);
  if (start.states && start.states->empty()) {
    outcome.has_start = false;
    failure.verdict = refine::Verdict::kViolates;
    return outcome;
  }
  std::vector<EntityLine> lines = as_read;
  const bool is_forgotten = failure.replay.segment.origin.loss == Loss::kForgotten;
  if (is_forgotten || !request.has_concurrent_lines || !SearchOrders(start, lines, outcome)) {
    // A reused solver is much faster, but its sample depends on earlier entities. So it is trusted only with a pass
    // that any sample leads to; an explanation, or a sample that outlives the lines, comes from new solvers.
    const bool may_reuse = !start.states && failure.replay.segment.origin.is_entity_start() &&
                           !request.wants_all_states &&
                           IsLeftToSolver(side_, *start.stepper, failure.replay.key, lines);
    if (may_reuse) {
      const symbolic::SolverReuse reuse;
      Feed(failure.replay, start, lines);
    }
    if (!may_reuse || side_.spec().is_judged()) Feed(failure.replay, start, lines);
    refine::Checker& checker = *side_.spec().checker;
    if (!side_.spec().is_judged()) {
      outcome.is_exact = checker.HasAllStates(request.wants_all_states);
      outcome.states = EncodeFrontier(checker.Remember().frontier, *start.stepper);
    }
    if (side_.spec().is_judged() || failure.replay.is_at_end || is_forgotten) {
      const report::CheckCase c = Finish(failure.replay, lines);
      failure.verdict = c.result.verdict;
      failure.tested = ~checker.untested_invariants();
      if (!outcome.conforms()) failure.cause = stored::TitlesOfCause(c);
      failure.line_count = c.result.failed_at ? c.result.failed_at->index : 0;
    }
  }
  if (outcome.conforms()) outcome.actions = ActionsOf(failure.replay.key, as_read);
  if (outcome.conforms() || lines.empty()) return outcome;
  const std::uint64_t first = failure.replay.segment.earlier_count + 1;
  failure.line_count = std::clamp<std::uint64_t>(failure.line_count, first, first + lines.size() - 1);
  const EntityLine& failed = lines[failure.line_count - first];
  failure.position = failed.position;
  failure.time_ns = failed.time_ns.value_or(LineTimes::kNone);
  return outcome;
}

report::CheckCase Replayer::Explain(const Replay& replay) {
  const std::vector<EntityLine> lines = DecodeLines(replay.segment.lines);
  Start start = FindStart(replay, lines);
  if (start.states) {
    // The steps before these lines are mere counts, which a report cannot place.
    for (refine::Candidate& candidate : *start.states) {
      candidate.hidden.reset();
      candidate.pending.reset();
    }
  }
  Feed(replay, start, lines);
  report::CheckCase c = Finish(replay, lines);
  if (c.result.verdict == refine::Verdict::kViolates && side_.spec().search.budget.repairs_max > 0)
    side_.spec().checker->AddRepairs(c.result);
  return c;
}

}  // namespace kelpie::entities
