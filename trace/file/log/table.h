// Reads CSV and TSV as spreadsheets save them (RFC 4180, with any separator and line end). Private to this library.
//
//   std::optional<Table> table = Table::Find("ts;who\n1;a\n", false, options);
//   const Row row = ReadRow("1;a\n", table->separator(), true);
//   table->Translate(row, translation);       // ts: 1, who: "a"
//
// docs/logs.md says how the header is recognized. Invariant: a row that has cells is skipped only if the caller reads
// a column by its name, because nothing in a file proves that its first row is no data.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/located_event.h"
#include "trace/file/log/record.h"

namespace kelpie::trace::file {

struct Row {
  enum class State : std::uint8_t {
    kWhole,
    kNeedsMore,  // the row may go on after the text
    kUnclosed,   // a quoted cell is not closed
  };
  State state = State::kWhole;
  std::vector<std::string> cells;  // in UTF-8, without quotes and outer blanks
  std::size_t text_bytes = 0;
  std::size_t size_bytes = 0;  // with the line end
  std::uint64_t line_count = 1;

  // The number of cells up to the last one that is not empty.
  [[nodiscard]] std::size_t width() const;
  [[nodiscard]] bool HasCell(std::size_t column) const { return column < cells.size() && !cells[column].empty(); }
};

// The first row of the text. `is_all`: the file ends where the text does.
[[nodiscard]] Row ReadRow(std::string_view text, char separator, bool is_all);

// Whether the lines end inside a quoted cell, with one of the separators.
[[nodiscard]] bool EndsInsideCell(std::string_view lines);

// Whether the name of a file ends in .csv or .tsv, apart from rotation and compression.
[[nodiscard]] bool IsTableName(std::string_view path);

class Table {
 public:
  // What a row is, by its place and its cells.
  enum class Role : std::uint8_t { kData, kText, kLayout };

  // Looks for a header in the first lines of a file. `is_named`: see IsTableName. `is_all`: the file has no others.
  [[nodiscard]] static std::optional<Table> Find(std::string_view lines, bool is_named, const ReaderOptions& options,
                                                 bool is_all = true);

  [[nodiscard]] char separator() const { return separator_; }
  // Requires: it is called for each row of the file, in order.
  [[nodiscard]] Role NextRole(const Row& row, std::string_view text);
  void Translate(const Row& row, Translation& out) const;
  // Warns if columns that the caller reads spell one Boolean in two ways, which a place of strings would not equate.
  void CheckBooleans(const Row& row, Translation& out);
  // Notes the lines of a row that would be whole rows if its quotes were mere characters.
  void AddInnerRows(std::string_view text, Translation& out) const;

 private:
  [[nodiscard]] bool IsTitle(const Row& row) const;
  // Takes the header of another table, as joining files leaves it.
  [[nodiscard]] bool ChangeHeader(const Row& row, std::string_view text);
  [[nodiscard]] bool IsOtherHeader(const Row& row, char separator) const;
  void SetHeader(Row row, char separator);

  std::function<bool(const std::string&)> reads_field_;
  char separator_ = ',';
  int depth_max_ = 0;
  bool is_named_ = false;
  bool has_directives_ = false;
  bool is_header_confirmed_ = false;
  std::vector<std::size_t> read_columns_;
  std::size_t header_index_ = 0;
  std::size_t row_index_ = 0;
  Row header_;
  std::array<std::string, 2> boolean_spellings_;  // the first of false and of true
};

}  // namespace kelpie::trace::file
