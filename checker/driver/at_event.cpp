#include "checker/driver/at_event.h"

#include "checker/driver/expression.h"
#include "checker/driver/stuck/disabled_actions.h"
#include "checker/driver/stuck/quiet_effects.h"
#include "checker/eval/work_limit.h"

namespace kelpie::driver {

tl::expected<StateFunction, std::string> CompileExpression(const report::CheckCase& c, const std::string& expression,
                                                           const std::string& option, const CheckOptions& options) {
  const auto compiled = std::make_shared<Expression>(c, expression, option, options);
  if (!compiled->is_ready()) return tl::make_unexpected(compiled->error());
  return [compiled, program = c.program](const eval::State& state) -> tl::expected<eval::Value, std::string> {
    if (auto value = compiled->In(state, *program)) return std::move(*value);
    return tl::make_unexpected(compiled->error());
  };
}

namespace {

// A of `ENABLED A`, also behind names without parameters. Invalid: the expression has another form.
resolve::ExprId ActionUnderEnabled(const program::Program& program, resolve::ExprId id) {
  const resolve::Expr& e = program.expr(id);
  if (e.kind == resolve::ExprKind::kEnabled) return e.operands.front();
  const bool is_name = e.kind == resolve::ExprKind::kApply && e.operands.empty() &&
                       !program.IsReplacedByValue(e.definition) && !program.spec->definition(e.definition).is_recursive;
  return is_name ? ActionUnderEnabled(program, program.Body(e.definition)) : resolve::ExprId();
}

// The action is explained as a Next that has no step.
std::shared_ptr<const report::Stuck> ExplainEnabled(const Expression& expression, resolve::ExprId action,
                                                    const eval::State& own_state, std::uint64_t work_max) {
  auto program = std::make_shared<program::Program>(expression.evaluator().program());
  program->next = action;
  eval::EvalOptions options = expression.evaluator().options();
  QuietEffects::Install(options)->BecomeQuiet();
  eval::Evaluator evaluator(program, expression.constants(), options);
  auto stuck = std::make_shared<report::Stuck>();
  stuck->explained.program = program;
  stuck->explained.sources = expression.sources();
  const eval::WorkLimit limit(work_max);
  ExplainDisabled(evaluator, own_state, *stuck);
  return stuck;
}

}  // namespace

tl::expected<report::StatesAt, std::string> EvaluateInFrontier(const report::CheckCase& c,
                                                               const std::string& expression,
                                                               const CheckOptions& options) {
  Expression compiled(c, expression, "--eval", options);
  if (!compiled.is_ready()) return tl::make_unexpected(compiled.error());
  const resolve::ExprId action = ActionUnderEnabled(compiled.evaluator().program(), compiled.body());
  constexpr std::size_t kExplainedMax = 16;
  std::size_t explained_count = 0;
  report::StatesAt at{.check = &c};
  std::vector<eval::Value>& values = at.values.emplace();
  for (const eval::State& state : c.frontier) {
    auto value = compiled.In(state, *c.program);
    if (!value) return tl::make_unexpected(compiled.error());
    values.push_back(std::move(*value));
    if (!action.is_valid()) continue;
    const bool is_explained = !values.back().as_bool() && ++explained_count <= kExplainedMax;
    at.disabled.push_back(is_explained ? ExplainEnabled(compiled, action, compiled.OwnState(state, *c.program),
                                                        options.budget.explain_work_max)
                                       : nullptr);
  }
  return at;
}

}  // namespace kelpie::driver
