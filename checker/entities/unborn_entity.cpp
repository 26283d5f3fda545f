#include "checker/entities/unborn_entity.h"

#include <string_view>
#include <utility>

#include "checker/entities/storage/state_codec.h"
#include "checker/entities/time/late_lines.h"

namespace kelpie::entities {

bool UnbornEntity::Advance(const EntityLine& line, Entity& entity) {
  checker_.Take(line, entity, false);
  // EntityStart describes an entity at its first line, so a new entity must keep no tick before that.
  const bool must_drop = entity.kept_count >= checker_.side().setup().entities.kept_lines ||
                         (observe::TimeOfTick(line.event) && checker_.side().declarations().has_start());
  if (entity.frontier.empty() && must_drop && checker_.Resolve("", entity)) return false;
  if (entity.frontier.empty()) return true;
  checker_.DropLines("", entity, EntityChecker::Cost::kSolver);
  entity.earlier.reset();
  entity.kept.earlier_count = 0;
  return true;
}

void UnbornEntity::Take(const EntityLine& line, bool is_counted) {
  const std::string actions = is_counted ? ClaimedActions(checker_.side().observation()) : "";
  has_failed_ = has_failed_ || !Advance(line, entity_);
  const bool is_rejected = has_failed_ || (entity_.frontier.empty() && entity_.is_exact);
  if (!is_rejected) tally_.Cover(actions);
}

void UnbornEntity::AddPendingTick(const EntityLine& tick, std::int64_t time, bool is_counted) {
  time_.pending().Add(tick, time, entity_);
  (void)checker_.Map(tick, "", false);
  Take(tick, is_counted);
}

std::deque<PendingTicks::Tick> UnbornEntity::TakeBackTicks(std::int64_t time) {
  std::deque<PendingTicks::Tick> later = time_.pending().TakeAfter(time);
  if (!later.empty()) entity_ = std::move(later.front().unborn);
  return later;
}

Entity UnbornEntity::At(const EntityLine& line, const std::string& key, std::int64_t time) {
  const PendingTicks::Tick* const later = time_.pending().FirstAfter(time);
  if (later == nullptr) return entity_;
  Entity entity = later->unborn;
  if (time_.HasTickAt(time)) return entity;
  const EntityLine tick = TickOf(line, time);
  (void)checker_.Map(tick, "", false);
  Advance(tick, entity);
  (void)checker_.Map(line, key, false);
  return entity;
}

void UnbornEntity::Save(ByteWriter& io) {
  io(entity_, EncodeFrontier(entity_.frontier, checker_.stepper()), has_failed_);
}

void UnbornEntity::Restore(ByteReader& io) {
  std::string_view states;
  io(entity_, states, has_failed_);
  entity_.frontier = DecodeFrontier(states, checker_.stepper());
}

}  // namespace kelpie::entities
