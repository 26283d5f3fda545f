#include "trace/file/json_read.h"

#include <algorithm>
#include <array>
#include <bit>
#include <string>
#include <utility>

#include "trace/file/event_source.h"
#include "trace/file/json_claim.h"
#include "trace/file/json_read_fields.h"
#include "trace/file/json_value.h"
#include "trace/value/event_names.h"
#include "trace/value/refill.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

namespace {

constexpr std::array<std::string_view, 24> kEventFields = {
    "spec",   "action",      "args",     "reads",     "updates", "frame",     "steps",  // a claim's, in its order
    "node",   "incarnation", "seq",      "kind",      "claims",  "operation", "outcome", "lost_count",
    "causes", "vclock",      "versions", "hybrid_ns", "wall_ns", "true_ns",   "group",   "header",
    "input"};
constexpr std::array<std::string_view, 10> kHeaderFields = {
    "format", "run",       "node",           "incarnation",  "nodes",
    "specs",  "constants", "clock_error_ns", "replay_count", "reproduced_count"};
constexpr std::array<std::string_view, 2> kSpecFields = {"name", "digest"};
constexpr std::array<std::string_view, 3> kIdFields = {"node", "incarnation", "seq"};

constexpr Seen kClaimMask = (1U << kClaimFields.size()) - 1;

consteval Seen EventBit(std::string_view name) { return Bit(kEventFields, name); }

// By their first byte, the fields of an event. Most keys of a log need no comparison of texts.
constexpr auto kEventFieldsByInitial = [] {
  std::array<Seen, 256> fields{};
  for (const std::string_view name : kEventFields)
    fields[static_cast<unsigned char>(name[0])] |= Bit(kEventFields, name);
  return fields;
}();

// IndexOf(kEventFields, key).
[[gnu::always_inline]] inline std::size_t FindEventField(std::string_view key) {
  Seen candidates = key.empty() ? 0 : kEventFieldsByInitial[static_cast<unsigned char>(key[0])];
  for (; candidates != 0; candidates &= candidates - 1) {
    const auto field = static_cast<std::size_t>(std::countr_zero(candidates));
    if (kEventFields[field] == key) return field;
  }
  return kEventFields.size();
}

class LineReader : public ClaimReader {
 public:
  using ClaimReader::ClaimReader;

  // Makes the line a step without reserved fields. Returns its arguments, for the caller to overwrite.
  static std::vector<Value::Field>& BeginStep(ParsedLine& out) {
    Reset(out);
    out.has_node = out.has_incarnation = out.has_seq = false;
    out.event.causes.clear();
    out.event.vclock.clear();
    out.event.versions.clear();
    out.event.claims.resize(1);
    Claim& claim = out.event.claims[0];
    ResetUnseen(EventBit("args"), claim);
    claim.args.positional.clear();
    return claim.args.named;
  }

  bool ReadFields(ParsedLine& out) {
    values_.set_foreign(true);
    return values_.ReadNamed(BeginStep(out), 1) && cursor_.ExpectEnd();
  }

  bool ReadLine(ParsedLine& out) {
    Reset(out);
    if (!cursor_.EnterObject()) return false;
    Seen seen = options_.is_answer ? EventBit("input") : 0;
    std::vector<Value::Field> foreign;
    return ReadMembers(out, seen, foreign) && cursor_.ExpectEnd() && Complete(out, seen, foreign);
  }

  // The cursor moves to the JSON of each field with a reserved meaning, which `json` holds.
  bool ReadLine(const FieldList& fields, std::string& json, ParsedLine& out) {
    Reset(out);
    Seen seen = 0;
    std::vector<Value::Field> foreign;
    return ReadMembers(fields, json, out, seen, foreign) && Complete(out, seen, foreign);
  }

 private:
  [[gnu::always_inline]] bool Complete(ParsedLine& out, Seen seen, std::vector<Value::Field>& foreign) {
    Event& event = out.event;
    if (out.is_header)
      return foreign.empty() || FailBeside("header", "a header shares its line with other fields", out);
    if (out.has_numeric_node) {
      // A number is taken for the node of a foreign line only where a clock has a counter for it.
      if (!out.has_plain_clock || !event.vclock.contains(event.id.node))
        return FailBeside("node", "the node of an event is a number", out);
      foreign.emplace_back("node", Value::BigInt(event.id.node));
    }
    const bool is_short = (seen & kClaimMask) != 0 || !foreign.empty();
    if (is_short && (seen & EventBit("claims")) != 0) {
      return FailBeside("claims", "an event has `claims` and the fields of a single claim beside it", out);
    }
    if (is_short) {
      event.claims.resize(1);
      ResetUnseen(seen & kClaimMask, event.claims[0]);
      if (!foreign.empty() && !AddForeign(std::move(foreign), event.claims[0].args)) return BlameField("args", out);
    } else if ((seen & EventBit("claims")) == 0) {
      event.claims.clear();
    }
    if ((seen & EventBit("causes")) == 0) event.causes.clear();
    if ((seen & EventBit("vclock")) == 0) event.vclock.clear();
    if ((seen & EventBit("versions")) == 0) event.versions.clear();
    if (event.lost_count && event.kind != EventKind::kLost) {
      return FailBeside("lost_count", "lost_count belongs to events of kind lost", out);
    }
    if (event.outcome == Outcome::kRefused && !event.has_input() && !options_.is_answer)
      return FailBeside("outcome", "the outcome refused belongs to events with an input", out);
    out.fields = seen;
    out.has_node = (seen & EventBit("node")) != 0;
    out.has_incarnation = (seen & EventBit("incarnation")) != 0;
    out.has_seq = (seen & EventBit("seq")) != 0;
    return true;
  }

  bool ReadMembers(const FieldList& fields, std::string& json, ParsedLine& out, Seen& seen,
                   std::vector<Value::Field>& foreign) {
    if (!out.event.claims.empty()) foreign.swap(out.event.claims[0].args.named);  // an earlier line's, for their memory
    Refill<Value::Field> arguments(foreign);
    JsonFailure failure;
    for (const LogField& member : fields) {
      const std::size_t field = FindEventField(member.key);
      if (IsOwnField(field) || member.json == "null") {
        auto& [name, value] = arguments.Add();
        RefillText(name, member.key);
        if (!ReadFieldValue(member, options_.depth_max, value, failure)) return cursor_.Fail(std::move(failure));
      } else {
        json = JsonOfField(member);
        cursor_ = JsonCursor(json, JsonBracketsMax(options_.depth_max));
        seen |= 1U << field;
        if (!ReadEventField(field, out)) return BlameField(kEventFields[field], out);
      }
      if (out.is_header && seen != EventBit("header"))
        return FailBeside("header", "a header shares its line with other fields", out);
    }
    return true;
  }

  bool ReadMembers(ParsedLine& out, Seen& seen, std::vector<Value::Field>& foreign) {
    Refill<Value::Field> arguments(foreign);
    for (std::string_view key; cursor_.NextKey(key);) {
      const std::size_t field = FindEventField(key);
      if ((seen >> field & 1U) != 0) return values_.FailDuplicate(key);
      if (options_.is_foreign && IsArgument(field)) {
        if (foreign.empty() && (seen & (EventBit("args") | EventBit("claims"))) == 0 && !out.event.claims.empty())
          foreign.swap(out.event.claims[0].args.named);  // an earlier line's, for their memory
        if (!ReadForeign(key, arguments)) return false;
      } else if (field == kEventFields.size()) {
        if (!options_.skip_unknown) return FailUnknown(key, kEventFields);
        if (!cursor_.Skip()) return false;
      } else {
        seen |= 1U << field;
        if (!ReadEventField(field, out)) return BlameField(kEventFields[field], out);
      }
      if (out.is_header && seen != EventBit("header"))
        return FailBeside("header", "a header shares its line with other fields", out);
    }
    return !cursor_.failed();
  }

  [[nodiscard]] bool IsOwnField(std::size_t field) const {
    if (1U << field == EventBit("input") && !options_.is_driven) return true;
    return field == kEventFields.size() || (options_.own_fields >> field & 1U) != 0;
  }

  // In a foreign line, null in a reserved field is an absent value like any other.
  bool IsArgument(std::size_t field) { return IsOwnField(field) || cursor_.Peek() == JsonCursor::Kind::kNull; }

  [[gnu::cold]] bool BlameField(std::string_view field, ParsedLine& out) {
    const ErrorKind kind = cursor_.failure().kind;
    const bool is_syntax = kind == ErrorKind::kJsonSyntax || kind == ErrorKind::kInvalidText ||
                           kind == ErrorKind::kDuplicateKey || kind == ErrorKind::kTooDeep;
    // A damaged header of Kelpie's own must not turn into a line that is ignored.
    if (!is_syntax && !(out.is_header && has_known_header_field_)) out.misfit = field;
    return false;
  }

  [[gnu::cold]] bool FailBeside(std::string_view field, const char* message, ParsedLine& out) {
    FailMixed(message);
    return BlameField(field, out);
  }

  bool ReadForeign(std::string_view key, Refill<Value::Field>& fields) {
    for (std::size_t i = 0; i < fields.count(); ++i) {
      if (fields[i].first == key) return values_.FailDuplicate(key);
    }
    auto& [name, value] = fields.Add();
    RefillText(name, key);
    values_.set_foreign(true);
    const bool read = values_.Read(value);
    values_.set_foreign(false);
    return read;
  }

  bool AddForeign(std::vector<Value::Field> fields, Arguments& args) {
    if (!args.positional.empty())
      return FailMixed("an event has arguments by position and fields of its own beside them");
    if (args.named.empty()) {
      args.named = std::move(fields);
      return true;
    }
    for (Value::Field& field : fields) {
      const bool is_known = std::any_of(args.named.begin(), args.named.end(),
                                        [&](const Value::Field& known) { return known.first == field.first; });
      if (is_known) return FailMixed("an event has " + field.first + " twice: in `args`, and as a field of its own");
      args.named.push_back(std::move(field));
    }
    return true;
  }

  static void Reset(ParsedLine& out) {
    out.is_header = out.has_plain_clock = out.has_numeric_node = false;
    out.misfit = {};
    Event& event = out.event;
    event.id.node.clear();
    event.id.incarnation = 0;
    event.id.seq = 0;
    event.kind = EventKind::kStep;
    event.operation.clear();
    event.outcome.reset();
    event.lost_count.reset();
    event.hybrid_ns.reset();
    event.wall_ns.reset();
    event.true_ns.reset();
    event.uncertainty_ns = 0;
    event.group.clear();
    if (event.has_input()) event.input.AssignUnknown();
  }

  [[gnu::always_inline]] bool ReadEventField(std::size_t field, ParsedLine& out) {
    Event& event = out.event;
    if (field < kClaimFields.size()) {
      if (event.claims.empty()) event.claims.emplace_back();
      values_.set_foreign(options_.is_foreign && kClaimFields[field] == "args");
      const bool read = ReadClaimField(field, event.claims[0], 1);
      values_.set_foreign(false);
      return read;
    }
    switch (field) {
      case IndexOf(kEventFields, "node"): return ReadNode(out);
      case IndexOf(kEventFields, "incarnation"): return values_.ReadUnsigned(event.id.incarnation);
      case IndexOf(kEventFields, "seq"): return ReadSeq(event.id.seq);
      case IndexOf(kEventFields, "kind"): return ReadKind(event);
      case IndexOf(kEventFields, "claims"): return ReadClaims(event.claims, 1);
      case IndexOf(kEventFields, "operation"): return values_.ReadText(event.operation);
      case IndexOf(kEventFields, "outcome"): return ReadOutcome(event.outcome);
      case IndexOf(kEventFields, "lost_count"): return values_.ReadUnsigned(event.lost_count.emplace());
      case IndexOf(kEventFields, "causes"): return ReadCauses(event.causes);
      case IndexOf(kEventFields, "vclock"): return ReadVclock(out);
      case IndexOf(kEventFields, "versions"): return ReadVersions(event);
      case IndexOf(kEventFields, "hybrid_ns"): return values_.ReadSigned(event.hybrid_ns.emplace());
      case IndexOf(kEventFields, "wall_ns"): return values_.ReadSigned(event.wall_ns.emplace());
      case IndexOf(kEventFields, "true_ns"): return values_.ReadSigned(event.true_ns.emplace());
      case IndexOf(kEventFields, "group"): return values_.ReadText(event.group);
      case IndexOf(kEventFields, "input"): return ReadInput(event.input);
      default:
        out.is_header = true;
        out.header = Header();
        return ReadHeader(out.header);
    }
  }

  bool ReadNode(ParsedLine& out) {
    if (!options_.is_lenient || cursor_.Peek() != JsonCursor::Kind::kNumber) return values_.ReadText(out.event.id.node);
    std::string_view digits;
    if (!cursor_.ReadInteger(digits)) return false;
    out.event.id.node = digits;
    out.has_numeric_node = options_.is_foreign;
    return true;
  }

  bool ReadSeq(std::uint64_t& seq) {
    if (!values_.ReadUnsigned(seq)) return false;
    if (seq != 0) return true;
    return cursor_.Fail({.kind = ErrorKind::kWrongType,
                         .position = cursor_.token_position(),
                         .message = "seq counts from 1",
                         .found = "0",
                         .expected = "1 or more"});
  }

  // "step", .., and "lost(3)" as short for kind "lost" with lost_count 3.
  bool ReadKind(Event& event) {
    std::string_view name;
    if (!cursor_.ReadString(name)) return false;
    if (const auto kind = ParseEventKind(name)) {
      event.kind = *kind;
      return true;
    }
    std::uint64_t count = 0;
    if (!name.starts_with("lost(") || !name.ends_with(')') || !ParseNumber(name.substr(5, name.size() - 6), count))
      return FailName(name, "step, observe, call, return, lost, init, mark or end");
    event.kind = EventKind::kLost;
    event.lost_count = count;
    return true;
  }

  bool ReadOutcome(std::optional<Outcome>& out) {
    std::string_view name;
    if (!cursor_.ReadString(name)) return false;
    out = ParseOutcome(name);
    // In the log of another program the word is its own.
    if (out == Outcome::kRefused && options_.is_foreign && !options_.is_driven) out.reset();
    return out ? true : FailName(name, "ok, failed or unknown");
  }

  bool ReadInput(Value& out) {
    return cursor_.Peek() == JsonCursor::Kind::kObject ? values_.Read(out) : cursor_.FailType("a request, as an object");
  }

  // [["n1",1,7], ..] or [{"node":"n1","incarnation":1,"seq":7}, ..]
  bool ReadCauses(std::vector<EventId>& out) {
    Refill<EventId> causes(out);
    for (cursor_.EnterArray(); cursor_.NextElement();) ReadCause(causes.Add());
    return !cursor_.failed();
  }

  bool ReadIdObject(EventId& id) {
    if (!cursor_.EnterObject()) return false;
    const std::size_t start = cursor_.token_position();
    id = EventId();
    Seen seen = 0;
    std::size_t field = 0;
    while (NextField(kIdFields, seen, field)) {
      const bool read = field == 0   ? values_.ReadText(id.node)
                        : field == 1 ? values_.ReadUnsigned(id.incarnation)
                                     : ReadSeq(id.seq);
      if (!read) return false;
    }
    if (cursor_.failed()) return false;
    return (seen & Bit(kIdFields, "seq")) != 0 ? true : FailMissing(start, "the id of an event", "seq");
  }

  bool ReadCause(EventId& id) {
    if (cursor_.Peek() == JsonCursor::Kind::kObject) return ReadIdObject(id);
    if (cursor_.Peek() != JsonCursor::Kind::kArray) return cursor_.FailType("[node, incarnation, seq]");
    if (!cursor_.EnterArray()) return false;
    if (!Element("[node, incarnation, seq]") || !values_.ReadText(id.node)) return false;
    return ReadPosition(id.incarnation, id.seq, "[node, incarnation, seq]");
  }

  // The last two elements and the closing bracket of an array.
  bool ReadPosition(std::uint64_t& incarnation, std::uint64_t& seq, std::string_view form) {
    if (!Element(form) || !values_.ReadUnsigned(incarnation)) return false;
    if (!Element(form) || !values_.ReadUnsigned(seq)) return false;
    if (!cursor_.NextElement()) return !cursor_.failed();
    cursor_.Peek();
    return FailForm(form);
  }

  bool Element(std::string_view form) { return cursor_.NextElement() || FailForm(form); }

  bool FailForm(std::string_view form) {
    return cursor_.Fail({.kind = ErrorKind::kWrongType,
                         .position = cursor_.token_position(),
                         .message = "an array of another length than the field has",
                         .expected = std::string(form)});
  }

  // [["n1", 3], ..]
  bool ReadClockPairs(ParsedLine& out) {
    constexpr std::string_view kForm = "[node, counter]";
    out.event.vclock.clear();
    out.has_plain_clock = true;
    for (cursor_.EnterArray(); cursor_.NextElement();) {
      std::string_view name;
      if (!cursor_.EnterArray() || !Element(kForm)) return false;
      if (!(cursor_.Peek() == JsonCursor::Kind::kNumber ? cursor_.ReadInteger(name) : cursor_.ReadString(name)))
        return false;
      const auto [entry, is_new] = out.event.vclock.try_emplace(std::string(name));
      if (!is_new) return FailForm("each node once");
      if (!Element(kForm) || !values_.ReadUnsigned(entry->second.second)) return false;
      if (cursor_.NextElement()) return FailForm(kForm);
    }
    return !cursor_.failed() && (!out.event.vclock.empty() || FailForm(kForm));
  }

  bool ReadVclock(ParsedLine& out) {
    if (options_.is_lenient && cursor_.Peek() == JsonCursor::Kind::kArray) return ReadClockPairs(out);
    if (!cursor_.EnterObject()) return false;
    RefillMap vclock(out.event.vclock);
    std::string_view key;
    for (bool is_first = true; cursor_.NextKey(key); is_first = false) {
      const auto [position, is_new] = vclock.Add(key);
      if (!is_new) return values_.FailDuplicate(key);
      if (is_first) out.has_plain_clock = options_.is_lenient && cursor_.Peek() == JsonCursor::Kind::kNumber;
      if (out.has_plain_clock) {
        position->first = 0;
        if (!values_.ReadUnsigned(position->second)) return false;
        continue;
      }
      if (!cursor_.EnterArray()) return false;
      if (!ReadPosition(position->first, position->second, "[incarnation, seq]")) return false;
    }
    return !cursor_.failed();
  }

  bool ReadVersions(Event& event) {
    if (!cursor_.EnterObject()) return false;
    RefillMap versions(event.versions);
    std::string_view key;
    while (cursor_.NextKey(key)) {
      const auto [version, is_new] = versions.Add(key);
      if (!is_new) return values_.FailDuplicate(key);
      if (!values_.ReadUnsigned(*version)) return false;
    }
    return !cursor_.failed();
  }

  bool ReadHeader(Header& header) {
    if (!cursor_.EnterObject()) return false;
    Seen seen = 0;
    std::size_t field = 0;
    while (NextField(kHeaderFields, seen, field)) {
      has_known_header_field_ = has_known_header_field_ || field == IndexOf(kHeaderFields, "specs") ||
                                field == IndexOf(kHeaderFields, "constants");
      if (!ReadHeaderField(field, header)) return false;
      // Writers put the format first, so that what follows is read by its rules.
      if (field == IndexOf(kHeaderFields, "format")) {
        has_known_header_field_ = has_known_header_field_ || header.format.starts_with("kelpie.");
        const Result<std::uint64_t> minor = MinorVersionOf(header.format);
        options_.skip_unknown = !minor.ok() || *minor > 0;  // others are refused once the header is read
      }
    }
    return !cursor_.failed();
  }

  bool ReadHeaderField(std::size_t field, Header& header) {
    switch (field) {
      case IndexOf(kHeaderFields, "format"): return values_.ReadText(header.format);
      case IndexOf(kHeaderFields, "run"): return values_.ReadText(header.run);
      case IndexOf(kHeaderFields, "node"): return values_.ReadText(header.node);
      case IndexOf(kHeaderFields, "incarnation"): return values_.ReadUnsigned(header.incarnation);
      case IndexOf(kHeaderFields, "constants"): return values_.ReadNamed(header.constants, 1);
      case IndexOf(kHeaderFields, "clock_error_ns"): return values_.ReadSigned(header.clock_error_ns.emplace());
      case IndexOf(kHeaderFields, "replay_count"): return values_.ReadUnsigned(header.replay_count);
      case IndexOf(kHeaderFields, "reproduced_count"): return values_.ReadUnsigned(header.reproduced_count);
      case IndexOf(kHeaderFields, "nodes"):
        for (cursor_.EnterArray(); cursor_.NextElement();) values_.ReadText(header.nodes.emplace_back());
        return !cursor_.failed();
      default:
        for (cursor_.EnterArray(); cursor_.NextElement();) ReadSpec(header.specs.emplace_back());
        return !cursor_.failed();
    }
  }

  // {"name":"M","digest":"sha256:.."} or "M".
  bool ReadSpec(SpecReference& out) {
    if (cursor_.Peek() == JsonCursor::Kind::kString) return values_.ReadText(out.name);
    if (!cursor_.EnterObject()) return false;
    const std::size_t start = cursor_.token_position();
    Seen seen = 0;
    std::size_t field = 0;
    while (NextField(kSpecFields, seen, field)) values_.ReadText(field == 0 ? out.name : out.digest);
    if (cursor_.failed()) return false;
    return (seen & 1U) != 0 ? true : FailMissing(start, "a spec in the header", "name");
  }

  bool has_known_header_field_ = false;
};

bool TakeLineFailure(const JsonCursor& cursor, const ParsedLine& line, JsonFailure& failure) {
  failure = cursor.failure();
  if (failure.kind == ErrorKind::kWrongType && !line.misfit.empty())
    failure.message.append(", in `").append(line.misfit).append("`");
  return false;
}

}  // namespace

bool ReadJsonLine(std::string_view text, const LineOptions& options, ParsedLine& out, JsonFailure& failure) {
  JsonCursor cursor(text, JsonBracketsMax(options.depth_max));
  return LineReader(cursor, options).ReadLine(out) || TakeLineFailure(cursor, out, failure);
}

bool ReadLogLine(const FieldList& fields, const LineOptions& options, ParsedLine& out, JsonFailure& failure) {
  std::string json;
  JsonCursor cursor(json, 1);
  return LineReader(cursor, options).ReadLine(fields, json, out) || TakeLineFailure(cursor, out, failure);
}

bool ReadLogFields(const FieldList& fields, int depth_max, ParsedLine& out, JsonFailure& failure) {
  Refill<Value::Field> arguments(LineReader::BeginStep(out));
  for (const LogField& field : fields) {
    auto& [name, value] = arguments.Add();
    RefillText(name, field.key);
    if (!ReadFieldValue(field, depth_max, value, failure)) return false;
  }
  return true;
}

bool ReadJsonFields(std::string_view text, int depth_max, ParsedLine& out, JsonFailure& failure) {
  JsonCursor cursor(text, JsonBracketsMax(depth_max));
  if (LineReader(cursor, {.depth_max = depth_max}).ReadFields(out)) return true;
  failure = cursor.failure();
  return false;
}

Seen FieldsThatNeed(std::string_view field) {
  constexpr Seen kOfNode = EventBit("incarnation") | EventBit("seq") | EventBit("causes") |
                           EventBit("vclock");
  return Bit(kEventFields, field) | (field == "node" ? kOfNode : 0);
}

bool IsEventField(std::string_view name) { return FindEventField(name) < kEventFields.size(); }

Seen FieldsNamed(const std::vector<std::string>& names) {
  Seen fields = 0;
  for (const std::string& name : names) fields |= Bit(kEventFields, name);
  return fields & ((1U << kEventFields.size()) - 1) & ~EventBit("input");
}

std::vector<std::string> NamesOfFields(Seen fields) {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < kEventFields.size(); ++i) {
    if ((fields >> i & 1U) != 0) names.emplace_back(kEventFields[i]);
  }
  return names;
}

bool ReadJsonValue(std::string_view text, int depth_max, Value& out, JsonFailure& failure) {
  JsonCursor cursor(text, JsonBracketsMax(depth_max));
  JsonValueReader reader(cursor, depth_max);
  if (reader.Read(out) && cursor.ExpectEnd()) return true;
  failure = cursor.failure();
  return false;
}

}  // namespace kelpie::trace::file
