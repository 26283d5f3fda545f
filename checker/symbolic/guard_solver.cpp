#include "checker/symbolic/guard_solver.h"

#include <algorithm>

#include "checker/eval/action/false_assertion.h"
#include "checker/eval/formula_costs.h"
#include "checker/eval/work_meter.h"
#include "checker/symbolic/confirm.h"
#include "checker/value/value_order.h"

namespace kelpie::symbolic {

using eval::State;

Incomplete WhyUnanswered(const Solver& solver, Answer answer, const SolverLimits& limits, const std::string& what) {
  if (answer == Answer::kSat) return {"solver", 0, "", what + ": numbers with more digits than the limit"};
  const std::string reason = what + ": " + solver.reason();
  switch (solver.cause()) {
    case StopCause::kResources: return {"solver", limits.resource_max, "--solver-resources", reason};
    case StopCause::kTime:
      return {"solver", limits.timeout_ms > 0 ? limits.timeout_ms : limits.nonlinear_ms, "--solver-timeout", reason};
    case StopCause::kInterrupted: return {"interrupted", 0, "the same command", reason};
    case StopCause::kUndecided: break;
  }
  return {"solver", 0, "", reason};
}

class GuardSolver::Impl {
 public:
  Impl(std::shared_ptr<const program::Program> program, const eval::ConstantValues& constants,
       eval::Evaluator& evaluator, eval::EvalLimits eval_limits, GuardLimits limits, SolverCounts& counts)
      : program_(std::move(program)),
        confirmer_(program_, evaluator),
        limits_(limits),
        counts_(counts),
        costs_(evaluator.options().costs),
        loops_(*program_, constants, evaluator.options()),
        symbolic_(*program_, constants, SymOptionsOf(eval_limits, limits, limits.is_lifting, &loops_), counts) {
    auto made = program::Compile(*program_, program_->next, program::Mode::kStep, {});
    code_ = std::move(made.code);
    compile_error_ = std::move(made.message);
  }

  GuardAnswer Solve(const GuardRequest& request);
  std::vector<GuardCore> Explain(const GuardRequest& request);

 private:
  bool Start(GuardAnswer& answer);
  void SolveAll(const GuardRequest& request, GuardAnswer& answer);
  void SolveWay(const Way& way, const GuardRequest& request, GuardAnswer& answer);
  std::optional<Term> AreLikely(const Way& way, const std::vector<eval::Value>& values);
  void CheckErrors(const GuardRequest& request, GuardAnswer& answer);
  TermPool& pool() { return symbolic_.pool(); }

  std::shared_ptr<const program::Program> program_;
  Confirmer confirmer_;
  GuardLimits limits_;
  SolverCounts& counts_;
  std::shared_ptr<eval::FormulaCosts> costs_;  // may be null
  ConcreteLoops loops_;
  SymEvaluator symbolic_;
  std::shared_ptr<const Code> code_;
  std::string compile_error_;
  std::unique_ptr<Solver> solver_;  // once started, for all steps
};

bool GuardSolver::Impl::Start(GuardAnswer& answer) {
  if (solver_) {
    solver_->Restart(pool());
    return true;
  }
  SolverStart start = StartSolver(pool(), limits_.solver, counts_);
  solver_ = std::move(start.solver);
  if (!solver_) answer.incomplete = Incomplete{"solver", 0, "", start.error};
  return solver_ != nullptr;
}

GuardAnswer GuardSolver::Impl::Solve(const GuardRequest& request) {
  GuardAnswer answer;
  if (code_ == nullptr) {
    answer.incomplete = Incomplete{"unsupported", 0, "", compile_error_};
    return answer;
  }
  try {
    SolveAll(request, answer);
  } catch (const Unsupported& gap) {
    if (!answer.incomplete) answer.incomplete = Incomplete{"unsupported", 0, "", request.name + ": " + gap.what};
  } catch (const Failure& failure) {
    answer.error = failure.error;
  }
  return answer;
}

void GuardSolver::Impl::SolveAll(const GuardRequest& request, GuardAnswer& answer) {
  const bool names_action = request.claim != nullptr && request.claim->needs_application();
  const eval::CostScope cost = names_action ? eval::CostScope(costs_.get(), *program_, request.claim->paths->definition)
                                            : eval::CostScope(costs_.get(), *program_, program_->next);
  symbolic_.Begin(code_, request.state);
  StepWalker walker(symbolic_, request, costs_.get());
  walker.Walk(code_->units[0].body);
  answer.incomplete = walker.incomplete();
  if (!answer.incomplete && symbolic_.was_cut()) {
    answer.incomplete = Incomplete{"max-unknown-sequence", limits_.sequence_length_max, "--max-unknown-sequence",
                                   "a longer unknown sequence was not tried"};
  }
  if (!Start(answer)) return;
  for (const Way& way : walker.ways()) {
    if (way.is_finished && !answer.disagreement) SolveWay(way, request, answer);
  }
  CheckErrors(request, answer);
}

void GuardSolver::Impl::SolveWay(const Way& way, const GuardRequest& request, GuardAnswer& answer) {
  const auto stop = [&](std::string name, std::uint64_t value, std::string option, std::string reason) {
    if (!answer.incomplete)
      answer.incomplete = Incomplete{std::move(name), value, std::move(option), std::move(reason)};
  };
  const eval::CostScope cost(costs_.get(), *program_, way.action);
  std::vector<Term> asserted{way.condition, pool().Not(pool().Or(way.errors))};
  std::size_t witness_count = 0;
  bool is_open = !pool().is_false(asserted[1]);
  const std::optional<Term> likely = request.likely.empty() ? std::nullopt : AreLikely(way, request.likely);
  if (likely) asserted.push_back(*likely);
  solver_->Push();
  for (const Term term : asserted) solver_->Assert(term);
  while (is_open) {
    Assignment model;
    // A query that is settled without the solver is none.
    if (std::any_of(asserted.begin(), asserted.end(), [&](Term t) { return !pool().is_constant(t); })) {
      if (!symbolic_.MayQuery(asserted)) {
        stop("work", 0, "", "more evaluation work");
        break;
      }
      eval::WorkMeter::Count(eval::Work::kQuery);
      const Answer result = solver_->Check(request.name, {});
      if (result == Answer::kUnsat) break;
      const std::optional<Assignment> found = result == Answer::kSat ? solver_->Model() : std::nullopt;
      if (!found) {
        if (!answer.incomplete) {
          answer.incomplete =
              WhyUnanswered(*solver_, result, limits_.solver, request.name + ": the solver answered unknown");
        }
        break;
      }
      model = *found;
    }
    const Valuation valuation = pool().EvaluateAll(model);
    const std::vector<SymValue> next = way.NextState();
    const std::optional<State> predicted = ValuesUnder(next, valuation);
    if (!predicted) {
      stop("unsupported", 0, "", request.name + ": the next state has a part that cannot be made finite");
      break;
    }
    confirmer_.Confirm(way, confirmer_.ClaimOf(way, valuation, request.claim), *predicted, request, answer);
    if (answer.disagreement || answer.error || answer.incomplete) break;
    if (++witness_count > request.witnesses_max.value_or(limits_.witnesses_max)) {
      stop("max-witnesses", limits_.witnesses_max, "--max-witnesses",
           request.name + ": more successors than the limit");
      break;
    }
    if (pool().lifted().size() == pool().unknowns().size()) break;  // there is no other assignment
    const Term again = symbolic_.EqualsState(next, *predicted);
    if (pool().is_true(again)) break;
    asserted.push_back(pool().Not(again));
    solver_->Assert(asserted.back());
  }
  solver_->Pop();
  if (!likely || answer.incomplete || answer.error || answer.disagreement) return;
  // Are there others?
  asserted[2] = pool().True();
  const Term rest = pool().And(std::move(asserted));
  if (pool().is_false(rest) ||
      (!pool().is_constant(rest) && solver_->Check(request.name, {&rest, 1}) == Answer::kUnsat))
    return;
  stop("max-witnesses", request.likely.size(), "--guards z3 and a total order of the events",
       request.name + ": only values that the trace shows were tried for what it does not say");
}

// What the way binds without knowing it is one of these numbers and strings. Nothing: it binds none.
std::optional<Term> GuardSolver::Impl::AreLikely(const Way& way, const std::vector<eval::Value>& values) {
  std::vector<Term> all;
  for (const WayBinding& binding : way.bindings) {
    if (binding.value.kind() != SymKind::kInt && binding.value.kind() != SymKind::kString) continue;
    std::vector<Term> any;
    for (const eval::Value& value : values) any.push_back(symbolic_.Equals(binding.value, SymValue(value), {}, false));
    all.push_back(pool().Or(std::move(any)));
  }
  return all.empty() ? std::nullopt : std::optional(pool().And(std::move(all)));
}

// Does some assignment end in an error, on whatever way? One query asks for all of them, for there
// are many that cannot happen: fields that only other records of a set have, behind a guard.
void GuardSolver::Impl::CheckErrors(const GuardRequest& request, GuardAnswer& answer) {
  if (answer.error || answer.disagreement) return;
  std::erase_if(symbolic_.errors(),
                [&](const ErrorCase& possible) { return eval::IsFalseAssertion(symbolic_.program(), possible.error); });
  std::vector<Term> all;
  for (const ErrorCase& possible : symbolic_.errors()) all.push_back(possible.when);
  const Term any = pool().Or(std::move(all));
  if (pool().is_false(any)) return;
  if (!pool().is_constant(any) && !symbolic_.MayQuery({any})) symbolic_.GiveUp("a query beyond the limit on work", {});
  const Answer result = pool().is_constant(any) ? Answer::kSat : solver_->Check(request.name + ": error", {&any, 1});
  if (result == Answer::kUnsat) return;
  const std::optional<Assignment> model =
      result == Answer::kSat && !pool().is_constant(any) ? solver_->Model() : std::optional(Assignment{});
  if (result == Answer::kUnknown || !model) {
    if (answer.incomplete) return;
    answer.incomplete =
        WhyUnanswered(*solver_, result, limits_.solver, request.name + ": whether an error can occur is unknown");
    return;
  }
  const Valuation valuation = pool().EvaluateAll(*model);
  for (const ErrorCase& possible : symbolic_.errors()) {
    if (valuation[possible.when.index] != 1) continue;
    answer.error = possible.error;
    return;
  }
}

std::vector<GuardCore> GuardSolver::Impl::Explain(const GuardRequest& request) {
  std::vector<GuardCore> cores;
  GuardAnswer unused;
  if (code_ == nullptr) return cores;
  symbolic_.Begin(code_, request.state);
  StepWalker walker(symbolic_, request);
  try {
    walker.Walk(code_->units[0].body);
  } catch (const Unsupported&) {
    return cores;  // without a reason, then
  }
  if (!Start(unused)) return cores;
  constexpr std::size_t kCoresMax = 64;  // of more ways nobody reads the reasons
  const std::uint64_t unknown_count = counts_.unknown;  // one query that reaches a limit is enough to wait for
  for (const Way& way : walker.ways()) {
    if (cores.size() >= kCoresMax || counts_.unknown > unknown_count) break;
    std::vector<Term> terms;
    for (const WayConjunct& conjunct : way.conjuncts) terms.push_back(conjunct.term);
    const std::string name = request.name + ": core";
    if (solver_->Check(name, terms) != Answer::kUnsat) continue;
    GuardCore core;
    for (const std::size_t position : ShrinkCore(*solver_, name, terms)) {
      const NodeId node = way.conjuncts[position].node;
      if (node == program::kNoNode) {
        core.has_observation = true;
      } else {
        core.conjuncts.push_back(code_->node(node).origin);
      }
    }
    cores.push_back(std::move(core));
  }
  return cores;
}

GuardSolver::GuardSolver(std::shared_ptr<const program::Program> program, const eval::ConstantValues& constants,
                         eval::Evaluator& evaluator, eval::EvalLimits eval_limits, GuardLimits limits,
                         SolverCounts& counts)
    : impl_(std::make_unique<Impl>(std::move(program), constants, evaluator, eval_limits, limits, counts)) {}
GuardSolver::~GuardSolver() = default;

GuardAnswer GuardSolver::Solve(const GuardRequest& request) { return impl_->Solve(request); }
std::vector<GuardCore> GuardSolver::Explain(const GuardRequest& request) { return impl_->Explain(request); }

}  // namespace kelpie::symbolic
