// The repository keeps its own rules.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "tests/support/golden.h"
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
TEST(TidyTest, DecisionsNameWhatHoldsThemUp) { ExpectNone(CheckAdrs(Repository())); }
TEST(TidyTest, GapsNameWhatClosesThem) { ExpectNone(CheckGaps(Repository())); }
TEST(TidyTest, EveryGapHasAViolationOfItsOwn) { ExpectNone(CheckVerdicts(Repository())); }
TEST(TidyTest, EveryNaiveTraceHasItsBug) { ExpectNone(CheckTraces(Repository())); }
TEST(TidyTest, TheGapPageSaysWhereBugsAreCaught) {
  const std::string text = GapPageWithVerdicts(Repository());
  EXPECT_NE(text.find("`heartbeat_ownership` | check"), std::string::npos) << "the page has no table `caught at`";
  EXPECT_TRUE(test::CompareGolden(std::string(kSourceDir) + "/" + kGapPage, text));
}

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

TEST(TidyTest, TheFacadeIncludesNoEngine) {
  std::set<std::string> included;
  for (std::vector<std::string> open = {"checker/kelpie.h"}; !open.empty();) {
    const SourceFile* const file = Repository().Find(open.back());
    open.pop_back();
    if (file == nullptr || !included.insert(file->path).second) continue;
    for (const std::string& line : file->lines) {
      if (line.starts_with("#include \"")) open.push_back(Split(line, '"').at(1));
    }
  }
  EXPECT_TRUE(included.contains("checker/refine/verdict.h"));
  for (const char* engine : {"eval/evaluator.h", "refine/frontier.h", "symbolic/solver.h", "explore/explorer.h",
                             "liveness/liveness.h", "observe/mapping.h"}) {
    EXPECT_FALSE(included.contains(std::string("checker/") + engine)) << engine;
  }
}

TEST(TidyTest, PublicHeadersIncludeOnlyPublicHeaders) {
  const std::vector<std::string>& listed = Repository().Find("cmake/public_headers.txt")->lines;
  EXPECT_GT(listed.size(), 100U);
  for (const std::string& path : listed) {
    if (path.starts_with('#')) continue;
    const SourceFile* const header = Repository().Find(path);
    ASSERT_NE(header, nullptr) << path;
    for (const std::string& line : header->lines) {
      if (!line.starts_with("#include \"")) continue;
      EXPECT_EQ(std::ranges::count(listed, Split(line, '"').at(1)), 1) << path << " makes a header public: " << line;
    }
  }
}

TEST(TidyTest, ReleasedHeadersStayAvailable) {
  const std::vector<std::string>& listed = Repository().Find("checker/compat/released_headers.txt")->lines;
  EXPECT_EQ(listed.size(), 888U) << "only a release adds paths, and none is removed";
  for (const std::string& line : listed) {
    EXPECT_TRUE(line.starts_with('#') || Repository().Find(Split(line, ' ').back()) != nullptr)
        << line << " is gone; see checker/compat/README.md";
  }
}

TEST(TidyTest, TheDemoHasTheGapsOfTheManual) {
  const std::vector<std::string>& lines = Repository().Find(kGapPage)->lines;
  const auto expect_row = [&lines](const std::string& begin, const std::string& end) {
    const auto is_row = [&](const std::string& line) { return line.starts_with(begin) && line.ends_with(end); };
    EXPECT_TRUE(std::ranges::any_of(lines, is_row)) << begin << " ... " << end;
  };
#define KELPIE_GAP(number, description, bugs) expect_row("| " #number " | " description " |", "| " bugs " |");
#include "command/demo/gaps.def"
#undef KELPIE_GAP
}

}  // namespace
}  // namespace kelpie::tidy::tidy_test
