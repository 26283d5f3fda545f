// Frees a list of shared nodes in a loop. Their destructors alone would need a stack frame for each node.
//
//   Step::~Step() { ReleaseChain(earlier); }
#pragma once

#include <memory>
#include <utility>

namespace kelpie::base {

// Each node has the member `earlier`. The loop ends at the first node that has another owner.
template <typename Node>
void ReleaseChain(std::shared_ptr<Node>& last) {
  while (last && last.use_count() == 1) last = std::exchange(last->earlier, nullptr);
}

}  // namespace kelpie::base
