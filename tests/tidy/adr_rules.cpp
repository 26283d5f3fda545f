// Decisions name what holds them up: a row of an ADR's table that names something that does
// not exist, or a test that could not fail, is a promise that nobody keeps. What specifications promise was decided.
#include <algorithm>
#include <regex>
#include <set>

#include "tests/tidy/room_table.h"
#include "tests/tidy/rules.h"
#include "tests/tidy/spec_files.h"

namespace kelpie::tidy {

namespace {

// `A`, `B` -> A, B; without backticks, the parts between commas.
std::vector<std::string> NamesIn(const std::string& cell) {
  static const std::regex quoted("`([^`]+)`");
  std::vector<std::string> names;
  for (auto it = std::sregex_iterator(cell.begin(), cell.end(), quoted); it != std::sregex_iterator(); ++it) {
    names.push_back((*it)[1]);
  }
  return names.empty() ? Split(cell, ',') : names;
}

std::vector<const SourceFile*> FilesNamed(const SourceTree& tree, const std::string& name, const char* extension) {
  const std::string wanted = name.ends_with(extension) ? name : name + extension;
  std::vector<const SourceFile*> found;
  for (const SourceFile& file : tree.files()) {
    if (file.path == wanted || file.path.ends_with("/" + wanted)) found.push_back(&file);
  }
  return found;
}

bool Defines(const SourceFile& spec, const std::string& name) {
  const std::regex pattern("^\\s*" + name + R"((\([^)]*\))?\s*==)");
  return std::any_of(spec.lines.begin(), spec.lines.end(),
                     [&](const std::string& line) { return std::regex_search(line, pattern); });
}

bool Lists(const SourceFile& config, const std::string& name) {
  const std::vector<Stated> listed = ListedIn(config);
  return std::any_of(listed.begin(), listed.end(), [&](const Stated& stated) { return stated.name == name; });
}

// A file of tests/, `Suite.Name`, a test's name, or a program that a CMakeLists.txt builds.
bool TestExists(const SourceTree& tree, const std::string& name) {
  if (name.find('/') != std::string::npos) {
    return (name.ends_with(".cpp") || name.ends_with(".py")) &&
           ((name.starts_with("tests/") && tree.Exists(name)) || tree.Exists("tests/" + name));
  }
  const std::size_t dot = name.find('.');
  const bool is_file = name.ends_with(".cpp");
  static const std::regex word("^[A-Za-z0-9_]+$");
  const std::string suite = dot == std::string::npos || is_file ? "" : name.substr(0, dot);
  const std::string test = suite.empty() ? name : name.substr(dot + 1);
  const bool is_word = std::regex_match(test, word) && (suite.empty() || std::regex_match(suite, word));
  const std::regex declared("\\bTEST(_F|_P)?\\(\\s*" + (suite.empty() ? "\\w+" : suite) + "\\s*,\\s*" +
                            (is_word ? test : "") + "\\s*\\)");
  const std::regex program("kelpie_test\\(\\s*" + (is_word ? test : "") + "\\b");
  for (const SourceFile& file : tree.files()) {
    if (!file.path.starts_with("tests/")) continue;
    if (is_file && file.Name() == name) return true;
    if (!is_word) continue;
    const std::regex& pattern = file.Name() == "CMakeLists.txt" ? program : declared;
    if (std::any_of(file.lines.begin(), file.lines.end(),
                    [&](const std::string& line) {
                      return line.find(test) != std::string::npos && std::regex_search(line, pattern);
                    })) {
      return true;
    }
  }
  return false;
}

struct Columns {
  std::size_t spec, invariant, configuration, test;
};

using Guarantee = std::pair<std::string, std::string>;  // spec, invariant or property

// Collects what its rows guarantee.
class GuaranteeCheck {
 public:
  GuaranteeCheck(const SourceTree& tree, Findings& findings)
      : tree_(tree), answers_(ReadAnswers(tree)), findings_(findings) {}

  void Run(const SourceFile& page, const MarkdownTable::Row& row, const Columns& columns) {
    place_ = {page.path, row.line, ""};
    // A guarantee of a tool has tests and no specification.
    const auto is_dash = [&](std::size_t column) { return row.cells[column] == "-"; };
    if (is_dash(columns.spec) && is_dash(columns.invariant) && is_dash(columns.configuration) &&
        !NamesIn(row.cells[columns.test]).empty()) {
      for (const std::string& name : NamesIn(row.cells[columns.test])) CheckTest(name, {}, {});
      return;
    }
    const auto specs = Find(row.cells[columns.spec], ".tla", "spec");
    const auto configurations = Find(row.cells[columns.configuration], ".cfg", "configuration");
    const std::vector<std::string> names = NamesIn(row.cells[columns.invariant]);
    static const std::regex word("^[A-Za-z_][A-Za-z0-9_]*$");
    for (const std::string& name : names) {
      const bool is_word = std::regex_match(name, word);
      if (!is_word || std::none_of(specs.begin(), specs.end(), [&](const auto* f) { return Defines(*f, name); })) {
        Report("no such spec defines the invariant or property `" + name + "`");
        continue;
      }
      for (const SourceFile* config : configurations) {
        if (!Lists(*config, name)) Report("the configuration `" + config->path + "` does not list `" + name + "`");
      }
      for (const SourceFile* spec : specs) guarantees_.insert({spec->Stem(), name});
    }
    for (const std::string& name : NamesIn(row.cells[columns.test])) CheckTest(name, specs, names);
    for (const std::size_t column : {columns.spec, columns.invariant, columns.configuration, columns.test}) {
      if (NamesIn(row.cells[column]).empty()) Report("a cell is empty; every guarantee names what holds it up");
    }
  }

  // The other way round: what correct models promise was decided somewhere. What values a variable has is no decision.
  void CheckThatAllIsNamed() {
    std::set<Guarantee> told;
    for (const SourceFile& config : tree_.files()) {
      if (!IsSpecFile(config, ".cfg") || IsBroken(config.Name())) continue;
      for (const auto& [name, line] : ListedIn(config)) {
        const Guarantee guarantee{ModuleOf(config.Name()), name};
        if (name == "TypeOK" || guarantees_.contains(guarantee) || !told.insert(guarantee).second) continue;
        findings_.push_back({config.path, line, "no decision in docs/adr has a row for `" + name + "`"});
      }
    }
  }

 private:
  std::vector<const SourceFile*> Find(const std::string& cell, const char* extension, const char* what) {
    std::vector<const SourceFile*> all;
    for (const std::string& name : NamesIn(cell)) {
      const auto found = FilesNamed(tree_, name, extension);
      if (found.empty()) Report(std::string("the ") + what + " `" + name + "` does not exist");
      all.insert(all.end(), found.begin(), found.end());
    }
    return all;
  }

  // A test is what fails when the guarantee is broken. Of model files, that is one with a mistake: a correct one shows
  // that the guarantee holds, and not that anything would notice if it did not.
  void CheckTest(const std::string& test, const std::vector<const SourceFile*>& specs,
                 const std::vector<std::string>& names) {
    if (!test.ends_with(".cfg")) {
      if (!TestExists(tree_, test)) Report("the test `" + test + "` does not exist");
      return;
    }
    const std::string config = test.substr(test.rfind('/') + 1);
    const auto answer = answers_.find(config);
    const bool is_of_spec = std::any_of(specs.begin(), specs.end(), [&](const SourceFile* spec) {
      return ModuleOf(config) == spec->Stem() + "Broken";
    });
    if (answer == answers_.end() || !tree_.Exists(test)) {
      Report("the test `" + test + "` does not exist, or " + kAnswers + " has no answer for it");
    } else if (!is_of_spec || std::find(names.begin(), names.end(), answer->second) == names.end()) {
      Report("the test `" + test + "` is no broken configuration that violates this guarantee");
    }
  }

  void Report(std::string message) { findings_.push_back({place_.path, place_.line, std::move(message)}); }

  const SourceTree& tree_;
  const std::map<std::string, std::string, std::less<>> answers_;
  Findings& findings_;
  Finding place_;
  std::set<Guarantee> guarantees_;
};

}  // namespace

Findings CheckAdrs(const SourceTree& tree) {
  Findings findings;
  GuaranteeCheck check(tree, findings);
  for (const SourceFile& page : tree.files()) {
    if (!page.path.starts_with("docs/adr/") || page.Extension() != ".md") continue;
    std::size_t guarantees = 0;
    for (const MarkdownTable& table : ReadTables(page.lines)) {
      if (!table.Column("guarantee")) continue;
      const auto spec = table.Column("spec");
      const auto invariant = table.Column("invariant");
      const auto configuration = table.Column("configuration");
      const auto test = table.Column("test");
      if (!spec || !invariant || !configuration || !test) {
        findings.push_back(
            {page.path, table.line, "needs the columns guarantee, spec, invariant or property, configuration, test"});
        continue;
      }
      for (const MarkdownTable::Row& row : table.rows) {
        ++guarantees;
        if (row.cells.size() != table.header.size()) {
          findings.push_back({page.path, row.line, "has another number of cells than the table's header"});
        } else {
          check.Run(page, row, {*spec, *invariant, *configuration, *test});
        }
      }
    }
    if (guarantees == 0 && page.Name() != "0000-template.md") {
      findings.push_back({page.path, 0, "has no row in a table of guarantees"});
    }
  }
  check.CheckThatAllIsNamed();
  return findings;
}

}  // namespace kelpie::tidy
