#include "checker/cli/inductive.h"

#include <algorithm>
#include <optional>
#include <ostream>
#include <vector>

#include "checker/program/formula_parts.h"
#include "checker/report/json.h"
#include "checker/report/text.h"
#include "checker/symbolic/induction.h"
#include "checker/value/value_order.h"

namespace kelpie::cli {

using report::Json;
using symbolic::InductionResult;
using Kind = InductionResult::Kind;

namespace {

struct Invariants {
  std::string text;  // "TypeOK /\ Safe"
  std::vector<program::ExprId> conjuncts;
};

std::optional<Invariants> FindInvariants(const program::Program& program, const std::string& names, std::ostream& err) {
  Invariants found;
  const auto add = [&](const std::string& name, program::ExprId expr) {
    found.text += (found.text.empty() ? "" : " /\\ ") + name;
    for (const program::ExprId conjunct : program::ConjunctsOf(program, expr)) found.conjuncts.push_back(conjunct);
  };
  if (names.empty()) {
    for (const program::Invariant& invariant : program.invariants) add(invariant.name, invariant.expr);
    if (found.conjuncts.empty())
      err << "--inductive: the model has no invariant; name a predicate: --inductive TypeOK\n";
    return found.conjuncts.empty() ? std::nullopt : std::optional(found);
  }
  for (std::size_t begin = 0; begin <= names.size();) {
    const std::size_t end = std::min(names.find(',', begin), names.size());
    const std::string name = names.substr(begin, end - begin);
    begin = end + 1;
    const auto definition = program.spec->FindDefinition(name);
    const bool is_predicate = definition && program.spec->definition(*definition).parameters.empty() &&
                              program.expr(program.Body(*definition)).level <= resolve::Level::kState;
    if (!is_predicate) {
      err << "--inductive " << name << ": " << program.spec->name << " has no predicate of this name about states\n";
      return std::nullopt;
    }
    add(name, program.Body(*definition));
  }
  return found;
}

std::string PlaceText(const tla::Span& span, const tla::SourceMap& sources) {
  if (!span.is_known()) return "";
  const tla::Place place = sources.PlaceOf(span);
  return place.file + ":" + std::to_string(place.line);
}

std::string StepText(const eval::ActionInstance& action, const program::Program& program) {
  if (!action.definition.is_valid()) return "a step of Next";
  std::string text = program.spec->definition(action.definition).name;
  for (std::size_t i = 0; i < action.arguments.size(); ++i) {
    const auto& [name, value] = action.arguments[i];
    text += (i == 0 ? "(" : ", ") + name + " = " + eval::ToString(value);
  }
  return text + (action.arguments.empty() ? "" : ")");
}

Json ValuesToJson(const eval::State& state, const program::Program& program) {
  Json json = Json::object();
  for (std::size_t slot = 0; slot < state.size(); ++slot)
    json[program.spec->variables[slot].name] = report::ToItf(state[slot]);
  return json;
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

const char* InductionName(Kind kind) {
  switch (kind) {
    case Kind::kInductive: return "inductive";
    case Kind::kInitial: return "initial";
    case Kind::kStep: return "step";
    case Kind::kInconclusive: return "inconclusive";
    case Kind::kError: return "evaluation";
  }
  return "?";
}

int ExitOf(Kind kind) {
  if (kind == Kind::kInductive) return 0;
  if (kind == Kind::kInconclusive) return 2;
  return kind == Kind::kError ? 3 : 1;
}

std::string ResultText(const InductionResult& result, const std::string& name, const program::Program& program,
                       const tla::SourceMap& sources) {
  const std::string broken = result.broken ? std::string(sources.TextOf(program.expr(*result.broken).span)) + "   " +
                                                 PlaceText(program.expr(*result.broken).span, sources)
                                           : "";
  switch (result.kind) {
    case Kind::kInductive:
      return name + " is inductive: it holds in every initial state, and no step leads out of it\n";
    case Kind::kInitial:
      return name + " does not hold in this initial state:\n" + ValuesText(result, 0, program) + "  false: " + broken +
             "\n";
    case Kind::kStep:
      return name + " is not inductive: it holds in this state, which may not be reachable,\n" +
             ValuesText(result, 0, program) + "  and not after " + StepText(result.action, program) + "   " +
             PlaceText(result.action.span, sources) + "\n" + ValuesText(result, 1, program) + "  false: " + broken +
             "\n";
    case Kind::kInconclusive:
      return "whether " + name + " is inductive is open: " + result.incomplete->reason +
             (result.incomplete->option.empty() ? "" : " (" + result.incomplete->option + ")") + "\n";
    case Kind::kError: return report::ErrorText(*result.error, sources);
  }
  return "";
}

}  // namespace

int ShowInductive(const std::shared_ptr<const program::Program>& program, const std::string& names,
                  const eval::EvalOptions& options, const tla::SourceMap& sources, bool is_json, std::ostream& out,
                  std::ostream& err) {
  const auto invariants = FindInvariants(*program, names, err);
  if (!invariants) return 3;
  eval::Evaluator evaluator(program, {}, options);
  symbolic::SolverCounts counts;
  const InductionResult result = symbolic::CheckInductive(program, evaluator, invariants->conjuncts, {}, counts);
  if (!is_json) {
    out << ResultText(result, invariants->text, *program, sources);
    return ExitOf(result.kind);
  }
  Json states = Json::array();
  for (const eval::State& state : result.states) states.push_back(ValuesToJson(state, *program));
  Json json{{"format", "kelpie.inductive/1"},
            {"result", InductionName(result.kind)},
            {"predicate", invariants->text},
            {"states", std::move(states)},
            {"action", result.kind == Kind::kStep ? Json(StepText(result.action, *program)) : Json(nullptr)},
            {"broken", result.broken ? Json(sources.TextOf(program->expr(*result.broken).span)) : Json(nullptr)},
            {"reason", result.incomplete ? Json(result.incomplete->reason)
                                         : (result.error ? Json(result.error->message) : Json(nullptr))},
            {"queries", counts.queries}};
  out << json.dump(2, ' ', false, Json::error_handler_t::replace) << "\n";
  return ExitOf(result.kind);
}

}  // namespace kelpie::cli
