// The cache of steps gives the answers it was given, and no others.
#include "checker/explore/cache/step_cache.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <functional>
#include <random>

#include "checker/explore/explorer.h"
#include "checker/explore/store/value_table.h"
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
      : groups_{{.is_cachable = is_cachable, .elements_of = elements_of}}, cache_(groups_, slot_count) {}

  std::span<StepCache::Question> Ask(State state) {
    state_ = std::move(state);
    row_.clear();
    for (Value& value : state_) {
      row_.push_back(values_.Intern(value));
      value = values_.value(row_.back());
    }
    cache_.ForgetWhatIsFull();
    cache_.Ask(state_, row_, questions_);
    return {questions_.begin(), questions_.size()};
  }
  // Remembers what `read` reads of the state asked for last, and one step that gives slot 0 the value of this number.
  void Remember(const StepCache::Question& question, std::uint32_t number, const Read& read) {
    eval::Reads* reads = cache_.Begin(question);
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
    const auto questions = Ask(std::move(state));
    return questions.size() == 1 ? NumberIn(questions[0].answer) : kNoNumber;
  }
  static std::uint32_t NumberIn(StepAnswer* answer) {
    return answer != nullptr && answer->changes().size() == 1 ? answer->changes()[0].number : kNoNumber;
  }
  StepCache& cache() { return cache_; }

 private:
  ValueTable values_;
  std::vector<eval::StepGroup> groups_;
  StepCache cache_;
  ReusedList<StepCache::Question> questions_;
  State state_;
  std::vector<std::uint32_t> row_;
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
  ASSERT_EQ(second.size(), 3U);
  EXPECT_EQ(Cached::NumberIn(second[0].answer), kNoNumber);
  EXPECT_EQ(Cached::NumberIn(second[1].answer), 22U);
  EXPECT_EQ(Cached::NumberIn(second[2].answer), kNoNumber);
}

// Answers of one state are used one after the other, while others are remembered.
TEST(StepCacheTest, AnswersStayUntilTheNextStateBegins) {
  constexpr std::uint32_t kCount = 600'000;
  Cached cached(1, 0);
  cached.Remember(cached.Ask({SetOf({0})})[0], 77, ReadAll);
  const auto before = cached.Ask({SetOf({0})});
  StepAnswer* answer = before[0].answer;
  StepCache::Question question = before[0];
  const Read read = [](eval::Reads&) {};
  for (std::uint32_t i = 1; i < kCount; ++i) {
    question.way.element = i;
    cached.Remember(question, 1, read);
  }
  EXPECT_EQ(Cached::NumberIn(answer), 77U);
  EXPECT_EQ(cached.Find({SetOf({0})}), kNoNumber);  // there was no room for so many
}

TEST(StepCacheTest, ThatThereIsNoStepIsAnAnswer) {
  Cached cached(1);
  const auto questions = cached.Ask({Value::Int(1)});
  ASSERT_EQ(questions.size(), 1U);
  cached.cache().Begin(questions[0])->AddWhole(0);
  cached.cache().End();
  EXPECT_TRUE(cached.Ask({Value::Int(1)}).empty());
  EXPECT_EQ(cached.Ask({Value::Int(2)}).size(), 1U);
}

TEST(StepCacheTest, AnAnswerThatWasNotEndedIsNone) {
  Cached cached(1);
  const auto questions = cached.Ask({Value::Int(1)});
  cached.cache().Begin(questions[0])->SetAll(0);
  cached.cache().AddStep(resolve::DefinitionId{7}, {Value::Int(1)}, std::vector<std::uint32_t>{1});
  EXPECT_EQ(cached.Ask({Value::Int(1)})[0].answer, nullptr);
}

TEST(StepCacheTest, ValuesWithoutANumberStandInIt) {
  Cached cached(1);
  cached.Remember({Value::Int(42)}, kNoNumber, ReadAll);
  StepAnswer* answer = cached.Ask({Value::Int(42)})[0].answer;
  ASSERT_NE(answer, nullptr);
  EXPECT_EQ(answer->PartsOf(answer->changes()[0]).front().value.as_int(), 42);
}

TEST(StepCacheTest, WhatIsNotCachableIsNotWanted) {
  Cached cached(1, {}, false);
  const auto questions = cached.Ask({Value::Int(1)});
  ASSERT_EQ(questions.size(), 1U);
  EXPECT_EQ(questions[0].answer, nullptr);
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
    const auto questions = cached.Ask({Value::Int(number)});
    ASSERT_EQ(questions.size(), 1U);
    if (questions[0].answer != nullptr) {
      ++known_count;
      ASSERT_EQ(Cached::NumberIn(questions[0].answer), number);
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
