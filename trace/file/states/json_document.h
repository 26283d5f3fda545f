// A file that is one JSON object and is held whole, with the places in it. Private to this library.
//
//   JsonDocument document(input, "an ITF file", options.itf_bytes_max);
//   Status read = document.Read();
//   JsonCursor cursor(document.text(), depth_max);
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "trace/file/input.h"
#include "trace/file/json_cursor.h"
#include "trace/value/result.h"

namespace kelpie::trace::file {

class JsonDocument {
 public:
  // `input` must outlive it and stand at the beginning of the text. `kind` names the format in messages.
  JsonDocument(Input& input, std::string kind, std::size_t bytes_max)
      : input_(input), kind_(std::move(kind)), bytes_max_(bytes_max) {}

  [[nodiscard]] Status Read();
  [[nodiscard]] std::string_view text() const { return text_; }
  // Cost: O(distance from the position that was asked for last).
  [[nodiscard]] Place PlaceAt(std::size_t position);
  [[nodiscard]] Error ErrorOf(const JsonFailure& failure) const;

 private:
  Input& input_;
  std::string kind_;
  std::size_t bytes_max_;
  std::string_view text_;
  std::uint64_t line_number_ = 1;
  std::size_t counted_ = 0;  // bytes whose line feeds are in line_number_
};

}  // namespace kelpie::trace::file
