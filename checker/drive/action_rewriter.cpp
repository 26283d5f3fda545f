#include "checker/drive/action_rewriter.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "checker/program/claim_arguments.h"
#include "checker/program/expr_editor.h"

namespace kelpie::drive {

namespace {

using resolve::DefinitionId;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using resolve::Level;

class ActionRewriter {
 public:
  ActionRewriter(const program::Program& program, const program::ClaimPaths& paths, Rewrite rewrite,
                 const std::vector<ExprId>& marks)
      : program_(program), paths_(paths), rewrite_(rewrite), marks_(marks), editor_(program) {}

  RewrittenAction Run(const std::vector<std::string>& arguments) {
    result_.first_slot = static_cast<std::uint32_t>(program_.spec->variables.size());
    for (const std::string& name : arguments) {
      const std::size_t parameter = program::FindArgument(program_, paths_, name).value_or(program::kBoundArgument);
      const std::uint32_t slot = AddSlot();
      if (parameter == program::kBoundArgument) {
        slot_of_name_[name] = slot;
      } else {
        slot_of_parameter_[parameter] = slot;
      }
    }
    result_.guard_slot = AddSlot();
    const std::uint32_t entered_slot = AddSlot();  // keeps the body an action when it loses its effects
    result_.mark_slot = entered_slot + 1;
    for (std::size_t i = 0; i < marks_.size(); ++i) AddSlot();

    const ExprId body = RewriteTarget(entered_slot);
    const ExprId next = paths_.is_next ? body : Edit(program_.next, false).value_or(program_.next);
    program::Program& rewritten = *editor_.program();
    rewritten.next = next;
    const std::size_t slot_count = rewritten.spec->variables.size();
    rewritten.carried_count += slot_count - result_.first_slot;
    if (rewrite_ != Rewrite::kSteps) rewritten.carried_count = slot_count;
    result_.program = editor_.program();
    result_.paths = program::FindClaimPaths(rewritten, paths_.definition);
    return std::move(result_);
  }

 private:
  // Nothing: the formula records nothing and has no guard that matters.
  using Edited = std::optional<ExprId>;

  std::uint32_t AddSlot() { return editor_.AddVariable("(input " + std::to_string(++added_count_) + ")", {}); }
  ExprId True() { return editor_.Add({.kind = ExprKind::kBool, .integer = 1}); }
  ExprId Local(resolve::LocalId local) { return editor_.Add({.kind = ExprKind::kLocal, .local = local}); }
  ExprId Record(std::uint32_t slot, ExprId value) {
    const ExprId primed = editor_.Add(ExprKind::kPrime, {editor_.Variable(slot, {})}, {});
    return editor_.Add(resolve::Builtin::kEqual, {primed, value}, {});
  }
  ExprId Conjoin(std::vector<ExprId> records, ExprId formula) {
    records.push_back(formula);
    return editor_.Add(ExprKind::kAnd, std::move(records), editor_.expr(formula).span);
  }
  [[nodiscard]] bool Reaches(ExprId id) const { return paths_.reaches[id.index] != 0; }
  [[nodiscard]] bool IsAction(ExprId id) const { return program_.expr(id).level >= Level::kAction; }

  // What stands for a formula that has not been edited.
  ExprId Plain(ExprId id) { return rewrite_ == Rewrite::kSteps || Reaches(id) || !IsAction(id) ? id : True(); }

  ExprId RewriteTarget(std::uint32_t entered_slot) {
    const resolve::Definition& target = program_.spec->definition(paths_.definition);
    is_edited_[paths_.definition] = true;
    std::vector<ExprId> records = {Record(entered_slot, True())};
    for (const auto& [parameter, slot] : slot_of_parameter_)
      records.push_back(Record(slot, Local(target.parameters[parameter].local)));
    const Edited edited = Edit(target.body, true);
    const ExprId body = Conjoin(std::move(records), edited                        ? *edited
                                                    : rewrite_ == Rewrite::kSteps ? target.body
                                                                                  : True());
    editor_.SetBody(paths_.definition, body);
    return body;
  }

  // `is_taken`: the formula is part of the step, and not a choice on the way to the action.
  Edited Edit(ExprId id, bool is_taken) {
    if (!IsAction(id) || (!is_taken && !Reaches(id))) return std::nullopt;
    const Edited edited = EditParts(id, is_taken);
    const auto mark = static_cast<std::size_t>(std::ranges::find(marks_, id) - marks_.begin());
    if (mark == marks_.size()) return edited;
    return Conjoin({Record(result_.mark_slot + static_cast<std::uint32_t>(mark), True())}, edited.value_or(id));
  }

  Edited EditParts(ExprId id, bool is_taken) {
    Expr e = program_.expr(id);
    std::vector<ExprId*> branches;
    switch (e.kind) {
      case ExprKind::kAnd: return EditConjunction(std::move(e), is_taken);
      case ExprKind::kExists: return EditExists(std::move(e), is_taken);
      case ExprKind::kApply: return EditDefinition(e, is_taken) ? Edited(id) : std::nullopt;
      case ExprKind::kOr:
        for (ExprId& operand : e.operands) branches.push_back(&operand);
        break;
      case ExprKind::kIf: branches = {&e.operands[1], &e.operands[2]}; break;
      case ExprKind::kCase:
        for (resolve::CaseArm& arm : e.arms) branches.push_back(&arm.value);
        break;
      case ExprKind::kLet:
      case ExprKind::kLabel: branches = {&e.operands.front()}; break;
      default: break;
    }
    bool is_any_edited = false;
    for (ExprId* const branch : branches) {
      const Edited edited = Edit(*branch, is_taken);
      is_any_edited = is_any_edited || edited;
      *branch = edited ? *edited : Plain(*branch);
    }
    return is_any_edited ? Edited(editor_.Add(std::move(e))) : std::nullopt;
  }

  // An operator that takes actions as arguments stays as it is: its text does not show which conjuncts are guards.
  bool EditDefinition(const Expr& application, bool is_taken) {
    const DefinitionId definition = program_.Effective(application.definition);
    if (const auto known = is_edited_.find(definition); known != is_edited_.end()) return known->second;
    const auto is_action = [this](ExprId argument) { return IsAction(argument); };
    if (program_.IsReplacedByValue(definition) || std::ranges::any_of(application.operands, is_action)) return false;
    is_edited_[definition] = false;
    const Edited body = Edit(program_.Body(definition), is_taken);
    if (body) editor_.SetBody(definition, *body);
    return is_edited_[definition] = body.has_value();
  }

  void AddGuards(ExprId guard, std::vector<ExprId>& conjuncts) {
    const Expr& e = program_.expr(guard);
    if (e.kind == ExprKind::kAnd) {
      for (const ExprId part : e.operands) AddGuards(part, conjuncts);
      return;
    }
    const ExprId number = editor_.Add({.kind = ExprKind::kInt, .integer = guard.index});
    conjuncts.push_back(editor_.Add(ExprKind::kIf, {guard, True(), Record(result_.guard_slot, number)}, e.span));
  }

  // A second false guard compares the slot with another number, which ends the branch.
  Edited EditConjunction(Expr e, bool is_taken) {
    bool is_any_edited = false;
    for (const ExprId conjunct : std::exchange(e.operands, {})) {
      if (IsAction(conjunct) || rewrite_ == Rewrite::kSteps) {
        const Edited edited = Edit(conjunct, is_taken || !Reaches(conjunct));
        is_any_edited = is_any_edited || edited;
        e.operands.push_back(edited ? *edited : Plain(conjunct));
      } else if (rewrite_ == Rewrite::kProbes) {
        is_any_edited = true;
        AddGuards(conjunct, e.operands);
      } else {
        e.operands.push_back(True());
      }
    }
    return is_any_edited ? Edited(editor_.Add(std::move(e))) : std::nullopt;
  }

  [[nodiscard]] std::optional<std::uint32_t> SlotOfBound(resolve::LocalId local) const {
    const auto name = paths_.bound_names.find(local.index);
    const auto slot = name == paths_.bound_names.end() ? slot_of_name_.end() : slot_of_name_.find(name->second);
    return slot == slot_of_name_.end() ? std::nullopt : std::optional(slot->second);
  }

  [[nodiscard]] bool IsOutput(resolve::LocalId local, bool is_taken) const {
    if (SlotOfBound(local)) return false;
    const auto parameter = paths_.parameter_of_binder.find(local.index);
    return parameter == paths_.parameter_of_binder.end() ? is_taken : !slot_of_parameter_.contains(parameter->second);
  }

  Edited EditExists(Expr e, bool is_taken) {
    std::vector<ExprId> records;
    for (resolve::Bound& bound : e.bounds) {
      for (const resolve::LocalId local : bound.locals) {
        if (const auto slot = SlotOfBound(local)) records.push_back(Record(*slot, Local(local)));
      }
      const auto is_output = [&](resolve::LocalId local) { return IsOutput(local, is_taken); };
      if (rewrite_ != Rewrite::kArguments || !std::ranges::all_of(bound.locals, is_output)) continue;
      bound.is_tuple = false;
      bound.set = editor_.Add(ExprKind::kSetEnumeration, {True()}, bound.span);
    }
    const Edited edited = Edit(e.operands.front(), is_taken);
    if (!edited && records.empty()) return std::nullopt;
    const ExprId body = edited ? *edited : Plain(e.operands.front());
    e.operands.front() = records.empty() ? body : Conjoin(std::move(records), body);
    return editor_.Add(std::move(e));
  }

  const program::Program& program_;
  const program::ClaimPaths& paths_;
  const Rewrite rewrite_;
  const std::vector<ExprId>& marks_;
  program::ExprEditor editor_;
  RewrittenAction result_;
  std::size_t added_count_ = 0;
  std::map<std::size_t, std::uint32_t> slot_of_parameter_;
  std::map<std::string, std::uint32_t> slot_of_name_;  // of bound variables
  std::map<DefinitionId, bool> is_edited_;             // definitions are edited in place, once
};

}  // namespace

RewrittenAction RewriteAction(const program::Program& program, const program::ClaimPaths& paths,
                              const std::vector<std::string>& arguments, Rewrite rewrite,
                              const std::vector<resolve::ExprId>& marks) {
  return ActionRewriter(program, paths, rewrite, marks).Run(arguments);
}

}  // namespace kelpie::drive
