// Names: locals, constants, definitions put in place or called, LET.
#include <algorithm>

#include "checker/program/compiler.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::program {

std::vector<Argument> Compiler::Arguments(const std::vector<ExprId>& ids, const Scope* scope, Mode mode) const {
  std::vector<Argument> arguments;
  arguments.reserve(ids.size());
  for (const ExprId id : ids) arguments.push_back({.expr = id, .scope = scope, .mode = mode});
  return arguments;
}

NodeId Compiler::CompileName(ExprId id, const Expr& e, const Scope* scope, Mode mode) {
  switch (e.kind) {
    case ExprKind::kConstant: return CompileConstant(id, e, scope, mode);
    case ExprKind::kLet: return CompileLet(id, e, scope, mode);
    case ExprKind::kApply:
      if (mode == Mode::kEnabledNext) {
        if (const std::optional<SlotId> slot = AbstractSlot(e, mode, home_))
          return Emit(Opcode::kNextVariable, id, *slot);
      }
      return ApplyDefinition(id, e.definition, Arguments(e.operands, scope, mode), scope, mode);
    case ExprKind::kApplyLocal: {
      const Scope* binding = Find(scope, e.local);
      if (binding == nullptr)
        return EmitError(id, "the operator '" + spec_.local_names[e.local.index] + "' has no meaning here");
      return ApplyOperator(id, binding->argument, Arguments(e.operands, scope, mode), mode);
    }
    default: {
      const Scope* binding = Find(scope, e.local);
      if (binding == nullptr) {
        const std::string why = e.text.empty() ? "" : ": " + e.text;
        return EmitError(id, "the name '" + spec_.local_names[e.local.index] + "' has no value here" + why);
      }
      return CompileBinding(*binding, id, mode);
    }
  }
}

NodeId Compiler::CompileBinding(const Scope& binding, ExprId id, Mode mode) {
  if (binding.kind == BindingKind::kOperator) return EmitError(id, "an operator is used as a value");
  if (binding.kind == BindingKind::kSlot) {
    const NodeId local = Emit(Opcode::kLocal, id, binding.slot);
    code_.nodes[local].flags |= kFlagName;
    if (binding.is_step) code_.nodes[local].flags |= kFlagStep;
    if (binding.is_self) code_.nodes[local].flags &= static_cast<std::uint8_t>(~kFlagSingleWay);
    return local;
  }
  const FormKey key = KeyOf(mode);
  auto known = binding.compiled.find(key);
  if (known == binding.compiled.end()) {
    NodeId value = CompileArgument(binding.argument, mode);
    // Below a prime the value would be of the wrong state, unless it has only one.
    const bool is_shared = mode == binding.argument.mode || binding.argument.node != kNoNode;
    if (binding.kind == BindingKind::kMemo && is_shared) value = Emit(Opcode::kMemo, id, binding.slot, value);
    known = binding.compiled.emplace(key, value).first;
  }
  return Copy(known->second, id, kFlagName);
}

// --- constants

NodeId Compiler::CompileTerm(ExprId id, const resolve::ModelTerm& term) {
  using Kind = resolve::ModelTerm::Kind;
  switch (term.kind) {
    case Kind::kInt: return EmitLiteral(id, {.kind = Literal::Kind::kInt, .integer = term.integer, .text = term.text});
    case Kind::kBool: return EmitLiteral(id, {.kind = Literal::Kind::kBool, .integer = term.integer});
    case Kind::kString: return EmitLiteral(id, {.kind = Literal::Kind::kString, .text = term.text});
    case Kind::kModelValue: return EmitLiteral(id, {.kind = Literal::Kind::kModelValue, .text = term.text});
    case Kind::kSet: break;
  }
  Nodes elements;
  for (const auto& element : term.elements) elements.push_back(CompileTerm(id, element));
  return EmitList(Opcode::kSetEnumeration, id, elements);
}

// CASE a = 1 /\ b = 2 -> value [] ..., with every argument evaluated once.
NodeId Compiler::CompileRows(ExprId id, std::string_view name, const std::vector<resolve::ReplacementRow>& rows,
                             const std::vector<Argument>& args, Mode mode) {
  Call call;
  Nodes given;
  for (const Argument& arg : args) {
    const SlotId slot = NewSlot();
    call.memo_slots.push_back(slot);
    given.push_back(Emit(Opcode::kMemo, id, slot, CompileArgument(arg, mode)));
  }
  Nodes arms;
  for (const resolve::ReplacementRow& row : rows) {
    Nodes equal;
    for (std::size_t i = 0; i < row.arguments.size() && i < given.size(); ++i) {
      equal.push_back(Emit(Opcode::kEqual, id, given[i], CompileTerm(id, row.arguments[i])));
    }
    arms.push_back(EmitList(Opcode::kAnd, id, equal, 0, kNoNode));
    arms.push_back(CompileTerm(id, row.value));
  }
  const NodeId other = EmitError(id, "the model file gives " + std::string(name) + " no value for these arguments");
  const NodeId body = EmitList(Opcode::kCase, id, arms, other);
  return EmitInline(id, body, std::move(call));
}

NodeId Compiler::CompileConstant(ExprId id, const Expr& e, const Scope* scope, Mode mode) {
  const std::string& name = spec_.constants[e.constant.index].name;
  const resolve::Replacement* const replacement = program_.Replaces(e.constant);
  const bool is_operator = !e.operands.empty();
  if (is_operator && replacement == nullptr) {
    return EmitError(id, "the operator constant " + name + " has no definition; replace it in the model file: " + name +
                             " <- SomeOperator");
  }
  const std::vector<Argument> args = Arguments(e.operands, scope, mode);
  NodeId value = kNoNode;
  if (replacement != nullptr) {
    if (replacement->term) value = CompileTerm(id, *replacement->term);
    if (!replacement->rows.empty()) value = CompileRows(id, name, replacement->rows, args, mode);
    if (replacement->builtin) value = CompileBuiltin(*replacement->builtin, false, id, args, mode);
    if (replacement->definition) value = ApplyDefinition(id, *replacement->definition, args, nullptr, mode);
  }
  // The header of a trace may give it another value, so it stays a node of its own.
  if (is_operator) return value;
  const bool is_fixed =
      replacement == nullptr || !replacement->definition || facts_.IsFixed(program_.Body(*replacement->definition));
  return Emit(Opcode::kConstant, id, e.constant.index, value, is_fixed ? 1 : 0);
}

// --- operators as arguments

NodeId Compiler::ApplyOperator(ExprId id, const Argument& op, const std::vector<Argument>& args, Mode mode) {
  const NestingGuard guard(depth_, limits_.depth_max, program_.expr(id).span);
  const Expr& e = program_.expr(op.expr);
  switch (e.kind) {
    case ExprKind::kLambda: {
      const Scope* inner = op.scope;
      Call call;
      std::size_t at = 0;
      for (const auto& bound : e.bounds) {
        for (const LocalId local : bound.locals) {
          if (at >= args.size()) return EmitError(id, "wrong number of arguments for a LAMBDA");
          Scope& binding = Push(inner, BindingKind::kMemo, local);
          binding.argument = args[at++];
          binding.slot = NewSlot();
          call.memo_slots.push_back(binding.slot);
          inner = &binding;
        }
      }
      const NodeId body = CompileExpr(e.operands[0], inner, mode);
      return EmitInline(id, body, std::move(call));
    }
    case ExprKind::kOperatorRef: {
      if (e.definition.is_valid()) return ApplyDefinition(id, e.definition, args, op.scope, mode);
      const Scope* binding = Find(op.scope, e.local);
      if (binding == nullptr || binding->kind != BindingKind::kOperator)
        return EmitError(id, "an operator has no meaning here");
      return ApplyOperator(id, binding->argument, args, mode);
    }
    case ExprKind::kBuiltinRef: return CompileBuiltin(e.builtin, e.is_instanced, id, args, mode);
    case ExprKind::kApply: return ApplyDefinition(id, e.definition, args, op.scope, mode);
    default: return EmitError(id, "expected an operator");
  }
}

// --- definitions

bool Compiler::MustCall(DefinitionId effective, const std::vector<Argument>& args) {
  const resolve::Definition& definition = spec_.definition(effective);
  const bool is_function = program_.expr(definition.body).kind == ExprKind::kRecursiveFunction;
  if (definition.is_recursive && !is_function) return true;
  // A recursive function at the top gets a small frame of its own.
  if (is_function && args.empty() && !program_.let_of.contains(effective.index)) return true;
  const Facts& facts = facts_.OfDefinition(effective);
  const bool has_operators = std::any_of(definition.parameters.begin(), definition.parameters.end(),
                                         [](const auto& parameter) { return parameter.arity > 0; });
  return facts.size > limits_.inline_size_max && !facts.reads_next && !has_operators && !args.empty() &&
         !program_.let_of.contains(effective.index);
}

NodeId Compiler::ApplyDefinition(ExprId id, DefinitionId named, const std::vector<Argument>& args, const Scope* scope,
                                 Mode mode) {
  const NestingGuard guard(depth_, limits_.depth_max, program_.expr(id).span);
  const DefinitionId effective = program_.Effective(named);
  const resolve::Definition& definition = spec_.definition(effective);
  if (program_.model->unreplaced.contains(effective)) {
    return EmitError(id,
                     "the model file replaces " + definition.name +
                         " by what depends on the state, and the INSTANCE puts other things in place of its variables");
  }
  const auto found = program_.overrides.find(effective.index);
  if (found != program_.overrides.end()) {
    if (found->second.term) return CompileTerm(id, *found->second.term);
    if (found->second.builtin) return CompileBuiltin(*found->second.builtin, false, id, args, mode);
  }
  if (definition.parameters.size() != args.size())
    return EmitError(id, "wrong number of arguments for " + definition.name);
  if (found != program_.overrides.end() && !found->second.rows.empty()) {
    return CompileRows(id, definition.name, found->second.rows, args, mode);
  }
  const Scope* outer = ScopeOf(effective, scope);
  if (outer != nullptr && args.empty() && !MustCall(effective, args)) return ApplyLetValue(effective, *outer, id, mode);
  if (MustCall(effective, args)) return CallUnit(id, named, args, outer, mode);
  return Inline(id, named, effective, args, outer, mode);
}

NodeId Compiler::Inline(ExprId id, DefinitionId named, DefinitionId effective, const std::vector<Argument>& args,
                        const Scope* outer, Mode mode) {
  const resolve::Definition& definition = spec_.definition(effective);
  Call call{.definition = named, .effective = effective, .is_helper = program_.helper_calls.contains(id)};
  const Scope* inner = outer;
  for (std::size_t i = 0; i < args.size(); ++i) inner = BindParameter(effective, i, args[i], inner, mode, call);
  const bool is_constant = args.empty() && outer == nullptr && facts_.IsDrawn(definition.body);
  const bool saved_constant = std::exchange(is_in_constant_, is_constant || is_in_constant_);
  // What has a name is remembered as a part of what is remembered, too: others ask for it.
  const bool saved_once = std::exchange(is_in_once_, is_in_once_ && !(args.empty() && outer == nullptr));
  const NodeId body = CompileExpr(definition.body, inner, mode);
  is_in_once_ = saved_once;
  is_in_constant_ = saved_constant;
  // A plain value needs no frame in reports of errors: it cannot fail.
  const Opcode op = node(body).op;
  // A constant that has a name is a value for TLC, too, and as a guard true in one way.
  const bool is_named_constant = args.empty() && outer == nullptr && definition.level == resolve::Level::kConstant;
  const std::uint8_t flags = is_named_constant ? kFlagSingleWay : 0;
  if (args.empty() && (op == Opcode::kLiteral || op == Opcode::kVariable || op == Opcode::kOnce))
    return Copy(body, id, flags);
  // What the arguments are, for claims and for reports of steps.
  for (std::size_t i = 0; i < args.size(); ++i) {
    const Scope* binding = Find(inner, definition.parameters[i].local);
    const bool is_value = definition.parameters[i].arity == 0;
    call.parameters.push_back(is_value ? CompileBinding(*binding, id, mode) : kNoNode);
  }
  if (args.empty() && outer == nullptr) call.reads = ReadsOfState(effective, mode);
  const bool is_of_state = !call.reads.empty();
  const NodeId made = EmitInline(id, body, std::move(call));
  code_.nodes[made].flags |= flags;
  if (is_of_state) code_.nodes[made].flags |= kFlagOfState;
  return made;
}

// An argument is put in place of its parameter when that costs nothing; else it is evaluated when
// first met and remembered for the rest of the application.
const Scope* Compiler::BindParameter(DefinitionId definition, std::size_t index, const Argument& argument,
                                     const Scope* outer, Mode mode, Call& call) {
  const resolve::Parameter& parameter = spec_.definition(definition).parameters[index];
  Scope& binding = Push(outer, parameter.arity > 0 ? BindingKind::kOperator : BindingKind::kArgument, parameter.local);
  binding.argument = argument;
  if (parameter.arity > 0 || argument.node != kNoNode) return &binding;
  const NodeId value = CompileArgument(argument, mode);
  const Opcode op = node(value).op;
  const bool is_plain = op == Opcode::kLiteral || op == Opcode::kVariable || op == Opcode::kLocal ||
                        op == Opcode::kMemo || op == Opcode::kOnce || op == Opcode::kConstant ||
                        node(value).is_described();
  if (mode == argument.mode) binding.compiled.emplace(KeyOf(mode), value);
  // What may still change while the application is evaluated cannot be remembered.
  if (is_plain || node(value).is_step() || facts_.Uses(definition, index) <= 1) return &binding;
  binding.compiled.clear();
  binding.kind = BindingKind::kMemo;
  binding.slot = NewSlot();
  binding.compiled.emplace(KeyOf(mode), Emit(Opcode::kMemo, argument.expr, binding.slot, value));
  call.memo_slots.push_back(binding.slot);
  return &binding;
}

// A recursive operator gets values, except where a value cannot stand for the argument: an action that it hands on
// unchanged, or a parameter of an INSTANCE, which it may prime.
bool Compiler::IsPassedByName(DefinitionId effective, std::size_t index, const Argument& argument) {
  const resolve::Definition& definition = spec_.definition(effective);
  const resolve::Parameter& parameter = definition.parameters[index];
  if (!definition.is_recursive || !argument.expr.is_valid()) return false;
  if (parameter.is_of_instance) return definition.level >= resolve::Level::kAction;
  if (!ReadsNext(facts_.Of(argument.expr), argument.scope)) return false;
  const Expr& e = program_.expr(argument.expr);
  const bool is_formula =
      e.kind == ExprKind::kAnd || e.kind == ExprKind::kOr || e.kind == ExprKind::kExists || e.kind == ExprKind::kForAll ||
      e.kind == ExprKind::kIf || e.kind == ExprKind::kUnchanged || e.kind == ExprKind::kApplyLocal ||
      (e.kind == ExprKind::kApply && facts_.OfDefinition(program_.Effective(e.definition)).reads_next) ||
      (e.kind == ExprKind::kBuiltin && (e.builtin == Builtin::kEqual || e.builtin == Builtin::kIn));
  if (!is_formula) return false;
  for (std::vector<ExprId> open{definition.body}; !open.empty();) {
    const Expr& part = program_.expr(open.back());
    open.pop_back();
    if (part.kind == ExprKind::kApply && spec_.definition(part.definition).is_recursive) {
      if (part.definition != effective) return false;
      const Expr& passed = program_.expr(part.operands[index]);
      if (passed.kind != ExprKind::kLocal || passed.local != parameter.local) return false;
    }
    resolve::ForEachPart(part, [&](ExprId inner) { open.push_back(inner); });
    for (const DefinitionId inner : part.definitions) open.push_back(spec_.definition(inner).body);
  }
  return true;
}

// A unit inherits the slots that were live where its operator was met: what the operator and its
// operator arguments may name. Calls from anywhere in their scope have those slots in front.
NodeId Compiler::CallUnit(ExprId id, DefinitionId named, const std::vector<Argument>& args, const Scope* outer,
                          Mode mode) {
  const DefinitionId effective = program_.Effective(named);
  const resolve::Definition& definition = spec_.definition(effective);
  // Whose frame it is does not matter to a unit.
  UnitKey key{effective.index, {0, mode, std::get<std::string_view>(KeyOf(mode))}, outer, {}};
  bool has_surroundings = outer != nullptr;
  std::vector<Argument> operators(args.size());
  std::vector<bool> is_by_name(args.size(), false);
  for (std::size_t i = 0; i < args.size(); ++i) {
    // F(Op) inside F itself: the operator is what F was given.
    operators[i] = args[i];
    while (operators[i].expr.is_valid() && program_.expr(operators[i].expr).kind == ExprKind::kLocal) {
      const Scope* binding = Find(operators[i].scope, program_.expr(operators[i].expr).local);
      if (binding == nullptr || binding->kind != BindingKind::kArgument || !binding->argument.expr.is_valid()) break;
      operators[i] = binding->argument;
    }
    is_by_name[i] = definition.parameters[i].arity > 0 || (IsStepMode(mode) && IsPassedByName(effective, i, operators[i]));
    if (!is_by_name[i]) continue;
    while (program_.expr(operators[i].expr).kind == ExprKind::kOperatorRef &&
           !program_.expr(operators[i].expr).definition.is_valid()) {
      const Scope* binding = Find(operators[i].scope, program_.expr(operators[i].expr).local);
      if (binding == nullptr || binding->kind != BindingKind::kOperator) break;
      operators[i] = binding->argument;
    }
    const bool is_closed = facts_.Of(operators[i].expr).free_locals.empty();
    std::get<3>(key).emplace_back(operators[i].expr.index, is_closed ? nullptr : operators[i].scope);
    has_surroundings = has_surroundings || !is_closed;
  }
  auto known = units_.find(key);
  if (known == units_.end()) {
    const auto made = static_cast<UnitId>(code_.units.size());
    known = units_.emplace(key, made).first;
    const std::uint32_t inherited = has_surroundings ? code_.units[unit_].frame_size : 0;
    code_.units.push_back(
        {.name = definition.name, .inherited_count = inherited, .frame_size = inherited, .span = definition.span});
    const UnitId saved = std::exchange(unit_, made);
    const bool saved_once = std::exchange(is_in_once_, false);
    const Scope* inner = outer;
    std::vector<SlotId> parameters;
    for (std::size_t i = 0; i < args.size(); ++i) {
      const bool is_operator = definition.parameters[i].arity > 0;
      const BindingKind kind = is_operator     ? BindingKind::kOperator
                               : is_by_name[i] ? BindingKind::kArgument
                                               : BindingKind::kSlot;
      Scope& binding = Push(inner, kind, definition.parameters[i].local);
      if (is_by_name[i]) {
        binding.argument = operators[i];
      } else {
        binding.slot = NewSlot();
        parameters.push_back(binding.slot);
      }
      inner = &binding;
    }
    code_.units[made].parameters = std::move(parameters);
    const NodeId body = CompileExpr(definition.body, inner, mode);
    code_.units[made].body = body;
    unit_ = saved;
    is_in_once_ = saved_once;
  }
  Nodes values;
  bool has_step_argument = false;
  Call application{.definition = named, .effective = effective, .is_helper = program_.helper_calls.contains(id)};
  for (std::size_t i = 0; i < args.size(); ++i) {
    const bool is_value = definition.parameters[i].arity == 0;
    application.parameters.push_back(is_value ? CompileArgument(args[i], mode) : kNoNode);
    if (!is_by_name[i]) values.push_back(application.parameters.back());
    has_step_argument = has_step_argument || (is_value && node(application.parameters.back()).is_step());
  }
  const NodeId call = EmitList(Opcode::kCall, id, values, known->second);
  code_.nodes[call].b = static_cast<std::uint32_t>(code_.calls.size());
  code_.calls.push_back(std::move(application));
  const Facts& facts = facts_.OfDefinition(effective);
  if (has_step_argument || ReadsNext(facts, outer) || (mode == Mode::kInit && facts.reads_state)) {
    code_.nodes[call].flags |= kFlagStep;
  }
  // The body of a recursive application is not compiled yet, so its effects come from the facts.
  const NodeId body = code_.units[known->second].body;
  bool has_effects = HasFact(&Facts::has_effects, facts, outer) || (body != kNoNode && node(body).has_effects());
  for (std::size_t i = 0; i < args.size() && !has_effects; ++i)
    has_effects = is_by_name[i] && HasFact(&Facts::has_effects, facts_.Of(operators[i].expr), operators[i].scope);
  if (has_effects) code_.nodes[call].flags |= kFlagEffects;
  return call;
}

// --- LET

NodeId Compiler::CompileLet(ExprId id, const Expr& e, const Scope* scope, Mode mode) {
  Scope& let = Push(scope, BindingKind::kLet, LocalId{});
  let.let = id;
  let.argument = {.expr = id, .scope = scope, .mode = mode};  // for HomeIn
  Call call;
  for (const DefinitionId definition : e.definitions) {
    const resolve::Definition& d = spec_.definition(definition);
    SlotId slot = kNoNode;
    if (d.parameters.empty()) {
      slot = NewSlot();
      call.memo_slots.push_back(slot);
    }
    let.let_slots.push_back(slot);
  }
  const NodeId body = CompileExpr(e.operands[0], &let, mode);
  if (call.memo_slots.empty()) return body;
  return EmitInline(id, body, std::move(call));
}

// A definition of a LET without parameters: evaluated when first met.
NodeId Compiler::ApplyLetValue(DefinitionId effective, const Scope& let, ExprId id, Mode mode) {
  const auto key = std::make_pair(KeyOf(mode), effective.index);
  auto known = let.compiled_lets.find(key);
  if (known == let.compiled_lets.end()) {
    const std::string_view home = std::exchange(home_, IsEnabledMode(mode) ? HomeIn(let.argument, home_) : home_);
    NodeId value = CompileExpr(spec_.definition(effective).body, &let, mode);
    home_ = home;
    const Expr& e = program_.expr(let.let);
    for (std::size_t i = 0; i < e.definitions.size() && i < let.let_slots.size(); ++i) {
      if (program_.Effective(e.definitions[i]) != effective || let.let_slots[i] == kNoNode) continue;
      const Opcode op = node(value).op;
      const bool is_plain =
          op == Opcode::kLiteral || op == Opcode::kVariable || op == Opcode::kOnce || op == Opcode::kLocal;
      // What may still change while the body is evaluated cannot be remembered.
      const bool is_settled = !node(value).is_step() && !node(value).is_described();
      if (!is_plain && is_settled) value = Emit(Opcode::kMemo, id, let.let_slots[i], value);
    }
    known = let.compiled_lets.emplace(key, value).first;
  }
  return Copy(known->second, id, 0);
}

}  // namespace kelpie::program
