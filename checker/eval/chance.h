// Numbers for RandomElement and its like: the same in every run with one seed.
//
//   Chance chance;
//   chance.Begin(generation, seed);          // before a draw: the call from outside that it belongs to, and where
//   std::uint64_t i = chance.Below(count);   // 0..count - 1, each as likely
//
// In an exploration the seed is that of the state at hand, so that a state leads where it led before, whoever asks
// again; in a simulation it is that of the behavior and how far it is.
#pragma once

#include <cstdint>

#include "checker/eval/action/draw_enumerator.h"
#include "checker/eval/scoped_value.h"
#include "checker/value/hash_multiplier.h"
#include "checker/value/value.h"

namespace kelpie::eval {

class Chance {
  struct Stand {
    std::uint64_t generation = 0;
    std::uint64_t seed = 0;
    std::uint64_t count = 0;  // drawn since
    std::uint64_t place = 0;
    DrawEnumerator* enumerator = nullptr;
  };

 public:
  // While it lives, what is drawn depends on `place` and the run alone: a value that is kept for the whole run.
  class Fixed {
   public:
    Fixed(Chance& chance, std::uint64_t place) : now_(chance.now_, Stand{.place = place + 1}) {}

   private:
    ScopedValue<Stand> now_;
  };
  [[nodiscard]] bool is_fixed() const { return now_.place != 0; }

  void Begin(std::uint64_t generation, std::uint64_t seed) {
    if (is_fixed()) {
      now_.seed = MixHash(seed, now_.place);
    } else if (generation != now_.generation || seed != now_.seed) {
      now_ = {.generation = generation, .seed = seed};
    }
  }
  // After Begin: the draws come from the enumerator; null: from the seed.
  void DrawFrom(DrawEnumerator* enumerator) { now_.enumerator = enumerator; }
  // Requires: count > 0. What is beyond the last whole multiple of it would make small numbers more likely.
  std::uint64_t Below(std::uint64_t count) {
    if (now_.enumerator != nullptr) return now_.enumerator->Below(count);
    const std::uint64_t beyond = UINT64_MAX - UINT64_MAX % count;
    while (true) {
      const std::uint64_t drawn = MixHash(MixHash(now_.seed, ++now_.count), kHashMultiplier);
      if (drawn < beyond) return drawn % count;
    }
  }

 private:
  Stand now_;
};

}  // namespace kelpie::eval
