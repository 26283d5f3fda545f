// Keeps the guessed states few, because each event is checked from all of them.
//
// The evaluator follows one long history by its changes, but reads several in full. So a guess that has another history
// than the first is dropped, unless the next events rule out the first.
#pragma once

#include <algorithm>
#include <vector>

#include "checker/refine/frontier.h"

namespace kelpie::refine {

class GuessLimit {
 public:
  // Of each frontier before the first recovery.
  void NoteOwnWidth(std::size_t width) { own_width_ = std::max(own_width_, width); }
  // For each explained event. True: the guesses have had their time, and Apply is due.
  [[nodiscard]] bool NoteEvent(const Frontier& after);
  // Also after each recovery. Returns how many guesses it has dropped.
  std::size_t Apply(Frontier& frontier, bool is_due);

 private:
  std::size_t own_width_ = 1;
  std::size_t guessed_width_ = 0;
  std::size_t event_count_ = 0;
  std::size_t age_ = 0;  // the events in a row with guesses
  bool has_dropped_history_ = false;
  std::vector<std::size_t> first_sizes_;  // by variable
};

}  // namespace kelpie::refine
