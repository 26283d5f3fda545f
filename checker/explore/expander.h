// Where one state leads to, judged but not yet kept: the part of an exploration that several threads do at once.
//
//   Expander expander(evaluator, store);
//   if (auto error = expander.Prepare()) ...
//   const Expansion expansion = expander.Expand(index, end, log);      // expansion.steps(), in the order of the search
//
// What a step leads to is looked up among the states that are known, and judged by constraints, invariants and action
// properties where it is not; then it is kept, if nothing is wrong with it. Who merges the expansions says in their
// order who found it first. Threads: one expander and one evaluator a thread.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/eval/running.h"
#include "checker/explore/cache/changed_value.h"
#include "checker/explore/cache/step_plans.h"
#include "checker/explore/expansion.h"
#include "checker/explore/predicate_judge.h"
#include "checker/explore/store/state_key.h"
#include "checker/explore/store/state_store.h"

namespace kelpie::explore {

class Expander {
 public:
  struct Options {
    bool continues = false;          // a step that breaks an invariant or property does not end the expansion
    bool keeps_known = false;        // steps to known states are wanted one by one
    bool leaves_out_broken = false;  // a step that breaks a property leads out of the model
    // Where effects are seen, one state after the other is judged as TLC does: what it then has to tell.
    eval::RunningExploration* running = nullptr;
    std::size_t thread = 0;  // which one of the store's
  };
  Expander(eval::Evaluator& evaluator, StateStore& store, Options options);

  // `before`: one of the same program that was prepared; what it evaluated is not evaluated again.
  [[nodiscard]] eval::Status Prepare(const Expander* before = nullptr);
  // May throw SpillFailure, and NoRoom where there are several threads.
  // `end`: of the states that are likely to be expanded next, all of which have their numbers.
  [[nodiscard]] Expansion Expand(std::uint32_t index, std::uint32_t end, ExpansionLog& log);

  // Judges an initial state, as a step without a parent.
  void JudgeInitial(const eval::State& state, JudgedStep& step, std::optional<eval::EvalError>& error);

  [[nodiscard]] bool is_plain() const { return key_.is_plain(); }
  [[nodiscard]] std::size_t key_width() const { return key_.width(); }

 private:
  void FindAllSteps(std::uint32_t index, const eval::State& state, ExpansionLog& log);
  // --- expander_groups.cpp
  void FindGroups(std::uint32_t index, std::uint32_t end, ExpansionLog& log);
  // Evaluates. False: the expansion ends.
  bool FindSteps(const StepPlan& plan, std::size_t index, ExpansionLog& log);
  bool ReplaySteps(StepPlan& plan, std::size_t question, ExpansionLog& log);
  void MakeNext(StepPlan& plan, std::size_t question, const PlannedStep& step);
  // --- expander.cpp
  // One more step of the expansion.
  bool Take(std::uint32_t index, const eval::State& state, eval::State& next, resolve::DefinitionId definition,
            ExpansionLog& log);
  // Of a step to a state that waits.
  void LoadKey(JudgedStep& step) const;
  // False: an error, or what ends the expansion.
  bool Judge(std::uint32_t index, const eval::State& state, eval::State& next, JudgedStep& step);
  bool JudgeState(std::uint32_t parent, const eval::State* parent_state, eval::State& next, JudgedStep& step);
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
  std::optional<StepPlans> plans_;
  bool numbers_new_ = false;  // a new state's values get numbers before it is judged
  PredicateMemo cut_off_{{}, PredicateMemo::Over::kState, false};  // is it out of the model, and breaks nothing?
  // Of the state that is expanded.
  eval::State state_;
  ChangedValue changed_;
  bool is_looked_for_ = false;            // the probe has found that the step being taken leads to a new state
  bool is_known_enough_ = false;          // of a known state there is nothing to judge or keep, but for properties
  JudgedStep step_;                       // being taken
  eval::State next_;                      // being replayed: the state but for what is assigned; empty: not needed yet
  std::optional<eval::EvalError> error_;  // of the step being judged
};

}  // namespace kelpie::explore
