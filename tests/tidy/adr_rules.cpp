// Each design record names the specifications that state its guarantees, or says with `-` that a guarantee has none.
#include <algorithm>
#include <regex>

#include "tests/tidy/room_table.h"
#include "tests/tidy/rules.h"

namespace kelpie::tidy {

namespace {

std::vector<std::string> NamesIn(std::string cell) {
  std::erase(cell, '`');
  return cell == "-" ? std::vector<std::string>() : Split(cell, ',');
}

// The texts of all modules of that name.
std::string TextOfSpec(const SourceTree& tree, const std::string& name) {
  const std::string ending = "/" + (name.ends_with(".tla") ? name : name + ".tla");
  std::string text;
  for (const SourceFile& file : tree.files()) {
    if (("/" + file.path).ends_with(ending)) text += file.Text();
  }
  return text;
}

void CheckGuarantee(const SourceTree& tree, const SourceFile& page, const MarkdownTable::Row& row, Findings& findings) {
  if (row.cells.size() < 3 || row.cells[1].empty()) {
    findings.push_back({page.path, row.line, "names no specification"});
    return;
  }
  std::string specs;
  for (const std::string& name : NamesIn(row.cells[1])) {
    const std::string text = TextOfSpec(tree, name);
    if (text.empty()) findings.push_back({page.path, row.line, "the specification `" + name + "` does not exist"});
    specs += text;
  }
  for (const std::string& name : NamesIn(row.cells[2])) {
    if (!std::regex_search(specs, std::regex("\\n *" + name + R"((\([^)]*\))?\s*==)"))) {
      findings.push_back({page.path, row.line, "no specification of this row defines `" + name + "`"});
    }
  }
}

}  // namespace

Findings CheckAdrs(const SourceTree& tree) {
  Findings findings;
  for (const SourceFile& page : tree.files()) {
    if (!page.path.starts_with("docs/adr/") || page.Extension() != ".md" || page.Name() == "0000-template.md") continue;
    const std::vector<MarkdownTable> tables = ReadTables(page.lines);
    const auto table = std::ranges::find_if(tables, [](const MarkdownTable& one) {
      return one.Column("guarantee") == 0U && one.Column("spec") == 1U && !one.rows.empty();
    });
    if (table == tables.end()) {
      findings.push_back({page.path, 0, "has no table of guarantees"});
      continue;
    }
    for (const MarkdownTable::Row& row : table->rows) CheckGuarantee(tree, page, row, findings);
  }
  return findings;
}

}  // namespace kelpie::tidy
