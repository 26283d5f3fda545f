// Where a value was before a step that only moved it, so that a report names the step that wrote it.
//
//   Moves moves(spec);
//   if (moves.Follow(before, after, path) == Moves::Outcome::kExisted) ...     // `path` is now the one in `before`
//
// The items of a sequence move when others leave or join. Variables move when a step exchanges them for a record of
// their names in a table, as a specification does that runs several copies of another one, one at a time.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/observe/observation.h"

namespace kelpie::refine {

// Whether `after` begins with all but the first `dropped` items of `before`. Cost: O(log size) after Tail and Append.
[[nodiscard]] bool IsShifted(const eval::Value& before, const eval::Value& after, std::size_t dropped);

class Moves {
 public:
  enum class Outcome : std::uint8_t {
    kExisted,  // or the path leads nowhere in both states
    kNew,      // the step put an item into a sequence on the path
    kUnclear,  // equal items leave open which of them stayed
  };

  // The specification outlives the object.
  explicit Moves(const resolve::ResolvedSpec& spec);

  // Changes `path` only if the outcome is kExisted.
  [[nodiscard]] Outcome Follow(const eval::State& before, const eval::State& after, observe::StatePath& path) const;

 private:
  // Whether the value is a record of several variables, with the values that they have in the state.
  [[nodiscard]] bool IsCopyOf(const eval::Value& record, const eval::State& state) const;
  // False: the step is no exchange that takes the path along.
  bool FollowExchange(const eval::State& before, const eval::State& after, std::uint32_t table,
                      observe::StatePath& path) const;

  const resolve::ResolvedSpec& spec_;
  std::vector<bool> is_queue_;  // by variable: Tail is applied to it or to a part of it
};

}  // namespace kelpie::refine
