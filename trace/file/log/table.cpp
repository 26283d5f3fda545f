#include "trace/file/log/table.h"

#include <algorithm>
#include <span>
#include <utility>

#include "trace/file/log/continued_lines.h"
#include "trace/file/log/line_pairs.h"
#include "trace/file/log/line_split.h"
#include "trace/file/log/log_text.h"
#include "trace/file/log/loose_json.h"
#include "trace/file/log/table_header.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

namespace {

bool IsRowEnd(char c) { return c == '\n' || c == '\r'; }

std::uint64_t CountLineEnds(std::string_view text) {
  std::uint64_t count = 0;
  for (std::size_t at = 0; at < text.size(); ++at)
    count += IsRowEnd(text[at]) && !text.substr(at).starts_with("\r\n") ? 1 : 0;
  return count;
}

// Reads the cell whose opening quote is at `at`, and returns the position after its closing quote, or npos.
std::size_t ReadQuotedCell(std::string_view text, std::size_t at, std::string& cell) {
  while (true) {
    const std::size_t quote = text.find('"', at + 1);
    if (quote == std::string_view::npos) return quote;
    cell += text.substr(at + 1, quote - at - 1);
    at = quote + 1;
    if (!text.substr(at).starts_with('"')) return at;
    cell += '"';
  }
}

std::optional<bool> BooleanOfCell(const std::string& cell) {
  if (cell.size() != 4 && cell.size() != 5) return std::nullopt;
  const std::string lower = LowerCase(cell);
  return lower == "true" || lower == "false" ? std::optional(lower == "true") : std::nullopt;
}

// Empty if the cell is no number, Boolean or absent value.
std::string_view LiteralOfCell(const std::string& cell) {
  if (cell.empty()) return "null";
  if (IsJsonNumber(cell)) return cell;
  if (const std::optional<bool> truth = BooleanOfCell(cell)) return *truth ? "true" : "false";
  return {};
}

void ReadCellValue(const std::string& cell, int depth_max, std::vector<std::string>& ambiguous, LogField& field) {
  if (const std::string_view literal = LiteralOfCell(cell); !literal.empty()) return AssignLogLiteral(literal, field);
  if (cell[0] == '{' || cell[0] == '[') {
    LooseJson loose(cell, depth_max, ambiguous);
    if (cell != "{}" && loose.Read(field) && loose.IsAtEnd()) return;
  }
  AssignLogText(cell, field);
}

}  // namespace

std::size_t Row::width() const {
  const auto last = std::find_if(cells.rbegin(), cells.rend(), [](const std::string& cell) { return !cell.empty(); });
  return static_cast<std::size_t>(cells.rend() - last);
}

Row ReadRow(std::string_view text, char separator, bool is_all) {
  const auto is_end = [separator](char c) { return c == separator || IsRowEnd(c); };
  Row row;
  std::size_t at = 0;
  for (std::string cell;; ++at, cell.clear()) {
    const std::size_t begin = std::min(text.find_first_not_of(' ', at), text.size());
    const std::size_t closed = text.substr(begin).starts_with('"') ? ReadQuotedCell(text, begin, cell) : begin;
    const std::string_view rest = text.substr(std::min(closed, text.size()));
    at = text.size() - static_cast<std::size_t>(rest.end() - std::ranges::find_if(rest, is_end));
    if (at == text.size() && !is_all) return {.state = Row::State::kNeedsMore};
    const bool is_quoted = closed > begin && closed <= at && TrimBlanks(text.substr(closed, at - closed)).empty();
    if (!is_quoted) cell = text.substr(begin, at - begin);
    const std::uint64_t line_ends = CountLineEnds(cell);
    if (closed > at || (!is_quoted && line_ends > 0)) {
      row.state = Row::State::kUnclosed;
      row.line_count = 1;
      at = std::min(text.find_first_of("\r\n"), text.size());
      break;
    }
    row.line_count += line_ends;
    DropColourCodes(cell);
    AppendAsUtf8(TrimBlanks(cell), row.cells.emplace_back());
    if (at == text.size() || text[at] != separator) break;
  }
  if (text.substr(at) == "\r" && !is_all) return {.state = Row::State::kNeedsMore};
  row.text_bytes = at;
  row.size_bytes = std::min(at + (text.substr(at).starts_with("\r\n") ? 2 : 1), text.size());
  return row;
}

bool IsTableName(std::string_view path) {
  const std::string name = LowerCase(path.substr(path.rfind('/') + 1)) + ".";
  return name.find(".csv.") != std::string::npos || name.find(".tsv.") != std::string::npos;
}

bool EndsInsideCell(std::string_view lines) {
  if (lines.find('"') == std::string_view::npos) return false;
  return std::ranges::any_of(kCellSeparators, [lines](char separator) {
    std::string_view rest = lines.find(separator) == std::string_view::npos ? "" : lines;
    for (Row row; !rest.empty() && row.state != Row::State::kNeedsMore; rest.remove_prefix(row.size_bytes))
      row = ReadRow(rest, separator, false);
    return rest.find('"') != std::string_view::npos;
  });
}

std::optional<Table> Table::Find(std::string_view lines, bool is_named, const ReaderOptions& options, bool is_all) {
  std::optional<TableHeader> header = FindTableHeader(lines, {is_named, is_all}, options);
  if (!header) return std::nullopt;
  Table table;
  table.reads_field_ = options.reads_field;
  table.depth_max_ = options.depth_max;
  table.is_named_ = is_named;
  table.has_directives_ = header->is_directive;
  table.header_index_ = header->index;
  table.SetHeader(std::move(header->row), header->separator);
  return table;
}

void Table::SetHeader(Row row, char separator) {
  header_ = std::move(row);
  separator_ = separator;
  read_columns_.clear();
  for (std::size_t column = 0; reads_field_ && column < header_.cells.size(); ++column) {
    // Every row has `text`, so a rule that reads it says nothing about a header.
    const std::string& name = header_.cells[column];
    if (!name.empty() && name != "text" && reads_field_(name)) read_columns_.push_back(column);
  }
  is_header_confirmed_ = !read_columns_.empty();
}

// Requires: the header is confirmed, and the row stands above it or is a directive.
bool Table::IsTitle(const Row& row) const {
  if (!is_named_ && !row.cells.back().empty() && !row.cells[0].starts_with('#')) return false;
  return !MayBeReadAsText(row, reads_field_);
}

// It names all columns that are read, and two in all, and they stand in other places or among others.
bool Table::IsOtherHeader(const Row& row, char separator) const {
  const auto is_named = [&](const std::string& name) {
    return !name.empty() && std::ranges::count(row.cells, name) > 0;
  };
  const auto is_in_place = [&](std::size_t column) {
    return row.HasCell(column) && row.cells[column] == header_.cells[column];
  };
  if (!std::ranges::all_of(read_columns_, [&](std::size_t column) { return is_named(header_.cells[column]); }))
    return false;
  return std::ranges::count_if(header_.cells, is_named) > 1 &&
         (separator != separator_ || row.cells.size() != header_.cells.size() ||
          !std::ranges::all_of(read_columns_, is_in_place));
}

bool Table::ChangeHeader(const Row& row, std::string_view text) {
  if (std::optional<TableHeader> header = has_directives_ ? ReadFieldsDirective(text) : std::nullopt) {
    SetHeader(std::move(header->row), header->separator);
    return true;
  }
  if (!is_header_confirmed_ || text.find(header_.cells[read_columns_[0]]) == std::string_view::npos) return false;
  for (const char separator : kCellSeparators) {
    if (separator != separator_ && row.cells.size() > 1) continue;
    Row other = ReadRow(text, separator, true);
    if (!IsOtherHeader(other, separator)) continue;
    SetHeader(std::move(other), separator);
    return true;
  }
  return false;
}

Table::Role Table::NextRole(const Row& row, std::string_view text) {
  const std::size_t index = row_index_++;
  if (row.width() == 0) return Role::kLayout;
  if (row.cells == header_.cells || (index >= header_index_ && ChangeHeader(row, text)))
    return is_header_confirmed_ ? Role::kLayout : Role::kText;
  if (index > header_index_ && !(has_directives_ && text.starts_with('#')))
    return row.cells.size() == 1 ? Role::kText : Role::kData;
  return is_header_confirmed_ && IsTitle(row) ? Role::kLayout : Role::kText;
}

void Table::Translate(const Row& row, Translation& out) const {
  using Rank = LogField::Rank;
  // A separator in an unquoted cell shifts the cells after it into other columns.
  const bool is_shifted = row.width() > header_.cells.size();
  if (is_shifted || row.cells.size() < header_.width()) {
    out.Warn(DoubtKind::kDamagedLine, "this row has " + std::to_string(row.cells.size()) +
                                          " cells, and the header has " + std::to_string(header_.width()) +
                                          (is_shifted ? "; put a cell with a separator in quotes" : ""));
  }
  for (std::size_t column = 0; column < row.cells.size(); ++column) {
    const std::string& cell = row.cells[column];
    if (cell.empty() && !header_.HasCell(column)) continue;
    LogField& field = out.fields.emplace_back();
    if (header_.HasCell(column)) {
      field.key = header_.cells[column];
    } else {
      field.key = "column" + std::to_string(column + 1);
    }
    field.rank = is_shifted ? Rank::kDamaged : Rank::kPlain;
    ReadCellValue(cell, depth_max_, out.ambiguous, field);
    if (TextOfField(field) == nullptr || cell.find('=') == std::string::npos) continue;
    const std::size_t count = out.fields.size();
    LinePairs(ContinuedLines::WithoutTraces(cell), {}).AddTo(out.fields, depth_max_, out.ambiguous);
    for (LogField& pair : std::span(out.fields).subspan(count)) pair.rank = Rank::kCopy;
  }
}

void Table::CheckBooleans(const Row& row, Translation& out) {
  for (const std::size_t column : read_columns_) {
    const std::optional<bool> truth = row.HasCell(column) ? BooleanOfCell(row.cells[column]) : std::nullopt;
    if (!truth) continue;
    std::string& first = boolean_spellings_.at(*truth ? 1 : 0);
    if (first.empty()) first = row.cells[column];
    if (first == row.cells[column] || out.doubt) continue;
    out.Warn(DoubtKind::kBooleanSpelling,
             "the cells `" + row.cells[column] + "` and `" + first + "` were read as the same value");
  }
}

void Table::AddInnerRows(std::string_view text, Translation& out) const {
  std::string with_feeds(text);
  std::ranges::replace(with_feeds, '\r', '\n');
  bool has_later_row = false;
  for (const std::string_view line : SplitAtLineEnds(with_feeds)) {
    std::string unquoted(line);
    std::erase(unquoted, '"');
    Row row = ReadRow(unquoted, separator_, true);
    if (row.cells.size() < header_.width()) continue;
    has_later_row = has_later_row || line.data() != with_feeds.data();
    row.cells.resize(std::min(row.cells.size(), header_.cells.size()));
    Translation inner;
    Translate(row, inner);
    inner.fields.push_back(TextField("text", line, LogField::Rank::kCopy));
    out.AddInnerLine(inner.fields, depth_max_);
  }
  out.inner_cause = InnerLines::Cause::kLineEnds;
  if (!has_later_row) out.inner_lines.clear();
}

}  // namespace kelpie::trace::file
