// The laws over generated specs and behaviors, and for each law a wrong judge that it must catch.
#include <gtest/gtest.h>

#include <set>

#include "checker/explore/explorer.h"
#include "tests/semantics/laws/law_sample.h"
#include "tests/semantics/laws/laws.h"
#include "tests/model_checking/engine/random_models.h"
#include "tests/support/seeds.h"

namespace kelpie::laws::law_test {
namespace {

using refine::Verdict;

void Hold(Law law, const Judge& judge) {
  std::uint64_t looked_at = 0;
  test::Seeds seeds(1, 300);
  for (const std::uint64_t seed : seeds) {
    const Sample sample = SampleOf(seed);
    EXPECT_EQ(sample.error, "") << sample.spec.text.module;
    if (!sample.behavior || sample.behavior->steps.empty()) continue;
    ++looked_at;
    const Complaint complaint = law({sample.spec, *sample.behavior, seed}, judge);
    if (!complaint) continue;
    ADD_FAILURE() << *complaint << "\n" << sample.spec.text.module;
  }
  if (seeds.are_fixed()) {
    EXPECT_GT(looked_at * 4, seeds.count() * 3) << "too many behaviors without a step";
  }
}

// Invariants and properties that nobody thought of, and behaviors that may break them.
TEST(Laws, AgreementOnRandomModels) {
  std::size_t broken = 0;
  test::Seeds seeds(1, 300);
  for (const std::uint64_t seed : seeds) {
    kelpie::test::RandomModel model = kelpie::test::MakeRandomModel(seed);
    model.config.erase(model.config.find("CONSTRAINT"), sizeof("CONSTRAINT Constraint"));
    const LawSpec spec = LoadLawSpec({"R", model.module, model.config});
    ASSERT_NE(spec.program, nullptr) << spec.diagnostics;
    Rng rng(seed);
    std::string error;
    const auto behavior = RandomBehavior(spec, rng, 12, error, Choice::kAny);
    ASSERT_EQ(error, "") << model.module;
    if (!behavior || behavior->steps.empty()) continue;
    broken += JudgeByOracle(spec, Observe(spec, *behavior)).verdict == Verdict::kViolates ? 1 : 0;
    const Complaint complaint = Agreement({spec, *behavior, seed}, JudgeInMemory);
    if (complaint) ADD_FAILURE() << *complaint << "\n" << model.module;
  }
  if (seeds.are_fixed()) {
    EXPECT_GT(broken, seeds.count() / 10);
  }
}

TEST(Laws, Reflexivity) { Hold(Reflexivity, JudgeInMemory); }
TEST(Laws, Prefix) { Hold(Prefix, JudgeInMemory); }
TEST(Laws, Stuttering) { Hold(Stuttering, JudgeInMemory); }
TEST(Laws, Hiding) { Hold(Hiding, JudgeInMemory); }
TEST(Laws, Agreement) { Hold(Agreement, JudgeInMemory); }

TEST(Laws, AgreementOfTheDriver) { ExpectAgreementThroughFiles(JudgeByDriver); }

TEST(Laws, ExplorationFindsAllThatSuccessorsReach) {
  for (const std::uint64_t seed : test::Seeds(1, 60)) {
    const LawSpec spec = LoadLawSpec(RandomSpec(seed));
    ASSERT_TRUE(spec.program) << spec.diagnostics << spec.text.module;
    const Complaint complaint = ExplorationAgrees(spec, 400);
    EXPECT_FALSE(complaint) << *complaint << "\n" << spec.text.module;
  }
}

// --- the cases are worth looking at

TEST(LawCases, AreOfAllSorts) {
  std::map<Verdict, int> altered;
  std::map<Verdict, int> altered_and_hidden;
  std::set<std::string> actions;
  std::set<std::string> modules;
  std::size_t steps = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const Sample sample = SampleOf(seed);
    ASSERT_TRUE(sample.behavior) << sample.error;
    modules.insert(sample.spec.text.module);
    steps += sample.behavior->steps.size();
    for (const BehaviorStep& step : sample.behavior->steps) actions.insert(sample.spec.text.name + "." + step.action);
    Rng rng(seed);
    const Events wrong = Alter(Observe(sample.spec, *sample.behavior), rng);
    ++altered[JudgeInMemory(sample.spec, wrong).verdict];
    ++altered_and_hidden[JudgeInMemory(sample.spec, Hide(wrong, rng)).verdict];
  }
  EXPECT_GT(modules.size(), 50U);
  EXPECT_GT(steps, 500U);
  EXPECT_GE(actions.size(), 10U);
  EXPECT_GT(altered[Verdict::kViolates], 60);
  EXPECT_GT(altered[Verdict::kConforms], 20);
  EXPECT_EQ(altered[Verdict::kViolates] + altered[Verdict::kConforms], 200);
  EXPECT_GT(altered_and_hidden[Verdict::kConforms], altered[Verdict::kConforms]);
  EXPECT_GT(altered_and_hidden[Verdict::kViolates], 10);
}

TEST(LawCases, TheSameSeedGivesTheSame) {
  for (std::uint64_t seed = 1; seed < 20; ++seed) {
    EXPECT_EQ(RandomSpec(seed).module, RandomSpec(seed).module);
    EXPECT_NE(RandomSpec(seed).module, RandomSpec(seed + 1).module);
  }
}

// --- each law catches a judge that is wrong in its way

bool IsCaught(Law law, const Judge& judge) {
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    const Sample sample = SampleOf(seed);
    if (!sample.behavior || sample.behavior->steps.empty()) continue;
    if (law({sample.spec, *sample.behavior, seed}, judge)) return true;
  }
  return false;
}

// The events with every claim changed, then judged rightly.
Judge After(void (*change)(const LawSpec&, Json& event)) {
  return [change](const LawSpec& spec, const Events& events) {
    Events changed = events;
    for (Json& event : changed) change(spec, event);
    return JudgeInMemory(spec, changed);
  };
}

TEST(WrongJudge, OfASpecThatLacksAnActionBreaksReflexivity) {
  EXPECT_TRUE(IsCaught(Reflexivity, [](const LawSpec& spec, const Events& events) {
    if (spec.text.name != "Law") return JudgeInMemory(spec, events);
    return JudgeInMemory(LoadLawSpec(WithoutLastAction(spec.text)), events);
  }));
}

TEST(WrongJudge, ThatMissesAFailureInTheLastEventBreaksPrefix) {
  EXPECT_TRUE(IsCaught(Prefix, [](const LawSpec& spec, const Events& events) {
    const Judgement judgement = JudgeInMemory(spec, events);
    return judgement.failed_at == events.size() ? Judgement{} : judgement;
  }));
}

TEST(WrongJudge, ThatBlamesTheLastEventBreaksPrefix) {
  EXPECT_TRUE(IsCaught(Prefix, [](const LawSpec& spec, const Events& events) {
    Judgement judgement = JudgeInMemory(spec, events);
    if (judgement.verdict == Verdict::kViolates) judgement.failed_at = events.size();
    return judgement;
  }));
}

TEST(WrongJudge, ThatTakesObservationsForStepsBreaksStuttering) {
  EXPECT_TRUE(IsCaught(Stuttering, After([](const LawSpec&, Json& event) {
                         if (event["kind"] == "observe") event["kind"] = "step";
                       })));
}

TEST(WrongJudge, ThatTakesTheUnobservedForUnchangedBreaksHiding) {
  const Judge judge = After([](const LawSpec& spec, Json& event) {
    if (event["kind"] != "step") return;
    Json& claim = event["claims"][0];
    for (const auto& variable : spec.program->spec->variables) claim["frame"][variable.name] = "closed";
  });
  EXPECT_TRUE(IsCaught(Hiding, judge));
  EXPECT_TRUE(IsCaught(Reflexivity, judge));
}

TEST(WrongJudge, ThatDoesNotReadPartOfAClaimBreaksAgreement) {
  EXPECT_TRUE(IsCaught(Agreement, After([](const LawSpec&, Json& event) { event["claims"][0].erase("args"); })));
  EXPECT_TRUE(IsCaught(Agreement, After([](const LawSpec&, Json& event) { event["claims"][0].erase("reads"); })));
  EXPECT_TRUE(IsCaught(Agreement, After([](const LawSpec&, Json& event) {
                         Json& claim = event["claims"][0];
                         if (claim.contains("action")) claim["updates"] = Json::array();
                       })));
}

TEST(WrongJudge, AnExplorationOfAnotherSpecIsNoticed) {
  // Counts of a spec and of the same without an action differ for some.
  std::size_t differing = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const LawSpec whole = LoadLawSpec(RandomSpec(seed));
    LawSpec less = LoadLawSpec(WithoutLastAction(RandomSpec(seed)));
    ASSERT_TRUE(whole.program && less.program) << less.diagnostics;
    eval::Evaluator a(whole.program, {}, {});
    eval::Evaluator b(less.program, {}, {});
    const auto count = [](eval::Evaluator& e) { return explore::Explore(e, {.check_deadlock = false}).distinct_count; };
    if (count(a) != count(b)) ++differing;
  }
  EXPECT_GT(differing, 5U);
}

}  // namespace
}  // namespace kelpie::laws::law_test
