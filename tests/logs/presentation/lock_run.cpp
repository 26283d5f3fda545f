#include "tests/logs/presentation/lock_run.h"

#include <algorithm>
#include <utility>

namespace kelpie::test {

namespace {

std::string PickClient(Choices& choices) { return choices.Pick({"ann", "bob", "cy"}); }

LockRun::iterator PickPlace(Choices& choices, LockRun& run) {
  return run.begin() + static_cast<std::ptrdiff_t>(choices.Below(run.size()));
}

void PlantLockFault(Choices& choices, LockRun& run) {
  const auto place = PickPlace(choices, run);
  switch (choices.Below(5)) {
    case 0: run.insert(place, {choices.Pick({"Use", "Acquire"}), PickClient(choices)}); break;
    case 1: std::rotate(run.begin(), place, run.end()); break;
    case 2: {
      const auto is_handover = [](const LockStep& a, const LockStep& b) { return a.node != b.node; };
      const auto release = std::adjacent_find(place, run.end(), is_handover);
      if (release != run.end()) std::iter_swap(release, release + 1);
      break;
    }
    default: break;
  }
}

}  // namespace

LockRun MakeLockRun(Choices& choices, std::size_t padding) {
  LockRun run;
  for (std::size_t sessions = 3 + choices.Below(12); sessions > 0; --sessions) {
    const std::string client = PickClient(choices);
    run.push_back({"Acquire", client});
    run.insert(run.end(), sessions == 1 ? 1 : choices.Below(3), {"Use", client});
    run.push_back({"Release", client});
  }
  PlantLockFault(choices, run);
  for (std::size_t bursts = choices.Below(4); bursts > 0; --bursts)
    run.insert(PickPlace(choices, run), 1 + choices.Below(20), {"Beat", PickClient(choices)});
  run.insert(PickPlace(choices, run), padding, {"Beat", PickClient(choices)});
  run.insert(choices.Below(2) == 0 ? run.begin() : PickPlace(choices, run), {{"Ping", "q"}, {"Pong", "p"}});
  std::int64_t time_ms = 0;
  for (LockStep& step : run) step.time_ms = step.action == "Pong" ? time_ms - kClockErrorMs / 2 : time_ms += 1'000;
  return run;
}

bool IsCorrect(const LockRun& run) {
  std::string holder;
  for (const LockStep& step : run) {
    if (!step.is_of_lock()) continue;
    if (holder != (step.action == "Acquire" ? "" : step.node)) return false;
    holder = step.action == "Release" ? "" : step.node;
  }
  return true;
}

}  // namespace kelpie::test
