// Messages between the nodes and the store, with everything that can happen to them.
//
//   Network network(world, faults, random.Split("network"));
//   network.Register("store", [&](const std::string& from, const MessagePtr& m) { ... });
//   network.OnLost([&](const MessagePtr& m) { ... });
//   network.Send("n1/1", "store", message);
//
// A message arrives at most once, unless it may be copied, and not while a partition is in its way. An endpoint is one
// process, not one machine: what is sent to a process that died reaches nobody, unless a later one inherits its address. The
// loss of a message is told to OnLost when it is decided; nobody inside the world may act on it but the witness.
// What happens to the n-th message from one endpoint to another depends on nothing but the seed.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "impl/env/env.h"
#include "impl/sim/faults.h"
#include "impl/sim/partitions.h"
#include "impl/sim/world.h"

namespace kelpie::sim {

class Network {
 public:
  using Handler = std::function<void(const std::string& from, const env::MessagePtr& message)>;
  using Witness = std::function<void(const env::MessagePtr& message)>;

  Network(World& world, const FaultOptions& faults, Random random);

  // Requires: the endpoint is not registered yet.
  void Register(const std::string& endpoint, Handler handler);
  // Whatever is still on its way to the endpoint will be lost on arrival.
  void Unregister(const std::string& endpoint);
  // What arrives at the address, which an earlier process had, goes to this endpoint from now on.
  void Inherit(const std::string& address, const std::string& endpoint) { heirs_[address] = endpoint; }
  // What is sent on this way from now on arrives at that time at the earliest.
  void Stall(const std::string& from, const std::string& to, std::int64_t until_ms) {
    WayOf(from, to).stalled_until_ms = until_ms;
  }
  void OnLost(Witness handler) { on_lost_ = std::move(handler); }
  // From now on messages between nodes may arrive twice, and whoever counts them is told of each that will. Those to
  // and from the store never do.
  void MayCopy(Witness on_copied) { on_copied_ = std::move(on_copied); }
  // From now on each message is replaced when it is sent, for example by what its encoding decodes to.
  void Transform(std::function<env::MessagePtr(const env::Message&)> transform) { transform_ = std::move(transform); }
  void Send(const std::string& from, const std::string& to, env::MessagePtr message);
  // Everybody reaches everybody, from now on.
  void EndPartitions() { partitions_.End(); }
  // No partitions, and no message is lost, late or copied, from now on. The store answers none with an error.
  void EndFaults();
  // The message ends here without having been looked at.
  void Lose(const env::MessagePtr& message) const;

  // For the store, which has the requests that are overtaken wait at its door.
  [[nodiscard]] World& world() { return world_; }
  [[nodiscard]] const FaultOptions& faults() const { return faults_; }
  [[nodiscard]] Random RandomOf(std::string_view name) const { return random_.Split(name); }

 private:
  struct Way {
    Random random;
    Random copies;  // of messages that come twice
    std::uint64_t messages = 0;
    std::int64_t last_arrival_ms = 0;
    std::int64_t stalled_until_ms = 0;
  };
  [[nodiscard]] Way& WayOf(const std::string& from, const std::string& to);
  void Arrive(const std::string& from, const std::string& to, const env::MessagePtr& message);
  void Deliver(const std::string& from, const std::string& to, const env::MessagePtr& message);

  World& world_;
  FaultOptions faults_;
  Random random_;
  Partitions partitions_;
  Witness on_lost_;
  Witness on_copied_;
  std::function<env::MessagePtr(const env::Message&)> transform_;
  std::map<std::string, Handler> handlers_;
  std::map<std::string, std::string> heirs_;  // by address
  std::map<std::string, std::map<std::string, Way>> ways_;  // by sender, then receiver; who is dead does not send
};

}  // namespace kelpie::sim
