#include <algorithm>
#include <map>

#include "checker/report/phrases.h"
#include "checker/report/stuck.h"
#include "checker/report/text.h"
#include "checker/value/value_order.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_text.h"
#include "trace/value/printable.h"

namespace kelpie::report {
namespace {

// A guard that is never true looks like a specification that is safe.
void WriteActions(const explore::ExploreResult& result, const program::Program& program, std::string& out) {
  std::string never;
  for (const explore::ActionCount& action : result.actions) {
    if (action.generated_count > 0) continue;
    const program::ActionOperator* named = program.FindAction(action.name);
    const bool has_other_steps = result.actions.size() > 1 && (named == nullptr || !named->is_leaf);
    never.append(never.empty() ? "" : ", ").append(has_other_steps ? "the steps written in " : "").append(action.name);
  }
  if (!never.empty() && result.outcome == explore::Outcome::kOk) out += "  never taken: " + never + "\n";
}

}  // namespace

namespace {

std::string OutcomeText(explore::Outcome outcome, const std::string& violated) {
  using explore::Outcome;
  switch (outcome) {
    case Outcome::kInvariant: return "invariant " + violated + " is violated";
    case Outcome::kProperty: return "property " + violated + " is violated";
    case Outcome::kDeadlock: return "deadlock";
    case Outcome::kAssert: return "an assertion is false";
    case Outcome::kAssumption: return "assumption is false: " + violated;
    case Outcome::kPostcondition: return "postcondition " + violated + " is false";
    case Outcome::kEvaluation: return "cannot be evaluated";
    case Outcome::kOk:
    case Outcome::kLimit: break;
  }
  return "no error";
}

// What _POSSIBLE names fails as a postcondition does.
bool IsPossible(const program::Program& program, const std::string& name) {
  const auto& all = program.model->possible;
  return std::any_of(all.begin(), all.end(), [&](auto id) { return program.spec->definition(id).name == name; });
}

// The names of fields in the text of a definition, as its author ordered them.
std::vector<std::string> FieldsInText(const program::Program& program, resolve::DefinitionId definition) {
  std::vector<std::string> names;
  std::vector<resolve::ExprId> open{program.Body(definition)};
  while (!open.empty()) {
    const resolve::Expr& e = program.expr(open.back());
    open.pop_back();
    names.insert(names.end(), e.fields.begin(), e.fields.end());
    open.insert(open.end(), e.operands.rbegin(), e.operands.rend());
  }
  return names;
}

// What is shown of a state: its variables, or the fields of the model's ALIAS.
std::vector<std::pair<std::string, const eval::Value*>> Shown(const explore::TraceState& entry,
                                                              const program::Program& program) {
  std::vector<std::pair<std::string, const eval::Value*>> shown;
  for (std::size_t i = 0; entry.alias && i < entry.alias->size(); ++i) {
    shown.emplace_back(entry.alias->Key(i).symbol().text(), &entry.alias->items()[i]);
  }
  if (entry.alias) {
    const std::vector<std::string> names = FieldsInText(program, *program.model->alias);
    const auto place = [&](const auto& field) { return std::find(names.begin(), names.end(), field.first); };
    std::stable_sort(shown.begin(), shown.end(), [&](const auto& a, const auto& b) { return place(a) < place(b); });
  }
  for (std::size_t slot = 0; !entry.alias && slot < entry.state.size(); ++slot) {
    shown.emplace_back(program.spec->variables[slot].name, &entry.state[slot]);
  }
  return shown;
}

std::string StepLabel(const std::optional<eval::ActionInstance>& action, const program::Program& program,
                      const tla::SourceMap& sources) {
  if (!action || (!action->definition.is_valid() && !program.model->next)) return "";
  const std::string place = "   " + PlaceText(sources, action->span);
  if (!action->definition.is_valid()) return ": " + program.spec->definition(*program.model->next).name + place;
  std::string arguments;
  for (const auto& [name, value] : action->arguments)
    arguments += (arguments.empty() ? "" : ", ") + name + " = " + trace::PrintableLine(eval::ToString(value));
  return ": " + program.spec->definition(action->definition).name + "(" + arguments + ")" + place;
}

void WriteTrace(const std::vector<explore::TraceState>& trace, const program::Program& program,
                const tla::SourceMap& sources, bool only_changes, std::string& out) {
  std::map<std::string, const eval::Value*> before;
  for (std::size_t i = 0; i < trace.size(); ++i) {
    const auto& entry = trace[i];
    out += "\nstate " + std::to_string(i + 1);
    if (i == 0) out += ": initial";
    out += StepLabel(entry.action, program, sources) + "\n";
    const auto shown = Shown(entry, program);
    for (const auto& [name, value] : shown) {
      const bool is_changed = i > 0 && (!before.contains(name) || !eval::Same(*before[name], *value));
      if (only_changes && i > 0 && !is_changed) continue;
      out += (is_changed ? "  * " : "    ") + trace::PrintableLine(name + " = " + eval::ToString(*value)) + "\n";
    }
    before = {shown.begin(), shown.end()};
  }
}

// Where memory was short.
void WriteMemory(const explore::ExploreResult& result, std::string& out) {
  if (result.collection_count == 0 && result.limit_name != "--max-memory") return;
  const auto mebibytes = [](std::uint64_t bytes) { return std::to_string((bytes + (1U << 19)) >> 20) + " MiB"; };
  out += "  " + mebibytes(result.memory_bytes) + " of states and values: " + std::to_string(result.value_count) +
         " values in " + mebibytes(result.value_bytes) + ", " + std::to_string(result.collected_count) +
         " were given back (collections: " + std::to_string(result.collection_count) + ")\n";
  if (result.limit_name == "--max-memory" && result.is_complete)
    out += "  all states were found, but the check of liveness needs more memory; --skip-liveness leaves it out\n";
}

// All that --continue found; the trace of the first is the one of the result.
void WriteViolations(const explore::ExploreResult& result, const program::Program& program,
                     const tla::SourceMap& sources, bool only_changes, std::string& out) {
  for (std::size_t i = 1; i < result.violations.size(); ++i) {
    const explore::Violation& violation = result.violations[i];
    out += "\n" + OutcomeText(violation.outcome, violation.violated) + "\n";
    WriteTrace(violation.trace, program, sources, only_changes, out);
  }
  if (result.violations.empty()) return;
  out += "\n";
  for (const explore::Violation& violation : result.violations) {
    out += "  " + OutcomeText(violation.outcome, violation.violated) + ": " + Counted(violation.count, "time") + "\n";
  }
}

}  // namespace

std::string ExploreHeadline(const explore::ExploreResult& result, const program::Program& program) {
  using explore::Outcome;
  std::string out = program.spec->name + ": ";
  if (result.outcome == Outcome::kLimit && result.limit_name == "interrupted") {
    out += "interrupted";
  } else if (result.outcome == Outcome::kLimit && result.limit_name == "memory") {
    out += "limit reached: the system has no more memory; lower --max-memory and use --spill, or bound the model";
  } else if (result.fails_strict) {
    out += result.violations.empty() ? "inconclusive: no violation was found" : "inconclusive: a violation was found";
    out += result.limit_name == "--strict" ? ", but --strict found advice to follow" : ", but that is in doubt";
  } else if (result.outcome == Outcome::kLimit) {
    out += "limit reached: " + result.limit_name + " " + std::to_string(result.limit_value);
  } else {
    out += result.outcome == Outcome::kPostcondition && IsPossible(program, result.violated)
               ? result.violated + " was never true, and _POSSIBLE names it"
               : OutcomeText(result.outcome, result.violated);
    if (result.outcome == Outcome::kOk && result.behavior_count > 0)
      out += " in " + std::to_string(result.behavior_count) + " random behaviors";
    if (result.is_stopped) out += ", stopped by TLCSet(\"exit\", TRUE)";
    if (result.outcome == Outcome::kOk && !result.undecided.empty()) out += "; liveness is not decided";
  }
  return out;
}

std::vector<Warning> WarningsOf(const Exploration& explored) {
  std::vector<Warning> warnings = explored.warnings;
  if (explored.stuck) warnings.insert(warnings.end(), explored.stuck->warnings.begin(), explored.stuck->warnings.end());
  return warnings;
}

namespace {

void WriteCounterexample(const explore::ExploreResult& result, const program::Program& program,
                         const tla::SourceMap& sources, bool only_changes, std::string& out) {
  WriteTrace(result.trace, program, sources, only_changes, out);
  if (result.loop_to && *result.loop_to + 1 == result.trace.size()) {
    out += "\nand so for ever: the behavior stays in this state, and no fairness condition forbids that\n";
  } else if (result.loop_to) {
    out += "\nback to state " + std::to_string(*result.loop_to + 1) +
           StepLabel(result.loop_action, program, sources) + "\n";
  }
  if (!result.trace.empty()) out += "\n";
}

void WriteShownValues(const std::vector<ShownValue>& values, bool is_of_stuck_state, std::string& out) {
  for (const ShownValue& shown : values) {
    out += is_of_stuck_state ? "  in that state: " : "  state " + std::to_string(shown.level) + ": ";
    out += trace::PrintableLine(shown.expression +
                                (shown.value ? " = " + eval::ToString(*shown.value) : " has no value: " + shown.error));
    out += "\n";
  }
  if (!values.empty()) out += "\n";
}

void WriteChecked(const CheckedFormulas& checked, std::string& out) {
  std::string text;
  const auto add = [&](const char* one, const char* several, const std::vector<std::string>& names) {
    if (!names.empty()) text.append("; ").append(names.size() == 1 ? one : several);
    for (const std::string& name : names) text += (&name == names.data() ? " " : ", ") + name;
  };
  add("invariant", "invariants", checked.invariants);
  add("property", "properties", checked.properties);
  add("postcondition", "postconditions", checked.postconditions);
  if (checked.has_deadlock_check) text += "; absence of deadlock";
  if (!text.empty()) out += "  checked:" + text.substr(1) + "\n";
}

void WriteModelDoubts(const Exploration& explored, std::string& out) {
  out += trace::DoubtLines(explored.doubts, "  ");
  if (!explored.result.fails_strict) return;
  out += "  " + trace::AcceptanceAdvice(explored.doubts, explored.result.limit_name == "--strict") + "\n";
}

// All that follows the counterexample.
void WriteSearchSummary(const explore::ExploreResult& result, const program::Program& program,
                        const tla::SourceMap& sources, double seconds, bool only_changes, std::string& out) {
  WriteViolations(result, program, sources, only_changes, out);
  if (result.seed) out += "  replay: the same call with --simulate 1 --seed " + std::to_string(*result.seed) + "\n";
  if (result.error) out += ErrorText(*result.error, sources);
  out += "  " + std::to_string(result.generated_count) + " states generated, ";
  if (result.behavior_count > 0) {
    out += "the longest behavior has " + std::to_string(result.depth) + ", " + Seconds(seconds) + "\n";
  } else {
    out += std::to_string(result.distinct_count) + " distinct, depth " + std::to_string(result.depth) + ", " +
           std::to_string(result.queue_count) + " left on the queue, " + Seconds(seconds) + "\n";
  }
  WriteActions(result, program, out);
  WriteMemory(result, out);
  if (result.left_out_count > 0) {
    out += "  beside the path that accepts the log, steps that break " + result.left_out + ": " +
           std::to_string(result.left_out_count) + " (--refine-all makes them violations)\n";
  }
  if (result.is_one_worker)
    out += "  one worker: truth values are counted, or the specification prints or keeps registers\n";
  for (const std::string& name : result.unmet_at_first) {
    out += "  not decided: the initial predicate of " + name +
           " does not hold where a behavior began\n";
  }
  for (const std::string& name : result.undecided) {
    out += "  not decided: " + name + " is a liveness property";
    out += result.behavior_count > 0 ? ", which random behaviors may break and cannot show to hold\n" : "\n";
  }
}

}  // namespace

std::string ExploreText(const explore::ExploreResult& result, const program::Program& program,
                        const tla::SourceMap& sources, double seconds, bool only_changes) {
  std::string out = ExploreHeadline(result, program) + "\n";
  WriteCounterexample(result, program, sources, only_changes, out);
  WriteSearchSummary(result, program, sources, seconds, only_changes, out);
  return out;
}

std::string ExploreText(const Exploration& explored, const program::Program& program, const tla::SourceMap& sources,
                        bool only_changes) {
  const Stuck* const stuck = explored.stuck.get();
  const bool is_of_log = stuck != nullptr && stuck->has_position();
  const bool replaces_states = is_of_log && !stuck->states.empty();
  std::string out = ExploreHeadline(explored.result, program) + "\n";
  if (is_of_log) out += StuckReportText(*stuck) + (replaces_states ? "\n" : "");
  if (!replaces_states) WriteCounterexample(explored.result, program, sources, only_changes, out);
  if (stuck != nullptr && !is_of_log && (stuck->kind == Stuck::Kind::kDisabled || !stuck->explanations().empty()))
    out += StuckReportText(*stuck) + "\n";
  WriteShownValues(explored.values, replaces_states, out);
  WriteSearchSummary(explored.result, program, sources, explored.seconds, only_changes, out);
  if (explored.checked) WriteChecked(*explored.checked, out);
  WriteModelDoubts(explored, out);
  return out;
}

}  // namespace kelpie::report
