// Tells the inputs of an expression from its other parts, during a walk over its nodes and the units that it calls.
//
//   InputFinder inputs(compiled);
//   InputFinder::Frame& frame = inputs.Begin(nullptr);
//   if (InputFinder::Part part; inputs.IsFree(id, frame, part) && part.is_input()) ...
//
// An input is a part that can be found without evaluation (closure/closure.h), and that reads nothing which the
// expression binds itself. The walk may take 20,000 steps.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <vector>

#include "checker/eval/context.h"

namespace kelpie::eval {

class InputFinder {
 public:
  using Tokens = std::vector<std::uint64_t>;
  static constexpr std::size_t kDepthMax = 400;  // of the walk

  // The frame of the expression, or of a unit that it calls.
  struct Frame {
    Frame* caller = nullptr;  // owns the slots below inherited_count
    SlotId inherited_count = 0;
    const Value* values = nullptr;          // an argument or LET definition that has its value here is an input
    std::map<SlotId, std::uint64_t> bound;  // the number of each slot that is set inside the expression
    std::map<NodeId, std::uint64_t> memos;  // the arguments and LET definitions that the walk has entered
  };
  struct Part {
    Tokens tokens;  // equal for equal parts
    bool reads_frame = false;
    bool reads_state = false;
    [[nodiscard]] bool is_input() const { return reads_frame || reads_state; }
  };

  explicit InputFinder(const Compiled& compiled) : compiled_(compiled) {}

  [[nodiscard]] Frame& Begin(const Value* values) { return frames_.emplace_back(Frame{.values = values}); }
  // The frame whose slots a unit inherits when it is called from `from`. Null: it inherits none.
  [[nodiscard]] Frame* OwnerOf(UnitId unit, Frame& from) const;
  [[nodiscard]] Frame& Enter(UnitId unit, Frame* owner);
  void Bind(Frame& frame, SlotId slot) { frame.bound[slot] = bound_count_++; }
  // Null: the slot is set outside the expression.
  [[nodiscard]] static const std::uint64_t* NumberOf(const Frame& frame, SlotId slot);

  // Whether the node can be found, and reads nothing that the expression binds. It adds to `part`.
  [[nodiscard]] bool IsFree(NodeId id, const Frame& frame, Part& part);
  void AddLiterals(Tokens& tokens, std::uint32_t first, std::uint32_t count) const;
  // Counts a step. False: the walk has taken too many, so no answer of IsFree can be trusted.
  [[nodiscard]] bool TakeStep();

 private:
  const Compiled& compiled_;
  std::deque<Frame> frames_;
  std::uint64_t bound_count_ = 0;
  std::size_t step_count_ = 0;
};

}  // namespace kelpie::eval
