#include "checker/entities/parked_groups.h"

#include <memory>
#include <utility>

#include "checker/entities/storage/state_codec.h"

namespace kelpie::entities {

std::string ParkedBytes(const Entity& entity) {
  std::string bytes;
  ByteWriter io(bytes);
  io(entity.kept.origin, entity.other, entity.is_assumed, entity.is_done);
  if (!entity.counted_hidden.empty() || entity.earlier) io(entity.counted_hidden);
  if (entity.earlier) io(entity.earlier);
  return bytes;
}

Entity FromParkedBytes(std::string_view bytes, refine::Stepper& stepper) {
  Entity entity;
  ByteReader io(bytes);
  io(entity.kept.origin, entity.other, entity.is_assumed, entity.is_done);
  if (!io.is_at_end()) io(entity.counted_hidden);
  if (!io.is_at_end()) io(entity.earlier);
  entity.frontier = DecodeFrontier(entity.kept.origin.states, stepper);
  return entity;
}

void ParkedGroups::Overwrite(const Slots& slots, const eval::State& values, Entity& entity) {
  for (refine::Candidate& candidate : entity.frontier) {
    for (const std::size_t slot : slots) candidate.state[slot] = values[slot];
  }
  entity.kept.origin.states = EncodeFrontier(entity.frontier, checker_.stepper());
}

void ParkedGroups::Park(Entry& entry, Entity& entity) {
  std::unique_ptr<std::string> own;
  if (!own_slots_.empty() && !entry.second.timer && entity.frontier.size() == 1 && !entity.other &&
      entity.kept.origin.kind == Origin::Kind::kStates && !HasRegions(entity.kept.origin.states)) {
    if (sample_.empty()) sample_ = entity.frontier.front().state;
    own = std::make_unique<std::string>(entity.kept.origin.states);
    Overwrite(own_slots_, sample_, entity);
  }
  table_.Park(entry, ParkedBytes(entity), entity.is_done);
  entry.second.own_state = std::move(own);
}

Entity ParkedGroups::Join(std::string_view group, const Entry& entry, const Slots& slots) {
  Entity entity = FromParkedBytes(group, checker_.stepper());
  if (const std::string* const own = entry.second.own_state.get())
    Overwrite(slots, DecodeFrontier(*own, checker_.stepper()).front().state, entity);
  return entity;
}

void ParkedGroups::SetOwnSlots(Slots slots) {
  if (slots == own_slots_) return;
  slots.swap(own_slots_);
  table_.Regroup([&](Entry& entry, const auto& group) {
    Entity entity = Join(group.first, entry, slots);
    Park(entry, entity);
  });
}

void ParkedGroups::PrepareForLine() {
  constexpr std::size_t kGroupsMin = 16;
  constexpr std::size_t kMovesPerStep = 16;  // so many entities change their group in the time of one step
  const eval::Evaluator& evaluator = checker_.stepper().evaluator();
  if (!evaluator.uses_caches() || evaluator.counts_truths()) return;
  const auto groups = table_.AllParked();
  if (!variables_ && groups.size() < kGroupsMin) return;
  for (std::size_t i = 1; i < groups.size(); ++i) repeated_count_ += groups[i]->first == groups[i - 1]->first ? 1 : 0;
  if (repeated_count_ * kMovesPerStep > table_.size()) {
    repeated_count_ = 0;
    table_.Regroup([this](Entry& entry, const auto& group) { table_.Park(entry, group.first, group.second.is_done); });
  }
  if (!variables_) variables_.emplace(checker_);
  variables_->Add(checker_.side().observation());
  Slots slots;
  for (std::size_t slot = 0; !checker_.stepper().program().IsCarried(slot); ++slot) {
    if (!variables_->is_shared()[slot]) slots.push_back(slot);
  }
  SetOwnSlots(std::move(slots));
}

}  // namespace kelpie::entities
