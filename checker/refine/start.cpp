// Where a trace begins: in an initial state of the spec, or in any that satisfies a predicate.
#include <algorithm>

#include "checker/program/formula_parts.h"
#include "checker/refine/checker.h"
#include "checker/refine/explain/explainer.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;
using observe::ObservedStep;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

void Checker::Start(const ObservedStep* initial) {
  is_started_ = true;
  const EventReference nowhere;
  std::vector<std::optional<Value>> pinned;
  eval::SuccessorRequest request;
  if (initial != nullptr) {
    pinned = observe::PinnedValues(*initial, program_->spec->variables.size());
    request.pinned = &pinned;
  }
  std::optional<std::string> broken;
  std::optional<Explanation> broken_property;  // by the first state that breaks the initial condition of one
  bool is_over = false;
  const auto visit = [&](const State& state) {
    if (initial != nullptr && !IsObservedIn(state, *initial)) return true;
    if (auto name = BrokenInvariant(state, nullptr)) {
      broken = std::move(name);
      return true;
    }
    if (!program_->initial_property_exprs.empty()) {
      const auto first = evaluator_->FirstFalse(program_->initial_property_exprs, state);
      if (!first.ok()) step_error_ = first.error();
      if (first.ok() && first.value() && !broken_property) {
        broken_property = ExplainInitialProperty(*evaluator_, constants_, *first.value(), state);
      }
      if (!first.ok() || first.value()) return true;
    }
    frontier_.push_back({state, nullptr, nullptr});
    is_over = frontier_.size() > budget_.frontier_max;
    return !is_over;
  };
  auto status = evaluator_->InitialStates(visit, request);
  // An observed value of another kind disagrees; it is no error of the specification. Text order decides.
  if (status && status->kind == eval::ErrorKind::kIncomparable && initial != nullptr) {
    frontier_.clear();
    status = evaluator_->InitialStates(visit, {});
  }
  const bool is_endless = is_over || (status && status->kind == eval::ErrorKind::kNotEnumerable);
  std::vector<observe::Fact> known;
  if (initial != nullptr) {
    known = initial->reads;
    known.insert(known.end(), initial->updates.begin(), initial->updates.end());
  }
  NoteSampledDraw();
  std::vector<ExprId> conditions = program_->init;
  conditions.insert(conditions.end(), program_->initial_property_exprs.begin(), program_->initial_property_exprs.end());
  if (is_endless && HoldStart(conditions, known, nowhere)) {
    if (!frontier_.empty()) return;
    is_over = false;
    status.reset();
  }
  if (is_over) {
    FailAtLimit("max-frontier", budget_.frontier_max, "--max-frontier", nowhere);
    return;
  }
  MergeEqual(frontier_);
  BeginOwing();
  if (status) step_error_ = status;
  if (frontier_.empty() && step_error_) {
    FailWithError(nowhere);
  } else if (frontier_.empty() && lost_) {
    FailAtLimit(lost_->name, lost_->value, lost_->option, nowhere);
  } else if (frontier_.empty()) {
    result_.verdict = Verdict::kViolates;
    Explanation explanation;
    explanation.check = broken ? Check::kInvariant : Check::kCompletion;
    explanation.name = broken.value_or("");
    explanation.remark = broken ? "every initial state breaks it" : "no initial state of the spec agrees";
    if (broken_property) explanation = std::move(*broken_property);
    result_.check = explanation.check;
    result_.explanations.push_back(std::move(explanation));
    is_final_ = true;
  } else if (broken_property || (broken && !broken->empty())) {
    result_.warnings.push_back("an initial state of the spec breaks " +
                               (broken_property ? broken_property->name : *broken) +
                               "; the trace is checked from the other ones");
  }
  result_.frontier_max = std::max<std::uint64_t>(result_.frontier_max, frontier_.size());
  if (!is_final_) WarnOfError(nullptr);
}

namespace {

// The variable that a conjunct `x = e` or `x \\in S` gives values; nothing for any other.
std::optional<std::uint32_t> GivenVariable(const program::Program& program, ExprId id) {
  const Expr& e = program.expr(id);
  const bool gives =
      e.kind == ExprKind::kBuiltin && (e.builtin == resolve::Builtin::kEqual || e.builtin == resolve::Builtin::kIn);
  if (!gives) return std::nullopt;
  const Expr& left = program.expr(e.operands[0]);
  return left.kind == ExprKind::kVariable ? std::optional(left.variable.index) : std::nullopt;
}

}  // namespace

// The predicate takes the place of Init: what gives variables values comes first, as in a type invariant.
void Checker::StartAnywhere(const observe::Observation& first, const EventReference& where) {
  is_started_ = true;
  auto anywhere = std::make_shared<program::Program>(*program_);
  std::vector<ExprId> conjuncts;
  if (budget_.start->empty()) {
    for (const program::PredicatePart& part : invariant_parts_) conjuncts.push_back(part.expr);
  } else if (const auto named = program_->spec->FindDefinition(*budget_.start)) {
    conjuncts = program::ConjunctsOf(*program_, program_->Body(*named));
  }
  result_.assumed_start = budget_.start->empty() ? "all invariants" : *budget_.start;
  for (const std::string& name : std::set(program_->initial_properties.begin(), program_->initial_properties.end())) {
    result_.warnings.push_back("the initial condition of " + name + " is not checked, because of --start");
  }
  const bool is_state = std::all_of(conjuncts.begin(), conjuncts.end(),
                                    [&](ExprId id) { return program_->expr(id).level <= resolve::Level::kState; });
  if (conjuncts.empty() || !is_state) {
    const bool is_named = !budget_.start->empty();
    return Fail(
        {"bad-start", is_named ? *budget_.start + " is no predicate about states" : "the model has no invariant",
         *budget_.start, "a definition of " + program_->spec->name + " without parameters and primes",
         "name one: --start TypeOK"},
        {});
  }
  std::stable_partition(conjuncts.begin(), conjuncts.end(),
                        [&](ExprId id) { return GivenVariable(*program_, id).has_value(); });
  anywhere->init = conjuncts;
  // What the first event read is known of the state before it, unless hidden steps come between. An init event shows
  // the first state itself.
  const ObservedStep& step = first.steps.front();
  const bool is_initial = first.kind == trace::EventKind::kInit;
  const bool is_read = is_initial || hidden_claims_.empty();
  ObservedStep known;
  if (is_read) known.updates = step.reads;
  if (is_read && (is_initial || first.kind == trace::EventKind::kObserve)) {
    known.updates.insert(known.updates.end(), step.updates.begin(), step.updates.end());
  }
  const auto pinned = observe::PinnedValues(known, program_->spec->variables.size());
  eval::SuccessorRequest request;
  request.pinned = &pinned;
  eval::Evaluator evaluator(anywhere, constants_, evaluator_->options());
  auto status = evaluator.InitialStates(
      [&](const State& state) {
        if (observe::FirstReadMismatch(known.updates, state) || BrokenInvariant(state, nullptr)) return true;
        if (is_initial && !IsObservedIn(state, step)) return true;  // what a mapping computes from the state
        frontier_.push_back({state, nullptr, nullptr});
        return frontier_.size() <= budget_.frontier_max;
      },
      request);
  bool is_over = frontier_.size() > budget_.frontier_max;
  const bool is_endless = is_over || (status && status->kind == eval::ErrorKind::kNotEnumerable);
  if (is_endless && HoldStart(conjuncts, known.updates, where)) {
    if (!frontier_.empty()) return;
    is_over = false;
    status.reset();
  }
  if (is_over) return FailAtLimit("max-frontier", budget_.frontier_max, "--max-frontier", where);
  MergeEqual(frontier_);
  BeginOwing();
  result_.frontier_max = std::max<std::uint64_t>(result_.frontier_max, frontier_.size());
  if (status && status->kind == eval::ErrorKind::kNotEnumerable) return FailAtInfinite(conjuncts, *status, where);
  if (status) step_error_ = status;
  if (step_error_ && step_error_->kind == eval::ErrorKind::kUnassigned)
    step_error_->hint = "a predicate for --start says first of each variable in which set it is, as a TypeOK does";
  if (frontier_.empty() && step_error_) return FailWithError(where);
  WarnOfError(nullptr);
  if (!frontier_.empty()) return;
  result_.verdict = Verdict::kViolates;
  result_.check = Check::kCompletion;
  Explanation explanation;
  explanation.check = Check::kCompletion;
  explanation.remark =
      "no state that satisfies " + *result_.assumed_start + " is what the event " + (is_initial ? "shows" : "read");
  result_.explanations.push_back(std::move(explanation));
  is_final_ = true;
}

// States that cannot be listed: the variable whose set has no end is named.
void Checker::FailAtInfinite(const std::vector<ExprId>& conjuncts, const eval::EvalError& error,
                             const EventReference& where) {
  std::string variable;
  for (const ExprId id : conjuncts) {
    const tla::Span& span = program_->expr(id).span;
    const auto begin = [](const tla::Span& s) { return std::pair(s.line, s.column); };
    const auto end = [](const tla::Span& s) { return std::pair(s.end_line, s.end_column); };
    const bool holds_it =
        span.file == error.span.file && begin(span) <= begin(error.span) && end(error.span) <= end(span);
    const auto given = GivenVariable(*program_, id);
    if (holds_it && given) variable = program_->spec->variables[*given].name;
  }
  frontier_.clear();
  FailAtLimit("start", 0,
              "an event that shows " + (variable.empty() ? "all variables" : variable) +
                  " first, or a predicate --start that bounds it",
              where);
  result_.warnings.push_back("the states that satisfy " + *result_.assumed_start +
                             " cannot be listed: " + (variable.empty() ? "" : variable + ": ") + error.message);
}

}  // namespace kelpie::refine
