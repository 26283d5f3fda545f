// Finds the keys of each line, and with them the shard and the workers that the line is for.
//
//   router.ReadKeys(events.written(), batch);
//   router.Route(*event, events.written(), batch);
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "checker/entities/batch.h"
#include "checker/entities/entity_side.h"
#include "trace/file/located_event.h"

namespace kelpie::entities {

// How far the log has been read.
struct RouterState {
  std::uint64_t index = 0;
  std::int64_t now_ns = LineTimes::kNone;
  std::uint64_t digest = 0;  // of the lines; only shards have it
  std::uint64_t own_pairs = 0;
  std::uint64_t foreign_pairs = 0;
};

template <typename Io, OfType<RouterState> T>
void Transfer(Io& io, T& state) {
  io(state.index, state.now_ns, state.digest, state.own_pairs, state.foreign_pairs);
}

class LineRouter {
 public:
  // Both outlive the object.
  LineRouter(const Setup& setup, observe::Mapping& mapping) : setup_(setup), mapping_(mapping) {}

  // Into the next line of the batch, which is not full. False: the line has none, or Entities has no value for it.
  bool ReadKeys(const trace::Event& event, const trace::file::LocatedEvent& located, Batch& batch);
  // Adds that line, if it concerns this shard. It leaves an earlier event in the place of `event`.
  void Route(trace::Event& event, const trace::file::LocatedEvent& located, Batch& batch);

  [[nodiscard]] const RouterState& state() const { return state_; }
  void Restore(const RouterState& state) {
    state_ = state;
    is_resumed_ = true;
  }

 private:
  [[nodiscard]] std::optional<std::int64_t> TimeOf(const trace::Event& event, const trace::file::LocatedEvent& located);
  // False: it has added none.
  [[nodiscard]] bool AddTasks(const trace::Event& event, Batch& batch);

  const Setup& setup_;
  observe::Mapping& mapping_;
  RouterState state_;
  std::optional<std::uint32_t> file_;
  std::string file_name_;
  std::string content_;        // kept for its memory
  bool is_resumed_ = false;    // and no line with a time was read since
  std::int64_t shift_ns_ = 0;  // of stamps without a date
};

}  // namespace kelpie::entities
