#include "trace/value/value_decoder.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "trace.pb.h"
#include "trace/value/event_names.h"

namespace kelpie::trace {

namespace {

// Mostly the first letters tell.
bool ByName(const Value::Field& a, const Value::Field& b) {
  return a.first[0] != b.first[0] ? std::char_traits<char>::lt(a.first[0], b.first[0]) : a.first < b.first;
}

constexpr unsigned char kContinued = 0x80;

// Two short fields and nothing else, as names with values and keys with values are written. False: look at it field by
// field.
[[gnu::always_inline]] inline bool SplitPair(std::string_view bytes, std::uint64_t first_tag, std::uint64_t second_tag,
                                             std::string_view& first, std::string_view& second) {
  const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(bytes[i]); };
  if (bytes.size() < 4 || byte(0) != first_tag || byte(1) >= kContinued) return false;
  const std::size_t next = std::size_t{2} + byte(1);
  if (next + 2 > bytes.size() || byte(next) != second_tag || byte(next + 1) >= kContinued) return false;
  if (next + 2 + byte(next + 1) != bytes.size()) return false;
  first = bytes.substr(2, byte(1));
  second = bytes.substr(next + 2);
  return true;
}

}  // namespace

void ValueDecoder::ReadNamed(std::string_view bytes, Refill<Value::Field>& out, int depth, const char* what) {
  auto& [name, value] = out.Add();
  std::string_view short_name;
  std::string_view short_value;
  const bool is_short = SplitPair(bytes, BytesTag(v1::NamedValue::kNameFieldNumber),
                                  BytesTag(v1::NamedValue::kValueFieldNumber), short_name, short_value);
  if (is_short && IsAscii(short_name)) {
    RefillText(name, short_name);
    ReadValue(short_value, value, depth);
  } else {
    ReadLongNamed(bytes, name, value, depth);
  }
  if (what == nullptr) return;
  for (std::size_t i = 0; i + 1 < out.count(); ++i) {
    if (out[i].first == name) Bad("the same " + std::string(what) + " is given twice", name);
  }
}

void ValueDecoder::ReadLongNamed(std::string_view bytes, std::string& name, Value& value, int depth) {
  bool has_name = false;
  MessageField given;
  for (WireReader in(bytes); NextField(in);) {
    if (in.tag() == BytesTag(v1::NamedValue::kNameFieldNumber)) {
      Text(in, name);
      has_name = true;
    } else if (in.tag() == BytesTag(v1::NamedValue::kValueFieldNumber)) {
      Gather(in, given);
    } else {
      SkipUnknown(in);
    }
  }
  if (!has_name) name.clear();
  ReadValue(given, value, depth);
}

// Most values are one short field and nothing else: a number, or a text without anything to decode. False: it is
// another one, and `out` is as it was.
[[gnu::always_inline]] inline bool ValueDecoder::ReadShort(std::string_view bytes, Value& out) {
  const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(bytes[i]); };
  if (bytes.size() < 2 || byte(0) >= kContinued) return false;
  if (byte(0) == NumberTag(v1::Value::kIntegerFieldNumber)) {
    constexpr std::size_t kBytesMax = 10;  // 9 of 7 bits each, and the tag
    std::uint64_t value = 0;
    if (bytes.size() > kBytesMax || byte(bytes.size() - 1) >= kContinued) return false;
    for (std::size_t i = bytes.size() - 1; i > 0; --i) {
      if (i + 1 < bytes.size() && byte(i) < kContinued) return false;
      value = value << 7U | (byte(i) & 0x7FU);
    }
    out.AssignInt(static_cast<std::int64_t>((value >> 1U) ^ (~(value & 1U) + 1)));
    return true;
  }
  const bool is_model = byte(0) == BytesTag(v1::Value::kModelValueFieldNumber);
  if (!is_model && byte(0) != BytesTag(v1::Value::kTextFieldNumber)) return false;
  if (byte(1) >= kContinued || byte(1) + std::size_t{2} != bytes.size()) return false;
  const std::string_view text = bytes.substr(2);
  if (!IsAscii(text)) return false;
  out.AssignText(is_model ? ValueKind::kModelValue : ValueKind::kString, text);
  return true;
}

void ValueDecoder::ReadValue(std::string_view bytes, Value& out, int depth) {
  if (depth > depth_max_) return TooDeep();
  if (!ReadShort(bytes, out)) ReadLong(bytes, out, depth);
}

void ValueDecoder::ReadLong(std::string_view bytes, Value& out, int depth) {
  std::uint64_t kind = 0;  // the tag of the last member of the oneof
  MessageField member;     // its bytes, when it is a message
  const auto read_member = [&] {
    if (member.is_present && !failed()) ReadMessageKind(kind, member.bytes, out, depth);
    member = MessageField();
  };
  for (WireReader in(bytes); NextField(in);) {
    switch (in.tag()) {
      case NumberTag(v1::Value::kBooleanFieldNumber):
      case NumberTag(v1::Value::kIntegerFieldNumber):
      case BytesTag(v1::Value::kBigIntegerFieldNumber):
      case BytesTag(v1::Value::kTextFieldNumber):
      case BytesTag(v1::Value::kModelValueFieldNumber):
        if (member.is_present) read_member();
        kind = in.tag();
        ReadScalarKind(in, out);
        break;
      case BytesTag(v1::Value::kSequenceFieldNumber):
      case BytesTag(v1::Value::kRecordFieldNumber):
      case BytesTag(v1::Value::kSetFieldNumber):
      case BytesTag(v1::Value::kMapFieldNumber):
      case BytesTag(v1::Value::kUnknownFieldNumber):
        if (member.is_present && in.tag() != kind) read_member();
        kind = in.tag();
        Gather(in, member);
        break;
      default: SkipUnknown(in);
    }
  }
  if (kind == 0) return NoKind();
  if (member.is_present && !failed()) ReadMessageKind(kind, member.bytes, out, depth);
}

void ValueDecoder::ReadScalarKind(WireReader& in, Value& out) {
  switch (in.tag()) {
    case NumberTag(v1::Value::kBooleanFieldNumber): return out.AssignBool(in.Varint() != 0);
    case NumberTag(v1::Value::kIntegerFieldNumber): return out.AssignInt(in.ZigZag());
    case BytesTag(v1::Value::kBigIntegerFieldNumber): return ReadBigInt(in, out);
    case BytesTag(v1::Value::kTextFieldNumber): return out.AssignText(ValueKind::kString, TextView(in));
    default: return out.AssignText(ValueKind::kModelValue, TextView(in));
  }
}

void ValueDecoder::ReadMessageKind(std::uint64_t tag, std::string_view bytes, Value& out, int depth) {
  switch (tag) {
    case BytesTag(v1::Value::kSequenceFieldNumber):
      return ReadValues(bytes, out.AssignElements(ValueKind::kSequence), depth + 1);
    case BytesTag(v1::Value::kSetFieldNumber): return ReadValues(bytes, out.AssignElements(ValueKind::kSet), depth + 1);
    case BytesTag(v1::Value::kRecordFieldNumber): return ReadRecord(bytes, out, depth + 1);
    case BytesTag(v1::Value::kMapFieldNumber): return ReadMap(bytes, out, depth + 1);
    default:
      for (WireReader in(bytes); NextField(in);) SkipUnknown(in);
      return out.AssignUnknown();
  }
}

// NextField, in a message that has only one repeated field.
inline bool ValueDecoder::NextElement(WireReader& in, int field) {
  for (; NextField(in); SkipUnknown(in)) {
    if (in.tag() == BytesTag(field)) return true;
  }
  return false;
}

void ValueDecoder::ReadValues(std::string_view bytes, std::vector<Value>& out, int depth) {
  Refill<Value> elements(out);
  for (WireReader in(bytes); NextElement(in, v1::Values::kElementsFieldNumber);)
    ReadValue(in.Bytes(), elements.Add(), depth);
}

void ValueDecoder::ReadRecord(std::string_view bytes, Value& out, int depth) {
  std::vector<Value::Field>& fields = out.AssignFields();
  {
    Refill<Value::Field> refill(fields);
    for (WireReader in(bytes); NextElement(in, v1::Fields::kFieldsFieldNumber);)
      ReadNamed(in.Bytes(), refill, depth, nullptr);
  }
  const auto is_out_of_turn = [](const Value::Field& a, const Value::Field& b) { return !ByName(a, b); };
  if (std::adjacent_find(fields.begin(), fields.end(), is_out_of_turn) == fields.end()) return;
  std::sort(fields.begin(), fields.end(), ByName);
  for (std::size_t i = 1; i < fields.size(); ++i) {
    if (fields[i].first == fields[i - 1].first) Bad("a record has two fields of one name", fields[i].first);
  }
}

void ValueDecoder::ReadMap(std::string_view bytes, Value& out, int depth) {
  Refill<Value::Entry> entries(out.AssignEntries());
  for (WireReader in(bytes); NextElement(in, v1::Entries::kEntriesFieldNumber);)
    ReadEntry(in.Bytes(), entries.Add(), depth);
}

void ValueDecoder::ReadEntry(std::string_view bytes, Value::Entry& entry, int depth) {
  std::string_view key;
  std::string_view value;
  if (SplitPair(bytes, BytesTag(v1::Entry::kKeyFieldNumber), BytesTag(v1::Entry::kValueFieldNumber), key, value)) {
    ReadValue(key, entry.first, depth);
    if (!failed()) ReadValue(value, entry.second, depth);
    return;
  }
  MessageField given_key;
  MessageField given_value;
  for (WireReader in(bytes); NextField(in);) {
    if (in.tag() == BytesTag(v1::Entry::kKeyFieldNumber)) {
      Gather(in, given_key);
    } else if (in.tag() == BytesTag(v1::Entry::kValueFieldNumber)) {
      Gather(in, given_value);
    } else {
      SkipUnknown(in);
    }
  }
  ReadValue(given_key, entry.first, depth);
  ReadValue(given_value, entry.second, depth);
}

void ValueDecoder::ReadBigInt(WireReader& in, Value& out) {
  std::string digits(TextView(in));
  const std::size_t sign = digits.starts_with('-') ? 1 : 0;
  if (digits.size() == sign || digits.find_first_not_of("0123456789", sign) != std::string::npos) {
    return Bad("a big integer is not decimal digits", std::move(digits));
  }
  out = Value::BigInt(std::move(digits));
}

void ValueDecoder::Join(std::string_view more, MessageField& field) {
  // Each occurrence is a message by itself: no field may begin in one and end in the next.
  const auto append = [&](std::string_view part) {
    for (WireReader in(part); NextField(in);) in.Skip();
    field.joined->append(part);
  };
  if (!field.joined) {
    field.joined = std::make_unique<std::string>();
    append(field.bytes);
  }
  append(more);
  field.bytes = *field.joined;
}

void ValueDecoder::NoMessage() { Bad("the bytes are no message of trace.proto", ""); }

void ValueDecoder::NoKind() { Bad("a value is of no kind that this version knows", ""); }

void ValueDecoder::TooDeep() {
  Fail({.kind = ErrorKind::kTooDeep,
        .message = "nesting is deeper than " + std::to_string(depth_max_) + ", the limit depth_max"});
}

void ValueDecoder::Bad(std::string message, std::string found) {
  Fail({.kind = ErrorKind::kBadMessage,
        .message = std::move(message),
        .found = std::move(found),
        .hint = "the writer is newer than this reader, or not a writer of trace.proto"});
}

void ValueDecoder::Fail(Error error) {
  if (!failed()) error_ = std::make_unique<Error>(std::move(error));
}

}  // namespace kelpie::trace
