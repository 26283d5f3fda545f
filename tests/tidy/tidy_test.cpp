// The repository keeps its own rules.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "tests/support/places.h"
#include "tests/tidy/rules.h"

namespace kelpie::tidy::tidy_test {
namespace {

const SourceTree& Repository() {
  static const SourceTree tree = SourceTree::Read(kSourceDir);
  return tree;
}

void ExpectNone(const Findings& findings) {
  EXPECT_TRUE(findings.empty()) << findings.size() << " places:\n" << ToText(findings);
}

// A walk that finds nothing proves nothing.
TEST(TidyTest, TheRepositoryIsSeen) {
  EXPECT_GT(Repository().files().size(), 100U);
  EXPECT_TRUE(Repository().Exists("checker/refine/checker.cpp"));
  EXPECT_TRUE(Repository().Exists("impl/machines"));
  EXPECT_NE(Repository().Find("kelpie"), nullptr);
  EXPECT_FALSE(Repository().Exists("build"));
}

TEST(TidyTest, IncludesGoDownAndThroughDoors) { ExpectNone(CheckIncludes(Repository())); }
TEST(TidyTest, LibrariesDependDown) { ExpectNone(CheckDependencies(Repository())); }
TEST(TidyTest, EveryRoomSaysWhatItIs) { ExpectNone(CheckReadmes(Repository())); }
TEST(TidyTest, EveryListedLibraryExists) { ExpectNone(CheckLibrariesExist(Repository())); }
TEST(TidyTest, FilesAreNamedForTheirSubject) { ExpectNone(CheckNames(Repository())); }
TEST(TidyTest, HelpersHaveNamesOfTheirOwn) { ExpectNone(CheckHelpers(Repository())); }
TEST(TidyTest, TheCheckerNamesNoSpecification) { ExpectNone(CheckSpecNames(Repository())); }
TEST(TidyTest, NothingIsMarkedForLater) { ExpectNone(CheckMarks(Repository())); }
TEST(TidyTest, NoPathsOfOneMachine) { ExpectNone(CheckPaths(Repository())); }
TEST(TidyTest, MentionedPagesExist) { ExpectNone(CheckPages(Repository())); }
TEST(TidyTest, EveryTestIsBuilt) { ExpectNone(CheckTestLists(Repository())); }
TEST(TidyTest, EverySourceIsBuilt) { ExpectNone(CheckSourceLists(Repository())); }
TEST(TidyTest, CodesAreUnique) { ExpectNone(CheckCodes(Repository())); }
TEST(TidyTest, DecisionsNameTheirSpecifications) { ExpectNone(CheckAdrs(Repository())); }

TEST(TidyTest, OnlyTheVerdictBuilderAssignsAVerdict) {
  std::set<std::string> assigning;
  for (const SourceFile& file : Repository().files()) {
    const std::string library = RoomOf(file.path);
    const bool has_results = library == "checker/refine" || library == "checker/driver" ||
                             library == "checker/minimize" || file.path == "checker/kelpie.cpp";
    if (has_results && file.Text().find(".verdict = ") != std::string::npos) assigning.insert(file.path);
  }
  EXPECT_EQ(assigning, std::set<std::string>{"checker/refine/verdict_builder.cpp"});
}

TEST(TidyTest, NoHandlerTakesAnImpossibleSizeForALackOfMemory) {
  for (const SourceFile& file : Repository().files()) {
    if (!file.path.starts_with("checker/")) continue;
    EXPECT_EQ(file.Text().find("catch (const std::bad_alloc"), std::string::npos)
        << file.path << " must use base::IsOutOfMemory";
  }
}

// The headers in the table of the manual, and all that they include.
std::set<std::string> InstalledHeaders() {
  const std::vector<std::string>& page = Repository().Find("docs/embedding.md")->lines;
  std::vector<std::string> open;
  for (auto line = std::ranges::find(page, "## Installed headers"); line != page.end(); ++line) {
    for (const std::string& word : Split(*line, '`')) {
      if (word.ends_with(".h")) open.push_back(word);
    }
  }
  std::set<std::string> included;
  while (!open.empty()) {
    const SourceFile* const file = Repository().Find(open.back());
    EXPECT_NE(file, nullptr) << open.back();
    open.pop_back();
    if (file == nullptr || !included.insert(file->path).second) continue;
    for (const std::string& line : file->lines) {
      if (line.starts_with("#include \"")) open.push_back(Split(line, '"').at(1));
    }
  }
  return included;
}

TEST(TidyTest, TheInstalledHeadersAreFewAndIncludeNoEngine) {
  const std::set<std::string> installed = InstalledHeaders();
  EXPECT_TRUE(installed.contains("checker/refine/verdict.h"));
  EXPECT_LE(installed.size(), 100U) << "declare a type forward, or give it a small header of its own";
  for (const char* engine :
       {"checker/eval/evaluator.h", "checker/refine/frontier.h", "checker/symbolic/solver.h",
        "checker/explore/explorer.h", "checker/liveness/liveness.h", "checker/observe/mapping.h",
        "trace/file/trace_reader.h", "trace/record/drain.h"}) {
    EXPECT_TRUE(Repository().Exists(engine)) << engine;
    EXPECT_FALSE(installed.contains(engine)) << engine;
  }
}

}  // namespace
}  // namespace kelpie::tidy::tidy_test
