// The whole simulated cluster: determinism, the protocol over many seeds, the planted bugs.
#include "impl/cluster/cluster.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <sstream>

#include "tests/reference_system/parts/event_digest.h"
#include "tests/reference_system/parts/lease_replay.h"
#include "tests/support/places.h"

namespace kelpie::impl_test::cluster_test {
namespace {

using cluster::Cluster;
using cluster::ClusterOptions;
using cluster::RunSummary;

struct OneRun {
  RunSummary summary;
  std::vector<trace::Event> events;
};

OneRun RunSeed(std::uint64_t seed, machines::Bug bug = machines::Bug::kNone, std::int64_t rho = 50) {
  node::VectorSink sink;
  ClusterOptions options;
  options.seed = seed;
  options.bug = bug;
  options.rho_per_thousand = rho;
  OneRun run;
  run.summary = Cluster(options, sink).Run();
  run.events = sink.events();
  return run;
}

std::optional<Misstep> Replay(const std::vector<trace::Event>& events, LeaseReplay& replay) {
  for (const trace::Event& event : events) {
    if (std::optional<Misstep> misstep = replay.Take(event)) return misstep;
  }
  return std::nullopt;
}

LeaseReplay ReplayFor(std::int64_t rho = 50) {
  return LeaseReplay({.nodes = {"n1", "n2", "n3"}, .actors = {"a1", "a2", "a3"}, .rho = rho});
}

TEST(ClusterTest, SameSeedGivesTheSameEvents) {
  const OneRun first = RunSeed(11);
  const OneRun second = RunSeed(11);
  EXPECT_EQ(first.events, second.events);
  EXPECT_EQ(first.summary, second.summary);
  EXPECT_NE(DigestOf(first.events), DigestOf(RunSeed(12).events));
}

// Holds across machines and compilers. A deliberate change of the protocol, the draws or the
// events changes it: look at `kelpie diff` of the two runs, then write the new number here.
TEST(ClusterTest, SeedSevenHasItsDigest) { EXPECT_EQ(DigestOf(RunSeed(7).events), 15854294114224068281U); }

TEST(ClusterTest, EveryEventHasItsPlaceInTheWorld) {
  const OneRun run = RunSeed(3);
  std::map<std::pair<std::string, std::uint64_t>, std::uint64_t> sequence;
  std::uint64_t world = 0;
  for (const trace::Event& event : run.events) {
    EXPECT_EQ(event.versions.at("world"), ++world);
    EXPECT_EQ(event.id.seq, (++sequence[{event.id.node, event.id.incarnation}]));
    EXPECT_EQ(event.claims.size(), 1U);
  }
  EXPECT_EQ(world, run.summary.events);
}

// R1: a call before the request, at most one return, after it.
TEST(ClusterTest, CallsAndReturnsPair) {
  const OneRun run = RunSeed(4);
  std::map<std::string, int> state;
  for (const trace::Event& event : run.events) {
    if (event.kind != trace::EventKind::kCall && event.kind != trace::EventKind::kReturn) continue;
    EXPECT_EQ(state[event.operation]++, event.kind == trace::EventKind::kCall ? 0 : 1);
  }
  EXPECT_GT(state.size(), 300U);
}

TEST(ClusterTest, CleanRunsFollowTheProtocol) {
  std::map<std::string, std::uint64_t> actions;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    const std::int64_t rho = std::array<std::int64_t, 4>{0, 10, 50, 100}[seed % 4];
    const OneRun run = RunSeed(seed, machines::Bug::kNone, rho);
    LeaseReplay replay = ReplayFor(rho);
    const std::optional<Misstep> misstep = Replay(run.events, replay);
    ASSERT_FALSE(misstep) << "seed " << seed << " world " << misstep->world << " " << misstep->action << ": check "
                          << misstep->check << " " << misstep->conjunct;
    for (const auto& [action, count] : replay.actions()) actions[action] += count;
  }
  EXPECT_EQ(actions.size(), 18U);
  for (const auto& [action, count] : actions) EXPECT_GT(count, 15U) << action;
}

TEST(ClusterTest, WithoutFaultsNothingLapsesAndNothingIsTaken) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    node::VectorSink sink;
    ClusterOptions options;
    options.seed = seed;
    options.faults = sim::NoFaults(50);
    const RunSummary summary = Cluster(options, sink).Run();
    EXPECT_EQ(summary.lapses + summary.takeovers + summary.unknown_outcomes + summary.fenced_writes, 0U);
    EXPECT_EQ(summary.opens, 3U);
    EXPECT_GT(summary.writes, 300U);
    EXPECT_EQ(summary.faults, sim::FaultCounts{});
  }
}

// Outside the envelope two nodes may believe at once; no write may pass under an old token.
TEST(ClusterTest, FencingHoldsWhateverTheClocksDo) {
  std::uint64_t outside = 0;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    node::VectorSink sink;
    ClusterOptions options;
    options.seed = seed;
    options.clock_fault = true;
    Cluster(options, sink).Run();
    LeaseReplay replay({.nodes = {"n1", "n2", "n3"}, .actors = {"a1", "a2", "a3"}, .rho = 50, .any_clock = true});
    const std::optional<Misstep> misstep = Replay(sink.events(), replay);
    EXPECT_FALSE(misstep) << seed << " " << misstep->action << " " << misstep->conjunct;
    LeaseReplay strict = ReplayFor();
    if (Replay(sink.events(), strict)) ++outside;
  }
  EXPECT_EQ(outside, 60U);
}

// At true time, whatever the clocks say, at most one node would serve an actor.
std::uint64_t DoubleOwners(std::uint64_t seed, machines::Bug bug, std::optional<sim::FaultOptions> faults = {}) {
  node::VectorSink sink;
  ClusterOptions options;
  options.seed = seed;
  options.bug = bug;
  options.faults = faults;
  Cluster cluster(options, sink);
  std::uint64_t moments = 0;
  cluster.OnStep([&](Cluster& c) {
    for (const std::string& actor : c.names().actors) {
      int owners = 0;
      for (const std::string& node : c.names().nodes) {
        const machines::LeaseMachine* machine = c.MachineAt(node);
        if (machine != nullptr && machine->MayServe(actor, c.ReadingAt(node))) ++owners;
      }
      if (owners > 1) ++moments;
    }
  });
  cluster.Run();
  return moments;
}

// Replies wait for the end of one pause, and the next one hides the lapse: what it takes for a
// deadline that is only a little too late to meet a claim.
sim::FaultOptions ManyPauses() {
  sim::FaultOptions faults;
  faults.delay_ms_max = 30;
  faults.crash_gap_ms = 0;
  faults.pause_gap_ms = 150;
  faults.pause_ms_max = 1500;
  return faults;
}

// A slow holder and a fast claimer, and next to no delay that would hide the difference.
sim::FaultOptions ExtremeClocks() {
  sim::FaultOptions faults;
  faults.drift_extreme_per_thousand = 1000;
  faults.drift_segment_ms_max = 8000;
  faults.delay_ms_max = 2;
  faults.crash_gap_ms = 0;
  return faults;
}

TEST(ClusterTest, AtMostOneNodeBelieves) {
  for (std::uint64_t seed = 4; seed <= 200; seed += 4) {
    EXPECT_EQ(DoubleOwners(seed, machines::Bug::kNone), 0U) << seed;
    EXPECT_EQ(DoubleOwners(seed, machines::Bug::kNone, ManyPauses()), 0U) << seed;
    EXPECT_EQ(DoubleOwners(seed, machines::Bug::kNone, ExtremeClocks()), 0U) << seed;
  }
}

struct BeliefBug {
  machines::Bug bug;
  sim::FaultOptions faults;
};

class BeliefBugTest : public testing::TestWithParam<BeliefBug> {};

TEST_P(BeliefBugTest, TwoNodesBelieveAtOnce) {
  std::uint64_t moments = 0;
  std::uint64_t seed = 0;
  while (moments == 0 && seed < 200) moments = DoubleOwners(++seed, GetParam().bug, GetParam().faults);
  EXPECT_GT(moments, 0U);
  RecordProperty("first_seed", static_cast<int>(seed));
}

INSTANTIATE_TEST_SUITE_P(Bugs, BeliefBugTest,
                         testing::Values(BeliefBug{machines::Bug::heartbeat_ownership, ManyPauses()},
                                         BeliefBug{machines::Bug::blind_takeover, ManyPauses()},
                                         BeliefBug{machines::Bug::deadline_from_reply, ManyPauses()},
                                         BeliefBug{machines::Bug::no_rate_margin, ExtremeClocks()}));

TEST(ClusterTest, ProvokingSituationsOccur) {
  std::map<std::string, std::vector<std::uint64_t>> counts;
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    for (const auto& [name, count] : Named(RunSeed(seed).summary)) counts[name].push_back(count);
  }
  const auto median = [&](const char* name) {
    std::vector<std::uint64_t>& all = counts.at(name);
    std::sort(all.begin(), all.end());
    return all[all.size() / 2];
  };
  EXPECT_LE(*std::max_element(counts.at("requests_under_way_max").begin(), counts.at("requests_under_way_max").end()),
            24U);
  EXPECT_GE(median("takeovers"), 3U);
  EXPECT_GE(median("unknown_commits"), 2U);
  EXPECT_GE(median("fenced_writes"), 1U);
  EXPECT_GE(median("late_landings"), 2U);
  EXPECT_GE(median("lapses"), 2U);
  EXPECT_GE(median("pauses"), 5U);
  EXPECT_GE(median("crashes"), 5U);
  EXPECT_GE(median("releases"), 10U);
  EXPECT_GE(median("writes"), 100U);
  for (auto& [name, all] : counts) {
    EXPECT_GT(*std::max_element(all.begin(), all.end()), 0U) << name;
    RecordProperty("median_" + name, static_cast<int>(median(name.c_str())));
  }
}

class BugTest : public testing::TestWithParam<machines::BugInfo> {};

TEST_P(BugTest, IsProvokedWithinEightSeedsAtTheExpectedStep) {
  const machines::BugInfo& info = GetParam();
  // Any eight seeds in a row will do, not only the first ones.
  for (std::uint64_t first = 1; first <= 33; first += 8) {
    bool found = false;
    for (std::uint64_t seed = first; seed < first + 8; ++seed) {
      LeaseReplay replay = ReplayFor();
      const std::optional<Misstep> misstep = Replay(RunSeed(seed, info.bug).events, replay);
      if (!misstep) continue;
      EXPECT_EQ(misstep->check, info.expected_check) << seed << misstep->conjunct;
      // A renewal that compares nothing may put back an older incarnation, which looks like an opening.
      const bool is_there = misstep->action == info.expected_action;
      EXPECT_TRUE(is_there || (misstep->action == "OpenSession" && info.name == "blind_renewal")) << misstep->action;
      found = found || (is_there && (info.expected_check == 4 || misstep->conjunct == info.expected_conjunct));
    }
    EXPECT_TRUE(found) << info.name << " in seeds from " << first;
  }
}

TEST_P(BugTest, ChangesWhatTheMachinesDo) {
  bool differs = false;
  for (std::uint64_t seed = 1; seed <= 8 && !differs; ++seed)
    differs = RunSeed(seed).events != RunSeed(seed, GetParam().bug).events;
  EXPECT_TRUE(differs);
}

// The conjunct is quoted from the spec; runs of blanks count as one.
TEST_P(BugTest, NamesAConjunctOfTheSpec) {
  std::ifstream file(std::string(kSourceDir) + "/tla/specs/KelpieLease.tla");
  std::string text;
  for (std::string word; file >> word;) text += word + " ";
  EXPECT_NE(text.find(std::string(GetParam().expected_conjunct)), std::string::npos) << GetParam().expected_conjunct;
  EXPECT_NE(text.find(std::string(GetParam().expected_action) + "(n"), std::string::npos);
}

std::vector<machines::BugInfo> BugsOfLeases() {
  std::vector<machines::BugInfo> bugs;
  for (const machines::BugInfo& info : machines::AllBugs()) {
    if (info.spec == "KelpieLease") bugs.push_back(info);
  }
  return bugs;
}

INSTANTIATE_TEST_SUITE_P(All, BugTest, testing::ValuesIn(BugsOfLeases()),
                         [](const auto& instance) { return std::string(instance.param.name); });

// The trace shows the store as it is, also when a row changed by nobody's doing.
TEST(ClusterTest, ARowChangedBehindTheMachinesShows) {
  node::VectorSink sink;
  ClusterOptions options;
  options.seed = 5;
  Cluster cluster(options, sink);
  bool done = false;
  cluster.OnStep([&](Cluster& c) {
    if (done || c.now_ms() < 3000) return;
    done = true;
    store::Transaction meddling{.operation = {"nobody", 1, 1}};
    meddling.writes = {{"token/a1", "1 count=900"}};
    ASSERT_EQ(c.store().table().Commit(meddling).outcome, store::Outcome::kOk);
  });
  cluster.Run();
  LeaseReplay replay = ReplayFor();
  const std::optional<Misstep> misstep = Replay(sink.events(), replay);
  ASSERT_TRUE(misstep);
  // Either a commit that shows the row, or a claim that was built on it.
  EXPECT_TRUE(misstep->conjunct == "fencingTokens.a1" || misstep->conjunct == "token \\in 0..fencingTokens[a]");
}

}  // namespace
}  // namespace kelpie::impl_test::cluster_test
