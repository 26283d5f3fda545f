#include "checker/refine/rejected_input.h"

#include <utility>

#include "checker/eval/action/false_assertion.h"
#include "checker/refine/explain/behavior.h"

namespace kelpie::refine {

namespace {

Explanation ExplainInput(const program::Program& program, const observe::ObservedStep& input, std::string remark) {
  Explanation explanation{.check = Check::kInput, .action = input.action_name, .remark = std::move(remark)};
  if (!input.action) return explanation;
  explanation.span = program.spec->definition(input.action->paths->definition).name_span;
  explanation.arguments = ClaimedArguments(program, {input.action->paths, input.action->parameters});
  return explanation;
}

}  // namespace

std::optional<bool> IsInputEnabled(Stepper& stepper, const eval::State& state, const observe::ObservedStep& input,
                                   const EventReference& where, StepResult& result) {
  const eval::SuccessorRequest request{.claim = input.action ? &*input.action : nullptr};
  StepResult own;
  bool is_enabled = stepper.evaluator().HasSuccessor(state, request, &own.error);
  eval::DropFalseAssertion(stepper.program(), own.error);
  const auto has_error = [&own](eval::ErrorKind kind) { return own.error && own.error->kind == kind; };
  if ((has_error(eval::ErrorKind::kNotEnumerable) || has_error(eval::ErrorKind::kSize)) && stepper.may_solve()) {
    const symbolic::GuardAnswer answer =
        stepper.Solver().Solve(state, input, Stepper::Pinned(state.size()), QueryName(where, input));
    is_enabled = !answer.steps.empty();
    own.error = answer.error;
    if (answer.incomplete) own.AddGap(*answer.incomplete, where);
  }
  if (is_enabled) return true;
  stepper.NoteSampledDraw(where, own);
  if (!own.error && !own.gap) return false;
  if (own.error) result.error = std::move(own.error);
  if (own.gap) result.AddGap(std::move(*own.gap));
  return std::nullopt;
}

Explanation ExplainRefusal(const program::Program& program, const observe::ObservedStep& input,
                           const Frontier& frontier) {
  Explanation explanation = ExplainInput(
      program, input, "the system refused " + input.action_name + ", which the specification enables here");
  explanation.before = frontier.front().state;
  explanation.alike_count = frontier.size() - 1;
  return explanation;
}

Explanation ExplainDeath(const program::Program& program, const observe::ObservedStep& input) {
  return ExplainInput(program, input, "the system ended before it answered");
}

}  // namespace kelpie::refine
