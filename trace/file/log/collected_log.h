// Takes a program's lines out of the records that Docker, Kubernetes (CRI), journald and OpenTelemetry put around them.
// Private to this library.
//
//   CollectedLog log(options, lines);
//   if (log.Unwrap(json, place, record, translation, failure) == CollectedLog::Outcome::kRecord) use(record);
//
// Docker and CRI cut a long line into pieces, which are joined for each of the two streams. Memory: two lines.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "trace/file/log/text_line.h"

namespace kelpie::trace::file {

// Whether the text begins like the output of `journalctl -o json` or `-o json-pretty`.
[[nodiscard]] bool IsJournalEntry(std::string_view text);

// Adds the fields of the first entry of `journalctl -o export`. Returns its size, or nothing if no empty line ends it.
[[nodiscard]] std::optional<std::size_t> ReadExportedEntry(std::string_view text, FieldList& fields);

class CollectedLog {
 public:
  enum class Outcome : std::uint8_t {
    kOther,  // no record of a collector
    kRecord,
    kPiece,  // the line goes on in a later record
    kFailed,
  };
  struct LinePlace {
    std::uint64_t line = 0;
    std::uint64_t offset = 0;
  };

  // `lines` reads the messages, and must outlive this.
  CollectedLog(const ReaderOptions& options, TextLineReader& lines)
      : brackets_max_(5 * options.depth_max + 16), line_bytes_max_(options.line_bytes_max), lines_(lines) {}

  // Each `record` refers to `out` and to this, until the next call. `out` must be clear.
  [[nodiscard]] Outcome UnwrapJson(std::string_view json, LinePlace place, Record& record, Translation& out,
                                   JsonFailure& failure);
  [[nodiscard]] Outcome UnwrapCri(std::string_view line, LinePlace place, Record& record, Translation& out,
                                  JsonFailure& failure);
  // Adds to the fields in `out` those of the message in the field `key`.
  [[nodiscard]] Outcome ReadMessageIn(std::string_view key, Record& record, Translation& out, JsonFailure& failure);
  // At the end of the log: a line whose last piece never came, and the place of the piece before.
  [[nodiscard]] Outcome TakeUnfinished(LinePlace& place, Record& record, Translation& out, JsonFailure& failure);

 private:
  struct Pieces {
    std::string text;
    FieldList fields;  // of the first piece
    LinePlace place;
    bool is_cri = false;
  };

  [[nodiscard]] Outcome UnwrapDocker(FieldList fields, LinePlace place, Record& record, Translation& out,
                                     JsonFailure& failure);
  [[nodiscard]] bool IsPieceOfDocker(std::string_view text);
  [[nodiscard]] Outcome Keep(const Pieces& pieces, JsonFailure& failure) const;
  [[nodiscard]] Outcome Finish(std::optional<Pieces>& pieces, bool may_be_cut, Record& record, Translation& out,
                               JsonFailure& failure);

  int brackets_max_;
  std::size_t line_bytes_max_;
  TextLineReader& lines_;
  std::array<std::optional<Pieces>, 2> streams_;  // stdout and stderr
  bool has_line_feeds_ = false;                   // some forwarders remove them from Docker's records
  std::string message_;
};

}  // namespace kelpie::trace::file
