#include "trace/file/log/table_header.h"

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include "trace/file/log/field_use.h"
#include "trace/file/log/line_pairs.h"
#include "trace/file/log/log_text.h"

namespace kelpie::trace::file {

namespace {

using SampleRows = std::span<const Row>;

bool BeginsWithDigit(std::string_view cell) { return cell[0] >= '0' && cell[0] <= '9'; }

bool LooksLikeData(std::string_view cell) {
  return BeginsWithDigit(cell) || cell[0] == '-' || cell[0] == '[' || cell.starts_with("# ") ||
         cell.find_first_of("={}") != std::string_view::npos;
}

bool IsPlainColumnName(std::string_view cell) {
  constexpr std::size_t kNameBytesMax = 80;
  return cell.size() <= kNameBytesMax && !LooksLikeData(cell) &&
         cell.find_first_of("\"\t;,") == std::string_view::npos && cell.find(": ") == std::string_view::npos;
}

// What speaks for and against a row being the header of the rows below it.
struct HeaderEvidence {
  std::size_t name_count = 0;
  std::size_t odd_count = 0;       // names that are not plain
  bool has_data_name = false;      // one that looks like data
  bool is_read = false;            // the caller names a column, which is no cell of the rows below
  bool is_confirmed = false;       // and it could not take the row as text
  bool has_blanks = false;         // in a name
  bool has_number_column = false;  // a named column whose cells begin with digits
  bool has_unnamed_data = false;   // in a column other than the first, which may be an index
  std::size_t repeated_count = 0;  // names that are also a cell of their column
  std::size_t row_count = 0;
  std::size_t text_count = 0;     // rows of one cell
  std::size_t fitting_count = 0;  // rows with as many cells as the header
};

void AddColumnEvidence(const Row& header, std::size_t column, const std::vector<const Row*>& data,
                       const ReaderOptions& options, HeaderEvidence& evidence) {
  const std::string& name = header.cells[column];
  std::size_t filled = 0;
  std::size_t numbers = 0;
  bool is_repeated = false;
  for (const Row* row : data) {
    if (!row->HasCell(column)) continue;
    ++filled;
    numbers += BeginsWithDigit(row->cells[column]) ? 1 : 0;
    is_repeated = is_repeated || row->cells[column] == name;
  }
  evidence.has_unnamed_data = evidence.has_unnamed_data || (name.empty() && column > 0 && filled > 0);
  if (name.empty()) return;
  ++evidence.name_count;
  evidence.odd_count += IsPlainColumnName(name) ? 0 : 1;
  evidence.has_data_name = evidence.has_data_name || LooksLikeData(name);
  evidence.is_read = evidence.is_read || (!is_repeated && name != "text" && NamesField(options, name));
  evidence.repeated_count += is_repeated ? 1 : 0;
  evidence.has_blanks = evidence.has_blanks || name.find(' ') != std::string::npos;
  evidence.has_number_column = evidence.has_number_column || 2 * numbers > filled;
}

HeaderEvidence EvidenceFor(const Row& header, SampleRows below, const ReaderOptions& options) {
  HeaderEvidence evidence;
  std::vector<const Row*> data;
  for (const Row& row : below) {
    if (row.width() > 0 && row.cells != header.cells) data.push_back(&row);
  }
  evidence.row_count = data.size();
  for (const Row* row : data) {
    evidence.fitting_count += row->cells.size() >= header.width() && row->width() <= header.cells.size() ? 1 : 0;
    evidence.text_count += row->cells.size() == 1 ? 1 : 0;
  }
  for (std::size_t column = 0; column < header.cells.size(); ++column)
    AddColumnEvidence(header, column, data, options, evidence);
  evidence.is_confirmed = evidence.is_read && !MayBeReadAsText(header, options.reads_field);
  return evidence;
}

// A sentence with a comma looks like a header, and so does the first line of a text log with tabs. A file that is not
// named as a table therefore needs more evidence.
bool IsEnoughEvidence(const HeaderEvidence& evidence, bool is_named, const ReaderOptions& options) {
  if (evidence.name_count < 2) return false;
  if (evidence.is_confirmed && evidence.fitting_count > 0 &&
      2 * evidence.fitting_count >= evidence.row_count - evidence.text_count)
    return true;
  if (evidence.repeated_count > 0 && !evidence.has_number_column) return false;
  const bool allows_odd = is_named && !evidence.has_data_name && evidence.name_count >= evidence.odd_count + 2 &&
                          (evidence.is_read || !NamesFields(options));
  if (evidence.odd_count > 0 && !allows_odd) return false;
  if (is_named) return 2 * evidence.fitting_count >= evidence.row_count;
  if (2 * evidence.repeated_count >= evidence.name_count) return false;
  if (evidence.has_blanks && (evidence.name_count < 3 || !evidence.has_number_column)) return false;
  return evidence.row_count > 0 && 4 * evidence.fitting_count >= 3 * evidence.row_count;
}

struct FoundHeader {
  std::size_t index = 0;
  HeaderEvidence evidence;
};

std::optional<FoundHeader> FindHeader(SampleRows rows, bool is_named, const ReaderOptions& options) {
  const auto is_full = [](const Row& row) { return std::ranges::count(row.cells, "") == 0; };
  std::optional<FoundHeader> fallback;
  for (std::size_t i = 0; i < rows.size() && i <= options.log_limits.title_rows_max; ++i) {
    const SampleRows below = rows.subspan(i + 1);
    const HeaderEvidence evidence = EvidenceFor(rows[i], below, options);
    // A title has fewer cells than the rows below it, or leaves some of them empty.
    if ((i == 0 || evidence.row_count > 0) && IsEnoughEvidence(evidence, is_named, options)) {
      const bool is_outranked = fallback && fallback->evidence.odd_count > 0 && !evidence.is_read;
      if (!evidence.has_unnamed_data && evidence.odd_count == 0 && !is_outranked) return FoundHeader{i, evidence};
      if (!fallback || (fallback->evidence.has_unnamed_data && !evidence.has_unnamed_data && evidence.is_read))
        fallback = {i, evidence};
    }
    const auto is_as_wide = [&](const Row& row) { return row.cells.size() == rows[i].cells.size(); };
    const auto as_wide = static_cast<std::size_t>(std::ranges::count_if(below, is_as_wide));
    if (rows[i].width() > 1 && is_full(rows[i]) && !rows[i].cells[0].starts_with('#') && 2 * as_wide > below.size())
      break;  // the data has begun
  }
  return fallback;
}

// Such a comment is a header only for a caller that may read one of its columns.
std::optional<TableHeader> FindDirective(std::string_view lines, const ReaderOptions& options) {
  for (std::size_t index = 0; lines.starts_with('#'); ++index) {
    const std::string_view line = lines.substr(0, lines.find('\n'));
    lines.remove_prefix(std::min(line.size() + 1, lines.size()));
    std::optional<TableHeader> header = ReadFieldsDirective(line);
    const auto may_read = [&](const std::string& name) { return MayReadField(options, name); };
    if (!header || std::ranges::none_of(header->row.cells, may_read)) continue;
    header->index = index;
    return header;
  }
  return std::nullopt;
}

}  // namespace

std::optional<TableHeader> ReadFieldsDirective(std::string_view line) {
  constexpr std::string_view kW3c = "#Fields:";
  if (!line.starts_with(kW3c) && !line.starts_with("#fields\t")) return std::nullopt;
  const std::string_view names = TrimBlanks(line.substr(kW3c.size()));
  const std::size_t separator = names.find_first_of(kCellSeparators);
  TableHeader header{.separator = separator == std::string_view::npos ? ' ' : names[separator], .is_directive = true};
  header.row = ReadRow(names, header.separator, true);
  return header.row.width() > 1 ? std::optional(std::move(header)) : std::nullopt;
}

bool MayBeReadAsText(const Row& row, const std::function<bool(const std::string&)>& reads_field) {
  FieldList pairs;
  std::vector<std::string> ambiguous;
  for (const std::string& cell : row.cells) LinePairs(cell, {}).AddTo(pairs, 1, ambiguous);
  const auto is_read = [&](const LogField& pair) { return reads_field(pair.key); };
  const auto has_object = [](const std::string& cell) { return cell.find('{') != std::string::npos; };
  return reads_field("text") || std::ranges::any_of(pairs, is_read) || std::ranges::any_of(row.cells, has_object);
}

std::optional<TableHeader> FindTableHeader(std::string_view lines, TableSample sample, const ReaderOptions& options) {
  std::optional<TableHeader> best = FindDirective(lines, options);
  if (best) return best;
  std::pair<bool, std::size_t> best_score;
  for (const char separator : kCellSeparators) {
    if (lines.find(separator) == std::string_view::npos) continue;
    std::vector<Row> rows;
    for (std::string_view rest = lines; !rest.empty() && rows.size() < options.log_limits.sample_lines_max;) {
      Row row = ReadRow(rest, separator, true);
      // The sample may end inside a quoted cell.
      if (!sample.is_all && row.state == Row::State::kUnclosed &&
          ReadRow(rest, separator, false).state == Row::State::kNeedsMore)
        break;
      rest.remove_prefix(rows.emplace_back(std::move(row)).size_bytes);
    }
    const std::optional<FoundHeader> found = FindHeader(rows, sample.is_named, options);
    if (!found) continue;
    const std::pair score(found->evidence.is_confirmed, found->evidence.name_count);
    if (score <= best_score) continue;
    best_score = score;
    best = {std::move(rows[found->index]), separator, found->index};
    if (std::string& first = best->row.cells[0]; first.starts_with("# ")) first.erase(0, 2);  // as NumPy writes it
  }
  return best;
}

}  // namespace kelpie::trace::file
