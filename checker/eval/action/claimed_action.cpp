#include "checker/eval/action/claimed_action.h"

namespace kelpie::eval {

std::optional<std::size_t> ClaimedAction::FindBound(program::LocalId local) const {
  if (bound.empty()) return std::nullopt;
  const auto name = paths->bound_names.find(local.index);
  if (name == paths->bound_names.end()) return std::nullopt;
  for (std::size_t i = 0; i < bound.size(); ++i) {
    if (bound[i].first == name->second) return i;
  }
  return std::nullopt;
}

const Value* ClaimedAction::FixedValue(program::LocalId local, Role role) const {
  if (role.has_claim) {
    const auto parameter = paths->parameter_of_binder.find(local.index);
    if (parameter != paths->parameter_of_binder.end() && parameters[parameter->second]) {
      return &*parameters[parameter->second];
    }
  }
  const std::optional<std::size_t> entry = FindBound(local);
  return entry && !IsRepeated(*entry) ? &bound[*entry].second : nullptr;
}

std::optional<Value> ClaimedAction::FixedElement(const program::Binder& binder, std::size_t slot, Role role) const {
  if (!binder.is_tuple) {
    const Value* value = FixedValue(binder.locals[slot], role);
    return value != nullptr ? std::optional(*value) : std::nullopt;
  }
  std::vector<Value> components;
  for (const program::LocalId local : binder.locals) {
    const Value* value = FixedValue(local, role);
    if (value == nullptr) return std::nullopt;
    components.push_back(*value);
  }
  return Value::Sequence(std::move(components));
}

std::string UnfollowedClaimMessage(const program::Program& program, const ClaimedAction& claim) {
  return "cannot decide whether this formula takes the claimed action " +
         program.spec->definition(claim.paths->definition).name + ", because it is evaluated as a value";
}

}  // namespace kelpie::eval
