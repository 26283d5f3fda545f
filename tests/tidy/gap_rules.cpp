// docs/reference-system/README.md: each gap of the audit, what closes it, and the planted bug that shows it. A row that says too much is a
// claim that nobody keeps; a planted bug that no row names shows nothing to anybody.
#include <algorithm>
#include <map>
#include <set>

#include "tests/tidy/planted_bugs.h"
#include "tests/tidy/room_table.h"
#include "tests/tidy/rules.h"

namespace kelpie::tidy {

namespace {

class GapTable {
 public:
  GapTable(const SourceTree& tree, Findings& findings) : tree_(tree), findings_(findings), bugs_(PlantedBugs(tree)) {}

  void Check(const MarkdownTable& table) {
    for (const MarkdownTable::Row& row : table.rows) {
      if (row.cells.size() != 6) {
        Report(row.line, "needs the cells number, gap, closed by, spec, invariant or property, planted bug");
      } else {
        CheckRow(row);
      }
    }
    for (int number = 1; number <= kGapsOfTheAudit; ++number) {
      if (!numbers_.contains(std::to_string(number))) Report(table.line, "has no row " + std::to_string(number));
    }
    for (const auto& [bug, declared] : bugs_) {
      if (!named_.contains(bug)) Report(table.line, "no row names the planted bug `" + bug + "`");
    }
  }

 private:
  void CheckRow(const MarkdownTable::Row& row) {
    const auto& cells = row.cells;
    if (!numbers_.insert(cells[0]).second) Report(row.line, "a second row " + cells[0]);
    const bool is_open = cells[2] == "open";
    for (const std::string& path : is_open ? std::vector<std::string>() : Split(cells[2], ',')) {
      if (!tree_.Exists(path)) Report(row.line, path + " does not exist");
    }
    CheckSpec(row, cells[3], cells[4]);
    for (const std::string& name : Split(cells[5], ',')) CheckBug(row, name, is_open);
  }

  void CheckSpec(const MarkdownTable::Row& row, const std::string& name, const std::string& invariants) {
    if (name == "-") return;
    const SourceFile* spec = tree_.Find("tla/specs/" + name + ".tla");
    if (spec == nullptr) return Report(row.line, "the spec `" + name + "` does not exist");
    for (const std::string& invariant : Split(invariants, ',')) {
      const bool is_defined = std::any_of(spec->lines.begin(), spec->lines.end(),
                                          [&](const std::string& line) { return line.starts_with(invariant + " =="); });
      if (!is_defined) Report(row.line, name + " defines no `" + invariant + "`");
    }
  }

  void CheckBug(const MarkdownTable::Row& row, const std::string& name, bool is_open) {
    if (is_open) {
      if (name != "none") Report(row.line, "an open gap has no planted bug");
      return;
    }
    if (name.find('.') != std::string::npos) {  // of pages: the test that refuses them
      if (!tree_.Exists(name)) Report(row.line, name + " does not exist");
      return;
    }
    const auto bug = bugs_.find(name);
    if (bug == bugs_.end()) return Report(row.line, "no bug `" + name + "` is planted");
    if (bug->second.spec != row.cells[3]) Report(row.line, "`" + name + "` is judged by " + bug->second.spec);
    if (!named_.insert(name).second) Report(row.line, "`" + name + "` has a row already");
  }

  void Report(std::size_t line, std::string message) { findings_.push_back({kGapPage, line, std::move(message)}); }

  const SourceTree& tree_;
  Findings& findings_;
  const std::map<std::string, PlantedBug> bugs_;
  std::set<std::string> numbers_;
  std::set<std::string> named_;
};

}  // namespace

Findings CheckGaps(const SourceTree& tree) {
  Findings findings;
  const SourceFile* page = tree.Find(kGapPage);
  if (page == nullptr) return {{kGapPage, 1, "is not there"}};
  bool is_there = false;
  for (const MarkdownTable& table : ReadTables(page->lines)) {
    if (!table.Column("gap")) continue;
    is_there = true;
    GapTable(tree, findings).Check(table);
  }
  if (!is_there) findings.push_back({kGapPage, 1, "has no table of gaps"});
  return findings;
}

}  // namespace kelpie::tidy
