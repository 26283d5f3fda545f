// Checks the steps that an Expander finds, stores the new states and writes the outcome to an ExpansionLog.
//
// The target of a step is looked up in the state store. A state that is not there is checked against the constraints
// and the invariants, and stored if it passes; every step is checked against the action properties. The thread that
// merges the logs decides which expansion found a state first. Threads: one checker and one evaluator a thread.
#pragma once

#include <optional>

#include "checker/eval/evaluator.h"
#include "checker/eval/running.h"
#include "checker/explore/expansion.h"
#include "checker/explore/predicate_judge.h"
#include "checker/explore/store/state_key.h"
#include "checker/explore/store/state_store.h"

namespace kelpie::explore {

class SuccessorChecker {
 public:
  struct Options {
    bool continues = false;          // a step that breaks an invariant or property does not end the expansion
    bool keeps_known = false;        // steps to known states are wanted one by one
    bool leaves_out_broken = false;  // a step that breaks a property leads out of the model
    // Where effects are seen, one state after the other is judged as TLC does: what it then has to tell.
    eval::RunningExploration* running = nullptr;
    std::size_t thread = 0;  // which one of the store's
  };
  SuccessorChecker(eval::Evaluator& evaluator, StateStore& store, Options options);

  // `before`: one of the same program that was prepared; what it evaluated is not evaluated again.
  [[nodiscard]] eval::Status Prepare(const SuccessorChecker* before);

  // Checks and logs one step from the state at `index`. False: the expansion ends. `is_looked_for`: FindRow has just
  // shown that `next` is not in the store.
  bool Take(std::uint32_t index, const eval::State& state, eval::State& next, resolve::DefinitionId definition,
            bool is_looked_for, ExpansionLog& log);
  // Judges an initial state, as a step without a parent.
  void JudgeInitial(const eval::State& state, JudgedStep& step, std::optional<eval::EvalError>& error);

  // Looks a state up by the numbers of its values; found() is then its place in the store.
  [[nodiscard]] bool FindRow(Row numbers, std::uint32_t tag) { return store_.FindRow(probe_, numbers, tag); }
  [[nodiscard]] std::uint32_t found() const { return probe_.found; }
  // The value numbers of the state that was looked up last.
  [[nodiscard]] Row row() const { return probe_.row; }
  // True if a step to a stored state needs no Take as long as it satisfies the action properties.
  [[nodiscard]] bool is_known_enough() const { return is_known_enough_; }
  // False also if a property cannot be evaluated; Take reports why.
  [[nodiscard]] bool SatisfiesProperties(const eval::State& state, Row numbers, const eval::State& next,
                                         Row next_numbers) {
    const auto broken = properties_.FirstBroken(state, numbers, next, next_numbers);
    return broken.ok() && !broken.value();
  }

  [[nodiscard]] bool is_plain() const { return key_.is_plain(); }
  [[nodiscard]] const StateKey& key() const { return key_; }
  [[nodiscard]] std::size_t key_width() const { return key_.width(); }

 private:
  // Of a step to a state that waits.
  void LoadKey(JudgedStep& step) const;
  // False: an error, or what ends the expansion.
  bool Judge(std::uint32_t index, const eval::State& state, eval::State& next, bool is_looked_for, JudgedStep& step);
  bool JudgeState(std::uint32_t parent, const eval::State* parent_state, eval::State& next, bool is_looked_for,
                  JudgedStep& step);
  bool JudgeModel(std::uint32_t parent, const eval::State* from, const eval::State& next, bool is_stored,
                  JudgedStep& step);
  bool JudgeProperties(std::uint32_t index, const eval::State& state, const eval::State& next, JudgedStep& step);
  bool JudgeInvariants(const eval::State& next, const eval::State* known, JudgedStep& step);
  void Keep(const eval::State& next, std::uint32_t parent, JudgedStep& step);
  void LookAt(std::uint32_t level) const {
    if (options_.running != nullptr) options_.running->LookAt(level);
  }
  [[nodiscard]] std::uint32_t LevelAfter(std::uint32_t parent) const {
    return parent == kNoParent ? 1 : store_.level(parent) + 1;
  }
  bool FailWith(const eval::EvalError& error) {
    error_ = error;
    return false;
  }

  eval::Evaluator& evaluator_;
  const program::Program& program_;
  StateStore& store_;
  const Options options_;
  StateKey key_;
  PredicateJudge constraints_;
  PredicateJudge invariants_;
  StepJudge properties_;
  StateStore::Probe probe_;
  bool numbers_new_ = false;  // a new state's values get numbers before it is judged
  bool is_known_enough_ = false;
  JudgedStep step_;                       // being taken
  std::optional<eval::EvalError> error_;  // of the step being judged
};

}  // namespace kelpie::explore
