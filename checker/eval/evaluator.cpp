#include "checker/eval/evaluator.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/action/group_planner.h"
#include "checker/eval/action/successor_generator.h"
#include "checker/eval/formula_costs.h"
#include "checker/eval/incremental/given_step.h"
#include "checker/eval/incremental/incremental_checker.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/temporal_expander.h"
#include "checker/eval/work_meter.h"

namespace kelpie::eval {

// The parts of one evaluator. Each of the others evaluates through the interpreter.
class Machine {
 public:
  Machine(const program::Program& program, const ConstantValues& constants, const EvalOptions& options)
      : interpreter(program, constants, options, successors),
        successors(interpreter),
        incremental(interpreter),
        groups(interpreter),
        temporal(interpreter) {}

  // Passes on the work since the last call, also that of the parts which never call this.
  void CountCall() {
    WorkMeter::Count(Work::kCall);
    WorkMeter::Count(Work::kEvaluation, interpreter.work_count() - std::exchange(counted, interpreter.work_count()));
  }

  Interpreter interpreter;
  SuccessorGenerator successors;
  IncrementalChecker incremental;
  GroupPlanner groups;
  TemporalExpander temporal;
  std::uint64_t counted = 0;  // the interpreter's work that the meter has
};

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

std::uint64_t Evaluator::between_count() const { return machine_->successors.between_count(); }

std::uint64_t Evaluator::asked_count() const { return machine_->interpreter.asked_count(); }

void Evaluator::SetRegister(const Value& key, Value value) {
  machine_->interpreter.runtime().SetRegister(key, std::move(value));
}

std::vector<std::pair<Value, Value>> Evaluator::Registers() const {
  const auto& registers = machine_->interpreter.runtime().registers();
  return {registers.begin(), registers.end()};
}

std::vector<TruthCount> Evaluator::TruthCounts() const { return machine_->interpreter.truths().TruthCounts(*program_); }

Result<Value> Evaluator::Evaluate(ExprId expr, const State* state, const State* next) {
  machine_->CountCall();
  return machine_->interpreter.Evaluate(expr, state, next);
}

Result<bool> Evaluator::Holds(ExprId expr, const State* state, const State* next) {
  machine_->CountCall();
  return machine_->interpreter.Holds(expr, state, next);
}

Result<std::optional<std::size_t>> Evaluator::FirstFalse(std::span<const ExprId> exprs, const State& state,
                                                         const State* known) {
  return machine_->incremental.FirstFalse(exprs, state, known);
}

Result<bool> Evaluator::HoldsSince(ExprId formula, const State& state, const State& next, const State& known_state,
                                   const State& known_next) {
  return machine_->incremental.HoldsSince(formula, state, next, known_state, known_next);
}

Result<std::optional<std::size_t>> Evaluator::FirstBroken(std::span<const program::ActionProperty> properties,
                                                          const State& state, const State& next) {
  return eval::FirstBroken(machine_->interpreter, properties, state, next);
}

Result<Value> Evaluator::ConstantValue(resolve::ConstantId constant) {
  return machine_->interpreter.ConstantValue(constant);
}

const std::optional<Span>& Evaluator::sampled_draw() const { return machine_->interpreter.runtime().sampled_draw(); }

const FileValues& Evaluator::files() const { return machine_->interpreter.runtime().files(); }

std::optional<std::uint32_t> Evaluator::VariableThatMustChange(ExprId formula) {
  if (!options_.use_caches) return std::nullopt;
  const std::optional<Increment::Read>& changed =
      machine_->interpreter.CompiledFor(formula, Mode::kStep).increment.changed;
  return changed ? std::optional(changed->slot) : std::nullopt;
}

Value Evaluator::SharedDomain(Value domain) { return machine_->interpreter.SharedDomain(std::move(domain)); }

Result<TemporalFormula> Evaluator::Temporal(ExprId expr) { return machine_->temporal.ExpandTemporal(expr); }

Result<bool> Evaluator::HoldsAtom(AtomId atom, const State& state, const State* next, Reads* reads) {
  return machine_->temporal.HoldsAtom(atom, state, next, reads);
}

Status Evaluator::InitialStates(const StateVisitor& visit, const SuccessorRequest& request) {
  return machine_->successors.InitialStates(request, visit);
}

Status Evaluator::Successors(const State& state, const SuccessorRequest& request, const SuccessorVisitor& visit) {
  machine_->CountCall();
  const bool names_action = request.claim != nullptr && request.claim->needs_application();
  CostScope cost(options_.costs.get(), *program_,
                 CostScope::StepsOf{names_action ? request.claim->paths->definition : DefinitionId()});
  if (!cost.is_timed()) return machine_->successors.Successors(state, request, visit);
  // The visitor checks the invariants.
  return machine_->successors.Successors(
      state, request, [&](const Successor& successor) { return cost.Excluding([&] { return visit(successor); }); });
}

bool Evaluator::HasSuccessor(const State& state, const SuccessorRequest& request, Status* error) {
  bool is_found = false;
  Status status = Successors(state, request, [&](const Successor&) {
    is_found = true;
    return false;
  });
  if (error != nullptr) *error = std::move(status);
  return is_found;
}

const std::vector<StepGroup>& Evaluator::StepGroups() { return machine_->groups.StepGroups(); }

Status Evaluator::GroupSuccessors(std::size_t group, const State& state, const SuccessorRequest& request,
                                  const SuccessorVisitor& visit, Reads* reads, const Value* element) {
  return machine_->successors.GroupSuccessors(machine_->groups.step_place(group), state, request, visit, reads,
                                              element);
}

std::optional<std::size_t> Evaluator::PredicateGroups(ExprId predicate) {
  return machine_->groups.PredicateGroups(predicate);
}

Result<bool> Evaluator::HoldsGroup(ExprId predicate, std::size_t group, const State& state, const State* next,
                                   Reads* reads) {
  return machine_->groups.HoldsGroup(predicate, group, state, next, reads);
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
