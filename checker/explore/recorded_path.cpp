#include "checker/explore/recorded_path.h"

#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "checker/value/value_order.h"

namespace kelpie::explore {

namespace {

constexpr std::size_t kMatchingStatesMax = 1'000'000;  // of one position; more is an error

// The states that match one position, each with the index of its predecessor.
using MatchingStates = std::vector<std::pair<eval::State, std::size_t>>;

std::vector<eval::State> PathTo(const std::vector<MatchingStates>& positions, std::size_t index) {
  std::vector<eval::State> states(positions.size());
  for (std::size_t i = positions.size(); i-- > 0;) std::tie(states[i], index) = positions[i][index];
  return states;
}

}  // namespace

RecordedPath FindRecordedPath(eval::Evaluator& evaluator, eval::RunningExploration& running,
                              const RecordedBehavior& recorded) {
  std::vector<MatchingStates> positions;
  MatchingStates next;
  std::set<eval::Value, eval::ValueLess> seen;  // the states of `next`
  const auto offer = [&](const eval::State& state, std::size_t parent) {
    const std::size_t index = positions.size();
    if (index >= recorded.state_count || !recorded.matches(index, state)) return true;
    if (seen.insert(eval::Value::Sequence(state)).second) next.emplace_back(state, parent);
    return next.size() <= kMatchingStatesMax;
  };
  RecordedPath path;
  std::size_t last = 0;
  path.error = evaluator.InitialStates([&](const eval::State& state) { return offer(state, 0); });
  // The behavior that Trace and TLCGet("action") show is not known before the path is.
  const auto behavior = std::exchange(running.behavior, nullptr);
  const auto action = std::exchange(running.action, nullptr);
  while (!path.error && !next.empty()) {
    if (next.size() > kMatchingStatesMax) {
      const std::string message = "more than " + std::to_string(kMatchingStatesMax) + " states match a recorded one";
      path.error = {eval::ErrorKind::kSize, message, {}, "record more of the variables", {}};
      break;
    }
    positions.push_back(std::exchange(next, {}));
    seen.clear();
    running.LookAt(positions.size());
    last = 0;
    path.is_end = false;
    for (std::size_t i = 0; i < positions.back().size() && !path.error; ++i) {
      const eval::State& state = positions.back()[i].first;
      bool has_successor = false;
      path.error = evaluator.Successors(state, {}, [&](const eval::Successor& successor) {
        has_successor = true;
        return offer(successor.state, i);
      });
      (void)offer(state, i);  // a stuttering step
      if (path.error || (!has_successor && !path.is_end)) last = i;
      path.is_end = path.is_end || !has_successor;
    }
    // An error that comes after the recorded step is not a part of this behavior.
    if (!next.empty()) path.error.reset();
  }
  running.behavior = behavior;
  running.action = action;
  path.states = PathTo(positions, last);
  return path;
}

}  // namespace kelpie::explore
