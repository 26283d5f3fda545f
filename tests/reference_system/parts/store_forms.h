// Every form of the store, for tests that hold all of them to the contract. A new form adds a row to Forms().
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "impl/etcd/etcd_store.h"
#include "impl/rocks/rocks_store.h"
#include "impl/server/posix.h"
#include "impl/sim/network.h"
#include "impl/store/messages.h"
#include "impl/store/sim_store.h"
#include "impl/torture/etcd_cluster.h"
#include "tests/support/temp_dir.h"

namespace kelpie::impl_test {

// Sends one request and lets the world run until the reply is there, or for a while.
class ByMessages final : public store::Store {
 public:
  explicit ByMessages(const sim::FaultOptions& faults = sim::NoFaults(50), store::Limits limits = {},
                      std::vector<store::Key> ranges = {})
      : network_(world_, faults, sim::Random(4)), store_(network_, limits, std::move(ranges)) {
    network_.Register("c/1", [this](const std::string&, const env::MessagePtr& message) { reply_ = message; });
  }

  store::TransactionReply Commit(const store::Transaction& transaction) override {
    const env::MessagePtr message = Ask(std::make_shared<store::TransactionMessage>(transaction));
    const auto* reply = dynamic_cast<const store::TransactionReplyMessage*>(message.get());
    return reply == nullptr ? store::TransactionReply{.operation = transaction.operation} : reply->body;
  }
  store::ReadReply Read(const store::ReadRequest& request) override {
    const env::MessagePtr message = Ask(std::make_shared<store::ReadMessage>(request));
    const auto* reply = dynamic_cast<const store::ReadReplyMessage*>(message.get());
    return reply == nullptr ? store::ReadReply{.operation = request.operation} : reply->body;
  }
  store::RangeReply ReadRange(const store::RangeRequest& request) override {
    const env::MessagePtr message = Ask(std::make_shared<store::RangeMessage>(request));
    const auto* reply = dynamic_cast<const store::RangeReplyMessage*>(message.get());
    return reply == nullptr ? store::RangeReply{.operation = request.operation} : reply->body;
  }
  // What was still on its way arrives.
  void Drain() {
    while (world_.RunNext()) {
    }
  }
  [[nodiscard]] store::SimStore& sim_store() { return store_; }

 private:
  env::MessagePtr Ask(env::MessagePtr request) {
    reply_ = nullptr;
    network_.Send("c/1", env::kStoreEndpoint, std::move(request));
    bool over = false;
    world_.Schedule(world_.now_ms() + 100, [&over] { over = true; });
    while (!over && reply_ == nullptr && world_.RunNext()) {
    }
    const env::MessagePtr reply = reply_;
    while (!over && world_.RunNext()) {
    }
    return reply;
  }

  sim::World world_;
  sim::Network network_;
  store::SimStore store_;
  env::MessagePtr reply_;
};

// A database in a folder of its own.
class InFolder final : public store::Store {
 public:
  explicit InFolder(store::Limits limits = {}, std::vector<store::Key> ranges = {}) {
    store::OpenedStore opened =
        store::RocksStore::Open({.path = folder_.File("store"), .limits = limits, .ranges = std::move(ranges)});
    EXPECT_TRUE(opened.store) << opened.error;
    store_ = std::move(opened.store);
  }

  store::TransactionReply Commit(const store::Transaction& transaction) override { return store_->Commit(transaction); }
  store::ReadReply Read(const store::ReadRequest& request) override { return store_->Read(request); }
  store::RangeReply ReadRange(const store::RangeRequest& request) override { return store_->ReadRange(request); }

 private:
  const test::TempDir folder_;  // outlives the store
  std::unique_ptr<store::RocksStore> store_;
};

// All stores of a test program share one server, and each has its own prefix.
inline std::unique_ptr<store::Store> InEtcd(store::Limits limits, std::vector<store::Key> ranges) {
  constexpr std::int64_t kHangMs = 120'000;
  static const test::TempDir folder;
  static torture::EtcdCluster cluster(folder.path(), 1);
  static int count = 0;
  cluster.StartAll();
  auto made = std::make_unique<etcd::EtcdStore>(
      etcd::EtcdOptions{cluster.Endpoints(), std::to_string(++count) + "/", kHangMs, limits, std::move(ranges)});
  const std::int64_t deadline_ms = server::NowMs() + kHangMs;
  while (!made->Attach("test") && server::NowMs() < deadline_ms) server::SleepMs(20);
  EXPECT_EQ(made->last_error(), "");
  return made;
}

struct Form {
  const char* name;
  std::function<std::unique_ptr<store::Store>(store::Limits, std::vector<store::Key> ranges)> make;
};

inline std::vector<Form> Forms() {
  return {{"memory",
           [](store::Limits limits, std::vector<store::Key> ranges) {
             return std::make_unique<store::MemoryStore>(limits, std::move(ranges));
           }},
          {"messages",
           [](store::Limits limits, std::vector<store::Key> ranges) {
             return std::make_unique<ByMessages>(sim::NoFaults(50), limits, std::move(ranges));
           }},
          {"etcd", InEtcd},
          {"rocks", [](store::Limits limits, std::vector<store::Key> ranges) {
             return std::make_unique<InFolder>(limits, std::move(ranges));
           }}};
}
inline std::string NameOf(const testing::TestParamInfo<Form>& instance) { return instance.param.name; }

}  // namespace kelpie::impl_test
