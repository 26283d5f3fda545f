#include "trace/file/delimited_source.h"

#include <string>
#include <utility>

#include "trace/file/file_access.h"
#include "trace/file/sniff.h"

namespace kelpie::trace::file {

namespace {

constexpr std::size_t kLengthBytesMax = 5;  // of a varint of 32 bits

// Tags on the wire: field 1 as bytes (Header.format, Event.id, EventId.node), and fields 2 and 3 as numbers
// (Event.kind, EventId.incarnation, EventId.seq).
constexpr char kFirstBytesTag = 0x0A;
constexpr char kSecondNumberTag = 0x10;
constexpr char kThirdNumberTag = 0x18;

// Reads the varint at `at` of the buffer and moves `at` behind it. nullopt: the file ends in it, or it is too long.
Result<std::optional<std::size_t>> PeekLength(Input& input, std::size_t& at) {
  std::size_t length = 0;
  for (std::size_t i = 0; i < kLengthBytesMax; ++i) {
    Result<bool> more = input.Ensure(at + 1);
    if (!more.ok()) return more.TakeError();
    if (!*more) break;
    const auto byte = static_cast<unsigned char>(input.data()[at++]);
    length |= static_cast<std::size_t>(byte & 0x7FU) << (7 * i);
    if (byte < 0x80) return std::optional(length);
  }
  return std::optional<std::size_t>();
}

bool IsHeaderMessage(std::string_view message) {
  return message.size() > 2 && message[0] == kFirstBytesTag && message.substr(2).starts_with("kelpie.");
}

}  // namespace

Result<bool> LooksDelimited(Input& input) {
  std::size_t at = 0;
  Result<std::optional<std::size_t>> length = PeekLength(input, at);
  if (!length.ok()) return length.TakeError();
  if (!*length || **length == 0 || input.data().size() <= at) return false;
  // An event without an id is refused with a message that says so.
  if (input.data()[at] == kSecondNumberTag) return true;
  if (input.data()[at++] != kFirstBytesTag) return false;
  Result<std::optional<std::size_t>> field = PeekLength(input, at);
  if (!field.ok()) return field.TakeError();
  if (!*field || **field >= **length) return false;
  Result<bool> more = input.Ensure(at + 1);
  if (!more.ok() || !*more) return more;
  const char first = input.data()[at];
  if (first != 'k' && first != kFirstBytesTag) return first == kSecondNumberTag || first == kThirdNumberTag;
  constexpr std::size_t kFieldBytesMax = 1U << 16U;
  if (**field > kFieldBytesMax) return false;
  more = input.Ensure(at + **field);
  if (!more.ok()) return more;
  const std::string_view bytes = input.data().substr(at, **field);
  return bytes.starts_with("kelpie.") || bytes.find(kThirdNumberTag) != std::string_view::npos;
}

Error DelimitedSource::AtMessage(Error error) const { return ErrorAt(Here(), std::move(error)); }

Result<bool> DelimitedSource::PeekMessage(std::string_view& message, std::size_t& size) {
  std::size_t at = 0;
  Result<std::optional<std::size_t>> length = PeekLength(input_, at);
  if (!length.ok()) return length.TakeError();
  if (!*length && at == kLengthBytesMax) {
    return AtMessage({.kind = ErrorKind::kBadFrame,
                      .message = "the length of a message is no varint of 32 bits",
                      .found = HexOf(input_.data())});
  }
  if (length->value_or(0) > limits_.message_bytes_max) {
    return AtMessage({.kind = ErrorKind::kTooLong,
                      .message = "a message is longer than " + std::to_string(limits_.message_bytes_max) +
                                 " bytes, the limit frame_bytes_max",
                      .found = std::to_string(**length) + " bytes"});
  }
  size = at + length->value_or(1);
  Result<bool> whole = input_.Ensure(size);
  if (!whole.ok()) return whole;
  if (*whole) {
    message = input_.data().substr(at, size - at);
  } else if (!input_.data().empty()) {
    torn_offset_ = input_.offset();
  }
  return whole;
}

Status DelimitedSource::Start() {
  std::string_view message;
  std::size_t size = 0;
  Result<bool> found = PeekMessage(message, size);
  if (!found.ok()) return found.TakeError();
  if (!*found || !IsHeaderMessage(message)) return {};
  bool has_unknown_fields = false;
  Result<Header> header = DecodeHeader(message, limits_, &has_unknown_fields);
  if (!header.ok()) return AtMessage(header.TakeError());
  header_ = std::move(*header);
  has_header_ = true;
  Result<std::uint64_t> minor = MinorVersionOf(header_.format);
  if (!minor.ok()) return AtMessage(minor.TakeError());
  if (has_unknown_fields) WarnOfUnknownFields(Here());
  input_.ConsumeAs(&InputCounts::framing_bytes, size);
  return {};
}

Result<bool> DelimitedSource::Next(LocatedEvent& out, LeftOut& left_out) {
  damaged_size_.reset();
  std::string_view message;
  std::size_t size = 0;
  Result<bool> found = PeekMessage(message, size);
  if (!found.ok() || !*found) return found;
  bool has_unknown_fields = false;
  Status decoded = DecodeEvent(message, limits_, out.event, &has_unknown_fields);
  if (!decoded.ok()) {
    damaged_size_ = size;
    if (!IsHeaderMessage(message)) return AtMessage(decoded.TakeError());
    return AtMessage(
        {.kind = ErrorKind::kMisplacedHeader, .message = "a header behind the first message; a file has at most one"});
  }
  if (has_unknown_fields) WarnOfUnknownFields(Here());
  left_out = LeftOut();
  out.offset = input_.offset();
  out.line = 0;
  input_.ConsumeAs(&InputCounts::framing_bytes, size - message.size());
  input_.ConsumeAs(&InputCounts::record_bytes, message.size());
  return true;
}

Result<Resumed> DelimitedSource::Resume() {
  if (!damaged_size_) {
    return AtMessage({.kind = ErrorKind::kBadFrame,
                      .message = "the length of a message is damaged, and nothing marks where the next one begins"});
  }
  const std::uint64_t begin = input_.offset();
  input_.ConsumeAs(&InputCounts::skipped_bytes, *damaged_size_);
  return Resumed{.begin = begin, .end = input_.offset(), .may_hold_events = true};
}

}  // namespace kelpie::trace::file
