// Built-in operators; the conjuncts of a step that give variables their next values.
#include "checker/program/compiler.h"
#include "tla/resolve/builtins.h"

namespace kelpie::program {

namespace {

// Operators that are opcodes of their own, by number of arguments taken from a, b, c.
std::optional<Opcode> PlainOpcode(Builtin builtin) {
  switch (builtin) {
    case Builtin::kNot: return Opcode::kNot;
    case Builtin::kImplies: return Opcode::kImplies;
    case Builtin::kEquivalent: return Opcode::kEquivalent;
    case Builtin::kNotEqual: return Opcode::kNotEqual;
    case Builtin::kNotIn: return Opcode::kNotIn;
    case Builtin::kUnion2: return Opcode::kUnion;
    case Builtin::kIntersect: return Opcode::kIntersect;
    case Builtin::kSetMinus: return Opcode::kSetMinus;
    case Builtin::kPowerSet: return Opcode::kPowerSet;
    case Builtin::kBigUnion:
    case Builtin::kFlattenSet: return Opcode::kBigUnion;
    case Builtin::kDomain: return Opcode::kDomain;
    case Builtin::kBooleanSet: return Opcode::kBooleanSet;
    case Builtin::kStringSet: return Opcode::kStringSet;
    case Builtin::kNat: return Opcode::kNatSet;
    case Builtin::kIntSet:
    case Builtin::kReal: return Opcode::kIntSet;  // of the reals, only integers are values
    case Builtin::kAny: return Opcode::kAnySet;
    case Builtin::kPlus: return Opcode::kPlus;
    case Builtin::kMinus: return Opcode::kMinus;
    case Builtin::kNegate: return Opcode::kNegate;
    case Builtin::kTimes: return Opcode::kTimes;
    case Builtin::kPower: return Opcode::kPower;
    case Builtin::kDiv: return Opcode::kDiv;
    case Builtin::kMod: return Opcode::kMod;
    case Builtin::kInterval: return Opcode::kInterval;
    case Builtin::kLess: return Opcode::kLess;
    case Builtin::kLessEqual: return Opcode::kLessEqual;
    case Builtin::kGreater: return Opcode::kGreater;
    case Builtin::kGreaterEqual: return Opcode::kGreaterEqual;
    case Builtin::kSeq: return Opcode::kSeqSet;
    case Builtin::kLen: return Opcode::kLen;
    case Builtin::kHead: return Opcode::kHead;
    case Builtin::kTail: return Opcode::kTail;
    case Builtin::kAppend: return Opcode::kAppend;
    case Builtin::kConcat: return Opcode::kConcat;
    case Builtin::kSubSeq: return Opcode::kSubSeq;
    case Builtin::kIsFiniteSet: return Opcode::kIsFiniteSet;
    case Builtin::kCardinality: return Opcode::kCardinality;
    default: return std::nullopt;
  }
}

// I(x) == INSTANCE M has an operator for the variable x of M, which gives its argument back: that may be a variable,
// too.
std::optional<ExprId> ArgumentGivenBack(const resolve::ResolvedSpec& spec, const Expr& application) {
  const resolve::Definition& definition = spec.definition(application.definition);
  if (application.operands.empty() || !definition.stands_for_variable) return std::nullopt;
  const Expr& body = spec.expr(definition.body);
  for (std::size_t i = 0; body.kind == ExprKind::kLocal && i < application.operands.size(); ++i) {
    if (definition.parameters[i].local == body.local) return application.operands[i];
  }
  return std::nullopt;
}

// The bodies of operators with parameters that UNCHANGED looks into.
bool ListsVariables(ExprKind kind) {
  return kind == ExprKind::kTuple || kind == ExprKind::kVariable || kind == ExprKind::kApply;
}

// [x \in S |-> e] and what EXCEPT, :> and @@ make, also behind a name.
bool IsWrittenAsFunction(const Code& code, NodeId id) {
  const Node& node = code.node(id);
  if (node.op == Opcode::kOnce || node.op == Opcode::kMemo) return IsWrittenAsFunction(code, node.b);
  if (node.op == Opcode::kInline || node.op == Opcode::kExcept) return IsWrittenAsFunction(code, node.a);
  if (node.op != Opcode::kModuleOperator) return node.op == Opcode::kFunction;
  return code.builtins[node.a] == Builtin::kMakeFunction || code.builtins[node.a] == Builtin::kMergeFunctions;
}

}  // namespace

NodeId Compiler::CompileBuiltin(Builtin builtin, bool is_instanced, ExprId id, const std::vector<Argument>& args,
                                Mode mode) {
  // `Nat <- MyNat` in the model file.
  if (const resolve::Replacement* replaced = program_.Replaces(builtin, is_instanced)) {
    if (replaced->term) return CompileTerm(id, *replaced->term);
    if (!replaced->rows.empty()) return CompileRows(id, resolve::InfoOf(builtin).text, replaced->rows, args, mode);
    if (replaced->builtin) return CompileOwnBuiltin(*replaced->builtin, id, args, mode);
    return ApplyDefinition(id, *replaced->definition, args, nullptr, mode);
  }
  return CompileOwnBuiltin(builtin, id, args, mode);
}

// What it means whatever the model file says.
NodeId Compiler::CompileOwnBuiltin(Builtin builtin, ExprId id, const std::vector<Argument>& args, Mode mode) {
  if (builtin == Builtin::kEqual || builtin == Builtin::kIn || builtin == Builtin::kSubsetEq) {
    return CompileEqual(builtin, id, args, mode);
  }
  // Nat and the like have no arguments; a wrong number was refused by name resolution, except for
  // an operator that a model or an argument puts in another's place.
  if (args.size() != resolve::InfoOf(builtin).arity) {
    return EmitError(id, "wrong number of arguments for " + std::string(resolve::InfoOf(builtin).text));
  }
  if (const std::optional<Opcode> op = PlainOpcode(builtin)) {
    std::uint32_t nodes[3] = {0, 0, 0};
    for (std::size_t i = 0; i < args.size(); ++i) nodes[i] = CompileArgument(args[i], mode);
    return Emit(*op, id, nodes[0], nodes[1], nodes[2]);
  }
  Nodes nodes;
  for (std::size_t i = 0; i < args.size(); ++i) {
    const std::uint32_t arity = resolve::ArgumentArity(builtin, i);
    nodes.push_back(arity > 0 ? CompileOperatorArgument(id, args[i], arity, mode) : CompileArgument(args[i], mode));
  }
  // What has an opcode that describes it: [1..n -> S].
  if (builtin == Builtin::kTupleOf) {
    const NodeId one = EmitLiteral(id, {.kind = Literal::Kind::kInt, .integer = 1});
    return Emit(Opcode::kFunctionSet, id, Emit(Opcode::kInterval, id, one, nodes[1]), nodes[0]);
  }
  // TLCGet("level")' is the level of the next state: a second argument says that it is primed.
  if (builtin == Builtin::kTlcGet && (mode == Mode::kNext || mode == Mode::kEnabledNext))
    nodes.push_back(EmitLiteral(id, {.kind = Literal::Kind::kBool, .integer = 1}));
  if (builtin == Builtin::kTrace && (mode == Mode::kNext || mode == Mode::kEnabledNext))
    return EmitError(id, "Trace ends in the present state and cannot be primed");
  if (builtin == Builtin::kSelectSeq) return Emit(Opcode::kSelectSeq, id, nodes[0], nodes[1]);
  // What stands for _TETrace in the model file is what these tell of, the last argument.
  const bool is_of_trace =
      builtin == Builtin::kTePosition || builtin == Builtin::kShiVizHost || builtin == Builtin::kShiVizClock;
  if (is_of_trace && program_.Replaces(Builtin::kTeTrace, false) != nullptr)
    nodes.push_back(CompileBuiltin(Builtin::kTeTrace, false, id, {}, mode));
  // To TLC a function that is written as one is another thing than a tuple, whatever its DOMAIN.
  if (builtin == Builtin::kToJsonObject && IsWrittenAsFunction(code_, nodes[0])) builtin = Builtin::kToJson;
  code_.builtins.push_back(builtin);
  return EmitList(Opcode::kModuleOperator, id, nodes, static_cast<std::uint32_t>(code_.builtins.size() - 1));
}

NodeId Compiler::CompileOperatorArgument(ExprId id, const Argument& op, std::uint32_t arity, Mode mode) {
  std::vector<Argument> args;
  Nodes slots;
  for (std::uint32_t i = 0; i < arity; ++i) {
    const SlotId slot = NewSlot();
    slots.push_back(slot);
    args.push_back({.node = Emit(Opcode::kLocal, id, slot)});
  }
  const NodeId body = ApplyOperator(id, op, args, mode);
  return WithList(Emit(Opcode::kLambda, id, body), slots);
}

// Is the left side a variable that this conjunct may give its value: x' in a step, x in an initial
// predicate? Names are looked through, as TLC does: of parameters, of definitions without any, and of a LET.
std::optional<SlotId> Compiler::AssignedVariable(const Argument& left, Mode mode) {
  constexpr int kNamesMax = 100;
  ExprId id = left.expr;
  const Scope* scope = left.scope;
  std::string_view home = home_;
  bool is_primed = !IsStepMode(mode);
  for (int names = 0; id.is_valid() && names < kNamesMax; ++names) {
    const Expr& e = program_.expr(id);
    switch (e.kind) {
      case ExprKind::kVariable: return is_primed ? std::optional(e.variable.index) : std::nullopt;
      case ExprKind::kPrime: is_primed = true; [[fallthrough]];
      case ExprKind::kLabel: id = e.operands[0]; break;
      case ExprKind::kLet: {
        Scope& let = Push(scope, BindingKind::kLet, LocalId{});
        let.let = id;
        scope = &let;
        id = e.operands[0];
        break;
      }
      case ExprKind::kApply: {
        if (const std::optional<SlotId> slot = is_primed ? AbstractSlot(e, mode, home) : std::nullopt) return slot;
        const DefinitionId effective = program_.Effective(e.definition);
        if (const std::optional<ExprId> argument = ArgumentGivenBack(spec_, e)) {
          id = *argument;
          break;
        }
        if (!e.operands.empty() || program_.overrides.contains(effective.index)) return std::nullopt;
        scope = ScopeOf(effective, scope);
        id = spec_.definition(effective).body;
        break;
      }
      case ExprKind::kLocal: {
        const Scope* binding = Find(scope, e.local);
        if (binding == nullptr || (binding->kind != BindingKind::kArgument && binding->kind != BindingKind::kMemo))
          return std::nullopt;
        home = HomeIn(binding->argument, home);
        id = binding->argument.expr;
        scope = binding->argument.scope;
        break;
      }
      default: return std::nullopt;
    }
  }
  return std::nullopt;
}

std::optional<SlotId> Compiler::AbstractSlot(const Expr& e, Mode mode, std::string_view home) const {
  if (!IsEnabledMode(mode) || e.kind != ExprKind::kApply) return std::nullopt;
  const auto found = program_.abstract_slots.find(e.definition.index);
  const bool is_of_home =
      found != program_.abstract_slots.end() && home.starts_with(HomeOf(spec_.definition(e.definition).name));
  return is_of_home ? std::optional(found->second) : std::nullopt;
}

// An argument that was given outside of the ENABLED says what it says there. Where an INSTANCE puts one variable in
// place of two, TLC has substituted in such an argument before ENABLED sees it, so that the two are one.
std::string_view Compiler::HomeIn(const Argument& argument, std::string_view home) const {
  if (homes_.empty() || IsEnabledMode(argument.mode) || !argument.expr.is_valid()) return home;
  home = CommonHome(home, homes_[argument.expr.index]);
  for (const auto& [index, slot] : program_.abstract_slots) {
    const resolve::Definition& stand_in = spec_.definitions[index];
    const std::string_view own = HomeOf(stand_in.name);
    if (!own.empty() && home.starts_with(own) && program_.expr(stand_in.body).kind == ExprKind::kVariable)
      home = HomeOf(own.substr(0, own.size() - 1));
  }
  return home;
}

NodeId Compiler::CompileArgument(const Argument& argument, Mode mode) {
  if (argument.node != kNoNode) return argument.node;
  // A prime around the name reaches into what the name stands for; a name met in a step keeps the
  // mode in which its argument was written.
  Mode in = IsStepMode(mode) ? argument.mode : mode;
  if (mode == Mode::kEnabled && in == Mode::kStep) in = Mode::kEnabled;
  if (mode == Mode::kEnabled && in == Mode::kNext) in = Mode::kEnabledNext;
  const std::string_view home = std::exchange(home_, IsEnabledMode(in) ? HomeIn(argument, home_) : home_);
  const NodeId made = CompileExpr(argument.expr, argument.scope, in);
  home_ = home;
  return made;
}

NodeId Compiler::CompileEnabled(ExprId enabled, const std::function<NodeId(Mode)>& compile) {
  const std::string_view home = std::exchange(home_, homes_.empty() ? home_ : homes_[enabled.index]);
  const NodeId made = compile(EnabledMode());
  home_ = home;
  return made;
}

NodeId Compiler::CompileEqual(Builtin builtin, ExprId id, const std::vector<Argument>& args, Mode mode) {
  if (args.size() != 2) return EmitError(id, "wrong number of arguments");
  const bool is_equal = builtin == Builtin::kEqual;
  const bool is_in = builtin == Builtin::kIn;
  if (const std::optional<SlotId> slot = AssignedVariable(args[0], mode)) {
    // With x' = RandomElement(S) taken as x' \in S, an observed value is looked up and the draws need no listing.
    const Expr* right = args[1].expr.is_valid() ? &program_.expr(args[1].expr) : nullptr;
    if (is_equal && program_.draws_are_choices && right != nullptr && right->kind == ExprKind::kBuiltin &&
        right->builtin == Builtin::kRandomElement && program_.Replaces(right->builtin, right->is_instanced) == nullptr) {
      return Emit(Opcode::kAssignIn, id, *slot, CompileArgument({right->operands[0], args[1].scope, args[1].mode}, mode));
    }
    const Opcode op = is_equal ? Opcode::kAssign : is_in ? Opcode::kAssignIn : Opcode::kAssignSubset;
    return Emit(op, id, *slot, CompileArgument(args[1], mode));
  }
  const NodeId left = CompileArgument(args[0], mode);
  const Opcode op = is_equal ? Opcode::kEqual : is_in ? Opcode::kIn : Opcode::kSubsetEq;
  return Emit(op, id, left, CompileArgument(args[1], mode));
}

// UNCHANGED of tuples and names is taken apart into variables.
NodeId Compiler::CompileUnchanged(ExprId id, ExprId what, const Scope* scope, Mode mode) {
  const Expr& e = program_.expr(what);
  const NestingGuard guard(depth_, limits_.depth_max, e.span);
  switch (e.kind) {
    case ExprKind::kVariable:
      if (IsStepMode(mode)) return Emit(Opcode::kUnchanged, id, e.variable.index);
      break;
    case ExprKind::kTuple: {
      Nodes parts;
      for (const ExprId operand : e.operands) parts.push_back(CompileUnchanged(id, operand, scope, mode));
      if (parts.size() == 1) return parts.front();
      return EmitList(Opcode::kAnd, id, parts, 0, kNoNode);
    }
    case ExprKind::kLabel: return CompileUnchanged(id, e.operands[0], scope, mode);
    case ExprKind::kApply:
      if (const std::optional<ExprId> argument = ArgumentGivenBack(spec_, e)) {
        return CompileUnchanged(id, *argument, scope, mode);
      }
      if (const std::optional<SlotId> slot = AbstractSlot(e, mode, home_); slot && mode == Mode::kEnabled) {
        return Emit(Opcode::kAssign, id, *slot, CompileExpr(what, scope, mode));
      }
      // A function or set of the state keeps its name, under which it is remembered.
      if (const DefinitionId effective = program_.Effective(e.definition);
          e.operands.size() == spec_.definition(effective).parameters.size() &&
          (e.operands.empty() || ListsVariables(program_.expr(program_.Body(effective)).kind)) &&
          !program_.overrides.contains(effective.index) &&
          !program_.model->unreplaced.contains(effective) && !spec_.definition(effective).is_recursive &&
          (!e.operands.empty() || ReadsOfState(effective, mode).empty())) {
        const Scope* inner = ScopeOf(effective, scope);
        for (std::size_t i = 0; i < e.operands.size(); ++i) {
          const resolve::Parameter& parameter = spec_.definition(effective).parameters[i];
          Scope& binding = Push(inner, parameter.arity > 0 ? BindingKind::kOperator : BindingKind::kArgument, parameter.local);
          binding.argument = {.expr = e.operands[i], .scope = scope, .mode = mode};
          inner = &binding;
        }
        return CompileUnchanged(id, spec_.definition(effective).body, inner, mode);
      }
      break;
    case ExprKind::kLocal: {
      const Scope* binding = Find(scope, e.local);
      if (binding == nullptr || (binding->kind != BindingKind::kArgument && binding->kind != BindingKind::kMemo)) break;
      if (!binding->argument.expr.is_valid()) break;
      const std::string_view home = std::exchange(home_, HomeIn(binding->argument, home_));
      const NodeId made = CompileUnchanged(id, binding->argument.expr, binding->argument.scope, mode);
      home_ = home;
      return made;
    }
    default: break;
  }
  const NodeId before = CompileExpr(what, scope, mode);
  return Emit(Opcode::kUnchangedValue, id, before, CompileExpr(what, scope, PrimedMode(mode)));
}

}  // namespace kelpie::program
