// A compact binary form of plain data, for what is kept of many entities, crosses threads, or goes into a checkpoint.
//
//   template <typename Io, OfType<Point> T> void Transfer(Io& io, T& point) { io(point.x, point.name); }
//   ByteWriter{bytes}(point);
//   Point copy = ByteReader(bytes).Read<Point>();
//
// A number is a varint of protobuf, in zigzag form if it has a sign. A text or a container begins with its size.
#pragma once

#include <array>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <protozero/varint.hpp>
#include <ranges>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace kelpie::entities {

template <typename T, typename Plain>
concept OfType = std::same_as<std::remove_const_t<T>, Plain>;

// FNV-1a of 64 bits. docs/entities.md promises it for the shard of a key.
[[nodiscard]] inline std::uint64_t StableHash(std::string_view bytes, std::uint64_t hash = 0xcbf29ce484222325U) {
  for (const char c : bytes) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3U;
  return hash;
}

class ByteWriter {
 public:
  explicit ByteWriter(std::string& out) : out_(out) {}

  template <typename... Ts>
  void operator()(const Ts&... values) {
    ++depth_;
    (Put(values), ...);
    if (--depth_ == 0) Flush();
  }

 private:
  void Flush() { out_.append(buffer_.data(), std::exchange(size_, 0)); }

  [[gnu::always_inline]] void Number(std::uint64_t number) {
    if (size_ > buffer_.size() - protozero::max_varint_length) [[unlikely]]
      Flush();
    const std::size_t size = size_;  // read once: for the compiler, each stored byte may change the member
    size_ = size + protozero::add_varint_to_buffer(&buffer_[size], number);
  }

  void Text(std::string_view text) {
    Number(text.size());
    if (text.size() > buffer_.size() - size_) {
      Flush();
      out_.append(text);
    } else if (!text.empty()) {
      size_ += text.copy(buffer_.data() + size_, text.size());
    }
  }

  template <typename T>
  void Put(const T& value) {
    if constexpr (std::is_enum_v<T> || std::is_unsigned_v<T>) {
      Number(static_cast<std::uint64_t>(value));
    } else if constexpr (std::is_integral_v<T>) {
      Number(protozero::encode_zigzag64(value));
    } else if constexpr (std::is_convertible_v<T, std::string_view>) {
      Text(value);
    } else if constexpr (requires { value.has_value(); }) {
      Put(value.has_value());
      if (value.has_value()) Put(*value);
    } else if constexpr (requires { value.second; }) {
      (*this)(value.first, value.second);
    } else if constexpr (std::ranges::range<T>) {
      Number(value.size());
      for (const auto& element : value) Put(element);
    } else {
      Transfer(*this, value);
    }
  }

  std::string& out_;
  std::array<char, 256> buffer_;  // NOLINT(cppcoreguidelines-pro-type-member-init): only `size_` bytes are read
  std::size_t size_ = 0;
  int depth_ = 0;  // of the calls; the outermost one leaves `out_` complete
};

// Throws protozero::exception if the bytes end too early. A checkpoint has a digest, so that is an internal error.
class ByteReader {
 public:
  explicit ByteReader(std::string_view bytes) : next_(bytes.data()), end_(bytes.data() + bytes.size()) {}

  template <typename... Ts>
  void operator()(Ts&... values) {
    (Get(values), ...);
  }
  template <typename T>
  [[nodiscard]] T Read() {
    T value{};
    Get(value);
    return value;
  }
  [[nodiscard]] bool is_at_end() const { return next_ == end_; }

 private:
  std::uint64_t Number() { return protozero::decode_varint(&next_, end_); }

  std::string_view Text() {
    const std::uint64_t size = Number();
    if (size > static_cast<std::uint64_t>(end_ - next_)) throw protozero::end_of_buffer_exception();
    return {std::exchange(next_, next_ + size), size};
  }

  template <typename T>
  void Get(T& value) {
    if constexpr (std::is_enum_v<T> || std::is_unsigned_v<T>) {
      value = static_cast<T>(Number());
    } else if constexpr (std::is_integral_v<T>) {
      value = static_cast<T>(protozero::decode_zigzag64(Number()));
    } else if constexpr (std::is_convertible_v<T, std::string_view>) {
      value = Text();
    } else if constexpr (requires { value.has_value(); }) {
      value.reset();
      if (Read<bool>()) value = Read<typename T::value_type>();
    } else if constexpr (requires { value.second; }) {
      (*this)(value.first, value.second);
    } else if constexpr (requires { typename T::mapped_type; }) {
      value.clear();
      for (std::uint64_t left = Number(); left > 0; --left)
        value.insert(Read<std::pair<typename T::key_type, typename T::mapped_type>>());
    } else if constexpr (std::ranges::range<T>) {
      value.clear();
      for (std::uint64_t left = Number(); left > 0; --left) value.insert(value.end(), Read<typename T::value_type>());
    } else {
      Transfer(*this, value);
    }
  }

  const char* next_;
  const char* end_;
};

}  // namespace kelpie::entities
