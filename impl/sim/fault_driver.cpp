#include "impl/sim/fault_driver.h"

#include <algorithm>
#include <utility>

#include "impl/env/check.h"

namespace kelpie::sim {

void FaultDriver::Drive(Host& host, ProcessHooks hooks) {
  auto driven = std::make_unique<Driven>(Driven{&host, std::move(hooks), random_.Split(host.node())});
  Driven& kept = *driven;
  const bool inserted = driven_.emplace(host.node(), std::move(driven)).second;
  IMPL_CHECK(inserted, host.node() + " is driven twice");
  if (faults_.pause_gap_ms > 0) PlanPause(kept);
  if (faults_.crash_gap_ms > 0) PlanCrash(kept);
}

void FaultDriver::KillAll() {
  IMPL_CHECK(is_stopped_, "a crash would be planned twice");
  for (const auto& [node, driven] : driven_) {
    if (driven->host->alive()) Kill(*driven, driven->random.Between(1, faults_.pivot_ms));
  }
}

std::int64_t FaultDriver::DrawPauseMs(Random& random) const {
  const std::int64_t pivot = faults_.pivot_ms;
  if (random.Chance(500)) return random.Between(std::max<std::int64_t>(1, pivot * 7 / 10), pivot * 13 / 10 + 1);
  return random.Between(1, std::max<std::int64_t>(1, faults_.pause_ms_max));
}

void FaultDriver::PlanPause(Driven& driven) {
  world_.Schedule(world_.now_ms() + driven.random.Between(1, 2 * faults_.pause_gap_ms),
                  [this, &driven] { PauseNow(driven); });
}

void FaultDriver::PauseNow(Driven& driven) {
  if (is_stopped_) return;
  if (!driven.host->alive() || driven.host->paused()) {
    PlanPause(driven);
    return;
  }
  const bool happens = world_.Strikes("pause:" + driven.host->node() + ":" + std::to_string(++driven.pauses_drawn));
  if (happens) {
    ++world_.faults().pauses;
    driven.host->Pause();
  }
  const std::uint64_t pause = ++driven.pause_count;
  if (happens && GetsSuccessor(driven)) {
    // The pivot is the TTL, so the session has lapsed by then.
    world_.Schedule(world_.now_ms() + faults_.pivot_ms + 1 + DrawPauseMs(driven.random), [this, &driven, pause] {
      if (pause == driven.pause_count) StartSuccessor(driven);
      PlanPause(driven);
    });
    return;
  }
  world_.Schedule(world_.now_ms() + DrawPauseMs(driven.random), [this, &driven, pause] {
    if (pause == driven.pause_count && driven.host->alive() && driven.host->paused()) driven.host->Resume();
    PlanPause(driven);
  });
}

bool FaultDriver::GetsSuccessor(Driven& driven) {
  if (faults_.successor_per_thousand == 0 || !driven.hooks.has_session) return false;
  const std::string name = "successor:" + driven.host->node() + ":" + std::to_string(driven.pauses_drawn);
  return random_.Split(name).Chance(faults_.successor_per_thousand) && !driven.host->has_abandoned() &&
         driven.hooks.has_session() && world_.Strikes(name);
}

void FaultDriver::StartSuccessor(Driven& driven) {
  ++world_.faults().successors;
  if (driven.hooks.crashed) driven.hooks.crashed();
  driven.host->Abandon();
  driven.hooks.restart();
  ResumeBesideSuccessor(driven);
}

// The old process runs again once a later one has the session, and long enough for several renewals.
void FaultDriver::ResumeBesideSuccessor(Driven& driven) {
  if (!driven.host->alive() || !driven.hooks.has_session()) {
    world_.Schedule(world_.now_ms() + faults_.pivot_ms / 4 + 1, [this, &driven] { ResumeBesideSuccessor(driven); });
    return;
  }
  driven.host->ResumeAbandoned();
  world_.Schedule(world_.now_ms() + 3 * faults_.pivot_ms, [&driven] { driven.host->CrashAbandoned(); });
}

void FaultDriver::PlanCrash(Driven& driven) {
  const std::int64_t due_ms = world_.now_ms() + driven.random.Between(1, 2 * faults_.crash_gap_ms);
  const bool waits = driven.hooks.is_at_work && driven.random.Chance(800);
  driven.crash_until_ms = waits ? due_ms + faults_.pivot_ms / 2 : due_ms;
  world_.Schedule(due_ms, [this, &driven] { CrashNow(driven); });
}

void FaultDriver::CrashNow(Driven& driven) {
  if (is_stopped_) return;
  if (world_.now_ms() < driven.crash_until_ms && !driven.hooks.is_at_work()) {
    constexpr std::int64_t kLookMs = 3;
    world_.Schedule(world_.now_ms() + kLookMs, [this, &driven] { CrashNow(driven); });
    return;
  }
  Kill(driven, driven.random.Between(1, std::max<std::int64_t>(1, faults_.down_ms_max)));
}

// The answers to the killed process then reach the next one.
void FaultDriver::CrashAgain(Driven& driven, std::int64_t until_ms) {
  if (is_stopped_) return;
  if (driven.hooks.awaits_peer()) return Kill(driven, 1);
  if (world_.now_ms() >= until_ms) return PlanCrash(driven);
  world_.Schedule(world_.now_ms() + 1, [this, &driven, until_ms] { CrashAgain(driven, until_ms); });
}

void FaultDriver::Kill(Driven& driven, std::int64_t down_ms) {
  if (!world_.Strikes("crash:" + driven.host->node() + ":" + std::to_string(++driven.crashes_drawn))) {
    world_.Schedule(world_.now_ms() + down_ms, [this, &driven] { PlanCrash(driven); });
    return;
  }
  ++world_.faults().crashes;
  ++driven.pause_count;
  // The kill is told first: what the dead process leaves behind is lost because of it.
  if (driven.hooks.crashed) driven.hooks.crashed();
  driven.host->Crash();
  world_.Schedule(world_.now_ms() + down_ms, [this, &driven] {
    ++world_.faults().restarts;
    driven.hooks.restart();
    const bool crashes_again = driven.hooks.awaits_peer && driven.random.Chance(500);
    crashes_again ? CrashAgain(driven, world_.now_ms() + faults_.pivot_ms / 2) : PlanCrash(driven);
  });
}

}  // namespace kelpie::sim
