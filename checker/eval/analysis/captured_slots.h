// The slots of the frame that a node needs when it is evaluated later, in another frame.
//
// Cost: O(nodes below, those of called units included).
#pragma once

#include <vector>

#include "checker/program/code.h"

namespace kelpie::eval {

// The bound variables, arguments and LET definitions that the node may read and does not set itself, in ascending
// order.
[[nodiscard]] std::vector<program::SlotId> FindCapturedSlots(const program::Code& code, program::NodeId id);

// The slots in which the node may find a memoized value.
[[nodiscard]] std::vector<program::SlotId> FindMemoSlots(const program::Code& code, program::NodeId id);

// The slots that a node sets before its children read them.
[[nodiscard]] std::vector<program::SlotId> SlotsBoundBy(const program::Code& code, const program::Node& node);

}  // namespace kelpie::eval
