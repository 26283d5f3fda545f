// Pauses, kills and restarts processes, as the fault options say.
//
//   FaultDriver driver(world, faults, random.Split("faults"));
//   driver.Drive(host, {.crashed = .., .restart = ..});
//
// The driver is the supervisor of docs/instrumenting.md, R6: it alone knows of a kill, and tells it
// through the hooks. Requires: hosts and driver live as long as the world runs.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "impl/sim/host.h"

namespace kelpie::sim {

struct ProcessHooks {
  std::function<void()> crashed;  // the kill; called before the process is taken down
  std::function<void()> restart;  // starts the next incarnation on the host
  // May be empty. Most kills wait a while for a moment in which something is cut short.
  std::function<bool()> is_at_work = {};
  // May be empty; then no process gets a successor while it lives. True: the host's process has opened its session.
  std::function<bool()> has_session = {};
  // May be empty. Half of the restarted processes are killed again when this is first true, and are restarted at once.
  std::function<bool()> awaits_peer = {};
};

class FaultDriver {
 public:
  FaultDriver(World& world, const FaultOptions& faults, Random random)
      : world_(world), faults_(faults), random_(random) {}

  void Drive(Host& host, ProcessHooks hooks);
  // No further pauses and crashes; what is down or paused comes back in its time.
  void Stop() { is_stopped_ = true; }
  // Crashes each process once more, and restarts it. Requires: Stop was called.
  void KillAll();

 private:
  struct Driven {
    Host* host;
    ProcessHooks hooks;
    Random random;
    std::uint64_t pause_count = 0;  // a crash or a later pause makes an earlier resume void
    std::uint64_t pauses_drawn = 0;
    std::uint64_t crashes_drawn = 0;
    std::int64_t crash_until_ms = 0;  // the latest moment for the kill that is due
  };
  void PlanPause(Driven& driven);
  void PlanCrash(Driven& driven);
  void PauseNow(Driven& driven);
  void CrashNow(Driven& driven);
  void CrashAgain(Driven& driven, std::int64_t until_ms);
  void Kill(Driven& driven, std::int64_t down_ms);
  [[nodiscard]] bool GetsSuccessor(Driven& driven);
  void StartSuccessor(Driven& driven);
  void ResumeBesideSuccessor(Driven& driven);
  [[nodiscard]] std::int64_t DrawPauseMs(Random& random) const;

  World& world_;
  FaultOptions faults_;
  Random random_;
  std::map<std::string, std::unique_ptr<Driven>> driven_;
  bool is_stopped_ = false;
};

}  // namespace kelpie::sim
