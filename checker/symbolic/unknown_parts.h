// The inside of UnknownStates; the room's own header.
#pragma once

#include <functional>

#include "checker/symbolic/confirm.h"
#include "checker/symbolic/unknown_states.h"

namespace kelpie::symbolic {

using eval::ExprId;
using program::Mode;

// A state and how it was left, in the chain of those before.
struct UnknownLink {
  std::vector<SymValue> state;
  Way way;
  std::optional<eval::ClaimedAction> claim;
  std::string name;
  std::shared_ptr<const UnknownLink> earlier;
};

struct UnknownBranch {
  Term condition;  // of all that happened on it
  std::vector<SymValue> state;
  std::shared_ptr<const UnknownLink> past;  // null: no step yet
};

// What RegionStepper reads and sets.
struct UnknownParts {
  SymEvaluator& evaluator;
  std::vector<UnknownBranch>& branches;
  bool has_skipped_formula = false;  // since Begin; the branches may then have states that the formula rules out
};
UnknownParts PartsOf(UnknownStates& states);

class UnknownStates::Impl {
 public:
  Impl(std::shared_ptr<const program::Program> program, const eval::ConstantValues& constants,
       eval::Evaluator& evaluator, eval::EvalLimits eval_limits, GuardLimits limits, SolverCounts& counts)
      : program_(std::move(program)),
        concrete_(evaluator),
        confirmer_(program_, evaluator),
        limits_(limits),
        counts_(counts),
        e_(*program_, constants, SymOptionsOf(eval_limits, limits, /*is_lifting=*/false, nullptr), counts),
        blank_(program_->spec->variables.size()) {}

  void Begin() {
    e_.Begin(nullptr, nullptr);
    branches_.clear();
    initial_.clear();
    incomplete_.reset();
    error_.reset();
    disagreement_.reset();
    is_solver_ready_ = false;
    has_skipped_formula_ = false;
  }

  void BeginAt(const std::vector<State>& states) {
    Begin();
    for (const State& state : states)
      branches_.push_back({pool().True(), std::vector<SymValue>(state.begin(), state.end()), nullptr});
  }

  void BeginWhere(const std::vector<ExprId>& conjuncts);
  void Agree(const std::vector<PlaceFact>& places);
  void Require(const std::vector<ExprId>& predicates) {
    for (const ExprId predicate : predicates)
      Narrow([&](const UnknownBranch& branch) { return TruthIn(branch, predicate); });
  }
  void RequireSteps(const std::vector<program::ActionProperty>& properties) {
    for (const program::ActionProperty& property : properties) {
      Narrow([&](const UnknownBranch& branch) { return Keeps(branch, property); });
    }
  }
  void Take(const GuardRequest& request);
  FoundBehaviors Find(std::size_t count_max, const std::vector<ExprId>& broken);

  friend UnknownParts PartsOf(UnknownStates& states) { return Expose(states); }

  std::optional<Incomplete> incomplete_;
  std::optional<eval::EvalError> error_;
  std::optional<Disagreement> disagreement_;

 private:
  static UnknownParts Expose(UnknownStates& states) {
    return {states.impl_->e_, states.impl_->branches_, states.impl_->has_skipped_formula_};
  }
  TermPool& pool() { return e_.pool(); }
  void Stop(std::string name, std::uint64_t value, std::string option, std::string reason) {
    if (!incomplete_) incomplete_ = Incomplete{std::move(name), value, std::move(option), std::move(reason)};
  }
  std::shared_ptr<const Code> CodeOf(ExprId expr, Mode mode);
  bool Use(const std::shared_ptr<const Code>& code, const std::vector<SymValue>& state);
  void Narrow(const std::function<Term(const UnknownBranch&)>& truth);
  Term TruthIn(const UnknownBranch& branch, ExprId predicate);
  Term Keeps(const UnknownBranch& branch, const program::ActionProperty& property);
  Term Guarded(const UnknownBranch& branch, const std::function<Term()>& body);
  void NoteErrors();
  void StopAtShape(std::uint32_t slot);
  bool StartSolving();
  Answer CheckSparingly(Term condition);
  std::optional<Behavior> Read(const UnknownBranch& branch, const Valuation& valuation);
  bool IsConfirmed(const UnknownBranch& branch, const Behavior& behavior);

  std::shared_ptr<const program::Program> program_;
  eval::Evaluator& concrete_;
  Confirmer confirmer_;
  GuardLimits limits_;
  SolverCounts& counts_;
  SymEvaluator e_;
  State blank_;
  std::vector<UnknownBranch> branches_;
  std::vector<ExprId> initial_;  // what the first state satisfies
  std::map<std::pair<std::uint32_t, Mode>, std::shared_ptr<const Code>> codes_;
  std::unique_ptr<Solver> solver_;
  bool is_solver_ready_ = false;  // for the present pool
  bool has_skipped_formula_ = false;
};

}  // namespace kelpie::symbolic
