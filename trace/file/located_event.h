// What a reader of trace files is told and gives: its limits, an event with its place in the
// file, places to go to, and what damage it went around. trace_reader.h is the reader.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "trace/file/unpacked_limit.h"
#include "trace/value/event.h"
#include "trace/value/result.h"

namespace kelpie::trace::file {

enum class Format : std::uint8_t { kJsonLines, kKtrace, kItf, kDelimited, kTlcJson };  // the last two are only read

struct LocatedEvent;
struct LateLines;     // log/step_lines.h
struct LineTimeScale;  // log/line_time_scale.h
class LogCache;       // log/log_cache.h
struct ResentLines;   // log/resent_lines.h
class StampMeanings;  // log/stamp_meanings.h
struct StampOrder;    // log/stamp_order.h
struct TimeStamp;     // log/time_stamp.h

// Whether a rule takes the line.
using IsStep = std::function<bool(const LocatedEvent& line)>;

// Says what in a verbatim line of a log is its node, kind and order. The checker implements it with LogFields.
class Envelope {
 public:
  virtual ~Envelope() = default;
  // Fills in the event, whose only claim has the fields of the line.
  [[nodiscard]] virtual Status Read(LocatedEvent& line) = 0;

  bool names_node = false;
  bool is_causal = false;  // the order of the lines in a file means nothing between nodes
  bool has_time = false;
  bool has_order_or_seq = false;  // the user has said what orders the lines of each file
  std::optional<std::int64_t> clock_error_ns;
  std::optional<std::int64_t> time_decrease_max;  // from one line of a node to the next; absent: any
  bool has_late_line = false;            // a reader has seen a time decrease, however little
  const TimeStamp* last_stamp = nullptr;  // the time of the last line, if it is written as a stamp
  std::int64_t time_scale = 1'000'000'000;  // of LocatedEvent::time: one second, or 1 of a time that is a number
};

// Reserved fields that turned out to be a log's own after earlier lines had used them. The reader that finds one fails;
// readers that are opened later take it for the log's own from the first line on.
class OwnFields {
 public:
  void Add(const std::string& log, std::string field, Place place) {
    count_ += by_log_[log].emplace(std::move(field), std::move(place)).second ? 1 : 0;
  }
  [[nodiscard]] std::map<std::string, Place> Of(const std::string& log) const {
    const auto found = by_log_.find(log);
    return found == by_log_.end() ? std::map<std::string, Place>() : found->second;
  }
  [[nodiscard]] std::size_t count() const { return count_; }

 private:
  std::map<std::string, std::map<std::string, Place>> by_log_;
  std::size_t count_ = 0;
};

// A file as one of the logs in a folder.
struct LogOptions {
  std::vector<std::string> later_parts;  // of a rotated log, oldest first
  std::string name;                      // the node of lines that name none
  bool is_node = false;                  // no line names one
  bool has_dated_parts = false;          // their names give the day, so a time of day may begin again in each
};

// How far the readers of logs look ahead, and when a line counts as out of order. docs/logs.md has the rules.
struct LogLimits {
  std::size_t sample_lines_max = 64;           // at the beginning of a file; they decide its notation
  std::size_t sample_bytes_max = 256U << 10U;  // of those lines
  std::size_t title_rows_max = 16;             // above the header of a table; with more the file is text
  std::uint64_t collector_probes_max = 16;     // later JSON lines are parsed before they are tested for a collector
  std::uint64_t origin_lines_max = 10'000;     // of a file in a folder, in which its node and first time are sought
  std::int64_t late_ms_max = 5'000;            // of one line; a later one is the doubt time-goes-back
  std::int64_t late_run_ms_max = 1'000;        // the same for two lines in a row
  std::uint64_t late_lines_max = 32;           // in a row, however little late; more are that doubt too
};

struct ReaderOptions {
  int depth_max = 200;                       // of values, and of `steps`; deeper: kTooDeep
  std::size_t line_bytes_max = 16U << 20U;   // longer: kTooLong
  std::size_t frame_bytes_max = 16U << 20U;  // longer, as written: kTooLong
  std::size_t block_bytes_max = 64U << 20U;  // of a compressed block once unpacked; more: kTooLong
  std::size_t itf_bytes_max = 256U << 20U;   // of an ITF file, which is held whole; more: kTooLong
  std::size_t buffer_bytes = 256U << 10U;    // of the file at a time; grows up to a line or frame
  bool any_first_seq = false;                // each incarnation may begin at any seq
  bool is_foreign = false;  // JSON lines: fields that events do not have are arguments; see json_fields.h
  bool salvage = false;     // go on behind damage; see TraceReader
  std::size_t damage_reports_max = 1'000;  // kept by damage(); further ones are counted only
  // For files that are still written: called at the end of one, which is looked at again when it gives true. Not asked
  // once the file is closed: by `end` events of all its nodes, or by the trailer of a .ktrace file.
  std::function<bool(const std::string& file)> wait;
  std::uint64_t unpacked_bytes_max = kDefaultUnpackedBytesMax;  // of a gzip or zstd file; more: kTooLong
  bool skip_text = false;                          // skip lines of text, and the text around a line's JSON
  bool is_verbatim = false;                        // with is_foreign: no field name is reserved
  bool allows_plain_clocks = false;                // the caller handles LocatedEvent::has_plain_clock
  std::shared_ptr<Envelope> envelope;              // with is_verbatim; may be null
  std::shared_ptr<OwnFields> own_fields;           // may be null
  LogOptions log;
  // Whether the caller reads the field by its name, which confirms the header of a table. Null: it reads none.
  std::function<bool(const std::string& field)> reads_field;
  LogLimits log_limits;
  bool is_file_order = false;  // without an envelope: the order of a file holds between its nodes too
  bool keeps_stamps = false;   // the lines of a log get LocatedEvent::stamp_ns
  // Not null: the time stamps order the lines of a log.
  std::shared_ptr<const StampOrder> stamp_order;
  std::vector<std::string> left_out;  // logs of a folder that are not read
  bool reports_each_late_line = false;  // as time-goes-back, whatever `log_limits` allows
  // If set, it gets the bytes of the file as they are read, and then an empty view at its end.
  std::function<void(std::string_view bytes)> copy;
  std::shared_ptr<LogCache> cache = {};  // what earlier readers of the same finished logs have found; may be null
  bool is_read_again = false;            // so the parsed lines are worth keeping in `cache`
  // It is asked about the few lines whose times raise a doubt or an error, or settle one. Null: each line is a step.
  IsStep is_step = {};
  std::shared_ptr<StampMeanings> stamp_meanings = {};    // null: each reader of a log settles its own
  std::shared_ptr<const ResentLines> resent_lines = {};  // not null: these lines are left out
  std::shared_ptr<LateLines> late_lines = {};            // null: the stamps of ignored lines count like any others
  // Where the copy of a pipe is read: the name that its lines get, and the path of the copy.
  std::string pipe_name = {};
  std::string pipe_copy_path = {};
  std::shared_ptr<const LineTimeScale> line_time_scale = {};  // null: each log counts LineTime by itself
  // Patterns for the names of the files and subfolders that are no logs. With it, all other files of a folder are read.
  std::optional<std::vector<std::string>> ignored_files = {};
};

struct LocatedEvent {
  Event event;
  std::string file;
  std::uint64_t offset = 0;  // of the event's line or frame; of the block it lies in
  std::uint64_t line = 0;    // 1-based; 0 in a .ktrace file
  bool has_plain_clock = false;         // event.vclock holds (0, counter), and a counter is no seq
  std::optional<std::int64_t> counter;  // the seq that an Envelope gives; it may skip values
  // From an Envelope, in the unit of hybrid_ns:
  std::optional<std::int64_t> time;
  std::optional<std::int64_t> end_time;  // the event is a call, and its line stands for the return too
  bool is_sorted_by_time = false;        // its place in the file means nothing
  std::optional<std::int64_t> stamp_ns;  // a time in the line that nothing else reads; only differences have a meaning
  bool is_ignored = false;  // no rule takes it; readers ask that only if ReaderOptions::late_lines says so
  std::optional<std::int64_t> settled_ns = {};  // of followed logs that are sorted: no later line has an earlier time
  bool is_late = false;  // its declared time is earlier than that of a line above it, whose hybrid_ns it may have got
};

// Where reading shall begin: at the n-th event of the file, counted from 1; at the event with
// an id; or at the first event that begins at or behind a byte of the file.
struct Position {
  enum class Kind : std::uint8_t { kNumber, kId, kOffset };
  Kind kind = Kind::kNumber;
  std::uint64_t number = 1;  // of the event, or of the byte
  EventId id;

  // `event_number` counts the event in its file or run.
  [[nodiscard]] bool IsReachedBy(const LocatedEvent& event, std::uint64_t event_number) const {
    if (kind == Kind::kId) return event.event.id == id;
    return (kind == Kind::kNumber ? event_number : event.offset) >= number;
  }
};

// Bytes that a salvaging reader passed over.
struct Damage {
  Error error;
  std::uint64_t begin = 0;  // end exclusive
  std::uint64_t end = 0;
};

}  // namespace kelpie::trace::file
