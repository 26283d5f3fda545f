#include "checker/eval/machine.h"

#include <algorithm>
#include <iterator>

#include "checker/eval/scopes.h"

namespace kelpie::eval {

Machine::Machine(const program::Program& program, ConstantValues constants, EvalOptions options)
    : program_(program),
      spec_(*program.spec),
      options_(std::move(options)),
      changes_{.steps = StepChanges(spec_.variables.size())},
      margins_(spec_.variables.size()) {
  constants_.assign(spec_.constants.size(), Value::Unset());
  for (auto& [id, value] : constants) constants_[id] = std::move(value);
  // Functions that a trace shows are mostly over one of these.
  std::copy_if(constants_.begin(), constants_.end(), std::back_inserter(record_domains_),
               [](const Value& value) { return value.is_set(); });
  once_.assign(spec_.exprs.size(), Value::Unset());
  compiled_.resize(spec_.exprs.size() * kModeCount);
  if (options_.counts_truths) truths_.resize(spec_.exprs.size());
  memory_.shared.resize(std::size_t{1} << kSharedBits);
  all_assigned_.assign(spec_.variables.size(), 1);
}

void Machine::FailAt(ErrorKind kind, std::string message, const Span& span, std::string hint) const {
  throw EvalFailure{EvalError{kind, std::move(message), span, std::move(hint), {}}};
}

void Machine::Fail(ErrorKind kind, std::string message, NodeId at, std::string hint) const {
  FailAt(kind, std::move(message), SpanOf(at), std::move(hint));
}

namespace {

// A wrong neighbour for an operator, for tests that must notice.
Opcode WrongFor(Opcode op) {
  switch (op) {
    case Opcode::kLess: return Opcode::kLessEqual;
    case Opcode::kLessEqual: return Opcode::kLess;
    case Opcode::kGreater: return Opcode::kGreaterEqual;
    case Opcode::kGreaterEqual: return Opcode::kGreater;
    case Opcode::kEqual: return Opcode::kNotEqual;
    case Opcode::kNotEqual: return Opcode::kEqual;
    case Opcode::kIn: return Opcode::kNotIn;
    case Opcode::kNotIn: return Opcode::kIn;
    case Opcode::kPlus: return Opcode::kMinus;
    case Opcode::kMinus: return Opcode::kPlus;
    case Opcode::kUnion: return Opcode::kIntersect;
    case Opcode::kIntersect: return Opcode::kUnion;
    case Opcode::kDiv: return Opcode::kMod;
    case Opcode::kMod: return Opcode::kDiv;
    case Opcode::kExists: return Opcode::kForAll;
    case Opcode::kForAll: return Opcode::kExists;
    case Opcode::kHead: return Opcode::kTail;
    case Opcode::kImplies: return Opcode::kEquivalent;
    default: return op;
  }
}

Value LiteralValue(const program::Literal& literal) {
  switch (literal.kind) {
    case program::Literal::Kind::kBool: return Value::Bool(literal.integer != 0);
    case program::Literal::Kind::kInt: return Value::Int(literal.integer);
    case program::Literal::Kind::kString: return Value::String(literal.text);
    case program::Literal::Kind::kModelValue: break;
  }
  return Value::ModelValue(literal.text);
}

}  // namespace

Compiled& Machine::MakeCompiled(ExprId expr, Mode mode) {
  program::CompileLimits limits;
  limits.nodes_max = options_.limits.code_size_max;
  limits.depth_max = options_.limits.depth_max;
  limits.with_counts = options_.counts_truths;
  program::CompileResult made = program::Compile(program_, expr, mode, limits);
  if (made.code == nullptr) FailAt(ErrorKind::kSize, made.message, made.span, "raise " + made.option);
  if (options_.planted_fault) {
    Code wrong = *made.code;
    for (Node& node : wrong.nodes) {
      if (node.op == *options_.planted_fault) node.op = WrongFor(node.op);
    }
    made.code = std::make_shared<const Code>(std::move(wrong));
  }
  for (const Node& node : made.code->nodes) {
    if (node.op == Opcode::kCount) truths_[node.b].is_known = true;
  }
  auto compiled = std::make_unique<Compiled>();
  compiled->code = std::move(made.code);
  compiled->nodes = compiled->code->nodes.data();
  for (const program::Literal& literal : compiled->code->literals) compiled->literals.push_back(LiteralValue(literal));
  compiled->domains.assign(compiled->code->nodes.size(), Value::Unset());
  compiled->is_touched.assign(compiled->code->nodes.size(), 0);
  compiled->flats.resize(compiled->code->nodes.size());
  compiled->straight = FindStraightParts(*compiled->code);
  compiled->increment = FindIncrement(*compiled->code, static_cast<std::uint32_t>(spec_.variables.size()));
  compiled->through_counts.resize(compiled->increment.reads.size());
  compiled->frame.assign(compiled->code->units[0].frame_size, Value::Unset());
  return *(compiled_[expr.index * kModeCount + static_cast<std::size_t>(mode)] = std::move(compiled));
}

// --- the public face

Evaluator::Evaluator(std::shared_ptr<const program::Program> program, ConstantValues constants, EvalOptions options)
    : program_(std::move(program)),
      constants_(std::move(constants)),
      options_(std::move(options)),
      machine_(std::make_unique<Machine>(*program_, constants_, options_)) {}

std::unique_ptr<Evaluator> Evaluator::Clone() const {
  ConstantValues constants;
  for (const auto& [id, value] : constants_) constants.emplace(id, value.Copied());
  return std::make_unique<Evaluator>(program_, std::move(constants), options_);
}

void Evaluator::BeginAnew(const Evaluator& original) {
  machine_.reset();
  for (auto& [id, value] : constants_) value = original.constants_.at(id).Copied();
  machine_ = std::make_unique<Machine>(*program_, constants_, options_);
}

Evaluator::~Evaluator() = default;

std::uint64_t Evaluator::between_count() const { return machine_->between_count(); }

std::uint64_t Evaluator::asked_count() const { return machine_->asked_count(); }

void Evaluator::SetRegister(const Value& key, Value value) { machine_->SetRegister(key, std::move(value)); }

std::vector<TruthCount> Evaluator::TruthCounts() const { return machine_->TruthCounts(); }

Result<Value> Evaluator::Evaluate(ExprId expr, const State* state, const State* next) {
  return machine_->Evaluate(expr, state, next);
}

Result<bool> Evaluator::Holds(ExprId expr, const State* state, const State* next) {
  return machine_->Holds(expr, state, next);
}

Result<std::optional<std::size_t>> Evaluator::FirstFalse(std::span<const ExprId> exprs, const State& state,
                                                         const State* known) {
  return machine_->FirstFalse(exprs, state, known);
}

Result<bool> Evaluator::HoldsSince(ExprId formula, const State& state, const State& next, const State& known_state,
                                   const State& known_next) {
  return machine_->HoldsSince(formula, state, next, known_state, known_next);
}

Result<std::optional<std::size_t>> Evaluator::FirstBroken(std::span<const program::ActionProperty> properties,
                                                          const State& state, const State& next) {
  return machine_->FirstBroken(properties, state, next);
}

Result<Value> Evaluator::ConstantValue(resolve::ConstantId constant) { return machine_->ConstantValue(constant); }

const std::optional<Span>& Evaluator::sampled_draw() const { return machine_->sampled_draw(); }

StepChanges& Evaluator::step_changes() { return machine_->step_changes(); }

std::optional<std::uint32_t> Evaluator::VariableThatMustChange(ExprId formula) {
  const std::optional<Increment::Read>& changed = machine_->CompiledFor(formula, Mode::kStep).increment.changed;
  return changed ? std::optional(changed->slot) : std::nullopt;
}

Value Evaluator::SharedDomain(Value domain) { return machine_->SharedDomain(std::move(domain)); }

Result<TemporalFormula> Evaluator::Temporal(ExprId expr) { return machine_->ExpandTemporal(expr); }

Result<bool> Evaluator::HoldsAtom(AtomId atom, const State& state, const State* next) {
  return machine_->HoldsAtom(atom, state, next);
}

Status Evaluator::InitialStates(const StateVisitor& visit, const SuccessorRequest& request) {
  return machine_->RunInit(request, visit);
}

Status Evaluator::Successors(const State& state, const SuccessorRequest& request, const SuccessorVisitor& visit) {
  return machine_->RunSuccessors(state, request, visit);
}

const std::vector<StepGroup>& Evaluator::StepGroups() { return machine_->StepGroups(); }

Status Evaluator::GroupSuccessors(std::size_t group, const State& state, const SuccessorRequest& request,
                                  const SuccessorVisitor& visit, Reads* reads, const Value* element) {
  return machine_->RunGroup(group, state, request, visit, reads, element);
}

std::optional<std::size_t> Evaluator::PredicateGroups(ExprId predicate) { return machine_->PredicateGroups(predicate); }

Result<bool> Evaluator::HoldsGroup(ExprId predicate, std::size_t group, const State& state, const State* next,
                                   Reads* reads) {
  return machine_->HoldsGroup(predicate, group, state, next, reads);
}

const char* NameOf(ErrorKind kind) {
  switch (kind) {
    case ErrorKind::kType: return "type";
    case ErrorKind::kIncomparable: return "incomparable";
    case ErrorKind::kOutsideDomain: return "outside-domain";
    case ErrorKind::kNotEnumerable: return "not-enumerable";
    case ErrorKind::kNoWitness: return "no-witness";
    case ErrorKind::kNoCase: return "no-case";
    case ErrorKind::kUnassigned: return "unassigned";
    case ErrorKind::kIncompleteState: return "incomplete-state";
    case ErrorKind::kOverflow: return "overflow";
    case ErrorKind::kArithmetic: return "arithmetic";
    case ErrorKind::kAssert: return "assert";
    case ErrorKind::kDepth: return "max-depth";
    case ErrorKind::kSize: return "max-set";
    case ErrorKind::kFile: return "bad-file";
    case ErrorKind::kUnsupported: return "unsupported";
  }
  return "error";
}

}  // namespace kelpie::eval
