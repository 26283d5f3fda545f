// What a reader could also have made of a record. Only the rules of a mapping can say whether that matters.
//
//   if (const std::optional<InnerLines> inner = InnerLinesOf(event)) TryEach(inner->lines);
//   Translate(WithoutReaderNotes(event));
//
// The notes travel at the front of LogLine::parts, under names that begin with `#`.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "trace/value/doubt.h"
#include "trace/value/event.h"

namespace kelpie::trace::file {

// Texts in one record that might be lines of their own.
struct InnerLines {
  enum class Cause : std::uint8_t {
    kSecondBeginning,  // a time stamp or the first key recurs inside the line
    kRepeatedKeys,     // other keys recur
    kLineEnds,         // a message or a quoted cell has several lines
    kPieces,           // records without a line feed were joined
    kRepetition,       // syslog has written one line for several equal ones
    kIndentedObject,   // a JSON object over several lines was read as text
    kSpanEvents,       // a span of OpenTelemetry has events
    kContinuation,     // the line continues the record before it, so its fields were not read
  };
  Cause cause = Cause::kLineEnds;
  std::vector<Value> lines;  // records of their fields, with `text`
};

// The record has the same time as one of another logger in its batch, so their order is not known.
struct TimeTie {
  std::int64_t time = 0;
  std::int64_t logger = 0;
};

// How a line of text relates to the record before it.
struct Continuation {
  enum class Role : std::uint8_t {
    kRecord,
    kUnprefixed,  // it is read as a record, although it lacks the prefix of the one before it
    kAfterError,  // the same, and that record is an error or a warning
    // The rest are no records.
    kPart,   // it seems to describe an error; a frame below it confirms that
    kTrace,  // the source code below a frame, or the exception after it
    kFrame,  // of a stack trace
  };
  Role role = Role::kRecord;
  bool is_indented = false;

  [[nodiscard]] bool is_record() const { return role < Role::kPart; }
};

// Events share their LogLine, so this gives the event a copy of its own to change, or a new one if it has none.
[[nodiscard]] LogLine& EditLog(Event& event);

void AddReaderNote(Continuation continuation, LogLine& line);
// The reader has raised this doubt about the line, and a mapping's IgnoredLines settles it.
void AddReaderNote(DoubtKind doubt, LogLine& line);
void AddReaderNote(InnerLines inner, LogLine& line);
void AddReaderNote(const TimeTie& tie, LogLine& line);

[[nodiscard]] inline bool HasReaderNotes(const Event& event) {
  return event.log && !event.log->parts.empty() && event.log->parts.front().first.starts_with('#');
}
[[nodiscard]] std::optional<InnerLines> InnerLinesOf(const Event& event);
[[nodiscard]] std::optional<TimeTie> TimeTieOf(const Event& event);
[[nodiscard]] Continuation ContinuationOf(const Event& event);
[[nodiscard]] std::optional<DoubtKind> ReaderDoubtOf(const Event& event);
[[nodiscard]] Event WithoutReaderNotes(Event event);

}  // namespace kelpie::trace::file
