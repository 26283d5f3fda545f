// Values out of the wire format, and what decoders of other messages share: texts, limits,
// and the first error. Private to this room; proto.h is what others see.
//
//   class EventDecoder : public ValueDecoder { ... ReadValue(in.Bytes(), out, 1) ... };
//
// Invariants: what is read overwrites all that its place held before; after the first failure
// nothing more is read, and what was built so far is not to be used.
#pragma once

#include <cstring>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "trace/value/event_names.h"
#include "trace/value/proto.h"
#include "trace/value/refill.h"
#include "trace/value/value.h"
#include "trace/value/wire_reader.h"

namespace kelpie::trace {

class ValueDecoder {
 public:
  explicit ValueDecoder(const DecodeLimits& limits) : depth_max_(limits.depth_max) {}

  [[nodiscard]] bool failed() const { return error_ != nullptr; }
  [[nodiscard]] bool has_unknown_fields() const { return has_unknown_fields_; }
  // Requires: failed().
  [[nodiscard]] Error&& TakeError() { return std::move(*error_); }

 protected:
  // `depth` is that of the value itself; 1 at the top.
  void ReadValue(std::string_view bytes, Value& out, int depth);
  // A NamedValue, added. With `what`, a name that is there already is an error; records find
  // theirs after sorting.
  void ReadNamed(std::string_view bytes, Refill<Value::Field>& out, int depth, const char* what);
  [[gnu::always_inline]] void Text(WireReader& in, std::string& out) { RefillText(out, TextView(in)); }
  // Into the bytes; empty when it is not UTF-8.
  [[nodiscard, gnu::always_inline]] std::string_view TextView(WireReader& in) {
    const std::string_view text = in.Bytes();
    if (IsAscii(text) || ValidUtf8Prefix(text) == text.size()) return text;
    Bad("a text is not UTF-8", "");
    return {};
  }

  // A message field that is not repeated. Protobuf merges its occurrences, which is to read them concatenated.
  struct MessageField {
    bool is_present = false;
    std::string_view bytes;
    std::unique_ptr<std::string> joined;  // holds `bytes` of several occurrences
  };
  void Gather(WireReader& in, MessageField& field) {
    if (field.is_present) return Join(in.Bytes(), field);
    field.is_present = true;
    field.bytes = in.Bytes();
  }
  // The Value that a field holds; one that is absent is of no kind.
  void ReadValue(const MessageField& field, Value& out, int depth) {
    if (!field.is_present) return NoKind();
    if (!failed()) ReadValue(field.bytes, out, depth);
  }
  void SkipUnknown(WireReader& in) {
    has_unknown_fields_ = true;
    in.Skip();
  }
  void Check(const WireReader& in) {
    if (in.failed()) NoMessage();
  }
  // False at the end of the message and after a failure, which a damaged message causes.
  [[gnu::always_inline]] bool NextField(WireReader& in) {
    if (!failed() && in.Next()) return true;
    Check(in);
    return false;
  }
  [[gnu::cold]] void NoKind();
  [[gnu::cold]] void TooDeep();
  [[gnu::cold]] void Bad(std::string message, std::string found);

  [[nodiscard]] int depth_max() const { return depth_max_; }

 private:
  static std::uint32_t WordAt(const char* at) {
    std::uint32_t word = 0;
    std::memcpy(&word, at, sizeof word);
    return word;
  }

  // Several bytes at a time, of which the last may have been looked at already.
  [[gnu::always_inline]] static bool IsAscii(std::string_view text) {
    const std::size_t size = text.size();
    if (size < 4) return size == 0 || ((text[0] | text[size / 2] | text[size - 1]) & 0x80) == 0;
    auto all = WordAt(text.data() + size - 4);
    for (std::size_t i = 0; i + 4 < size && (all & 0x80808080U) == 0; i += 4) all |= WordAt(text.data() + i);
    return (all & 0x80808080U) == 0;
  }

  static bool ReadShort(std::string_view bytes, Value& out);
  [[gnu::noinline]] void ReadLong(std::string_view bytes, Value& out, int depth);
  [[gnu::always_inline]] inline bool NextElement(WireReader& in, int field);
  void ReadLongNamed(std::string_view bytes, std::string& name, Value& value, int depth);
  void ReadScalarKind(WireReader& in, Value& out);
  void ReadMessageKind(std::uint64_t tag, std::string_view bytes, Value& out, int depth);
  void ReadValues(std::string_view bytes, std::vector<Value>& out, int depth);
  void ReadRecord(std::string_view bytes, Value& out, int depth);
  void ReadMap(std::string_view bytes, Value& out, int depth);
  void ReadEntry(std::string_view bytes, Value::Entry& entry, int depth);
  void ReadBigInt(WireReader& in, Value& out);
  [[gnu::cold]] void NoMessage();
  [[gnu::cold]] void Join(std::string_view more, MessageField& field);
  void Fail(Error error);

  int depth_max_;
  bool has_unknown_fields_ = false;
  std::unique_ptr<Error> error_;  // the first one
};

}  // namespace kelpie::trace
