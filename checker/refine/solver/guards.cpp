#include "checker/refine/solver/guards.h"

#include <algorithm>

#include "checker/eval/work_limit.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using observe::ObservedStep;
using symbolic::GuardAnswer;

Guards::Guards(std::shared_ptr<const program::Program> program, const eval::ConstantValues& constants,
               eval::Evaluator& evaluator, GuardOptions options, eval::EvalLimits eval_limits)
    : program_(program),
      evaluator_(evaluator),
      options_(options),
      solver_(program, constants, evaluator, eval_limits, options.limits, counts_) {}

LimitReached ToLimit(const symbolic::Incomplete& incomplete) {
  return {incomplete.name, incomplete.value, incomplete.option.empty() ? incomplete.reason : incomplete.option};
}

std::optional<symbolic::PlaceFact> ToPlace(const observe::Fact& fact) {
  using symbolic::PlaceChange;
  const observe::StatePath& path = fact.path;
  if (fact.op == trace::UpdateOp::kRemove && fact.pattern.is_unknown())
    return symbolic::PlaceFact{path.slot, path.steps, {}, PlaceChange::kGone};
  if (!fact.pattern.is_exact()) return std::nullopt;
  PlaceChange change = PlaceChange::kIs;
  switch (fact.op) {
    case trace::UpdateOp::kSet: break;
    case trace::UpdateOp::kAdd: change = PlaceChange::kGets; break;
    case trace::UpdateOp::kRemove: change = PlaceChange::kLoses; break;
    case trace::UpdateOp::kAppend: change = PlaceChange::kAppended; break;
  }
  return symbolic::PlaceFact{path.slot, path.steps, fact.pattern.value(), change};
}

std::vector<symbolic::PlaceFact> KnownPlaces(const std::vector<observe::Fact>& facts, bool is_step, bool& is_told) {
  std::vector<symbolic::PlaceFact> places;
  for (const observe::Fact& fact : facts) {
    if (fact.op == trace::UpdateOp::kSet && fact.pattern.is_unknown()) continue;
    std::optional<symbolic::PlaceFact> place = ToPlace(fact);
    if (place && (is_step || place->change == symbolic::PlaceChange::kIs)) {
      places.push_back(std::move(*place));
    } else {
      is_told = false;
    }
  }
  return places;
}

void AddLoggedConstants(eval::Evaluator& evaluator, eval::ConstantValues& constants) {
  const program::Program& program = evaluator.program();
  if (!program.log) return;
  auto without_log = std::make_shared<program::Program>(program);
  without_log->log = nullptr;
  eval::Evaluator other(without_log, constants, evaluator.options());
  for (const auto& [id, replacement] : program.model->constants) {
    // Any other definition stays a formula, which the solver may handle better than a list.
    if (!replacement.definition || program.spec->constants[id.index].arity > 0 || other.ConstantValue(id).ok())
      continue;
    eval::Result<eval::Value> value = evaluator.ConstantValue(id);
    if (value.ok() && !value.value().is_lazy()) constants.emplace(id.index, std::move(value.value()));
  }
}

// Facts that name a value are put to the solver; the others are asked of what it finds.
symbolic::GuardRequest Guards::Request(const State& state, const ObservedStep& step, const Pinned& pinned,
                                       const std::string& event) const {
  symbolic::GuardRequest request{.state = &state, .claim = step.action ? &*step.action : nullptr, .pinned = &pinned};
  for (const observe::Fact& fact : step.updates) {
    const bool is_pinned = fact.op == trace::UpdateOp::kSet && fact.path.steps.empty();
    if (auto place = ToPlace(fact); place && !is_pinned) request.facts.push_back(std::move(*place));
  }
  request.name = event;
  return request;
}

std::string Guards::TextOf(const tla::Span& span) const {
  const tla::Span at = program_->spec->origins.Cite(span);
  return at.is_known() ? "line " + std::to_string(at.line) + ", column " + std::to_string(at.column) : "";
}

GuardAnswer Guards::Solve(const State& state, const ObservedStep& step, const Pinned& pinned, const std::string& event,
                          bool is_sample) {
  constexpr std::size_t kSampleMax = 20;
  symbolic::GuardRequest request = Request(state, step, pinned, event);
  constexpr std::size_t kListedMax = 200;  // a set with no more elements is listed
  const bool is_endless = options_.engine == GuardEngine::kAuto;
  if (is_sample || !likely_.empty()) request.witnesses_max = is_sample || is_endless ? kSampleMax : kListedMax;
  GuardAnswer answer = solver_.Solve(request);
  if (!is_sample && !likely_.empty() && answer.incomplete && answer.incomplete->name == "max-witnesses") {
    request.witnesses_max.reset();
    request.likely = likely_;
    answer = solver_.Solve(request);
  }
  if (answer.disagreement && eval::WorkLimit::is_reached()) {
    // The evaluator had no work left to confirm the solver's steps.
    return {.incomplete = symbolic::Incomplete{"work", 0, "", "more evaluation work"}};
  }
  if (answer.disagreement) {
    const std::string place = TextOf(answer.disagreement->span);
    throw Disagreement("the two guard engines disagree at " + event + (place.empty() ? "" : ", conjunct at " + place) +
                       ": " + answer.disagreement->values);
  }
  return answer;
}

namespace {

bool Has(const std::vector<State>& states, const State& state) {
  return std::any_of(states.begin(), states.end(), [&](const State& s) { return eval::SameState(s, state); });
}

// Errors that come from how the concrete search works, not from the specification: the solver need not meet them.
bool IsLimitOfEnumeration(eval::ErrorKind kind) {
  using eval::ErrorKind;
  return kind == ErrorKind::kNotEnumerable || kind == ErrorKind::kSize || kind == ErrorKind::kDepth ||
         kind == ErrorKind::kOverflow || kind == ErrorKind::kUnassigned || kind == ErrorKind::kUnsupported;
}

// Variables in which a state differs from another, with the values of both.
std::string Difference(const program::Program& program, const State& before, const State& after) {
  std::string text;
  for (std::size_t slot = 0; slot < before.size(); ++slot) {
    if (eval::Same(before[slot], after[slot])) continue;
    text += (text.empty() ? "" : ", ") + program.spec->variables[slot].name + ": " + eval::ToString(before[slot]) +
            " -> " + eval::ToString(after[slot]);
  }
  return text.empty() ? "no variable changes" : text;
}

}  // namespace

std::string Guards::Obstacle(const State& state, const ObservedStep& step, const State& next) {
  const Pinned pinned(next.begin(), next.end());
  eval::NearestMiss nearest;
  const eval::SuccessorRequest request{
      .claim = step.action ? &*step.action : nullptr, .pinned = &pinned, .nearest = &nearest};
  (void)evaluator_.Successors(state, request, [](const eval::Successor&) { return true; });
  const eval::ConjunctValue* const first = eval::FirstFalseOf(nearest.conjuncts);
  return first != nullptr ? TextOf(program_->expr(first->expr).span) : "";
}

void Guards::Compare(const State& state, const ObservedStep& step, const Pinned& /*pinned*/, const std::string& event,
                     const std::vector<State>& concrete, const eval::Status& concrete_status,
                     const GuardAnswer& answer) {
  if (eval::WorkLimit::is_reached()) return;  // either engine may have been cut short
  std::vector<State> solved;
  for (const symbolic::FoundStep& found : answer.steps) {
    if (!observe::FirstUpdateMismatch(step, state, found.next)) solved.push_back(found.next);
  }
  const auto disagree = [&](const std::string& what, const std::string& conjunct, const State& next) {
    throw Disagreement("the two guard engines disagree at " + event + ": only " + what + " finds the step " +
                       Difference(*program_, state, next) +
                       (conjunct.empty() ? "" : "; the other stops at the conjunct at " + conjunct));
  };
  for (const State& next : solved) {
    // A search that ended in an error has not seen everything.
    if (!concrete_status && !Has(concrete, next)) disagree("the solver", Obstacle(state, step, next), next);
  }
  if (answer.incomplete) return;
  for (const State& next : concrete) {
    if (Has(solved, next)) continue;
    std::string conjunct;
    const Pinned whole(next.begin(), next.end());
    for (const symbolic::GuardCore& core : solver_.Explain(Request(state, step, whole, event))) {
      if (!core.conjuncts.empty()) conjunct = TextOf(program_->expr(core.conjuncts.back()).span);
    }
    disagree("the concrete search", conjunct, next);
  }
  const bool is_error = concrete_status && !IsLimitOfEnumeration(concrete_status->kind);
  if (is_error && !answer.error) {
    throw Disagreement("the two guard engines disagree at " + event +
                       ": only the concrete search errs: " + concrete_status->message +
                       (concrete_status->span.is_known() ? ", " + TextOf(concrete_status->span) : ""));
  }
}

void Guards::AddCore(const State& state, const ObservedStep& step, const Pinned& pinned, const std::string& event,
                     Explanation& explanation) {
  const std::vector<symbolic::GuardCore> cores = solver_.Explain(Request(state, step, pinned, event));
  if (cores.empty()) return;
  const auto is_explained = [&](resolve::ExprId id) {
    return std::ranges::count(explanation.conjuncts, id, &eval::ConjunctValue::expr) > 0;
  };
  // The way whose reasons are conjuncts of the explained one.
  const auto best = std::ranges::max_element(
      cores, {}, [&](const auto& core) { return std::ranges::count_if(core.conjuncts, is_explained); });
  explanation.core = best->conjuncts;
  explanation.has_core = true;
  explanation.core_has_observation = best->has_observation;
}

}  // namespace kelpie::refine
