#include "trace/file/itf_source.h"

#include <algorithm>
#include <utility>

#include "trace/file/file_access.h"
#include "trace/file/json_write.h"
#include "trace/file/log/field_list.h"
#include "trace/file/states/itf_values.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/lookup.h"
#include "trace/value/reserved_names.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

void ItfSource::Restart(std::size_t at) {
  cursor_ = std::make_unique<JsonCursor>(document_.text(), JsonBracketsMax(options_.depth_max), at);
  values_ = std::make_unique<JsonValueReader>(*cursor_, options_.depth_max);
  values_->AllowUnserializable();
}

// Reads all but the states first, since the names of parameters may stand behind them, then the
// parameters out of the first state, and stops before it.
Status ItfSource::Start() {
  Status read = document_.Read();
  if (!read.ok()) return read;
  Restart(0);
  if (!ReadTop()) return Refuse();
  Restart(states_at_);
  if (!parameters_.empty()) {
    if (!ReadParameters()) return Refuse();
    Restart(states_at_);
  }
  if (!cursor_->EnterArray()) return Refuse();
  Result<std::uint64_t> minor = MinorVersionOf(header_.format);
  if (minor.ok()) return Status();
  return ErrorAt({.file = document_.PlaceAt(0).file, .line = 1}, minor.TakeError());
}

bool ItfSource::ReadTop() {
  if (!cursor_->EnterObject()) return false;
  std::string_view key;
  std::set<std::string> seen;
  while (cursor_->NextKey(key)) {
    if (!seen.emplace(key).second) return values_->FailDuplicate(key);
    if (!ReadTopField(key)) return false;
  }
  if (cursor_->failed() || !cursor_->ExpectEnd()) return false;
  if (states_at_ != 0) return true;
  return cursor_->Fail({.kind = ErrorKind::kMissingField,
                        .position = 0,
                        .message = "an ITF trace lacks a field",
                        .expected = "\"states\""});
}

bool ItfSource::ReadTopField(std::string_view key) {
  if (key == "#meta") return ReadHeaderMeta();
  if (key == "params") return ReadNames(parameters_);
  if (key == "vars") {
    has_variables_ = true;
    return ReadNames(variables_);
  }
  if (key == "states") {
    if (cursor_->Peek() != JsonCursor::Kind::kArray) return cursor_->FailType("an array of states");
    states_at_ = cursor_->position();
  } else if (key == "loop") {
    return ReadLoop();
  } else if (!key.starts_with('#')) {
    Warn({DoubtKind::kItfUnknownField, document_.PlaceAt(cursor_->token_position()),
          "ITF has no field " + JsonString(key) + "; it was not read"});
  }
  return cursor_->SkipAny();
}

bool ItfSource::ReadLoop() {
  const Place place = document_.PlaceAt(cursor_->token_position());
  if (cursor_->Peek() == JsonCursor::Kind::kNull) return cursor_->SkipAny();
  const std::size_t begin = cursor_->position();
  if (!cursor_->SkipAny()) return false;
  Value index;
  JsonFailure failure;
  if (ReadJsonValue(document_.text().substr(begin, cursor_->position() - begin), options_.depth_max, index, failure) &&
      index.kind() == ValueKind::kInt && index.as_int() >= 0) {
    loop_ = static_cast<std::uint64_t>(index.as_int());
  }
  Warn({DoubtKind::kItfLoop, place,
        "`loop` is not followed: the states are read as a finite trace, without the step back to the loop's start"});
  return true;
}

bool ItfSource::ReadNames(std::set<std::string>& names) {
  std::string_view name;
  for (cursor_->EnterArray(); cursor_->NextElement() && cursor_->ReadString(name);) names.emplace(name);
  return !cursor_->failed();
}

// Other tools may put anything into #meta, also under the keys that ItfWriter uses.
bool ItfSource::ReadHeaderMeta() {
  if (cursor_->Peek() != JsonCursor::Kind::kObject) return cursor_->SkipAny();
  if (!cursor_->EnterObject()) return false;
  bool has_version = false;
  std::string_view key;
  while (cursor_->NextKey(key)) {
    const bool is_version = key == kItfVersionKey;
    if ((!is_version && key != "header") || cursor_->Peek() != JsonCursor::Kind::kString) {
      if (!cursor_->SkipAny()) return false;
      continue;
    }
    std::string_view text;
    if (!cursor_->ReadString(text)) return false;
    const std::size_t position = cursor_->token_position();
    if (is_version && text != kItfVersion) {
      return cursor_->Fail({.kind = ErrorKind::kNewerFormat,
                            .position = position,
                            .message = "the file states a format that this reader does not know",
                            .found = std::string(text),
                            .expected = std::string(kItfVersion)});
    }
    has_version = has_version || is_version;
    if (!text.starts_with("{\"header\":") || text.find("kelpie.trace/") == std::string_view::npos) continue;
    ParsedLine line;
    if (!ReadLineOf(std::string(text), position, line)) return false;
    header_ = std::move(line.header);
    has_header_ = true;
  }
  if (has_version || has_header_)
    events_ = ItfEvents(has_version ? ItfEvents::Origin::kObserved : ItfEvents::Origin::kCarriedForward);
  return !cursor_->failed();
}

bool ItfSource::ReadLineOf(std::string_view text, std::size_t position, ParsedLine& line) {
  JsonFailure failure;
  if (ReadJsonLine(text, options_.depth_max, line, failure)) return true;
  failure.position = position;
  failure.at_end = false;
  return cursor_->Fail(std::move(failure));
}

bool ItfSource::ReadParameters() {
  if (!cursor_->EnterArray()) return false;
  if (!cursor_->NextElement()) return !cursor_->failed();
  State state;
  if (!ReadState(state)) return false;
  for (auto& [name, value] : state.members) {
    if (parameters_.contains(name) && !value.is_unknown() && FieldNamed(header_.constants, name) == nullptr)
      header_.constants.emplace_back(name, std::move(value));
  }
  if (!header_.constants.empty()) has_header_ = true;
  for (const std::string& name : parameters_) {
    if (FieldNamed(header_.constants, name) != nullptr) continue;
    Warn({DoubtKind::kItfMissingParameter, document_.PlaceAt(state.position),
          "state 0 has no value of the parameter " + name + "; the model file's is used"});
  }
  return true;
}

Result<bool> ItfSource::Next(LocatedEvent& out, LeftOut& left_out) {
  for (bool is_event = false; !is_event; ++state_count_) {
    if (!cursor_->NextElement()) {
      if (cursor_->failed()) return Refuse();
      if (loop_ >= state_count_) loop_.reset();
      return false;
    }
    State state;
    const std::uint64_t unserializable_count = values_->unserializable_count();
    if (!ReadState(state) || !KeepVariables(state) || !MakeEvent(state, out.event, left_out, is_event)) return Refuse();
    const Place place = document_.PlaceAt(state.position);
    out.offset = place.offset;
    out.line = place.line;
    if (values_->unserializable_count() != unserializable_count) {
      Warn({DoubtKind::kItfUnserializable, place,
            "state " + std::to_string(state_count_) + " has an #unserializable value, which is taken as unobserved"});
    }
  }
  return true;
}

bool ItfSource::ReadState(State& state) {
  cursor_->Peek();
  state.position = cursor_->token_position();
  if (!cursor_->EnterObject()) return false;
  std::set<std::string> seen;
  std::string_view key;
  while (cursor_->NextKey(key)) {
    if (!seen.emplace(key).second) return values_->FailDuplicate(key);
    if (key == "#meta" ? !ReadStateMeta(state) : !values_->Read(state.members.emplace_back(key, Value()).second))
      return false;
  }
  return !cursor_->failed();
}

bool ItfSource::ReadStateMeta(State& state) {
  if (events_.origin() == ItfEvents::Origin::kOtherTool || cursor_->Peek() != JsonCursor::Kind::kObject)
    return cursor_->SkipAny();
  if (!cursor_->EnterObject()) return false;
  std::string_view key;
  while (cursor_->NextKey(key)) {
    if (key != "event") {
      cursor_->SkipAny();
    } else if (std::string_view text; cursor_->ReadString(text) && !text.empty()) {
      state.event_text = text;
    }
  }
  return !cursor_->failed();
}

bool ItfSource::CheckParameter(const Value::Field& parameter, std::size_t position) {
  const Value* constant = FieldNamed(header_.constants, parameter.first);
  if (parameter.second.is_unknown() || (constant != nullptr && IsSameInItf(*constant, parameter.second))) return true;
  return cursor_->Fail(
      {.kind = ErrorKind::kMixedForms,
       .position = position,
       .message = "state " + std::to_string(state_count_) + " changes the parameter " + parameter.first,
       .expected = "the value that the trace begins with",
       .hint = "parameters are constants; list what changes under `vars`"});
}

bool ItfSource::KeepVariables(State& state) {
  std::vector<Value::Field> kept;
  std::size_t listed_count = 0;
  std::vector<std::string> unlisted;
  for (Value::Field& member : state.members) {
    const bool is_listed = variables_.contains(member.first);
    listed_count += is_listed ? 1 : 0;
    if (!is_listed && parameters_.contains(member.first)) {
      if (!CheckParameter(member, state.position)) return false;
    } else if (is_listed || !has_variables_ || IsToolNote(member.first)) {
      kept.push_back(std::move(member));
    } else {
      unlisted.push_back(member.first);
    }
  }
  state.members = std::move(kept);
  std::vector<std::string> missing;
  if (listed_count < variables_.size()) {
    std::set<std::string_view> present;
    for (const Value::Field& member : state.members) present.insert(member.first);
    for (const std::string& name : variables_) {
      if (!present.contains(name) && !IsToolNote(name)) missing.push_back(name);
    }
  }
  const std::string subject = "state " + std::to_string(state_count_);
  if (const std::string names = Joined(missing); !names.empty()) {
    Warn({DoubtKind::kItfMissingVariable, document_.PlaceAt(state.position),
          subject + " lacks " + names + "; what a state lacks is taken as unobserved"});
  }
  if (const std::string names = Joined(unlisted); !names.empty()) {
    Warn({DoubtKind::kItfUnlistedVariable, document_.PlaceAt(state.position),
          subject + " has " + names + ", which `vars` does not list; such values are not read"});
  }
  return true;
}

bool ItfSource::MakeEvent(State& state, Event& event, LeftOut& left_out, bool& is_event) {
  if (!state.event_text) {
    std::optional<Event> made = events_.FromState(std::move(state.members));
    is_event = made.has_value();
    has_plain_states_ = has_plain_states_ || is_event;
    if (made) event = std::move(*made);
    left_out = {.node = true, .incarnation = true, .seq = true};
    return true;
  }
  ParsedLine line;
  if (!ReadLineOf(*state.event_text, state.position, line)) return false;
  std::optional<JsonFailure> failure =
      line.is_header ? JsonFailure{.kind = ErrorKind::kMisplacedHeader, .message = "the event of a state is a header"}
                     : events_.AddState(std::move(state.members), line.event);
  if (failure) {
    failure->position = state.position;
    return cursor_->Fail(std::move(*failure));
  }
  // Behind a state that was added by hand, the numbers of a trace without nodes are no longer its places.
  const bool is_renumbered = has_plain_states_ && !line.has_node && header_.node.empty();
  left_out = {.node = !line.has_node, .incarnation = !line.has_incarnation, .seq = !line.has_seq || is_renumbered};
  event = std::move(line.event);
  is_event = true;
  return true;
}

Result<Resumed> ItfSource::Resume() { return Refuse(); }

}  // namespace kelpie::trace::file
