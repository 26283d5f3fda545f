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

// Consecutive steps whose times do not decrease.
struct Run {
  std::uint64_t number = 0;
  std::int64_t last_ns = LineTimes::kNone;

  std::uint64_t Add(std::int64_t time_ns) { return number += time_ns < std::exchange(last_ns, time_ns) ? 1 : 0; }
};

template <typename Io, OfType<Run> T>
void Transfer(Io& io, T& run) {
  io(run.number, run.last_ns);
}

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
  Run run;                                   // of a log without a declared order
  std::map<std::string, Run> runs_by_node;   // of one whose declared times are not sorted
  std::int64_t clock_shift_ns = 0;           // is added to a time without a date, if nodes are concurrent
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
  // All outlive the object. Only Route needs `rules`.
  LineRouter(const Setup& setup, observe::Mapping& mapping, driver::EventMapper* rules = nullptr)
      : setup_(setup), mapping_(mapping), rules_(rules) {}

  // Into the next line of the batch, which is not full. False: the line has none, or Entities has no value for it.
  bool ReadKeys(const trace::Event& event, const trace::file::LocatedEvent& located, Batch& batch);
  // Of a line whose keys were read: the time of the tick that it makes for all shards, if any. Call it once a line.
  [[nodiscard]] std::optional<std::int64_t> TakeTick(const trace::Event& event,
                                                     const trace::file::LocatedEvent& located, const Batch& batch);
  // Adds that line, and leaves an earlier event in the place of `event`. False: it does not concern this shard.
  bool Route(trace::Event& event, const trace::file::LocatedEvent& written, Batch& batch);
  // Before the workers get the batch.
  void EndBatch(const Batch& batch) {
    FindLastStep(batch);
    searched_count_ = 0;
  }
  // For a part of the log: the next line is the event `index` of a piece, and other pieces have `before` before it.
  void SkipTo(std::uint64_t before, std::uint64_t index) {
    piece_begin_ = before;
    state_.index = before + index - 1;
  }

  // Returns the factor from the declared times to those that the lines get. `first` is the first step with a time.
  std::int64_t LearnUnit(const trace::file::LocatedEvent& first);

  [[nodiscard]] const RouterState& state() const { return state_; }
  [[nodiscard]] bool has_ticks() const { return mapping_.entities()->tick() != nullptr; }
  // The first line after the checkpoint was given its time, because the stamps have no dates.
  [[nodiscard]] bool has_skipped_pause() const { return shift_ns_ != 0; }
  void ForgetFileNumber() { file_.reset(); }
  // `meanings` is of the log, and may be null.
  void Restore(const RouterState& state, std::shared_ptr<const trace::file::StampMeanings> meanings = nullptr) {
    meanings_ = std::move(meanings);
    state_ = state;
    if (state.run.last_ns == LineTimes::kNone) state_.run.last_ns = state.now_ns;
    previous_ns_ = state_.run.last_ns;
    is_resumed_ = true;
  }

 private:
  // The line with the times that continue those of the checkpoint. It also changes those of `event`.
  [[nodiscard]] const trace::file::LocatedEvent& OnStoredScale(trace::Event& event,
                                                               const trace::file::LocatedEvent& line);
  [[nodiscard]] std::optional<std::int64_t> TimeOf(const trace::Event& event, const trace::file::LocatedEvent& located);
  [[nodiscard]] std::int64_t OnClockOfCheckpoint(std::int64_t time, bool is_step);
  [[nodiscard]] bool IsStep(const trace::Event& event, const LinePosition& position);
  // Continues `state_.run` up to the last step of the batch.
  void FindLastStep(const Batch& batch);
  // Of a line without a declared order. False: it is ignored, and its stamp is out of place.
  [[nodiscard]] bool TakeStamp(const trace::Event& event, const LinePosition& position, std::int64_t time_ns,
                               const Batch& batch);
  [[nodiscard]] std::uint64_t CountInLog(const std::string& file);
  // False: it has added none.
  [[nodiscard]] bool AddTasks(const trace::Event& event, Batch& batch);

  const Setup& setup_;
  observe::Mapping& mapping_;
  driver::EventMapper* rules_;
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
  std::int64_t unit_ = 1;                         // as LearnUnit returns it
  std::int64_t previous_ns_ = LineTimes::kNone;   // of the last line that may be a step
  std::size_t searched_count_ = 0;                // the lines of the batch that FindLastStep has seen
  LinePosition last_tick_;                        // of EntityTick
  std::optional<std::int64_t> late_time_;         // of the line of the last TakeTick, if it is before that tick
};

}  // namespace kelpie::entities
