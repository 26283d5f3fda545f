#include "checker/slice/proof_state.h"

#include <algorithm>
#include <utility>

namespace kelpie::slice {

using observe::UseFinder;

ProofState::ProofState(const program::Program& spec, Slots unread)
    : program_(spec), shapes_(spec.spec->variables.size(), Shape::None()), unread_(std::move(unread)) {}

ProofState::ProofState(const program::Program& module, const program::Program& spec, const SpecProof& proof)
    : ProofState(module, {}) {
  uses_.emplace(spec, module);
  for (const std::uint32_t slot : uses_->SlotsOf(UseFinder::Slot::kSpec)) {
    shapes_[slot] = proof.shapes[uses_->SpecSlot(slot)];
    if (proof.unread.contains(uses_->SpecSlot(slot))) unread_.insert(slot);
  }
}

void ProofState::Restart() {
  // The shapes of the mapping's variables were found while the new id was taken for data.
  for (std::uint32_t slot = 0; has_new_line_id_ && slot < shapes_.size(); ++slot) {
    if (!IsOfSpec(slot)) shapes_[slot] = Shape::None();
  }
  has_learned_ = has_new_line_id_ = false;
  found = {.line_ids = std::move(found.line_ids), .line_batches = std::move(found.line_batches)};
}

void ProofState::Refuse(ExprId id, std::string reason, std::string cure) {
  if (!found.refusal) found.refusal = {program_.expr(id).span, std::move(reason), std::move(cure), assigned};
}

bool ProofState::IsOfSpec(std::uint32_t slot) const {
  return uses_ ? uses_->KindOf(slot) == UseFinder::Slot::kSpec : !program_.IsCarried(slot);
}

bool ProofState::IsShared(std::uint32_t slot) const {
  return IsOfSpec(slot) && !shapes_[slot].has_id() && !IsUnread(slot);
}

void ProofState::LearnShape(std::uint32_t slot, const Shape& shape, ExprId at) {
  constexpr std::size_t kShapeDepthMax = 6;
  if (is_test() || (uses_ && IsOfSpec(slot))) return;
  Shape grown = Merge(shapes_[slot], shape).Clipped(kShapeDepthMax);
  if (grown.Contains(Shape::Kind::kMixed))
    return Refuse(at, "nests an id too deeply", "an id may lie at most six levels deep in a variable");
  if (!grown.IsSliceable()) {
    return Refuse(at, "stores a value that no single id owns",
                  "a variable may have ids only in the elements of a set or in the entries of a function over ids, "
                  "and then each element needs one");
  }
  if (grown == shapes_[slot]) return;
  shapes_[slot] = std::move(grown);
  has_learned_ = true;
}

void ProofState::LearnLineId(const Sort& value) {
  if (!found.line_ids.try_emplace(value.origin, false).second) return;
  has_learned_ = has_new_line_id_ = true;
  line_id_terms_.insert(value.term);
}

void ProofState::LearnLineBatch(const Sort& value) {
  has_learned_ = found.line_batches.insert(value.origin).second || has_learned_;
}

bool ProofState::IsLikeLineId(const Sort& value) const {
  return value.origin.is_valid() && value.reads_line && value.term != Term::kUnknown &&
         line_id_terms_.contains(value.term);
}

bool ProofState::AreUnlike(Key a, Key b) {
  if (!a || !b || a == b) return false;
  const auto outsider = std::ranges::find(outsiders, std::max(a, b), &Outsider::key);
  if (outsider != outsiders.end()) outsider->unlike.insert(std::min(a, b));
  return outsider != outsiders.end();
}

bool ProofState::IsOutsideBatch(Key key) {
  const auto outsider = std::ranges::find(outsiders, key, &Outsider::key);
  if (outsider != outsiders.end()) outsider->is_outside_batch = true;
  return outsider != outsiders.end();
}

}  // namespace kelpie::slice
