#include "checker/refine/replay.h"

#include <optional>
#include <vector>

namespace kelpie::refine {

void ReplayStep(eval::Evaluator& evaluator, Inversion& inversion, const eval::ClaimedAction* claim,
                const eval::State& before, const eval::State& after, const eval::Evaluator::SuccessorVisitor& visit) {
  std::optional<eval::ClaimedAction> completed;
  if (claim != nullptr && claim->paths != nullptr) {
    std::vector<observe::Fact> updates;
    for (std::uint32_t slot = 0; slot < after.size(); ++slot) {
      updates.push_back({{slot, {}}, trace::UpdateOp::kSet, observe::Pattern::Exact(after[slot])});
    }
    completed = inversion.Complete(*claim, before, updates);
  }
  const std::vector<std::optional<eval::Value>> pinned(after.begin(), after.end());
  eval::Status skipped;
  if (completed) claim = &*completed;
  (void)evaluator.Successors(before, {.claim = claim, .pinned = &pinned, .passed_over = &skipped}, visit);
}

}  // namespace kelpie::refine
