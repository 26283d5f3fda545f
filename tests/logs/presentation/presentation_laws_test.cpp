// However a run is saved, and however small the windows are:
//   1. no presentation of a violating run passes;
//   2. no presentation of a conforming run violates.
// A checker that refuses everything obeys both, so a presentation that the manual describes must get its exact verdict.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <sstream>

#include "checker/cli/check_arguments.h"
#include "checker/kelpie.h"
#include "checker/report/text.h"
#include "tests/logs/presentation/presentation.h"
#include "tests/support/seeds.h"

namespace kelpie::test::presentation_laws {
namespace {

using trace::order::PlantedFault;

enum class Breach : std::uint8_t { kNone, kFalsePass, kFalseViolation, kNoVerdict, kInternalError };

struct Trial {
  Breach breach = Breach::kNone;
  bool is_correct = false;
  std::string report;
  Verdict verdict = Verdict::kBadInput;
};

// The trace stands before, between or after the options.
std::vector<std::string> CommandLine(const Presentation& saved, Choices& choices) {
  // Each presentation has the whole run, which nothing in a rotated log can show.
  std::vector<std::vector<std::string>> groups = {{saved.trace}, {"--accept-doubt", "late-start"}, {"--repairs", "0"}};
  for (std::size_t i = 0; i < saved.options.size(); i += 2) groups.push_back({saved.options[i], saved.options[i + 1]});
  std::vector<std::string> words = {"check"};
  while (!groups.empty()) {
    const auto group = groups.begin() + static_cast<std::ptrdiff_t>(choices.Below(groups.size()));
    words.insert(words.end(), group->begin(), group->end());
    groups.erase(group);
  }
  return words;
}

Breach Classify(Verdict verdict, bool is_correct, const Presentation& saved) {
  if (verdict == Verdict::kConforms) return is_correct ? Breach::kNone : Breach::kFalsePass;
  if (verdict == Verdict::kViolates) return is_correct ? Breach::kFalseViolation : Breach::kNone;
  return (is_correct ? saved.must_pass : saved.must_violate) ? Breach::kNoVerdict : Breach::kNone;
}

// One seed in 200 keeps the real windows, and pads its run beyond them.
Trial Try(std::uint64_t seed, WindowOptions windows) {
  constexpr std::size_t kPadding = 20'000;
  Choices choices(seed);
  const bool is_long = seed % 200 == 199;
  windows.events = is_long ? 0 : 1 + choices.Below(8);
  const LockRun run = MakeLockRun(choices, is_long ? kPadding : 0);
  const TempDir dir;
  const Presentation saved = Present(run, choices, dir);
  const std::vector<std::string> words = CommandLine(saved, choices);
  Trial trial{.is_correct = IsCorrect(run), .report = saved.description + "\n"};
  if (const char* const folder = std::getenv("KELPIE_LAW_FILES"))
    std::filesystem::copy(dir.path(), folder, std::filesystem::copy_options::recursive);

  cli::CheckArguments arguments;
  std::ostringstream problem;
  if (arguments.Parse({words.begin() + 1, words.end()}, problem, problem))
    return {Breach::kNoVerdict, trial.is_correct, trial.report + problem.str()};
  arguments.check.windows = windows;
  const auto results = CheckTraces(arguments.traces, arguments.check);
  if (!results) return {Breach::kInternalError, trial.is_correct, trial.report + results.error().message};
  trial.verdict = results->front().result.verdict;
  trial.breach = Classify(trial.verdict, trial.is_correct, saved);
  if (trial.breach != Breach::kNone) trial.report += report::CheckText(results->front());
  return trial;
}

TEST(PresentationLaws, HoldForEverySeed) {
  test::Seeds seeds(0, 1'500);
  std::uint64_t correct_count = 0;
  std::map<Verdict, std::uint64_t> verdicts;
  for (const std::uint64_t seed : seeds) {
    const Trial trial = Try(seed, {});
    correct_count += trial.is_correct ? 1 : 0;
    ++verdicts[trial.verdict];
    EXPECT_TRUE(trial.breach == Breach::kNone)
        << (trial.is_correct ? "a correct run: " : "a wrong run: ") << trial.report;
  }
  if (!seeds.are_fixed()) return;
  const std::uint64_t count = seeds.count();
  EXPECT_GT(correct_count, count / 4);
  EXPECT_LT(correct_count, count * 3 / 4);
  // A check that withholds every verdict gives no false one.
  EXPECT_GT(verdicts[Verdict::kConforms], count / 10);
  EXPECT_GT(verdicts[Verdict::kViolates], count / 10);
}

TEST(PresentationLaws, HoldIfNeitherNamesNorStampsGiveTheOrderOfParts) {
  const Trial trial = Try(202612300001904, {});
  EXPECT_TRUE(trial.is_correct && trial.breach == Breach::kNone) << trial.report;
}

TEST(PresentationLaws, HoldIfIgnoredLinesHideThatPartsAreNumberedUpwards) {
  const Trial trial = Try(202701090003867, {});
  EXPECT_TRUE(trial.is_correct && trial.breach == Breach::kNone) << trial.report;
}

TEST(PresentationLaws, HoldIfTwoOrdersOfPartsFailAtDifferentRecordsOfOneLine) {
  const Trial trial = Try(202701040008627, {});
  EXPECT_TRUE(trial.is_correct && trial.breach == Breach::kNone) << trial.report;
}

TEST(PresentationLaws, HoldIfOnlyTheSearchOfOrdersReadsTheLateLine) {
  const Trial trial = Try(202701020002343, {});
  EXPECT_TRUE(trial.is_correct && trial.breach == Breach::kNone) << trial.report;
}

bool IsFound(Breach breach, const WindowOptions& windows, std::uint64_t seed_count) {
  for (std::uint64_t seed = 0; seed < seed_count; ++seed) {
    if (seed % 200 != 199 && Try(seed, windows).breach == breach) return true;
  }
  return false;
}

class PlantedFaults : public testing::TestWithParam<PlantedFault> {};

TEST_P(PlantedFaults, GiveAFalsePassOnlyWithoutTheAudits) {
  std::uint64_t false_pass_count = 0;
  for (std::uint64_t seed = 0; seed < 199 || (false_pass_count == 0 && seed < 3'000); ++seed) {
    if (seed % 200 == 199) continue;
    const Trial audited = Try(seed, {.fault = GetParam()});
    EXPECT_TRUE(audited.breach != Breach::kFalsePass) << "seed " << seed << ": " << audited.report;
    if (Try(seed, {.fault = GetParam(), .is_audited = false}).breach == Breach::kFalsePass) ++false_pass_count;
  }
  EXPECT_GT(false_pass_count, 0);
}

INSTANTIATE_TEST_SUITE_P(All, PlantedFaults,
                         testing::Values(PlantedFault::kDropsRecords, PlantedFault::kKeepsWindow,
                                         PlantedFault::kForgetsOldEdges));

TEST(PresentationLaws, FailIfPartsAreReadInTheWrongOrder) {
  const WindowOptions faulty{.fault = PlantedFault::kSwapsParts};
  EXPECT_TRUE(IsFound(Breach::kNoVerdict, faulty, 199) || IsFound(Breach::kFalseViolation, faulty, 199));
}

}  // namespace
}  // namespace kelpie::test::presentation_laws
