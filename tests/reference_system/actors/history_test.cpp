// The check of the clients' history, against a search over all orders.
#include "impl/torture/history.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "impl/actors/execute.h"
#include "impl/sim/random.h"
#include "tests/support/mentions.h"

namespace kelpie::actors_test::history_test {
namespace {

using testing::HasSubstr;
using torture::ClientCall;
using torture::kNeverNs;

std::string AnomalyOf(const std::vector<ClientCall>& calls) {
  const torture::HistoryVerdict verdict = torture::CheckHistory(calls, actors::SampleTypes());
  EXPECT_EQ(verdict.undecided, "");
  return verdict.anomaly;
}

bool HasLinearization(const std::vector<ClientCall>& left, const std::string& state) {
  if (std::all_of(left.begin(), left.end(), [](const ClientCall& call) { return call.end_ns == kNeverNs; }))
    return true;
  for (std::size_t i = 0; i < left.size(); ++i) {
    const auto ended_before = [&](const ClientCall& other) { return other.end_ns < left[i].begin_ns; };
    const actors::Step step = actors::Execute(*actors::SampleTypes().TypeOf(left[i].actor), state, left[i].message);
    if (left[i].reply.value_or(step.reply) != step.reply || std::any_of(left.begin(), left.end(), ended_before))
      continue;
    std::vector<ClientCall> rest = left;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(i));
    if (HasLinearization(rest, step.state)) return true;
  }
  return false;
}

TEST(HistoryTest, OnlyOneMessageOfAnIdIsExecuted) {
  const ClientCall first{"account:a", "deposit 1", "c/1", 0, 1, "ok entry=1 balance=1"};
  const ClientCall accepted{"account:a", "deposit 2", "c/1", 2, 3};
  EXPECT_EQ(AnomalyOf({first, accepted, {"account:a", "balance", "", 4, 5, "ok entry=1 balance=1"}}), "");
  EXPECT_NE(AnomalyOf({first, accepted, {"account:a", "balance", "", 4, 5, "ok entry=2 balance=3"}}), "");
  EXPECT_THAT(AnomalyOf({first, {"account:a", "deposit 2", "c/1", 2, 3, first.reply}}), HasSubstr("under the same id"));
}

TEST(HistoryTest, FindsALostCommitAndAStaleRead) {
  const ClientCall first{"a", "add", "", 0, 1, "1"};
  EXPECT_EQ(AnomalyOf({first, {"b", "add", "", 2, 3, "1"}, {"a", "add", "", 4}, {"a", "add", "", 6, 7, "3"}}), "");
  EXPECT_THAT(AnomalyOf({first, {"a", "add", "", 2, 3, "1"}}), Mentions("a: no order", "'add'", "'1'"));
  EXPECT_THAT(AnomalyOf({first, {"a", "get", "", 2, 3, "0"}}), HasSubstr("'get' returned '0'"));
}

TEST(HistoryTest, TheAttemptsOfACallTakeEffectOnce) {
  const ClientCall lost{"a", "add", "c/1", 0};
  EXPECT_EQ(AnomalyOf({lost, {"a", "get", "", 2, 3, "1"}, {"a", "add", "c/1", 4, 5, "1"}}), "");
  EXPECT_NE(AnomalyOf({lost, {"a", "add", "c/1", 4, 5, "2"}}), "");
  EXPECT_EQ(AnomalyOf({{"a", "add", "c/1", 0, 1, "1"}, {"a", "add", "c/1", 2, 3, "2"}}),
            "a: the call 'add' (c/1) returned both '1' and '2'");
}

TEST(HistoryTest, AnAcceptedCallTakesEffectByItsEnd) {
  const ClientCall accepted{"account:a", "deposit 5", "c/1", 0, 10};
  EXPECT_EQ(AnomalyOf({accepted, {"account:a", "balance", "", 2, 3, "ok entry=0 balance=0"}}), "");
  EXPECT_NE(AnomalyOf({accepted, {"account:a", "balance", "", 11, 12, "ok entry=0 balance=0"}}), "");
}

TEST(HistoryTest, IsUndecidedAtItsLimit) {
  std::vector<ClientCall> calls = {{"account:a", "balance", "", 1, 2, "none"}};
  for (int power = 0; power < 8; ++power) calls.push_back({"account:a", "deposit " + std::to_string(1 << power)});
  const torture::HistoryVerdict verdict = torture::CheckHistory(calls, actors::SampleTypes(), 100);
  EXPECT_EQ(verdict.anomaly, "");
  EXPECT_EQ(verdict.undecided, "account:a");
}

// Clients give up on calls, and repeat them when the run ends. Some repeats get their replies, and the others expire.
TEST(HistoryTest, DecidesManyCallsThatStayOpen) {
  constexpr std::int64_t kRounds = 40;
  constexpr std::int64_t kEnd = 1000;
  std::vector<ClientCall> calls;
  for (std::int64_t round = 0; round < kRounds; ++round) {
    const std::int64_t now = 10 * round;
    calls.push_back({"a", "add", "", now});
    calls.push_back({"a", "add", "", now + 1, kEnd, std::to_string(2 * round + 1)});
    calls.push_back({"a", "get", "", now + 2, kEnd, std::to_string(2 * round + 1)});
    calls.push_back({"a", "add", "", now + 3, now + 4, std::to_string(2 * round + 2)});
  }
  EXPECT_EQ(AnomalyOf(calls), "");
  calls.push_back({"a", "get", "", kEnd + 1, kEnd + 2, std::to_string(3 * kRounds + 1)});
  EXPECT_THAT(AnomalyOf(calls), HasSubstr("'get' returned '121'"));
}

// The calls that fill a node's log are accepted, and are all rejected later.
TEST(HistoryTest, DecidesManyEqualCallsWithEqualReplies) {
  const std::string error = "error: a counter takes 'add' or 'get'";
  std::vector<ClientCall> calls(40, {"a", "filler", "", 0, 10, error});
  calls.insert(calls.end(), 40, {"a", "filler", "", 0, 10});
  calls.push_back({"a", "add", "", 1, 2, "1"});
  EXPECT_EQ(AnomalyOf(calls), "");
  calls.front().reply = "2";
  EXPECT_THAT(AnomalyOf(calls), HasSubstr("'filler' returned '2'"));
}

void CompareWithAllOrders(const std::string& actor, const std::vector<std::string>& messages) {
  const actors::ActorType& type = *actors::SampleTypes().TypeOf(actor);
  sim::Random random(1);
  int linearizable = 0;
  constexpr int kRounds = 3000;
  for (int round = 0; round < kRounds; ++round) {
    // The replies are those of the order in the vector, which the times may contradict.
    std::vector<ClientCall> calls(1 + random.Below(6));
    std::string state;
    for (ClientCall& call : calls) {
      call = {actor, messages[random.Below(messages.size())], "", random.Between(0, 10)};
      const actors::Step step = actors::Execute(type, state, call.message);
      if (random.Chance(900)) state = step.state;
      if (random.Chance(200)) continue;
      call.end_ns = call.begin_ns + random.Between(0, 6);
      if (random.Chance(750)) call.reply = step.reply;
    }
    const bool expected = HasLinearization(calls, "");
    ASSERT_EQ(AnomalyOf(calls).empty(), expected) << "round " << round;
    linearizable += expected ? 1 : 0;
  }
  EXPECT_GT(linearizable, kRounds / 5);
  EXPECT_LT(linearizable, kRounds * 4 / 5);
}

TEST(HistoryTest, AgreesWithASearchOverAllOrders) {
  CompareWithAllOrders("account:a", {"deposit 1", "deposit 1", "deposit 2", "withdraw 2", "balance"});
  CompareWithAllOrders("a", {"add", "add", "get", "wrong"});
}

}  // namespace
}  // namespace kelpie::actors_test::history_test
