// The judge of histories, on small fixed histories: what each anomaly is called, and what is said of it.
#include "tests/reference_system/serial/judge.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/reference_system/serial/cycles.h"

namespace kelpie::serial {
namespace {

// Transactions one after the other, unless a place is given.
class JudgeTest : public testing::Test {
 protected:
  Transaction& Add(std::string name, std::vector<Seen> reads, std::vector<std::string> writes,
                   Outcome outcome = Outcome::kOk) {
    const std::uint64_t place = 10 * history_.size();
    history_.push_back({std::move(name), outcome, place, place + 5, std::move(reads), {}, std::move(writes)});
    return history_.back();
  }
  // All of them at the same time.
  void Together() {
    for (Transaction& one : history_) {
      one.called = 0;
      one.returned = 1;
    }
  }
  void Expect(Anomaly anomaly, const std::string& text) const {
    const Judgement judgement = Judge(history_);
    EXPECT_EQ(judgement.anomaly, anomaly);
    EXPECT_EQ(judgement.text, text);
  }

  History history_;
};

TEST_F(JudgeTest, OneAfterTheOtherIsSerial) {
  Add("a", {{"x", ""}}, {"x"});
  Add("b", {{"x", "a"}, {"y", ""}}, {"y"});
  Add("c", {{"x", "a"}, {"y", "b"}}, {"x"});
  Add("d", {{"x", "c"}}, {}).ranges = {{"y", {{"y", "b"}}}};
  const Judgement judgement = Judge(history_);
  EXPECT_EQ(judgement.anomaly, Anomaly::kNone) << judgement.text;
  EXPECT_EQ(judgement.took_effect, 4U);
  EXPECT_EQ(judgement.explained, 0U);
}

// The order that explains it need not be that of the calls, as long as they overlap.
TEST_F(JudgeTest, WhatOverlapsMayHaveHappenedInAnyOrder) {
  Add("reader", {{"x", "writer"}}, {});
  Add("writer", {{"x", ""}}, {"x"});
  Together();
  Expect(Anomaly::kNone, "");
}

TEST_F(JudgeTest, LostUpdate) {
  Add("a", {{"x", ""}}, {"x"});
  Add("b", {{"x", "a"}}, {"x"});
  Add("c", {{"x", "a"}}, {"x"});
  Together();
  Expect(Anomaly::kLostUpdate,
         "lost update: no order of these 2 transactions explains what they saw\n"
         "  b read x as a wrote it, and c replaced that: b came before c\n"
         "  c read x as a wrote it, and b replaced that: c came before b\n");
}

TEST_F(JudgeTest, WriteSkew) {
  Add("a", {{"x", ""}, {"y", ""}}, {"x"});
  Add("b", {{"x", ""}, {"y", ""}}, {"y"});
  Together();
  Expect(Anomaly::kWriteSkew,
         "write skew: no order of these 2 transactions explains what they saw\n"
         "  a read y before anybody had written it, and b replaced that: a came before b\n"
         "  b read x before anybody had written it, and a replaced that: b came before a\n");
}

TEST_F(JudgeTest, Phantom) {
  Add("a", {{"q/1", ""}}, {"q/1"}).ranges = {{"q/", {}}};
  Add("b", {{"q/2", ""}}, {"q/2"}).ranges = {{"q/", {}}};
  Together();
  Expect(Anomaly::kPhantom,
         "phantom: no order of these 2 transactions explains what they saw\n"
         "  a found no q/2 in q/, and b wrote it: a came before b\n"
         "  b found no q/1 in q/, and a wrote it: b came before a\n");
  history_[1].ranges = {{"q/", {{"q/1", "a"}}}};
  Expect(Anomaly::kNone, "");
}

TEST_F(JudgeTest, ReadSkew) {
  Add("move", {{"x", ""}, {"y", ""}}, {"x", "y"});
  Add("sum", {{"x", "move"}, {"y", ""}}, {});
  Together();
  Expect(Anomaly::kReadSkew,
         "read skew: no order of these 2 transactions explains what they saw\n"
         "  sum read x as move wrote it: move came before sum\n"
         "  sum read y before anybody had written it, and move replaced that: sum came before move\n");
}

TEST_F(JudgeTest, CircularFlow) {
  Add("a", {{"x", ""}, {"y", "b"}}, {"x"});
  Add("b", {{"y", ""}, {"x", "a"}}, {"y"});
  Together();
  Expect(Anomaly::kCircularFlow,
         "circular flow: no order of these 2 transactions explains what they saw\n"
         "  b read x as a wrote it: a came before b\n"
         "  a read y as b wrote it: b came before a\n");
}

// Serializable, and not in the order of time.
TEST_F(JudgeTest, StaleRead) {
  Add("a", {{"x", ""}}, {"x"});
  Add("between", {{"z", ""}}, {"z"});
  Add("late", {{"x", ""}}, {});
  Expect(Anomaly::kStaleRead,
         "stale read: no order of these 2 transactions explains what they saw\n"
         "  a had returned when late was called: a came before late\n"
         "  late read x before anybody had written it, and a replaced that: late came before a\n");
  history_[2].called = 3;
  Expect(Anomaly::kNone, "");
}

TEST_F(JudgeTest, ReadFromTheFuture) {
  Add("early", {{"x", "late"}}, {});
  Add("late", {{"x", ""}}, {"x"});
  Expect(Anomaly::kFutureRead,
         "read from the future: no order of these 2 transactions explains what they saw\n"
         "  early had returned when late was called: early came before late\n"
         "  early read x as late wrote it: late came before early\n");
}

TEST_F(JudgeTest, DirtyRead) {
  Add("a", {{"x", ""}}, {"x"}, Outcome::kFailed);
  Add("b", {{"x", "a"}}, {});
  Expect(Anomaly::kDirtyRead, "dirty read: b read x as a wrote it, and that transaction failed");
}

TEST_F(JudgeTest, ReadOfWhatNobodyWrote) {
  Add("a", {{"x", "ghost"}}, {});
  Expect(Anomaly::kUnwritten, "read of what nobody wrote: a read x as ghost wrote it, which is no transaction");
  Add("ghost", {{"y", ""}}, {"y"});
  Expect(Anomaly::kUnwritten, "read of what nobody wrote: a read x as ghost wrote it, and it did not write that row");
}

// What was seen of it tells that it happened, and with it that it had read what it read.
TEST_F(JudgeTest, AnUnknownOutcomeExplainsWhatWasSeen) {
  Add("lost", {{"x", ""}}, {"x"}, Outcome::kUnknown);
  Add("later", {{"x", "lost"}}, {"x"});
  Add("never", {{"x", "lost"}}, {"x"}, Outcome::kUnknown);  // would be a lost update, had it happened
  const Judgement judgement = Judge(history_);
  EXPECT_EQ(judgement.anomaly, Anomaly::kNone) << judgement.text;
  EXPECT_EQ(judgement.took_effect, 2U);
  EXPECT_EQ(judgement.explained, 1U);
  Add("reader", {{"x", "never"}}, {});
  EXPECT_EQ(Judge(history_).anomaly, Anomaly::kLostUpdate);
}

// It may land long after its client gave up, but not before it was sent.
TEST_F(JudgeTest, AnUnknownOneTakesEffectAtAnyTimeAfterItsCall) {
  Add("lost", {{"x", ""}}, {"x"}, Outcome::kUnknown);
  Add("before", {{"x", ""}}, {});
  Add("after", {{"x", "lost"}}, {});
  Expect(Anomaly::kNone, "");
  history_[0].called = 1000;
  EXPECT_EQ(Judge(history_).anomaly, Anomaly::kFutureRead);
}

TEST_F(JudgeTest, WhatIsNotToldIsNotGuessed) {
  Add("a", {}, {"x"});
  Expect(Anomaly::kUnclear, "unclear history: a wrote x without reading it, so its place is not told");
  history_[0].reads = {{"x", ""}};
  Add("a", {}, {});
  Expect(Anomaly::kUnclear, "unclear history: two transactions are named a");
}

// A mistake among many that are right, in both ways of looking for it.
TEST_F(JudgeTest, ALongHistoryIsNoObstacle) {
  constexpr int kCount = 20'000;
  std::string last;
  for (int i = 0; i < kCount; ++i) {
    const std::string name = "t" + std::to_string(i);
    Add(name, {{"x", last}}, {"x"});
    last = name;
  }
  Expect(Anomaly::kNone, "");
  Add("stale", {{"x", "t100"}}, {});
  EXPECT_EQ(Judge(history_).anomaly, Anomaly::kStaleRead);
  history_.back().reads.push_back({"x", "t15000"});
  EXPECT_EQ(Judge(history_).anomaly, Anomaly::kReadSkew);
}

TEST(CyclesTest, FindsTheShortestAndOnlyOfWhatCounts) {
  Graph graph(6);
  for (std::size_t i = 0; i < 5; ++i) graph[i].push_back({i + 1, 0});
  EXPECT_TRUE(ShortCycle(graph, [](const Edge&) { return true; }).empty());
  graph[5].push_back({0, 0});
  graph[3].push_back({2, 1});
  const std::vector<Step> cycle = ShortCycle(graph, [](const Edge&) { return true; });
  ASSERT_EQ(cycle.size(), 2U);
  EXPECT_EQ(cycle[0].edge.to, cycle[1].from);
  EXPECT_EQ(cycle[1].edge.to, cycle[0].from);
  EXPECT_EQ(ShortCycle(graph, [](const Edge& edge) { return edge.label == 0; }).size(), 6U);
  graph[4].push_back({4, 2});
  EXPECT_EQ(ShortCycle(graph, [](const Edge& edge) { return edge.label == 2; }).size(), 1U);
}

}  // namespace
}  // namespace kelpie::serial
