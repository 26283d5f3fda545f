// Gives a late line its place among the lines and the ticks of EntityTick that its entity has kept.
//
//   AddTicksOfLateLines(side, key, ClockOf(side, start), lines);   // before their orders are searched
//
// A tick is no step of the program. So only a line of the entity can make a late line happen after its own time.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/entities/entity.h"
#include "checker/entities/entity_side.h"

namespace kelpie::entities {

// Whether the mapping has EntityTick.
[[nodiscard]] bool HasDeclaredTick(const EntitySide& side);

[[nodiscard]] bool IsDeclaredTick(const EntitySide& side, const EntityLine& line);

// A tick of EntityTick where the nodes are concurrent. It is no step of the node whose line shows its time, so no clock
// error applies to it.
[[nodiscard]] bool IsNodelessTick(const EntitySide& side, const EntityLine& line);

// The tick of that time, at the place of the line.
[[nodiscard]] EntityLine TickOf(EntityLine line, std::int64_t time);

// What EntityTick reads from the line, which was mapped last.
[[nodiscard]] std::optional<std::int64_t> OwnTimeOf(EntitySide& side, const EntityLine& line);

// The latest time that the clock of EntityTick has in the states.
[[nodiscard]] std::optional<std::int64_t> ClockOf(EntitySide& side, const refine::Frontier& states);

// Whether a step may precede a tick of EntityTick that has a later time but was read first.
[[nodiscard]] bool MayPrecedeTick(const LineOrder& order, const EntityLine& tick, const EntityLine& step);

// An entity begins at the time of its first line. If a late line may precede that one, this sets the clock of `start`
// back to the time of the late line. False: it has changed nothing.
[[nodiscard]] bool BeginBeforeLateLines(EntitySide& side, const std::string& key, refine::Frontier& start,
                                        const std::vector<EntityLine>& lines);

// A late line may precede a tick, and then happens at its own time. This adds the tick of that time, and that of a line
// which was read first but is later than `first_time`, at which the entity begins.
void AddTicksOfLateLines(EntitySide& side, const std::string& key, std::optional<std::int64_t> first_time,
                         std::vector<EntityLine>& lines);

// Puts the lines in the order of their stamps, as far as they are concurrent.
void SortConcurrentLines(const LineOrder& order, std::vector<EntityLine>& lines);

// The first line that is a tie with an earlier one. Null: there is none.
[[nodiscard]] const EntityLine* FindFirstTie(const LineOrder& order, const std::vector<EntityLine>& lines);

struct SplitLines {
  std::vector<EntityLine> passed;
  std::vector<EntityLine> recent;  // a line that is still to come may precede these
  bool are_concurrent = false;     // a recent line may also precede one that has passed
};
// It prefers a split that no two concurrent lines cross. Nothing: fewer than `passed_min` lines have passed, a line has
// no time, or the first line, at which EntityStart may hold, is recent. Requires: `passed_min` is positive.
[[nodiscard]] std::optional<SplitLines> SplitAtTime(const LineOrder& order, std::vector<EntityLine> lines,
                                                    std::int64_t now_ns, std::size_t passed_min);

}  // namespace kelpie::entities
