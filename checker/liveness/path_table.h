// Numbers the paths of the state that atoms have read, and finds those that a step changes.
//
//   const PathId id = table.Add(path);
//   table.AddChanged(before, after, changed);
//
// The paths form a tree, and a step is compared only along its branches. Cost: that of finding the changed entries of
// those values (value/function_changes.h). Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <unordered_map>
#include <vector>

#include "checker/eval/atom_reads.h"
#include "checker/value/value_order.h"

namespace kelpie::liveness {

using PathId = std::uint32_t;

class PathTable {
 public:
  // `has_step_atoms`: a value that cannot be compared with the one before it changes every path (eval/atom_reads.h).
  PathTable(std::size_t variable_count, std::size_t size_max, bool has_step_atoms);

  // If the table is full, the number is that of a prefix, which changes whenever the path does.
  [[nodiscard]] PathId Add(const eval::StatePath& path);
  // Appends at least the paths whose value, membership or evaluation error differs between the states.
  void AddChanged(const eval::State& before, const eval::State& after, std::vector<PathId>& changed) const;

 private:
  struct Node {
    std::unordered_map<eval::Value, PathId, eval::ValueHash, eval::ValueSame> children;
    std::vector<eval::Value> samples;  // one key of each shape whose membership was tested
  };

  [[nodiscard]] bool AddSample(PathId id, const eval::Value& key);
  void AddChanged(PathId id, const eval::Value& before, const eval::Value& after, std::vector<PathId>& changed) const;
  void AddAllFrom(PathId id, std::vector<PathId>& changed) const;

  std::vector<Node> nodes_;  // by PathId; the variables come first
  std::size_t size_max_;
  bool has_step_atoms_;
};

}  // namespace kelpie::liveness
