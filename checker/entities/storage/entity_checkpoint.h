// The checkpoint of a check by entity, as a file.
//
// Format: the line {"format":"kelpie.entity_checkpoint/1.5"}, the fields below as bytes.h writes them, and the FNV-1a
// digest of both as 16 hexadecimal digits. Versions 1 and 1.1 lack the timers. Otherwise a version only allows content
// that earlier readers would misread: counts of hidden steps (1.1), entities that sleep through ticks and runs of lines
// (1.3), uncertain times (1.4), and the coverage of each candidate (1.5).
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
};

// An empty checkpoint of the check.
[[nodiscard]] EntityCheckpoint CheckpointOf(const Setup& setup, driver::CheckedBy by);
[[nodiscard]] std::string CheckpointBytes(const EntityCheckpoint& checkpoint);
// `own`: from CheckpointOf. It is an error if the file is of another specification, mapping or choice of options.
[[nodiscard]] tl::expected<EntityCheckpoint, observe::BadInput> ReadEntityCheckpoint(const std::string& path,
                                                                                     const EntityCheckpoint& own);

}  // namespace kelpie::entities
