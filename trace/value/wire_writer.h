// Writes protobuf's wire format, for a build without protozero. It has the calls of protozero's writer that
// proto_encode.cpp makes, and gives the same bytes.
//
//   WireWriter out(bytes);
//   WireWriter nested(out, 1);
//   nested.add_uint64(2, 7);
//   nested.commit();
//
// Nothing may be added to a writer while one that is nested in it is open.
#pragma once

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include <array>
#include <cstdint>
#include <string>

namespace kelpie::trace {

class WireWriter {
 public:
  explicit WireWriter(std::string& bytes) : bytes_(bytes) {}
  WireWriter(WireWriter& parent, std::uint32_t field) : bytes_(parent.bytes_), field_(field), begin_(bytes_.size()) {}

  void add_uint64(std::uint32_t field, std::uint64_t number) {
    Insert(bytes_.size(), field, Format::WIRETYPE_VARINT, number);
  }
  void add_int64(std::uint32_t field, std::int64_t number) { add_uint64(field, static_cast<std::uint64_t>(number)); }
  void add_sint64(std::uint32_t field, std::int64_t number) { add_uint64(field, Format::ZigZagEncode64(number)); }
  void add_enum(std::uint32_t field, int number) { add_int64(field, number); }
  void add_bool(std::uint32_t field, bool value) { add_uint64(field, value ? 1 : 0); }
  void add_string(std::uint32_t field, const std::string& text) { add_message(field, text.data(), text.size()); }
  void add_message(std::uint32_t field, const char* data, std::size_t size) {
    Insert(bytes_.size(), field, Format::WIRETYPE_LENGTH_DELIMITED, size);
    bytes_.append(data, size);
  }

  // Ends a nested message.
  void commit() { Insert(begin_, field_, Format::WIRETYPE_LENGTH_DELIMITED, bytes_.size() - begin_); }

 private:
  using Format = google::protobuf::internal::WireFormatLite;

  // Inserts a tag, and the value or length that follows it.
  void Insert(std::size_t at, std::uint32_t field, Format::WireType type, std::uint64_t number) {
    std::array<std::uint8_t, 15> buffer{};  // a varint of 32 bits, and one of 64
    std::uint8_t* end = Format::WriteTagToArray(static_cast<int>(field), type, buffer.data());
    end = google::protobuf::io::CodedOutputStream::WriteVarint64ToArray(number, end);
    bytes_.insert(at, std::string(buffer.data(), end));
  }

  std::string& bytes_;
  std::uint32_t field_ = 0;
  std::size_t begin_ = 0;
};

}  // namespace kelpie::trace
