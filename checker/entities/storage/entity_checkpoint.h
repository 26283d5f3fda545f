// The checkpoint of a check by entity, as a file.
//
// Format: the line {"format":"kelpie.entity_checkpoint/1"}, the fields below as bytes.h writes them, and the FNV-1a
// digest of both as 16 hexadecimal digits. In version 1.1 the states may have counts of hidden steps, which a reader of
// version 1 would take for the size of a state. In version 1.3 entities may sleep through ticks, which those readers
// would not make up for, and a line may have a run. In version 1.4 the time of a line may be uncertain.
#pragma once

#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "checker/entities/line_router.h"
#include "checker/entities/result/findings.h"
#include "checker/entities/result/tally.h"
#include "checker/entities/storage/log_position.h"

namespace kelpie::entities {

struct EntityCheckpoint {
  driver::CheckedBy by;
  std::string options;  // those that decide which lines an entity has, and which behaviors explain them
  std::vector<std::string> files = {};
  std::vector<LogPart> parts = {};
  RouterState router = {};
  Tally tally = {};
  FindingsState findings = {};
  std::vector<std::string> workers = {};  // as Worker::Save returns them
  std::vector<std::string> failed = {};   // as Worker::SaveFailed returns them
  std::vector<std::string> timers = {};   // as Timekeeper::Save returns them; empty: there was no tick
  bool has_coarse_times = false;          // a line may have Event::uncertainty_ns
  bool has_hidden_actions = false;        // with `timers`, it chooses the version that is written
};

// An empty checkpoint of the check.
[[nodiscard]] EntityCheckpoint CheckpointOf(const Setup& setup, driver::CheckedBy by);
[[nodiscard]] std::string CheckpointBytes(const EntityCheckpoint& checkpoint);
// `own`: from CheckpointOf. It is an error if the file is of another specification, mapping or choice of options.
[[nodiscard]] tl::expected<EntityCheckpoint, observe::BadInput> ReadEntityCheckpoint(const std::string& path,
                                                                                     const EntityCheckpoint& own);

}  // namespace kelpie::entities
