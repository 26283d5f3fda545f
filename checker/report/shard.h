// Which part of which work a call of `check --shard I/N` did. `kelpie report` compares these fields to decide whether
// several results together are one whole check.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace kelpie::report {

struct Shard {
  std::size_t index = 1;
  std::size_t count = 1;
  std::size_t trace_count = 0;                      // of all shards
  std::string traces_digest;                        // of the names of those traces, in their order
  std::vector<std::string> options;                 // for each check, those that can change its results
  std::map<std::string, std::string> file_digests;  // the modules and model files that this shard read, by path
  bool has_earlier_coverage = false;                // --covered
  std::vector<std::string> required;    // the names of the checks with --require-coverage; "" has no project
  std::vector<std::size_t> split = {};  // the positions of the logs that all shards read, each for its own entities
};

}  // namespace kelpie::report
