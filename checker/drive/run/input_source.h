// Decides the requests of one run: the strategies (round_chooser.h) or a recorded run (replayer.h).
#pragma once

#include <cstddef>
#include <span>
#include <utility>
#include <vector>

#include "checker/drive/strategy/input_graph.h"

namespace kelpie::drive {

struct Call {
  InputRef input;
  InputKind kind = InputKind::kEnabled;  // kEnabled: in every interleaving of its round
  std::size_t client = 0;
  std::size_t tag = 0;  // by which the source recognizes the answer
};

// One request. Without calls it ends the run.
struct Turn {
  std::vector<Call> calls;
  bool is_round = false;  // false: there is one call, which is sent as an ordinary request
};

// What a source knows when it chooses.
struct Situation {
  PositionRef position;                  // after a round, its choices are those of one of its states
  std::span<const trace::Event> answer;  // the events since the last turn, at first those of `init`
  std::vector<std::pair<std::size_t, std::vector<trace::Claim>>> replies;  // since then, by the tag of their call
  std::vector<Call> open;                                                  // calls that have not returned
  std::vector<InputRef> uncertain;  // calls with an unknown outcome, which may still take effect
  bool has_had_round = false;
};

class InputSource {
 public:
  virtual ~InputSource() = default;

  // The request `init`. Null: any.
  [[nodiscard]] virtual InputRef First() { return nullptr; }
  [[nodiscard]] virtual Turn Next(const Situation& situation) = 0;
};

}  // namespace kelpie::drive
