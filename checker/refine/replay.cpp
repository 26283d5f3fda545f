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
  eval::SuccessorRequest request;
  request.claim = completed ? &*completed : claim;
  request.pinned = &pinned;
  request.passed_over = &skipped;
  (void)evaluator.Successors(before, request, visit);
}

}  // namespace kelpie::refine
