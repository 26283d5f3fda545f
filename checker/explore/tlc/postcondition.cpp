#include "checker/explore/tlc/postcondition.h"

#include <algorithm>

#include "checker/explore/tlc/spec_record.h"
#include "checker/value/value_order.h"

namespace kelpie::explore {

using eval::Intern;
using eval::Value;

namespace {

Value RecordOf(const program::Program& program, const TraceState& entry) {
  if (entry.alias) return *entry.alias;
  std::vector<std::pair<eval::Symbol, Value>> fields;
  for (std::size_t slot = 0; slot < entry.state.size(); ++slot) {
    fields.emplace_back(Intern(program.spec->variables[slot].name), entry.state[slot]);
  }
  return Value::Record(std::move(fields));
}

}  // namespace

Value FailureRecord(const program::Program& program, const ExploreResult& result) {
  std::vector<Value> states;
  std::vector<Value> actions;
  const auto add_step = [&](std::size_t from, const std::optional<eval::ActionInstance>& action, std::size_t to) {
    const Value record = action ? ActionRecord(program, *action) : eval::UnknownAction();
    actions.push_back(Value::Sequence({states[from], record, states[to]}));
  };
  for (std::size_t i = 0; i < result.trace.size(); ++i) {
    states.push_back(
        Value::Sequence({Value::Int(static_cast<std::int64_t>(i) + 1), RecordOf(program, result.trace[i])}));
    if (i > 0) add_step(i - 1, result.trace[i].action, i);
  }
  if (result.loop_to) add_step(states.size() - 1, result.loop_action, *result.loop_to);
  // Numbered from 1, each once: in their order.
  Value all = Value::SetFromSorted(states);
  std::sort(actions.begin(), actions.end(), eval::ValueLess{});
  return Value::Record({{Intern("action"), Value::SetFromSorted(std::move(actions))}, {Intern("state"), all}});
}

void JudgePostconditions(eval::Evaluator& evaluator, eval::RunningExploration& running, ExploreResult& result) {
  const program::Program& program = evaluator.program();
  const bool has_failed = result.outcome == Outcome::kInvariant || result.outcome == Outcome::kProperty ||
                          result.outcome == Outcome::kDeadlock;
  if (program.model->postconditions.empty() || (!has_failed && result.outcome != Outcome::kOk)) return;
  running.LookAt(0);
  if (has_failed) running.failure = FailureRecord(program, result);
  for (const resolve::DefinitionId id : program.model->postconditions) {
    const std::string& name = program.spec->definition(id).name;
    const auto holds = evaluator.Holds(program.Body(id));
    if (holds.ok() && holds.value()) continue;
    if (!holds.ok()) {
      result.error = holds.error();
      if (has_failed) result.error->message = "POSTCONDITION " + name + ", after that: " + result.error->message;
      if (!has_failed) result.outcome = OutcomeOf(holds.error());
    } else if (!has_failed) {
      result.outcome = Outcome::kPostcondition;
      result.violated = name;
    }
    break;
  }
  running.failure = Value();
}

}  // namespace kelpie::explore
