#include "checker/refine/explain/ambiguous_value.h"

#include <algorithm>

#include "checker/eval/work_limit.h"

namespace kelpie::refine {

bool MayBeMisread(const observe::ObservedStep& step, const Frontier& frontier, eval::Evaluator& evaluator) {
  if (!step.guess) return false;
  if (!step.guess->other) return true;
  const observe::ObservedStep& other = *step.guess->other;
  constexpr std::uint64_t kWorkMax = 1'000'000;
  const eval::WorkLimit limit(kWorkMax);
  const eval::SuccessorRequest request{.claim = other.action ? &*other.action : nullptr};
  return std::ranges::any_of(frontier, [&](const Candidate& candidate) {
    if (observe::FirstReadMismatch(other.reads, candidate.state)) return false;
    if (!other.action && other.updates.empty()) return true;
    bool is_explained = false;
    const eval::Status error = evaluator.Successors(candidate.state, request, [&](const eval::Successor& successor) {
      is_explained = !observe::FirstUpdateMismatch(other, candidate.state, successor.state);
      return !is_explained;
    });
    // An operator that cannot take the other reading rules it out; any other error leaves it open.
    return is_explained ||
           (error && error->kind != eval::ErrorKind::kType && error->kind != eval::ErrorKind::kIncomparable);
  });
}

}  // namespace kelpie::refine
