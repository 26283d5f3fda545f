#include "tla/pluscal/spec_writer.h"

#include <algorithm>

#include "tla/pluscal/macros.h"
#include "tla/pluscal/step_writer.h"

namespace kelpie::pluscal {

namespace {

// False if some process is an endless loop and nothing jumps to Done.
bool MayTerminate(const Algorithm& algorithm) {
  bool may = std::ranges::none_of(algorithm.routines, &Routine::is_one_endless_loop);
  for (const Routine& routine : algorithm.routines) {
    ForEachStatement(routine.body, [&](const Statement& statement) { may = may || statement.target.text == "Done"; });
  }
  return may;
}

// The process, and the procedures that it calls directly or through others.
std::vector<const Routine*> RoutinesRunBy(const Algorithm& algorithm, const Routine& process) {
  std::vector<const Routine*> routines = {&process};
  for (std::size_t i = 0; i < routines.size(); ++i) {
    ForEachStatement(routines[i]->body, [&](const Statement& statement) {
      if (statement.kind != Statement::Kind::kCall) return;
      const Routine* callee = &CalleeOf(algorithm, statement);
      if (std::ranges::count(routines, callee) == 0) routines.push_back(callee);
    });
  }
  return routines;
}

class SpecWriter {
 public:
  SpecWriter(const Algorithm& algorithm, const Symbols& symbols, const Options& options, TextWriter& out)
      : algorithm_(algorithm), symbols_(symbols), options_(options), out_(out) {
    for (const Routine& routine : algorithm.routines)
      (routine.is_procedure() ? procedures_ : processes_).push_back(&routine);
  }

  void Write() {
    WriteDeclarations();
    WriteInit();
    for (const Routine& routine : algorithm_.routines) WriteActions(routine);
    const bool may_terminate = MayTerminate(algorithm_);
    const bool has_done_disjunct = may_terminate && options_.has_done_disjunct;
    const std::string done =
        algorithm_.has_processes() ? R"(\A self \in ProcSet : pc[self] = "Done")" : R"(pc = "Done")";
    if (has_done_disjunct) {
      List list = Paragraph().Put("Terminating == ").BeginList();
      out_.Item(list).Put(done).Item(list).Put("UNCHANGED vars");
    }
    if (symbols_.pc() != nullptr || algorithm_.has_processes()) WriteNext(has_done_disjunct);
    WriteBehavior();
    if (may_terminate) Paragraph().Put("Termination == <>(" + done + ")");
    out_.NewLine();
  }

 private:
  using Kind = Routine::Kind;
  using List = TextWriter::List;

  TextWriter& Paragraph() { return (out_.text().empty() ? out_ : out_.NewLine().NewLine()).From(algorithm_.name.span); }
  TextWriter& PutIdentity(const Routine& process) { return out_.PutOperand(process.identity, {.is_verbatim = true}); }

  // An action of `routine` as `process` takes it.
  TextWriter& PutAction(const std::string& name, const Routine& routine, const Routine& process) {
    out_.Put(name);
    return algorithm_.has_processes() && routine.kind != Kind::kProcess ? out_.Put("(").PutSelf(&process).Put(")")
                                                                        : out_;
  }

  void WriteDeclarations() {
    VariableSet early;  // those that the definitions see
    VariableSet late;
    bool needs_default = false;
    for (const Variable& variable : symbols_.variables()) {
      (variable.owner == nullptr || algorithm_.definitions.empty() ? early : late).insert(&variable);
      needs_default = needs_default || (variable.declaration != nullptr && variable.declaration->value.empty());
    }
    if (early.empty() && late.empty()) Reject(algorithm_.name.span, "the algorithm has no state", "declare a variable");
    if (needs_default) Paragraph().Put("CONSTANT defaultInitValue");
    if (!early.empty()) Paragraph().Put("VARIABLES ").PutNames(early, true);
    if (!algorithm_.definitions.empty()) Paragraph().Put(algorithm_.definitions, {.is_verbatim = true});
    if (!late.empty()) Paragraph().Put("VARIABLES ").PutNames(late, true);
    early.merge(late);
    Paragraph().Put("vars == << ").PutNames(early).Put(" >>");
    if (!algorithm_.has_processes()) return;
    Paragraph().Put("ProcSet == ");
    for (const Routine* process : processes_) {
      const bool is_set = process->kind == Kind::kProcessSet;
      out_.Put(process == processes_.front() ? "" : " \\cup ").Put(is_set ? "(" : "{");
      out_.Put(process->identity, {.is_verbatim = true}).Put(is_set ? ")" : "}");
    }
  }

  void WriteInit() {
    List list = Paragraph().Put("Init == ").BeginList();
    for (const Variable& variable : symbols_.variables()) {
      if (variable.declaration != nullptr) WriteInitialValue(variable, list);
    }
    const std::string_view open = algorithm_.has_processes() ? "[self \\in ProcSet |-> " : "";
    const std::string_view close = algorithm_.has_processes() ? "]" : "";
    out_.From(algorithm_.name.span);
    if (!procedures_.empty()) out_.Item(list).Put("stack = ").Put(open).Put("<< >>").Put(close);
    if (symbols_.pc() == nullptr) return;
    const std::uint32_t column = out_.Item(list).Put("pc = ").Put(open).column();
    for (const Routine* process : processes_) {
      if (processes_.size() > 1) {
        process == processes_.front() ? out_.Put("CASE ") : out_.NewLine(column + 2).Put("[] ");
        out_.Put(process->kind == Kind::kProcessSet ? "self \\in " : "self = ");
        PutIdentity(*process).Put(" -> ");
      }
      out_.Put("\"" + symbols_.FirstLabel(*process) + "\"");
    }
    out_.Put(close);
  }

  void WriteInitialValue(const Variable& variable, List& list) {
    const Declaration& declaration = *variable.declaration;
    const Scope scope{.routine = variable.owner};
    out_.From(declaration.name.span).Item(list).Put(variable.name).Put(declaration.is_member ? " \\in " : " = ");
    if (!variable.is_per_process) {
      out_.PutOperand(declaration.value, scope);
      return;
    }
    const auto put_processes = [&](std::string_view before) -> TextWriter& {
      out_.Put(before);
      return variable.owner->is_procedure() ? out_.Put("ProcSet") : PutIdentity(*variable.owner);
    };
    const auto depends_on_self = [&](const Token& token) {
      const Variable* other = symbols_.FindVariable(token.text, variable.owner);
      return token.is_name() && (token.text == "self" || (other != nullptr && other->is_per_process));
    };
    if (!declaration.is_member) {
      put_processes("[self \\in ").Put(" |-> ").PutOperand(declaration.value, scope).Put("]");
    } else if (std::ranges::none_of(declaration.value, depends_on_self)) {
      put_processes("[").Put(" -> ").PutOperand(declaration.value, scope).Put("]");
    } else {
      put_processes("[").Put(" -> UNION {").PutOperand(declaration.value, scope);
      put_processes(" : self \\in ").Put("}]").Item(list);
      put_processes("\\A self \\in ").Put(" : " + variable.name + "[self] \\in ").PutOperand(declaration.value, scope);
    }
  }

  void WriteActions(const Routine& routine) {
    const std::string name = routine.kind == Kind::kMain ? "Next" : symbols_.RoutineName(routine);
    for (const Step& step : StepsOf(routine, symbols_)) {
      const Name& label = step.first().label;
      Paragraph().From(label.span);
      PutAction(symbols_.pc() != nullptr ? symbols_.LabelName(label, routine) : name, routine, routine).Put(" == ");
      WriteStep(algorithm_, symbols_, routine, step, out_);
    }
    if (symbols_.pc() == nullptr || routine.kind == Kind::kMain) return;
    Paragraph().From(routine.name.span);
    List list = PutAction(name, routine, routine).Put(" == ").BeginList("\\/ ");
    ListSteps(routine, list);
  }

  void ListSteps(const Routine& routine, List& list) {
    for (const Step& step : StepsOf(routine, symbols_)) {
      out_.From(step.first().label.span).Item(list);
      PutAction(symbols_.LabelName(step.first().label, routine), routine, routine);
    }
  }

  void WriteNext(bool has_done_disjunct) {
    List list = Paragraph().Put("Next == ").BeginList("\\/ ");
    const auto list_all = [&](Kind kind, List& into) {
      for (const Routine& routine : algorithm_.routines) {
        if (routine.kind != kind) continue;
        out_.From(routine.name.span).Item(into);
        if (kind == Kind::kProcessSet) {
          out_.Put("\\E self \\in ");
          PutIdentity(routine).Put(" : ");
        }
        PutAction(symbols_.RoutineName(routine), routine, routine);
      }
    };
    list_all(Kind::kProcess, list);
    if (!algorithm_.has_processes()) {
      list_all(Kind::kProcedure, list);
      ListSteps(algorithm_.routines.back(), list);
    } else if (!procedures_.empty()) {
      List inner = out_.Item(list).Put("\\E self \\in ProcSet : ").BeginList("\\/ ");
      list_all(Kind::kProcedure, inner);
    }
    list_all(Kind::kProcessSet, list);
    if (has_done_disjunct) out_.From(algorithm_.name.span).Item(list).Put("Terminating");
  }

  void WriteBehavior() {
    List list = Paragraph().Put("Spec == ").BeginList();
    out_.Item(list).Put("Init").Item(list).Put("[][Next]_vars");
    const std::string& option = options_.fairness;
    if (option == "nof") return;
    if (algorithm_.is_fair || option == "wfNext" || (!algorithm_.has_processes() && !option.empty()))
      out_.Item(list).Put("WF_vars(Next)");
    if (!algorithm_.has_processes()) return;
    const Fairness by_option = option == "wf" ? Fairness::kWeak : option == "sf" ? Fairness::kStrong : Fairness::kNone;
    for (const Routine* process : processes_) {
      const Fairness fairness = process->fairness != Fairness::kNone ? process->fairness : by_option;
      if (fairness == Fairness::kNone) continue;
      out_.From(process->name.span);
      const bool is_set = process->kind == Kind::kProcessSet;
      if (is_set) {
        out_.Item(list).Put("\\A self \\in ");
        PutIdentity(*process).Put(" : ");
      }
      List inner = out_.BeginList();
      for (const Routine* routine : RoutinesRunBy(algorithm_, *process))
        WriteFairness(*routine, *process, fairness, is_set ? inner : list);
    }
  }

  void WriteFairness(const Routine& routine, const Routine& process, Fairness fairness, List& list) {
    std::string unfair;
    std::vector<std::string> strong;
    ForEachStatement(routine.body, [&](const Statement& statement) {
      if (statement.fairness == '-')
        unfair += (unfair.empty() ? "\"" : ", \"") + symbols_.LabelName(statement.label, routine) + "\"";
      if (statement.fairness == '+' && fairness == Fairness::kWeak)
        strong.push_back(symbols_.LabelName(statement.label, routine));
    });
    out_.Item(list).Put(fairness == Fairness::kWeak ? "WF_vars(" : "SF_vars(");
    if (!unfair.empty()) {
      out_.Put("(").PutValueOf(*symbols_.pc(), {.routine = &process});
      out_.Put(unfair.find(',') == std::string::npos ? " # " + unfair : " \\notin {" + unfair + "}").Put(") /\\ ");
    }
    PutAction(symbols_.RoutineName(routine), routine, process).Put(")");
    for (const std::string& label : strong) {
      out_.Item(list).Put("SF_vars(");
      PutAction(label, routine, process).Put(")");
    }
  }

  const Algorithm& algorithm_;
  const Symbols& symbols_;
  const Options& options_;
  TextWriter& out_;
  std::vector<const Routine*> procedures_;
  std::vector<const Routine*> processes_;  // or the main body
};

}  // namespace

void WriteSpec(const Algorithm& algorithm, const Symbols& symbols, const Options& options, TextWriter& out) {
  SpecWriter(algorithm, symbols, options, out).Write();
}

}  // namespace kelpie::pluscal
