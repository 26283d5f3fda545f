// Decides which row of a table is its header. Private to this library.
//
//   if (auto header = FindTableHeader("op,who\nlock,a\n", {.is_named = true}, options)) use(header->row.cells);
//
// Plain names are a header if the rows below fit them. A column that the caller reads by name confirms a header, and
// the others may then have any names.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "trace/file/located_event.h"
#include "trace/file/log/table.h"

namespace kelpie::trace::file {

inline constexpr std::string_view kCellSeparators = "\t;,|";

struct TableHeader {
  Row row;
  char separator = ',';
  std::size_t index = 0;      // among the rows
  bool is_directive = false;  // a comment that names the columns
};

struct TableSample {
  bool is_named = false;  // see IsTableName
  bool is_all = true;     // the file ends with it
};

[[nodiscard]] std::optional<TableHeader> FindTableHeader(std::string_view lines, TableSample sample,
                                                         const ReaderOptions& options);

// The columns in `#Fields: a b` of W3C's extended logs, or in Zeek's `#fields`.
[[nodiscard]] std::optional<TableHeader> ReadFieldsDirective(std::string_view line);

// Whether a mapping could take a row of these cells for a line of text with fields.
[[nodiscard]] bool MayBeReadAsText(const Row& row, const std::function<bool(const std::string&)>& reads_field);

}  // namespace kelpie::trace::file
