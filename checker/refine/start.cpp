#include "checker/refine/start.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/eval/work_limit.h"
#include "checker/liveness/progress.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/explain/clause.h"
#include "checker/refine/explain/explainer.h"
#include "checker/refine/pinned_search.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

using eval::State;
using observe::ObservedStep;
using resolve::ExprId;

Frontier StartSearch::FromInit(const ObservedStep* initial) {
  SearchInit(initial);
  CheckResult& report = verdict_.report();
  if (initial != nullptr && report.check == Check::kCompletion) {
    const eval::WorkLimit limit(stepper_.budget().explain_work_max);
    ExplainInitial(stepper_.evaluator(), stepper_.constants(), *initial, report.explanations.front());
    if (eval::WorkLimit::is_reached())
      verdict_.Warn(trace::DoubtKind::kIncompleteReport,
                    WorkLimitWarning("the explanation is incomplete", stepper_.budget()));
  }
  return std::move(frontier_);
}

Frontier StartSearch::FromPredicate(const observe::Observation& first, const EventReference& where) {
  SearchPredicate(first, where);
  return std::move(frontier_);
}

bool StartSearch::Add(const State& state) {
  frontier_.push_back({state, nullptr, nullptr});
  return frontier_.size() <= listed_max_;
}

eval::Status StartSearch::Enumerate(eval::Evaluator& evaluator, const ObservedStep* shown,
                                    const eval::Evaluator::StateVisitor& visit, std::uint64_t retry_work_max) {
  Stepper::Pinned pinned;
  eval::SuccessorRequest request;
  if (shown != nullptr) {
    pinned = observe::PinnedValues(*shown, program_.spec->variables.size());
    request.pinned = &pinned;
  }
  std::optional<eval::WorkLimit> limit;
  const auto search = [&] { return evaluator.InitialStates(visit, request); };
  const SearchErrors errors = SearchPinned(request, RetryOn::kIncomparable, search, [&] {
    frontier_.clear();
    limit.emplace(retry_work_max);
  });
  return eval::WorkLimit::is_reached() ? errors.pinned : errors.last();
}

bool StartSearch::Complete(eval::FunctionRef<eval::Status()> enumerate, const std::vector<ExprId>& conjuncts,
                           const std::vector<observe::Fact>& known, const ObservedStep* initial,
                           const EventReference& where, eval::Status& status) {
  const Budget& budget = stepper_.budget();
  status = enumerate();
  const bool is_over = frontier_.size() > listed_max_;
  const bool is_unbounded = is_over || (status && status->kind == eval::ErrorKind::kNotEnumerable);
  const bool has_given_states = budget.log_start != nullptr && !budget.log_start->states.empty();
  const bool is_solved = is_unbounded && !has_given_states &&
                         symbolic_.BeginWhere(conjuncts, known, initial, where, frontier_, result_);
  if (is_over && !is_solved && budget.strategy != Strategy::kFrontier) {
    listed_max_ = std::max(listed_max_, budget.orders.cuts_max / 2);
    frontier_.clear();
    result_ = {};
    status = enumerate();
    // The states that were listed may still explain the trace.
    if (frontier_.size() > listed_max_) {
      result_.AddGap({{"max-cuts", budget.orders.cuts_max, "--max-cuts",
                       "there are more than " + std::to_string(listed_max_) +
                           " initial states; log an init event, or write LogInit in a mapping"}});
    }
  }
  verdict_.NoteGap(result_.gap);
  if (is_over && !is_solved && budget.strategy == Strategy::kFrontier) {
    verdict_.HitLimit(FrontierLimit(budget), where);
    return false;
  }
  MergeEqual(frontier_);
  verdict_.NoteFrontierSize(frontier_.size());
  if (const liveness::Progress* const progress = stepper_.progress()) {
    for (Candidate& candidate : frontier_) candidate.owed = progress->Begin();
  }
  if (is_solved) status.reset();
  if (status) result_.error = status;
  return !is_solved || frontier_.empty();
}

void StartSearch::Assume(const std::string& predicate, const std::string& cause) {
  verdict_.report().assumed_start = predicate;
  const std::string reason = " is not checked, because of " + cause;
  for (const std::string& name : std::set(program_.initial_properties.begin(), program_.initial_properties.end())) {
    verdict_.Warn(trace::DoubtKind::kUncheckedFormula, ("the initial condition of " + name).append(reason));
  }
}

void StartSearch::SearchInit(const ObservedStep* initial) {
  eval::Evaluator& evaluator = stepper_.evaluator();
  const EventReference nowhere;
  std::optional<std::string> broken;
  State breaking;
  std::optional<Explanation> broken_property;  // by the first state that breaks the initial condition of one
  const observe::LogStart* const given = stepper_.budget().log_start.get();
  const bool is_assumed = given != nullptr && given->is_assumed;
  if (is_assumed) Assume("LogInit", "LogInit");
  const auto visit = [&](const State& state) {
    if (initial != nullptr && !Stepper::IsObservedIn(state, *initial, result_)) return true;
    if (auto name = stepper_.properties().BrokenInvariant(state, result_.error)) {
      broken = std::move(name);
      breaking = state;
      return true;
    }
    if (!is_assumed && !program_.initial_property_exprs.empty()) {
      const auto first = evaluator.FirstFalse(program_.initial_property_exprs, state);
      if (!first.ok()) result_.error = first.error();
      if (first.ok() && first.value() && !broken_property) {
        broken_property = ExplainInitialProperty(evaluator, stepper_.constants(), *first.value(), state);
      }
      if (!first.ok() || first.value()) return true;
    }
    return Add(state);
  };
  const auto enumerate = [&] {
    eval::Status status;
    if (given != nullptr && !given->states.empty()) {
      (void)std::ranges::all_of(given->states, visit);
    } else {
      status = Enumerate(evaluator, initial, visit, eval::WorkLimit::kNone);
    }
    stepper_.NoteSampledDraw(nowhere, result_);
    return status;
  };
  std::vector<observe::Fact> known;
  if (initial != nullptr) {
    known = initial->reads;
    known.insert(known.end(), initial->updates.begin(), initial->updates.end());
  }
  std::vector<ExprId> conditions = program_.init;
  conditions.insert(conditions.end(), program_.initial_property_exprs.begin(), program_.initial_property_exprs.end());
  eval::Status status;
  if (!Complete(enumerate, conditions, known, initial, nowhere, status)) return;
  if (frontier_.empty()) {
    if (verdict_.StopIfIncomplete(result_.error, nowhere)) return;
    Explanation explanation{.check = Check::kCompletion, .remark = "no initial state of the spec agrees"};
    if (broken) explanation = ExplainInitialInvariant(stepper_, breaking, "every initial state breaks it");
    if (broken_property) explanation = std::move(*broken_property);
    return verdict_.Violate(std::move(explanation), std::nullopt);
  }
  if (broken_property || (broken && !broken->empty())) {
    verdict_.Warn(trace::DoubtKind::kSpecBreaksProperty, "an initial state of the spec breaks " +
                                                             (broken_property ? broken_property->name : *broken) +
                                                             "; the trace is checked from the other ones");
  }
  verdict_.NoteError(result_.error, nullptr);
}

namespace {

// The variable that a conjunct `x = e` or `x \\in S` gives values; nothing for any other.
std::optional<std::uint32_t> GivenVariable(const program::Program& program, ExprId id) {
  return program::VariableOnLeft(program, program.expr(id), {resolve::Builtin::kEqual, resolve::Builtin::kIn});
}

}  // namespace

// The predicate takes the place of Init: what gives variables values comes first, as in a type invariant.
void StartSearch::SearchPredicate(const observe::Observation& first, const EventReference& where) {
  const std::string& start = *stepper_.budget().start;
  const CheckResult& report = verdict_.report();
  auto anywhere = std::make_shared<program::Program>(program_);
  std::vector<ExprId> conjuncts;
  if (start.empty()) {
    conjuncts = stepper_.properties().InvariantConjuncts();
  } else if (const auto named = program_.spec->FindDefinition(start)) {
    conjuncts = program::ConjunctsOf(program_, program_.Body(*named));
  }
  Assume(start.empty() ? "all invariants" : start, "--start");
  const bool is_state = std::all_of(conjuncts.begin(), conjuncts.end(),
                                    [&](ExprId id) { return program_.expr(id).level <= resolve::Level::kState; });
  if (conjuncts.empty() || !is_state) {
    const std::string problem = start.empty()       ? "the model has no invariant"
                                : conjuncts.empty() ? program_.spec->name + " does not define " + start
                                                    : start + " is no predicate about states";
    const std::string expected = "a definition of " + program_.spec->name + " without parameters and primes";
    return verdict_.RejectInput({"bad-start", problem, start, expected, "name one: --start TypeOK"}, where);
  }
  std::stable_partition(conjuncts.begin(), conjuncts.end(),
                        [&](ExprId id) { return GivenVariable(program_, id).has_value(); });
  anywhere->init = conjuncts;
  // What the first event read is known of the state before it, unless hidden steps come between. An init event shows
  // the first state itself.
  const ObservedStep& step = first.steps.front();
  const bool is_initial = first.kind == trace::EventKind::kInit;
  const bool is_read = is_initial || stepper_.budget().hidden.actions.empty();
  ObservedStep known;
  if (is_read) known.updates = step.reads;
  if (is_read && (is_initial || first.kind == trace::EventKind::kObserve)) {
    known.updates.insert(known.updates.end(), step.updates.begin(), step.updates.end());
  }
  eval::Evaluator evaluator(anywhere, stepper_.constants(), stepper_.evaluator().options());
  std::optional<State> breaking;
  const auto visit = [&](const State& state) {
    if (observe::FirstReadMismatch(known.updates, state)) return true;
    if (stepper_.properties().BrokenInvariant(state, result_.error)) {
      if (!breaking) breaking = state;
      return true;
    }
    if (is_initial && !Stepper::IsObservedIn(state, step, result_))
      return true;  // what a mapping computes from the state
    return Add(state);
  };
  // A type invariant may have more states than could ever be listed.
  constexpr std::uint64_t kRetryWorkMax = 10'000'000;
  const auto enumerate = [&] { return Enumerate(evaluator, &known, visit, kRetryWorkMax); };
  eval::Status status;
  if (!Complete(enumerate, conjuncts, known.updates, is_initial ? &step : nullptr, where, status)) return;
  if (status && status->kind == eval::ErrorKind::kNotEnumerable) return FailAtInfinite(conjuncts, *status, where);
  if (result_.error && result_.error->kind == eval::ErrorKind::kUnassigned)
    result_.error->hint = "a predicate for --start says first of each variable in which set it is, as a TypeOK does";
  if (frontier_.empty() && result_.error) return verdict_.Fail(*result_.error, where);
  verdict_.NoteError(result_.error, nullptr);
  if (!frontier_.empty()) return;
  Explanation explanation{.check = Check::kCompletion};
  explanation.remark =
      "no state that satisfies " + *report.assumed_start + " is what the event " + (is_initial ? "shows" : "read");
  if (breaking) {
    explanation = ExplainInitialInvariant(
        stepper_, *breaking,
        "every first state that satisfies " + *report.assumed_start + " and fits the event breaks it");
  } else {
    const eval::WorkLimit limit(stepper_.budget().explain_work_max);
    ExplainShownState(stepper_.evaluator(), stepper_.constants(), conjuncts, known, explanation);
  }
  verdict_.Violate(std::move(explanation), where);
}

// States that cannot be listed: the variable whose set has no end is named.
void StartSearch::FailAtInfinite(const std::vector<ExprId>& conjuncts, const eval::EvalError& error,
                                 const EventReference& where) {
  std::string variable;
  for (const ExprId id : conjuncts) {
    const auto given = GivenVariable(program_, id);
    if (given && IsWithin(error.span, program_.expr(id).span)) variable = program_.spec->variables[*given].name;
  }
  frontier_.clear();
  verdict_.HitLimit({"start", 0,
                     "an event that shows " + (variable.empty() ? "all variables" : variable) +
                         " first, or a predicate --start that bounds it"},
                    where);
  verdict_.Warn(trace::DoubtKind::kIncompleteSearch,
                "the states that satisfy " + *verdict_.report().assumed_start +
                    " cannot be listed: " + (variable.empty() ? "" : variable + ": ") + error.message);
}

}  // namespace kelpie::refine
