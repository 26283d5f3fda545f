// The options of a check whose mapping defines Entities (docs/entities.md), each with its flag.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checker/report/entity_report.h"
#include "trace/value/result.h"

namespace kelpie::driver {

struct EntityOptions {
  struct Acceptance {
    std::string cause;  // as report::EntityCause::title
    trace::Place place;
  };

  std::optional<std::string> key;    // --entity
  std::vector<Acceptance> accepted;  // --accept
  std::string failures_file;         // --write-failures
  std::size_t shard = 0;             // --shard, from 0 on
  std::size_t shard_count = 1;
  std::size_t jobs = 1;                // --jobs: threads that check entities, beside the one that reads
  std::uint64_t keys_max = 4'000'000;  // --max-entities
  // See checker/entities/partition.h.
  std::string partition_file;         // --partition
  std::uint64_t partition_after = 0;  // --partition-after
  std::string part_file;              // --part
  // Gets each failure that is not accepted, on the calling thread, soon after its line was read.
  std::function<void(const report::EntityFailure&)> on_failure;

  std::size_t kept_lines = 16;  // of one entity, before older ones are dropped; no option of the command sets it
};

}  // namespace kelpie::driver
