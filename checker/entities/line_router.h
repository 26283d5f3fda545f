// Finds the keys of each line, and with them the shard and the workers that the line is for.
//
//   router.ReadKeys(events.written(), batch);
//   router.Route(*event, events.written(), batch);
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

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
  std::map<std::string, std::uint64_t> counts_by_log;  // of events, if EntityStart reads LineNumber
  // Transfer leaves out the rest.
  std::optional<std::int64_t> tick_time;     // of the last tick
  std::uint64_t run = 0;                     // as in EntityLine
  std::int64_t last_ns = LineTimes::kNone;   // of the last line that has a time
  std::optional<std::int64_t> scale_ns = 0;  // is added to each time; a checkpoint of an earlier release has none
};

template <typename Io, OfType<RouterState> T>
void Transfer(Io& io, T& state) {
  io(state.index, state.now_ns, state.digest, state.own_pairs, state.foreign_pairs, state.counts_by_log);
}

// The shards whose routers take a line; none stands for all. `turn`: its number, which spreads the lines without keys.
void ListShards(const trace::Event& event, const observe::LineKeys& keys, std::uint64_t turn, std::size_t shard_count,
                std::vector<std::size_t>& shards);

class LineRouter {
 public:
  // Both outlive the object.
  LineRouter(const Setup& setup, observe::Mapping& mapping) : setup_(setup), mapping_(mapping) {}

  // Into the next line of the batch, which is not full. False: the line has none, or Entities has no value for it.
  bool ReadKeys(const trace::Event& event, const trace::file::LocatedEvent& located, Batch& batch);
  // Of a line whose keys were read: the time of the tick that it makes for all shards, if any. Call it once a line.
  [[nodiscard]] std::optional<std::int64_t> TakeTick(const trace::Event& event,
                                                     const trace::file::LocatedEvent& located, const Batch& batch);
  // Adds that line, if it concerns this shard. It leaves an earlier event in the place of `event`.
  void Route(trace::Event& event, const trace::file::LocatedEvent& written, Batch& batch);
  // For a part of the log: the next line is the event `index` of a piece, and other pieces have `before` before it.
  void SkipTo(std::uint64_t before, std::uint64_t index) {
    piece_begin_ = before;
    state_.index = before + index - 1;
  }

  // A difference of declared times, in the unit of the times that the lines get. `line` has a declared time.
  [[nodiscard]] static std::int64_t DeclaredDurationOf(std::int64_t duration, const trace::file::LocatedEvent& line);

  [[nodiscard]] const RouterState& state() const { return state_; }
  [[nodiscard]] bool has_ticks() const { return mapping_.entities()->tick() != nullptr; }
  // The first line after the checkpoint was given its time, because the stamps have no dates.
  [[nodiscard]] bool has_skipped_pause() const { return shift_ns_ != 0; }
  void ForgetFileNumber() { file_.reset(); }
  // `meanings` is of the log, and may be null.
  void Restore(const RouterState& state, std::shared_ptr<const trace::file::StampMeanings> meanings = nullptr) {
    meanings_ = std::move(meanings);
    state_ = state;
    if (state.run == 0) state_.last_ns = state.now_ns;
    is_resumed_ = true;
  }

 private:
  // The line with the times that continue those of the checkpoint. It also changes those of `event`.
  [[nodiscard]] const trace::file::LocatedEvent& OnStoredScale(trace::Event& event,
                                                               const trace::file::LocatedEvent& line);
  [[nodiscard]] std::optional<std::int64_t> TimeOf(const trace::Event& event, const trace::file::LocatedEvent& located);
  // The time in nanoseconds by which a line with this `time` of LogFields is ordered.
  [[nodiscard]] std::int64_t DeclaredTimeOf(std::int64_t time, std::optional<std::int64_t> stamp_ns);
  [[nodiscard]] std::uint64_t CountInLog(const std::string& file);
  // False: it has added none.
  [[nodiscard]] bool AddTasks(const trace::Event& event, Batch& batch);

  const Setup& setup_;
  observe::Mapping& mapping_;
  RouterState state_;
  std::shared_ptr<const trace::file::StampMeanings> meanings_;
  trace::file::LocatedEvent scaled_;
  std::uint64_t piece_begin_ = 0;
  std::optional<std::uint32_t> file_;
  std::string file_name_;
  std::map<std::string, std::string> log_names_;  // by file
  std::string content_;                           // kept for its memory
  bool is_resumed_ = false;                       // and no line with a time was read since
  std::int64_t shift_ns_ = 0;                     // of stamps without a date
  std::optional<std::int64_t> latest_number_;     // of the declared times
  LinePosition last_tick_;                        // of EntityTick
  std::optional<std::int64_t> late_time_;         // of the line of the last TakeTick, if it is before that tick
};

}  // namespace kelpie::entities
