// One torture run: real processes under faults, while clients call them.
//
//   const TortureRun run = RunFaults(options, progress);
//
// The faults come one at a time, in rounds that have each kind once. After each fault the cluster must become healthy,
// and every actor must commit a call. At the end all nodes are killed and restarted, so that a lost commit, or a lost
// accepted call, shows in the last calls. No process is left when the function returns.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <string>
#include <vector>

#include "impl/torture/call_book.h"
#include "impl/torture/history.h"
#include "impl/torture/local_cluster.h"
#include "impl/torture/nemesis.h"
#include "impl/torture/workload.h"

namespace kelpie::torture {

struct TortureOptions {
  LocalClusterOptions cluster;
  std::vector<Nemesis::Fault> faults;
  std::uint64_t seed = 1;
  std::int64_t duration_ms = 0;  // the run goes on beyond it until each kind of fault has left evidence
};

struct FaultCount {
  std::string name;
  std::uint64_t injected = 0;
  std::uint64_t with_evidence = 0;
};

struct TortureRun {
  std::vector<FaultCount> faults;
  std::vector<ClientCall> history;
  std::vector<ToolEffect> tool_effects;
  ToolPrograms tool_programs;  // of the processes that recorded
  std::vector<ProbedStart> starts;
  bool has_all_records = false;  // etcd has given its commits, if it is the store
  CallCounts calls;
  std::uint64_t takeovers = 0;
  std::uint64_t migrations = 0;
  std::string stall;       // what did not happen in time, or which fault never left evidence; empty: nothing
  std::string unfinished;  // work that stood still for want of a call; empty: none
  std::string crash;       // which process ended by itself; empty: none
  std::string backlog;     // how a drained backlog differed from the accepted calls; empty: none did
};

// Writes a line to `progress` for each fault. Throws std::system_error if the machine refuses a file, port or process,
// and NoNamespacesError.
[[nodiscard]] TortureRun RunFaults(const TortureOptions& options, std::ostream& progress);

}  // namespace kelpie::torture
