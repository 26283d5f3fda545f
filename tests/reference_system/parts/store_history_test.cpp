// What concurrent clients see of a store has to be explained by one order of their transactions (tests/reference_system/serial),
// whatever is lost, late, or unknown. Stores with a mistake in them show that the judge would see one.
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "impl/rocks/rocks_store.h"
#include "impl/sim/network.h"
#include "impl/store/messages.h"
#include "impl/store/sim_store.h"
#include "tests/reference_system/parts/history_client.h"
#include "tests/reference_system/parts/lossy_files.h"
#include "tests/reference_system/serial/judge.h"
#include "tests/support/temp_dir.h"

namespace kelpie::impl_test::store_history_test {
namespace {

using serial::Anomaly;
using serial::History;
using serial::Judgement;
using store::Outcome;

const std::vector<store::Key> kRanges = {HistoryClient::kRange};

void Ask(store::Store& on, HistoryClient& client) {
  const StoreRequest request = client.Next();
  if (const auto* read = std::get_if<store::ReadRequest>(&request)) return client.Take(on.Read(*read));
  if (const auto* range = std::get_if<store::RangeRequest>(&request)) return client.Take(on.ReadRange(*range));
  client.Take(on.Commit(std::get<store::Transaction>(request)));
}

void Append(History& history, const HistoryClient& client) {
  history.insert(history.end(), client.history().begin(), client.history().end());
}

std::size_t Count(const History& history, serial::Outcome outcome) {
  return static_cast<std::size_t>(
      std::count_if(history.begin(), history.end(), [outcome](const auto& one) { return one.outcome == outcome; }));
}

// Threads, and a last client that looks at what is left.
class RocksHistoryTest : public testing::Test {
 protected:
  void Run(store::Store& on, const std::string& name, int clients, int requests) {
    std::vector<HistoryClient> all;
    for (int i = 0; i < clients; ++i) {
      all.emplace_back(name + std::to_string(i), static_cast<std::uint64_t>(i) + 1, [this] { return ++place_; });
    }
    std::vector<std::thread> threads;
    for (HistoryClient& client : all) {
      threads.emplace_back([&on, &client, requests] {
        for (int i = 0; i < requests; ++i) Ask(on, client);
      });
    }
    for (std::thread& thread : threads) thread.join();
    for (const HistoryClient& client : all) Append(history_, client);
  }
  std::unique_ptr<store::RocksStore> Open(std::shared_ptr<LossyFiles> files) {
    store::OpenedStore opened =
        store::RocksStore::Open({.path = folder_.File("store"), .ranges = kRanges, .files = std::move(files)});
    return std::move(opened.store);
  }

  const test::TempDir folder_;
  std::atomic<std::uint64_t> place_ = 0;
  History history_;
};

TEST_F(RocksHistoryTest, ThreadsSeeOneOrder) {
  const auto store = Open(std::make_shared<LossyFiles>());
  ASSERT_TRUE(store);
  Run(*store, "c", 6, 400);
  const Judgement judgement = Judge(history_);
  EXPECT_EQ(judgement.anomaly, Anomaly::kNone) << judgement.text;
  EXPECT_GT(Count(history_, serial::Outcome::kFailed), 0U);
  EXPECT_GT(judgement.took_effect, 1000U);
}

// The power fails again and again under all of them. Who was waiting does not know; what others see afterwards tells.
TEST_F(RocksHistoryTest, OneOrderOutlivesPowerFailures) {
  // Of changes that follow each other one is the sync of a batch; half of the time the disk keeps the batch all the
  // same.
  constexpr Tail kTails[] = {Tail::kAll, Tail::kAll, Tail::kNothing, Tail::kHalf};
  for (std::uint64_t failure = 0; failure < 16; ++failure) {
    const auto files = std::make_shared<LossyFiles>();
    files->CrashAt(60 + failure);
    if (const auto store = Open(files)) Run(*store, "c" + std::to_string(failure) + ".", 4, 60);
    files->LoseUnsynced(kTails[failure % 4]);
  }
  const auto store = Open(nullptr);
  ASSERT_TRUE(store);
  Run(*store, "last", 1, 20);
  const Judgement judgement = Judge(history_);
  EXPECT_EQ(judgement.anomaly, Anomaly::kNone) << judgement.text;
  EXPECT_GT(judgement.explained, 0U);
  EXPECT_GT(Count(history_, serial::Outcome::kUnknown), judgement.explained);
}

// Clients beside a simulated store that loses, delays and overtakes. What they saw.
struct Simulated {
  explicit Simulated(std::uint64_t seed, const std::string& left_out = "") {
    sim::FaultOptions faults = sim::Swarm(sim::Random(seed).Split("swarm"), 100, 50);
    faults.request_loss_per_thousand = 30;
    faults.reply_loss_per_thousand = 60;
    faults.late_per_thousand = 40;
    sim::World world;
    sim::Network network(world, faults, sim::Random(seed));
    store::SimStore store(network, {}, kRanges);
    store.LeaveOut(left_out);
    std::uint64_t place = 0;
    std::deque<HistoryClient> clients;
    std::deque<std::uint64_t> exchanges;  // of each client: how many it began
    std::function<void(std::size_t)> ask = [&](std::size_t i) {
      const std::string name = "c" + std::to_string(i);
      const std::uint64_t exchange = ++exchanges[i];
      const StoreRequest request = clients[i].Next();
      std::visit(
          [&](const auto& body) {
            using Body = std::decay_t<decltype(body)>;
            network.Send(name, env::kStoreEndpoint, std::make_shared<store::MessageOf<Body>>(body));
          },
          request);
      world.Schedule(world.now_ms() + 60, [&, i, exchange] {
        if (exchanges[i] != exchange) return;
        clients[i].GiveUp();
        ask(i);
      });
    };
    const auto hear = [&](std::size_t i, const auto& body) {
      // The answer to a request that was given up is heard by nobody.
      if (body.operation.number != exchanges[i]) return;
      clients[i].Take(body);
      ask(i);
    };
    for (std::size_t i = 0; i < 4; ++i) {
      const std::string name = "c" + std::to_string(i);
      clients.emplace_back(name, 100 * seed + i, [&place] { return ++place; });
      exchanges.push_back(0);
      network.Register(name, [&, i](const std::string&, const env::MessagePtr& message) {
        if (const auto* read = dynamic_cast<const store::ReadReplyMessage*>(message.get())) return hear(i, read->body);
        if (const auto* range = dynamic_cast<const store::RangeReplyMessage*>(message.get()))
          return hear(i, range->body);
        hear(i, dynamic_cast<const store::TransactionReplyMessage&>(*message).body);
      });
      ask(i);
    }
    world.RunFor(6000);
    for (HistoryClient& client : clients) {
      client.GiveUp();  // what is under way may have landed
      Append(history, client);
    }
    judgement = Judge(history);
  }
  History history;
  Judgement judgement;
};

TEST(SimHistoryTest, WhatIsLostAndLateIsExplained) {
  std::size_t unknown = 0;
  std::size_t explained = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const Simulated run(seed);
    EXPECT_EQ(run.judgement.anomaly, Anomaly::kNone) << "seed " << seed << "\n" << run.judgement.text;
    EXPECT_GT(run.judgement.took_effect, 100U) << "seed " << seed;
    unknown += Count(run.history, serial::Outcome::kUnknown);
    explained += run.judgement.explained;
  }
  EXPECT_GT(explained, 100U);
  EXPECT_GT(unknown, explained);
}

// A mistake in each place where there can be one.
enum class Mistake {
  kNone,
  kIgnoresRow,       // one row is not compared
  kForgetsWitness,   // who writes in a range does not raise its witness
  kReadsReplica,     // that is behind by some commits
  kReadsTwice,       // rows of one read are of two moments
  kFailsAndCommits,  // says that it has failed, and has not
  kLosesCommits,     // says that it has committed, and has not
};

class Mistaken final : public store::Store {
 public:
  explicit Mistaken(Mistake mistake) : mistake_(mistake), table_({}, kRanges), old_(table_) {}

  store::TransactionReply Commit(const store::Transaction& transaction) override {
    ++commits_;
    if (commits_ % 5 == 0) old_ = table_;
    store::Transaction t = transaction;
    std::erase_if(t.compares, [this](const store::Compare& compare) {
      return (mistake_ == Mistake::kIgnoresRow && compare.key == "a") ||
             (mistake_ == Mistake::kForgetsWitness && compare.key == store::WitnessOf(HistoryClient::kRange));
    });
    if (mistake_ == Mistake::kLosesCommits && commits_ % 10 == 0) {
      store::MemoryStore lost = table_;
      return lost.Commit(t);
    }
    store::TransactionReply reply = table_.Commit(t);
    if (mistake_ == Mistake::kFailsAndCommits && commits_ % 10 == 0) reply.outcome = Outcome::kFailed;
    return reply;
  }
  store::ReadReply Read(const store::ReadRequest& request) override {
    if (mistake_ == Mistake::kReadsReplica) return old_.Read(request);
    store::ReadReply reply = table_.Read(request);
    if (mistake_ == Mistake::kReadsTwice) reply.rows.at("b") = old_.RowAt("b");
    return reply;
  }
  store::RangeReply ReadRange(const store::RangeRequest& request) override { return table_.ReadRange(request); }

 private:
  Mistake mistake_;
  store::MemoryStore table_;
  store::MemoryStore old_;
  std::uint64_t commits_ = 0;
};

// Clients take turns as the seed says.
Judgement JudgeTurns(Mistake mistake, std::uint64_t seed) {
  Mistaken store(mistake);
  std::uint64_t place = 0;
  std::deque<HistoryClient> clients;
  for (std::uint64_t i = 0; i < 4; ++i) {
    clients.emplace_back("c" + std::to_string(i), 100 * seed + i, [&place] { return ++place; });
  }
  std::mt19937_64 random(seed);
  for (int i = 0; i < 1200; ++i) Ask(store, clients[random() % clients.size()]);
  History history;
  for (const HistoryClient& client : clients) Append(history, client);
  return Judge(history);
}

TEST(MistakenStoreTest, EveryMistakeIsSeenInEveryRun) {
  const std::vector<std::pair<Mistake, std::vector<Anomaly>>> expected = {
      {Mistake::kNone, {Anomaly::kNone}},
      {Mistake::kIgnoresRow, {Anomaly::kLostUpdate}},
      {Mistake::kForgetsWitness, {Anomaly::kLostUpdate}},
      {Mistake::kReadsReplica, {Anomaly::kStaleRead}},
      {Mistake::kReadsTwice, {Anomaly::kReadSkew, Anomaly::kWriteSkew}},
      {Mistake::kFailsAndCommits, {Anomaly::kDirtyRead}},
      {Mistake::kLosesCommits, {Anomaly::kLostUpdate}},
  };
  for (const auto& [mistake, anomalies] : expected) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      const Judgement judgement = JudgeTurns(mistake, seed);
      EXPECT_NE(std::find(anomalies.begin(), anomalies.end(), judgement.anomaly), anomalies.end())
          << "mistake " << static_cast<int>(mistake) << ", seed " << seed << "\n"
          << judgement.text;
    }
  }
}

// The same of comparisons that the simulated store leaves out.
TEST(SimHistoryTest, AComparisonLessIsSeen) {
  for (const char* left_out : {"work:a", "work:range:q"}) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      EXPECT_NE(Simulated(seed, left_out).judgement.anomaly, Anomaly::kNone) << left_out << ", seed " << seed;
    }
  }
}

}  // namespace
}  // namespace kelpie::impl_test::store_history_test
