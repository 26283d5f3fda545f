// Values that no state needs are given back, and nothing but the memory tells: on the models of the repository, with
// collections as often as can be, by one worker and by two.
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <thread>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/explore/explorer.h"
#include "checker/explore/store/state_store.h"
#include "load_program.h"
#include "tests/support/places.h"
#include "tests/support/temp_dir.h"

namespace kelpie::explore::collection_test {
namespace {

std::vector<std::filesystem::path> ModelFiles() {
  std::vector<std::filesystem::path> all;
  for (const char* folder : {"/tests/testdata/explore", "/tla/specs", "/bench/specs"}) {
    for (const auto& entry : std::filesystem::directory_iterator(std::string(kSourceDir) + folder)) {
      if (entry.path().extension() == ".cfg") all.push_back(entry.path());
    }
  }
  std::sort(all.begin(), all.end());
  return all;
}

// Each job has a thread of its own.
void RunThreads(std::size_t count, const std::function<void(std::size_t)>& job) {
  std::vector<std::thread> threads;
  for (std::size_t i = 1; i < count; ++i) threads.emplace_back(job, i);
  job(0);
  for (std::thread& thread : threads) thread.join();
}

struct Told {
  std::string text;  // all but the memory, and the graph
  std::uint64_t collected_count = 0;
  std::uint64_t collection_count = 0;
};

std::string TextOf(const eval::State& state) {
  std::string text;
  for (const eval::Value& value : state) text += eval::ToString(value) + "; ";
  return text + "\n";
}

std::string TextOf(const std::vector<TraceState>& trace) {
  std::string text;
  for (const TraceState& entry : trace) {
    if (entry.action) text += std::to_string(entry.action->definition.index);
    for (std::size_t i = 0; entry.action && i < entry.action->arguments.size(); ++i)
      text += " " + eval::ToString(entry.action->arguments[i].second);
    text += ": " + TextOf(entry.state) + (entry.alias ? eval::ToString(*entry.alias) : "");
  }
  return text;
}

std::string TextOf(const StateGraph& graph) {
  std::string text;
  for (const std::uint32_t i : graph.initial) text += std::to_string(i) + " ";
  for (std::uint32_t i = 0; i < graph.store.size(); ++i)
    text += std::to_string(graph.store.level(i)) + ": " + TextOf(graph.store.state(i));
  for (const GraphStep& step : graph.steps)
    text +=
        std::to_string(step.from) + " " + std::to_string(step.to) + " " + std::to_string(step.definition.index) + "\n";
  return text;
}

Told ExploreAndTell(const std::shared_ptr<const program::Program>& program, ExploreOptions options) {
  eval::Evaluator evaluator(program, {}, {});
  std::string text;
  if (options.show_graph) options.show_graph = [&text](const StateGraph& graph) { text = TextOf(graph); };
  const ExploreResult result = Explore(evaluator, options);
  text += std::string(NameOf(result.outcome)) + " " + result.violated + " " + result.limit_name + "\n" +
          TextOf(result.trace);
  if (result.loop_to) text += "back to " + std::to_string(*result.loop_to) + "\n";
  if (result.error) text += result.error->message + "\n";
  for (const std::uint64_t count : {result.generated_count, result.distinct_count, result.depth, result.queue_count,
                                    result.left_out_count, std::uint64_t{result.is_complete}})
    text += std::to_string(count) + " ";
  for (const ActionCount& action : result.actions)
    text +=
        action.name + " " + std::to_string(action.generated_count) + " " + std::to_string(action.distinct_count) + "\n";
  for (const Violation& violation : result.violations)
    text += violation.violated + " " + std::to_string(violation.count) + "\n" + TextOf(violation.trace);
  for (const std::string& name : result.undecided) text += "undecided: " + name + "\n";
  return {text, result.collected_count, result.collection_count};
}

// Every `step`-th model, from `first` on: as a whole, and the same with collections. Returns how many values those gave
// back.
std::uint64_t Compare(std::size_t first, std::size_t step, const ExploreOptions& options) {
  std::uint64_t collected_count = 0;
  const std::vector<std::filesystem::path> files = ModelFiles();
  for (std::size_t i = first; i < files.size(); i += step) {
    const auto program = LoadProgram(files[i]);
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
