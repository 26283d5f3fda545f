#include "checker/explore/explorer.h"

#include <algorithm>
#include <utility>

#include "checker/base/allocation_failure.h"
#include "checker/explore/checkpoint/search_snapshot.h"
#include "checker/explore/depth_first_order.h"
#include "checker/explore/found_behaviors.h"
#include "checker/explore/kept_steps.h"
#include "checker/explore/liveness_judge.h"
#include "checker/explore/monitor.h"
#include "checker/explore/outcome.h"
#include "checker/explore/store/memory_watch.h"
#include "checker/explore/tlc/alias.h"
#include "checker/explore/tlc/left_out_steps.h"
#include "checker/explore/tlc/possible.h"
#include "checker/explore/tlc/postcondition.h"
#include "checker/explore/tlc/spec_record.h"
#include "checker/explore/workers.h"
#include "checker/value/value_order.h"

namespace kelpie::explore {

using eval::State;

namespace {

class Exploration {
 public:
  Exploration(eval::Evaluator& evaluator, const ExploreOptions& options)
      : program_(evaluator.program()),
        options_(options),
        has_effects_(program::HasEffects(program_)),
        worker_count_(MayBeSeveral(evaluator) ? options.worker_count : 1),
        running_(evaluator.options().running != nullptr ? *evaluator.options().running : own_running_),
        store_(program_.spec->variables.size(), worker_count_, StateKey(evaluator).width()),
        workers_(evaluator, store_, worker_count_,
                 {.continues = options.continues,
                  .keeps_known = has_liveness_ || options.show_graph != nullptr || evaluator.counts_truths(),
                  .leaves_out_broken = leaves_out_broken_,
                  .running = has_effects_ ? &running_ : nullptr,
                  .cache_bytes = CacheBytesOf(options) / worker_count_},
                 options.execute),
        main_(workers_.evaluator()),
        actions_(program_) {
    running_.cached_items_max = EvaluatorBytesOf(options) / worker_count_ / 2 / kCachedItemBytes;
    kept_.behavior().bytes_left = [this](std::uint64_t wanted) { return memory_.BytesLeft(wanted); };
  }

  ExploreResult Run() {
    result_.is_complete = CheckAssumptions() && Notify(Progress::Event::kAssumptionsHold) && Prepare() &&
                          (program_.init.empty() || FindAll());
    if (!result_.violations.empty() && result_.outcome == Outcome::kOk) TellFirstViolation(result_);
    const bool holds = result_.outcome == Outcome::kOk && (result_.is_stopped || CheckLiveness());
    Tell(0);
    if (holds) JudgePossible(main_, running_, store_, result_);
    if (holds) JudgePostconditions(main_, running_, result_);
    left_out_.JudgeAcceptance();
    if (!liveness_judge_.is_decided()) {
      for (const program::LivenessProperty& property : program_.liveness) result_.undecided.push_back(property.name);
    }
    if (options_.show_graph) options_.show_graph({store_, initial_, kept_.steps(), result_.is_complete});
    result_.actions = actions_.Counts();
    result_.truths = main_.TruthCounts();
    result_.pairs = kept_.pairs().Named(program_);
    result_.is_one_worker = worker_count_ < options_.worker_count;
    result_.distinct_count = store_.size();
    result_.memory_bytes = store_.memory_bytes() + kept_.memory_bytes();
    result_.spilled_bytes = store_.spilled_bytes();
    result_.value_count = store_.value_count();
    result_.value_bytes = store_.values().memory_bytes();
    result_.queue_count = store_.size() - std::min<std::size_t>(store_.size(), expanded_count_);
    AddAliases(main_, running_, result_.trace, result_.loop_to);
    if (result_.outcome != Outcome::kOk) JudgePostconditions(main_, running_, result_);
    for (Violation& violation : result_.violations) AddAliases(main_, running_, violation.trace, std::nullopt);
    if (worker_count_ > 1) CopyValues(result_);
    if (options_.show_end) options_.show_end(store_, result_);
    return std::move(result_);
  }

  // After std::bad_alloc, which may have left the tables half changed.
  [[nodiscard]] ExploreResult OutOfMemory() {
    ExploreResult result;
    FailAtLimit(result, "memory", store_.size());
    result.generated_count = result_.generated_count;
    result.distinct_count = store_.size();
    result.queue_count = store_.size() - std::min<std::size_t>(store_.size(), expanded_count_);
    result.depth = result_.depth;
    if (worker_count_ > 1) CopyValues(result_);
    result.violations = std::move(result_.violations);
    return result;
  }

 private:
  // Effects are seen in their order, and truths are counted by one evaluator.
  [[nodiscard]] bool MayBeSeveral(const eval::Evaluator& evaluator) const {
    return !has_effects_ && !evaluator.counts_truths() && !options_.is_depth_first;
  }

  // Something was violated in the last state of a behavior: from an initial state to `parent`, and on to `next`. True:
  // the exploration goes on nevertheless.
  bool Violate(Outcome outcome, const std::string& violated, std::uint32_t parent, const State* next) {
    if (!options_.continues) {
      behaviors_.WriteTo(parent, next, result_.trace);
      return Fail(result_, outcome, violated);
    }
    const bool is_listed = outcome != Outcome::kDeadlock && result_.violations.size() < options_.listed_violations_max;
    Violation& violation = is_listed ? result_.violations.emplace_back(Violation{outcome, violated, 1, {}})
                                     : CountViolation(result_, outcome, violated);
    if (violation.count == 1) behaviors_.WriteTo(parent, next, violation.trace);
    return true;
  }

  // What TLCGet tells outside of states, when so many of them were expanded.
  void Tell(std::uint64_t level) {
    running_.LookAt(level);
    running_.generated_count = result_.generated_count;
    running_.distinct_count = store_.size();
    running_.diameter = std::max<std::uint64_t>(1, result_.depth);
    running_.queue_count = store_.size() - std::min<std::size_t>(store_.size(), expanded_count_);
    running_.initial_count = initial_.size();
  }

  bool IsStopped() { return result_.is_stopped = running_.is_exit_wanted; }
  bool IsOutOfTime() {
    if (!IsPauseDue() || !monitor_->IsTimeUp()) return false;
    return result_.is_stopped = running_.is_exit_wanted = true;
  }

  bool CheckLiveness() {
    if (!has_liveness_) return true;
    try {
      return liveness_judge_.JudgeAll(kept_.behavior(), !program_.model->symmetry, leaves_out_broken_);
    } catch (const liveness::MemoryLimitReached&) {
      return FailAtLimit(result_, "--max-memory", options_.memory_max >> 20);
    }
  }

  bool CheckAssumptions() {
    running_.config = ConfigRecord(options_.check_deadlock.value_or(program_.check_deadlock()), options_.worker_count);
    running_.spec = [this] { return SpecRecord(program_, running_, actions_, &store_); };
    if (has_effects_) running_.behavior = [this](std::uint64_t level) { return store_.BehaviorTo(expanding_, level); };
    return Accept(result_, FindBrokenAssumption(main_));
  }

  bool Prepare() {
    const auto error = workers_.Prepare();
    return !error || FailWithError(result_, *error);
  }

  bool Start() {
    bool goes_on = true;
    const auto status = main_.InitialStates(
        [&](const State& state) {
          running_.generated_count = ++result_.generated_count;
          goes_on = AddInitial(state) && IsWithinStates() && memory_.FitsWhole() && !IsOutOfTime();
          if (goes_on) SplitIfDue();
          running_.LookAt(0);
          return goes_on;
        },
        {.count_ways = true});
    if (goes_on && status) return FailWithError(result_, *status);
    if (store_.size() > 0) result_.depth = 1;
    return goes_on && !IsStopped();
  }

  bool FailInInitial(const State& state, const eval::EvalError& error) {
    result_.trace.push_back({state, {}, {}});
    return FailWithError(result_, error);
  }

  bool AddInitial(const State& state) {
    JudgedStep step;
    std::optional<eval::EvalError> error;
    workers_.checker().JudgeInitial(state, step, error);
    if (error) return FailInInitial(state, *error);
    if (step.known != kNoParent) return true;
    if (step.is_in_model) initial_.push_back(Keep(step, kNoParent).second);
    if (step.broken_invariant &&
        !Violate(Outcome::kInvariant, program_.invariants[*step.broken_invariant].name, kNoParent, &state)) {
      return false;
    }
    running_.LookAt(1);
    for (std::size_t i = 0; i < program_.initial_property_exprs.size(); ++i) {
      const auto holds = main_.Holds(program_.initial_property_exprs[i], &state, nullptr);
      if (!holds.ok()) return FailInInitial(state, holds.error());
      if (!holds.value() && !Violate(Outcome::kProperty, program_.initial_properties[i], kNoParent, &state)) return false;
    }
    return true;
  }

  // What the expander has kept: is it new, and its number.
  std::pair<bool, std::uint32_t> NumberOf(std::uint32_t place, std::uint32_t parent) {
    if (!store_.is_shared()) return {true, place};
    return store_.Number(place, parent, store_.LevelAfter(parent));
  }
  // The same of any state that a step leads to.
  std::pair<bool, std::uint32_t> Keep(const JudgedStep& step, std::uint32_t parent) {
    if (step.kept != kNoParent) return NumberOf(step.kept, parent);
    const State* key = workers_.checker().is_plain() ? nullptr : &step.key;
    if (parent != merged_) store_.Load(merged_ = parent, merged_state_);
    const State* parent_state = parent == kNoParent ? nullptr : &merged_state_;
    const bool is_new = store_.Put(probe_, step.next, key, parent, parent_state, store_.LevelAfter(parent));
    return store_.is_shared() ? NumberOf(probe_.found, parent) : std::pair(is_new, probe_.found);
  }

  // True: all states were expanded.
  bool FindAll() {
    try {
      const bool resumes = monitor_ != nullptr && !monitor_->resumed_search().empty();
      if (!(resumes ? Resume() : Start())) return false;
      if (Notify(resumes ? Progress::Event::kResumed : Progress::Event::kInitialStates) && ExpandAll() &&
          Notify(Progress::Event::kSearchEnded)) {
        return true;
      }
      if (result_.outcome == Outcome::kLimit && monitor_ != nullptr) SaveCheckpoint();
      return false;
    } catch (const SpillFailure& failure) {
      return FailWithError(result_, ErrorOf(failure));
    }
  }

  [[nodiscard]] Progress ProgressAt(Progress::Event event) const {
    return {.generated_count = result_.generated_count,
            .distinct_count = store_.size(),
            .queue_count = store_.size() - expanded_count_,
            .depth = result_.depth,
            .event = event};
  }

  // False: the search was interrupted.
  bool Notify(Progress::Event event) {
    return monitor_ == nullptr || monitor_->Report(ProgressAt(event)) || FailAtLimit(result_, kInterrupted, store_.size());
  }

  [[nodiscard]] bool IsPauseDue() const { return monitor_ != nullptr && monitor_->is_due(); }

  // Requires: no worker is at work.
  bool Pause() {
    if (IsOutOfTime() || !Notify(Progress::Event::kPeriodic)) return false;
    if (monitor_->IsCheckpointDue()) SaveCheckpoint();
    return true;
  }

  SearchSnapshot Snapshot() {
    return {main_, store_, result_, actions_, kept_, left_out_, behaviors_, liveness_judge_.next_size(), expanded_count_};
  }

  void SaveCheckpoint() {
    monitor_->SaveCheckpoint(ProgressAt(Progress::Event::kCheckpoint), [this](ValueWriter& out) { Snapshot().Save(out); });
  }

  bool Resume() {
    StateKey keys(main_);
    keys.PrepareAs(workers_.checker().key());
    const auto add = [&](State state, std::uint32_t parent) {
      JudgedStep step{.next = std::move(state)};
      if (!keys.is_plain()) {
        running_.LookAt(store_.LevelAfter(parent));
        auto key = keys.Of(step.next);
        if (!key.ok()) throw BadCheckpoint{"its VIEW has no value: " + key.error().message};
        step.key = std::move(key.value());
      }
      const auto [is_new, index] = Keep(step, parent);
      if (!is_new) throw BadCheckpoint{"two of its states are equal, or have the same VIEW"};
      if (parent == kNoParent) initial_.push_back(index);
      SplitIfDue();
      return memory_.FitsWhole();
    };
    try {
      ValueReader in(monitor_->resumed_search());
      if (!Snapshot().Restore(in, add)) return false;
    } catch (const BadCheckpoint& bad) {
      monitor_->RejectCheckpoint(bad.reason);
      return FailWithError(result_, {eval::ErrorKind::kFile, bad.reason, {}, {}, {}});
    }
    Tell(0);
    return true;
  }

  bool ExpandAll() {
    kept_.behavior().initial = initial_;
    kept_.behavior().load = [this](std::uint32_t i, State& state) { store_.Load(i, state); };
    if (options_.is_depth_first) return ExpandDepthFirst();
    // Where effects are seen, properties are evaluated at the end only, and violations that are gone past come first.
    judges_on_the_way_ = has_liveness_ && !has_effects_ && !options_.continues && !program_.model->symmetry;
    // A resumed search may have stopped just before this was due.
    if (judges_on_the_way_ && !liveness_judge_.JudgeSoFar(kept_.behavior())) return false;
    if (workers_.size() > 1) return ExpandTogether();
    for (auto i = static_cast<std::uint32_t>(expanded_count_); i < store_.size(); ++i) {
      if (!ExpandOne(i)) return false;
    }
    return true;
  }

  [[gnu::always_inline]] bool ExpandOne(std::uint32_t index) {
    if (!IsWithinDepth(index) || (IsPauseDue() && !Pause())) return false;
    SplitIfDue();
    expanding_ = index;
    if (has_effects_) running_.queue_count = store_.size() - expanded_count_ - 1;
    return MergeOne(index, workers_.ExpandAlone(index)) && memory_.Fits(let_go_);
  }

  bool ExpandDepthFirst() {
    DepthFirstOrder order;
    while (const std::optional<std::uint32_t> next = order.Next(store_.size())) {
      if (!ExpandOne(*next)) return false;
    }
    if (has_liveness_) std::move(order).Renumber(kept_.behavior());
    return true;
  }

  // While the next states are expanded, this thread merges what the last ones led to, where there are enough.
  bool ExpandTogether() {
    const Batch* found = nullptr;  // not merged yet
    auto first = static_cast<std::uint32_t>(expanded_count_);
    while (found != nullptr || first < store_.size()) {
      const std::uint32_t at_once = workers_.states_at_once();
      const auto last = static_cast<std::uint32_t>(std::min<std::size_t>(store_.size(), std::size_t{first} + at_once));
      const bool merges_first =
          found != nullptr && (memory_.is_due() || IsSplitDue() || IsPauseDue() || found->has_values || last - first < at_once / 4 ||
                               store_.level(first) >= options_.depth_max);
      if (merges_first) {
        if (!MergeAll(*std::exchange(found, nullptr))) return false;
        continue;
      }
      if (!IsWithinDepth(first) || (found == nullptr && !memory_.Fits(let_go_))) return false;
      if (found == nullptr && IsPauseDue() && !Pause()) return false;
      SplitIfDue();
      bool goes_on = true;
      const Batch& next = workers_.Expand(first, last, [&] { goes_on = found == nullptr || MergeAll(*found); });
      if (!goes_on || !memory_.Fits({})) return false;
      found = &next;
      first = last;
    }
    return true;
  }

  bool MergeAll(const Batch& batch) {
    std::uint32_t index = batch.first;
    return std::all_of(batch.expansions.begin(), batch.expansions.end(), [&](const Expansion& expansion) {
      return IsWithinDepth(index) && MergeOne(index++, expansion);
    });
  }
  bool MergeOne(std::uint32_t index, const Expansion& expansion) {
    // What ended it may be of a state whose key is known by now, and which nobody asks about then.
    const bool is_expanded_again = workers_.size() > 1 && !workers_.checker().is_plain() && expansion.is_cut_off();
    if (!Merge(index, is_expanded_again ? workers_.ExpandAlone(index) : expansion)) return false;
    ++expanded_count_;
    return !IsStopped() && IsWithinStates() && (!judges_on_the_way_ || liveness_judge_.JudgeSoFar(kept_.behavior()));
  }

  bool IsWithinStates() {
    return store_.size() <= options_.states_max || FailAtLimit(result_, "--max-states", options_.states_max);
  }

  bool IsWithinDepth(std::uint32_t index) {
    return store_.level(index) < options_.depth_max || FailAtLimit(result_, "--depth", options_.depth_max);
  }

  [[nodiscard]] bool IsSplitDue() const { return store_.size() >= split_at_; }
  // Only caches gain from columns, and a key needs whole values. Requires: if it is due, all has been merged.
  void SplitIfDue() {
    if (!IsSplitDue()) return;
    split_at_ = SIZE_MAX;
    if (main_.uses_caches() && !has_effects_ && workers_.checker().is_plain() && store_.Split()) workers_.ForgetCodes();
  }

  // Of numbers and values of the store, but for those of states. Where threads share values nobody counts who has them.
  void LetGo() {
    merged_ = kNoParent;
    merged_state_.clear();
    workers_.BeginAnew();
    if (!store_.is_shared()) return;
    CopyValues(result_);
    left_out_.CopyValues();
    kept_.MarkValues();
  }

  // What an expansion found is kept, in its order. False: the exploration ends.
  bool Merge(std::uint32_t index, const Expansion& expansion) {
    for (const auto& [definition, count] : expansion.counts()) {
      result_.generated_count += count;
      actions_.Count(definition, count);
    }
    result_.generated_count += expansion.between_count();
    running_.generated_count = result_.generated_count;
    if (!MergeSteps(index, expansion)) return false;
    kept_.EndState();
    if (expansion.error()) {
      behaviors_.WriteTo(index, nullptr, result_.trace);
      return FailWithError(result_, *expansion.error());
    }
    if (!expansion.is_end() || !options_.check_deadlock.value_or(program_.check_deadlock())) return true;
    return Violate(Outcome::kDeadlock, "", index, nullptr);
  }

  bool MergeSteps(std::uint32_t index, const Expansion& expansion) {
    for (const FoundStep& step : expansion.steps()) {
      if (step.judged == FoundStep::kKnown) {
        kept_.Add(index, store_.NumberAt(step.place), step.definition);
      } else if (step.judged == FoundStep::kKept) {
        if (!Reach(index, step.definition, NumberOf(step.place, index))) return false;
      } else if (step.judged == FoundStep::kWaiting) {
        if (!MergeRow(index, step.definition, store_.waiting().row(step.place))) return false;
      } else if (expansion.is_error_of_step() && &step == &expansion.steps().back()) {
        behaviors_.WriteTo(index, &expansion.judged(step).next, result_.trace);
        return FailWithError(result_, *expansion.error());
      } else if (!MergeJudged(index, expansion.judged(step))) {
        return false;
      }
    }
    return true;
  }

  // A step from `index` leads to a state: was it new, and its number.
  bool Reach(std::uint32_t index, resolve::DefinitionId definition, std::pair<bool, std::uint32_t> state,
             const State* elsewhere = nullptr) {
    const auto [is_new, target] = state;
    if (is_new) {
      result_.depth = std::max<std::uint64_t>(result_.depth, store_.level(target));
      actions_.CountDistinct(definition);
      if ((target + 1) % 65'536 == 0 && !Report(index)) return false;
    }
    kept_.Add(index, target, definition, elsewhere);
    return true;
  }

  // Of a state that is known by its key: there, or kept now.
  bool MergeRow(std::uint32_t index, resolve::DefinitionId definition, std::span<const std::uint32_t> row) {
    const auto key = row.begin() + static_cast<std::ptrdiff_t>(store_.layout().width());
    probe_.row.assign(row.begin(), key);
    probe_.key_row.assign(key, row.end());
    const bool is_new = store_.PutKeyedRow(probe_, index, store_.LevelAfter(index));
    State elsewhere;
    if (!is_new && probe_.is_other && has_liveness_) store_.Decode(probe_.row, elsewhere);
    return Reach(index, definition, NumberOf(probe_.found, index), elsewhere.empty() ? nullptr : &elsewhere);
  }

  bool MergeJudged(std::uint32_t index, const JudgedStep& step) {
    bool is_new = step.known == kNoParent;
    if (!is_new && step.is_in_model) {
      kept_.Add(index, store_.NumberAt(step.known), step.definition, step.is_other ? &step.next : nullptr);
    } else if (step.is_in_model) {
      const auto state = Keep(step, index);
      is_new = state.first;
      if (!Reach(index, step.definition, state, !is_new && probe_.is_other ? &step.next : nullptr)) return false;
    } else if (is_new && step.broken_invariant && store_.is_shared()) {
      // An earlier step to this state may have been merged since the worker looked for it.
      is_new = !store_.Find(probe_, step.next, kNoParent, nullptr) || !store_.is_numbered(probe_.found);
    }
    if (is_new && step.broken_invariant &&
        !Violate(Outcome::kInvariant, program_.invariants[*step.broken_invariant].name, index, &step.next)) {
      return false;
    }
    if (step.broken_property && leaves_out_broken_) left_out_.Add(index, step);
    return !step.broken_property || leaves_out_broken_ ||
           Violate(Outcome::kProperty, program_.action_properties[*step.broken_property].name, index, &step.next);
  }

  // And asks what has to hold all the way. False: it does not.
  bool Report(std::uint32_t expanding) {
    if (options_.progress)
      options_.progress({result_.generated_count, store_.size(), store_.size() - expanding, result_.depth});
    if (!program_.model->periodic) return true;
    Tell(0);
    return Accept(result_, FindBrokenPeriodic(main_));
  }

  const program::Program& program_;
  const ExploreOptions& options_;
  Monitor* const monitor_ = options_.monitor;
  const bool has_effects_;  // that can be seen: one state after the other
  const bool has_liveness_ = options_.check_liveness && !program_.liveness.empty();
  const TraceSpec trace_spec_ = LookForLog(program_);
  const bool leaves_out_broken_ = !options_.refine_all && !options_.continues && trace_spec_.follows_log;
  const std::size_t worker_count_;
  eval::RunningExploration own_running_;
  eval::RunningExploration& running_;
  StateStore store_;  // outlives what may hold values of it
  Workers workers_;
  eval::Evaluator& main_;
  FoundBehaviors behaviors_{main_, running_, store_};
  LivenessJudge liveness_judge_{main_, running_, behaviors_, options_, result_};
  LeftOutSteps left_out_{program_, trace_spec_, store_, behaviors_, result_};
  StateStore::Probe probe_;
  std::uint32_t merged_ = kNoParent;  // whose steps are being kept, and its state
  State merged_state_;
  ActionCounter actions_;
  std::vector<std::uint32_t> initial_;
  KeptSteps kept_{has_liveness_, options_.show_graph != nullptr, main_.counts_truths()};
  ExploreResult result_;
  bool judges_on_the_way_ = false;  // liveness
  std::size_t expanded_count_ = 0;
  std::uint32_t expanding_ = 0;
  std::size_t split_at_ = 256;  // states, which show the shapes
  // What was evaluated is not evaluated again when truths are counted; and evaluators of several threads begin anew
  // without their registers and what they have read.
  MemoryWatch memory_{options_, store_, kept_, result_,
                      !main_.counts_truths() && (worker_count_ == 1 || !RemembersMore(program_))};
  const std::function<void()> let_go_ = [this] { LetGo(); };
};

}  // namespace

ExploreResult Explore(eval::Evaluator& evaluator, const ExploreOptions& options) {
  Exploration exploration(evaluator, options);
  try {
    return exploration.Run();
  } catch (const std::exception& error) {
    if (!base::IsOutOfMemory(error)) throw;
    return exploration.OutOfMemory();
  }
}

}  // namespace kelpie::explore
