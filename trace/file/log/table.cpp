#include "trace/file/log/table.h"

#include <algorithm>
#include <span>
#include <utility>

#include "trace/file/log/line_pairs.h"
#include "trace/file/log/log_text.h"
#include "trace/file/log/loose_json.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::trace::file {

namespace {

using Rows = std::span<const Row>;

bool IsCellDigit(char c) { return c >= '0' && c <= '9'; }
bool IsRowEnd(char c) { return c == '\n' || c == '\r'; }

std::string LowerCase(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return lower;
}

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

bool IsColumnName(std::string_view cell) {
  constexpr std::size_t kNameBytesMax = 80;
  return cell.size() <= kNameBytesMax && !IsCellDigit(cell[0]) && cell[0] != '-' && cell[0] != '[' &&
         !cell.starts_with("# ") && cell.find_first_of("={}\"\t;,") == std::string_view::npos &&
         cell.find(": ") == std::string_view::npos;
}

bool HasCell(const Row& row, std::size_t column) { return column < row.cells.size() && !row.cells[column].empty(); }

// What speaks for and against a row being the header of the rows below it.
struct HeaderEvidence {
  std::size_t name_count = 0;
  bool has_blanks = false;         // in a name
  bool has_number_column = false;  // a named column whose cells begin with digits
  bool has_unnamed_data = false;   // in a column other than the first, which may be an index
  std::size_t repeated_count = 0;  // names that are also a cell of their column
  std::size_t row_count = 0;
  std::size_t fitting_count = 0;  // rows with as many cells as the header
};

std::optional<HeaderEvidence> EvidenceFor(const Row& header, Rows below) {
  HeaderEvidence evidence;
  std::vector<const Row*> data;
  for (const Row& row : below) {
    if (row.width() > 0 && row.cells != header.cells) data.push_back(&row);
  }
  evidence.row_count = data.size();
  for (const Row* row : data)
    evidence.fitting_count += row->cells.size() >= header.width() && row->width() <= header.cells.size() ? 1 : 0;
  for (std::size_t column = 0; column < header.cells.size(); ++column) {
    const std::string& name = header.cells[column];
    std::size_t filled = 0;
    std::size_t numbers = 0;
    bool is_repeated = false;
    for (const Row* row : data) {
      if (!HasCell(*row, column)) continue;
      ++filled;
      numbers += IsCellDigit(row->cells[column][0]) ? 1 : 0;
      is_repeated = is_repeated || row->cells[column] == name;
    }
    evidence.has_unnamed_data = evidence.has_unnamed_data || (name.empty() && column > 0 && filled > 0);
    if (name.empty()) continue;
    if (!IsColumnName(name)) return std::nullopt;
    ++evidence.name_count;
    evidence.repeated_count += is_repeated ? 1 : 0;
    evidence.has_blanks = evidence.has_blanks || name.find(' ') != std::string::npos;
    evidence.has_number_column = evidence.has_number_column || 2 * numbers > filled;
  }
  if (evidence.name_count < 2 || (evidence.repeated_count > 0 && !evidence.has_number_column)) return std::nullopt;
  return evidence;
}

// A sentence with a comma looks like a header, and so does the first line of a text log with tabs. A file that is not
// named as a table therefore needs more evidence.
bool IsEnoughEvidence(const HeaderEvidence& evidence, bool is_named) {
  if (is_named) return 2 * evidence.fitting_count >= evidence.row_count;
  if (2 * evidence.repeated_count >= evidence.name_count) return false;
  if (evidence.has_blanks && (evidence.name_count < 3 || !evidence.has_number_column)) return false;
  return evidence.row_count > 0 && 4 * evidence.fitting_count >= 3 * evidence.row_count;
}

struct FoundHeader {
  std::size_t index = 0;
  HeaderEvidence evidence;
};

std::optional<FoundHeader> FindHeader(Rows rows, bool is_named) {
  constexpr std::size_t kTitleRowsMax = 16;
  const auto is_full = [](const Row& row) { return std::ranges::count(row.cells, "") == 0; };
  std::optional<FoundHeader> with_gaps;
  for (std::size_t i = 0; i < rows.size() && i <= kTitleRowsMax; ++i) {
    const Rows below = rows.subspan(i + 1);
    const std::optional<HeaderEvidence> evidence = EvidenceFor(rows[i], below);
    // A title has fewer cells than the rows below it, or leaves some of them empty.
    if (evidence && (i == 0 || evidence->row_count > 0) && IsEnoughEvidence(*evidence, is_named)) {
      if (!evidence->has_unnamed_data) return FoundHeader{i, *evidence};
      if (!with_gaps) with_gaps = {i, *evidence};
    }
    const auto is_as_wide = [&](const Row& row) { return row.cells.size() == rows[i].cells.size(); };
    const auto as_wide = static_cast<std::size_t>(std::ranges::count_if(below, is_as_wide));
    if (rows[i].width() > 1 && is_full(rows[i]) && !rows[i].cells[0].starts_with('#') && 2 * as_wide > below.size())
      break;  // the data has begun
  }
  return with_gaps;
}

std::string CellValue(const std::string& cell, int depth_max, std::vector<std::string>& ambiguous) {
  if (cell.empty()) return "null";
  if (IsJsonNumber(cell)) return cell;
  if (cell.size() <= 5) {
    if (std::string lower = LowerCase(cell); lower == "true" || lower == "false") return lower;
  }
  if (cell[0] == '{' || cell[0] == '[') {
    LooseJson loose(cell, depth_max, ambiguous);
    if (std::string json; cell != "{}" && loose.Any(json) && loose.IsAtEnd()) return json;
  }
  return LogString(cell);
}

}  // namespace

std::size_t Row::width() const {
  const auto last = std::find_if(cells.rbegin(), cells.rend(), [](const std::string& cell) { return !cell.empty(); });
  return static_cast<std::size_t>(cells.rend() - last);
}

Row ReadRow(std::string_view text, char separator, bool is_all) {
  const std::string ends = {separator, '\n', '\r'};
  Row row;
  std::size_t at = 0;
  for (std::string cell;; ++at, cell.clear()) {
    const std::size_t begin = std::min(text.find_first_not_of(' ', at), text.size());
    const std::size_t closed = text.substr(begin).starts_with('"') ? ReadQuotedCell(text, begin, cell) : begin;
    at = std::min(text.find_first_of(ends, closed), text.size());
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

std::optional<Table> Table::Find(std::string_view lines, bool is_named, const ReaderOptions& options) {
  std::optional<Table> best;
  std::size_t best_names = 0;
  for (const char separator : {'\t', ';', ',', '|'}) {
    if (lines.find(separator) == std::string_view::npos) continue;
    std::vector<Row> rows;
    for (std::string_view rest = lines; !rest.empty(); rest.remove_prefix(rows.back().size_bytes))
      rows.push_back(ReadRow(rest, separator, true));
    const std::optional<FoundHeader> header = FindHeader(rows, is_named);
    if (!header || header->evidence.name_count <= best_names) continue;
    best_names = header->evidence.name_count;
    Table& table = best.emplace();
    table.separator_ = separator;
    table.reads_field_ = options.reads_field;
    table.depth_max_ = 5 * options.depth_max + 16;
    table.is_named_ = is_named;
    table.header_index_ = header->index;
    table.header_ = std::move(rows[header->index]);
  }
  if (!best || !options.reads_field) return best;
  // Every row has `text`, so a rule that reads it says nothing about a header.
  const auto is_read = [&](const std::string& name) {
    return !name.empty() && name != "text" && options.reads_field(name);
  };
  best->is_header_confirmed_ = std::ranges::any_of(best->header_.cells, is_read);
  return best;
}

// Requires: the header is confirmed, and the row stands above it.
bool Table::IsTitle(const Row& row) const {
  if (!is_named_ && !row.cells.back().empty() && !row.cells[0].starts_with('#')) return false;
  FieldList pairs;
  std::vector<std::string> ambiguous;
  for (const std::string& cell : row.cells) LinePairs(cell, {}).AddTo(pairs, depth_max_, ambiguous);
  const auto has_object = [](const std::string& cell) { return cell.find('{') != std::string::npos; };
  return !reads_field_("text") && std::ranges::none_of(pairs, reads_field_, &LogField::key) &&
         std::ranges::none_of(row.cells, has_object);
}

Table::Role Table::NextRole(const Row& row) {
  const std::size_t index = row_index_++;
  if (row.width() == 0) return Role::kLayout;
  if (row.cells == header_.cells) return is_header_confirmed_ ? Role::kLayout : Role::kText;
  if (index > header_index_) return row.cells.size() == 1 ? Role::kText : Role::kData;
  return is_header_confirmed_ && IsTitle(row) ? Role::kLayout : Role::kText;
}

void Table::Translate(const Row& row, Translation& out) const {
  using Rank = LogField::Rank;
  // A separator in an unquoted cell shifts the cells after it into other columns.
  const bool is_shifted = row.width() > header_.cells.size();
  if (is_shifted || row.cells.size() < header_.width()) {
    out.doubt = DoubtKind::kDamagedLine;
    out.warning = "this row has " + std::to_string(row.cells.size()) + " cells, and the header has " +
                  std::to_string(header_.width()) + (is_shifted ? "; put a cell with a separator in quotes" : "");
  }
  for (std::size_t column = 0; column < row.cells.size(); ++column) {
    const std::string& cell = row.cells[column];
    if (cell.empty() && !HasCell(header_, column)) continue;
    out.fields.push_back({HasCell(header_, column) ? header_.cells[column] : "column" + std::to_string(column + 1),
                          CellValue(cell, depth_max_, out.ambiguous), is_shifted ? Rank::kDamaged : Rank::kPlain});
    if (cell.find('=') == std::string::npos || !out.fields.back().json.starts_with('"')) continue;
    const std::size_t count = out.fields.size();
    LinePairs(cell, {}).AddTo(out.fields, depth_max_, out.ambiguous);
    for (LogField& pair : std::span(out.fields).subspan(count)) pair.rank = Rank::kCopy;
  }
}

}  // namespace kelpie::trace::file
