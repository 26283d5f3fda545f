#include "checker/refine/explain/forced_steps.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "checker/eval/work_limit.h"
#include "checker/refine/explain/nearness.h"

namespace kelpie::refine {

using program::ExpandedAction;
using resolve::ExprId;
using resolve::ExprKind;
using Kind = ExpandedAction::Kind;

// One way through the disjunctions of an action. An IF or a CASE is left to the state.
struct ActionBranch {
  std::vector<const ExpandedAction*> nodes;        // its binders and guards, in the order of the text
  std::vector<std::pair<ExprId, ExprId>> choices;  // a disjunction, and the operand that is taken
  std::vector<ExprId> guards;                      // as they are written, also the conjunctions
};

namespace {

constexpr std::size_t kForcedBranchesMax = 256;
constexpr std::size_t kInstancesMax = 10'000;

// Extends each branch by the action. False: some branches were dropped.
bool ExtendBranches(const ExpandedAction& action, std::vector<ActionBranch>& branches) {
  const bool is_binder = action.kind == Kind::kExists || action.kind == Kind::kClaimed;
  const bool is_guard = !action.is_condition && action.term->level < resolve::Level::kAction;
  for (ActionBranch& branch : branches) {
    if (is_binder || action.kind == Kind::kGuard) branch.nodes.push_back(&action);
    if (is_guard && action.written.is_valid()) branch.guards.push_back(action.written);
  }
  bool is_whole = true;
  if (action.kind != Kind::kAny) {
    for (const ExpandedAction& child : action.children) is_whole = ExtendBranches(child, branches) && is_whole;
    return is_whole;
  }
  const std::vector<ActionBranch> before = std::exchange(branches, {});
  for (const ExpandedAction& child : action.children) {
    std::vector<ActionBranch> own = before;
    for (ActionBranch& branch : own) {
      if (action.term->Is(ExprKind::kOr)) branch.choices.emplace_back(action.term->id, child.written);
    }
    is_whole = ExtendBranches(child, own) && is_whole && branches.size() + own.size() <= kForcedBranchesMax;
    own.resize(std::min(own.size(), kForcedBranchesMax - branches.size()));
    branches.insert(branches.end(), own.begin(), own.end());
  }
  return is_whole;
}

program::ExprEditor WithBranchAlone(const program::Program& program, const ActionBranch& branch) {
  program::ExprEditor editor(program);
  for (const auto& choice : branch.choices) {
    resolve::Expr disjunction = editor.expr(choice.first);
    std::erase_if(disjunction.operands, [&](ExprId operand) {
      return std::ranges::count(branch.choices, std::pair(choice.first, operand)) == 0;
    });
    editor.Replace(choice.first, std::move(disjunction));
  }
  return editor;
}

std::shared_ptr<const program::Program> WithGuardsTrue(const program::Program& program, const ActionBranch& branch) {
  program::ExprEditor editor = WithBranchAlone(program, branch);
  for (const ExprId guard : branch.guards) {
    const resolve::Expr& written = program.expr(guard);
    const bool is_negated = written.kind == ExprKind::kBuiltin && written.builtin == resolve::Builtin::kNot;
    const resolve::Expr& name = is_negated ? program.expr(written.operands.front()) : written;
    if (name.kind != ExprKind::kApply || !name.operands.empty() || !program.let_of.contains(name.definition.index))
      continue;
    resolve::Expr truth{.kind = ExprKind::kBool};
    truth.integer = is_negated ? 0 : 1;
    editor.SetBody(name.definition, editor.Add(std::move(truth)));
  }
  return WithoutGuards(*editor.program());
}

}  // namespace

struct ForcedSteps::Branch {
  ActionBranch text;
  std::unique_ptr<eval::Evaluator> forced = nullptr;  // both are made when they are first needed
  std::unique_ptr<eval::Evaluator> guarded = nullptr;
};

ForcedSteps::ForcedSteps(Stepper& stepper) : stepper_(stepper), terms_(stepper.program(), stepper.evaluator()) {}

ForcedSteps::~ForcedSteps() = default;

std::vector<ForcedSteps::Branch>& ForcedSteps::BranchesOf(const eval::ClaimedAction& action) {
  const auto [known, is_new] = branches_.try_emplace(action.paths->definition);
  if (!is_new) return known->second;
  std::vector<ActionBranch> texts(1);
  if (!ExtendBranches(terms_.Begin(&action), texts)) has_met_limit_ = true;
  for (ActionBranch& text : texts) known->second.push_back({std::move(text)});
  return known->second;
}

void ForcedSteps::ForEach(const eval::ClaimedAction& action, const eval::State& before, Visitor visit) {
  std::vector<Instance> instances;
  for (Branch& branch : BranchesOf(action)) AddInstances({&branch, action}, 0, before, instances);
  std::ranges::stable_sort(instances, {}, &Instance::false_guards);
  bool wants_more = true;
  for (const Instance& instance : instances) {
    if (!wants_more || eval::WorkLimit::is_reached()) return;
    Branch& branch = *instance.branch;
    if (!branch.forced) branch.forced = MakeEvaluator(WithGuardsTrue(stepper_.program(), branch.text));
    (void)branch.forced->Successors(before, {.claim = &instance.claim},
                                    [&](const eval::Successor& next) { return wants_more = visit(instance, next); });
  }
}

void ForcedSteps::AddInstances(Instance instance, std::size_t index, const eval::State& state,
                               std::vector<Instance>& instances) {
  const std::vector<const ExpandedAction*>& nodes = instance.branch->text.nodes;
  for (; index < nodes.size(); ++index) {
    const ExpandedAction& node = *nodes[index];
    if (node.kind == Kind::kExists) return BindFrom(instance, index, 0, state, instances);
    for (const ExpandedAction::Argument& parameter : node.arguments) {
      terms_.value_of(parameter.name) =
          terms_.IsBound(*parameter.source) ? terms_.In(*parameter.source, state) : eval::Value::Unset();
    }
    if (node.kind != Kind::kGuard || !terms_.IsBound(*node.term)) continue;
    const eval::Value truth = terms_.In(*node.term, state);
    if (truth.is_bool() && truth.as_bool() != node.is_negated) continue;
    if (node.is_condition) return;
    ++(node.term->reads_state ? instance.false_guards.of_state : instance.false_guards.of_arguments);
  }
  instances.push_back(std::move(instance));
}

void ForcedSteps::BindFrom(const Instance& instance, std::size_t index, std::size_t argument, const eval::State& state,
                           std::vector<Instance>& instances) {
  const std::vector<ExpandedAction::Argument>& arguments = instance.branch->text.nodes[index]->arguments;
  if (argument == arguments.size()) return AddInstances(instance, index + 1, state, instances);
  const ExpandedAction::Argument& bound = arguments[argument];
  const bool is_listed = bound.source != nullptr && !bound.is_component && terms_.IsBound(*bound.source);
  const eval::Value set = is_listed ? terms_.In(*bound.source, state) : eval::Value::Unset();
  terms_.value_of(bound.name) = eval::Value::Unset();
  if (!set.is_set()) return BindFrom(instance, index, argument + 1, state, instances);
  for (std::size_t i = 0; i < set.size() && !eval::WorkLimit::is_reached(); ++i) {
    if (instances.size() >= kInstancesMax) return void(has_met_limit_ = true);
    Instance longer = instance;
    longer.claim.hints.emplace_back(terms_.expander().LocalOf(bound.name), terms_.value_of(bound.name) = set.item(i));
    BindFrom(longer, index, argument + 1, state, instances);
  }
}

eval::ClaimedAction ForcedSteps::ClaimOf(const Instance& instance, const eval::ActionInstance& step) {
  if (!step.definition.is_valid()) return instance.claim;
  const program::Program& program = stepper_.program();
  eval::ClaimedAction claim{instance.claim.paths, {}, {}, instance.claim.hints};
  if (step.definition != claim.paths->definition) {
    const auto [member, is_new] = member_paths_.try_emplace(step.definition);
    if (is_new) member->second = program::FindClaimPaths(program, step.definition);
    claim.paths = &member->second;
  }
  for (const resolve::Parameter& parameter : program.spec->definition(step.definition).parameters) {
    const auto given = std::ranges::find(step.arguments, parameter.name, &std::pair<std::string, eval::Value>::first);
    claim.parameters.push_back(given != step.arguments.end() ? std::optional(given->second) : std::nullopt);
  }
  return claim;
}

eval::Evaluator& ForcedSteps::GuardedEvaluator(const Instance& instance) {
  Branch& branch = *instance.branch;
  if (!branch.guarded) branch.guarded = MakeEvaluator(WithBranchAlone(stepper_.program(), branch.text).program());
  return *branch.guarded;
}

std::unique_ptr<eval::Evaluator> ForcedSteps::MakeEvaluator(std::shared_ptr<const program::Program> program) {
  return std::make_unique<eval::Evaluator>(std::move(program), stepper_.constants(),
                                           eval::EvalOptions{.use_caches = stepper_.evaluator().uses_caches()});
}

}  // namespace kelpie::refine
