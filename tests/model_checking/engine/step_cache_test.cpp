// The cache of steps gives the answers it was given, and no others.
#include "checker/explore/cache/step_cache.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <functional>
#include <random>

#include "checker/explore/explorer.h"
#include "checker/explore/store/state_store.h"
#include "load_program.h"

namespace kelpie::explore::step_cache_test {
namespace {

using eval::State;
using eval::Value;

Value Pair(std::int64_t first, std::int64_t second) { return Value::Sequence({Value::Int(first), Value::Int(second)}); }
Value SetOf(std::initializer_list<std::int64_t> elements) {
  std::vector<Value> values;
  for (const std::int64_t element : elements) values.push_back(Value::Int(element));
  return Value::SetFromSorted(std::move(values));
}

using Read = std::function<void(eval::Reads&)>;

// One group of steps, and states whose values are those of one table.
class Cached {
 public:
  explicit Cached(std::size_t slot_count, std::optional<std::uint32_t> elements_of = {}, bool is_cachable = true)
      : store_(slot_count), groups_{{.is_cachable = is_cachable, .elements_of = elements_of}} {}

  // Returns the questions without an answer.
  std::vector<StepCache::Question> Ask(State state, std::size_t bytes_max = SIZE_MAX) {
    state_ = std::move(state);
    StateStore::Probe probe;
    (void)store_.FindShared(probe, state_, kNoParent, nullptr, true);
    plan_.row = probe.row;
    cache_.ForgetIfFull(bytes_max);
    cache_.Ask(plan_);
    return plan_.questions;
  }
  // Remembers what `read` reads of the state asked for last, and one step that gives slot 0 this code.
  void Remember(const StepCache::Question& question, std::uint32_t number, const Read& read) {
    eval::Reads* reads = Begin(question);
    read(*reads);
    reads->SetAll(0);
    for (std::uint32_t slot = 1; slot < state_.size(); ++slot) reads->SetUnchanged(slot);
    cache_.AddStep(resolve::DefinitionId{7}, state_, std::vector<std::uint32_t>(state_.size(), number));
    cache_.End();
  }
  void Remember(State state, std::uint32_t number, const Read& read) {
    const auto questions = Ask(std::move(state));
    ASSERT_EQ(questions.size(), 1U);
    Remember(questions[0], number, read);
  }
  // What is known of the group's one question; kNoNumber: nothing.
  std::uint32_t Find(State state) {
    return Ask(std::move(state)).empty() ? Written() : kNoNumber;
  }
  // By the only step that is known of the state asked for last.
  std::uint32_t Written() const { return plan_.writes.size() == 1 ? plan_.writes[0].code : kNoNumber; }
  eval::Reads* Begin(const StepCache::Question& question) { return cache_.Begin(plan_.row, question); }
  StepCache& cache() { return cache_; }

 private:
  StateStore store_;
  std::vector<eval::StepGroup> groups_;
  StepCache cache_{groups_, store_.coder(), 0};
  StepPlan plan_;
  State state_;
};

void ReadAll(eval::Reads& reads) { reads.AddWhole(0); }

TEST(StepCacheTest, KnowsWhatItWasToldByWhatWasRead) {
  Cached cached(2);
  const State state = {Pair(1, 2), Value::Int(5)};
  EXPECT_EQ(cached.Find(state), kNoNumber);
  cached.Remember(state, 40, [](eval::Reads& reads) { reads.AddAt(0, Value::Int(1)); });
  EXPECT_EQ(cached.Find({Pair(1, 9), Value::Int(6)}), 40U);
  EXPECT_EQ(cached.Find({Pair(9, 2), Value::Int(5)}), kNoNumber);
  EXPECT_EQ(cached.Find({Value::Int(1), Value::Int(5)}), kNoNumber);  // no function
  EXPECT_EQ(cached.Find(state), 40U);
}

TEST(StepCacheTest, AsksOnAsTheAnswersTell) {
  Cached cached(2);
  const auto read = [](bool is_first) {
    return [is_first](eval::Reads& reads) {
      reads.AddWhole(1);
      reads.AddAt(0, Value::Int(is_first ? 1 : 2));
    };
  };
  cached.Remember({Pair(1, 2), Value::Int(0)}, 10, read(true));
  cached.Remember({Pair(1, 2), Value::Int(1)}, 20, read(false));
  EXPECT_EQ(cached.Find({Pair(1, 8), Value::Int(0)}), 10U);
  EXPECT_EQ(cached.Find({Pair(8, 2), Value::Int(0)}), kNoNumber);
  EXPECT_EQ(cached.Find({Pair(8, 2), Value::Int(1)}), 20U);
}

TEST(StepCacheTest, TellsMembersFromOthers) {
  Cached cached(2);
  const Value pair = Pair(7, 7);
  const State with = {Value::SetFromSorted({pair}), Value::Int(0)};
  const State without = {Value::SetFromSorted({Pair(7, 8)}), Value::Int(0)};
  const auto read = [&](eval::Reads& reads) { reads.AddMember(0, pair); };
  cached.Remember(without, 2, read);
  EXPECT_EQ(cached.Find(with), kNoNumber);
  cached.Remember(with, 1, read);
  EXPECT_EQ(cached.Find(with), 1U);
  EXPECT_EQ(cached.Find(without), 2U);
  EXPECT_EQ(cached.Find({Value::SetFromSorted({Pair(7, 7), Pair(7, 9)}), Value::Int(3)}), 1U);
  EXPECT_EQ(cached.Find({Value::Int(3), Value::Int(0)}), kNoNumber);  // no set
}

TEST(StepCacheTest, AsksForEachElement) {
  Cached cached(1, 0);
  const auto nothing = [](eval::Reads&) {};
  const auto first = cached.Ask({SetOf({1, 2})});
  ASSERT_EQ(first.size(), 2U);
  cached.Remember(first[1], 22, nothing);
  const auto second = cached.Ask({SetOf({0, 2, 3})});
  ASSERT_EQ(second.size(), 2U);
  EXPECT_EQ(second[0].element->as_int(), 0);
  EXPECT_EQ(cached.Written(), 22U);
  EXPECT_EQ(second[1].element->as_int(), 3);
  EXPECT_EQ(second[1].step_count, 1U);
}

TEST(StepCacheTest, ForgetsWhenItIsFull) {
  Cached cached(1);
  for (std::uint32_t i = 0; i < 500; ++i) cached.Remember({Value::Int(i)}, i, ReadAll);
  EXPECT_TRUE(cached.Ask({Value::Int(7)}, 100'000).empty());
  EXPECT_EQ(cached.Ask({Value::Int(7)}, 1'000).size(), 1U);
}

TEST(StepCacheTest, ThatThereIsNoStepIsAnAnswer) {
  Cached cached(1);
  const auto questions = cached.Ask({Value::Int(1)});
  ASSERT_EQ(questions.size(), 1U);
  cached.Begin(questions[0])->AddWhole(0);
  cached.cache().End();
  EXPECT_TRUE(cached.Ask({Value::Int(1)}).empty());
  EXPECT_EQ(cached.Ask({Value::Int(2)}).size(), 1U);
}

TEST(StepCacheTest, AnAnswerThatWasNotEndedIsNone) {
  Cached cached(1);
  const auto questions = cached.Ask({Value::Int(1)});
  cached.Begin(questions[0])->SetAll(0);
  cached.cache().AddStep(resolve::DefinitionId{7}, {Value::Int(1)}, std::vector<std::uint32_t>{1});
  EXPECT_EQ(cached.Ask({Value::Int(1)}).size(), 1U);
}

TEST(StepCacheTest, WhatIsNotCachableIsNotWanted) {
  Cached cached(1, {}, false);
  const auto questions = cached.Ask({Value::Int(1)});
  ASSERT_EQ(questions.size(), 1U);
  EXPECT_FALSE(questions[0].is_wanted);
}

// Numbers whose low bits are alike, kinds that look alike, and collections without an object in common: as a whole and
// as parts.
TEST(StepCacheTest, NeverTakesOneQuestionForAnother) {
  const std::vector<Value> values = {Value::Int(1),
                                     Value::Int(1 + (std::int64_t{1} << 60)),
                                     Value::Int(1 + (std::int64_t{1} << 61)),
                                     Value::Int(-1),
                                     Value::Bool(true),
                                     Value::Bool(false),
                                     Value::Int(0),
                                     Value::SetFromSorted({}),
                                     Value::Sequence({})};
  Cached whole(1);
  Cached parts(1);
  const auto in_pair = [](const Value& value) { return State{Value::Sequence({value, Value::Int(3)})}; };
  const Read read_part = [](eval::Reads& reads) { reads.AddAt(0, Value::Int(1)); };
  for (std::uint32_t i = 0; i < values.size(); ++i) {
    whole.Remember({values[i]}, i, ReadAll);
    parts.Remember(in_pair(values[i]), i, read_part);
  }
  for (std::uint32_t i = 0; i < values.size(); ++i) {
    EXPECT_EQ(whole.Find({values[i]}), i) << i;
    EXPECT_EQ(parts.Find(in_pair(values[i])), i) << i;
  }
  EXPECT_EQ(parts.Find(in_pair(Value::SetFromSorted({}))), 7U);
}

// More than it has room for: what is forgotten is not known, and never wrong.
TEST(StepCacheTest, ForgetsRatherThanGrow) {
  Cached cached(1);
  std::mt19937 engine(11);
  std::size_t known_count = 0;
  for (int i = 0; i < 600'000; ++i) {
    const auto number = static_cast<std::uint32_t>(engine() % (i % 2 == 0 ? 1'000 : 400'000));
    const auto questions = cached.Ask({Value::Int(number)}, 1'000'000);
    if (questions.empty()) {
      ++known_count;
      ASSERT_EQ(cached.Written(), number);
    } else if (questions[0].is_wanted) {
      cached.Remember(questions[0], number, ReadAll);
    }
  }
  EXPECT_GT(known_count, 100'000U);
}

// What one state's set can take, a variable that is no set cannot: the error is met although the steps are known.
TEST(StepCacheTest, AChangeThatDoesNotFitIsEvaluated) {
  const auto folder = std::filesystem::temp_directory_path() / ("kelpie-step-shapes-" + std::to_string(::getpid()));
  std::filesystem::create_directories(folder);
  const std::pair<const char*, const char*> broken[] = {
      {"v' = 5", "v' = v \\union {2}"}, {"v' = {\"a\"}", "v' = v \\union {2}"}, {"v' = 5", "v' = v \\ {2}"}};
  for (const auto& [breaks, changes] : broken) {
    std::ofstream(folder / "S.tla")
        << "---- MODULE S ----\nEXTENDS Integers\nVARIABLES v, n\nInit == v = {1} /\\ n = 0\n"
        << "Adds == n < 3 /\\ n' = n + 1 /\\ " << changes << "\n"
        << "Breaks == n = 2 /\\ " << breaks << " /\\ n' = 0\nNext == Adds \\/ Breaks\n====\n";
    std::ofstream(folder / "S.cfg") << "INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n";
    eval::Evaluator evaluator(LoadProgram(folder / "S.cfg"), {}, {});
    const ExploreResult result = Explore(evaluator, {});
    EXPECT_EQ(result.outcome, Outcome::kEvaluation) << changes;
  }
  std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace kelpie::explore::step_cache_test
