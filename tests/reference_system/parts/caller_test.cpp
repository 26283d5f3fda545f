// Who is asked to take an actor that nobody has, by each strategy of the machine that sends calls.
#include "impl/machines/registry/caller.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <string>
#include <variant>

namespace kelpie::impl_test::caller_test {
namespace {

using machines::PlacementStrategy;

struct Member {
  std::uint64_t load = 0;
  bool is_evicted = false;
};
using Members = std::map<std::string, Member>;  // n1, n2 and n3; who is missing has never entered

// n2 is called and finds no holder in the rows. Empty: nobody is asked.
std::string AskedBy(PlacementStrategy strategy, const Members& members, const std::string& actor = "a1") {
  machines::Caller caller({.node = "n2",
                           .address = "n2/1",
                           .nodes = {"n1", "n2", "n3"},
                           .actors = {actor},
                           .capacity = 5,
                           .strategy = strategy});
  const machines::RegistryOutputs look = caller.Step({10, 0}, machines::PostInput{actor, 1});
  if (look.reads.size() != 1) return "no look";
  store::ReadReply reply{look.reads[0].operation, store::Outcome::kOk, {}};
  for (const store::Key& key : look.reads[0].keys) reply.rows[key] = {};
  for (const auto& [node, member] : members) {
    reply.rows[machines::SeatKey(node)] = {1, Encode(machines::SeatRow{member.is_evicted, 1, node}), {}};
    reply.rows[machines::LoadKey(node)] = {1, machines::EncodeCount(member.load), {}};
  }
  const machines::RegistryOutputs asked = caller.Step({11, 0}, reply);
  if (asked.messages.empty()) return "";
  EXPECT_EQ(asked.messages.size(), 1U);
  EXPECT_EQ(std::get<machines::TakeMessage>(asked.messages[0].message).actor, actor);
  return asked.messages[0].address;
}

TEST(CallerTest, TheLeastLoadedMemberIsAsked) {
  constexpr PlacementStrategy kStrategy = PlacementStrategy::kLeastLoaded;
  EXPECT_EQ(AskedBy(kStrategy, {{"n1", {2}}, {"n2", {3}}, {"n3", {1}}}), "n3");
  EXPECT_EQ(AskedBy(kStrategy, {{"n1", {0}}, {"n2", {3}}, {"n3", {1}}}), "n1");
  EXPECT_EQ(AskedBy(kStrategy, {{"n1", {2}}, {"n2", {1}}, {"n3", {4}}}), "n2");
  EXPECT_EQ(AskedBy(kStrategy, {{"n1", {0, true}}, {"n2", {3}}, {"n3", {2}}}), "n3") << "n1 was evicted";
  EXPECT_EQ(AskedBy(kStrategy, {{"n2", {3}}, {"n3", {2}}}), "n3") << "n1 has never entered";
}

TEST(CallerTest, WhoIsCalledTakesItItselfIfItHasRoom) {
  constexpr PlacementStrategy kStrategy = PlacementStrategy::kHere;
  for (const std::string actor : {"a1", "a2", "a3", "a4"}) {
    EXPECT_EQ(AskedBy(kStrategy, {{"n1", {0}}, {"n2", {4}}, {"n3", {0}}}, actor), "n2");
    EXPECT_NE(AskedBy(kStrategy, {{"n1", {0}}, {"n2", {5}}, {"n3", {0}}}, actor), "n2") << "it is full";
    EXPECT_EQ(AskedBy(kStrategy, {{"n1", {5}}, {"n2", {0, true}}, {"n3", {4}}}, actor), "n3");
  }
}

// Whoever asks, and however loaded the others are: the same actor, the same node.
TEST(CallerTest, TheNameOfAnActorChoosesItsNode) {
  constexpr PlacementStrategy kStrategy = PlacementStrategy::kHash;
  std::map<std::string, int> chosen;
  for (int i = 1; i <= 60; ++i) {
    const std::string actor = "a" + std::to_string(i);
    const std::string node = AskedBy(kStrategy, {{"n1", {0}}, {"n2", {1}}, {"n3", {2}}}, actor);
    ++chosen[node];
    EXPECT_EQ(AskedBy(kStrategy, {{"n1", {4}}, {"n2", {2}}, {"n3", {0}}}, actor), node);
    Members without = {{"n1", {0}}, {"n2", {1}}, {"n3", {2}}};
    without[node].load = 5;
    EXPECT_NE(AskedBy(kStrategy, without, actor), node) << "it is full";
  }
  ASSERT_EQ(chosen.size(), 3U);
  for (const auto& [node, count] : chosen) EXPECT_GE(count, 10) << node;
}

TEST(CallerTest, WhereNobodyHasRoomNobodyIsAsked) {
  const Members full = {{"n1", {5}}, {"n2", {5}}, {"n3", {0, true}}};
  for (const PlacementStrategy strategy :
       {PlacementStrategy::kHere, PlacementStrategy::kLeastLoaded, PlacementStrategy::kHash}) {
    EXPECT_EQ(AskedBy(strategy, full), "");
  }
}

}  // namespace
}  // namespace kelpie::impl_test::caller_test
