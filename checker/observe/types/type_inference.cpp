#include "checker/observe/types/type_inference.h"

#include <array>
#include <utility>

#include "checker/eval/scoped_value.h"
#include "checker/observe/types/signatures.h"
#include "tla/resolve/builtins.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using eval::Value;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

// Reads one signature (signatures.h) from left to right, with new type variables.
class TypeInference::Signature {
 public:
  Signature(TypeInference& inference, std::string_view text) : inference_(inference), rest_(text) {
    variables_.fill(TypeGraph::kNone);
  }

  Id Apply(const Arguments& args) {
    for (const Argument& arg : args) {
      if (!rest_.starts_with('(')) {
        graph().Unify(ReadType(), arg.type);
        continue;
      }
      Take();
      Arguments passed;
      while (!rest_.starts_with(':')) passed.push_back({ReadType()});
      Take();
      const Id result = ReadType();
      Take();
      graph().Unify(result, inference_.Call(arg.op, passed));
    }
    Take();
    return rest_ == "_" ? inference_.TypeOfValue(Value::Bool(true)) : ReadType();
  }

 private:
  TypeGraph& graph() { return inference_.graph_; }
  char Take() {
    const char first = rest_.front();
    rest_.remove_prefix(1);
    return first;
  }

  static std::uint32_t KindsOf(char letter) {
    constexpr std::uint32_t kText = ValueType::kAnyText | ValueType::kNumberText | ValueType::kValueText;
    switch (letter) {
      case 'I': return ValueType::kInteger;
      case 'T': return kText;
      case 'U': return kText | ValueType::kUpperBoolean;
      case 'W': return kText | ValueType::kAnyModelValue;
      default: return 0;
    }
  }

  Id ReadType() {
    const char first = Take();
    if (first >= 'a' && first <= 'e') {
      Id& variable = variables_[first - 'a'];
      return variable != TypeGraph::kNone ? variable : variable = graph().Add();
    }
    if (first == 'B') return inference_.TypeOfValue(Value::Bool(true));
    if (first == 'S') {
      if (sequence_ != TypeGraph::kNone) return sequence_;
      sequence_ = graph().Add(ValueType::kJoined);
      graph().Unify(graph().Key(sequence_), graph().Add(ValueType::kInteger));
      graph().Item(sequence_);
      return sequence_;
    }
    const Id type = graph().Add(KindsOf(first));
    if (first == '{') {
      const Id element = ReadType();
      graph().Unify(graph().Element(type), element);
      Take();
    } else if (first == '[' || first == '<') {
      const Id key = first == '<' ? graph().Add(ValueType::kInteger) : ReadType();
      graph().Unify(graph().Key(type), key);
      // An operator that does not look at the items leaves the types of a record's fields apart.
      const bool has_items = !rest_.starts_with('_');
      const Id item = ReadType();
      if (has_items) graph().Unify(graph().Item(type), item);
      Take();
    }
    return type;
  }

  TypeInference& inference_;
  std::string_view rest_;
  std::array<Id, 5> variables_{};
  Id sequence_ = TypeGraph::kNone;
};

TypeInference::TypeInference(const program::Program& program, eval::Evaluator* evaluator, Context context)
    : program_(program),
      evaluator_(evaluator),
      context_(std::move(context)),
      graph_(context_.words, context_.is_of_mapping,
             context_.is_of_mapping || (!context_.words.model_values.empty() && HasAnyText(*program.spec))),
      locals_(program.spec->local_names.size()),
      local_uses_(program.spec->local_names.size()),
      constant_uses_(program.spec->constants.size()) {
  variables_.resize(program.spec->variables.size());
  for (Id& variable : variables_) variable = graph_.Add();
  for (const resolve::Assumption& assumption : program.spec->assumptions) Infer(assumption.body);
  for (const ExprId init : program.init) Infer(init);
  if (program.next.is_valid()) Infer(program.next);
  is_next_inferred_ = true;
}

TypeInference::Id TypeInference::AddFormula(ExprId formula, std::uint32_t slot) {
  known_.clear();
  variables_[slot] = graph_.Add();
  Infer(formula);
  return variables_[slot];
}

const ValueType* TypeInference::Of(std::vector<Id> ids) {
  if (is_exhausted_) ids = {Open()};
  return graph_.Freeze(std::move(ids));
}

const ValueType* TypeInference::OfLocals(std::span<const std::uint32_t> locals) {
  std::vector<Id> ids;
  for (const std::uint32_t local : locals) ids.insert(ids.end(), local_uses_[local].begin(), local_uses_[local].end());
  return Of(std::move(ids));
}

TypeInference::Id TypeInference::Open() {
  ++open_count_;
  return graph_.Add(ValueType::kOpen);
}

TypeInference::Id TypeInference::SetOf(Id element) {
  const Id set = graph_.Add();
  graph_.Unify(graph_.Element(set), element);
  return set;
}

TypeInference::Id TypeInference::Infer(ExprId id) {
  is_exhausted_ = is_exhausted_ || ++work_ > kWorkMax || graph_.size() > kWorkMax || depth_ > kDepthMax;
  if (is_exhausted_) return graph_.Add();
  const eval::ScopedValue depth(depth_, depth_ + 1);
  return program_.expr(id).kind == ExprKind::kString ? InferString(id) : InferKind(program_.expr(id));
}

TypeInference::Id TypeInference::TypeOfValue(const Value& value) {
  const Id type = graph_.Add();
  graph_.Admit(type, value);
  return type;
}

TypeInference::Id TypeInference::InferString(ExprId id) {
  const std::string& text = program_.expr(id).text;
  if (!is_next_inferred_ || !context_.words.IsShared(text)) return TypeOfValue(Value::String(text));
  return shared_literals_.emplace_back(id, graph_.Add(ValueType::kSharedLiteral | ValueType::kString)).second;
}

TypeInference::Id TypeInference::InferKind(const Expr& e) {
  switch (e.kind) {
    case ExprKind::kInt: return graph_.Add(ValueType::kInteger);
    case ExprKind::kBool: return TypeOfValue(Value::Bool(true));
    case ExprKind::kVariable: return variables_[e.variable.index];
    case ExprKind::kLocal:
    case ExprKind::kAt: return locals_[e.local.index].type != TypeGraph::kNone ? locals_[e.local.index].type : Open();
    case ExprKind::kConstant: return ApplyConstant(e.constant, InferArguments(e));
    case ExprKind::kApply: return Apply(e.definition, InferArguments(e));
    case ExprKind::kApplyLocal: {
      const ExprId op = locals_[e.local.index].op;
      return Call(op, InferArguments(e));
    }
    case ExprKind::kBuiltin:
      if (e.builtin != resolve::Builtin::kLogWord) return ApplyBuiltin(e, InferArguments(e));
      if (program_.expr(e.operands[0]).kind == ExprKind::kString)
        return TypeOfValue(Value::ModelValue(program_.expr(e.operands[0]).text));
      return graph_.Unify(Infer(e.operands[0]),
                          graph_.Add(graph_.lists_model_values() ? ValueType::kAnyModelValue : 0));
    case ExprKind::kLet:
      for (const resolve::DefinitionId local : e.definitions) known_.erase(local.index);
      return Infer(e.operands[0]);
    case ExprKind::kLabel:
    case ExprKind::kPrime: return Infer(e.operands[0]);
    case ExprKind::kUnchanged: return graph_.Add();
    case ExprKind::kIf: {
      Infer(e.operands[0]);
      const Id first = Infer(e.operands[1]);
      return graph_.Unify(first, Infer(e.operands[2]));
    }
    case ExprKind::kCase: {
      const Id type = graph_.Add();
      for (const resolve::CaseArm& arm : e.arms) {
        if (arm.guard.is_valid()) Infer(arm.guard);
        graph_.Unify(type, Infer(arm.value));
      }
      return type;
    }
    case ExprKind::kForAll:
    case ExprKind::kExists:
    case ExprKind::kChoose:
    case ExprKind::kSetFilter: {
      const Id element = Bind(e);
      Infer(e.operands[0]);
      return e.kind == ExprKind::kChoose      ? element
             : e.kind == ExprKind::kSetFilter ? SetOf(element)
                                              : TypeOfValue(Value::Bool(true));
    }
    case ExprKind::kFunctionApply: return ItemAt(Infer(e.operands[0]), e.operands[1]);
    case ExprKind::kField: return graph_.Field(Infer(e.operands[0]), Value::String(e.text));
    case ExprKind::kExcept: return InferExcept(e);
    case ExprKind::kAnd:
    case ExprKind::kOr:
    case ExprKind::kEnabled:
      for (const ExprId operand : e.operands) Infer(operand);
      return TypeOfValue(Value::Bool(true));
    default: return InferCollection(e);
  }
}

TypeInference::Id TypeInference::InferCollection(const Expr& e) {
  const Id type = graph_.Add();
  switch (e.kind) {
    case ExprKind::kSetEnumeration:
      for (const ExprId operand : e.operands) graph_.Unify(type, Infer(operand));
      return SetOf(type);
    case ExprKind::kSetMap: Bind(e); return SetOf(Infer(e.operands[0]));
    case ExprKind::kRecursiveFunction: locals_[e.local.index] = {type}; [[fallthrough]];
    case ExprKind::kFunction: {
      const Id key = Bind(e);
      graph_.Unify(graph_.Key(type), key);
      const Id item = Infer(e.operands[0]);
      graph_.Unify(graph_.Item(type), item);
      return type;
    }
    case ExprKind::kFunctionSet: {
      const Id key = graph_.Element(Infer(e.operands[0]));
      const Id item = graph_.Element(Infer(e.operands[1]));
      graph_.Unify(graph_.Key(type), key);
      graph_.Unify(graph_.Item(type), item);
      return SetOf(type);
    }
    case ExprKind::kRecord:
    case ExprKind::kRecordSet:
    case ExprKind::kTuple:
    case ExprKind::kCross: {
      const bool is_set = e.kind == ExprKind::kRecordSet || e.kind == ExprKind::kCross;
      if (e.operands.empty()) graph_.Key(type);  // <<>> is also the empty function, so its keys may be anything
      for (std::size_t i = 0; i < e.operands.size(); ++i) {
        const Id part = is_set ? graph_.Element(Infer(e.operands[i])) : Infer(e.operands[i]);
        const Value key = e.fields.empty() ? Value::Int(static_cast<std::int64_t>(i) + 1) : Value::String(e.fields[i]);
        graph_.Unify(graph_.Field(type, key), part);
        // A word of the log that selects this field is its name, and not the model value of that name.
        if (!e.fields.empty() && context_.words.IsShared(e.fields[i])) graph_.Admit(graph_.Key(type), key);
      }
      return is_set ? SetOf(type) : type;
    }
    default: resolve::ForEachPart(e, [this](ExprId part) { Infer(part); }); return type;
  }
}

TypeInference::Id TypeInference::InferExcept(const Expr& e) {
  const Id type = Infer(e.operands[0]);
  for (const resolve::ExceptUpdate& update : e.updates) {
    Id place = type;
    for (const ExprId step : update.path) place = ItemAt(place, step);
    if (update.at_local.index < locals_.size()) locals_[update.at_local.index] = {place};
    graph_.Unify(place, Infer(update.value));
  }
  return type;
}

TypeInference::Id TypeInference::ItemAt(Id function, ExprId key) {
  const Expr& e = program_.expr(key);
  if (e.kind == ExprKind::kString) return graph_.Field(function, Value::String(e.text));
  if (e.kind == ExprKind::kInt && e.text.empty()) return graph_.Field(function, Value::Int(e.integer));
  const Id argument = Infer(key);
  graph_.Unify(graph_.Key(function), argument);
  return graph_.Item(function);
}

// Returns the type of the bound value, which is a tuple where there are several.
TypeInference::Id TypeInference::Bind(const Expr& binder) {
  std::vector<Id> bound_types;
  for (const resolve::Bound& bound : binder.bounds) {
    const Id element = bound.set.is_valid() ? graph_.Element(Infer(bound.set)) : graph_.Add();
    std::int64_t position = 0;
    for (const resolve::LocalId local : bound.locals) {
      const Id type = bound.is_tuple ? graph_.Field(element, Value::Int(++position)) : element;
      locals_[local.index] = {type};
      if (binder.kind == ExprKind::kExists && !is_next_inferred_) local_uses_[local.index].push_back(type);
    }
    bound_types.insert(bound_types.end(), bound.is_tuple ? 1 : bound.locals.size(), element);
  }
  if (bound_types.size() == 1) return bound_types.front();
  const Id tuple = graph_.Add();
  std::int64_t position = 0;
  for (const Id type : bound_types) graph_.Unify(graph_.Field(tuple, Value::Int(++position)), type);
  return tuple;
}

TypeInference::Arguments TypeInference::InferArguments(const Expr& e) {
  Arguments args;
  args.reserve(e.operands.size());
  for (const ExprId operand : e.operands) {
    const Expr& arg = program_.expr(operand);
    if (arg.kind == ExprKind::kOperatorRef && !arg.definition.is_valid()) {
      args.push_back({graph_.Add(), locals_[arg.local.index].op});
    } else if (arg.kind == ExprKind::kOperatorRef || arg.kind == ExprKind::kBuiltinRef ||
               arg.kind == ExprKind::kLambda) {
      args.push_back({graph_.Add(), operand});
    } else {
      args.push_back({Infer(operand)});
    }
  }
  return args;
}

TypeInference::Id TypeInference::Call(ExprId op, const Arguments& args) {
  if (!op.is_valid()) return Open();
  const Expr& e = program_.expr(op);
  if (e.kind == ExprKind::kBuiltinRef) return ApplyBuiltin(e, args);
  if (e.kind == ExprKind::kOperatorRef) return Apply(e.definition, args);
  const std::vector<resolve::LocalId>& parameters = e.bounds[0].locals;
  for (std::size_t i = 0; i < parameters.size() && i < args.size(); ++i) locals_[parameters[i].index] = args[i];
  return Infer(e.operands[0]);
}

TypeInference::Id TypeInference::Apply(resolve::DefinitionId id, const Arguments& args) {
  id = program_.Effective(id);
  if (const auto replaced = program_.overrides.find(id.index); replaced != program_.overrides.end()) {
    // Effective has followed the definitions; one that is left is the original, which its replacement applies.
    if (!replaced->second.definition) return ApplyReplacement(replaced->second, args);
  }
  const resolve::Definition& definition = program_.spec->definition(id);
  if (args.size() != definition.parameters.size()) return Open();
  if (const auto known = known_.find(id.index); known != known_.end()) return known->second;
  const auto active = active_.find(id.index);
  for (std::size_t i = 0; i < args.size(); ++i) {
    const std::uint32_t local = definition.parameters[i].local.index;
    if (active != active_.end()) {
      graph_.Unify(locals_[local].type, args[i].type);
      continue;
    }
    locals_[local] = args[i];
    if (definition.level < resolve::Level::kAction) continue;
    if (!is_next_inferred_) {
      local_uses_[local].push_back(args[i].type);
    } else if (program_.FindClaimable(definition.name) != nullptr && !definition.is_local) {
      // A mapping's argument ranges over what Next passes.
      for (const Id passed : local_uses_[local]) graph_.Unify(passed, args[i].type);
    }
  }
  if (active != active_.end()) return active->second;
  const Id result = graph_.Add();
  active_.emplace(id.index, result);
  graph_.Unify(result, Infer(definition.body));
  active_.erase(id.index);
  if (args.empty() &&
      (definition.is_local ? program_.let_of.contains(id.index) : definition.level > resolve::Level::kConstant))
    known_.emplace(id.index, result);
  return result;
}

TypeInference::Id TypeInference::ApplyBuiltin(const Expr& e, const Arguments& args) {
  const resolve::Replacement* const replacement = program_.Replaces(e.builtin, e.is_instanced);
  // The replacement may itself use the built-in.
  const bool is_inside = replacement != nullptr && replacement->definition &&
                         active_.contains(program_.Effective(*replacement->definition).index);
  return replacement != nullptr && !is_inside ? ApplyReplacement(*replacement, args) : ApplySignature(e.builtin, args);
}

TypeInference::Id TypeInference::ApplySignature(resolve::Builtin builtin, const Arguments& args) {
  const std::string_view signature = SignatureOf(builtin);
  if (!signature.empty() && args.size() == resolve::InfoOf(builtin).arity)
    return Signature(*this, signature).Apply(args);
  for (std::size_t i = 0; i < args.size(); ++i) {
    if (args[i].op.is_valid()) Call(args[i].op, Arguments(resolve::ArgumentArity(builtin, i), {Open()}));
  }
  return Open();
}

TypeInference::Id TypeInference::ApplyConstant(resolve::ConstantId id, const Arguments& args) {
  if (const auto given = context_.constants.find(id.index); given != context_.constants.end()) {
    const auto [known, is_new] = constant_values_.emplace(id.index, TypeGraph::kNone);
    if (is_new) known->second = TypeOfValue(given->second);
    return graph_.Copy(known->second);
  }
  const resolve::Replacement* const replacement = program_.Replaces(id);
  const std::size_t open_count = open_count_;
  Id type = replacement != nullptr ? ApplyReplacement(*replacement, args) : Open();
  if (open_count_ != open_count && args.empty() && evaluator_ != nullptr) {
    const auto [known, is_new] = constant_values_.emplace(id.index, TypeGraph::kNone);
    if (is_new) {
      const eval::Result<Value> value = evaluator_->ConstantValue(id);
      if (value.ok()) graph_.Admit(known->second = graph_.Add(), value.value());
    }
    if (known->second != TypeGraph::kNone) type = graph_.Copy(known->second);
  }
  constant_uses_[id.index].push_back(type);
  return type;
}

TypeInference::Id TypeInference::ApplyReplacement(const resolve::Replacement& replacement, const Arguments& args) {
  if (replacement.term) return TypeOfTerm(*replacement.term);
  if (replacement.definition) return Apply(*replacement.definition, args);
  if (replacement.builtin) return ApplySignature(*replacement.builtin, args);
  if (replacement.rows.empty()) return Open();
  const Id result = graph_.Add();
  for (const resolve::ReplacementRow& row : replacement.rows) {
    for (std::size_t i = 0; i < args.size() && i < row.arguments.size(); ++i)
      graph_.Unify(args[i].type, TypeOfTerm(row.arguments[i]));
    graph_.Unify(result, TypeOfTerm(row.value));
  }
  return result;
}

TypeInference::Id TypeInference::TypeOfTerm(const resolve::ModelTerm& term) {
  using Kind = resolve::ModelTerm::Kind;
  const Id type = graph_.Add(term.kind == Kind::kInt ? ValueType::kInteger : 0);
  if (term.kind == Kind::kString) graph_.Admit(type, Value::String(term.text));
  if (term.kind == Kind::kBool) graph_.Admit(type, Value::Bool(true));
  if (term.kind == Kind::kModelValue) graph_.Admit(type, Value::ModelValue(term.text));
  if (term.kind != Kind::kSet) return type;
  for (const resolve::ModelTerm& element : term.elements) {
    if (element.kind != Kind::kModelValue || graph_.lists_model_values() || context_.words.IsShared(element.text))
      graph_.Unify(type, TypeOfTerm(element));
  }
  return SetOf(type);
}

}  // namespace kelpie::observe
