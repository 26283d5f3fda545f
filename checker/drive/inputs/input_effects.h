// Sorts inputs by their effect in the specification: writes, reads and faults.
//
//   if (effects.Of(state, input) == Effect::kFault) ...
//   for (const InputRef& read : effects.ReadsOfChanges(before, position)) ...
//
// The results only guide the choice of inputs.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "checker/drive/strategy/input_graph.h"
#include "checker/drive/strategy/random.h"

namespace kelpie::drive {

enum class Effect : std::uint8_t {
  kWrite,  // it changes the state
  kRead,   // it has an output, and leaves the state as it is
  kFault,  // its action has no output and has never changed a state, like a crash or a compaction
  kOther,
};

class InputEffects {
 public:
  // Both outlive the object.
  InputEffects(InputLister& lister, Random& random) : lister_(lister), random_(random) {}

  [[nodiscard]] Effect Of(const eval::State& state, const Input& input);
  // Each action with a fault is equally likely. Null: there is none.
  [[nodiscard]] InputRef DrawFault(const Position& position);
  // A few reads whose output in some state of `now` differs from that in `before`.
  [[nodiscard]] std::vector<InputRef> ReadsOfChanges(const eval::State& before, const Position& now);

 private:
  // The enabled inputs whose actions have outputs, or else those that have none, in a random order.
  [[nodiscard]] std::vector<InputRef> Shuffled(const Position& position, bool has_outputs);

  InputLister& lister_;
  Random& random_;
  std::set<std::uint32_t> writing_actions_;
};

}  // namespace kelpie::drive
