// Positions in the files of a SourceMap.
#pragma once

#include <cstdint>

namespace kelpie::tla {

// Index of a file in its SourceMap.
struct FileId {
  std::uint32_t index = 0;
  friend bool operator==(FileId, FileId) = default;
};

// A piece of one file. Lines and columns are 1-based, columns count code points
// (a tab is one), the end is exclusive. line == 0 means "no place" (built-ins).
struct Span {
  FileId file;
  std::uint32_t line = 0;
  std::uint32_t column = 0;
  std::uint32_t end_line = 0;
  std::uint32_t end_column = 0;

  [[nodiscard]] bool is_known() const { return line != 0; }
  friend bool operator==(const Span&, const Span&) = default;
};

}  // namespace kelpie::tla
