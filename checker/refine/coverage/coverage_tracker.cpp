#include "checker/refine/coverage/coverage_tracker.h"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "checker/base/chain.h"
#include "checker/refine/coverage/action_pairs.h"
#include "checker/refine/coverage/condition_counts.h"
#include "checker/refine/coverage/false_guards.h"
#include "checker/refine/coverage/termination.h"

namespace kelpie::refine {

// What --coverage needs to know of a step.
struct StepDetail {
  resolve::DefinitionId action;
  observe::ObservedStep step;
  std::vector<eval::State> hidden;  // the state before each hidden step that leads to `before`, the oldest first
  eval::State before;
  eval::State after;
  bool needs_replay = false;  // its conditions are not in the counts that ConditionCounts kept
};

// The coverage of a behavior up to some step.
struct CoverageCounts {
  std::vector<std::uint64_t> actions;  // by the index of the name
  ActionPairs::History pairs;
  FalseGuards::Schedule schedule;
  std::vector<std::shared_ptr<const StepDetail>> guard_samples;  // steps whose guards are still to be tried
  ConditionCounts::Table conditions;
};

struct PendingStep {
  resolve::DefinitionId action;  // invalid: an unnamed disjunct, or the step is counted already
  bool is_hidden = false;
  std::shared_ptr<const StepDetail> detail;  // null: without --coverage, or the step is counted already
  std::shared_ptr<PendingStep> earlier;
  std::unique_ptr<CoverageCounts> folded;  // of this step and all before it; `earlier` is null then
  std::unique_ptr<const CoverageTracker::ActionCounts> correction;  // in place of a step; `earlier` is null then

  PendingStep() = default;
  PendingStep(resolve::DefinitionId taken, std::shared_ptr<PendingStep> before)
      : action(taken), earlier(std::move(before)) {}
  PendingStep(PendingStep&&) = default;
  PendingStep& operator=(PendingStep&&) = default;
  ~PendingStep() { base::ReleaseChain(earlier); }
};

// Adds steps to counts, and holds those of the steps that are certain.
class CoverageTracker::Counter {
 public:
  Counter(const std::shared_ptr<const program::Program>& program, const eval::ConstantValues& constants,
          eval::Evaluator& evaluator)
      : program_(program), evaluator_(evaluator), name_of_definition_(program->spec->definitions.size(), kNoName) {
    if (!evaluator.counts_truths()) return;
    pairs_.emplace(*program, evaluator);
    guards_.emplace(program, constants, evaluator.options());
    // Evaluating a step again would repeat its effects.
    may_replay_ = !program::HasEffects(*program);
  }

  void NoteBranching() {
    if (may_replay_ && !conditions_) conditions_.emplace(evaluator_);
  }

  [[nodiscard]] PendingStep MakeStep(const Candidate& from, const observe::ObservedStep& step,
                                     const Candidate& to) const {
    PendingStep pending(to.action, from.pending);
    if (!pairs_) return pending;
    StepDetail detail{to.action, step, {}, from.state, to.state, conditions_.has_value()};
    for (const HiddenStep* one = from.hidden.get(); one != nullptr && !one->from.empty(); one = one->earlier.get()) {
      detail.hidden.insert(detail.hidden.begin(), one->from);
    }
    pending.detail = std::make_shared<const StepDetail>(std::move(detail));
    return pending;
  }

  // Requires: every candidate descends from this step.
  void Commit(PendingStep& last) {
    if (last.earlier == nullptr && last.folded == nullptr) {
      Count(last, committed_);
    } else {
      const std::vector<const PendingStep*> chain = ChainOf(&last);
      if (chain.front()->folded) committed_ = *chain.front()->folded;
      for (const PendingStep* step : chain) Count(*step, committed_);
    }
    last = {};
    if (!guards_) return;
    for (const auto& sample : std::exchange(committed_.guard_samples, {})) {
      guards_->TryAround(sample->action, sample->step, sample->before, sample->after);
    }
  }

  void ForgetWriters() {
    for (ActionPairs::Place& place : committed_.pairs.places) place = {};
  }

  void Fold(PendingStep& last) {
    if (last.folded) return;
    const std::vector<const PendingStep*> chain = ChainOf(&last);
    auto counts = std::make_unique<CoverageCounts>(RootOf(chain));
    const auto count_all = [&] {
      for (const PendingStep* step : chain) Count(*step, *counts);
    };
    if (conditions_) {
      conditions_->Divert(counts->conditions, count_all);
    } else {
      count_all();
    }
    last = {};
    last.folded = std::move(counts);
  }

  [[nodiscard]] ActionCounts CountsOf(const PendingStep* last) const {
    ActionCounts counts;
    for (const auto& action : program_->actions) {
      if (action.is_leaf) counts.emplace(action.name, 0);
    }
    const std::vector<const PendingStep*> chain = ChainOf(last);
    const std::vector<std::uint64_t>& root = RootOf(chain).actions;
    for (std::size_t name = 0; name < root.size(); ++name) {
      if (root[name] > 0) counts[names_[name]] += root[name];
    }
    for (const PendingStep* step : chain) {
      if (step->action.is_valid()) ++counts[program_->spec->definition(step->action).name];
    }
    return counts;
  }

  // The logged steps and the correction of one chain, less those of the other.
  [[nodiscard]] ActionCounts DifferenceOf(const PendingStep* one, const PendingStep* other) const {
    ActionCounts difference;
    const auto add = [&](const PendingStep*& step, std::uint64_t sign) {
      if (step == nullptr) return;
      if (step->action.is_valid()) difference[program_->spec->definition(step->action).name] += sign;
      if (step->correction) {
        for (const auto& [name, count] : *step->correction) difference[name] += sign * count;
      }
      step = step->earlier.get();
    };
    while (one != other) {
      if (one != nullptr && one->is_hidden) {
        one = one->earlier.get();
      } else if (other != nullptr && other->is_hidden) {
        other = other->earlier.get();
      } else if (one != nullptr && other != nullptr && one->action.is_valid() && one->action == other->action) {
        one = one->earlier.get();
        other = other->earlier.get();
      } else {
        add(one, 1);
        add(other, -std::uint64_t{1});
      }
    }
    std::erase_if(difference, [](const auto& action) { return action.second == 0; });
    return difference;
  }

  void Restore(const ActionCounts& counts, Candidate* candidate) {
    CoverageCounts restored;
    for (const auto& [name, count] : counts) CountAt(IndexOfName(name), restored) = count;
    if (candidate == nullptr) {
      committed_ = std::move(restored);
      return;
    }
    candidate->pending = std::make_shared<PendingStep>();
    candidate->pending->folded = std::make_unique<CoverageCounts>(std::move(restored));
  }

  void Report(CheckResult& result) {
    result.coverage = CountsOf(nullptr);
    if (result.truths.empty()) result.truths = evaluator_.TruthCounts();
    if (conditions_) conditions_->Correct(committed_.conditions, result.truths);
    if (pairs_ && guards_) {
      result.pairs = committed_.pairs.seen;
      result.possible_pairs = pairs_->possible();
      result.guards = guards_->Counts();
    }
    RemoveImpossibleActions(*program_, result);
  }

 private:
  static constexpr std::uint32_t kNoName = UINT32_MAX;

  // The oldest first.
  static std::vector<const PendingStep*> ChainOf(const PendingStep* last) {
    std::vector<const PendingStep*> chain;
    for (; last != nullptr; last = last->earlier.get()) chain.push_back(last);
    std::reverse(chain.begin(), chain.end());
    return chain;
  }

  [[nodiscard]] const CoverageCounts& RootOf(const std::vector<const PendingStep*>& chain) const {
    return !chain.empty() && chain.front()->folded ? *chain.front()->folded : committed_;
  }

  static std::uint64_t& CountAt(std::uint32_t name, CoverageCounts& counts) {
    if (name >= counts.actions.size()) counts.actions.resize(name + 1);
    return counts.actions[name];
  }

  std::uint32_t IndexOfName(const std::string& name) {
    const auto index = static_cast<std::uint32_t>(std::find(names_.begin(), names_.end(), name) - names_.begin());
    if (index == names_.size()) names_.push_back(name);
    return index;
  }

  void Count(const PendingStep& step, CoverageCounts& counts) {
    if (step.action.is_valid()) {
      std::uint32_t& name = name_of_definition_[step.action.index];
      if (name == kNoName) name = IndexOfName(program_->spec->definition(step.action).name);
      ++CountAt(name, counts);
    }
    if (step.correction) [[unlikely]] {
      for (const auto& [name, count] : *step.correction) CountAt(IndexOfName(name), counts) += count;
    }
    if (step.detail) CountDetail(step.detail, counts);
  }

  void CountDetail(const std::shared_ptr<const StepDetail>& detail, CoverageCounts& counts) {
    const observe::ObservedStep& step = detail->step;
    if (conditions_ && detail->needs_replay) {
      const std::vector<eval::State>& hidden = detail->hidden;
      for (std::size_t i = 0; i < hidden.size(); ++i) {
        conditions_->Replay(nullptr, hidden[i], i + 1 < hidden.size() ? hidden[i + 1] : detail->before);
      }
      conditions_->Replay(step.action ? &*step.action : nullptr, detail->before, detail->after);
    }
    if (!detail->action.is_valid() || !pairs_) return;
    pairs_->Note(detail->action, step, detail->before, detail->after, counts.pairs);
    if (counts.schedule.IsDue(detail->action, step)) counts.guard_samples.push_back(detail);
  }

  std::shared_ptr<const program::Program> program_;
  eval::Evaluator& evaluator_;
  std::vector<std::string> names_;                 // of the actions that were taken
  std::vector<std::uint32_t> name_of_definition_;  // index in names_
  CoverageCounts committed_;
  std::optional<ActionPairs> pairs_;  // absent without --coverage, like the next two
  std::optional<FalseGuards> guards_;
  std::optional<ConditionCounts> conditions_;  // absent before the search branches
  bool may_replay_ = false;
};

CoverageTracker::CoverageTracker(const std::shared_ptr<const program::Program>& program,
                                 const eval::ConstantValues& constants, eval::Evaluator& evaluator)
    : counter_(std::make_unique<Counter>(program, constants, evaluator)) {}

CoverageTracker::~CoverageTracker() = default;

void CoverageTracker::NoteBranching() { counter_->NoteBranching(); }

void CoverageTracker::Advance(const Frontier& frontier, const observe::ObservedStep& step, Frontier& next,
                              bool is_complete) {
  if (is_complete && next.size() == 1) {
    PendingStep only = counter_->MakeStep(frontier[next.front().parent], step, next.front());
    counter_->Commit(only);
    next.front().pending.reset();
    unfolded_count_ = 0;
    return;
  }
  for (Candidate& to : next) {
    to.pending = std::make_shared<PendingStep>(counter_->MakeStep(frontier[to.parent], step, to));
  }
  if (++unfolded_count_ < kFoldInterval) return;
  unfolded_count_ = 0;
  Fold(next, is_complete);
}

void CoverageTracker::EndEvent(Frontier& next) {
  if (next.size() == 1) {
    if (next.front().pending) counter_->Commit(*next.front().pending);
    next.front().pending.reset();
    unfolded_count_ = 0;
  } else if (++unfolded_count_ >= kFoldInterval) {
    unfolded_count_ = 0;
    Fold(next, true);
  }
}

void CoverageTracker::AddStep(const Candidate& from, const observe::ObservedStep& step, Candidate& to) {
  to.pending = std::make_shared<PendingStep>(counter_->MakeStep(from, step, to));
}

void CoverageTracker::Extend(const Candidate& from, const observe::ObservedStep& step, Candidate& to) {
  AddStep(from, step, to);
  PendingStep* ancestor = to.pending.get();
  for (std::size_t i = 0; i < 2 * kFoldInterval && ancestor != nullptr; ++i) ancestor = ancestor->earlier.get();
  if (ancestor != nullptr) Fold({to}, false);
}

void CoverageTracker::AddHiddenStep(resolve::DefinitionId action, Candidate& to) {
  to.pending = std::make_shared<PendingStep>(action, std::move(to.pending));
  to.pending->is_hidden = true;
}

void CoverageTracker::CountFirst(Frontier& frontier) {
  if (std::ranges::none_of(frontier, [](const Candidate& one) { return one.pending != nullptr; })) return;
  Candidate& first = frontier.front();
  for (Candidate& other : std::span(frontier).subspan(1))
    SetCorrection(counter_->DifferenceOf(other.pending.get(), first.pending.get()), other);
  EndRun(&first);
  first.pending.reset();
}

const CoverageTracker::ActionCounts* CoverageTracker::CorrectionOf(const Candidate& candidate) {
  return candidate.pending ? candidate.pending->correction.get() : nullptr;
}

void CoverageTracker::SetCorrection(ActionCounts correction, Candidate& candidate) {
  candidate.pending = correction.empty() ? nullptr : std::make_shared<PendingStep>();
  if (candidate.pending) candidate.pending->correction = std::make_unique<const ActionCounts>(std::move(correction));
}

// The latest steps stay pending: most candidates that are apart now have one ancestor some steps back.
void CoverageTracker::Fold(const Frontier& frontier, bool is_complete) {
  // Hidden steps give chains different lengths, so one ancestor may precede another, whose folding releases it.
  std::vector<std::shared_ptr<PendingStep>> ancestors;
  for (const Candidate& candidate : frontier) {
    const std::shared_ptr<PendingStep>* ancestor = &candidate.pending;
    for (std::size_t i = 0; i < kFoldInterval && *ancestor != nullptr; ++i) ancestor = &(*ancestor)->earlier;
    if (ancestors.empty() || ancestors.back() != *ancestor) ancestors.push_back(*ancestor);
  }
  for (const std::shared_ptr<PendingStep>& ancestor : ancestors) {
    if (ancestor == nullptr) continue;
    if (is_complete && ancestors.size() == 1) {
      counter_->Commit(*ancestor);
    } else {
      counter_->Fold(*ancestor);
    }
  }
}

CoverageTracker::ActionCounts CoverageTracker::CountsOf(const Candidate* candidate) const {
  return counter_->CountsOf(candidate != nullptr ? candidate->pending.get() : nullptr);
}

void CoverageTracker::Restore(const ActionCounts& counts, Candidate* candidate) {
  counter_->Restore(counts, candidate);
}

void CoverageTracker::EndRun(const Candidate* end) {
  if (end != nullptr && end->pending) counter_->Commit(*end->pending);
  counter_->ForgetWriters();
  unfolded_count_ = 0;
}

void CoverageTracker::Report(const Candidate* end, CheckResult& result) {
  if (end != nullptr && end->pending) counter_->Commit(*end->pending);
  counter_->Report(result);
}

}  // namespace kelpie::refine
