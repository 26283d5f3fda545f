// Parks entities in as few groups as possible, because each group takes a step for a line about all entities.
//
//   groups.Park(entry, entity);
//   groups.PrepareForLine();                  // before the groups take such a line
//   Entity same = groups.EntityOf(entry);
//
// Once there are many groups, an entity keeps the variables that are not shared (group_variables.h) in its slot. Its
// group has the values of one sample entity in their place, for which the invariants hold.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/entities/entity_table.h"
#include "checker/entities/group_variables.h"

namespace kelpie::entities {

// Requires: it keeps no lines but those of `earlier`.
[[nodiscard]] std::string ParkedBytes(const Entity& entity);
[[nodiscard]] Entity FromParkedBytes(std::string_view bytes, refine::Stepper& stepper);

class ParkedGroups {
 public:
  using Entry = EntityTable::Entry;

  // Both outlive the object.
  ParkedGroups(EntityChecker& checker, EntityTable& table) : checker_(checker), table_(table) {}

  // It leaves `entity` unusable.
  void Park(Entry& entry, Entity& entity);
  [[nodiscard]] Entity EntityOf(const Entry& entry) { return Join(entry.second.parked->first, entry, own_slots_); }
  // The line was mapped last.
  void PrepareForLine();
  // Until the next such line, each group has the whole states of its entities, as a checkpoint stores them.
  void ShareAll() { SetOwnSlots({}); }

 private:
  using Slots = std::vector<std::size_t>;

  [[nodiscard]] Entity Join(std::string_view group, const Entry& entry, const Slots& slots);
  void Overwrite(const Slots& slots, const eval::State& values, Entity& entity);
  void SetOwnSlots(Slots slots);

  EntityChecker& checker_;
  EntityTable& table_;
  std::optional<GroupVariables> variables_;
  Slots own_slots_;
  eval::State sample_;
  std::size_t repeated_count_ = 0;  // steps of groups that were equal to another one, since the last merge
};

}  // namespace kelpie::entities
