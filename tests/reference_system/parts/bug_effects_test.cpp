// A planted bug changes what the system does, not what is told of it: without a look at the trace, the store ends up
// with other rows, or other messages, commits and answers were counted.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "impl/machines/bugs.h"
#include "impl/main/system.h"

namespace kelpie::impl_test::bug_effects_test {
namespace {

constexpr std::uint64_t kEffectSeeds = 16;

// Of these a user hears, and nobody else: what is said to him is in the trace only.
constexpr std::array kTold = {machines::Bug::active_before_view, machines::Bug::reads_past_buffer};

// What the store holds at the end, and what was counted of messages, commits and answers on the way.
struct Effects {
  store::Rows rows;
  cluster::Summary counts;
  std::vector<trace::Event> told;  // of kTold
  friend bool operator==(const Effects&, const Effects&) = default;
};

Effects EffectsOf(const std::string& system, std::uint64_t seed, machines::Bug bug, bool is_told) {
  cluster::SystemOptions options;
  options.system = system;
  options.lease.seed = seed;
  options.lease.steps = 3000;
  options.lease.bug = bug;
  node::VectorSink sink;
  cluster::SystemRun run = cluster::RunSystem(options, sink);
  std::erase_if(run.summary, [](const auto& count) { return count.first == "events"; });  // of the trace
  return {std::move(run.rows), std::move(run.summary), is_told ? sink.events() : std::vector<trace::Event>()};
}

TEST(BugEffectsTest, EveryBugChangesRowsOrMessages) {
  std::map<std::tuple<std::string, std::uint64_t, bool>, Effects> clean;
  for (const machines::BugInfo& info : machines::AllBugs()) {
    const std::string system = cluster::SystemOf(info);
    const bool is_told = std::find(kTold.begin(), kTold.end(), info.bug) != kTold.end();
    bool differs = false;
    for (std::uint64_t seed = 1; seed <= kEffectSeeds && !differs; ++seed) {
      const auto [usual, is_new] = clean.try_emplace({system, seed, is_told});
      if (is_new) usual->second = EffectsOf(system, seed, machines::Bug::kNone, is_told);
      differs = EffectsOf(system, seed, info.bug, is_told) != usual->second;
    }
    EXPECT_TRUE(differs) << info.name << " changes nothing in " << kEffectSeeds << " seeds";
  }
  for (const auto& [run, usual] : clean) EXPECT_GE(usual.rows.size(), 3U) << std::get<0>(run);
}

}  // namespace
}  // namespace kelpie::impl_test::bug_effects_test
