// What a part of compiled code reads, told by its text: places of variables, names that are bound around it, and the
// elements of a set that matter to it.
//
//   Increment::Place place;
//   const NodeId root = RootOf(code, node, bound, place);      // of v[x].f: v, and the steps x and "f"
//
// `bound` are the slots of the names by which a formula is looked at again (increment.h). Cost: O(nodes below).
#pragma once

#include <optional>
#include <vector>

#include "checker/eval/analysis/increment.h"

namespace kelpie::eval {

// Or may, for all that can be told.
[[nodiscard]] bool ReadsVariables(const program::Code& code, program::NodeId id);

// What a node reads of the frame and is not set below it; a slot that EXCEPT sets for @ counts, too.
[[nodiscard]] std::vector<program::SlotId> FreeSlots(const program::Code& code, program::NodeId id);

// Behind operators that are put in place and remember nothing.
[[nodiscard]] program::NodeId BehindOperators(const program::Code& code, program::NodeId id);

// The expression that an argument, a definition or a constant expression stands for.
[[nodiscard]] program::NodeId BehindNames(const program::Code& code, program::NodeId id);

// What is applied in v[x].f[y], a variable or whatever else, and the first Increment::kPlaceMax steps from there.
[[nodiscard]] program::NodeId RootOf(const program::Code& code, program::NodeId id,
                                     const std::vector<program::SlotId>& bound, Increment::Place& place);

// Is each step of a place that RootOf found for this node a bound name or a literal, and none left out?
[[nodiscard]] bool IsWholeWay(const program::Code& code, program::NodeId id, const Increment::Place& place);

// Of {m \in S : P}, \E m \in S : P and \A m \in S : P => Q, where P begins with conjuncts about m alone, some of which
// say what a bound name is: m.to = n. At most `key_count_max` of those. Nothing: it is another node, or none does.
[[nodiscard]] std::optional<Increment::Selection> FindSelection(const program::Code& code, const program::Node& node,
                                                                const std::vector<program::SlotId>& bound,
                                                                std::size_t key_count_max);

}  // namespace kelpie::eval
