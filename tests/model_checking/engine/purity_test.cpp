// No cache and no skip passes over a formula that has effects or that fails to evaluate.
#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "checker/program/expr_facts.h"
#include "checker/refine/property_checker.h"
#include "explore_text.h"
#include "load_program.h"
#include "random_models.h"
#include "tests/support/seeds.h"

namespace kelpie::explore::purity_test {
namespace {

using eval::State;
using ProgramPtr = std::shared_ptr<const program::Program>;

// The first word of the outcome of an exploration, which must be the same without caches.
std::string Explored(const ProgramPtr& program) {
  const ExploreOptions options{.states_max = 200, .check_deadlock = false};
  const std::string text = ExploreAndTell(program, options, true, true).text;
  EXPECT_EQ(text, ExploreAndTell(program, options, false, true).text);
  return text.substr(0, text.find(' '));
}

// Checks one behavior as `kelpie check` does: "ok", or "violated" or "error" and the number of the state.
std::string Walk(const ProgramPtr& program, bool use_caches) {
  constexpr std::size_t kLength = 30;
  const auto running = std::make_shared<eval::RunningExploration>();
  eval::Evaluator evaluator(program, {}, eval::AlongBehaviors({.running = running, .use_caches = use_caches}));
  refine::PropertyChecker properties(evaluator);
  State state;
  EXPECT_FALSE(evaluator.InitialStates([&](const State& initial) { return state = initial, false; }));
  eval::Status error;
  running->LookAt(1);
  if (properties.BrokenInvariant(state, error)) return "initial";
  for (std::size_t level = 2; level <= kLength; ++level) {
    std::vector<State> successors;
    EXPECT_FALSE(evaluator.Successors(state, {}, [&](const eval::Successor& next) {
      successors.push_back(next.state);
      return true;
    }));
    if (successors.empty()) break;
    const State& next = successors[eval::MixHash(1, level) % successors.size()];
    running->LookAt(level);
    if (properties.CheckStep(state, next, error)) return (error ? "error " : "violated ") + std::to_string(level);
    state = next;
  }
  return "ok";
}

std::string Checked(const ProgramPtr& program) {
  std::string result = Walk(program, true);
  EXPECT_EQ(result, Walk(program, false));
  return result;
}

class PurityTest : public testing::Test {
 protected:
  // Only `time` and `seen` ever change.
  ProgramPtr Load(const std::string& definitions, const std::string& config) {
    const std::string module = R"(---- MODULE R ----
EXTENDS Integers, Sequences, TLC
VARIABLES log, frozen, time, seen
vars == <<log, frozen, time, seen>>
Init == log = <<1, 2, 3, 4>> /\ frozen = FALSE /\ time = 0 /\ seen = {}
Next == time < 8 /\ time' = time + 1 /\ seen' = seen \cup {time'} /\ UNCHANGED <<log, frozen>>
RECURSIVE Even(_), Odd(_), First(_)
Even(k) == IF k = 0 THEN TLCGet("level") ELSE Odd(k - 1)
Odd(k) == Even(k - 1)
First(k) == IF k = 0 THEN log[1] ELSE First(k - 1)
Passed(a) == LET RECURSIVE Down(_) Down(k) == IF k = 0 THEN a ELSE Down(k - 1) IN Down(2)
Started == Even(2) > 0
Lookup(name) == 0
)" + definitions + "\n====\n";
    return LoadProgram(test::WriteModel(folder_, module, "INIT Init NEXT Next " + config + "\n"));
  }

  test::TempDir folder_;
};

TEST_F(PurityTest, AnInvariantThatReadsTheLevelIsCheckedInEveryState) {
  for (const std::string invariant :
       {R"(TLCGet("level") < 5)", R"(\A i \in 1..4 : log[i] > 0 => TLCGet("level") < 5)",
        R"(log \in [1..4 -> (TLCGet("level") - 3)..4])", R"(seen \subseteq (TLCGet("level") - 3)..9)", "Odd(1) < 5",
        R"(Passed(TLCGet("level")) < 5)", R"(\A i \in 1..40 : Passed(Odd(1)) < 5)", R"(Lookup("level") < 5)"}) {
    SCOPED_TRACE(invariant);
    const ProgramPtr program =
        Load("Get(name) == TLCGet(name)\nInv == " + invariant, "INVARIANTS Started Inv CONSTANT Lookup <- Get");
    ASSERT_NE(program, nullptr);
    EXPECT_EQ(Explored(program), NameOf(Outcome::kInvariant));
    EXPECT_EQ(Checked(program), "violated 5");
  }
}

TEST_F(PurityTest, AnActionPropertyThatReadsTheLevelIsCheckedInEveryStep) {
  const ProgramPtr program =
      Load(R"(Prop == [][\A i \in 1..4 : Odd(1) < 5 \/ log'[i] # log[i]]_vars)", "INVARIANT Started PROPERTY Prop");
  ASSERT_NE(program, nullptr);
  EXPECT_EQ(Explored(program), NameOf(Outcome::kProperty));
  EXPECT_EQ(Checked(program), "violated 5");
}

TEST_F(PurityTest, NoSkipHidesAnErrorOfAnActionProperty) {
  const std::map<std::string, std::string> cases = {
      {R"(UNCHANGED log /\ ~\E i \in 1..Len(log) : log[i + 1] < log[i] /\ frozen)", "error 2"},
      {R"((\E i \in 1..Len(log) : log[i + 1] < log[i] /\ frozen) \/ UNCHANGED log)", "error 2"},
      {R"(UNCHANGED log /\ ~\E i \in 1..4 : <<i, i>>[i] < 0 /\ frozen)", "error 2"},
      {R"(~(frozen \/ (log[time + 1] = 0 /\ UNCHANGED time)))", "error 6"},
      {R"(\A i \in 1..4 : log[time + 1] > 0 /\ log'[i] # log[i] => FALSE)", "error 6"},
      {R"(\A i \in seen : log'[i] # log[i] => FALSE)", "error 7"}};
  for (const auto& [action, expected] : cases) {
    SCOPED_TRACE(action);
    const ProgramPtr program = Load("Prop == [][" + action + "]_vars", "PROPERTY Prop");
    ASSERT_NE(program, nullptr);
    EXPECT_EQ(Explored(program), NameOf(Outcome::kEvaluation));
    EXPECT_EQ(Checked(program), expected);
  }
}

TEST_F(PurityTest, AGuardBehindAComparisonOfIntegersEndsItsLoop) {
  const ProgramPtr program = Load(R"(Send(range) == range[1] <= range[2] /\ frozen /\ log[range[1]] = 0
Inv == ~\E low, high \in time..100 : Send(<<low, high>>))",
                                  "INVARIANT Inv");
  ASSERT_NE(program, nullptr);
  const ExploreOptions options{.check_deadlock = false};
  EXPECT_LT(ExploreAndTell(program, options).asked_count, 100U);
  EXPECT_GT(ExploreAndTell(program, options, false).asked_count, 50'000U);
}

TEST_F(PurityTest, FactsDoNotDependOnWhatIsAskedFirst) {
  const ProgramPtr program = Load("Pure == Passed(time) + First(1)", "");
  ASSERT_NE(program, nullptr);
  const auto count = static_cast<std::uint32_t>(program->spec->exprs.size());
  for (const resolve::Definition& first : program->spec->definitions) {
    if (!first.body.is_valid()) continue;
    program::ExprFacts forwards(*program);
    program::ExprFacts backwards(*program);
    forwards.Of(first.body);
    for (std::uint32_t i = count; i-- > 0;) backwards.Of({i});
    for (std::uint32_t i = 0; i < count; ++i) {
      program::Facts facts = forwards.Of({i});
      facts.size = backwards.Of({i}).size;
      ASSERT_TRUE(facts == backwards.Of({i})) << first.name << " first, line " << program->expr({i}).span.line;
    }
  }
  program::ExprFacts facts(*program);
  const program::Facts& pure = facts.OfDefinition(*program->spec->FindDefinition("Pure"));
  EXPECT_FALSE(pure.has_effects);
  EXPECT_EQ(pure.variables, (std::vector<std::uint32_t>{0, 2}));
}

TEST_F(PurityTest, CachesChangeNoResultOfImpureRandomModels) {
  test::Seeds seeds(1, 300);
  std::map<std::string, std::size_t> counts;
  for (const std::uint64_t seed : seeds) {
    const test::RandomModel model = test::MakeImpureModel(seed);
    SCOPED_TRACE(model.module + model.config);
    const ProgramPtr program = LoadProgram(test::WriteModel(folder_, model.module, model.config));
    ASSERT_NE(program, nullptr);
    ++counts[Explored(program)];
    const std::string checked = Checked(program);
    ++counts["check " + checked.substr(0, checked.find(' '))];
  }
  if (!seeds.are_fixed()) return;
  for (const char* outcome :
       {NameOf(Outcome::kInvariant), NameOf(Outcome::kEvaluation), "check violated", "check error"})
    EXPECT_GT(counts[outcome], seeds.count() / 50) << outcome;
}

}  // namespace
}  // namespace kelpie::explore::purity_test
