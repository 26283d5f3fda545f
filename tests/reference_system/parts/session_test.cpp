// What all machines that keep a session have in common: a process never takes the session back from its successor, and
// a node waits for a peer as long as the peer's TTL requires. The machines run against one table, without a network.
#include <gtest/gtest.h>

#include <deque>
#include <string>

#include "impl/machines/agent/agent_host.h"
#include "impl/machines/lease/lease_machine.h"
#include "impl/machines/lease/lease_rows.h"
#include "impl/machines/membership/member_machine.h"
#include "impl/machines/migration/migration_rows.h"
#include "impl/machines/migration/process_keeper.h"
#include "impl/machines/registry/seat_keeper.h"
#include "impl/store/store.h"
#include "tests/support/mentions.h"

namespace kelpie::impl_test::session_test {
namespace {

// Requests take effect at once. Replies wait until they are delivered, so a process that is not run is paused.
template <typename Machine, typename Wake>
class Process {
 public:
  template <typename Options>
  Process(store::MemoryStore& table, const Options& options) : table_(table), machine_(options) {}

  template <typename Input>
  void Give(std::int64_t now_ms, const Input& input) {
    const auto outputs = machine_.Step({now_ms, 0}, input);
    wake_ms_ = outputs.wake_at_ms;
    for (const store::Transaction& transaction : outputs.transactions) {
      const store::TransactionReply reply = table_.Commit(transaction);
      commit_count_ += reply.outcome == store::Outcome::kOk ? 1 : 0;
      replies_.emplace_back(reply);
    }
    for (const store::ReadRequest& read : outputs.reads) reads_.push_back(read);
  }
  // False: nothing was waiting. A read sees the table as it is now.
  bool Deliver(std::int64_t now_ms) {
    if (!replies_.empty()) {
      const store::TransactionReply reply = replies_.front();
      replies_.pop_front();
      Give(now_ms, reply);
      return true;
    }
    if (reads_.empty()) return false;
    const store::ReadReply reply = table_.Read(reads_.front());
    reads_.pop_front();
    Give(now_ms, reply);
    return true;
  }
  void RunAt(std::int64_t now_ms) {
    if (now_ms >= wake_ms_) Give(now_ms, Wake{});
    while (Deliver(now_ms)) {
    }
  }

  [[nodiscard]] const Machine& machine() const { return machine_; }
  [[nodiscard]] std::size_t commit_count() const { return commit_count_; }

 private:
  store::MemoryStore& table_;
  Machine machine_;
  std::deque<store::TransactionReply> replies_;
  std::deque<store::ReadRequest> reads_;
  std::int64_t wake_ms_ = 0;
  std::size_t commit_count_ = 0;
};

using LeaseProcess = Process<machines::LeaseMachine, machines::WakeInput>;
using MemberProcess = Process<machines::MemberMachine, machines::MemberLookInput>;
using SeatProcess = Process<machines::SeatKeeper, machines::TimerInput>;
using MigrationProcess = Process<machines::ProcessKeeper, machines::LookInput>;
using AgentProcess = Process<machines::AgentHost, machines::AgentLookInput>;

template <typename... Processes>
void RunAll(std::int64_t from_ms, std::int64_t until_ms, Processes&... processes) {
  for (std::int64_t now_ms = from_ms; now_ms < until_ms; now_ms += 5) (processes.RunAt(now_ms), ...);
}

template <typename Options>
Options OptionsOf(const std::string& node, std::uint64_t process, Options options = {}) {
  options.node = node;
  options.process = process;
  options.address = node + "/" + std::to_string(process);
  return options;
}

machines::MembershipOptions MemberOptions(const std::string& node, std::uint64_t process, std::int64_t ttl_ms = 1000) {
  auto options = OptionsOf(node, process, machines::MembershipOptionsFor(ttl_ms, 50));
  options.nodes = {"n1", "n2"};
  options.cluster = "c1";
  options.is_founder = node == "n1";
  options.is_wanted = true;
  return options;
}

machines::RegistryOptions SeatOptions(const std::string& node, std::uint64_t process, std::int64_t ttl_ms = 400) {
  auto options = OptionsOf<machines::RegistryOptions>(node, process);
  options.nodes = {"n1", "n2"};
  options.ttl_ms = ttl_ms;
  return options;
}

machines::AgentOptions AgentOptionsOf(std::uint64_t process) {
  auto options = OptionsOf<machines::AgentOptions>("n1", process);
  options.agents = {"a1"};
  return options;
}

// The old process runs alone and is paused, its successor runs alone, and from 5000 ms on both run.
template <typename SomeProcess>
void ExpectToStopBesideSuccessor(SomeProcess& old, SomeProcess& successor) {
  RunAll(0, 1000, old);
  const std::size_t commit_count = old.commit_count();
  ASSERT_GT(commit_count, 0U);
  RunAll(3000, 5000, successor);
  RunAll(5000, 10'000, old, successor);
  EXPECT_EQ(old.commit_count(), commit_count);
}

// The old process is paused between the reply to its opening and the read that confirms it.
template <typename SomeProcess, typename Open>
void ExpectNotToOpenTwice(const store::MemoryStore& table, SomeProcess& old, SomeProcess& successor, const Open& open) {
  old.Give(0, open);
  old.Deliver(0);
  old.Deliver(0);
  ASSERT_EQ(old.commit_count(), 1U);
  successor.Give(10, open);
  RunAll(10, 20, successor);
  RunAll(20, 2000, old, successor);
  EXPECT_EQ(machines::DecodeProcess(table.RowAt(machines::ProcessKey("n1"))).address, "n1/2");
}

TEST(SuccessorTest, ALeaseMachineStops) {
  store::MemoryStore table;
  machines::LeaseOptions options = machines::LeaseOptionsFor("n1", {}, 1000, 50);
  LeaseProcess old(table, options);
  options.incarnation = 2;
  LeaseProcess successor(table, options);
  ExpectToStopBesideSuccessor(old, successor);
  EXPECT_FALSE(old.machine().SessionLive(10'000));
  EXPECT_TRUE(successor.machine().SessionLive(10'000));
}

TEST(SuccessorTest, AMemberStopsAndSaysWhy) {
  store::MemoryStore table;
  MemberProcess old(table, MemberOptions("n1", 1));
  MemberProcess successor(table, MemberOptions("n1", 2));
  ExpectToStopBesideSuccessor(old, successor);
  EXPECT_THAT(old.machine().StatusAt(10'000).refusal, Mentions("later process", "n1", "session"));
  EXPECT_FALSE(old.machine().StatusAt(10'000).is_serving);
  EXPECT_EQ(successor.machine().StatusAt(10'000).term, 2U);
}

TEST(SuccessorTest, AMemberThatIsNotPrimaryStopsToo) {
  store::MemoryStore table;
  MemberProcess old(table, MemberOptions("n2", 1));
  MemberProcess successor(table, MemberOptions("n2", 2));
  ExpectToStopBesideSuccessor(old, successor);
  EXPECT_FALSE(old.machine().IsLive(10'000));
  EXPECT_TRUE(successor.machine().IsLive(10'000));
}

TEST(SuccessorTest, AnOldPrimaryDoesNotResignForItsSuccessor) {
  store::MemoryStore table;
  MemberProcess old(table, MemberOptions("n1", 1));
  MemberProcess successor(table, MemberOptions("n1", 2));
  RunAll(0, 1000, old);
  RunAll(3000, 5000, successor);
  old.Give(5000, machines::ResignInput{});
  old.Deliver(5000);
  EXPECT_EQ(machines::DecodeElection(table.RowAt(machines::kElectionKey)).incarnation, 2U);
}

TEST(SuccessorTest, ASeatKeeperStops) {
  store::MemoryStore table;
  SeatProcess old(table, SeatOptions("n1", 1));
  SeatProcess successor(table, SeatOptions("n1", 2));
  ExpectToStopBesideSuccessor(old, successor);
  EXPECT_EQ(machines::DecodeSeat(table.RowAt(machines::SeatKey("n1"))).address, "n1/2");
}

TEST(SuccessorTest, AProcessKeeperDoesNotOpenTwice) {
  store::MemoryStore table;
  MigrationProcess old(table, OptionsOf<machines::MigrationOptions>("n1", 1));
  MigrationProcess successor(table, OptionsOf<machines::MigrationOptions>("n1", 2));
  ExpectNotToOpenTwice(table, old, successor, machines::OpenInput{});
}

TEST(SuccessorTest, AnAgentHostDoesNotOpenTwice) {
  store::MemoryStore table;
  AgentProcess old(table, AgentOptionsOf(1));
  AgentProcess successor(table, AgentOptionsOf(2));
  ExpectNotToOpenTwice(table, old, successor, machines::AgentOpenInput{});
}

TEST(SuccessorTest, AnAgentHostLeavesItsAgentToItsSuccessor) {
  store::MemoryStore table;
  AgentProcess old(table, AgentOptionsOf(1));
  AgentProcess successor(table, AgentOptionsOf(2));
  old.Give(0, machines::AgentStartInput{"a1"});
  ExpectToStopBesideSuccessor(old, successor);
  EXPECT_EQ(machines::DecodeLease(table.RowAt(machines::LeaseKey("a1"))).value_or(machines::LeaseRow{}).token, 2);
}

// n2 renews less often than the whole TTL of n1.
TEST(MixedTtlTest, AMemberIsEvictedOnlyAfterItsOwnTtl) {
  store::MemoryStore table;
  MemberProcess n1(table, MemberOptions("n1", 1, 300));
  MemberProcess n2(table, MemberOptions("n2", 1, 3000));
  const auto is_evicted = [&] {
    return machines::DecodeMember(table.RowAt(machines::MemberKey("n2"))).state == machines::MemberState::kFailed;
  };
  RunAll(0, 3000, n1, n2);
  ASSERT_TRUE(n2.machine().StatusAt(3000).is_serving);
  std::int64_t now_ms = 3000;
  for (; now_ms < 8000 && !is_evicted(); now_ms += 5) n1.RunAt(now_ms);
  EXPECT_TRUE(is_evicted());
  EXPECT_FALSE(n2.machine().IsLive(now_ms));
}

TEST(MixedTtlTest, ASeatIsEvictedOnlyAfterItsOwnTtl) {
  store::MemoryStore table;
  SeatProcess n1(table, SeatOptions("n1", 1, 200));
  SeatProcess n2(table, SeatOptions("n2", 1, 3000));
  const auto is_evicted = [&] { return machines::DecodeSeat(table.RowAt(machines::SeatKey("n2"))).is_evicted; };
  RunAll(0, 100, n1, n2);
  std::int64_t now_ms = 100;
  for (; now_ms < 8000 && !is_evicted(); now_ms += 5) n1.RunAt(now_ms);
  EXPECT_TRUE(is_evicted());
  EXPECT_FALSE(n2.machine().seat().IsLive(now_ms));
}

}  // namespace
}  // namespace kelpie::impl_test::session_test
