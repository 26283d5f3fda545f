// Three nodes in a world without faults, but for those that a test injects. Tools reply only if the test makes them.
#pragma once

#include <gtest/gtest.h>

#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "impl/cluster/stage.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/node/log_worker.h"
#include "impl/node/node.h"
#include "impl/sim/disk.h"

namespace kelpie::node_test {

using machines::CallOutcome;
using machines::CallResult;
using machines::ClientCall;

inline constexpr std::int64_t kTtlMs = 1000;

// Loses what a process sends to the store while that is down.
class StoreLink final : public env::Env {
 public:
  StoreLink(env::Env& env, const bool& is_store_down) : env_(env), is_store_down_(is_store_down) {}

  env::Moment Now() override { return env_.Now(); }
  void Send(const std::string& to, env::MessagePtr message) override {
    if (to != env::kStoreEndpoint || !is_store_down_) env_.Send(to, std::move(message));
  }
  void WakeAt(std::int64_t reading_ms) override { env_.WakeAt(reading_ms); }

 private:
  env::Env& env_;
  const bool& is_store_down_;
};

class NodeTest : public testing::Test {
 protected:
  NodeTest() {
    stage_.store.OnRead([this](const store::ReadRequest& read) { keys_read_ += read.keys.size(); });
    stage_.store.OnDecided([](const store::Transaction&) {},
                           [this](const store::Decision& decision) {
                             ++(decision.reply.outcome == store::Outcome::kOk ? commits_ : conflicts_);
                           });
  }

  void Start(const std::string& name) {
    sim::Host& host = *stage_.hosts.at(name);
    host.Start([&](env::Env& env, std::uint64_t process) {
      machines::NodeOptions options = options_;
      options.node = name;
      options.address = name + "/" + std::to_string(process);
      options.process = process;
      options.is_founder = name == "n1";
      sim::Disk& disk = disks_.try_emplace(name, sim::Random(1)).first->second;
      const auto worker = std::make_shared<node::LogWorker>(options, disk, options.cluster);
      node::NodeHooks hooks;
      hooks.disk = [this, &host, name, process, worker](const machines::DiskCommand& command) {
        stage_.world.Schedule(stage_.world.now_ms() + 1, [=, this, &host] {
          if (host.alive() && host.incarnation() == process) At(name).OnDisk(worker->Execute(command));
        });
      };
      hooks.tool = [this](const machines::ToolRequest& request) { tool_requests_.push_back(request); };
      hooks.dropped = [this](const machines::DroppedCall& dropped) { dropped_.push_back(dropped); };
      hooks.record = [this](const wire::RecordBody& record) {
        const auto* fact = std::get_if<machines::WalFact>(&record);
        submissions_ += fact != nullptr && fact->kind == machines::WalFactKind::kSubmit ? 1 : 0;
      };
      return std::make_unique<node::Node>(options, links_.emplace_back(env, is_store_down_), hooks);
    });
  }
  void StartAll() {
    for (const char* name : {"n1", "n2", "n3"}) Start(name);
    Run(3 * kTtlMs);
  }
  void Crash(const std::string& name) { stage_.hosts.at(name)->Crash(); }
  void Run(std::int64_t ms) { stage_.world.RunFor(ms); }
  node::Node& At(const std::string& name) { return static_cast<node::Node&>(*stage_.hosts.at(name)->process()); }

  CallResult Call(const std::string& name, const ClientCall& call) {
    std::optional<CallResult> result;
    At(name).Call(call, [&result](const CallResult& ended) { result = ended; });
    while (!result && stage_.world.RunNext()) {
    }
    return result.value_or(CallResult{});
  }
  std::string Reply(const std::string& name, const ClientCall& call) {
    const CallResult result = Call(name, call);
    return result.outcome == CallOutcome::kCommitted ? result.reply : ToString(result.outcome);
  }
  // Calls the counters a<first> to a<last> all at once, and returns how many calls were committed.
  int CallMany(const std::string& name, int first, int last) {
    int committed = 0;
    for (int i = first; i <= last; ++i) {
      At(name).Call({"a" + std::to_string(i), "c", 1, ""}, [&committed](const CallResult& result) {
        committed += result.outcome == CallOutcome::kCommitted ? 1 : 0;
      });
    }
    Run(options_.call_timeout_ms + 1);
    return committed;
  }

  [[nodiscard]] store::Row Row(const store::Key& key) const { return stage_.store.table().RowAt(key); }
  [[nodiscard]] std::string OwnerOf(const std::string& actor) const {
    return machines::DecodeLease(Row(machines::LeaseKey(actor))).value_or(machines::LeaseRow{}).holder;
  }
  [[nodiscard]] std::string Primary() const { return machines::DecodeElection(Row(machines::kElectionKey)).holder; }

  machines::NodeOptions options_{.cluster = "c1", .ttl_ms = kTtlMs, .tool_timeout_ms = kTtlMs};
  std::map<std::string, sim::Disk> disks_;
  std::list<StoreLink> links_;
  bool is_store_down_ = false;
  cluster::Stage stage_{1, sim::NoFaults(10), {"n1", "n2", "n3"}};
  std::vector<machines::ToolRequest> tool_requests_;
  std::vector<machines::DroppedCall> dropped_;
  std::uint64_t keys_read_ = 0;
  std::uint64_t commits_ = 0;
  std::uint64_t conflicts_ = 0;
  std::uint64_t submissions_ = 0;  // that the logs recorded
};

}  // namespace kelpie::node_test
