// What clusters of nodes around a store have in common: one world, its network and faults, the store, and a host for
// each node.
//
//   Stage stage(options.seed, faults, {"n1", "n2"});
//   stage.hosts.at("n1")->Start(...);
//   stage.world.RunSteps(3000);
//
// Its parts are there for the cluster to connect. Threads: one.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "impl/sim/fault_driver.h"
#include "impl/sim/host.h"
#include "impl/store/sim_store.h"

namespace kelpie::cluster {

struct Stage {
  Stage(std::uint64_t seed, const sim::FaultOptions& fault_options, const std::vector<std::string>& nodes);

  // A node's clock at this moment of true time.
  [[nodiscard]] std::int64_t NodeClock(const std::string& node) const;
  // An input from outside the network; ignored while no process runs there.
  void Post(const std::string& node, sim::Host::Input input) { hosts.at(node)->Post(std::move(input)); }
  // From now on every process is paused, killed and restarted as the fault options say. `crashed' may be empty. So may
  // `has_session' (sim::ProcessHooks).
  void DriveHosts(const std::function<void(const std::string& node)>& crashed,
                  const std::function<void(sim::Host& host)>& restart,
                  const std::function<bool(env::Process& process)>& has_session = {});
  // No more faults of processes and partitions, and the world goes on for so long.
  void Settle(std::int64_t ms);

  sim::Random random;
  sim::FaultOptions faults;
  sim::World world;
  sim::Network network;
  store::SimStore store;
  sim::FaultDriver driver;
  std::map<std::string, std::unique_ptr<sim::Host>> hosts;
};

}  // namespace kelpie::cluster
