// What is counted in every run, whatever system it is of.
//
//   static_cast<WorldSummary&>(summary) = SummaryOf(world, emitter.events());
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "impl/sim/world.h"

namespace kelpie::cluster {

struct WorldSummary {
  std::uint64_t steps = 0;    // inputs to machines, and faults
  std::uint64_t events = 0;   // written to the trace
  std::uint64_t true_ms = 0;  // simulated time
  sim::FaultCounts faults;
  friend bool operator==(const WorldSummary&, const WorldSummary&) = default;
};

[[nodiscard]] WorldSummary SummaryOf(const sim::World& world, std::uint64_t events);

using NamedCounts = std::vector<std::pair<std::string, std::uint64_t>>;

// The counts that a system's own come behind.
[[nodiscard]] NamedCounts Named(const WorldSummary& summary);

// Appends the counts of the sim::ExtraFaults that happened.
[[nodiscard]] NamedCounts WithExtraFaults(const sim::FaultCounts& faults, NamedCounts named);

// A count for each action from the first to `last`, also of those that did not happen.
template <typename Action>
void AddCommits(const std::map<std::string, std::uint64_t>& commits, Action last, NamedCounts& named) {
  for (int action = 0; action <= static_cast<int>(last); ++action) {
    const char* name = ToString(static_cast<Action>(action));
    const auto found = commits.find(name);
    named.emplace_back(name, found == commits.end() ? 0 : found->second);
  }
}

}  // namespace kelpie::cluster
