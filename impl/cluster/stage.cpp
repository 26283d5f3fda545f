#include "impl/cluster/stage.h"

namespace kelpie::cluster {

Stage::Stage(std::uint64_t seed, const sim::FaultOptions& fault_options, const std::vector<std::string>& nodes)
    : random(seed),
      faults(fault_options),
      network(world, faults, random.Split("network")),
      store(network),
      driver(world, faults, random.Split("faults")) {
  for (const std::string& node : nodes) {
    hosts.emplace(node,
                  std::make_unique<sim::Host>(world, network, node, sim::Clock(faults, random.Split("clock/" + node)),
                                              random.Split("host/" + node)));
  }
}

std::int64_t Stage::NodeClock(const std::string& node) const { return hosts.at(node)->clock().At(world.now_ms()); }

void Stage::DriveHosts(const std::function<void(const std::string&)>& crashed,
                       const std::function<void(sim::Host&)>& restart,
                       const std::function<bool(env::Process&)>& has_session) {
  for (auto& [node, host] : hosts) {
    sim::ProcessHooks hooks;
    if (crashed) hooks.crashed = [crashed, name = node] { crashed(name); };
    hooks.restart = [restart, &place = *host] { restart(place); };
    if (has_session) hooks.has_session = [has_session, &place = *host] { return has_session(*place.process()); };
    driver.Drive(*host, std::move(hooks));
  }
}

void Stage::Settle(std::int64_t ms) {
  driver.Stop();
  network.EndPartitions();
  store.EndWaiting();
  world.RunFor(ms);
}

}  // namespace kelpie::cluster
