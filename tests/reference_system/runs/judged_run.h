// A simulated run and what the checker says of it, by the options that its replay command is made of.
//
//   JudgedRuns runs(folder);
//   const JudgedRun run = runs.Judge({.system = "migration", .lease = {.seed = 7}});
//   if (run.exit != 0) FAIL() << ReplayOf(options);
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "impl/main/system.h"

namespace kelpie::cli {

struct JudgedRun {
  int exit = 0;        // of the first specification that does not accept it, or 0
  std::string reason;  // of a violation: specification, check, action, the first conjunct that is false
  std::uint64_t failed_at = 0;
  cluster::SystemRun run;
  std::string out;  // of the check that failed
};

class JudgedRuns {
 public:
  explicit JudgedRuns(std::string folder) : folder_(std::move(folder)) {}
  // Against the specifications of the system, or against one.
  [[nodiscard]] JudgedRun Judge(const cluster::SystemOptions& options, const std::string& spec = "") const;

 private:
  std::string folder_;
};

// Those that are about its protocol. What holds of every store is not asked: it misses every comparison that is left
// out.
[[nodiscard]] std::vector<std::string> SpecsOf(const std::string& system);

// What simulates the same run again and checks it, for a shell at the root of the repository.
[[nodiscard]] std::vector<std::string> SimulateArguments(const cluster::SystemOptions& options);
[[nodiscard]] std::string ReplayOf(const cluster::SystemOptions& options);

}  // namespace kelpie::cli
