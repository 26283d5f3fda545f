// A check under an eval::WorkLimit, as `init` and the repair of constants run it.
#include "checker/eval/work_limit.h"

#include <gtest/gtest.h>

#include "checker/driver/trace_check.h"
#include "checker/refine/solver/guards.h"
#include "checker/refine/verdict_builder.h"
#include "tests/support/temp_dir.h"

namespace kelpie::refine::work_limit_test {
namespace {

constexpr const char* kPile = R"(---- MODULE Pile ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Add == \E n \in 1..3 : x' = x + n
Halve == \E h \in 1..4 : x = 2 * h /\ x' = h
Next == Add \/ Halve
====
)";

// Checks a conforming trace with every amount of work, up to one that suffices.
void ExpectAResultAtEachLimit(const std::string& trace, CheckOptions options) {
  const test::TempDir folder;
  options.specs = {folder.Write("Pile.tla", kPile)};
  const std::string path = folder.Write("trace.jsonl", trace);
  for (std::uint64_t units = 0;; ++units) {
    SCOPED_TRACE(units);
    const eval::WorkLimit limit(units);
    const Verdict verdict = driver::CheckTrace(path, options).at(0).result.verdict;
    if (eval::WorkLimit::is_reached()) continue;
    EXPECT_EQ(verdict, Verdict::kConforms);
    return;
  }
}

TEST(WorkLimitTest, MayEndAnywhereInTheSearchOverOrders) {
  ExpectAResultAtEachLimit(R"({"node":"a","action":"Halve"}
{"node":"b","action":"Add"}
{"node":"b","action":"Add","updates":{"x":4}}
)",
                           {});
}

TEST(WorkLimitTest, MayEndAnywhereInTheDepthFirstSearch) {
  CheckOptions options;
  options.budget.strategy = Strategy::kDepthFirst;
  ExpectAResultAtEachLimit(R"({"action":"Add"}
{"action":"Halve"}
{"action":"Add","updates":{"x":4}}
)",
                           options);
}

TEST(WorkLimitTest, SearchesMayDifferOnlyAfterItIsReached) {
  const eval::WorkLimit limit(0);
  VerdictBuilder verdict;
  EXPECT_THROW(verdict.Contradict("the searches differ"), Disagreement);
  EXPECT_THROW(eval::WorkLimit::Spend(), eval::EvalFailure);
  verdict.Contradict("the searches differ");
  EXPECT_EQ(verdict.kind(), Verdict::kInconclusive);
  EXPECT_TRUE(verdict.is_final());
}

}  // namespace
}  // namespace kelpie::refine::work_limit_test
