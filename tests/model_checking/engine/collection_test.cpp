// Values that no state needs are given back, and nothing but the memory tells: on the models of the repository, with
// collections as often as can be, by one worker and by two.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <thread>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/explore/explorer.h"
#include "checker/explore/store/state_store.h"
#include "explore_text.h"
#include "load_program.h"
#include "tests/support/temp_dir.h"

namespace kelpie::explore::collection_test {
namespace {

// Each job has a thread of its own.
void RunThreads(std::size_t count, const std::function<void(std::size_t)>& job) {
  std::vector<std::thread> threads;
  for (std::size_t i = 1; i < count; ++i) threads.emplace_back(job, i);
  job(0);
  for (std::thread& thread : threads) thread.join();
}

// Every `step`-th model, from `first` on: as a whole, and the same with collections. Returns how many values those gave
// back.
std::uint64_t Compare(std::size_t first, std::size_t step, const ExploreOptions& options) {
  std::uint64_t collected_count = 0;
  const std::vector<std::filesystem::path> files = ModelFiles();
  for (std::size_t i = first; i < files.size(); i += step) {
    const auto program = LoadRepositoryProgram(files[i]);
    if (program == nullptr || !program->next.is_valid() || program->init.empty()) continue;
    ExploreOptions without = options;
    without.worker_count = 1;
    without.collect_every = UINT64_MAX;
    const Told whole = ExploreAndTell(program, without);
    const Told collected = ExploreAndTell(program, options);
    EXPECT_EQ(collected.text, whole.text) << files[i];
    EXPECT_EQ(whole.collection_count, 0U) << files[i];
    collected_count += collected.collected_count;
  }
  return collected_count;
}

const std::function<void(const StateGraph&)> kWanted = [](const StateGraph&) {};

TEST(Collection, OfOneWorkerChangesNothingButTheMemory) {
  EXPECT_GT(Compare(0, 3, {.states_max = 300, .collect_every = 50}), 3'000U);
}

TEST(Collection, ChangesNoGraph) {
  EXPECT_GT(Compare(1, 3, {.states_max = 300, .collect_every = 50, .show_graph = kWanted}), 3'000U);
}

TEST(Collection, ChangesNoViolationsThatAreGonePast) {
  EXPECT_GT(Compare(2, 3, {.states_max = 300, .continues = true, .collect_every = 50}), 3'000U);
}

TEST(Collection, OfTwoWorkersChangesNothingButTheMemory) {
  const ExploreOptions options{
      .states_max = 600, .worker_count = 2, .execute = RunThreads, .collect_every = 200, .show_graph = kWanted};
  EXPECT_GT(Compare(0, 4, options), 400U);
}

TEST(Collection, OfTwoWorkersChangesNoViolations) {
  const ExploreOptions options{
      .states_max = 600, .continues = true, .worker_count = 2, .execute = RunThreads, .collect_every = 200};
  EXPECT_GT(Compare(2, 4, options), 0U);
}

// Evaluators of several threads begin anew, and would not know what an assumption has set.
TEST(Collection, LeavesRegistersAlone) {
  const test::TempDir temp;
  const std::filesystem::path folder = temp.path();
  std::ofstream(folder / "Set.tla")
      << "---- MODULE Set ----\nEXTENDS Naturals, TLC\nVARIABLES x, y\nASSUME TLCSet(1, 5)\n"
         "Init == x = {} /\\ y = 0\nNext == x' = {y} /\\ y' = (y + 1) % 400\n"
         "Was == TLCGet(1) = 5\n====\n";
  std::ofstream(folder / "Set.cfg") << "INIT Init\nNEXT Next\nPOSTCONDITION Was\n";
  const auto program = LoadProgram(folder / "Set.cfg");
  ASSERT_NE(program, nullptr);
  const Told told = ExploreAndTell(program, {.worker_count = 2, .execute = RunThreads, .collect_every = 20});
  EXPECT_EQ(told.text.substr(0, 3), "ok ") << told.text;
}

}  // namespace
}  // namespace kelpie::explore::collection_test
