// The part of a frame that a node needs when it is evaluated later.
//
//   const CapturedFrame captured(in.CapturedSlots(id), f, in.frame_size());
//   captured.CopyTo(other_frame);
//
// The other slots may hold values of earlier evaluations, and a copy of them would keep those alive.
#pragma once

#include <algorithm>
#include <cstddef>
#include <span>
#include <vector>

#include "checker/program/code.h"
#include "checker/value/value.h"

namespace kelpie::eval {

class CapturedFrame {
 public:
  CapturedFrame() = default;
  // `slots` outlives this object.
  CapturedFrame(std::span<const program::SlotId> slots, const Value* frame, std::size_t size)
      : slots_(slots), size_(size) {
    values_.reserve(slots.size());
    for (const program::SlotId slot : slots) values_.push_back(frame[slot]);
  }

  [[nodiscard]] std::size_t size() const { return size_; }  // of the whole frame
  [[nodiscard]] std::span<const Value> values() const { return values_; }
  // Requires: the slot was captured.
  [[nodiscard]] const Value& at(program::SlotId slot) const {
    return values_[std::find(slots_.begin(), slots_.end(), slot) - slots_.begin()];
  }
  void CopyTo(Value* frame) const {
    for (std::size_t i = 0; i < slots_.size(); ++i) frame[slots_[i]] = values_[i];
  }

 private:
  std::span<const program::SlotId> slots_;
  std::vector<Value> values_;
  std::size_t size_ = 0;
};

}  // namespace kelpie::eval
