// What an actor remembers of its clients: no call is lost in silence or executed twice, and the store stays bounded.
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "impl/machines/node/node_rows.h"
#include "tests/reference_system/node/node_fixture.h"

namespace kelpie::node_test {
namespace {

class ResultsTest : public NodeTest {
 protected:
  // The call is in the log of n2, which dies before it can submit it.
  void AcceptAndCrash(ClientCall call) {
    call.is_logged = true;
    Crash("n1");  // the owner
    ASSERT_EQ(Reply("n2", call), "accepted");
    Crash("n2");
    Start("n1");
  }
  void Replay() {
    Start("n2");
    Run(3 * kTtlMs);
    EXPECT_EQ(At("n2").undecided_in_log(), 0U);
  }
  void Add(const std::string& client, std::uint64_t sequence) {
    ASSERT_EQ(Call("n1", {"a1", client, sequence, ""}).outcome, CallOutcome::kCommitted) << client << " " << sequence;
  }
  void AddByNewClients(int count) {
    for (int i = 0; i < count; ++i) Add("t@" + std::to_string(++clock_), 1);
  }
  std::string Count() { return Reply("n1", {.actor = "a1", .message = "get"}); }
  std::size_t StoredBytes() {
    std::size_t size_bytes = 0;
    for (const auto& [key, row] : stage_.store.table().rows()) size_bytes += key.size() + row.value.value_or("").size();
    return size_bytes;
  }

  std::uint64_t clock_ = 1'000'000;
};

TEST(StreamRowTest, DecidesWhatASetOfExecutedCallsWould) {
  sim::Random random(1);
  for (int run = 0; run < 200; ++run) {
    machines::ResultsRow row;
    std::set<std::uint64_t> executed;
    for (int step = 0; step < 40; ++step) {
      const std::uint64_t sequence = 1 + random.Below(50);
      if (row.clients["c"].IsDecided(sequence)) continue;
      ASSERT_TRUE(executed.insert(sequence).second);
      row.clients["c"].Add(sequence, {"digest", std::to_string(sequence)}, 3);
      row.Trim({"c"}, 3);
      row = machines::DecodeResults({.value = Encode(row)}, "c");
      const machines::StreamRow& stream = row.clients.at("c");
      ASSERT_NE(stream.Find(sequence), nullptr);
      EXPECT_EQ(stream.Find(sequence)->reply, std::to_string(sequence));
      EXPECT_LE(stream.gaps.size(), machines::GapsMax(3));
      for (std::uint64_t other = 1; other <= 50; ++other) {
        ASSERT_EQ(stream.IsDecided(other), other <= stream.floor || executed.contains(other)) << other;
      }
    }
  }
}

TEST(StreamRowTest, ASharedRowOfLargeRepliesStaysWithinTheLimitsOfTheStore) {
  machines::ResultsRow row;
  for (std::uint64_t call = 0; call < 200; ++call) {
    const std::string client = "c@" + std::to_string(1 + call / 20);
    row.clients[client].Add(1 + call % 20, {"digest", std::string(std::size_t{16} * 1024, 'x')}, 16);
    row.Trim({client}, 16);
    ASSERT_TRUE(row.clients.contains(client));
    ASSERT_LE(Encode(row).size(), 288U * 1024);
  }
  EXPECT_TRUE(row.HasForgotten("c@9"));
}

TEST_F(ResultsTest, AnAcceptedCallIsExecutedHoweverManyOvertakeIt) {
  StartAll();
  Add("other", 1);
  AcceptAndCrash({"a1", "shop", 1, ""});
  for (std::uint64_t sequence = 2; sequence <= 400; ++sequence) Add("shop", sequence);
  ASSERT_EQ(Count(), "400");
  Replay();
  EXPECT_EQ(Reply("n3", {"a1", "shop", 1, ""}), "401");
  EXPECT_EQ(Count(), "401");
  EXPECT_TRUE(dropped_.empty());
}

TEST_F(ResultsTest, ACallBelowTooManyGapsIsReportedOnce) {
  options_.window = 3;
  StartAll();
  Add("other", 1);
  AcceptAndCrash({"a1", "shop", 1, ""});
  for (std::uint64_t call = 1; call <= 13; ++call) Add("shop", 2 * call);
  Replay();
  EXPECT_EQ(Count(), "14");
  ASSERT_EQ(dropped_.size(), 1U);
  EXPECT_EQ(dropped_[0].call.sequence, 1U);
  EXPECT_EQ(Reply("n3", {"a1", "shop", 3, ""}), "15");
  Run(6 * kTtlMs);
  Crash("n2");
  Replay();
  EXPECT_EQ(dropped_.size(), 1U);
}

TEST_F(ResultsTest, ACallWhoseIdAnotherMessageTookIsReported) {
  StartAll();
  Add("other", 1);
  AcceptAndCrash({"a1", "shop", 1, "add"});
  Add("shop", 1);
  Replay();
  ASSERT_EQ(dropped_.size(), 1U);
  EXPECT_EQ(dropped_[0].outcome, CallOutcome::kMismatch);
}

TEST_F(ResultsTest, AReplayOfExecutedCallsReportsNothing) {
  StartAll();
  for (std::uint64_t sequence = 1; sequence <= 40; ++sequence) {
    ASSERT_EQ(Reply("n2", {"a1", "shop", sequence, "", true}), "accepted");
  }
  Run(2 * kTtlMs);
  ASSERT_EQ(Count(), "40");
  Crash("n2");
  Replay();
  EXPECT_EQ(Count(), "40");
  EXPECT_TRUE(dropped_.empty());
}

TEST_F(ResultsTest, ResultsOfTheFirstFormatStayDecided) {
  (void)stage_.store.table().Commit(
      {{"old", 1, 1}, "", {}, {{"window/a1/shop", "1 1:41:520:146959810393466560372:ok"}}});
  StartAll();
  EXPECT_EQ(Reply("n1", {"a1", "shop", 6, ""}), "1");
  EXPECT_EQ(Reply("n1", {"a1", "shop", 5, ""}), "ok");
  const CallResult old = Call("n1", {"a1", "shop", 3, ""});
  EXPECT_TRUE(old.outcome == CallOutcome::kExpired && !old.was_executed);
}

TEST_F(ResultsTest, ForgottenClientsFreeTheirSpaceAndAreNotExecutedAgain) {
  options_.window = 2;
  StartAll();
  Add("lasting", 1);
  Add("first@1", 1);
  AcceptAndCrash({"a1", "waiting@2", 1, ""});
  AddByNewClients(1000);
  const std::size_t rows = stage_.store.table().rows().size();
  const std::size_t size_bytes = StoredBytes();
  AddByNewClients(1000);
  EXPECT_EQ(stage_.store.table().rows().size(), rows);
  EXPECT_LE(StoredBytes(), size_bytes + size_bytes / 50);
  EXPECT_EQ(Reply("n3", {"a1", "first@1", 1, ""}), "expired");
  EXPECT_EQ(Reply("n3", {"a1", "t@" + std::to_string(clock_), 1, ""}), "2002");
  EXPECT_EQ(Reply("n3", {"a1", "lasting", 1, ""}), "1");
  Replay();
  EXPECT_EQ(Count(), "2002");
  ASSERT_EQ(dropped_.size(), 1U);
  EXPECT_EQ(dropped_[0].call.client, "waiting@2");
}

TEST_F(ResultsTest, ABacklogOfTemporaryClientsDoesNotExpireItself) {
  StartAll();
  Add("other", 1);
  Crash("n1");
  for (int i = 0; i < 3000; ++i) {
    At("n2").Call({"a1", "t" + std::to_string(i % 7) + "@" + std::to_string(++clock_), 1, "", true},
                  [](const auto&) {});
  }
  Run(30 * kTtlMs);
  EXPECT_EQ(Reply("n3", {.actor = "a1", .message = "get"}), "3001");
  EXPECT_TRUE(dropped_.empty());
}

TEST_F(ResultsTest, AReadOfAnUnknownActorStoresNothing) {
  StartAll();
  const std::size_t rows = stage_.store.table().rows().size();
  EXPECT_EQ(Reply("n2", {.actor = "a1", .message = "get"}), "0");
  EXPECT_EQ(Reply("n3", {.actor = "a2", .message = "ping"}), "pong");
  EXPECT_EQ(Reply("n1", {"account:x", "c", 1, "balance", true}), "ok entry=0 balance=0");
  Run(kTtlMs);
  EXPECT_EQ(stage_.store.table().rows().size(), rows);
  EXPECT_EQ(Reply("n3", {.actor = "a2", .message = "ping", .places_actor = true}), "pong");
  EXPECT_EQ(OwnerOf("a2"), "n3");
}

TEST_F(ResultsTest, AReadOfAnUnknownActorDoesNotUseRowsThatAreOlderThanIt) {
  StartAll();
  bool is_read = false;
  stage_.store.OnRead([&is_read](const store::ReadRequest& read) { is_read |= read.operation.client == "n2.actors"; });
  At("n2").Call({.actor = "a1", .message = "get"}, [](const CallResult&) {});
  while (!is_read) stage_.world.RunNext();
  (void)stage_.store.table().Commit(
      {{"other", 1, 1}, "", {}, {{machines::DataKey("a1"), Encode(machines::DataRow{"7"})}}});
  EXPECT_EQ(Reply("n2", {.actor = "a1", .message = "get"}), "7");
}

}  // namespace
}  // namespace kelpie::node_test
