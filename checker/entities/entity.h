// What is known of one entity, and what comes of its check.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "checker/entities/entity_line.h"
#include "checker/entities/hidden_counts.h"
#include "checker/refine/frontier.h"
#include "checker/refine/verdict.h"

namespace kelpie::entities {

// Why an entity may be in states that are not known. A rejected line is then inconclusive, and with kForgotten any
// line is.
enum class Loss : std::uint8_t {
  kNone,
  kDroppedLines,  // lines were dropped while only some states were known
  kOrders,        // not all orders of concurrent lines were tried
  kLateLine,      // a line may precede one that is not kept
  kForgotten,     // the key may have been dropped for --max-entities
  kEarlyLine,     // a line may precede one about all entities, which was read while the key was unknown
};

// The states before the first kept line of an entity.
struct Origin {
  enum class Kind : std::uint8_t {
    kInit,
    kEntityStart,  // at the line that was read first; Replayer also tries kLateStart for it
    kStates,
    kLateStart,  // EntityStart at the line of FindLateStart
  };

  Kind kind = Kind::kInit;
  Loss loss = Loss::kNone;
  std::string states = {};  // of kStates, as state_codec.h writes them; they may have regions

  [[nodiscard]] bool is_entity_start() const { return kind == Kind::kEntityStart || kind == Kind::kLateStart; }
  // The first loss is the one that a report names.
  void Lose(Loss other) {
    if (loss == Loss::kNone) loss = other;
  }
};

template <typename Io, OfType<Origin> T>
void Transfer(Io& io, T& origin) {
  io(origin.kind, origin.loss, origin.states);
}

// Consecutive lines of one entity. The ordinary checker needs nothing else to check them.
struct Segment {
  Origin origin;
  std::uint64_t earlier_count = 0;  // of the entity's lines before these
  std::string lines = {};           // as AppendLine writes them
};

template <typename Io, OfType<Segment> T>
void Transfer(Io& io, T& segment) {
  io(segment.origin, segment.earlier_count, segment.lines);
}

struct Entity {
  // States that explain the lines. Empty: none of those that were followed does, and the kept lines await a replay.
  refine::Frontier frontier;
  Segment kept;
  std::optional<Origin> other;     // from EntityStart, for the case that `kept.origin` does not explain the lines
  std::optional<Segment> earlier;  // for the report: it leads to `kept.origin`, or has violated a temporal property
  LineTimes dropped;               // of the lines before `kept`
  std::uint32_t kept_count = 0;
  std::uint32_t counted = 0;     // the first kept lines, which the coverage has
  std::uint32_t tick_count = 0;  // since its last step; a checkpoint does not have it
  bool is_exact = true;          // `frontier` has all states to which the kept lines lead from `kept.origin`
  bool has_concurrent_lines = false;
  bool is_assumed = false;           // `other` has become the origin
  bool is_done = false;              // EntityDone holds, and no liveness obligation is open
  bool is_counted = true;            // its last line counts for the coverage
  HiddenCounts counted_hidden = {};  // what the tally has in place of the trails of the candidates
};

// Without the frontier and `counted_hidden`, which state_codec.h writes.
template <typename Io, OfType<Entity> T>
void Transfer(Io& io, T& entity) {
  io(entity.kept, entity.other, entity.earlier, entity.dropped, entity.kept_count, entity.counted, entity.is_exact,
     entity.has_concurrent_lines, entity.is_assumed, entity.is_done);
}

// What reproduces the result of one entity.
struct Replay {
  std::string key;
  Segment segment;  // in the order that got furthest
  std::optional<Segment> earlier = {};
  bool is_assumed = false;
  bool is_at_end = false;  // of the log, so liveness is decided
  bool is_closed = false;  // and the run has ended
  bool lacks_key = false;  // Entities has no value for the one line
};

template <typename Io, OfType<Replay> T>
void Transfer(Io& io, T& replay) {
  io(replay.key, replay.segment, replay.earlier, replay.is_assumed, replay.is_at_end, replay.is_closed,
     replay.lacks_key);
}

struct Failure {
  refine::Verdict verdict = refine::Verdict::kViolates;
  std::string cause;
  LinePosition position;
  std::uint64_t line_count = 0;  // of the entity, up to the failed line
  std::int64_t time_ns = LineTimes::kNone;
  Replay replay;
  refine::InvariantSet tested = {};  // before the failed line; a checkpoint has them in its tally
};

template <typename Io, OfType<Failure> T>
void Transfer(Io& io, T& failure) {
  io(failure.verdict, failure.cause, failure.position, failure.line_count, failure.time_ns, failure.replay);
}

}  // namespace kelpie::entities
