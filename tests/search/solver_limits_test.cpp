// The solver agrees with the concrete search, and every query ends with the true reason.
#include <gmock/gmock.h>

#include <csignal>

#include "checker/os/interrupt.h"
#include "checker/symbolic/guard_solver.h"
#include "tests/search/search_fixture.h"

namespace kelpie::cli::solver_limits_test {
namespace {

class SolverLimitsTest : public SearchTest {
 protected:
  void ExpectInAllEngines(const std::string& trace, int exit) {
    for (const char* engine : {"concrete", "auto", "z3", "both"}) {
      const VerbRun run = Text(trace, {"--guards", engine});
      EXPECT_EQ(run.exit, exit) << engine << ": " << run.out;
    }
  }
  // No positive integers solve it, and Z3 cannot show that.
  nlohmann::json CheckCubes(std::vector<std::string> options) {
    Spec(R"(VARIABLE x
Init == x = 0
Next == \E a, b, c \in Int : a > 0 /\ b > 0 /\ c > 0 /\ a*a*a + b*b*b = c*c*c /\ x' = 1)");
    return Result(R"({"updates":{"x":1}})", std::move(options));
  }
};

TEST_F(SolverLimitsTest, APrimedArgumentIsCompared) {
  Spec("VARIABLE x\nInit == x = 0\nPut(n) == x' \\in 1..3 /\\ n > 1\nNext == Put(x')");
  ExpectInAllEngines(R"({"action":"Put","args":{"n":3},"updates":{"x":2}})", 1);
  ExpectInAllEngines(R"({"action":"Put","args":{"n":3},"updates":{"x":3}})", 0);
}

TEST_F(SolverLimitsTest, TwoBoundVariablesMayHaveOneName) {
  Spec(R"(VARIABLE x
Init == x = 0
Below == \E v \in 3..4 : x' < v
Put == \E v \in 1..2 : x' = v /\ (x = 0 => Below)
Next == Put)");
  ExpectInAllEngines(R"({"action":"Put","updates":{"x":1}})", 0);
  ExpectInAllEngines(R"({"action":"Put","updates":{"x":3}})", 1);
}

TEST_F(SolverLimitsTest, ResourcesStopANonlinearQuery) {
  const nlohmann::json result = CheckCubes({"--solver-resources", "100000"});
  EXPECT_EQ(result["exit"], 2);
  EXPECT_EQ(result["limit"]["option"], "--solver-resources");
  EXPECT_EQ(result["limit"]["value"], 100000);
}

TEST_F(SolverLimitsTest, ATimeoutIsNamedWhenItStopsTheQuery) {
  const nlohmann::json result = CheckCubes({"--solver-resources", "0", "--solver-timeout", "50"});
  EXPECT_EQ(result["exit"], 2);
  EXPECT_EQ(result["limit"]["option"], "--solver-timeout");
  EXPECT_EQ(result["limit"]["value"], 50);
}

TEST_F(SolverLimitsTest, AnInterruptIsNoLimitOfTheSolver) {
  nlohmann::json result;
  {
    const os::Interrupt interrupt;
    ASSERT_EQ(std::raise(SIGINT), 0);
    result = CheckCubes({"--solver-resources", "0", "--solver-timeout", "600000"});
  }
  const os::Interrupt forget_the_signal;
  EXPECT_EQ(result["exit"], 2);
  EXPECT_EQ(result["limit"]["name"], "interrupted");
}

// The same question, put to the solver directly.
symbolic::Incomplete AskForCubes(const symbolic::SolverLimits& limits) {
  symbolic::TermPool pool;
  symbolic::SolverCounts counts;
  const symbolic::SolverStart start = symbolic::StartSolver(pool, limits, counts);
  std::vector<symbolic::Term> cubes;
  for (const char* name : {"a", "b", "c"}) {
    const symbolic::Term root = pool.NewInt(name);
    start.solver->Assert(pool.Less(pool.Int(0), root));
    cubes.push_back(pool.Multiply(pool.Multiply(root, root), root));
  }
  start.solver->Assert(pool.Equal(pool.Add(cubes[0], cubes[1]), cubes[2]));
  return symbolic::WhyUnanswered(*start.solver, start.solver->Check("cubes", {}), limits, "cubes");
}

TEST(NonlinearQuery, HasALimitOnTimeWithoutAnyOption) {
  const symbolic::Incomplete incomplete = AskForCubes({.resource_max = 0, .nonlinear_ms = 50});
  EXPECT_EQ(incomplete.option, "--solver-timeout");
  EXPECT_EQ(incomplete.value, 50U);
}

volatile std::sig_atomic_t signal_count = 0;

TEST(NonlinearQuery, LeavesSignalsToTheProgram) {
  const auto before = std::signal(SIGINT, [](int) { signal_count = 1; });
  symbolic::SolverLimits limits{.resource_max = 0, .timeout_ms = 600'000};
  limits.is_interrupted = [] { return std::raise(SIGINT) == 0; };  // asked while the query runs
  const symbolic::Incomplete incomplete = AskForCubes(limits);
  (void)std::signal(SIGINT, before);
  EXPECT_EQ(signal_count, 1);
  EXPECT_EQ(incomplete.name, "interrupted");
}

TEST_F(SolverLimitsTest, ManyEqualSuccessorsHideNoOther) {
  Spec("VARIABLE x\nInit == x = 0\nPut == \\E n \\in 1..100 : x' = n \\div 100\nNext == Put");
  const std::string trace = "{\"action\":\"Put\"}\n{\"kind\":\"observe\",\"updates\":{\"x\":1}}";
  EXPECT_EQ(Text(trace, {"--max-frontier", "5"}).exit, 0);
}

TEST_F(SolverLimitsTest, APathThroughNilDependsOnTheOrder) {
  Spec(R"(CONSTANT Nil
VARIABLE slot
Init == slot = Nil
Fill == slot = Nil /\ slot' = [v |-> 1]
Take == slot # Nil /\ slot' = Nil
Next == Fill \/ Take)",
       "CONSTANT Nil = Nil");
  const std::string fill = "{\"node\":\"b\",\"incarnation\":1,\"seq\":1,\"action\":\"Fill\"}\n";
  const std::string take = R"({"node":"a","incarnation":1,"seq":1,"action":"Take","reads":[{"path":["slot","v"],)";
  EXPECT_EQ(Text(fill + take + R"("value":1}]})").exit, 0);
  EXPECT_THAT(Text(take + R"("value":1}]})").out, ::testing::HasSubstr("impossible-path"));
  // One successor is Nil, and the other has another value there.
  EXPECT_EQ(Text("{\"action\":\"Fill\"}\n" + std::string(R"({"updates":[{"path":["slot","v"],"value":2}]})")).exit, 1);
}

}  // namespace
}  // namespace kelpie::cli::solver_limits_test
