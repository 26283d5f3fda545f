#include "checker/refine/recovery/guess_limit.h"

#include "checker/value/value_order.h"

namespace kelpie::refine {

bool GuessLimit::NoteEvent(const Frontier& after) {
  constexpr std::size_t kAgeMax = 32;
  if (!after.empty() && event_count_++ == 0) {
    for (const eval::Value& value : after.front().state) first_sizes_.push_back(value.size());
  }
  // The specification's own choices may widen a frontier too, and those stay.
  guessed_width_ = std::min(guessed_width_, after.size());
  age_ = after.size() > own_width_ && after.size() == guessed_width_ ? age_ + 1 : 0;
  return age_ > 0 && age_ % kAgeMax == 0;
}

std::size_t GuessLimit::Apply(Frontier& frontier, bool is_due) {
  constexpr std::size_t kGuessesMax = 24;
  constexpr std::size_t kGrowthMin = 128;
  const std::size_t count = frontier.size();
  const auto is_dropped = [&](const Candidate& guess) {
    bool has_other_history = false;
    bool has_other_value = false;
    for (std::size_t slot = 0; slot < first_sizes_.size(); ++slot) {
      const eval::Value& first = frontier.front().state[slot];
      const bool is_history = (first.is_set() || first.is_sequence()) &&
                              first.size() >= first_sizes_[slot] + std::max(kGrowthMin, event_count_ * 3 / 4);
      (is_history ? has_other_history : has_other_value) |= !eval::Same(first, guess.state[slot]);
    }
    has_dropped_history_ |= is_due && has_other_history && !has_other_value;
    // Once the log has failed to decide between two histories, a guess about nothing else gets no time.
    return has_other_history && (is_due || (has_dropped_history_ && !has_other_value));
  };
  if (count > own_width_)
    frontier.erase(
        std::remove_if(frontier.begin() + static_cast<std::ptrdiff_t>(own_width_), frontier.end(), is_dropped),
        frontier.end());
  frontier.resize(std::min(frontier.size(), kGuessesMax * own_width_));
  guessed_width_ = frontier.size();
  return count - frontier.size();
}

}  // namespace kelpie::refine
