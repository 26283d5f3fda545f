#include "checker/symbolic/induction.h"

#include <algorithm>
#include <stdexcept>

#include "checker/value/value_order.h"

namespace kelpie::symbolic {

using eval::ExprId;
using eval::State;
using Kind = InductionResult::Kind;

namespace {

class Induction {
 public:
  Induction(std::shared_ptr<const program::Program> program, eval::Evaluator& evaluator,
            const std::vector<ExprId>& conjuncts, const GuardLimits& limits, SolverCounts& counts)
      : program_(program),
        evaluator_(evaluator),
        conjuncts_(conjuncts),
        states_(std::move(program), {}, evaluator, evaluator.options().limits, limits, counts) {}

  InductionResult Run() {
    if (LookAtInitial()) LookAtSteps();
    return std::move(result_);
  }

 private:
  // The first conjunct that is false; an error is the result's.
  std::optional<ExprId> FirstFalse(const State& state) {
    for (const ExprId conjunct : conjuncts_) {
      const auto holds = evaluator_.Holds(conjunct, &state);
      if (!holds.ok()) {
        result_.kind = Kind::kError;
        result_.error = holds.error();
      }
      if (!holds.ok() || !holds.value()) return conjunct;
    }
    return std::nullopt;
  }

  // False: the result stands.
  bool LookAtInitial() {
    constexpr std::size_t kListedMax = 100'000;  // of more the solver is asked
    std::size_t count = 0;
    const eval::Status status = evaluator_.InitialStates([&](const State& state) {
      if (++count > kListedMax) return false;
      result_.broken = FirstFalse(state);
      if (!result_.broken) return true;
      result_.states = {state};
      return false;
    });
    if (result_.kind == Kind::kError) return false;
    if (result_.broken) {
      result_.kind = Kind::kInitial;
      return false;
    }
    if (!status && count <= kListedMax) return true;
    if (status && status->kind != eval::ErrorKind::kNotEnumerable) {
      result_.kind = Kind::kError;
      result_.error = status;
      return false;
    }
    states_.BeginWhere(program_->init);
    return Settle(Kind::kInitial);
  }

  void LookAtSteps() {
    states_.BeginWhere(conjuncts_);
    const auto& gap = states_.incomplete();
    const bool has_shapes = !gap || gap->name == "max-unknown-sequence";  // of some states, which may be enough
    if (has_shapes) states_.Take({.name = "induction"});
    (void)Settle(Kind::kStep);
  }

  bool Settle(Kind found_kind) {
    const FoundBehaviors found = states_.Find(1, conjuncts_);
    if (states_.disagreement()) throw std::logic_error("induction: " + states_.disagreement()->values);
    if (!found.behaviors.empty()) {
      result_.kind = found_kind;
      result_.states = found.behaviors.front().states;
      result_.broken = FirstFalse(result_.states.back());
      if (found_kind == Kind::kStep) NameStep(found.behaviors.front());
      return false;
    }
    if (states_.incomplete()) {
      result_.kind = Kind::kInconclusive;
      result_.incomplete = states_.incomplete();
    } else if (states_.error()) {
      result_.kind = Kind::kError;
      result_.error = states_.error();
    }
    return result_.kind == Kind::kInductive;
  }

  void NameStep(const Behavior& behavior) {
    const std::vector<std::optional<eval::Value>> pinned(behavior.states[1].begin(), behavior.states[1].end());
    const eval::ClaimedAction& claim = behavior.steps.front();
    eval::SuccessorRequest request;
    request.claim = claim.paths != nullptr ? &claim : nullptr;
    request.pinned = &pinned;
    (void)evaluator_.Successors(behavior.states[0], request, [&](const eval::Successor& successor) {
      if (!eval::SameState(successor.state, behavior.states[1])) return true;
      result_.action = successor.action();
      return false;
    });
  }

  std::shared_ptr<const program::Program> program_;
  eval::Evaluator& evaluator_;
  const std::vector<ExprId>& conjuncts_;
  UnknownStates states_;
  InductionResult result_;
};

}  // namespace

InductionResult CheckInductive(std::shared_ptr<const program::Program> program, eval::Evaluator& evaluator,
                               const std::vector<ExprId>& conjuncts, const GuardLimits& limits, SolverCounts& counts) {
  return Induction(std::move(program), evaluator, conjuncts, limits, counts).Run();
}

}  // namespace kelpie::symbolic
