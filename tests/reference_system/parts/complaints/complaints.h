// What clients, users and operators can say against a system after a run and some quiet time behind it, from what they
// heard and nothing else. These judges know nothing of the specifications and of traces.
//
//   EXPECT_EQ(ComplaintAboutRegistry(7, machines::Bug::kNone), "");
//
// Empty: they can rely on what they were told, and are served again.
#pragma once

#include <cstdint>
#include <string>

#include "impl/machines/bugs.h"

namespace kelpie::cluster {
class LogCluster;
struct MembershipClusterOptions;
}  // namespace kelpie::cluster

namespace kelpie::impl_test {

// Those of a run with the faults that its seed draws.
template <typename Options>
[[nodiscard]] Options OptionsFor(std::uint64_t seed, machines::Bug bug) {
  Options options;
  options.seed = seed;
  options.bug = bug;
  return options;
}

// What was executed that nobody asked for, or twice, or what clients were told of it that is not so; whatever was lost.
[[nodiscard]] std::string UntrueOfLog(const cluster::LogCluster& cluster);
[[nodiscard]] std::string ComplaintAboutLog(std::uint64_t seed, machines::Bug bug);
[[nodiscard]] std::string ComplaintAboutMigration(std::uint64_t seed, machines::Bug bug);
[[nodiscard]] std::string ComplaintAboutMembership(std::uint64_t seed, machines::Bug bug);
[[nodiscard]] std::string ComplaintAboutMembership(const cluster::MembershipClusterOptions& options);
[[nodiscard]] std::string ComplaintAboutOwnership(std::uint64_t seed, machines::Bug bug);
[[nodiscard]] std::string ComplaintAboutAgents(std::uint64_t seed, machines::Bug bug);
[[nodiscard]] std::string ComplaintAboutRegistry(std::uint64_t seed, machines::Bug bug);
[[nodiscard]] std::string ComplaintAboutStore(std::uint64_t seed, machines::Bug bug);
// By the name that `kelpie simulate --system` has for it. Of `lease': empty, for its nodes answer nobody.
[[nodiscard]] std::string ComplaintAbout(const std::string& system, std::uint64_t seed);

}  // namespace kelpie::impl_test
