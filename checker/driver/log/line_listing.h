// The lines of a log as a mapping sees them, for `kelpie lines`.
//
//   Listing listing = ListLines("app.log", options, [](const ListedLine& line) { return Print(line); });
//
// It reads the log as a check with the same options does, and checks nothing. Without a mapping it reads a log as
// under `LogFields == <<>>`, and a trace with a header or of a binary format as it is.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "checker/driver/check_options.h"
#include "trace/file/read_warning.h"
#include "trace/value/value.h"

namespace kelpie::driver {

class EventStream;
struct SpecSide;

struct ListedLine {
  std::string file;
  std::uint64_t line = 0;  // 0 in a binary trace
  std::uint64_t offset = 0;
  trace::Value event;  // a record; null is unknown
  std::string prefix;
  std::vector<trace::Value::Field> order;  // what LogFields or the reserved fields say about the line
  // What the rules make of the line: an action, "taken", "ignored" or "error: ...". Empty without a mapping, and for a
  // call, whose return has the whole operation.
  std::string rules;
  bool is_other = false;  // no rule takes it, and it is not declared
};

struct Listing {
  std::string error;  // a report with line ends; empty if the log was read to its end, and has no unknown line
  trace::file::ReadWarnings warnings;
};

// Stops when `visit` returns false.
[[nodiscard]] Listing ListLines(const std::string& path, const CheckOptions& options,
                                const std::function<bool(const ListedLine&)>& visit);

// Reads the rest of the stream into the unknown_kinds() of the side's mapping. Requires: it has one.
void DescribeUnknownLines(EventStream& events, SpecSide& side);

}  // namespace kelpie::driver
