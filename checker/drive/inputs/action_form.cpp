#include "checker/drive/inputs/action_form.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "checker/program/claim_arguments.h"

namespace kelpie::drive {

namespace {

// Whether each branch has exactly one claimed application.
bool LeadsToOneClaim(const program::ExpandedAction& node) {
  using Kind = program::ExpandedAction::Kind;
  if (node.kind == Kind::kClaimed) return true;
  if (node.kind == Kind::kAny) return std::ranges::all_of(node.children, LeadsToOneClaim) && node.term->has_claim;
  const auto has_claim = [](const program::ExpandedAction& child) { return child.term->has_claim; };
  return std::ranges::count_if(node.children, has_claim) == 1 &&
         LeadsToOneClaim(*std::ranges::find_if(node.children, has_claim));
}

}  // namespace

ActionForm::ActionForm(refine::Stepper& stepper, program::ClaimPaths paths, std::vector<std::string> arguments,
                       const std::vector<resolve::ExprId>& marks)
    : stepper_(stepper), paths_(std::move(paths)), arguments_(std::move(arguments)), expander_(stepper.program()) {
  const program::Program& program = stepper.program();
  for (const std::string& name : arguments_)
    parameters_.push_back(program::FindArgument(program, paths_, name).value_or(program::kBoundArgument));
  // A name that is bound twice makes a claim indirect, but does no harm here. So the expanded form itself decides.
  // tests/drive/laws_test.py compares the inputs of indirect claims.
  const bool is_direct = std::exchange(paths_.is_direct, true);
  root_ = program::ExpandAction(expander_.ExpandClaim(paths_));
  paths_.is_direct = is_direct;
  is_body_ = !paths_.is_next && (paths_.is_nested || !LeadsToOneClaim(root_));
  if (is_body_) root_ = program::ExpandAction(expander_.Expand(program.Body(paths_.definition)));
  for (const resolve::ExprId mark : marks) marks_.push_back(expander_.Expand(mark).id);
  roles_.resize(expander_.name_count());
  AssignRoles(root_, false);
}

bool ActionForm::IsLargeInput(std::size_t input) const {
  return std::ranges::any_of(roles_, [&](const Role& role) { return role.input == input && role.large; });
}

bool ActionForm::IsGuard(const program::ExpandedAction& parent, const program::ExpandedAction& child) const {
  return parent.term->Is(resolve::ExprKind::kAnd) && child.term->level < resolve::Level::kAction &&
         expander_.program().expr(child.written).kind != resolve::ExprKind::kAnd;
}

std::optional<std::size_t> ActionForm::InputOfParameter(std::size_t parameter) const {
  const auto found = std::ranges::find(parameters_, parameter);
  return found == parameters_.end() ? std::nullopt : std::optional<std::size_t>(found - parameters_.begin());
}

bool ActionForm::ReadsOutput(const program::Term& term) const {
  return std::ranges::any_of(term.free, [this](program::NameId name) { return roles_[name].is_output; });
}

void ActionForm::AssignBound(const program::ExpandedAction::Argument& bound, bool is_taken) {
  Role& role = roles_[bound.name];
  const std::uint32_t local = expander_.LocalOf(bound.name).index;
  const auto name = paths_.bound_names.find(local);
  for (std::size_t i = 0; name != paths_.bound_names.end() && i < arguments_.size(); ++i) {
    if (parameters_[i] == program::kBoundArgument && arguments_[i] == name->second)
      role = {.input = i, .is_recorded = true};
  }
  const auto parameter = paths_.parameter_of_binder.find(local);
  const bool is_passed = !is_taken && parameter != paths_.parameter_of_binder.end();
  if (!role.input && is_passed) role.input = InputOfParameter(parameter->second);
  role.is_output = !role.input && (is_passed || is_taken);
  if (bound.source == nullptr || bound.is_component || (!role.input && !role.is_output)) return;
  std::optional<DrawnSet> set = ReadDrawnSet(*bound.source, expander_, stepper_);
  role.is_state_range = role.input && !set && bound.source->Is(resolve::Builtin::kInterval);
  if (role.is_state_range) role.large = DrawnSet{.size = HUGE_VAL, .is_large = true};
  if (!set || !set->is_large) return;
  if (role.is_output) output_size_ = std::max(output_size_, set->size);
  role.large = std::move(set);
}

void ActionForm::AssignRoles(const program::ExpandedAction& node, bool is_taken) {
  is_taken = is_taken || !node.term->has_claim;
  for (std::size_t i = 0; i < node.arguments.size(); ++i) {
    if (node.kind == program::ExpandedAction::Kind::kExists) {
      AssignBound(node.arguments[i], is_taken);
      continue;
    }
    const std::optional<std::size_t> input = InputOfParameter(i);
    roles_[node.arguments[i].name] = {input, input.has_value(), !input && ReadsOutput(*node.arguments[i].source)};
  }
  for (const program::ExpandedAction& child : node.children) {
    if (IsGuard(node, child)) {
      guards_[child.written] = child.term->Is(resolve::Builtin::kEqual) && ReadsOutput(*child.term);
    } else if (child.term->level >= resolve::Level::kAction || node.term->Is(resolve::ExprKind::kAnd)) {
      AssignRoles(child, is_taken);
    }
  }
}

}  // namespace kelpie::drive
