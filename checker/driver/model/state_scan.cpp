#include "checker/driver/model/state_scan.h"

#include "checker/explore/store/state_store.h"

namespace kelpie::driver {

bool StateScan::Any(const std::function<bool(const eval::State&, bool)>& test) {
  eval::State state;
  // Many conditions hold only early or only late, so the states are taken from both ends in turn.
  for (std::uint32_t i = 0; i < store_.size(); ++i) {
    const std::uint32_t index = i % 2 == 0 ? i / 2 : static_cast<std::uint32_t>(store_.size() - 1 - i / 2);
    store_.Load(index, state);
    ++visited_count_;
    if (monitor_ != nullptr && monitor_->is_due())
      (void)monitor_->Report({.distinct_count = store_.size(), .audited_count = visited_count_});
    if (test(state, store_.level(index) == 1)) return true;
  }
  return false;
}

std::optional<std::vector<eval::State>> ListSuccessors(eval::Evaluator& evaluator, const eval::State& state,
                                                       const eval::ClaimedAction* claim) {
  std::vector<eval::State> successors;
  const auto keep = [&](const eval::Successor& next) {
    successors.push_back(next.state);
    return true;
  };
  if (evaluator.Successors(state, {.claim = claim}, keep)) return std::nullopt;
  return successors;
}

}  // namespace kelpie::driver
