#include "checker/diff/pair/step_window.h"

#include <algorithm>
#include <utility>

namespace kelpie::diff {

Result<void> StepWindow::Fill(std::size_t count) {
  while (!is_at_end_ && slots_.size() < count && weight_ < kWeightMax) {
    if (spare_.empty()) spare_.push_back(std::make_unique<Slot>());
    Slot& slot = *spare_.back();
    const Result<bool> has_step = reader_.Next(slot.step);
    if (!has_step) return tl::unexpected<Failure>(has_step.error());
    is_at_end_ = !*has_step;
    if (is_at_end_) break;
    rules_.FindShape(slot.step, slot.shape);
    weight_ += slot.shape.weight;
    slot.is_matched = false;
    slot.footprint.reset();
    slot.lane = &lanes_[slot.step.where.id.node];
    slot.lane->slots.push_back(&slot);
    slots_.push_back(std::move(spare_.back()));
    spare_.pop_back();
  }
  return {};
}

void StepWindow::MarkMatched(Slot& slot) {
  slot.is_matched = true;
  Lane& lane = *slot.lane;
  for (++lane.hole_count; !lane.slots.empty() && lane.slots.front()->is_matched; lane.slots.pop_front()) {
    --lane.hole_count;
    ++lane.removed_count;
  }
  if (slot.step.number <= indexed_count_) {
    DropMatched(by_shape_, slot.shape.hash);
    for (const std::uint64_t id : slot.shape.ids) DropMatched(by_id_, id);
  }
  for (; !slots_.empty() && slots_.front()->is_matched; slots_.pop_front()) {
    weight_ -= slots_.front()->shape.weight;
    spare_.push_back(std::move(slots_.front()));
  }
}

void StepWindow::DropMatched(Index& index, std::uint64_t key) {
  const auto found = index.find(key);
  SlotList& list = found->second;
  while (!list.empty() && list.front()->is_matched) list.pop_front();
  if (list.empty()) index.erase(found);
}

const SlotList& StepWindow::Lookup(Index& index, std::uint64_t key) {
  if (slots_.empty()) return none_;
  indexed_count_ = std::max(indexed_count_, head()->step.number - 1);
  while (Slot* const slot = Find(indexed_count_ + 1)) {
    ++indexed_count_;
    if (slot->is_matched) continue;
    by_shape_[slot->shape.hash].push_back(slot);
    for (const std::uint64_t id : slot->shape.ids) by_id_[id].push_back(slot);
  }
  const auto found = index.find(key);
  return found == index.end() ? none_ : found->second;
}

Slot* StepWindow::Find(std::uint64_t number) const {
  if (slots_.empty() || number < head()->step.number) return nullptr;
  const std::uint64_t offset = number - head()->step.number;
  return offset < slots_.size() ? slots_[offset].get() : nullptr;
}

const Lane* StepWindow::FindLane(const std::string& node) const {
  const auto found = lanes_.find(node);
  return found == lanes_.end() ? nullptr : &found->second;
}

}  // namespace kelpie::diff
