// Partitions of the simulated network: they happen, they cut, and they can be left out one by one.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "impl/sim/network.h"

namespace kelpie::impl_test::partition_test {
namespace {

struct Ping final : env::Message {
  explicit Ping(std::int64_t at_ms) : sent_ms(at_ms) {}
  const std::int64_t sent_ms;
};

// Three nodes and the store, each of which sends to every other one in every millisecond.
struct Pings {
  using Way = std::pair<std::string, std::string>;

  explicit Pings(std::int64_t gap_ms = 300) : faults(sim::NoFaults(50)) {
    faults.partition_gap_ms = gap_ms;
    faults.partition_ms_max = 400;
  }
  void Run() {
    sim::Network network(world, faults, sim::Random(7));
    const std::vector<std::string> all = {"n1/1", "n2/1", "n3/1", env::kStoreEndpoint};
    for (const std::string& to : all) {
      network.Register(to, [this, to](const std::string& from, const env::MessagePtr& message) {
        arrived[{from, to}].emplace_back(dynamic_cast<const Ping&>(*message).sent_ms, world.now_ms());
      });
    }
    network.OnLost([this](const env::MessagePtr&) { ++lost; });
    for (std::int64_t ms = 0; ms < kLengthMs; ++ms) {
      world.Schedule(ms, [&network, &all, ms] {
        for (const std::string& from : all) {
          for (const std::string& to : all) {
            if (from != to) network.Send(from, to, std::make_shared<Ping>(ms));
          }
        }
      });
    }
    world.Schedule(kLengthMs, [&network] { network.EndPartitions(); });
    world.RunFor(kLengthMs + 5000);
  }
  // Milliseconds in which something was sent that did not arrive in time.
  [[nodiscard]] std::set<std::int64_t> CutMs(const Way& way) const {
    std::set<std::int64_t> cut_ms;
    for (std::int64_t ms = 0; ms < kLengthMs; ++ms) cut_ms.insert(ms);
    for (const auto& [sent_ms, arrived_ms] : arrived.at(way)) {
      if (arrived_ms == sent_ms + 1) cut_ms.erase(sent_ms);
    }
    return cut_ms;
  }

  static constexpr std::int64_t kLengthMs = 20'000;
  sim::FaultOptions faults;
  sim::World world;
  std::map<Way, std::vector<std::pair<std::int64_t, std::int64_t>>> arrived;  // sent, arrived
  std::uint64_t lost = 0;
};

TEST(PartitionTest, EveryWayIsCutAtTimesAndHealed) {
  Pings pings;
  pings.world.ListFaults();
  pings.Run();
  const sim::FaultCounts& counts = pings.world.faults();
  EXPECT_GT(counts.cuts, 20U);
  EXPECT_EQ(counts.cuts, pings.world.fault_list().size());
  EXPECT_EQ(counts.cut_off, pings.lost);
  std::uint64_t arrived = 0;
  std::uint64_t late = 0;
  std::size_t one_way_ms = 0;
  for (const auto& [way, messages] : pings.arrived) {
    EXPECT_TRUE(std::is_sorted(messages.begin(), messages.end())) << "what waits keeps its order";
    arrived += messages.size();
    for (const auto& [sent_ms, arrived_ms] : messages) late += arrived_ms > sent_ms + 1 ? 1 : 0;
    const std::set<std::int64_t> there = pings.CutMs(way);
    const std::set<std::int64_t> back = pings.CutMs({way.second, way.first});
    EXPECT_GT(there.size(), 1000U) << way.first << " to " << way.second;
    EXPECT_LT(there.size(), 15'000U) << way.first << " to " << way.second;
    for (const std::int64_t ms : there) one_way_ms += back.contains(ms) ? 0 : 1;
  }
  EXPECT_EQ(arrived + pings.lost, 12U * Pings::kLengthMs);
  EXPECT_GT(late, 5000U);
  EXPECT_LE(late, counts.waited_for_healing);
  EXPECT_GT(pings.lost, 5000U);
  EXPECT_GT(one_way_ms, 1000U) << "some are cut in one direction only";
}

// A failing run is made small by leaving faults out; the others stay what and when they were.
TEST(PartitionTest, EachCutCanBeLeftOut) {
  Pings all;
  all.world.ListFaults();
  all.Run();
  const std::string kept = all.world.fault_list().at(3);
  EXPECT_TRUE(kept.starts_with("cut:") && kept.ends_with(":4")) << kept;
  Pings one;
  one.world.ListFaults();
  one.world.KeepFaults({kept});
  one.Run();
  EXPECT_EQ(one.world.fault_list(), std::vector<std::string>{kept});
  std::size_t cut_ms = 0;
  for (const auto& [way, messages] : one.arrived) {
    const std::set<std::int64_t> before = all.CutMs(way);
    const std::set<std::int64_t> now = one.CutMs(way);
    EXPECT_TRUE(std::includes(before.begin(), before.end(), now.begin(), now.end()));
    cut_ms += now.size();
  }
  EXPECT_GT(cut_ms, 0U);
}

TEST(PartitionTest, WithoutThemEverythingArrives) {
  Pings pings(0);
  pings.Run();
  EXPECT_EQ(pings.world.faults(), sim::FaultCounts{});
  EXPECT_EQ(pings.arrived.at({"n1/1", "store"}).size(), static_cast<std::size_t>(Pings::kLengthMs));
}

}  // namespace
}  // namespace kelpie::impl_test::partition_test
