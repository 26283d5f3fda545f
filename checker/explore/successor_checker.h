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
    // For the caches of this worker: a quarter for steps, a quarter for predicates, and half for symmetric images.
    std::size_t cache_bytes = SIZE_MAX;
  };
  SuccessorChecker(eval::Evaluator& evaluator, StateStore& store, Options options);

  // `before`: one of the same program that was prepared; what it evaluated is not evaluated again.
  [[nodiscard]] eval::Status Prepare(const SuccessorChecker* before);

  // The following steps are those from the state at `index`. Its row lives until the next call.
  void Begin(std::uint32_t index, Row row) {
    parent_ = index;
    state_.Reset(row);
  }
  [[nodiscard]] const eval::State& state() { return state_.values(); }
  // Checks and logs one step. False: the expansion ends. `interns`: row() has no kNoNumber afterwards.
  bool Take(eval::State& next, resolve::DefinitionId definition, bool interns, ExpansionLog& log);
  // The same of a cached step, which leads to a row with this tag.
  bool Take(std::span<const ColumnWrite> writes, std::uint32_t tag, resolve::DefinitionId definition,
            ExpansionLog& log);
  // Judges an initial state, as a step without a parent.
  void JudgeInitial(const eval::State& state, JudgedStep& step, std::optional<eval::EvalError>& error);

  // Of the state that the last evaluated step leads to.
  [[nodiscard]] Row row() const { return probe_.row; }

  [[nodiscard]] bool is_plain() const { return key_.is_plain(); }
  [[nodiscard]] const StateKey& key() const { return key_; }
  [[nodiscard]] std::size_t key_width() const { return key_.width(); }

 private:
  // Of a step to a state that waits.
  void LoadKey(JudgedStep& step) const;
  // False: an error, or what ends the expansion.
  bool TakeNext(resolve::DefinitionId definition, bool is_found, ExpansionLog& log);
  bool Judge(bool is_found, JudgedStep& step);
  bool JudgeState(bool is_found, JudgedStep& step);
  bool JudgeModel(bool is_stored, JudgedStep& step);
  bool JudgeProperties(JudgedStep& step);
  bool JudgeInvariants(JudgedStep& step);
  void Keep(JudgedStep& step);
  void LookAt(std::uint32_t level) const {
    if (options_.running != nullptr) options_.running->LookAt(level);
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
  bool is_known_enough_ = false;  // a step to a stored state needs no check
  RowDecoder decoder_;
  // The step that is being checked.
  std::uint32_t parent_ = kNoParent;
  LazyState state_{decoder_};
  LazyState next_{decoder_};
  std::uint64_t changed_ = 0;             // VariableBit of each variable that may differ
  JudgedStep step_;                       // being taken
  std::optional<eval::EvalError> error_;  // of the step being judged
};

}  // namespace kelpie::explore
