// One node's place in the world: its clock, and the process that runs there, if any.
//
//   Host host(world, network, "n1", Clock(faults, random), random.Split("host/n1"));
//   host.Start([&](env::Env& env, std::uint64_t incarnation) { return MakeProcess(env, incarnation); });
//   host.Pause(); host.Resume();  // inputs wait, the clock does not
//   host.Crash();                 // the process is gone with all it knew
//
// Gives each process its env::Env. Incarnations count from 1. A supervisor that takes a paused process for dead starts
// the next one beside it:
//
//   host.Pause(); host.Abandon(); host.Start(factory);
//   host.ResumeAbandoned();       // two processes of the node run
//   host.CrashAbandoned();
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "impl/env/env.h"
#include "impl/sim/clock.h"
#include "impl/sim/network.h"
#include "impl/sim/world.h"

namespace kelpie::sim {

class Host final {
 public:
  using Factory = std::function<std::unique_ptr<env::Process>(env::Env&, std::uint64_t incarnation)>;
  using Input = std::function<void(env::Process&)>;

  Host(World& world, Network& network, std::string node, Clock clock, Random random);
  ~Host();
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  // Starts the next incarnation. Requires: not alive.
  void Start(const Factory& factory);
  // Requires: alive.
  void Crash();
  // Requires: alive, not paused.
  void Pause();
  // Requires: alive and paused. Hands over what was held in its order of arrival, but for the
  // wake-up, which may come after all the rest: a process that runs again may look at its
  // timers first or at its connections first.
  void Resume();

  // Requires: alive and paused, and no abandoned process. The host is then not alive. The paused process keeps its
  // endpoint and its held inputs, but gets no further input from Post.
  void Abandon();
  // Require: an abandoned process.
  void ResumeAbandoned();
  void CrashAbandoned();
  [[nodiscard]] bool has_abandoned() const { return abandoned_ != nullptr; }

  // An input from outside the network (a client at this node). Ignored while no process runs.
  void Post(Input input);

  [[nodiscard]] const std::string& node() const { return node_; }
  [[nodiscard]] bool alive() const { return current_ != nullptr; }
  [[nodiscard]] bool paused() const;
  [[nodiscard]] std::uint64_t incarnation() const { return incarnation_; }
  [[nodiscard]] Clock& clock() { return clock_; }
  [[nodiscard]] env::Process* process() const;

 private:
  class Slot;  // one process, with its endpoint, wake-up and held inputs

  World& world_;
  Network& network_;
  std::string node_;
  Clock clock_;
  Random random_;
  std::uint64_t incarnation_ = 0;
  std::uint64_t wake_count_ = 0;  // numbers the wake-ups of all processes
  std::unique_ptr<Slot> current_;
  std::unique_ptr<Slot> abandoned_;
};

}  // namespace kelpie::sim
