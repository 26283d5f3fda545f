// Lines of the log on their way from the thread that reads to those that check.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "checker/entities/entity.h"
#include "checker/observe/mapping/line_keys.h"

namespace kelpie::entities {

struct Batch {
  static constexpr std::size_t kLinesMax = 256;

  // Of a line that is behind the time of the log, as EntityTick reads it.
  struct Lateness {
    std::int64_t own_time = 0;
    LinePosition ahead;      // the line that set the time of the log; it is empty after a checkpoint
    bool is_slight = false;  // its stamp is late by no more than LineOrder::MayBeLate allows
  };
  struct Line {
    EntityLine line;
    observe::LineKeys keys;
    std::int64_t now_ns = LineTimes::kNone;  // the latest time in the log up to this line
    std::int64_t tick_time = 0;              // for tasks of kTick
    std::optional<Lateness> late;
  };
  struct Task {
    enum class Kind : std::uint8_t { kOne, kAll, kKeyless, kTick };

    std::uint16_t line = 0;
    std::uint16_t key = 0;  // of kOne, like the next
    std::uint64_t hash = 0;
    Kind kind = Kind::kOne;
    bool is_counted = false;  // of all tasks for one line, in all shards, exactly one is
  };
  // What concerns one worker.
  struct Share {
    std::vector<Task> tasks;
    std::vector<Failure> failures;
    bool has_overflow = false;  // an entity was not added, because too many are open
  };

  std::vector<Line> lines = std::vector<Line>(kLinesMax);  // those beyond `size` are kept for their memory
  std::size_t size = 0;
  std::vector<Share> shares;
  // After the last line, which may have no task:
  std::int64_t now_ns = LineTimes::kNone;
  std::uint64_t index = 0;
};

}  // namespace kelpie::entities
