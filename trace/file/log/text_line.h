// Finds the structure in the lines of a log that do not begin with JSON. Private to this library.
//
//   TextLineReader lines(options);
//   lines.Read(R"(10:00 INFO pid=7 {"op":"lock"})", false, record, translation, failure);   // {"op":"lock","pid":7}
//
// A line keeps its text and every field that can be read from it. Damaged JSON is a failure in a JSON log, which is one
// where at least half of the lines have an object. In other logs it is text with a warning. Cost: linear.
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>

#include "trace/file/json_cursor.h"
#include "trace/file/located_event.h"
#include "trace/file/log/continued_lines.h"
#include "trace/file/log/line_split.h"
#include "trace/file/log/record.h"

namespace kelpie::trace::file {

// What the lines of a log so far say about its notation.
struct LineCounts {
  std::uint64_t with_object = 0;
  std::uint64_t logfmt = 0;
  std::uint64_t text = 0;
  std::uint64_t text_with_pairs = 0;              // of the lines that were read
  std::uint64_t ahead = 0;                        // lines that are counted, and not yet read
  std::set<std::string, std::less<>> first_keys;  // of the first object

  void Add(std::uint64_t& count) { ahead > 0 ? --ahead : ++count; }
  [[nodiscard]] bool IsHalf(std::uint64_t count) const { return count > 0 && 2 * count >= with_object + logfmt + text; }
};

class TextLineReader {
 public:
  explicit TextLineReader(const ReaderOptions& options)
      : depth_max_(options.depth_max), is_verbatim_(options.is_verbatim), reads_pairs_(options.is_foreign) {}

  // From now on the log holds events of the trace format: text around them has no fields, and all damage is a failure.
  void ReadEventsOnly() { reads_pairs_ = false; }
  [[nodiscard]] bool reads_pairs() const { return reads_pairs_; }
  // Counts the first lines of a file in advance, so that damage in them is treated like damage in later ones.
  void CountAhead(std::string_view lines);
  [[nodiscard]] LineCounts& counts() { return counts_; }

  // `record` refers to `line` and `out`, whose fields it includes. `may_be_cut`: no line end follows the line.
  // `margin`: the size of what a collector has put before the program's text.
  [[nodiscard]] bool Read(std::string_view line, bool may_be_cut, Record& record, Translation& out,
                          JsonFailure& failure, std::size_t margin = 0);
  // The same for the message in a record of a log collector. No name in it is reserved.
  [[nodiscard]] bool ReadMessage(std::string_view message, bool may_be_cut, Record& record, Translation& out,
                                 JsonFailure& failure);
  // Notes the texts in `out`, each with its fields and the first `wrapper_count` fields of `out`, in which it stands
  // for `message`.
  void AddInnerLines(const LineSplit& split, std::size_t wrapper_count, std::string_view message,
                     Translation& out) const;
  [[nodiscard]] bool IsQuotedSource(std::string_view line) const { return continued_.IsQuotedSource(line); }
  // Counts a line that is one JSON object, and was read without this class.
  void NoteObject() {
    counts_.Add(counts_.with_object);
    continued_.NoteObject();
  }

 private:
  // Reads the line as mere text if it continues a record. `margin`: the size of what a collector has put before it.
  [[nodiscard]] bool ReadContinuation(std::string_view line, std::size_t margin, Record& record, Translation& out);
  // Spares the usual line of a JSON log, a prefix without pairs and one object, a second parse.
  [[nodiscard]] bool ReadPrefixedObject(std::string_view line, Record& record);

  int depth_max_;
  bool is_verbatim_;
  bool reads_pairs_;
  LineCounts counts_;
  ContinuedLines continued_;
};

}  // namespace kelpie::trace::file
