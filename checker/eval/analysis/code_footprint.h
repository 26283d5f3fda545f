// What evaluating a piece of code may read, at worst, and whether it does anything else.
//
//   const CodeFootprint footprint(code, node);
//   if (footprint.is_clean() && footprint.variables().empty()) ...     // one value, whatever the state is
//
// Cost: O(nodes below), each once.
#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <set>
#include <vector>

#include "checker/program/code.h"

namespace kelpie::eval {

using program::Code;
using program::NodeId;
using program::SlotId;

class CodeFootprint {
 public:
  explicit CodeFootprint(const Code& code) : code_(code) {}
  CodeFootprint(const Code& code, NodeId id) : code_(code) { Add(id); }

  void Add(NodeId id) { Walk(id, kWholeFrame); }
  // No effects, no called code that sees the frame around it.
  [[nodiscard]] bool is_clean() const { return is_pure_ && !shares_frame_; }
  [[nodiscard]] bool is_pure() const { return is_pure_; }  // the same, but it may call a LET RECURSIVE
  [[nodiscard]] const std::set<std::uint32_t>& variables() const { return variables_; }
  [[nodiscard]] bool is_step() const { return is_step_; }
  // Those that are bound around it.
  [[nodiscard]] std::vector<SlotId> FreeLocals() const {
    std::vector<SlotId> free;
    std::ranges::set_difference(locals_, bound_, std::back_inserter(free));
    return free;
  }
  // Bound neither inside nor in `bound`.
  [[nodiscard]] bool ReadsOtherLocals(const std::set<SlotId>& bound) const {
    return !std::ranges::includes(bound, FreeLocals());
  }

 private:
  static constexpr SlotId kWholeFrame = UINT32_MAX;
  void Walk(NodeId id, SlotId shared_count);  // so many slots of its frame are those of the outermost frame

  const Code& code_;
  bool is_pure_ = true;
  bool is_step_ = false;
  bool shares_frame_ = false;
  std::set<std::pair<NodeId, SlotId>> seen_;
  std::set<std::uint32_t> variables_;
  std::set<SlotId> locals_;
  std::set<SlotId> bound_;
};

}  // namespace kelpie::eval
