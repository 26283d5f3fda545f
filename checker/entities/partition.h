// Lets an engine such as Spark split a log by key, so that no shard reads all of it. python/kelpie/spark.py is its
// user.
//
//   return WriteRoutes(setup, input, events, mapping);      // --partition, for each piece of the log
//
//   PartReader part(setup);                                 // --part, for each shard
//   part.Route(event, located, router, batch);
//   part.Finish(result);
//
// A piece is some consecutive lines of one file. Its routes are a row for each event, and a last row about all:
//
//   LINE INDEX OFFSET DIGEST SHARDS    the first three count within the piece; SHARDS: `*`, or such as `0,3`
//   end EVENTS DIGEST PAIRS COUNT...   COUNT: the rows of each shard
//
// If LogFields has `clock_error`, and no --order is given, the file has the times of the piece's steps instead:
//
//   times
//   LINE TIME NODE                     in any order; NODE is a hash, or 0 if the log names no nodes
//   end ERROR IS_CONCURRENT NAMES_NODES
//
// The routes are then those of `--order file`, in which the parts are read too.
//
// A part is the lines of one shard, in a pipe. A file gives their places; a row is in it before its line is in the
// pipe:
//
//   clock ERROR                                            if times order the lines; no line is more than ERROR late
//   piece LINES BYTES EVENTS DIGEST PAIRS COUNT RUNS FILE  for each piece; LINES, BYTES and RUNS precede it in FILE
//   LINE INDEX OFFSET DIGEST [TIME RUN]                    for each line; `LINE 0 0 0` if it is no event
//   end
//
// A run is consecutive steps whose times do not decrease. It is a node, as the reader of the whole log has it.
//
// The digest of a row covers its numbers and the event as it was read, so a line that has changed, or that reads
// differently beside other lines, is an error. Only programs of one version exchange these files.
#pragma once

#include <cstdint>
#include <fstream>
#include <optional>
#include <string>
#include <vector>

#include "checker/driver/input/trace_input.h"
#include "checker/entities/line_router.h"

namespace kelpie::entities {

struct PassResult;

// It checks nothing, so its result is inconclusive or bad input.
[[nodiscard]] report::CheckCase WriteRoutes(const Setup& setup, const driver::TraceInput& input,
                                            driver::EventStream& events, observe::Mapping& mapping);

// ERROR of the row `clock`, which is in the file of --part before the check begins.
[[nodiscard]] std::optional<std::int64_t> ClockErrorOfPart(const CheckOptions& options);

// The rows of the file of --part, one at a time.
class PartRows {
 public:
  struct Piece {
    std::string file;
    std::uint64_t lines_before = 0;
    std::uint64_t bytes_before = 0;   // modulo 2^64, because OFFSET includes the lines of --partition-after
    std::uint64_t events_before = 0;  // in all files
    std::uint64_t event_count = 0;
    std::uint64_t rows_left = 0;  // of events
    std::uint64_t runs_before = 0;
  };
  struct Row {
    std::uint64_t line = 0;
    std::uint64_t index = 0;
    std::uint64_t offset = 0;
    std::uint64_t digest = 0;
    std::optional<std::int64_t> time_ns = {};
    std::uint64_t run = 0;
  };

  explicit PartRows(const std::string& path) : in_(path, std::ios::binary) {}

  // False: at the end, or at a fault.
  [[nodiscard]] bool Next();

  [[nodiscard]] const Piece& piece() const { return piece_; }
  [[nodiscard]] const Row& row() const { return row_; }
  [[nodiscard]] std::uint64_t count() const { return count_; }
  [[nodiscard]] trace::Place place() const { return {.file = piece_.file, .line = piece_.lines_before + row_.line}; }
  [[nodiscard]] const std::string& fault() const { return fault_; }
  // Of all lines of the pieces so far:
  [[nodiscard]] std::uint64_t log_digest() const { return log_digest_; }
  [[nodiscard]] std::uint64_t pair_count() const { return pair_count_; }
  [[nodiscard]] const std::vector<std::string>& files() const { return files_; }

 private:
  bool Fail(std::string fault);
  [[nodiscard]] bool BeginPiece(std::string_view text);

  std::ifstream in_;
  std::string text_;  // kept for its memory
  Piece piece_;
  Row row_;
  std::uint64_t count_ = 0;
  std::uint64_t log_digest_ = 0;
  std::uint64_t pair_count_ = 0;
  std::vector<std::string> files_;
  std::string fault_;
};

class PartReader {
 public:
  // `setup` outlives the object.
  explicit PartReader(const Setup& setup) : setup_(setup), rows_(setup.entities.part_file) {}

  // In place of the router's ReadKeys and Route.
  [[nodiscard]] std::optional<driver::StreamError> Route(trace::Event& event, const trace::file::LocatedEvent& located,
                                                         LineRouter& router, Batch& batch);
  // Makes the result one about the log, or an error if the part is incomplete.
  void Finish(PassResult& result);

 private:
  [[nodiscard]] driver::StreamError Error(std::string message, std::string hint) const;
  [[nodiscard]] driver::StreamError Mismatch() const;
  void MoveToLog(trace::Place& place) const;

  const Setup& setup_;
  PartRows rows_;
  trace::file::LocatedEvent placed_;  // without its event
  std::string content_;               // kept for its memory
};

}  // namespace kelpie::entities
