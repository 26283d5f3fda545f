// Runs of a system with a condition of its machines left out, and what comes of them.
//
//   GuardRuns runs("lease", folder);
//   runs.Without({.condition = 17, .seed = 2, .from = 40}).kind    // "refused"
//   runs.TakenWithout(2).at(17)                                    // "RequestWrite"
//
// Cost: a simulation and a check for the first; a simulation and a process a decision for the second. One thread.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/reference_system/runs/judged_run.h"

namespace kelpie::guards {

struct Omission {
  std::size_t condition = 0;
  std::uint64_t seed = 1;
  std::uint32_t from = 1;  // the first decision that the condition does not take part in
  bool is_alone = false;   // and the last one
};

struct Ending {
  std::string kind = "allowed";  // refused, noticed, burdens, falls, allowed
  std::string reason;            // of the specification that refuses the run, of clients, or of the program that fell
};

class GuardRuns {
 public:
  GuardRuns(std::string system, std::string folder) : system_(std::move(system)), runs_(std::move(folder)) {}

  // How often each condition decides in the run of a seed that leaves none out.
  [[nodiscard]] const std::vector<std::uint32_t>& Decided(std::uint64_t seed) { return CleanOf(seed).decided; }
  // `burdens': nobody refuses the run, and the system does at least twice as much in the same time.
  [[nodiscard]] Ending Without(const Omission& omission);
  // The same by what clients heard in a longer run, which the specifications do not see: `noticed' where they complain.
  [[nodiscard]] Ending HeardWithout(const Omission& omission) const;
  // By condition: what a machine does in the step in which the condition is left out, and does not do with it. That is
  // a step of the specification, or a transaction that the store accepts. Some decisions of the run are tried.
  [[nodiscard]] std::map<std::size_t, std::string> TakenWithout(std::uint64_t seed);

 private:
  using Deeds = std::map<std::size_t, std::set<std::string>>;  // by step of a machine
  struct Clean {
    std::vector<std::uint32_t> decided;
    Deeds deeds;
    std::uint64_t steps_a_minute = 0;
  };
  const Clean& CleanOf(std::uint64_t seed);
  [[nodiscard]] cluster::SystemOptions OptionsOf(std::uint64_t seed) const;

  std::string system_;
  cli::JudgedRuns runs_;
  std::map<std::uint64_t, Clean> clean_;
};

}  // namespace kelpie::guards
