#include "checker/explore/simulator.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "checker/explore/action_of_step.h"
#include "checker/explore/monitor.h"
#include "checker/explore/outcome.h"
#include "checker/explore/recorded_path.h"
#include "checker/explore/tlc/alias.h"
#include "checker/explore/tlc/possible.h"
#include "checker/explore/tlc/postcondition.h"
#include "checker/explore/tlc/spec_record.h"
#include "checker/explore/walked_graph.h"
#include "checker/liveness/liveness_checker.h"

namespace kelpie::explore {
namespace {

using eval::State;

constexpr std::uint64_t kBehaviorsBetweenLooks = 1000;  // at what has to hold all the way

class Simulation {
 public:
  Simulation(eval::Evaluator& evaluator, const SimulateOptions& options)
      : evaluator_(evaluator),
        program_(evaluator.program()),
        options_(options),
        running_(evaluator.options().running != nullptr ? *evaluator.options().running : own_running_),
        actions_(program_) {
    for (const program::Invariant& invariant : program_.invariants) invariants_.push_back(invariant.expr);
    for (const resolve::DefinitionId id : program_.constraints) constraints_.push_back(program_.Body(id));
  }

  ExploreResult Run() {
    if (!Begin() || !FindInitial()) return Leave();
    Notify(Progress::Event::kInitialStates);
    for (std::uint64_t i = 0; i < options_.behavior_count && !initial_.empty() && !running_.is_exit_wanted; ++i) {
      ++result_.behavior_count;
      const bool holds = Walk(options_.seed + i);
      if (options_.show_behavior) options_.show_behavior(holds ? WithActions() : result_.trace);
      if (!holds) {
        result_.seed = options_.seed + i;
        break;
      }
      if (++*running_.behavior_count % kBehaviorsBetweenLooks == 0 && !HoldsPeriodically()) break;
      AnswerMonitor();
    }
    result_.is_stopped = running_.is_exit_wanted;
    JudgePossible(possible_, result_);
    JudgePostconditions(evaluator_, running_, result_);
    result_.actions = actions_.Counts();
    result_.truths = evaluator_.TruthCounts();
    return Leave();
  }

  ExploreResult Replay(const RecordedBehavior& recorded) {
    if (!Begin()) return Leave();
    const RecordedPath path = FindRecordedPath(evaluator_, running_, recorded);
    result_.distinct_count = path.states.empty() ? 0 : 1;
    Notify(Progress::Event::kInitialStates);
    const bool holds = Follow(path, path.states.size() == recorded.state_count);
    result_.generated_count = result_.distinct_count = result_.depth = behavior_.size();
    if (!holds || (judges_liveness_ && !behavior_.empty() && !JudgeLiveness())) {
      if (result_.trace.empty()) Tell();
      JudgePostconditions(evaluator_, running_, result_);
    }
    return Leave();
  }

 private:
  // `is_whole`: the path has all recorded states, so that its end may be a deadlock.
  bool Follow(const RecordedPath& path, bool is_whole) {
    for (const State& state : path.states) {
      behavior_.push_back(state);
      running_.LookAt(behavior_.size());
      if (!CheckState(state)) return false;
      if (behavior_.size() == 1) {
        NoteInitialProperties();
        if (result_.unmet_at_first.empty()) continue;
        return Fail(result_, Outcome::kProperty, std::exchange(result_.unmet_at_first, {}).front());
      }
      running_.LookAt(behavior_.size() - 1);
      if (!CheckStep(behavior_[behavior_.size() - 2], state)) return false;
    }
    if (path.error) return FailWithError(result_, *path.error);
    const bool is_deadlock = is_whole && path.is_end && options_.check_deadlock.value_or(program_.check_deadlock());
    return !is_deadlock || Fail(result_, Outcome::kDeadlock, "");
  }

  // Also within a behavior, which may have no end.
  void AnswerMonitor() {
    if (options_.monitor == nullptr || !options_.monitor->is_due()) return;
    if (options_.monitor->IsTimeUp()) running_.is_exit_wanted = true;
    Notify(Progress::Event::kPeriodic);
  }

  void Notify(Progress::Event event) {
    if (options_.monitor == nullptr) return;
    const bool is_first = event == Progress::Event::kInitialStates;
    const std::uint64_t initial_count = std::max<std::uint64_t>(initial_.size(), result_.distinct_count);
    (void)options_.monitor->Report({.generated_count = is_first ? initial_count : result_.generated_count,
                                    .distinct_count = is_first ? initial_count : 0,
                                    .depth = result_.depth,
                                    .behavior_count = result_.behavior_count,
                                    .event = event});
  }

  bool Begin() {
    running_.behavior_count = 0;
    running_.seed = 0;  // until a behavior begins: one that is repeated alone begins as it did
    running_.config = ConfigRecord(options_.check_deadlock.value_or(program_.check_deadlock()), options_);
    running_.spec = [this] { return SpecRecord(program_, running_, actions_, nullptr); };
    running_.behavior = [this](std::uint64_t level) {
      return std::vector<State>(behavior_.begin(), behavior_.begin() + static_cast<std::ptrdiff_t>(level));
    };
    running_.action = [this] { return ActionToState(); };
    if (!Accept(result_, FindBrokenAssumption(evaluator_))) return false;
    Notify(Progress::Event::kAssumptionsHold);
    return true;
  }

  bool HoldsPeriodically() {
    running_.LookAt(0);
    return Accept(result_, FindBrokenPeriodic(evaluator_));
  }

  bool FindInitial() {
    const auto status = evaluator_.InitialStates([&](const State& state) {
      initial_.push_back(state);
      return initial_.size() <= options_.initial_max;
    });
    if (status) return FailWithError(result_, *status);
    if (initial_.size() <= options_.initial_max) return true;
    return FailAtLimit(result_, "--max-states", options_.initial_max);
  }

  // What was asked of this ends with it.
  ExploreResult Leave() {
    running_.action = nullptr;
    for (const program::LivenessProperty& property : program_.liveness) {
      const bool is_decided = result_.outcome == Outcome::kProperty && result_.violated == property.name;
      if (!is_decided) result_.undecided.push_back(property.name);
    }
    return std::move(result_);
  }

  // That led to the state that is looked at. Asked for while another evaluation runs.
  eval::Value ActionToState() {
    const std::uint64_t level = running_.level.value_or(0);
    const State* state = level > behavior_.size() ? candidate_ : level > 0 ? &behavior_[level - 1] : nullptr;
    if (state == nullptr) return eval::UnknownAction();
    if (level == 1) return InitRecord(program_);
    if (other_ == nullptr) other_ = evaluator_.Clone();
    // Next may ask for the action itself.
    const auto asked = std::exchange(running_.action, nullptr);
    const auto action = ActionOfStep(*other_, behavior_[level - 2], *state);
    running_.action = asked;
    return action ? ActionRecord(program_, *action) : eval::UnknownAction();
  }

  // A number below `count`, the same on every machine.
  std::uint64_t Below(std::uint64_t count) { return eval::MixHash(seed_, ++draw_count_) % count; }

  bool Walk(std::uint64_t seed) {
    seed_ = running_.seed = seed;
    draw_count_ = 0;
    groups_.resize(evaluator_.StepGroups().size());
    std::iota(groups_.begin(), groups_.end(), std::size_t{0});
    behavior_.assign(1, initial_[Below(initial_.size())]);
    running_.generated_count = ++result_.generated_count;
    running_.LookAt(1);
    if (!CheckState(behavior_.back())) return Tell();
    NoteInitialProperties();
    const auto outside = evaluator_.FirstFalse(constraints_, behavior_.back());
    if (!outside.ok()) return FailWithError(result_, outside.error()) || Tell();
    const std::size_t uncounted = options_.is_depth_in_steps ? 1 : 0;
    while (!outside.value() && behavior_.size() - uncounted < options_.depth_max && !running_.is_exit_wanted) {
      if (!Step()) break;
      AnswerMonitor();
    }
    if (result_.outcome != Outcome::kOk) return Tell();
    result_.depth = std::max<std::uint64_t>(result_.depth, behavior_.size());
    return !judges_liveness_ || outside.value() || JudgeLiveness();
  }

  // As for TLC, a simulation may begin where no behavior does, and a PROPERTY's initial predicate fails nothing. What
  // it does not hold for is told.
  void NoteInitialProperties() {
    for (std::size_t i = 0; i < program_.initial_properties.size(); ++i) {
      const std::string& name = program_.initial_properties[i];
      std::vector<std::string>& unmet = result_.unmet_at_first;
      if (std::find(unmet.begin(), unmet.end(), name) != unmet.end()) continue;
      const auto holds = evaluator_.Holds(program_.initial_property_exprs[i], &behavior_.back());
      if (!holds.ok() || !holds.value()) unmet.push_back(name);
    }
  }

  // Of what this behavior can go on with for ever.
  bool JudgeLiveness() {
    const auto asked_behavior = std::exchange(running_.behavior, nullptr);
    const auto asked_action = std::exchange(running_.action, nullptr);
    running_.LookAtUnknown();
    const WalkedGraph walked(behavior_);
    const liveness::LivenessResult found = liveness_.Check(walked.graph());
    running_.behavior = asked_behavior;
    running_.action = asked_action;
    if (found.outcome == liveness::LivenessOutcome::kHolds) return true;
    if (found.outcome == liveness::LivenessOutcome::kLimit) {
      judges_liveness_ = false;  // it is no limit of what else is judged
      return true;
    }
    std::vector<State> states;
    if (found.state) states.push_back(walked.graph().state(*found.state));
    for (const std::uint32_t index : found.lasso.states) states.push_back(walked.graph().state(index));
    behavior_ = std::move(states);
    if (found.error) return FailWithError(result_, *found.error) || Tell();
    result_.loop_to = found.lasso.loop_to;
    result_.loop_action = ActionOfStep(evaluator_, behavior_.back(), behavior_[*result_.loop_to]);
    return Fail(result_, Outcome::kProperty, found.violated) || Tell();
  }

  // One step further; false at an end of the behavior, or after a failure.
  bool Step() {
    const State state = behavior_.back();
    const std::uint64_t level = behavior_.size();
    running_.LookAt(level);
    State chosen;
    resolve::DefinitionId chosen_action;
    std::uint64_t allowed_count = 0;
    bool has_successor = false;
    bool is_fine = true;
    const eval::Evaluator::SuccessorVisitor visit = [&](const eval::Successor& next) {
      has_successor = true;
      running_.generated_count = ++result_.generated_count;
      running_.LookAt(level + 1);
      candidate_ = &next.state;
      const eval::Result<bool> is_allowed = IsAllowed(state, next.state, level);
      candidate_ = nullptr;
      running_.LookAt(level);
      is_fine = is_allowed.ok() || FailWithError(result_, is_allowed.error());
      // Each of the first k is kept with one in k.
      const bool is_chosen = is_fine && is_allowed.value() && Below(++allowed_count) == 0;
      if (is_chosen) {
        chosen = next.state;
        chosen_action = next.definition;
      }
      actions_.Count(next.definition, 1);
      return is_fine;
    };
    // As in TLC, the actions are tried in a random order, and the step is one of the first that has any.
    for (std::size_t i = 0; i < groups_.size() && allowed_count == 0; ++i) {
      std::swap(groups_[i], groups_[i + Below(groups_.size() - i)]);
      const auto status = evaluator_.GroupSuccessors(groups_[i], state, {.count_ways = true}, visit);
      if (!is_fine) return false;
      if (status) return FailWithError(result_, *status);
    }
    if (!has_successor && options_.check_deadlock.value_or(program_.check_deadlock()))
      return Fail(result_, Outcome::kDeadlock, "");
    if (allowed_count == 0) return false;
    behavior_.push_back(std::move(chosen));
    actions_.CountDistinct(chosen_action);
    running_.LookAt(level + 1);
    if (!CheckState(behavior_.back())) return false;
    running_.LookAt(level);
    return CheckStep(state, behavior_.back());
  }

  eval::Result<bool> IsAllowed(const State& state, const State& next, std::uint64_t level) {
    const auto first = evaluator_.FirstFalse(constraints_, next);
    if (!first.ok()) return first.error();
    if (first.value()) return false;
    running_.LookAt(level);
    for (const resolve::DefinitionId id : program_.action_constraints) {
      auto holds = evaluator_.Holds(program_.Body(id), &state, &next);
      if (!holds.ok() || !holds.value()) return holds;
    }
    return true;
  }

  bool CheckState(const State& state) {
    const auto broken = evaluator_.FirstFalse(invariants_, state);
    if (!broken.ok()) return FailWithError(result_, broken.error());
    if (broken.value()) return Fail(result_, Outcome::kInvariant, program_.invariants[*broken.value()].name);
    const auto error = possible_.LookAt(state);
    return !error || FailWithError(result_, *error);
  }

  bool CheckStep(const State& state, const State& next) {
    const auto broken = evaluator_.FirstBroken(program_.action_properties, state, next);
    if (!broken.ok()) return FailWithError(result_, broken.error());
    if (broken.value()) return Fail(result_, Outcome::kProperty, program_.action_properties[*broken.value()].name);
    const auto error = possible_.LookAtStep(state, next);
    return !error || FailWithError(result_, *error);
  }

  // The behavior so far; the actions between its states are found again.
  std::vector<TraceState> WithActions() {
    std::vector<TraceState> trace;
    for (std::size_t i = 0; i < behavior_.size(); ++i) {
      running_.LookAt(i);
      trace.push_back({behavior_[i], i > 0 ? ActionOfStep(evaluator_, behavior_[i - 1], behavior_[i]) : std::nullopt, {}});
    }
    return trace;
  }

  // The behavior so far becomes the trace. Always false.
  bool Tell() {
    result_.trace = WithActions();
    AddAliases(evaluator_, running_, result_.trace, result_.loop_to);
    return false;
  }

  eval::Evaluator& evaluator_;
  const program::Program& program_;
  const SimulateOptions& options_;
  eval::RunningExploration own_running_;
  eval::RunningExploration& running_;
  std::vector<resolve::ExprId> invariants_;
  std::vector<resolve::ExprId> constraints_;
  std::vector<State> initial_;
  std::vector<State> behavior_;
  std::vector<std::size_t> groups_;   // of Evaluator::StepGroups, in the order in which they were tried last
  const State* candidate_ = nullptr;  // that may follow the behavior
  std::unique_ptr<eval::Evaluator> other_;
  std::uint64_t seed_ = 0;  // of the behavior
  std::uint64_t draw_count_ = 0;
  ActionCounter actions_;
  PossibleJudge possible_{evaluator_};
  liveness::LivenessChecker liveness_{evaluator_, options_.liveness};
  bool judges_liveness_ = options_.check_liveness && !program_.liveness.empty();
  ExploreResult result_;
};

}  // namespace

ExploreResult Simulate(eval::Evaluator& evaluator, const SimulateOptions& options) {
  return Simulation(evaluator, options).Run();
}

ExploreResult Replay(eval::Evaluator& evaluator, const RecordedBehavior& recorded, const SimulateOptions& options) {
  return Simulation(evaluator, options).Replay(recorded);
}

}  // namespace kelpie::explore
