// What a comparison costs when hidden steps leave many states possible, by the meter of counted work.
#include <algorithm>
#include <cstdint>
#include <string>

#include "checker/diff/pair/run_comparison.h"
#include "checker/diff/sets/set_comparison.h"
#include "checker/eval/work_meter.h"
#include "tests/diff/diff_fixture.h"

namespace kelpie::cli::hidden_work_test {
namespace {

class HiddenWorkTest : public DiffTest {
 protected:
  // No line says which workers have crashed, so each of them doubles the states.
  diff::DiffOptions FarmOptions(int worker_count) {
    Write("Farm.cfg", "INIT Init\nNEXT Next\n");
    Write("Farm.tla", "---- MODULE Farm ----\nEXTENDS Naturals\nWorker == 1.." + std::to_string(worker_count) + R"(
VARIABLES up, sum
Init == up = Worker /\ sum = 0
Crash(w) == w \in up /\ up' = up \ {w} /\ UNCHANGED sum
Add(n) == (sum < 90 \/ n > 0) /\ sum' = sum + n /\ UNCHANGED up
Next == (\E w \in Worker : Crash(w)) \/ \E n \in 0..2 : Add(n)
====
)");
    diff::DiffOptions options;
    options.check.specs = {Path("Farm.tla")};
    options.check.budget.hidden.Allow({"Crash", refine::HiddenAction::kAny});
    return options;
  }
  static std::string Add(int amount) { return Line("Add", "'n':" + std::to_string(amount)); }

  // The meter counts for one thread, and a verb has a thread of its own. So the tests call the library.
  void ExpectWorkBelow(std::uint64_t work_ms_max) const {
    const std::uint64_t work_ms = (eval::WorkMeter::ns() - begin_ns_) / eval::WorkMeter::kMillisecondNs;
    EXPECT_GT(work_ms, 0U);
    EXPECT_LT(work_ms, work_ms_max);
  }

 private:
  std::uint64_t begin_ns_ = eval::WorkMeter::ns();
};

TEST_F(HiddenWorkTest, GuardsAreMeasuredAlongOneBehavior) {
  const diff::DiffOptions options = FarmOptions(9);
  for (int run = 0; run < 5; ++run) {
    WriteLines("base/" + std::to_string(run) + "/a.jsonl", Lines(80 + run, Add(1)));
    WriteLines("head/" + std::to_string(run) + "/a.jsonl", Lines(100 + run, Add(1)));
  }
  const auto base = diff::MeasureBase({Path("base")}, 0, options);
  ASSERT_TRUE(base.has_value());
  const auto compared = diff::CompareWithBase(*base, {Path("head")}, options);
  ASSERT_TRUE(compared.has_value());
  EXPECT_TRUE(std::ranges::any_of(compared->findings, [](const diff::Finding& one) {
    return one.measure.title == "`sum < 90` in Add" && one.outcome == "FALSE";
  }));
  ExpectWorkBelow(1'000);  // the frontier alone takes over 10,000
}

TEST_F(HiddenWorkTest, ASwapTakesTheHiddenStepsOfAllStatesTogether) {
  const diff::DiffOptions options = FarmOptions(6);
  Lines left;
  Lines right;
  for (int i = 0; i < 20; ++i) {
    left.insert(left.end(), {Add(1), Add(2), Add(0)});
    right.insert(right.end(), {Add(2), Add(1), Add(0)});
  }
  const auto compared = diff::CompareRuns(WriteLines("left.jsonl", left), WriteLines("right.jsonl", right), options);
  ASSERT_TRUE(compared.has_value());
  EXPECT_TRUE(compared->is_equal());
  ExpectWorkBelow(400);  // state by state it takes over 800
}

}  // namespace
}  // namespace kelpie::cli::hidden_work_test
