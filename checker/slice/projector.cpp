#include "checker/slice/projector.h"

#include <algorithm>
#include <utility>

namespace kelpie::slice {

Key Projector::KeyOfField(ExprId field, const std::string& path) {
  const Key key = field_keys_.try_emplace(path, static_cast<std::uint32_t>(field_keys_.size() + 1)).first->second;
  fields_.try_emplace(key, field);
  return key;
}

void Projector::ProjectPart(ExprId id, const Sort& formula) {
  Key key;
  const Branch& first = formula.branches.front();
  bool is_plain = true;
  for (const Branch& branch : formula.branches) {
    if (branch.key && !branch.some.is_valid() && std::exchange(key, branch.key).value_or(*branch.key) != branch.key)
      return state_.RefuseTwoIds(id);
    if (branch.global().is_valid()) formulas_.CheckStep(branch);
    is_plain = is_plain && !branch.has_claim && !branch.is_frame_mixed && branch.framed == first.framed &&
               !branch.global().is_valid();
  }
  if (!key) return;
  const auto names_key = [&](resolve::LocalId local) {
    return state_.locals[local].is_id() && state_.locals[local].key == key;
  };
  const auto local = std::ranges::find_if(state_.scope, names_key);
  Projection::Part part{.framed = first.framed};
  if (state_.IsOwn(id) && fields_.contains(key)) {
    part.field = fields_[key];
  } else if (!state_.IsOwn(id) && local != state_.scope.end()) {
    part.local = *local;
  } else {
    is_plain = false;
  }
  if (!is_plain || state_.found.projection.parts.try_emplace(id, part).first->second != part) {
    state_.Refuse(id, "cannot be separated from the part of the step that is about the other id",
                  "write the step as one action, with both ids as parameters and each conjunct about one of them");
  }
}

void Projector::Project(const std::vector<ExprId>& operands, const std::vector<Sort>& sorts) {
  for (std::size_t i = 0; i < sorts.size(); ++i) {
    if (!sorts[i].has_two_ids()) {
      ProjectPart(operands[i], formulas_.AsFormula(sorts[i], operands[i]));
    } else if (!std::ranges::all_of(sorts[i].branches, [](const Branch& one) { return one.second.has_value(); }) &&
               state_.is_split) {
      state_.Refuse(operands[i], "is about two ids only at times", "write a rule of its own for each case");
    }
  }
}

}  // namespace kelpie::slice
