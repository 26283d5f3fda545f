// Runs this program again on the disabled tests below, to see what a law prints and how it ends.
#include "tests/support/seeds.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <iterator>
#include <stdexcept>
#include <string>

#include "tests/support/temp_dir.h"

namespace kelpie::test::seeds_test {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

TEST(DISABLED_Law, Holds) {
  Seeds seeds(3, 4);
  std::uint64_t sum = 0;
  for (const std::uint64_t seed : seeds) sum += seed;
  std::cout << "sum " << sum << " of " << seeds.count() << (seeds.are_fixed() ? " fixed\n" : " chosen\n");
}

TEST(DISABLED_Law, Expects) {
  for (const std::uint64_t seed : Seeds(1, 9)) EXPECT_LT(seed, 5U);
}

TEST(DISABLED_Law, Asserts) {
  for (const std::uint64_t seed : Seeds(1, 9)) ASSERT_LT(seed, 5U);
}

TEST(DISABLED_Law, Throws) {
  for (const std::uint64_t seed : Seeds(1, 9)) {
    if (seed == 5) throw std::logic_error("planted");
  }
}

TEST(DISABLED_Law, Crashes) {
  for (const std::uint64_t seed : Seeds(1, 9)) {
    if (seed == 5) std::abort();
  }
}

TEST(DISABLED_Law, Hangs) {
  for (const std::uint64_t seed : Seeds(1, 9)) {
    if (seed == 5) (void)std::raise(SIGALRM);
  }
}

// The output, and a last line that says whether the program passed.
std::string RunLaw(const std::string& name, const std::string& variables = "") {
  const TempDir folder;
  const std::string command = "ulimit -c 0; env -u KELPIE_SEED -u KELPIE_CASES -u KELPIE_SECONDS " + variables + " '" +
                              program_invocation_name +
                              "' --gtest_also_run_disabled_tests --gtest_filter=DISABLED_Law." + name + " >'" +
                              folder.File("output") + "' 2>&1";
  const bool has_passed = std::system(command.c_str()) == 0;
  std::ifstream output(folder.File("output"));
  return std::string(std::istreambuf_iterator<char>(output), {}) + (has_passed ? "exit: passed" : "exit: failed");
}

TEST(Seeds, AreFixedUnlessTheEnvironmentChoosesThem) {
  EXPECT_THAT(RunLaw("Holds"), HasSubstr("seeds 3 to 6\nsum 18 of 4 fixed"));
  EXPECT_THAT(RunLaw("Holds", "KELPIE_SEED=70"), HasSubstr("sum 70 of 1 chosen"));
  EXPECT_THAT(RunLaw("Holds", "KELPIE_CASES=2"), HasSubstr("sum 7 of 2 chosen"));
  EXPECT_THAT(RunLaw("Holds", "KELPIE_SEED=70 KELPIE_CASES=2"), HasSubstr("sum 141 of 2 chosen"));
  EXPECT_THAT(RunLaw("Holds", "KELPIE_SEED=70 KELPIE_SECONDS=1"), ContainsRegex("seeds 70 to [0-9]{3,}\n.*passed"));
}

TEST(Seeds, ANumberThatSelectsNothingFails) {
  for (const std::string variable : {"KELPIE_CASES=0", "KELPIE_SECONDS=0", "KELPIE_SEED=", "KELPIE_SEED=7x"})
    EXPECT_THAT(RunLaw("Holds", variable), ContainsRegex("set it to a number.*exit: failed")) << variable;
}

TEST(Seeds, AFailingSeedPrintsItsReplayCommand) {
  for (const std::string law : {"Expects", "Asserts", "Throws", "Crashes", "Hangs"}) {
    EXPECT_THAT(RunLaw(law, "KELPIE_SECONDS=100"),
                ContainsRegex("replay: KELPIE_SEED=5 .* --gtest_filter=DISABLED_Law." + law + "\n.*exit: failed"));
  }
  EXPECT_THAT(RunLaw("Holds"), Not(HasSubstr("replay")));
}

TEST(TestProgram, FailsIfItsFilterSelectsNothing) {
  EXPECT_THAT(RunLaw("Misspelled"), ContainsRegex("selects no test.*exit: failed"));
}

}  // namespace
}  // namespace kelpie::test::seeds_test
