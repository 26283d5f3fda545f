// A trace is judged by what each event changed. Here each state and each step on its way is looked at as a whole, by an
// evaluator that remembers nothing of the walk: the answers are the same, in good runs and in those with planted bugs.
#include <gtest/gtest.h>

#include "checker/load/spec_loading.h"
#include "checker/refine/checker.h"
#include "impl/machines/bugs.h"
#include "impl/main/run_directory.h"
#include "impl/main/system.h"
#include "tests/support/places.h"
#include "tests/support/temp_dir.h"
#include "trace/order/merged_trace.h"

namespace kelpie::cli::whole_judgement_test {
namespace {

struct Tally {
  std::size_t state_count = 0;
  std::size_t step_count = 0;
  std::size_t refused_count = 0;  // traces
};

class WholeJudge {
 public:
  WholeJudge(const std::shared_ptr<const program::Program>& program, const eval::ConstantValues& constants)
      : program_(*program), evaluator_(program, constants, {}) {}

  // The first invariant that is false; empty: all hold.
  [[nodiscard]] std::string BrokenInvariant(const eval::State& state) {
    for (const auto& invariant : program_.invariants) {
      const auto holds = evaluator_.Holds(invariant.expr, &state);
      if (!holds.ok() || !holds.value()) return invariant.name;
    }
    return "";
  }
  [[nodiscard]] std::string BrokenProperty(const eval::State& before, const eval::State& after) {
    const auto broken = evaluator_.FirstBroken(program_.action_properties, before, after);
    if (!broken.ok()) return broken.error().message;
    return broken.value() ? program_.action_properties[*broken.value()].name : "";
  }

 private:
  const program::Program& program_;
  eval::Evaluator evaluator_;
};

std::shared_ptr<const program::Program> ShippedProgram(const std::string& spec, const trace::Header& header) {
  tla::SourceMap sources;
  tla::Diagnostics diagnostics;
  const std::string file = std::string(kSourceDir) + "/tla/specs/" + spec + ".tla";
  return load::LoadProgram(file, "", true, load::ModelOptionsOf(header), sources, diagnostics).program;
}

void Walk(const std::string& folder, const std::string& spec, Tally& tally) {
  auto trace = trace::order::MergedTrace::Open({folder});
  ASSERT_TRUE(trace.ok());
  const auto program = ShippedProgram(spec, trace->header());
  ASSERT_NE(program, nullptr) << spec;
  const auto constants = observe::ReadConstants(*program, trace->header());
  ASSERT_TRUE(constants.ok());
  WholeJudge judge(program, constants.value());
  refine::Budget budget;
  budget.repairs_max = 0;
  refine::Checker checker(program, trace->header(), constants.value(), budget, {});
  trace::file::LocatedEvent located;
  refine::EventReference where;
  std::vector<eval::State> before;
  while (true) {
    const auto more = trace->Next(located);
    ASSERT_TRUE(more.ok());
    if (!*more) break;
    where.id = located.event.id;
    ++where.index;
    (void)checker.Feed(located.event, where);
    if (checker.is_final()) break;
    const std::vector<eval::State> after = checker.States();
    for (const eval::State& state : after) {
      ASSERT_EQ(judge.BrokenInvariant(state), "") << spec << " at event " << where.index;
      ++tally.state_count;
      // An event may be several steps, of which the states between them are not told.
      if (before.size() != 1 || eval::SameState(before[0], state)) continue;
      ASSERT_EQ(judge.BrokenProperty(before[0], state), "") << spec << " at event " << where.index;
      ++tally.step_count;
    }
    before = after;
  }
  const refine::CheckResult result = checker.Finish();
  if (result.verdict == refine::Verdict::kConforms) return;
  ASSERT_EQ(result.verdict, refine::Verdict::kViolates) << spec;
  ++tally.refused_count;
  for (const refine::Explanation& explanation : result.explanations) {
    if (!explanation.after) continue;
    if (explanation.check == refine::Check::kInvariant) {
      EXPECT_EQ(judge.BrokenInvariant(*explanation.after), explanation.name) << spec;
    } else if (explanation.check == refine::Check::kActionProperty) {
      EXPECT_EQ(judge.BrokenProperty(explanation.before, *explanation.after), explanation.name) << spec;
    }
  }
}

void Simulate(const cluster::SystemOptions& options, const std::string& folder) {
  cluster::RunDirectory directory({.path = folder, .json_lines = false, .force = true}, cluster::HeaderOf(options));
  ASSERT_EQ(directory.Open(), "");
  (void)cluster::RunSystem(options, directory);
  ASSERT_EQ(directory.Publish(R"({"format":"kelpie.simulate/1"})"), "");
}

TEST(WholeJudgement, IsThatOfWhatChangedInGoodRuns) {
  const test::TempDir folder;
  for (const char* system : {"lease", "log", "migration", "membership", "ownership", "registry", "agent", "store"}) {
    cluster::SystemOptions options{.system = system};
    options.lease.seed = 5;
    options.lease.steps = 2'400;
    Simulate(options, folder.File("run"));
    for (const auto& spec : cluster::HeaderOf(options).specs) {
      Tally tally;
      Walk(folder.File("run"), spec.name, tally);
      if (HasFatalFailure()) return;
      EXPECT_EQ(tally.refused_count, 0U) << spec.name;
      EXPECT_GT(tally.step_count, 50U) << spec.name;
    }
  }
}

TEST(WholeJudgement, IsThatOfWhatChangedInRunsWithPlantedBugs) {
  const test::TempDir folder;
  Tally tally;
  for (const machines::BugInfo& info : machines::AllBugs()) {
    cluster::SystemOptions options{.system = cluster::SystemOf(info)};
    options.lease.seed = 1;
    options.lease.steps = 800;
    options.lease.bug = info.bug;
    Simulate(options, folder.File("run"));
    Walk(folder.File("run"), std::string(info.spec), tally);
    if (HasFatalFailure()) return;
  }
  EXPECT_GT(tally.state_count, 1'000U);
  EXPECT_GT(tally.refused_count, machines::AllBugs().size() / 4);
}

struct CacheTally {
  std::uint64_t work_on = 0;  // elements that the evaluator looked at
  std::uint64_t work_off = 0;
  std::size_t violation_count = 0;
};

// Checks a run twice, with caches and without, and compares the candidate states after every event.
void CompareCachesOnAndOff(const std::string& folder, const std::string& spec, CacheTally& tally) {
  SCOPED_TRACE(spec);
  auto trace = trace::order::MergedTrace::Open({folder});
  ASSERT_TRUE(trace.ok());
  const auto program = ShippedProgram(spec, trace->header());
  ASSERT_NE(program, nullptr);
  const auto constants = observe::ReadConstants(*program, trace->header());
  ASSERT_TRUE(constants.ok());
  refine::Budget budget;
  budget.repairs_max = 0;
  refine::Checker on(program, trace->header(), constants.value(), budget, {});
  refine::Checker off(program, trace->header(), constants.value(), budget, {.use_caches = false});
  trace::file::LocatedEvent located;
  refine::EventReference where;
  while (!on.is_final()) {
    const auto more = trace->Next(located);
    ASSERT_TRUE(more.ok());
    if (!*more) break;
    where.id = located.event.id;
    ++where.index;
    (void)on.Feed(located.event, where);
    (void)off.Feed(located.event, where);
    ASSERT_EQ(on.is_final(), off.is_final()) << "at event " << where.index;
    ASSERT_TRUE(std::ranges::equal(on.States(), off.States(), eval::SameState)) << "at event " << where.index;
  }
  tally.work_on += on.asked_count();
  tally.work_off += off.asked_count();
  const refine::CheckResult cached = on.Finish();
  const refine::CheckResult plain = off.Finish();
  ASSERT_EQ(cached.verdict, plain.verdict);
  EXPECT_EQ(cached.check, plain.check);
  EXPECT_EQ(cached.event_count, plain.event_count);
  EXPECT_EQ(cached.failed_at.value_or(where).index, plain.failed_at.value_or(where).index);
  EXPECT_TRUE(std::ranges::equal(cached.explanations, plain.explanations, [](const auto& a, const auto& b) {
    return a.check == b.check && a.name == b.name && a.action == b.action;
  }));
  tally.violation_count += plain.verdict == refine::Verdict::kViolates ? 1 : 0;
}

TEST(Caches, ChangeNothingInGoodRunsButTheWork) {
  const test::TempDir folder;
  for (const char* system : {"lease", "log", "migration", "membership", "ownership", "registry", "agent", "store"}) {
    SCOPED_TRACE(system);
    cluster::SystemOptions options{.system = system};
    options.lease.seed = 6;
    options.lease.steps = 1'000;
    Simulate(options, folder.File("run"));
    CacheTally tally;
    for (const auto& spec : cluster::HeaderOf(options).specs)
      CompareCachesOnAndOff(folder.File("run"), spec.name, tally);
    EXPECT_EQ(tally.violation_count, 0U);
    EXPECT_GT(tally.work_off, 2 * tally.work_on);
  }
}

TEST(Caches, ChangeNoVerdictOfRunsWithPlantedBugs) {
  const test::TempDir folder;
  CacheTally tally;
  const auto& bugs = machines::AllBugs();
  for (std::size_t i = 0; i < bugs.size(); i += 6) {
    const machines::BugInfo& info = bugs[i];
    SCOPED_TRACE(std::string(info.name));
    cluster::SystemOptions options{.system = cluster::SystemOf(info)};
    options.lease.seed = 1;
    options.lease.steps = 800;
    options.lease.bug = info.bug;
    Simulate(options, folder.File("run"));
    CompareCachesOnAndOff(folder.File("run"), std::string(info.spec), tally);
  }
  EXPECT_GT(tally.violation_count, 2U);
}

}  // namespace
}  // namespace kelpie::cli::whole_judgement_test
