#include "checker/report/text.h"
#include "checker/value/value_order.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_text.h"
#include "trace/value/text.h"

namespace kelpie::report {

using symbolic::InductionResult;

namespace {

std::string FileAndLine(const tla::Span& span, const tla::SourceMap& sources) {
  if (!span.is_known()) return "";
  const tla::Place place = sources.PlaceOf(span);
  return place.file + ":" + std::to_string(place.line);
}

// All variables of the first state, of the second those that changed.
std::string ValuesText(const InductionResult& result, std::size_t index, const program::Program& program) {
  std::string text;
  for (std::size_t slot = 0; slot < result.states[index].size(); ++slot) {
    const eval::Value& value = result.states[index][slot];
    if (index > 0 && eval::Same(value, result.states[index - 1][slot])) continue;
    text += "    /\\ " + program.spec->variables[slot].name + " = " + eval::ToString(value) + "\n";
  }
  return text.empty() ? "    (no variable changes)\n" : text;
}

}  // namespace

std::string InductionStepText(const eval::ActionInstance& action, const program::Program& program) {
  if (!action.definition.is_valid()) return "a step of Next";
  const std::string& name = program.spec->definition(action.definition).name;
  const auto binding = [](const auto& argument) { return argument.first + " = " + eval::ToString(argument.second); };
  return action.arguments.empty() ? name : name + "(" + trace::Joined(action.arguments, ", ", binding) + ")";
}

namespace {

std::string InductionVerdictText(const Induction& induction, const program::Program& program,
                                 const tla::SourceMap& sources) {
  const InductionResult& result = induction.result;
  const std::string& name = induction.predicate;
  using Kind = InductionResult::Kind;
  const std::string broken = result.broken ? std::string(sources.TextOf(program.expr(*result.broken).span)) + "   " +
                                                 FileAndLine(program.expr(*result.broken).span, sources)
                                           : "";
  switch (result.kind) {
    case Kind::kInductive:
      return name + " is inductive: it holds in every initial state, and no step leads out of it\n";
    case Kind::kInitial:
      return name + " does not hold in this initial state:\n" + ValuesText(result, 0, program) + "  false: " + broken +
             "\n";
    case Kind::kStep:
      return name + " is not inductive: it holds in this state, which may not be reachable,\n" +
             ValuesText(result, 0, program) + "  and not after " + InductionStepText(result.action, program) + "   " +
             FileAndLine(result.action.span, sources) + "\n" + ValuesText(result, 1, program) + "  false: " + broken +
             "\n";
    case Kind::kInconclusive:
      return "whether " + name + " is inductive is open: " + result.incomplete->reason +
             (result.incomplete->option.empty() ? "" : " (" + result.incomplete->option + ")") + "\n";
    case Kind::kError: return ErrorText(*result.error, sources);
  }
  return "";
}

}  // namespace

std::string InductionText(const Induction& induction, const program::Program& program, const tla::SourceMap& sources) {
  std::string text = InductionVerdictText(induction, program, sources) + trace::DoubtLines(induction.doubts, "  ");
  if (trace::PreventsPass(induction.doubts, false)) text += "  " + trace::AcceptanceAdvice(induction.doubts, false) + "\n";
  return text;
}

}  // namespace kelpie::report
