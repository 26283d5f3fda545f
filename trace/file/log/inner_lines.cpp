#include "trace/file/log/inner_lines.h"

#include <algorithm>
#include <memory>
#include <string_view>
#include <utility>

namespace kelpie::trace::file {

namespace {

constexpr std::string_view kInnerLinesNote = "#lines";
constexpr std::string_view kTimeTieNote = "#tie";
constexpr std::string_view kContinuationNote = "#continuation";
constexpr std::string_view kDoubtNote = "#doubt";

const std::vector<Value>* FindReaderNote(const Event& event, std::string_view name) {
  if (!HasReaderNotes(event)) return nullptr;
  const auto note = std::ranges::find(event.log->parts, name, &Value::Field::first);
  return note == event.log->parts.end() ? nullptr : &note->second.elements();
}

}  // namespace

LogLine& EditLog(Event& event) {
  const auto log = event.log ? std::make_shared<LogLine>(*event.log) : std::make_shared<LogLine>();
  event.log = log;
  return *log;
}

void AddReaderNote(Continuation continuation, LogLine& line) {
  line.parts.emplace(line.parts.begin(), kContinuationNote,
                     Value::Sequence({Value::Int(static_cast<std::int64_t>(continuation.role)),
                                      Value::Bool(continuation.is_indented)}));
}

void AddReaderNote(DoubtKind doubt, LogLine& line) {
  line.parts.emplace(line.parts.begin(), kDoubtNote, Value::Sequence({Value::Int(static_cast<std::int64_t>(doubt))}));
}

void AddReaderNote(InnerLines inner, LogLine& line) {
  inner.lines.push_back(Value::Int(static_cast<std::int64_t>(inner.cause)));
  line.parts.emplace(line.parts.begin(), kInnerLinesNote, Value::Sequence(std::move(inner.lines)));
}

void AddReaderNote(const TimeTie& tie, LogLine& line) {
  line.parts.emplace(line.parts.begin(), kTimeTieNote, Value::Sequence({Value::Int(tie.time), Value::Int(tie.logger)}));
}

std::optional<InnerLines> InnerLinesOf(const Event& event) {
  const std::vector<Value>* const note = FindReaderNote(event, kInnerLinesNote);
  if (note == nullptr) return std::nullopt;
  return InnerLines{static_cast<InnerLines::Cause>(note->back().as_int()), {note->begin(), note->end() - 1}};
}

std::optional<TimeTie> TimeTieOf(const Event& event) {
  const std::vector<Value>* const note = FindReaderNote(event, kTimeTieNote);
  return note == nullptr ? std::nullopt : std::optional(TimeTie{note->front().as_int(), note->back().as_int()});
}

Continuation ContinuationOf(const Event& event) {
  const std::vector<Value>* const note = FindReaderNote(event, kContinuationNote);
  if (note == nullptr) return {};
  return {static_cast<Continuation::Role>(note->front().as_int()), note->back().as_bool()};
}

std::optional<DoubtKind> ReaderDoubtOf(const Event& event) {
  const std::vector<Value>* const note = FindReaderNote(event, kDoubtNote);
  return note == nullptr ? std::nullopt : std::optional(static_cast<DoubtKind>(note->front().as_int()));
}

Event WithoutReaderNotes(Event event) {
  if (!HasReaderNotes(event)) return event;
  std::erase_if(EditLog(event).parts, [](const Value::Field& part) { return part.first.starts_with('#'); });
  return event;
}

}  // namespace kelpie::trace::file
