// What the check of a log costs, by the meter of counted work.
#include <gtest/gtest.h>

#include <cstdint>
#include <string>

#include "checker/eval/work_meter.h"
#include "checker/kelpie.h"
#include "checker/os/stack.h"
#include "tests/support/temp_dir.h"

namespace kelpie::counted_work_test {
namespace {

constexpr const char* kVisit = R"(---- MODULE Visit ----
EXTENDS Naturals
VARIABLES left, sent, epoch
Init == left = FALSE /\ sent = 0 /\ epoch = 0
Leave(n) == ~left /\ left' = TRUE /\ sent' = n /\ UNCHANGED epoch
Reload == epoch' = epoch + 1 /\ UNCHANGED <<left, sent>>
Clear == sent' = 0 /\ UNCHANGED <<left, epoch>>
Next == Reload \/ Clear \/ \E n \in Nat : Leave(n)
====
)";

std::uint64_t WorkOf(const std::string& rules, const std::string& log, bool use_caches = true) {
  const test::TempDir folder;
  folder.Write("Visit.tla", kVisit);
  folder.Write("Visit.cfg", "INIT Init NEXT Next\n");
  const std::string head = "---- MODULE M ----\nEXTENDS Visit, Kelpie\nVARIABLE event\nLogFields == <<>>\n";
  CheckOptions options;
  options.maps = {folder.Write("M.tla", head + rules + "\n====\n")};
  options.evaluation.use_caches = use_caches;
  std::uint64_t work_ns = 0;
  // The meter counts for one thread, and the check stays on a thread whose stack is large.
  os::RunOnLargeStack([&] {
    const std::uint64_t begin_ns = eval::WorkMeter::ns();
    const auto results = CheckTraces({folder.Write("t.log", log)}, options);
    work_ns = eval::WorkMeter::ns() - begin_ns;
    ASSERT_TRUE(results.has_value());
    EXPECT_EQ(results->at(0).result.verdict, Verdict::kConforms);
  });
  return work_ns;
}

// Each entity ends with a value of its own, and a line about all entities follows it.
std::uint64_t WorkOfSweeps(const std::string& action, int count, bool use_caches = true) {
  const std::string rules = R"(Entities == IF event.id = 0 THEN AllEntities ELSE {event.id}
EntityDone == left
Mapping == IF event.id > 0 THEN Leave(event.id) ELSE )";
  std::string log;
  for (int id = 1; id <= count; ++id) log += "{\"id\":" + std::to_string(id) + "}\n{\"id\":0}\n";
  return WorkOf(rules + action, log, use_caches);
}

TEST(CountedWork, SweepsAreLinearIfEntitiesDifferOnlyInOtherVariables) {
  EXPECT_LT(WorkOfSweeps("Reload", 800), 6 * WorkOfSweeps("Reload", 200));
}

TEST(CountedWork, SweepsAreLinearIfTheyMakeEntitiesEqual) {
  EXPECT_LT(WorkOfSweeps("Clear", 800), 6 * WorkOfSweeps("Clear", 200));
}

TEST(CountedWork, TheMeterSeesTheQuadraticSweepsOfUngroupedEntities) {
  for (const char* action : {"Reload", "Clear"})
    EXPECT_GT(WorkOfSweeps(action, 200, false), 10 * WorkOfSweeps(action, 50, false)) << action;
}

TEST(CountedWork, TheSearchForALiteralPatternCountsByTheLengthOfTheText) {
  constexpr int kLineCount = 100;
  const auto work_of = [](const std::string& condition, std::size_t length) {
    std::string log;
    for (int i = 0; i < kLineCount; ++i) log += R"({"n":1,"m":")" + std::string(length, '.') + "reload\"}\n";
    return WorkOf("Mapping == Matches(event.m, \"reload\") /\\ " + condition + " /\\ Reload", log);
  };
  // Only an equation lets the selection of the rule be cached.
  for (const char* condition : {"event.n = 1", "event.n > 0"}) {
    const std::uint64_t added_ns_min = eval::WorkMeter::WeightNs(eval::Work::kEvaluation) * 20 * kLineCount;
    EXPECT_GT(work_of(condition, 4'000), work_of(condition, 10) + added_ns_min) << condition;
  }
}

}  // namespace
}  // namespace kelpie::counted_work_test
