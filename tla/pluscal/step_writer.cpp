#include "tla/pluscal/step_writer.h"

#include <algorithm>
#include <functional>
#include <set>

#include "tla/pluscal/labels.h"
#include "tla/pluscal/macros.h"
#include "tla/source/text.h"

namespace kelpie::pluscal {

namespace {

// Where control goes from the blocks of the statement `at`, or after it if it is a call.
std::string ExitOf(const Step& at, const Routine& routine, const Symbols& symbols) {
  if (at.first().kind == Statement::Kind::kWhile) return symbols.LabelName(at.first().label, routine);
  if (!MayEndStep(at.first())) return "";
  return at.index + 1 == at.block->size() ? at.exit : symbols.LabelName((*at.block)[at.index + 1].label, routine);
}

void CollectSteps(Step at, const Routine& routine, const Symbols& symbols, std::vector<Step>& steps) {
  for (; at.index < at.block->size(); ++at.index) {
    if (at.first().has_label()) steps.push_back(at);
    for (const Block& inner : at.first().blocks)
      CollectSteps({&inner, 0, ExitOf(at, routine, symbols)}, routine, symbols, steps);
  }
}

std::string PositionText(const tla::Span& span) {
  return "line " + std::to_string(span.line) + ", column " + std::to_string(span.column);
}

bool IsTailCall(const Step& at) {
  const Statement* jump = JumpAfterCall(*at.block, at.index);
  return jump != nullptr && jump->kind == Statement::Kind::kReturn;
}

void CollectCallees(const Algorithm& algorithm, const Block& block, bool with_tail_calls,
                    std::set<const Routine*>& callees) {
  for (std::size_t i = 0; i < block.size(); ++i) {
    for (const Block& inner : block[i].blocks) CollectCallees(algorithm, inner, with_tail_calls, callees);
    if (block[i].kind != Statement::Kind::kCall || (!with_tail_calls && IsTailCall({&block, i}))) continue;
    const Routine& callee = CalleeOf(algorithm, block[i]);
    if (callees.insert(&callee).second) CollectCallees(algorithm, callee.body, true, callees);
  }
}

// Whether the procedure may run while an earlier call of it waits to go on.
bool IsReentered(const Algorithm& algorithm, const Routine& procedure) {
  std::set<const Routine*> callees;
  CollectCallees(algorithm, procedure.body, false, callees);
  return callees.contains(&procedure);
}

class StepWriter {
 public:
  StepWriter(const Algorithm& algorithm, const Symbols& symbols, const Routine& routine, TextWriter& out)
      : algorithm_(algorithm), symbols_(symbols), routine_(routine), out_(out), scope_{.routine = &routine} {}

  void Write(const Step& step) {
    const Name& label = step.first().label;
    start_ = &step.first();
    List list = out_.BeginList();
    if (symbols_.pc() != nullptr)
      out_.From(label.span).Item(list).PutValueOf(*symbols_.pc(), scope_).Put(" = \"" + LabelName(label) + "\"");
    WriteSequence(step, list);
    VariableSet all;
    for (const Variable& variable : symbols_.variables()) all.insert(&variable);
    out_.From(label.span);
    WriteUnchanged(all, list);
  }

 private:
  using Kind = Statement::Kind;
  using List = TextWriter::List;

  [[nodiscard]] std::string LabelName(const Name& label) const { return symbols_.LabelName(label, routine_); }

  // A `while` is an `if` whose second branch is the rest of the block.
  [[nodiscard]] std::vector<Step> BranchesOf(const Step& at) const {
    std::vector<Step> branches;
    for (const Block& block : at.first().blocks) branches.push_back({&block, 0, ExitOf(at, routine_, symbols_)});
    if (at.first().kind == Kind::kWhile && !at.first().is_endless_loop())
      branches.push_back({at.block, at.index + 1, at.exit});
    return branches;
  }

  [[nodiscard]] const Variable& TargetOf(const Assignment& assignment) const {
    const Variable* variable = symbols_.FindVariable(assignment.variable.text, &routine_);
    if (variable == nullptr || variable == symbols_.pc())
      Reject(assignment.variable.span, tla::Quoted(assignment.variable.text) + " is no variable of the algorithm",
             "declare it behind `variables`");
    return *variable;
  }

  [[nodiscard]] const Variable& LocalOf(const Routine& procedure, const Declaration& local) const {
    return *symbols_.FindVariable(local.name.text, &procedure);
  }

  // What a call saves on the stack.
  [[nodiscard]] std::vector<const Variable*> FrameOf(const Routine& procedure) const {
    std::vector<const Variable*> frame;
    for (const auto* list : {&procedure.variables, &procedure.parameters}) {
      for (const Declaration& local : *list) frame.push_back(&LocalOf(procedure, local));
    }
    return frame;
  }

  // What a tail call restores. The Java translator never restores parameters; this does where a caller may read them.
  [[nodiscard]] std::vector<const Variable*> RestoredByTailCall() const {
    std::vector<const Variable*> frame = FrameOf(routine_);
    if (!IsReentered(algorithm_, routine_)) frame.resize(routine_.variables.size());
    return frame;
  }

  // Adds the variables to which a branch may assign in this step, except `pc`, which all branches set or none.
  void CollectAssigned(Step at, VariableSet& assigned) const {
    for (; at.index < at.block->size() && !at.first().has_label(); ++at.index) {
      const Statement& statement = at.first();
      for (const Assignment& assignment : statement.assignments) assigned.insert(&TargetOf(assignment));
      for (const Block& block : statement.blocks) CollectAssigned({&block}, assigned);
      if (statement.kind != Kind::kCall && statement.kind != Kind::kReturn) continue;
      const Routine& procedure = statement.kind == Kind::kCall ? CalleeOf(algorithm_, statement) : routine_;
      for (const Variable* variable : FrameOf(procedure)) assigned.insert(variable);
      if (!IsTailCall(at) || &procedure != &routine_) assigned.insert(&symbols_.stack());
      if (IsTailCall(at)) {
        for (const Variable* variable : RestoredByTailCall()) assigned.insert(variable);
      }
      return;
    }
  }

  void WriteSequence(Step at, List& list) {
    for (; at.index < at.block->size(); ++at.index) {
      const Statement& statement = at.first();
      if (statement.has_label() && &statement != start_) return WriteGoto(LabelName(statement.label), list);
      current_ = statement.span;
      out_.From(statement.span);
      WriteStatement(at, list);
      if (statement.kind == Kind::kWhile || MayEndStep(statement)) return;
    }
    if (!at.exit.empty()) WriteGoto(at.exit, list);
  }

  void WriteStatement(const Step& at, List& list) {
    const Statement& statement = at.first();
    switch (statement.kind) {
      case Kind::kAssign: return WriteAssignments(statement, list);
      case Kind::kIf:
      case Kind::kWhile:
      case Kind::kEither:
        return statement.is_endless_loop() ? WriteSequence(BranchesOf(at)[0], list) : WriteChoice(at, list);
      case Kind::kWith: return WriteWith(at, list);
      case Kind::kAwait: out_.Item(list).Put(statement.operands[0], scope_); return;
      case Kind::kPrint: out_.Item(list).Put("PrintT(").Put(statement.operands[0], scope_).Put(")"); return;
      case Kind::kAssert: return WriteAssert(statement, list);
      case Kind::kGoto: return WriteGoto(LabelName(statement.target), list);
      case Kind::kCall: return WriteCall(at, list);
      case Kind::kReturn: return WriteReturn(list);
      case Kind::kMacro:
      case Kind::kSkip: out_.Item(list).Put("TRUE"); return;
    }
  }

  void WriteAssert(const Statement& statement, List& list) {
    std::string position = PositionText(statement.span);
    if (!statement.macro_calls.empty())
      position += " of macro called at " + PositionText(statement.macro_calls.front());
    out_.Item(list)
        .Put("Assert(")
        .Put(statement.operands[0], scope_)
        .Put(", \"Failure of assertion at " + position + ".\")");
  }

  void WriteChoice(const Step& at, List& list) {
    const Statement& statement = at.first();
    const std::vector<Step> branches = BranchesOf(at);
    const VariableSet before = scope_.assigned;
    VariableSet after;
    for (const Step& branch : branches) CollectAssigned(branch, after);
    List choices = out_.Item(list).BeginList("\\/ ");
    if (statement.kind != Kind::kEither) out_.Put("IF ").Put(statement.operands[0], scope_);
    for (const Step& branch : branches) {
      if (statement.kind == Kind::kEither) {
        out_.Item(choices);
      } else {
        out_.NewLine(choices.column + 3).Put(&branch == branches.data() ? "THEN " : "ELSE ");
      }
      scope_.assigned = before;
      List inner = out_.BeginList();
      WriteSequence(branch, inner);
      out_.From(statement.span);
      WriteUnchanged(after, inner);
      if (inner.is_empty) out_.Put("TRUE");
    }
  }

  void WriteWith(const Step& at, List& list) {
    std::uint32_t column = out_.Item(list).column();
    for (const Declaration& binding : at.first().bindings) {
      out_.Put(binding.is_member ? "\\E " : "LET ").From(binding.name.span).Put(binding.name.text);
      out_.Put(binding.is_member ? " \\in " : " == ").Put(binding.value, scope_);
      out_.Put(binding.is_member ? " :" : " IN").NewLine(column += 2);
    }
    List inner = out_.BeginList();
    WriteSequence(BranchesOf(at)[0], inner);
  }

  void WriteUnchanged(VariableSet variables, List& list) {
    std::erase_if(variables, [&](const Variable* variable) { return !scope_.assigned.insert(variable).second; });
    if (variables.empty()) return;
    const bool is_tuple = variables.size() > 1;
    out_.Item(list).Put(is_tuple ? "UNCHANGED << " : "UNCHANGED ").PutNames(variables).Put(is_tuple ? " >>" : "");
  }

  void BeginUpdate(const Variable& variable, List& list) {
    if (!scope_.assigned.insert(&variable).second)
      Reject(current_, "the step assigns to " + tla::Quoted(variable.name) + " twice",
             "put a label between the assignments");
    out_.Item(list).Put(variable.name + "' = ");
  }

  // Gives the variable, or this process's part of it, the value that `write_value` writes.
  void WriteUpdate(const Variable& variable, List& list, const std::function<void()>& write_value) {
    BeginUpdate(variable, list);
    if (variable.is_per_process) out_.Put("[" + variable.name + " EXCEPT ![").PutSelf(&routine_).Put("] = ");
    write_value();
    if (variable.is_per_process) out_.Put("]");
  }

  void WriteAssignments(const Statement& statement, List& list) {
    const Scope before = scope_;
    std::map<std::string_view, std::vector<const Assignment*>> by_variable;
    for (const Assignment& assignment : statement.assignments)
      by_variable[TargetOf(assignment).name].push_back(&assignment);
    for (const auto& entry : by_variable) {
      const std::vector<const Assignment*>& parts = entry.second;
      const Variable& variable = TargetOf(*parts[0]);
      out_.From(parts[0]->variable.span);
      if (parts.size() == 1 && parts[0]->selectors.empty()) {
        WriteUpdate(variable, list, [&] { out_.PutOperand(parts[0]->value, before); });
        continue;
      }
      BeginUpdate(variable, list);
      const std::uint32_t column = out_.Put("[" + variable.name + " EXCEPT ").column();
      for (const Assignment* part : parts) {
        if (part->selectors.empty())
          Reject(part->variable.span, "the statement assigns to " + tla::Quoted(part->variable.text) + " twice",
                 "`||` can repeat a variable only with an index or a field");
        if (part != parts[0]) out_.Put(",").NewLine(column);
        out_.Put("!");
        if (variable.is_per_process) out_.Put("[").PutSelf(&routine_).Put("]");
        for (const Expr& selector : part->selectors) out_.Put(selector, before);
        out_.Put(" = ").PutOperand(part->value, before);
      }
      out_.Put("]");
    }
  }

  void WriteGoto(const std::string& label, List& list) {
    if (symbols_.pc() != nullptr) WriteUpdate(*symbols_.pc(), list, [&] { out_.Put("\"" + label + "\""); });
  }

  TextWriter& PutStack(std::string_view before, std::string_view behind) {
    return out_.Put(before).PutValueOf(symbols_.stack(), {.routine = &routine_}).Put(behind);
  }

  void WriteRestore(const Variable& variable, List& list) {
    WriteUpdate(variable, list, [&] { PutStack("Head(", ")." + variable.name); });
  }

  void WriteReturn(List& list) {
    WriteRestore(*symbols_.pc(), list);
    for (const Variable* variable : FrameOf(routine_)) WriteRestore(*variable, list);
    WriteUpdate(symbols_.stack(), list, [&] { PutStack("Tail(", ")"); });
  }

  void PutPushedStack(const Step& at, const Routine& callee) {
    const Statement* jump = JumpAfterCall(*at.block, at.index);
    const std::uint32_t column = out_.Put("<< [ ").column();
    out_.Put("procedure |-> \"" + symbols_.RoutineName(callee) + "\",").NewLine(column).Put("pc |-> ");
    if (IsTailCall(at)) {
      PutStack("Head(", ").pc");
    } else {
      out_.Put("\"" + (jump != nullptr ? LabelName(jump->target) : ExitOf(at, routine_, symbols_)) + "\"");
    }
    for (const Variable* variable : FrameOf(callee))
      out_.Put(",").NewLine(column).Put(variable->name + " |-> ").PutValueOf(*variable, {.routine = &routine_});
    out_.Put(" ] >> \\o ");
    IsTailCall(at) ? PutStack("Tail(", ")") : PutStack("", "");
  }

  // A call before `return` replaces the caller's frame, or keeps it if the procedure calls itself.
  void WriteCall(const Step& at, List& list) {
    const Routine& callee = CalleeOf(algorithm_, at.first());
    Scope before = scope_;
    for (std::size_t i = 0; i < callee.parameters.size(); ++i)
      WriteUpdate(LocalOf(callee, callee.parameters[i]), list,
                  [&] { out_.PutOperand(at.first().operands[i], before); });
    if (!IsTailCall(at) || &callee != &routine_)
      WriteUpdate(symbols_.stack(), list, [&] { PutPushedStack(at, callee); });
    if (IsTailCall(at) && &callee != &routine_) {
      for (const Variable* variable : RestoredByTailCall()) WriteRestore(*variable, list);
    }
    before.callee = &callee;
    for (const Declaration& local : callee.variables) {
      before.assigned = scope_.assigned;
      WriteUpdate(LocalOf(callee, local), list, [&] { out_.PutOperand(local.value, before); });
    }
    WriteGoto(symbols_.FirstLabel(callee), list);
  }

  const Algorithm& algorithm_;
  const Symbols& symbols_;
  const Routine& routine_;
  TextWriter& out_;
  Scope scope_;
  const Statement* start_ = nullptr;
  tla::Span current_;  // the statement that is being written
};

}  // namespace

std::vector<Step> StepsOf(const Routine& routine, const Symbols& symbols) {
  std::vector<Step> steps;
  CollectSteps({&routine.body, 0, routine.is_procedure() ? "Error" : "Done"}, routine, symbols, steps);
  return steps;
}

void WriteStep(const Algorithm& algorithm, const Symbols& symbols, const Routine& routine, const Step& step,
               TextWriter& out) {
  StepWriter(algorithm, symbols, routine, out).Write(step);
}

}  // namespace kelpie::pluscal
