// The repository keeps its own rules.
#include <gtest/gtest.h>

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

}  // namespace
}  // namespace kelpie::tidy::tidy_test
