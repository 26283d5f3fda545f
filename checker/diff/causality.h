// Derives the causal order of steps from that of events, most of which may be no steps of the specification.
//
//   Causality::Past past = causality.PastOf(event);      // the latest steps that happen before the event
//   causality.Note(event, is_step ? Causality::Past{number} : past, number);
//
// Events come in canonical order. The past of an event is kept for `horizon` steps; steps that are older are forgotten.
// Cost: O(causes x kPastMax) an event.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "trace/value/event.h"

namespace kelpie::diff {

class Causality {
 public:
  // Numbers of steps, sorted. Every step before the event is one of them, or happens before one of them.
  using Past = std::vector<std::uint64_t>;
  static constexpr std::size_t kPastMax = 64;  // beyond it, the oldest steps of a past are forgotten

  explicit Causality(std::uint64_t horizon) : horizon_(horizon) {}

  [[nodiscard]] Past PastOf(const trace::Event& event) const;
  // `past`: what happens before everything that follows the event, including the event if it is a step.
  void Note(const trace::Event& event, const Past& past, std::uint64_t step_count);
  // Adds `more` to `past`.
  static void Join(const Past& more, Past& past);

 private:
  using Position = std::pair<std::uint64_t, std::uint64_t>;  // incarnation, seq
  struct Entry {
    Position position;
    Past past;
  };

  void JoinPastAt(const std::string& node, Position position, Past& past) const;
  [[nodiscard]] bool IsOld(const Past& past, std::uint64_t step_count) const {
    return past.empty() || past.back() + horizon_ < step_count;
  }

  std::uint64_t horizon_;
  std::unordered_map<std::string, std::deque<Entry>> nodes_;  // an entry wherever the node's past changed
  std::unordered_map<std::string, Past> objects_;             // of the event that named the last version
  std::size_t objects_max_ = 1024;                            // old ones are dropped when it is reached
};

}  // namespace kelpie::diff
