#include "trace/file/states/tlc_source.h"

#include <set>
#include <utility>

#include "trace/file/json_value.h"
#include "trace/file/json_write.h"
#include "trace/file/states/tla_text.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::trace::file {

namespace {

constexpr int kTlcWrapperDepth = 8;  // brackets around the value of a variable

bool EntersList(JsonCursor& cursor) { return cursor.Peek() == JsonCursor::Kind::kArray && cursor.EnterArray(); }

// Older releases write the inner object alone, whose keys a log may have too.
bool HasNumberedState(JsonCursor& cursor, std::string_view key) {
  const int list_count = key == "action" ? 3 : 2;
  for (int i = 0; i < list_count; ++i) {
    if (!EntersList(cursor)) return false;
    if (cursor.NextElement()) continue;
    return key == "action" && i == 0 && cursor.NextKey(key) && key == "state" && HasNumberedState(cursor, "state");
  }
  return cursor.Peek() == JsonCursor::Kind::kNumber && cursor.SkipAny() && cursor.NextElement() && cursor.EnterObject();
}

}  // namespace

std::optional<bool> TlcSource::BeginsCounterexample(std::string_view text) {
  JsonCursor cursor(text, kTlcWrapperDepth);
  std::string_view key;
  bool has_key = cursor.EnterObject() && cursor.NextKey(key);
  if (has_key && key == "vars") has_key = cursor.SkipAny() && cursor.NextKey(key);
  const bool is_wrapped = has_key && key == "counterexample";
  if (is_wrapped) has_key = cursor.EnterObject() && cursor.NextKey(key);
  if (has_key && key != "action" && key != "state") return false;
  if (has_key && (is_wrapped ? EntersList(cursor) : HasNumberedState(cursor, key == "action" ? "action" : "state")))
    return true;
  const bool is_at_end = text.find_first_not_of(" \t\r\n", cursor.position()) == std::string_view::npos;
  return is_at_end ? std::nullopt : std::optional(false);
}

Status TlcSource::Start() {
  if (Status read = document_.Read(); !read.ok()) return read;
  cursor_.emplace(document_.text(), options_.depth_max + kTlcWrapperDepth);
  if (ReadObject(true) && cursor_->ExpectEnd() && ListStates()) return Status();
  return document_.ErrorOf(cursor_->failure());
}

bool TlcSource::Fail(std::size_t position, std::string message, std::string expected) {
  return cursor_->Fail({.kind = ErrorKind::kMissingField,
                        .position = position,
                        .message = std::move(message),
                        .expected = std::move(expected)});
}

bool TlcSource::ReadObject(bool is_top) {
  if (!cursor_->EnterObject()) return false;
  std::set<std::string> seen;
  for (std::string_view key; cursor_->NextKey(key);) {
    if (!seen.emplace(key).second) return JsonValueReader(*cursor_, 1).FailDuplicate(key);
    if (is_top && key == "counterexample") {
      ReadObject(false);
    } else if (key == "action") {
      for (cursor_->EnterArray(); cursor_->NextElement();) ReadStep();
    } else if (key == "state") {
      for (cursor_->EnterArray(); cursor_->NextElement();) {
        std::uint64_t number = 0;
        std::size_t position = 0;
        if (ReadNumbered(number, position) && !positions_.emplace(number, position).second)
          return Fail(position, "two states have the number " + std::to_string(number), "each number once");
      }
    } else {
      if (key != "vars" && key != "console") {
        Warn({DoubtKind::kTlcUnknownField, document_.PlaceAt(cursor_->token_position()),
              "a counterexample of TLC has no field " + JsonString(key) + "; it was not read"});
      }
      cursor_->SkipAny();
    }
  }
  return !cursor_->failed();
}

bool TlcSource::ReadNumbered(std::uint64_t& number, std::size_t& position) {
  if (cursor_->EnterArray() && cursor_->NextElement() && JsonValueReader(*cursor_, 1).ReadUnsigned(number) &&
      cursor_->NextElement() && cursor_->Peek() == JsonCursor::Kind::kObject) {
    position = cursor_->token_position();
    if (cursor_->SkipAny() && !cursor_->NextElement()) return !cursor_->failed();
  }
  return Fail(cursor_->token_position(), "a state of the counterexample is malformed", "[number, {variable: value}]");
}

bool TlcSource::ReadStep() {
  std::uint64_t from = 0;
  std::uint64_t to = 0;
  std::size_t position = 0;
  if (!cursor_->EnterArray() || !cursor_->NextElement() || !ReadNumbered(from, position) || !cursor_->NextElement() ||
      !cursor_->SkipAny() || !cursor_->NextElement() || !ReadNumbered(to, position) || cursor_->NextElement()) {
    return Fail(cursor_->token_position(), "a step of the counterexample is malformed", "[state, action, state]");
  }
  if (to <= from) {
    loop_number_ = to;
    loop_position_ = position;
  }
  return true;
}

bool TlcSource::ListStates() {
  for (const auto& [number, position] : positions_) {
    if (number != listed_.size() + 1)
      return Fail(position, "state " + std::to_string(listed_.size() + 1) + " is missing", "states numbered from 1");
    listed_.push_back(position);
  }
  if (listed_.empty()) return Fail(0, "the counterexample has no states", "\"state\": [[1, {..}], ..]");
  if (!loop_number_) return true;
  if (!positions_.contains(*loop_number_))
    return Fail(loop_position_, "a step leads back to a state that is not listed", "the number of a state");
  listed_.push_back(positions_[*loop_number_]);
  return true;
}

Result<bool> TlcSource::Next(LocatedEvent& out, LeftOut& left_out) {
  if (next_ == listed_.size()) return false;
  const std::size_t position = listed_[next_++];
  cursor_.emplace(document_.text(), options_.depth_max + kTlcWrapperDepth, position);
  std::vector<Value::Field> variables;
  std::set<std::string> seen;
  cursor_->EnterObject();
  for (std::string_view name; cursor_->NextKey(name);) {
    if (!seen.emplace(name).second) JsonValueReader(*cursor_, 1).FailDuplicate(name);
    ReadValue(variables.emplace_back(name, Value()).second, 1);
  }
  if (cursor_->failed()) return document_.ErrorOf(cursor_->failure());
  out.event = events_.FromState(std::move(variables)).value_or(Event());
  const Place place = document_.PlaceAt(position);
  out.offset = place.offset;
  out.line = place.line;
  left_out = {.node = true, .incarnation = true, .seq = true};
  return true;
}

// TLC writes no tags, so a key such as "#set" is a string like any other.
bool TlcSource::ReadValue(Value& out, int depth) {
  const JsonCursor::Kind kind = cursor_->Peek();
  if (kind != JsonCursor::Kind::kArray && kind != JsonCursor::Kind::kObject)
    return JsonValueReader(*cursor_, 1).Read(out);
  if (depth >= options_.depth_max) {
    return cursor_->Fail({.kind = ErrorKind::kTooDeep,
                          .position = cursor_->token_position(),
                          .message = "a value nests deeper than " + std::to_string(options_.depth_max) + " levels"});
  }
  if (kind == JsonCursor::Kind::kObject) return ReadFunction(out, depth);
  std::vector<Value> elements;
  for (cursor_->EnterArray(); cursor_->NextElement();) ReadValue(elements.emplace_back(), depth + 1);
  out = Value::Sequence(std::move(elements));
  return !cursor_->failed();
}

// An argument that is no string is written as TLA+ text. Integers and model values are left to the checker, which knows
// the types.
bool TlcSource::ReadFunction(Value& out, int depth) {
  std::vector<Value::Field> fields;
  std::set<std::string> seen;
  cursor_->EnterObject();
  for (std::string_view key; cursor_->NextKey(key);) {
    if (!seen.emplace(key).second) return JsonValueReader(*cursor_, 1).FailDuplicate(key);
    ReadValue(fields.emplace_back(key, Value()).second, depth + 1);
  }
  if (cursor_->failed()) return false;
  std::vector<Value::Entry> entries;
  bool has_other_keys = false;
  for (const Value::Field& field : fields) {
    std::optional<Value> key = ParseTlaValue(field.first, options_.depth_max - depth);
    if (!key || key->kind() == ValueKind::kString) break;
    has_other_keys = has_other_keys || (key->kind() != ValueKind::kModelValue && key->kind() != ValueKind::kInt);
    entries.emplace_back(std::move(*key), Value());
  }
  if (!has_other_keys || entries.size() < fields.size()) {
    out = Value::Record(std::move(fields));
    return true;
  }
  for (std::size_t i = 0; i < fields.size(); ++i) entries[i].second = std::move(fields[i].second);
  out = Value::Map(std::move(entries));
  return true;
}

}  // namespace kelpie::trace::file
