// Holds README.md and the pages of docs/ to the programs and files that they show.
//
//   ```console   The lines that begin with `$ ` are run by one bash for each page, in a scratch copy of docs/. The
//                lines below a command are its output; `...` stands for any lines, and durations are not compared. A
//                command that exits with another code than 0 must be followed by `$ echo $?`.
//   ```sh        Not run. The options of its kelpie commands must be in the verb's --help-all.
//   `path`:      A paragraph of this form says that the next block is the text of that file.
//   as `name`:   A paragraph that ends so says that the commands of the page find the next block in that file.
//
// On a page that says "Numbers differ from run to run", a word of the output that has a digit stands for any such word,
// except for exit codes, and ` ...` at the end of a line stands for the rest of it.
//
// A kelpie command in any other kind of block is a mistake, because nothing would check it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <vector>

#include "tests/support/places.h"
#include "tests/support/temp_dir.h"

namespace kelpie::tidy {
namespace {

namespace fs = std::filesystem;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

using Lines = std::vector<std::string>;
using Problems = std::vector<std::string>;

std::string ReadFile(const fs::path& path) {
  std::ostringstream text;
  text << std::ifstream(path, std::ios::binary).rdbuf();
  return text.str();
}

Lines SplitAt(const std::string& text, char separator) {
  Lines parts;
  std::istringstream in(text);
  for (std::string part; std::getline(in, part, separator);) parts.push_back(part);
  return parts;
}

bool IsDigit(char c) { return std::isdigit(static_cast<unsigned char>(c)) != 0; }
bool IsAlphanumeric(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }

// --- pages

struct Block {
  std::string where;  // "docs/cli.md:12: "
  std::string language;
  std::string file;  // whose text it shows; empty: none
  Lines lines;
  std::string saved_as;  // empty: the commands do not use it
};

struct Page {
  std::string path;  // from the root of the repository
  Lines prose;       // the lines outside blocks
  std::vector<Block> blocks;
};

// "a/b.tla" for the paragraph "`a/b.tla`:" at the end of `prose`; empty for any other paragraph.
std::string CaptionOf(const Lines& prose) {
  const std::size_t count = prose.size();
  if (count < 3 || !prose[count - 1].empty() || !prose[count - 3].empty()) return "";
  const std::string& line = prose[count - 2];
  const bool is_caption = line.starts_with('`') && line.ends_with("`:") && line.find(' ') == std::string::npos;
  return is_caption ? line.substr(1, line.size() - 3) : "";
}

// "a.py" for a paragraph that ends with "as `a.py`:" at the end of `prose`; empty for any other paragraph.
std::string SavedNameOf(const Lines& prose) {
  if (prose.size() < 2 || !prose[prose.size() - 2].ends_with("`:")) return "";
  const std::string& line = prose[prose.size() - 2];
  const std::size_t at = line.rfind(" as `");
  return at == std::string::npos ? "" : line.substr(at + 5, line.size() - at - 7);
}

Page ParsePage(const std::string& path, const std::string& text) {
  Page page{path, {}, {}};
  bool is_inside = false;
  int number = 0;
  for (const std::string& line : SplitAt(text, '\n')) {
    ++number;
    if (!line.starts_with("```")) {
      (is_inside ? page.blocks.back().lines : page.prose).push_back(line);
      continue;
    }
    is_inside = !is_inside;
    if (!is_inside) continue;
    page.blocks.push_back({path + ":" + std::to_string(number) + ": ",
                           line.substr(3),
                           CaptionOf(page.prose),
                           {},
                           SavedNameOf(page.prose)});
  }
  return page;
}

Page ReadPage(const std::string& path) { return ParsePage(path, ReadFile(fs::path(kSourceDir) / path)); }

Lines PagePaths() {
  Lines paths = {"README.md"};
  for (const std::string folder : {"docs/", "docs/contributing/", "docs/reference-system/"}) {
    for (const fs::directory_entry& entry : fs::directory_iterator(fs::path(kSourceDir) / folder)) {
      if (entry.path().extension() == ".md") paths.push_back(folder + entry.path().filename().string());
    }
  }
  std::sort(paths.begin(), paths.end());
  return paths;
}

// The pages, and the guides that stand beside their examples.
Lines CheckedPaths() {
  Lines paths = PagePaths();
  paths.emplace_back("examples/real-servers/README.md");
  return paths;
}

// --- running commands

struct CommandResult {
  int exit = 0;
  Lines output;  // standard output and standard error
};

// Stands in for ./kelpie, which could start a build. tests/install sets KELPIE_INSTALLED to the command of a package.
constexpr const char* kLauncher = R"(#!/usr/bin/env bash
[ -z "${KELPIE_INSTALLED:-}" ] || exec env -u KELPIE_BIN -u KELPIE_SPECS "$KELPIE_INSTALLED" "$@"
source "$KELPIE_SOURCE/command/dispatch.sh"
name=kelpie version=0
export KELPIE_CHECKOUT=${BASH_SOURCE[0]%/*}
run_program() {
  [[ $1 == *.sh ]] && exec bash "$KELPIE_SOURCE/command/$1" "${@:2}"
  exec "$KELPIE_BIN/$1" "${@:2}"
}
dispatch "$@"
)";

// Runs the commands in one shell, in a folder that looks like the root of a checkout. The result is shorter than
// `commands` if the shell ends early.
std::vector<CommandResult> RunInShell(const Lines& commands, const std::vector<Block>& blocks = {}) {
  const test::TempDir scratch;
  fs::permissions(scratch.Write("root/kelpie", kLauncher), fs::perms::owner_all);
  fs::copy(fs::path(kSourceDir) / "docs", scratch.File("root/docs"), fs::copy_options::recursive);
  fs::copy(fs::path(kSourceDir) / "examples", scratch.File("root/examples"), fs::copy_options::recursive);
  fs::copy(fs::path(kSourceDir) / "python", scratch.File("root/python"), fs::copy_options::recursive);
  fs::create_directory_symlink(fs::path(kSourceDir) / "tla", scratch.File("root/tla"));
  for (const Block& block : blocks) {
    if (block.saved_as.empty()) continue;
    std::ofstream file(scratch.File("root/" + block.saved_as));
    for (const std::string& line : block.lines) file << line << '\n';
  }

  std::ostringstream script;
  script << "cd '" << scratch.File("root") << "' || exit\n"
         << "export LC_ALL=C PATH=\"$PWD:$PATH\" KELPIE_SPECS=\"$PWD/tla/specs\" KELPIE_BIN='" << kBinaryDir
         << "/bin' KELPIE_SOURCE='" << kSourceDir << "'\n";
  for (const std::string& command : commands) {
    // Writes the exit code between two separators, and restores it for a following `echo $?`.
    script << command << "\nstatus=$?; printf '\\036%d\\036' $status; (exit $status)\n";
  }
  const std::string shell = "bash '" + scratch.Write("script.sh", script.str()) + "' < '" + scratch.Write("input", "") +
                            "' > '" + scratch.File("output") + "' 2>&1";
  if (std::system(shell.c_str()) == -1) return {};

  const Lines parts = SplitAt(ReadFile(scratch.File("output")), '\036');
  std::vector<CommandResult> results;
  for (std::size_t i = 0; i + 1 < parts.size(); i += 2) {
    Lines printed = SplitAt(parts[i], '\n');
    // Like a duration, a line of progress depends on the speed of the machine.
    std::erase_if(printed, [](const std::string& line) { return line.starts_with("still working:"); });
    results.push_back({std::stoi(parts[i + 1]), std::move(printed)});
  }
  return results;
}

// The line without trailing blanks, and with "TIME" in place of "12 ms" or "0.3 s".
std::string WithoutDurations(const std::string& line) {
  std::string result;
  for (std::size_t at = 0; at < line.size();) {
    if (!IsDigit(line[at])) {
      result += line[at++];
      continue;
    }
    const std::size_t end = std::min(line.find_first_not_of("0123456789.", at), line.size());
    const std::string_view rest = std::string_view(line).substr(end);
    const std::size_t unit = rest.starts_with(" ms") ? 3 : rest.starts_with(" s") ? 2 : 0;
    const bool is_duration = unit > 0 && (rest.size() == unit || !IsAlphanumeric(rest[unit]));
    result += is_duration ? "TIME" : line.substr(at, end - at);
    at = is_duration ? end + unit : end;
  }
  result.erase(result.find_last_not_of(' ') + 1);
  return result;
}

// The line with "0" in place of each word that has a digit, and with single blanks.
std::string WithoutNumbers(const std::string& line) {
  std::string result;
  for (auto at = line.begin(); at != line.end();) {
    const auto end = std::max(std::find_if_not(at, line.end(), IsAlphanumeric), at + 1);
    if (*at != ' ' || !result.ends_with(' ')) result += std::any_of(at, end, IsDigit) ? "0" : std::string(at, end);
    at = end;
  }
  return result;
}

bool MatchesLine(const std::string& shown, const std::string& printed, bool numbers_vary) {
  if (!numbers_vary) return WithoutDurations(shown) == WithoutDurations(printed);
  const std::string wanted = WithoutNumbers(WithoutDurations(shown));
  const std::string found = WithoutNumbers(WithoutDurations(printed));
  return wanted.ends_with(" ...") ? found.starts_with(wanted.substr(0, wanted.size() - 3)) : wanted == found;
}

bool Matches(std::span<const std::string> shown, std::span<const std::string> printed, bool numbers_vary) {
  for (; !shown.empty() && shown.front() != "..."; shown = shown.subspan(1), printed = printed.subspan(1)) {
    if (printed.empty() || !MatchesLine(shown.front(), printed.front(), numbers_vary)) return false;
  }
  if (shown.empty()) return printed.empty();
  for (std::size_t skipped = 0; skipped <= printed.size(); ++skipped) {
    if (Matches(shown.subspan(1), printed.subspan(skipped), numbers_vary)) return true;
  }
  return false;
}

// Appends the whole outputs to the file KELPIE_TRANSCRIPT, so that tests/install/systems can compare two machines.
void KeepTranscript(const Lines& places, const std::vector<CommandResult>& results) {
  const char* path = std::getenv("KELPIE_TRANSCRIPT");
  if (path == nullptr) return;
  std::ofstream file(path, std::ios::app);
  for (std::size_t i = 0; i < results.size(); ++i) {
    file << places[i] << '\n';
    for (const std::string& line : results[i].output) file << WithoutDurations(line) << '\n';
    file << "exit code " << results[i].exit << '\n';
  }
}

Problems CheckTranscripts(const Page& page) {
  Problems problems;
  Lines commands;
  Lines places;
  std::vector<Lines> shown;
  for (const Block& block : page.blocks) {
    if (block.language != "console") continue;
    if (block.lines.empty() || !block.lines.front().starts_with("$ ")) {
      problems.push_back(block.where + "a console block must begin with `$ `");
      continue;
    }
    for (const std::string& line : block.lines) {
      if (line.starts_with("$ ")) {
        commands.push_back(line.substr(2));
        places.push_back(block.where + line);
        shown.emplace_back();
      } else {
        shown.back().push_back(line);
      }
    }
  }
  if (commands.empty()) return problems;

  const std::vector<CommandResult> results = RunInShell(commands, page.blocks);
  if (results.size() != commands.size()) return {page.path + ": the shell did not run all commands"};
  const bool numbers_vary = std::ranges::any_of(page.prose, [](const std::string& line) {
    return line.find("Numbers differ from run to run") != std::string::npos;
  });
  if (!numbers_vary) KeepTranscript(places, results);
  for (std::size_t i = 0; i < commands.size(); ++i) {
    if (!Matches(shown[i], results[i].output, numbers_vary && commands[i] != "echo $?")) {
      problems.push_back(places[i] + "\nprints something else:\n");
      for (const std::string& line : results[i].output) problems.back().append(line).append("\n");
    }
    const bool is_exit_shown = i + 1 < commands.size() && commands[i + 1] == "echo $?";
    if (results[i].exit != 0 && !is_exit_shown) {
      problems.push_back(places[i] + "\nexits with " + std::to_string(results[i].exit));
    }
  }
  return problems;
}

// --- commands that are not run

// The options in a text: "--max-set" and "--json" in "`--max-set=5` [--json]".
std::set<std::string> OptionsIn(const std::string& text) {
  std::set<std::string> options;
  for (std::size_t at = text.find("--"); at != std::string::npos; at = text.find("--", at)) {
    std::size_t end = at + 2;
    while (end < text.size() && (IsAlphanumeric(text[end]) || text[end] == '-')) ++end;
    if (end > at + 2 && IsAlphanumeric(text[at + 2])) options.insert(text.substr(at, end - at));
    at = end;
  }
  return options;
}

// By verb, such as "check" or "trace cat".
const std::map<std::string, Lines>& HelpByVerb() {
  static const auto help = [] {
    const Lines verbs = {"check",       "init",       "recheck",     "explore",      "parse",         "diff",
                         "simulate",    "trace cat",  "trace stats", "trace verify", "trace convert", "trace recover",
                         "trace merge", "wal verify", "wal dump",    "wal repair",   "demo",          "node",
                         "call",        "status",     "move",        "drain",        "project",       "torture",
                         "tlc",         "report",     "lines",       "drive",        "pcal"};
    Lines commands;
    for (const std::string& verb : verbs) commands.push_back("kelpie " + verb + " --help-all");
    const std::vector<CommandResult> results = RunInShell(commands);
    std::map<std::string, Lines> found;
    for (std::size_t i = 0; i < verbs.size(); ++i) found[verbs[i]] = results.at(i).output;
    return found;
  }();
  return help;
}

const std::map<std::string, std::set<std::string>>& OptionsByVerb() {
  static const auto options = [] {
    std::map<std::string, std::set<std::string>> found;
    for (const auto& [verb, lines] : HelpByVerb()) {
      for (const std::string& line : lines) found[verb].merge(OptionsIn(line));
    }
    return found;
  }();
  return options;
}

// What follows the word `kelpie` in a command line, up to a pipe, a second command or a comment; empty if none does.
std::string KelpieArguments(const std::string& line) {
  const std::string padded = " " + line;
  for (const std::string_view word : {" kelpie ", " ./kelpie "}) {
    const std::size_t at = padded.find(word);
    if (at == std::string::npos || at > padded.find('#')) continue;
    const std::string rest = padded.substr(at + word.size());
    return rest.substr(0, rest.find_first_of("|&;#")) + " ";
  }
  return "";
}

Problems CheckOtherBlocks(const Page& page) {
  Problems problems;
  for (const Block& block : page.blocks) {
    if (!block.file.empty() && block.lines != SplitAt(ReadFile(fs::path(kSourceDir) / block.file), '\n')) {
      problems.push_back(block.where + "is not the text of " + block.file);
    }
    if (block.language == "console") continue;
    for (const std::string& line : block.lines) {
      const bool is_command = line.starts_with("kelpie ") || line.starts_with("./kelpie ");
      if (line.starts_with("$ ") || (is_command && block.language != "sh")) {
        problems.push_back(block.where + "nothing checks this command; use a console or sh block: " + line);
      }
      const std::string arguments = block.language == "sh" ? KelpieArguments(line) : "";
      for (const auto& [verb, known] : OptionsByVerb()) {
        if (!arguments.starts_with(verb + " ")) continue;
        for (const std::string& option : OptionsIn(arguments)) {
          if (!known.contains(option))
            problems.push_back((block.where + verb).append(" has no option ").append(option));
        }
      }
    }
  }
  return problems;
}

// --- links

// The anchors that GitHub gives the headings of a page.
std::set<std::string> AnchorsOf(const Page& page) {
  std::set<std::string> anchors;
  for (const std::string& line : page.prose) {
    if (!line.starts_with('#')) continue;
    std::string anchor;
    for (const char c : line.substr(line.find(' ') + 1)) {
      if (IsAlphanumeric(c) || c == '_') anchor += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
      if (c == ' ' || c == '-') anchor += '-';
    }
    anchors.insert(anchor);
  }
  return anchors;
}

Problems CheckLinks(const Page& page) {
  Problems problems;
  for (const std::string& line : page.prose) {
    for (std::size_t at = line.find("]("); at != std::string::npos; at = line.find("](", at + 1)) {
      const bool is_code = std::count(line.begin(), line.begin() + static_cast<std::ptrdiff_t>(at), '`') % 2 == 1;
      const std::string target = line.substr(at + 2, line.find(')', at) - at - 2);
      if (is_code || target.find("://") != std::string::npos) continue;
      const std::size_t mark = target.find('#');
      const fs::path file = fs::path(page.path).parent_path() / target.substr(0, mark);
      const bool exists = mark == std::string::npos
                              ? fs::exists(kSourceDir / file)
                              : AnchorsOf(mark == 0 ? page : ReadPage(file)).contains(target.substr(mark + 1));
      if (!exists) problems.push_back(page.path + ": the link to " + target + " leads nowhere");
    }
  }
  return problems;
}

// --- the pages of the repository

class DocsPageTest : public testing::TestWithParam<std::string> {
 protected:
  static void ExpectNone(const Problems& problems) {
    for (const std::string& problem : problems) ADD_FAILURE() << problem;
  }
};

TEST_P(DocsPageTest, CommandsPrintWhatIsShown) { ExpectNone(CheckTranscripts(ReadPage(GetParam()))); }
TEST_P(DocsPageTest, FilesAndOptionsAreReal) { ExpectNone(CheckOtherBlocks(ReadPage(GetParam()))); }
TEST_P(DocsPageTest, LinksLeadSomewhere) { ExpectNone(CheckLinks(ReadPage(GetParam()))); }

INSTANTIATE_TEST_SUITE_P(All, DocsPageTest, testing::ValuesIn(CheckedPaths()), [](const auto& page) {
  std::string name = fs::path(page.param).replace_extension().string();
  if (name.starts_with("docs/")) name.erase(0, name.find('/') + 1);
  std::replace(name.begin(), name.end(), '-', '_');
  std::replace(name.begin(), name.end(), '/', '_');
  return name;
});

TEST(DocsTest, TheReadmeNamesTheDemoTheTestsAndEveryPage) {
  const std::string readme = ReadFile(fs::path(kSourceDir) / "README.md");
  EXPECT_THAT(readme, HasSubstr("./kelpie demo"));
  EXPECT_THAT(readme, HasSubstr("./kelpie test"));
  for (const std::string& path : PagePaths()) {
    if (path.starts_with("docs/reference-system/") && !path.ends_with("README.md")) {
      const std::string index = ReadFile(fs::path(kSourceDir) / "docs/reference-system/README.md");
      EXPECT_THAT(index, HasSubstr("](" + fs::path(path).filename().string() + ")"));
      continue;
    }
    EXPECT_TRUE(path == "README.md" || readme.find("](" + path + ")") != std::string::npos) << path;
  }
}

std::ptrdiff_t CountWords(const std::string& path) {
  std::istringstream text(ReadFile(fs::path(kSourceDir) / path));
  return std::distance(std::istream_iterator<std::string>(text), {});
}

// The guides are the numbered list of the README. A new user may have to read all of them.
TEST(DocsTest, TheGuidesAreShortAndPartOfTheManual) {
  constexpr std::ptrdiff_t kWordsLimit = 10'000;
  Lines guides;
  for (const std::string& line : ReadPage("README.md").prose) {
    if (line.empty() || !IsDigit(line.front()) || line.find(". [") == std::string::npos) continue;
    const std::size_t at = line.find("](") + 2;
    guides.push_back(line.substr(at, line.find(')', at) - at));
  }
  ASSERT_GE(guides.size(), 6U);
  std::ptrdiff_t count = 0;
  for (const std::string& path : guides) {
    EXPECT_EQ(fs::path(path).parent_path().string(), "docs") << path << " is no page of the manual";
    count += CountWords(path);
  }
  EXPECT_LT(count, kWordsLimit) << "words in the guides";
}

// The reference uses the copies of these files.
TEST(DocsTest, TheFilesOfTheTutorialAreInTenMinutes) {
  const Page tutorial = ReadPage("docs/tutorial.md");
  for (const std::string name : {"Tickets.tla", "Tickets.cfg", "tickets.jsonl"}) {
    const auto block = std::ranges::find(tutorial.blocks, name, &Block::saved_as);
    ASSERT_TRUE(block != tutorial.blocks.end()) << name;
    EXPECT_EQ(block->lines, SplitAt(ReadFile(fs::path(kSourceDir) / "docs/ten-minutes" / name), '\n')) << name;
  }
}

// Guards against a change of the markup that would leave nothing to run.
TEST(DocsTest, TheReadmeAndTheTutorialHaveTranscripts) {
  for (const char* path : {"README.md", "docs/tutorial.md"}) {
    EXPECT_THAT(ReadPage(path).blocks, testing::Contains(testing::Field(&Block::language, "console"))) << path;
  }
}

TEST(DocsTest, TheLimitsPageHasEveryLimitOption) {
  const std::set<std::string> documented = OptionsIn(ReadFile(fs::path(kSourceDir) / "docs/limits.md"));
  ASSERT_TRUE(OptionsByVerb().at("check").contains("--max-frontier"));
  for (const auto& [verb, options] : OptionsByVerb()) {
    for (const std::string& option : options) {
      const bool is_limit = option.starts_with("--max-") || option.ends_with("-max");
      EXPECT_TRUE(!is_limit || documented.contains(option)) << verb << " " << option;
    }
  }
}

// --- help texts

TEST(HelpTest, ShowsNoNotationOfTheParser) {
  for (const auto& [verb, lines] : HelpByVerb()) {
    for (const std::string& line : lines) {
      for (const char* notation : {"UINT", " INT", "FLOAT", "REQUIRED", "Excludes:", "Needs:", ":{", "Positionals"})
        EXPECT_THAT(line, testing::Not(HasSubstr(notation))) << verb;
    }
  }
}

TEST(HelpTest, FitsOnOneScreenAndSaysWhereTheRestIs) {
  constexpr std::size_t kScreenLines = 40;
  for (const auto& [verb, all] : HelpByVerb()) {
    const CommandResult help = RunInShell({"kelpie " + verb + " --help"}).at(0);
    EXPECT_EQ(help.exit, 0) << verb;
    EXPECT_LE(help.output.size(), kScreenLines) << verb;
    if (help.output == all) continue;
    EXPECT_GT(all.size(), kScreenLines) << verb;
    EXPECT_THAT(help.output, testing::Contains(HasSubstr("--help-all"))) << verb;
  }
}

TEST(HelpTest, StatesDefaultsAndConstraintsInWords) {
  EXPECT_THAT(CheckTranscripts(ParsePage("help", R"(```console
$ kelpie check --help-all | tr -s ' \n' ' ' > help.txt
$ grep -oE -- '--(jobs N|checkpoint-every|all-specs also)[^)]*[)]' help.txt | sed 's/ .*(/ (/'
--all-specs (not with --spec)
--jobs (from 1 to 1024)
--checkpoint-every (default: 30; only with --checkpoint)
$ kelpie help | sed -n '/^Verbs of the reference system/,/^$/p' | grep -oE '^  (check|demo|torture) '
  demo
  torture
```)")),
              IsEmpty());
}

TEST(HelpTest, CompletionReadsVerbsOptionsAndChoices) {
  EXPECT_THAT(CheckTranscripts(ParsePage("help", R"(```console
$ kelpie completion --words sim
simulate
$ kelpie completion --words check --order ''
file
causal
$ kelpie completion --words trace convert --format k
ktrace
$ kelpie completion --words tlc -dump
-dumpTrace
-dump
```)")),
              IsEmpty());
}

// --- the checks themselves, on pages with mistakes

Problems CheckTranscript(const std::string& lines) {
  return CheckTranscripts(ParsePage("docs/sample.md", "```console\n" + lines + "```\n"));
}

TEST(DocsChecksTest, AcceptOmittedLinesOtherDurationsAndShownExitCodes) {
  EXPECT_THAT(CheckTranscript("$ seq 4\n1\n...\n4\n$ echo in 1.5 s\nin 12 ms\n$ false\n$ echo $?\n1\n"), IsEmpty());
}

TEST(DocsChecksTest, RejectOtherOutput) {
  for (const char* lines : {"$ seq 2\n1\n3\n", "$ seq 2\n1\n", "$ seq 1\n1\n2\n", "$ seq 3\n...\n2\n",
                            "$ echo 5 states\n6 states\n", "$ kelpie parse docs/ten-minutes/Tickets.tla\n"}) {
    EXPECT_THAT(CheckTranscript(lines), ElementsAre(HasSubstr("prints something else"))) << lines;
  }
}

TEST(DocsChecksTest, CompareWordsAndExitCodesWhereNumbersVary) {
  const auto check = [](const std::string& lines) {
    return CheckTranscripts(
        ParsePage("docs/sample.md", "Numbers differ from run to run.\n```console\n" + lines + "```\n"));
  };
  EXPECT_THAT(check("$ echo m12 leads in term 3, a b\nm1 leads in term 10, ...\n"), IsEmpty());
  for (const char* lines : {"$ echo m1 follows\nm1 leads\n", "$ echo a b\nb ...\n", "$ false\n$ echo $?\n3\n"})
    EXPECT_THAT(check(lines), ElementsAre(HasSubstr("prints something else"))) << lines;
}

TEST(DocsChecksTest, RejectAFailureThatIsNotShown) {
  EXPECT_THAT(CheckTranscript("$ kelpie parse Missing.tla\n...\n"), ElementsAre(HasSubstr("exits with 3")));
  EXPECT_THAT(CheckTranscript("$ exit\n$ true\n"), ElementsAre(HasSubstr("did not run all commands")));
  EXPECT_THAT(CheckTranscript("kelpie parse\n"), ElementsAre(HasSubstr("must begin with")));
}

TEST(DocsChecksTest, RejectUncheckedCommandsUnknownOptionsAndStaleFiles) {
  const Page page = ParsePage("docs/sample.md",
                              "```\nkelpie check run\n```\n"
                              "```sh\nA=1 ./kelpie check run --json --workers 2 | sort --reverse\n```\n"
                              "\n`docs/ten-minutes/Tickets.cfg`:\n\n```\nCONSTANTS\n```\n");
  EXPECT_THAT(CheckOtherBlocks(page),
              ElementsAre(HasSubstr("nothing checks this command"), HasSubstr("check has no option --workers"),
                          HasSubstr("is not the text of")));
}

TEST(DocsChecksTest, RejectBrokenLinks) {
  const Page page = ParsePage(
      "docs/sample.md", "# A title\n[a](#a-title) [b](cli.md#exit-codes) `[c](x)` [d](cli.md#none) [e](none.md)\n");
  EXPECT_THAT(CheckLinks(page), ElementsAre(HasSubstr("cli.md#none"), HasSubstr("none.md")));
}

}  // namespace
}  // namespace kelpie::tidy
