// Faults that tests plant in the reading, the merge and the windows, to show that the laws of presentation and the
// audits notice them.
#pragma once

#include <cstdint>

namespace kelpie::trace::order {

enum class PlantedFault : std::uint8_t {
  kNone,
  kDropsRecords,     // the lanes lose every fifth record of a reader
  kSwapsParts,       // the parts of a rotated log are read newest first
  kKeepsWindow,      // the merge never reads a file node by node
  kForgetsOldEdges,  // the search over orders keeps no edge beyond the last two events
};

}  // namespace kelpie::trace::order
