// Nodes, slots and scopes.
#include "checker/program/compiler.h"

#include <algorithm>

#include "checker/program/formula_parts.h"
#include "tla/resolve/builtins.h"

namespace kelpie::program {

std::string_view NameOf(Opcode opcode) {
  static constexpr std::string_view kNames[] = {
#define KELPIE_OPCODE(name, text, children) text,
#include "checker/program/opcodes.def"
#undef KELPIE_OPCODE
  };
  return kNames[static_cast<std::size_t>(opcode)];
}

std::string_view ChildrenOf(Opcode opcode) {
  static constexpr std::string_view kChildren[] = {
#define KELPIE_OPCODE(name, text, children) children,
#include "checker/program/opcodes.def"
#undef KELPIE_OPCODE
  };
  return kChildren[static_cast<std::size_t>(opcode)];
}

NestingGuard::NestingGuard(std::size_t& depth, std::size_t limit, const resolve::Span& span) : depth_(depth) {
  if (++depth_ > limit) {
    --depth_;
    throw CompileFailure{"operators and expressions are nested more than " + std::to_string(limit) +
                             " deep when put in place of one another",
                         "--max-depth", span};
  }
}

Compiler::Compiler(const Program& program, const CompileLimits& limits)
    : program_(program), spec_(*program.spec), limits_(limits), facts_(program) {
  if (limits.with_counts) FindCounted();
  if (!program.abstract_slots.empty()) homes_ = FindHomes(program);
}

Code Compiler::Run(ExprId root, Mode mode) {
  code_.units.push_back({.name = "", .span = program_.expr(root).span});
  const NodeId body = CompileExpr(root, nullptr, mode);
  code_.units[0].body = body;
  code_.variables = facts_.Of(root).variables;
  AddPaths();
  return std::move(code_);
}

CompileResult Compile(const Program& program, ExprId root, Mode mode, const CompileLimits& limits) {
  try {
    return {.code = std::make_shared<const Code>(Compiler(program, limits).Run(root, mode))};
  } catch (const CompileFailure& failure) {
    return {.message = failure.message, .option = failure.option, .span = failure.span};
  }
}

namespace {

// Described when a part is.
bool PassesOnDescription(Opcode op) {
  switch (op) {
    case Opcode::kConstant:
    case Opcode::kOnce:
    case Opcode::kInline:
    case Opcode::kIf:
    case Opcode::kUnion:
    case Opcode::kIntersect:
    case Opcode::kSetMinus: return true;
    default: return false;
  }
}

// UNION of sets that are written down, some of which are described.
bool IsUnionOfDescribed(const Code& code, const Node& big_union) {
  const Node& sets = code.nodes[SetsOfUnion(code, big_union)];
  if (sets.op == Opcode::kSetMap) return code.nodes[sets.a].is_described();
  if (sets.op != Opcode::kSetEnumeration) return false;
  return std::ranges::any_of(code.list(sets), [&](NodeId item) { return code.nodes[item].is_described(); });
}

// What a node is by its opcode alone.
std::uint8_t FlagsOf(Opcode op) {
  switch (op) {
    case Opcode::kLiteral:
    case Opcode::kVariable:
    case Opcode::kLocal:
    case Opcode::kMemo:
    case Opcode::kConstant:
    case Opcode::kOnce: return kFlagPlace;
    case Opcode::kNextVariable: return kFlagPlace | kFlagStep;
    case Opcode::kAssign:
    case Opcode::kAssignIn:
    case Opcode::kAssignSubset:
    case Opcode::kUnchanged:
    case Opcode::kUnchangedValue:
    case Opcode::kSquare:
    case Opcode::kAngle:
    case Opcode::kCompose: return kFlagStep;
    default: return 0;
  }
}

}  // namespace

// Writes the way to each place down, so that it is walked in a loop.
void Compiler::AddPaths() {
  const auto step_of = [&](NodeId id) {
    const Node& leaf = code_.nodes[id];
    return leaf.op == Opcode::kApply ? PathStep{Opcode::kApply, id} : PathStep{leaf.op, leaf.a};
  };
  std::vector<PathStep> backwards;
  for (Node& node : code_.nodes) {
    if (node.op != Opcode::kApply || !node.is_place()) continue;
    backwards.assign(1, step_of(node.b));
    NodeId at = node.a;
    for (; code_.nodes[at].op == Opcode::kApply; at = code_.nodes[at].a)
      backwards.push_back(step_of(code_.nodes[at].b));
    backwards.push_back(step_of(at));
    node.list = static_cast<std::uint32_t>(code_.paths.size());
    node.list_size = static_cast<std::uint32_t>(backwards.size());
    code_.paths.insert(code_.paths.end(), backwards.rbegin(), backwards.rend());
  }
}

// As a guard, does a node have several ways only where one of these children has?
bool Compiler::IsSingleWay(const Node& self) const {
  const auto single = [&](NodeId child) { return child == kNoNode || code_.nodes[child].is_single_way(); };
  switch (self.op) {
    case Opcode::kAnd: return std::ranges::all_of(code_.list(self), single);
    case Opcode::kApply:  // of what functions have as their values
    case Opcode::kFunction:
    case Opcode::kRecursiveFunction:
    case Opcode::kInline:
    case Opcode::kCount:
    case Opcode::kForAll: return single(self.a);
    case Opcode::kMemo:
    case Opcode::kOnce:
    case Opcode::kImplies: return single(self.b);
    case Opcode::kIf: return single(self.b) && single(self.c);
    case Opcode::kOr:
    case Opcode::kExists:
    case Opcode::kCase:
    case Opcode::kCall: return false;
    default: return true;
  }
}

// Put together of parts that are the same in the whole run, whatever their text is like; or fixed by its text.
bool Compiler::IsFixedSet(const Node& self) {
  switch (self.op) {
    case Opcode::kLiteral:
    case Opcode::kOnce:
    case Opcode::kBooleanSet:
    case Opcode::kNatSet:
    case Opcode::kIntSet:
    case Opcode::kStringSet:
    case Opcode::kAnySet: return true;
    case Opcode::kConstant: return self.c == 1;
    case Opcode::kInline:
    case Opcode::kSetEnumeration:
    case Opcode::kUnion:
    case Opcode::kIntersect:
    case Opcode::kSetMinus:
    case Opcode::kPowerSet:
    case Opcode::kInterval:
    case Opcode::kFunctionSet:
    case Opcode::kRecordSet:
    case Opcode::kCross:
    case Opcode::kSeqSet: break;
    default: return facts_.IsFixed(self.origin);
  }
  bool is_fixed = true;
  ForEachChild(code_, self, [&](NodeId child) { is_fixed = is_fixed && code_.nodes[child].is_fixed_set(); });
  return is_fixed;
}

void Compiler::SetFlags(NodeId id) {
  const Node& self = code_.nodes[id];
  std::uint8_t flags = FlagsOf(self.op);
  bool has_effects = self.op == Opcode::kModuleOperator && resolve::HasEffects(code_.builtins[self.a]);
  bool is_any_described = false;
  if (self.op == Opcode::kApply && node(self.a).is_place() && node(self.b).is_place()) flags |= kFlagPlace;
  ForEachChild(code_, self, [&](NodeId child) {
    if (code_.nodes[child].is_step()) flags |= kFlagStep;
    has_effects |= code_.nodes[child].has_effects();
    is_any_described |= code_.nodes[child].is_described();
  });
  if (self.op == Opcode::kEnabled) flags = 0;
  const bool is_evaluated_once = self.op == Opcode::kOnce || (self.op == Opcode::kConstant && self.c == 1);
  if (has_effects && !is_evaluated_once) flags |= kFlagEffects;
  bool is_described = IsAlwaysDescribed(self.op) || (PassesOnDescription(self.op) && is_any_described);
  if (self.op == Opcode::kBigUnion) is_described = IsUnionOfDescribed(code_, self);
  if (self.op == Opcode::kModuleOperator) is_described = resolve::IsDescribedSet(code_.builtins[self.a]);
  if (self.op == Opcode::kSetFilter) is_described = code_.nodes[code_.bound(self)[0].set].is_described();
  if (is_described) flags |= kFlagDescribed;
  if (IsFixedSet(self)) flags |= kFlagFixedSet;
  if ((flags & kFlagStep) == 0 && IsSingleWay(self)) flags |= kFlagSingleWay;
  code_.nodes[id].flags = flags;
}

NodeId Compiler::Emit(Opcode op, ExprId origin, std::uint32_t a, std::uint32_t b, std::uint32_t c) {
  if (code_.nodes.size() >= limits_.nodes_max) {
    throw CompileFailure{"the specification has more than " + std::to_string(limits_.nodes_max) +
                             " nodes when its operators are put in place of one another",
                         "", program_.expr(origin).span};
  }
  code_.nodes.push_back({.op = op, .origin = origin, .a = a, .b = b, .c = c});
  const auto id = static_cast<NodeId>(code_.nodes.size() - 1);
  SetFlags(id);
  return id;
}

NodeId Compiler::EmitList(Opcode op, ExprId origin, const Nodes& list, std::uint32_t a, std::uint32_t c) {
  const NodeId id = WithList(Emit(op, origin, a, 0, c), list);
  SetFlags(id);
  return id;
}

NodeId Compiler::WithList(NodeId id, const Nodes& list) {
  code_.nodes[id].list = static_cast<std::uint32_t>(code_.lists.size());
  code_.nodes[id].list_size = static_cast<std::uint32_t>(list.size());
  code_.lists.insert(code_.lists.end(), list.begin(), list.end());
  return id;
}

NodeId Compiler::EmitInline(ExprId origin, NodeId body, Call call) {
  code_.calls.push_back(std::move(call));
  return Emit(Opcode::kInline, origin, body, static_cast<std::uint32_t>(code_.calls.size() - 1));
}

NodeId Compiler::EmitBound(Opcode op, ExprId origin, NodeId body, std::vector<Binder> binders) {
  const auto first = static_cast<std::uint32_t>(code_.binders.size());
  const auto count = static_cast<std::uint32_t>(binders.size());
  for (Binder& binder : binders) code_.binders.push_back(std::move(binder));
  return Emit(op, origin, body, first, count);
}

NodeId Compiler::EmitError(ExprId origin, std::string message) {
  code_.messages.push_back(std::move(message));
  return Emit(Opcode::kError, origin, static_cast<std::uint32_t>(code_.messages.size() - 1));
}

NodeId Compiler::EmitLiteral(ExprId origin, Literal literal) {
  code_.literals.push_back(std::move(literal));
  return Emit(Opcode::kLiteral, origin, static_cast<std::uint32_t>(code_.literals.size() - 1));
}

NodeId Compiler::Copy(NodeId id, ExprId origin, std::uint8_t flags) {
  if (code_.nodes.size() >= limits_.nodes_max) return id;
  Node copy = code_.nodes[id];
  copy.origin = origin;
  copy.flags |= flags;
  code_.nodes.push_back(copy);
  return static_cast<NodeId>(code_.nodes.size() - 1);
}

Scope& Compiler::Push(const Scope* outer, BindingKind kind, LocalId local) {
  return scopes_.emplace_back(Scope{.outer = outer, .kind = kind, .local = local});
}

const Scope* Compiler::Find(const Scope* scope, LocalId local) const {
  while (scope != nullptr && !(scope->kind != BindingKind::kLet && scope->local == local)) scope = scope->outer;
  return scope;
}

const Scope* Compiler::ScopeOf(DefinitionId id, const Scope* scope) const {
  if (!program_.let_of.contains(id.index)) return nullptr;
  // A rewritten formula has copies of a LET, which share its definitions.
  const auto defines = [&](ExprId let) { return std::ranges::count(program_.expr(let).definitions, id) > 0; };
  while (scope != nullptr && !(scope->kind == BindingKind::kLet && defines(scope->let))) scope = scope->outer;
  return scope;
}

// A fact holds of a formula also when it holds of one of the arguments that the formula names.
bool Compiler::HasFact(bool Facts::*fact, const Facts& facts, const Scope* scope) {
  return facts.*fact || std::any_of(facts.free_locals.begin(), facts.free_locals.end(), [&](std::uint32_t local) {
           const Scope* binding = Find(scope, LocalId{local});
           return binding != nullptr && binding->argument.expr.is_valid() &&
                  HasFact(fact, facts_.Of(binding->argument.expr), binding->argument.scope);
         });
}

const std::vector<std::uint32_t>& Compiler::ReadsOfState(DefinitionId effective, Mode mode) {
  static const std::vector<std::uint32_t> kNone;
  constexpr std::uint32_t kSizeMin = 8;  // smaller ones are evaluated faster than looked up
  constexpr std::size_t kReadsMax = 8;   // what reads more is another value in every state
  // Truths inside are counted each time.
  if ((mode != Mode::kStep && mode != Mode::kNext) || limits_.with_counts) return kNone;
  const auto [known, is_new] = reads_of_state_.try_emplace(effective.index);
  std::vector<std::uint32_t>& reads = known->second;
  if (!is_new) return reads;
  const Facts& facts = facts_.OfDefinition(effective);
  if (!facts.reads_state || facts.reads_next || facts.has_effects || facts.has_enabled || !facts.free_locals.empty() ||
      facts.size < kSizeMin) {
    return reads;
  }
  const ExprId body = spec_.definition(effective).body;
  const Expr& e = spec_.expr(body);
  const bool is_set =
      e.kind == ExprKind::kSetFilter || e.kind == ExprKind::kSetMap || e.kind == ExprKind::kFunction ||
      (e.kind == ExprKind::kBuiltin && (e.builtin == Builtin::kBigUnion || e.builtin == Builtin::kUnion2 ||
                                        e.builtin == Builtin::kIntersect || e.builtin == Builtin::kSetMinus));
  if (is_set && facts.variables.size() <= kReadsMax) reads = facts.variables;
  return reads;
}

}  // namespace kelpie::program
