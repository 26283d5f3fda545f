// Recognises runs in which one node interleaves independent work, as the threads of a process do in one log.
//
//   if (HasInterleavedNodes(base, "Jobs")) ...
//
// Which step comes next on such a node, and how soon, is then the scheduler's choice. The sign of it is that the node's
// last action mostly fails to predict its next one, while the last action of a job or client predicts it far better.
#pragma once

#include <string>

#include "checker/diff/results.h"

namespace kelpie::diff {

[[nodiscard]] bool HasInterleavedNodes(const RunSet& set, const std::string& spec);
// Whether the measure relates a step to the next one of its node.
[[nodiscard]] bool IsOfNode(const MeasureKey& key);

}  // namespace kelpie::diff
