// The first lines of a log, as a mapping with LogFields sees them.
//
//   trace::Result<LogSample> sample = ReadSample("app.log", 20'000);
//   for (const Column& column : ColumnsOf(sample->lines)) ...
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/log/time_stamp.h"
#include "trace/file/read_warning.h"
#include "trace/value/result.h"
#include "trace/value/value.h"

namespace kelpie::init {

struct Line {
  trace::Value fields;  // a record
  std::string place;    // FILE:LINE
  std::size_t log = 0;  // which log of a folder it is from
  // False for an operation that failed or has no result. It need not have the fields that a rule reads.
  bool is_complete = true;
  // Indexes into LogSample::lines. They differ only for an operation: its call and its return.
  std::size_t first = 0;
  std::size_t last = 0;
  std::string text = {};  // the line as it is written, if `fields` lacks it
  bool is_tied = false;   // the logs are ordered by their stamps, and the line before it has the same one
  std::optional<trace::file::TimeStamp> stamp = {};  // as `check` finds it
  std::optional<std::int64_t> time_ns = {};          // on the scale of all logs, if those stamps order them
};

struct LogSample {
  std::vector<Line> lines;
  std::size_t log_count = 0;
  bool is_whole = true;
  trace::file::ReadWarnings warnings;
  std::size_t continued_count = 0;  // lines that continue a record; `lines` lacks them
};

// `path` is a file or a folder. The logs of a folder share `lines_max` equally.
[[nodiscard]] trace::Result<LogSample> ReadSample(const std::string& path, std::uint64_t lines_max);

// One step of the path from a line to a field.
struct Selector {
  std::string parent;  // the expression that it is applied to
  trace::Value key;    // a field name, or an index from 1
};

// A field, at any depth, across some lines.
struct Column {
  std::string name;        // the last field name of its path
  std::string expression;  // such as event.message.from
  std::size_t depth = 0;
  std::size_t position = 0;                    // in an array, from 1; 0: it is no element of one
  std::map<std::size_t, trace::Value> values;  // by the index of the line
  std::vector<Selector> path = {};
  std::shared_ptr<const Column> as_integer = {};  // if all values are digits, perhaps after one and the same name
  bool is_constant = false;                       // most lines of the log have it, and all with one value
  mutable std::optional<std::set<std::string>> distinct_cache = {};
  mutable std::set<trace::ValueKind> kinds_cache = {};

  // As TLA+ text. Records, arrays and sets are left out. Requires: `values` does not change after the first call.
  [[nodiscard]] const std::set<std::string>& DistinctScalars() const;
  // Requires the same.
  [[nodiscard]] bool HasOnly(trace::ValueKind kind) const;
  [[nodiscard]] const trace::Value* At(std::size_t line) const;
  // Whether the path begins with that field.
  [[nodiscard]] bool IsUnder(std::string_view field) const;
  // The column with the values of these lines only.
  [[nodiscard]] Column Among(const std::vector<std::size_t>& lines) const;
  // The tests that must precede a use of the column in these lines, joined by /\. Empty if all of them have it.
  [[nodiscard]] std::string PresenceTest(const std::vector<Line>& all, const std::vector<std::size_t>& lines) const;
  // The tests for every field of the path, without the first `skipped`.
  [[nodiscard]] std::string PathTest(std::size_t skipped) const;
};

// In the order of their expressions. `root` is the expression of a line. If `parser` is given, that operator is applied
// to the outermost fields. Limits: 1,000 columns, 5 levels, and the elements of arrays of at most 6.
[[nodiscard]] std::vector<Column> ColumnsOf(const std::vector<Line>& lines, const std::string& root = "event",
                                            const std::string& parser = "");

// The name of each line's file, without its endings if the names differ before them. Nothing unless there are several
// logs, each with a name of its own.
[[nodiscard]] std::optional<Column> FileColumnOf(const std::vector<Line>& lines);
// A text with that column, for a record that has the field LineFile.
[[nodiscard]] std::string WithFileFrom(std::string text, const std::string& record);
[[nodiscard]] inline std::string FileOf(const Line& line) { return line.place.substr(0, line.place.rfind(':')); }

// Whether `expression` is `whole` or selects a part of it.
[[nodiscard]] bool IsPartOf(const std::string& expression, const std::string& whole);

[[nodiscard]] std::optional<std::int64_t> IntegerOf(const std::string& word);

// A Boolean, an integer or a string as TLA+ text. Nothing for other values, and for strings that TLA+ cannot write.
[[nodiscard]] std::optional<std::string> LiteralOf(const trace::Value& value);

}  // namespace kelpie::init
