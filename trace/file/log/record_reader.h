// Splits a text log into records: its lines, the elements of a JSON array, EDN maps, the rows of a table, or the
// records of a log collector. Private to this library.
//
//   RecordReader records(input, options, warn);
//   while (*records.Next()) { use(records.record()); records.Consume(); }
//
// The rotated parts of a log are read one after another; each may have another notation, encoding and compression.
// Memory: one record, or one batch of OpenTelemetry.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "trace/file/input.h"
#include "trace/file/located_event.h"
#include "trace/file/log/collected_log.h"
#include "trace/file/log/field_use.h"
#include "trace/file/log/otlp.h"
#include "trace/file/log/table.h"
#include "trace/file/log/text_line.h"
#include "trace/file/read_warning.h"

namespace kelpie::trace::file {

class RecordReader {
 public:
  // `input` stands at the first byte of text. It and `options` must outlive the reader, which replaces `input` by each
  // later part of the log.
  RecordReader(Input& input, const ReaderOptions& options, std::function<void(ReadWarning)> warn)
      : input_(input), options_(options), warn_(std::move(warn)) {}

  // Whether the input begins with a JSON array of objects, or with EDN. Consumes nothing.
  [[nodiscard]] static Result<bool> BeginsListOrEdn(Input& input, const ReaderOptions& options);

  // By default every line is taken for JSON.
  void set_reads_text(bool reads_text) { reads_text_ = reads_text; }
  // The file has a header, so it holds events of the trace format and is no log of another program.
  void ReadEventsOnly() { lines_.ReadEventsOnly(); }

  // False at the end of the log. The record stays valid until Consume, which is also the way past a damaged one.
  [[nodiscard]] Result<bool> Next();
  void Consume(ByteClass byte_class = &InputCounts::record_bytes);
  [[nodiscard]] const Record& record() const { return record_; }
  [[nodiscard]] std::uint64_t line() const { return record_line_; }
  [[nodiscard]] std::uint64_t offset() const { return record_offset_; }

  // Whether the record is plain JSON that was not tested for a collector's wrapper.
  [[nodiscard]] bool is_unprobed() const {
    return !is_probed_ && record_.form == Record::Form::kJson && record_.prefix.empty() && lines_.reads_pairs();
  }
  // In place of Consume: Next then gives the record again, after that test.
  void Probe() {
    probes_left_ = 1;
    is_held_ = true;
  }

  // Gives the record values if its JSON is as LooseJson accepts it. Otherwise it may find that `failure` is a cut.
  [[nodiscard]] bool Repair(JsonFailure& failure);
  // Takes a failure to parse record().json. Returns false if the record is merely cut off by the end of the log.
  [[nodiscard]] Result<bool> RefuseJson(JsonFailure failure);
  // An error after which the next record cannot be found.
  [[nodiscard]] const std::optional<Error>& fatal_error() const { return fatal_error_; }
  // Where the log is cut off.
  [[nodiscard]] const std::optional<Place>& cut() const { return cut_; }

 private:
  enum class Layout : std::uint8_t {
    kUnknown,
    kLines,
    kTable,
    kJournalExport,
    kJsonObjects,
    kJsonArray,
    kEdn,
    kEdnList,
    kAfterList,
    kEnded
  };
  struct Beginning {
    Layout layout = Layout::kLines;
    std::size_t bracket = 0;  // of a list
  };

  [[nodiscard]] static Result<Beginning> FindBeginning(Input& input, const ReaderOptions& options);
  [[nodiscard]] Result<bool> NextWritten();
  [[nodiscard]] Result<bool> NextInFile();
  [[nodiscard]] Status BeginFile();
  [[nodiscard]] Status BeginLines();
  [[nodiscard]] Status EnterWrapper();
  [[nodiscard]] Result<bool> NextRow();
  [[nodiscard]] Result<bool> NextExportedEntry();
  [[nodiscard]] Result<bool> ReadMoreOf(const char* what);
  [[nodiscard]] Result<bool> NextUnwrapped();
  [[nodiscard]] CollectedLog::Outcome Unwrap(JsonFailure& failure);
  [[nodiscard]] CollectedLog::Outcome TakeFromBatch(JsonFailure& failure);
  void NoteBatch();
  [[nodiscard]] Result<bool> CheckLineEnds();
  [[nodiscard]] Result<bool> CheckEncoding();
  [[nodiscard]] Result<bool> NoteIndentedObject();
  [[nodiscard]] bool ReadIfContinued(JsonFailure& failure);
  void Warn(DoubtKind kind, std::string message) const;
  [[nodiscard]] Status OpenNextPart();
  [[nodiscard]] Result<bool> NextLine();
  [[nodiscard]] Result<bool> FindLineEnd(std::size_t& size);
  [[nodiscard]] Result<bool> ReadOtherLine();
  [[nodiscard]] Result<bool> NextElement();
  [[nodiscard]] Result<bool> ReadElement();
  [[nodiscard]] Result<bool> FindElementEnd(std::size_t& size);
  [[nodiscard]] Result<bool> BeginsIndentedText();
  // Consumes what separates elements. False at the end of the file.
  [[nodiscard]] Result<bool> SkipSeparators();
  // Consumes bytes that may hold line feeds.
  void Advance(std::size_t size);
  void AdvanceAs(ByteClass byte_class, std::size_t size);
  void BeginRecord(std::size_t size);
  // The position counts in the record as it is written.
  [[nodiscard]] Result<bool> Refuse(JsonFailure failure);
  [[nodiscard]] Error Fatal(ErrorKind kind, std::string message, std::string expected);
  [[nodiscard]] Error TooLong(const char* what);
  [[nodiscard]] bool is_edn() const { return layout_ == Layout::kEdn || layout_ == Layout::kEdnList; }
  [[nodiscard]] bool is_last_part() const { return next_part_ == options_.log.later_parts.size(); }

  Input& input_;
  const ReaderOptions& options_;
  std::function<void(ReadWarning)> warn_;
  TextLineReader lines_{options_};
  CollectedLog collected_{options_, lines_};
  OtlpBatch batch_{MayReadField(options_, "resourceLogs") || MayReadField(options_, "resourceSpans")};
  CollectedLog::LinePlace written_place_;  // of a record that holds or completes others
  bool has_reordered_ = false;
  std::optional<Table> table_;
  // JSON records that are tested for a collector's wrapper before the log counts as plain.
  std::uint64_t probes_left_ = options_.is_foreign ? options_.log_limits.collector_probes_max : 0;
  bool is_probed_ = false;
  bool is_held_ = false;      // the record as it is written is read again
  bool is_piece_ = false;     // the record is a part of a container's line
  std::size_t discards_ = 0;  // EDN values that `#_` comments out
  bool reads_text_ = false;
  Layout layout_ = Layout::kUnknown;
  char closer_ = ']';
  std::size_t wrapper_end_bytes_ = 0;  // of the object around the list, behind it
  bool needs_comma_ = false;
  std::size_t next_part_ = 0;
  std::uint64_t line_ = 1;  // of the input's position
  std::uint64_t column_ = 1;

  Record record_;
  std::string_view written_;  // the record in the file
  Translation translation_;
  std::size_t record_bytes_ = 0;  // with the line feed of a line
  std::size_t own_bytes_ = 0;     // what Consume counts for the record; in a batch, its share
  std::size_t line_end_bytes_ = 0;
  std::uint64_t record_line_ = 0;
  std::uint64_t record_offset_ = 0;
  bool is_line_ = true;
  bool is_terminated_ = true;
  std::optional<Error> fatal_error_;
  std::optional<Place> cut_;
};

}  // namespace kelpie::trace::file
