// What the planted bugs of docs/reference-system/README.md show: each row a violation that no other row has, each naive trace of the audit
// a bug of its own; and that page's table of where they are caught, which is made of impl/machines/bugs.def.
#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "tests/tidy/planted_bugs.h"
#include "tests/tidy/room_table.h"
#include "tests/tidy/rules.h"

namespace kelpie::tidy {

namespace {

constexpr std::size_t kTriplesMin = 25;

// The audit told these, as `gap.trace'. Gaps that were found in two places have their traces at one of them.
constexpr std::array kTraces = {"1.1",  "1.2",  "2.1",  "2.2",  "2.3",  "2.4",  "3.1",  "3.2",
                                "4.1",  "7.1",  "7.2",  "7.3",  "8.1",  "10.1", "11.1", "11.2",
                                "12.1", "12.2", "13.1", "15.1", "16.1", "17.1", "17.2"};

MarkdownTable TableWith(const SourceTree& tree, const char* path, const char* column) {
  const SourceFile* page = tree.Find(path);
  if (page == nullptr) return {};
  for (MarkdownTable& table : ReadTables(page->lines)) {
    if (table.Column(column)) return std::move(table);
  }
  return {};
}

std::vector<std::string> BugsOf(const MarkdownTable::Row& row) {
  return row.cells.size() == 6 ? Split(row.cells[5], ',') : std::vector<std::string>();
}

// `|' ends a cell.
std::string CellText(const std::string& text) {
  std::string cell;
  for (const char c : text) cell += c == '|' ? "\\|" : std::string(1, c);
  return cell;
}

// One row for each gap that has a planted bug: where its first bug is caught.
std::string SummaryRows(const SourceTree& tree) {
  std::string text;
  const std::map<std::string, PlantedBug> bugs = PlantedBugs(tree);
  for (const MarkdownTable::Row& row : TableWith(tree, kGapPage, "gap").rows) {
    const std::vector<std::string> names = BugsOf(row);
    const auto bug = names.empty() ? bugs.end() : bugs.find(names.front());
    if (bug == bugs.end()) continue;
    text += "| " + row.cells[0] + " | `" + bug->first + "` | check " + bug->second.check + ", " + bug->second.action +
            ": `" + CellText(bug->second.conjunct) + "` |\n";
  }
  return text;
}

}  // namespace

Findings CheckVerdicts(const SourceTree& tree) {
  Findings findings;
  const std::map<std::string, PlantedBug> bugs = PlantedBugs(tree);
  const MarkdownTable table = TableWith(tree, kGapPage, "gap");
  std::map<decltype(bugs.begin()->second.Triple()), std::set<std::size_t>> rows;  // by triple: lines
  for (const MarkdownTable::Row& row : table.rows) {
    for (const std::string& name : BugsOf(row)) {
      if (const auto bug = bugs.find(name); bug != bugs.end()) rows[bug->second.Triple()].insert(row.line);
    }
  }
  if (rows.size() < kTriplesMin) {
    findings.push_back({kGapPage, table.line,
                        "the planted bugs violate " + std::to_string(rows.size()) +
                            " conjuncts of machines; at least " + std::to_string(kTriplesMin) + " are to be shown"});
  }
  for (const MarkdownTable::Row& row : table.rows) {
    if (BugsOf(row).empty()) continue;
    const auto first = bugs.find(BugsOf(row).front());
    if (first != bugs.end() && rows.at(first->second.Triple()).size() > 1) {
      findings.push_back({kGapPage, row.line, "what `" + first->first + "` violates is shown by another row, too"});
    }
  }
  return findings;
}

Findings CheckTraces(const SourceTree& tree) {
  Findings findings;
  const std::map<std::string, PlantedBug> bugs = PlantedBugs(tree);
  const MarkdownTable table = TableWith(tree, kGapPage, "trace");
  std::set<std::string> told;
  for (const MarkdownTable::Row& row : table.rows) {
    const std::vector<std::string> shown =
        row.cells.size() == 3 ? Split(row.cells[2], ',') : std::vector<std::string>();
    if (shown.empty()) findings.push_back({kGapPage, row.line, "needs the cells trace, naive design, shown by"});
    if (!told.insert(row.cells.front()).second) findings.push_back({kGapPage, row.line, "is told twice"});
    for (const std::string& name : shown) {
      const bool is_there = name.find('.') != std::string::npos ? tree.Exists(name) : bugs.contains(name);
      if (!is_there) findings.push_back({kGapPage, row.line, "neither a planted bug nor a test: `" + name + "`"});
    }
  }
  for (const char* trace : kTraces) {
    if (told.erase(trace) == 0) findings.push_back({kGapPage, table.line, std::string("no row tells trace ") + trace});
  }
  for (const std::string& trace : told) findings.push_back({kGapPage, table.line, "the audit has no trace " + trace});
  return findings;
}

std::string GapPageWithVerdicts(const SourceTree& tree) {
  const SourceFile* page = tree.Find(kGapPage);
  if (page == nullptr) return "";
  const MarkdownTable table = TableWith(tree, kGapPage, "caught at");
  std::string text;
  for (std::size_t i = 0; i < page->lines.size(); ++i) {
    const bool is_first_row = i == table.line + 1;  // behind the header and its rule
    if (is_first_row) text += SummaryRows(tree);
    const bool is_row = i > table.line && i <= table.line + table.rows.size();
    if (table.line == 0 || !is_row) text += page->lines[i] + "\n";
  }
  return text;
}

}  // namespace kelpie::tidy
