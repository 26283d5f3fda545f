// Takes a program's lines out of the records that Docker, Kubernetes (CRI), journald, OpenTelemetry and the exports of
// log services put around them. Private to this library.
//
//   CollectedLog log(options, lines);
//   if (log.Unwrap(json, place, record, translation, failure) == CollectedLog::Outcome::kRecord) use(record);
//
// Docker, CRI and journald cut a long line into pieces, which are joined for each stream. Memory: line_bytes_max.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/log/text_line.h"

namespace kelpie::trace::file {

// Whether the text begins like the output of `journalctl -o json` or `-o json-pretty`.
[[nodiscard]] bool IsJournalEntry(std::string_view text);

// Adds the fields of the first entry of `journalctl -o export`. Returns its size, or nothing if no empty line ends it.
[[nodiscard]] std::optional<std::size_t> ReadExportedEntry(std::string_view text, FieldList& fields);

// False if the fields of a JSON line rule out that it is a collector's record. Cost: a few instructions for a field.
[[nodiscard]] bool MayBeCollected(const std::vector<Value::Field>& fields);

class CollectedLog {
 public:
  enum class Outcome : std::uint8_t {
    kOther,  // no record of a collector
    kRecord,
    kPiece,          // the line goes on in a later record
    kEarlierRecord,  // the piece before was a whole line; this record must be given again
    kFailed,
  };
  struct LinePlace {
    std::uint64_t line = 0;
    std::uint64_t offset = 0;
  };

  // `lines` reads the messages. It and `options` must outlive this.
  CollectedLog(const ReaderOptions& options, TextLineReader& lines) : options_(options), lines_(lines) {}

  // Each `record` refers to `out` and to this, until the next call. `out` must be clear.
  [[nodiscard]] Outcome UnwrapJson(std::string_view json, LinePlace place, Record& record, Translation& out,
                                   JsonFailure& failure);
  [[nodiscard]] Outcome UnwrapCri(std::string_view line, LinePlace place, Record& record, Translation& out,
                                  JsonFailure& failure);
  // The fields of an entry of the journal are in `out`.
  [[nodiscard]] Outcome UnwrapJournal(LinePlace place, Record& record, Translation& out, JsonFailure& failure);
  // Adds to the fields in `out` those of the message in the field `key`.
  [[nodiscard]] Outcome ReadMessageIn(std::string_view key, Record& record, Translation& out, JsonFailure& failure);
  // At the end of the log: a line whose last piece never came, and the place of the piece before.
  [[nodiscard]] Outcome TakeUnfinished(LinePlace& place, Record& record, Translation& out, JsonFailure& failure);
  // Of the last piece of the last line that was joined.
  [[nodiscard]] const LinePlace& joined_place() const { return joined_place_; }

 private:
  enum class Collector : std::uint8_t { kDocker, kCri, kJournal };
  struct Pieces {
    Collector collector = Collector::kDocker;
    std::string text;
    FieldList fields;  // of the first piece
    LinePlace place;
    std::vector<std::size_t> guessed_cuts;  // in `text`, where no field says that the line goes on
    std::uint64_t count = 0;
    std::uint64_t lines_before = 0;  // line_count_ at the last piece
    bool has_gap = false;
  };
  using Streams = std::map<std::string, Pieces>;

  [[nodiscard]] Outcome UnwrapDocker(FieldList fields, LinePlace place, Record& record, Translation& out,
                                     JsonFailure& failure);
  [[nodiscard]] bool IsPieceOfDocker(std::string_view text);
  [[nodiscard]] bool IsCutJson(std::string_view text) const;
  [[nodiscard]] bool WasWholeLine(const Pieces& pieces, std::string_view next) const;
  void Append(Pieces& pieces, std::string_view text, LinePlace place);
  [[nodiscard]] Outcome Keep(JsonFailure& failure) const;
  [[nodiscard]] Outcome Finish(Streams::iterator stream, bool may_be_cut, Record& record, Translation& out,
                               JsonFailure& failure);

  const ReaderOptions& options_;
  TextLineReader& lines_;
  Streams streams_;  // that have an unfinished line
  std::size_t kept_bytes_ = 0;
  std::uint64_t line_count_ = 0;  // that were finished
  LinePlace joined_place_;
  // Some forwarders remove the line feed from Docker's records.
  bool has_line_feeds_ = false;
  bool has_bare_lines_ = false;
  std::string message_;
};

}  // namespace kelpie::trace::file
