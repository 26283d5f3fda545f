// What states lead to, written down for who merges it: one after the other, so that reading it costs little where
// another thread wrote it.
//
//   ExpansionLog log;
//   log.Begin();  log.Count(action);  log.AddFound(action, place, false);  const Expansion expansion = log.End();
//   for (const FoundStep& step : expansion.steps()) ...
//
// Threads: one writes. Others read what it ended while it writes no more, or another log.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/explore/reused_list.h"
#include "checker/explore/store/state_order.h"

namespace kelpie::explore {

// A step and all that was found out about it.
struct JudgedStep {
  std::uint32_t known = kNoParent;    // the place of the state it leads to, when that had a number
  std::uint32_t kept = kNoParent;     // when it had none, and was kept by now: its place
  std::uint32_t waiting = kNoParent;  // when who merges keeps it: where it waits (waiting_rows.h)
  bool is_other = false;              // known by its key: that is another state
  eval::State next;                   // where it is not known, or another one, the state itself; of what fails always
  eval::State key;                    // and its key, where states are not their own
  resolve::DefinitionId definition;
  bool is_in_model = true;  // satisfies the constraints
  // Indexes in Program::invariants and Program::action_properties of the first that it breaks.
  std::optional<std::uint32_t> broken_invariant;
  std::optional<std::uint32_t> broken_property;
};

// The same in short: most steps lead to a state that is known or was kept, and break nothing.
struct FoundStep {
  static constexpr std::uint32_t kKnown = UINT32_MAX;
  static constexpr std::uint32_t kKept = UINT32_MAX - 1;
  static constexpr std::uint32_t kWaiting = UINT32_MAX - 2;

  resolve::DefinitionId definition;
  std::uint32_t place = kNoParent;  // of the state; of a kWaiting where it waits (waiting_rows.h)
  std::uint32_t judged = kKept;     // else where Expansion::judged has the step
};

class ExpansionLog;

// The steps from one state. Valid until its log is cleared.
class Expansion {
 public:
  struct ActionSteps {
    resolve::DefinitionId definition;
    std::uint32_t count = 0;
  };

  // Steps in the order of the search, up to the first that fails; with `continues` all. Those that lead to known
  // states and break nothing are only counted, unless the expander keeps them.
  [[nodiscard]] std::span<const FoundStep> steps() const;
  [[nodiscard]] const JudgedStep& judged(const FoundStep& step) const;
  // What follows the last step is not known: it breaks something, or its state cannot be judged.
  [[nodiscard]] bool is_cut_off() const;
  // How many there were of each action, those in steps() included.
  [[nodiscard]] std::span<const ActionSteps> counts() const;
  // States between the actions of A \cdot B.
  [[nodiscard]] std::uint64_t between_count() const { return between_count_; }
  // Nothing follows the state.
  [[nodiscard]] bool is_end() const { return count_begin_ == count_end_; }
  // Ended the search, or null; is_error_of_step: it was met when the last step was judged.
  [[nodiscard]] const eval::EvalError* error() const;
  [[nodiscard]] bool is_error_of_step() const { return is_error_of_step_; }
  [[nodiscard]] bool is_found() const { return log_ != nullptr; }

 private:
  friend class ExpansionLog;
  static constexpr std::uint32_t kNoError = UINT32_MAX;

  const ExpansionLog* log_ = nullptr;
  std::uint64_t between_count_ = 0;
  std::uint32_t count_begin_ = 0;
  std::uint32_t count_end_ = 0;
  std::uint32_t step_begin_ = 0;
  std::uint32_t step_end_ = 0;
  std::uint32_t error_ = kNoError;
  bool is_error_of_step_ = false;
};

class ExpansionLog {
 public:
  void Begin() {
    now_ = {};
    now_.count_begin_ = static_cast<std::uint32_t>(counts_.size());
    now_.step_begin_ = static_cast<std::uint32_t>(steps_.size());
  }
  void Count(resolve::DefinitionId definition) {
    // Ways of one action follow one another.
    for (std::size_t i = counts_.size(); i-- > now_.count_begin_;) {
      if (counts_[i].definition != definition) continue;
      ++counts_[i].count;
      return;
    }
    counts_.push_back({definition, 1});
  }
  // A step that was counted, to a state that is known or was kept.
  void AddFound(resolve::DefinitionId definition, std::uint32_t place, bool is_known) {
    steps_.push_back({definition, place, is_known ? FoundStep::kKnown : FoundStep::kKept});
  }
  // Any other one, whose memory is taken.
  void AddJudged(JudgedStep& step) {
    steps_.push_back({step.definition, kNoParent, static_cast<std::uint32_t>(judged_.size())});
    std::swap(judged_.Add(), step);
  }
  // A step that was counted, to a state that is there or will be when it is merged.
  void AddWaiting(resolve::DefinitionId definition, std::uint32_t place) {
    steps_.push_back({definition, place, FoundStep::kWaiting});
    has_waiting_ = true;
  }
  void Fail(const eval::EvalError& error, bool is_of_step) {
    now_.error_ = static_cast<std::uint32_t>(errors_.size());
    now_.is_error_of_step_ = is_of_step;
    errors_.push_back(error);
  }
  void AddBetween(std::uint64_t count) { now_.between_count_ += count; }
  [[nodiscard]] Expansion End() {
    now_.log_ = this;
    now_.count_end_ = static_cast<std::uint32_t>(counts_.size());
    now_.step_end_ = static_cast<std::uint32_t>(steps_.size());
    return now_;
  }

  // It holds values of the thread that wrote it, or states for the one that merges to keep: to be merged while nobody
  // is at work.
  [[nodiscard]] bool has_values() const { return judged_.size() > 0 || !errors_.empty() || has_waiting_; }
  // Lets go of all expansions.
  void Clear() {
    for (JudgedStep& step : judged_) {
      step.next.clear();
      step.key.clear();
    }
    judged_.Shrink(0);
    has_waiting_ = false;
    counts_.clear();
    steps_.clear();
    errors_.clear();
  }

 private:
  friend class Expansion;
  std::vector<Expansion::ActionSteps> counts_;
  std::vector<FoundStep> steps_;
  ReusedList<JudgedStep> judged_;
  std::vector<eval::EvalError> errors_;
  bool has_waiting_ = false;
  Expansion now_;  // that is being written
};

inline std::span<const FoundStep> Expansion::steps() const {
  return {log_->steps_.data() + step_begin_, step_end_ - step_begin_};
}
inline const JudgedStep& Expansion::judged(const FoundStep& step) const { return log_->judged_[step.judged]; }
inline bool Expansion::is_cut_off() const {
  if (error_ != kNoError) return true;
  if (step_begin_ == step_end_ || steps().back().judged >= FoundStep::kWaiting) return false;
  const JudgedStep& last = judged(steps().back());
  return last.broken_invariant || last.broken_property;
}
inline std::span<const Expansion::ActionSteps> Expansion::counts() const {
  return {log_->counts_.data() + count_begin_, count_end_ - count_begin_};
}
inline const eval::EvalError* Expansion::error() const { return error_ == kNoError ? nullptr : &log_->errors_[error_]; }

}  // namespace kelpie::explore
