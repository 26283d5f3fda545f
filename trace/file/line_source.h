// Events of a text file: JSON lines as docs/trace-format.md has them, or a log as in docs/logs.md. Private to this
// library.
//
//   LineSource source(input, options);
//
// Invariants: those of EventSource. What Resume passes over is one record. A record that is cut off by the end of the
// file is torn when it is right as far as it goes, and damage otherwise.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "trace/file/event_source.h"
#include "trace/file/input.h"
#include "trace/file/json_read.h"
#include "trace/file/log/continued_lines.h"
#include "trace/file/log/log_cache.h"
#include "trace/file/log/record_reader.h"
#include "trace/file/log/stamp_doubts.h"
#include "trace/file/log/stamp_order.h"
#include "trace/file/log/time_direction.h"

namespace kelpie::trace::file {

class LineSource final : public EventSource {
 public:
  // `input` must outlive the source and stand at the first line.
  LineSource(Input& input, ReaderOptions options);

  [[nodiscard]] Status Start() override;
  [[nodiscard]] Result<bool> Next(LocatedEvent& out, LeftOut& left_out) override;
  [[nodiscard]] Result<Resumed> Resume() override;
  [[nodiscard]] ReadWarnings Warnings() const override;

  // The header's clock error is final only once the first stamps were read.
  [[nodiscard]] bool is_learning_clock() const { return stamps_ && stamps_->is_learning(); }
  // The last event's seq does not follow the one before. In a log this shows that the field is the log's own.
  void NoteIrregularSeq(Error& error);

 private:
  // What the order of a line depends on, beside its event.
  struct LineFacts {
    std::string_view text;
    RecordSource source;
    Continuation continuation;
    bool is_text = false;
  };

  // Looks for a recording of the log, or else may begin one.
  void UseCache();
  void LeaveCache() {
    cache_key_.clear();
    recording_.reset();
  }
  // Goes on in the recording, if one was found that fits.
  [[nodiscard]] Status BeginReplay();
  // These two give the next line as it is written, in line_ and facts_. False at the end of the log.
  [[nodiscard]] Result<bool> ParseLine(LocatedEvent& out);
  [[nodiscard]] Result<bool> ReplayLine(LocatedEvent& out);
  void RecordLine(const LocatedEvent* line);
  void WarnOfRecord(ReadWarning warning);
  [[nodiscard]] Result<bool> SkipResentLines(Result<bool> found, LocatedEvent& out);
  // Gives the line its `stamp_ns`, and the time that LineTime reads.
  void ReadStamp(LocatedEvent& out, std::string_view text);
  // What LineTime adds to the stamps of this log. `first` is its first stamp, which `line` has.
  [[nodiscard]] std::int64_t FindWallShift(const TimeStamp& first, const LocatedEvent& line);
  // Warns if the field that gives LineTime is one of several.
  void DoubtTimeOf(const LocatedEvent& line);
  // Parses the next record that is not skipped into line_. False at the end of the log.
  [[nodiscard]] Result<bool> ReadRecord();
  [[nodiscard]] bool Parse(JsonFailure& failure);
  [[nodiscard]] bool NoteReservedFields();
  [[nodiscard]] bool SkipText();
  [[nodiscard]] Result<bool> NoteCut(Result<bool> found);
  // Completes an event that does not come from a line of Kelpie's own.
  [[nodiscard]] Status FinishLogEvent(LocatedEvent& out, LeftOut& left_out);
  [[nodiscard]] LogLine DescribeLine(const Event& event) const;
  void AddInnerLines(const Translation& translation, LogLine& log) const;
  // Without LogFields, an EDN map with Jepsen's `process` and `type` is a call or a return.
  void ReadJepsenKind(Event& event);
  [[nodiscard]] Status CheckCounter(const LocatedEvent& out);
  [[nodiscard]] Status CheckTime(LocatedEvent& out);
  // False unless ReaderOptions::late_lines has the rules asked about each line.
  [[nodiscard]] bool IsIgnored(LocatedEvent& line);

  // Makes a reserved field the log's own. Fails if an earlier line has used it with its reserved meaning.
  [[nodiscard]] Status Disown(std::string_view field);
  void AddOwnField(std::string_view field, const Place& place);
  [[nodiscard]] bool may_disown() const { return options_.is_foreign && !options_.is_verbatim && !has_header_; }
  [[nodiscard]] Place PlaceOf(std::uint64_t column) const;
  [[nodiscard]] Place PlaceOf(const LocatedEvent& line) const {
    return {.file = input_.path(), .line = line.line, .offset = line.offset};
  }

  Input& input_;
  ReaderOptions options_;
  std::string path_ = input_.path();  // of the first part
  RecordReader records_{input_, options_, [this](ReadWarning warning) { WarnOfRecord(std::move(warning)); }};
  LineOptions line_options_{.depth_max = options_.depth_max, .is_foreign = options_.is_foreign, .is_lenient = true};
  bool is_first_pending_ = false;  // the first line is an event and was not handed out
  ParsedLine line_;
  LineFacts facts_;

  std::string cache_key_;  // empty: the log is not cached
  std::shared_ptr<ParsedLog> recording_;
  std::string recorded_path_ = path_;
  std::shared_ptr<const ParsedLog> replayed_;
  std::optional<TapeReader> replay_;
  std::uint64_t line_count_ = 0;
  std::size_t replayed_warning_count_ = 0;

  std::shared_ptr<const LogLine> log_;  // what all lines share; null: nothing
  Seen used_fields_ = 0;                // that had their reserved meaning in a line so far
  std::optional<bool> names_nodes_;
  bool names_events_ = false;
  std::map<std::string, std::pair<std::int64_t, std::uint64_t>> counters_;  // the last of each node, and its line
  std::map<std::string, std::pair<std::int64_t, std::uint64_t>> times_;  // the greatest of each node, and its line
  std::int64_t latest_time_ = INT64_MIN;                                 // of all nodes
  TimeDirection direction_{options_};
  StampScale clock_{options_};
  bool sets_wall_time_ = false;       // log/line_time.h
  std::optional<std::int64_t> wall_shift_ns_;  // from the first stamp on
  bool is_time_doubted_ = false;
  StampDoubts stamp_doubts_{options_};
  TraceMargins margins_;
  std::optional<LineStamps> stamps_;  // with ReaderOptions::stamp_order
  std::size_t asked_count_ = 0;
  std::set<std::string> calling_;                 // processes of a Jepsen history
  std::uint64_t skipped_count_ = 0;
  Place first_skipped_;
};

}  // namespace kelpie::trace::file
