// Starts nodes on data that they must not serve from, and notes whether they do.
//
//   std::vector<ProbedStart> starts;
//   const bool is_complete = ProbeStarts(cluster, "run/probes/1", starts);
//
// The nodes form small clusters of their own, with the embedded store, on the loopback interface and without records.
// A restored store may serve until a node notices it, which would break the promises to the run's clients.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "impl/torture/file_steps.h"
#include "impl/torture/local_cluster.h"

namespace kelpie::torture {

struct ProbedStart {
  std::string defect;  // "none": the data is sound
  bool serves = false;
  std::vector<FileStep> file_steps = {};        // empty: the process was not watched
  std::optional<bool> takes_foreign_call = {};  // none: no client of another cluster had its address
};

// Returns whether it could make every defect. It takes its settings from `cluster`, and throws what Await throws.
[[nodiscard]] bool ProbeStarts(LocalCluster& cluster, const std::string& folder, std::vector<ProbedStart>& starts);

}  // namespace kelpie::torture
