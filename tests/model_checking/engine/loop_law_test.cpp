// The law of loops that follow a change: on drawn formulas and steps they give the values, the errors and the choices
// of the evaluator without caches. The one exception is an error beside a witness that stands (cache/witness_table.h):
// the \A then gives what its other elements give.
#include <gtest/gtest.h>

#include <cstdint>
#include <iostream>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/eval/work_meter.h"
#include "checker/value/value_order.h"
#include "drawn_loops.h"
#include "load_program.h"
#include "random_models.h"
#include "tests/support/seeds.h"

namespace kelpie::eval::loop_law_test {
namespace {

using Overlooked = EvalOptions::Overlooked;

struct Scale {
  std::size_t size;             // of the first collections
  std::size_t cached_loop_min;  // as in EvalOptions
  int formula_count;
  int step_count;
  int lookup_count;
  int dependency_count;
  int bag_count;  // only a large bag is changed key by key
  int guarded_count = 0;
  int witnessed_count = 0;
};
constexpr Scale kSmall = {6, 1, 24, 80, 3, 6, 0};
constexpr Scale kLarge = {290, 32, 5, 36, 1, 1, 3};  // for trees, slices and changed sets
constexpr Scale kGuarded = {8, 1, 0, 80, 0, 0, 0, 16, 10};

// Without caches, a set that is built in nested loops takes cubic time. A run gets no further step after so much work
// of that evaluator. The work of the evaluator with caches never ends a run.
constexpr std::uint64_t kPlainNsMax = 30'000 * WorkMeter::kMillisecondNs;

struct Outcome {
  std::string difference;  // empty: there is none
  std::uint64_t asked_with_caches = 0;
  std::uint64_t asked_without = 0;
  int value_count = 0;
  int error_count = 0;
  int hidden_error_count = 0;
  int step_count = 0;
};

std::string TextOf(const Result<Value>& value) { return value.ok() ? ToString(value.value()) : value.error().message; }

std::string SuccessorsText(Evaluator& evaluator, const State& state) {
  std::string text;
  const Status status = evaluator.Successors(state, {}, [&](const Successor& step) {
    text += ToString(step.state.back()) + " ";
    return true;
  });
  return status ? text + status->message : text;
}

bool MayKeepWitnesses(const std::string& formula) {
  return (formula.starts_with("\\A") || formula.starts_with("(\\A")) && formula.find("\\E") != std::string::npos;
}

// The last formula is the action.
std::shared_ptr<const program::Program> LoadFormulas(const test::TempDir& folder, std::string text,
                                                     const std::vector<std::string>& formulas) {
  for (std::size_t i = 0; i + 1 < formulas.size(); ++i) text += "E" + std::to_string(i) + " == " + formulas[i] + "\n";
  return explore::LoadProgram(
      test::WriteModel(folder, text + "Next == " + formulas.back() + "\n====\n", "INIT Init NEXT Next\n"));
}

// Without caches, each element of a loop would compute the definition Ids again, which takes minutes in nested loops.
// Ids has a value in every state, so a formula means the same if it binds that value first.
std::shared_ptr<const program::Program> LoadWithBoundIds(const test::TempDir& folder,
                                                         std::vector<std::string> formulas) {
  std::string head = test::DrawnFormulas::kHead;
  head.insert(head.find("Ids =="), "All");
  for (std::string& formula : formulas) {
    if (formula.find("Ids") == std::string::npos) continue;
    if (&formula == &formulas.back()) {
      formula.insert(0, R"(\E Ids \in {AllIds} : )");
    } else if (formula.find("CHOOSE") != std::string::npos) {  // its error would list a bound Ids
      for (std::size_t at = formula.rfind("Ids"); at != std::string::npos; at = formula.rfind("Ids", at))
        formula.insert(at, "All");
    } else {
      formula.insert(0, R"(CHOOSE only \in {()").append(R"() : Ids \in {AllIds}} : TRUE)");
    }
  }
  return LoadFormulas(folder, head, formulas);
}

ExprId BodyOfFormula(const program::Program& loaded, std::size_t index) {
  return loaded.Body(loaded.spec->FindDefinition("E" + std::to_string(index)).value_or(DefinitionId()));
}

// The values and errors that the body has for the single elements, without caches. Empty if the set has no value.
std::set<std::string> ResultsOfElements(const test::Universal& formula, State state) {
  const std::string elements = "SetToSeq({" + formula.name + " : " + formula.binder + "})";
  const std::string of_one = "\\A " + formula.name + " \\in {" + elements + "[position]} : " + formula.body;
  const test::TempDir folder;
  const auto loaded = LoadFormulas(folder, std::string(test::DrawnFormulas::kHead) + "VARIABLE position\n",
                                   {"Len(" + elements + ")", of_one, "FALSE"});
  Evaluator plain(loaded, {}, {.use_caches = false});
  state.push_back(Value::Int(0));
  const Result<Value> count = plain.Evaluate(BodyOfFormula(*loaded, 0), &state, nullptr);
  std::set<std::string> results;
  for (std::int64_t position = 1; count.ok() && position <= count.value().as_int(); ++position) {
    state.back() = Value::Int(position);
    results.insert(TextOf(plain.Evaluate(BodyOfFormula(*loaded, 1), &state, nullptr)));
  }
  return results;
}

class Comparison {
 public:
  Comparison(std::uint64_t seed, const Scale& scale, Overlooked overlooked) : choices_(seed), scale_(scale) {
    test::DrawnFormulas drawn(choices_, scale.size);
    test::Choices other_choices(~seed);
    test::DrawnFormulas others(other_choices, scale.size);
    constexpr int kDifferenceCount = 6;
    for (int i = 0; i < scale.formula_count + kDifferenceCount; ++i)
      formulas_.push_back(i < scale.formula_count ? drawn.Formula() : others.Difference());
    for (int i = 0; i < scale.lookup_count; ++i) formulas_.push_back(others.Lookup());
    for (int i = 0; i < scale.dependency_count; ++i) formulas_.push_back(others.Dependencies());
    for (int i = 0; i < scale.bag_count; ++i) formulas_.push_back(others.BagSum());
    for (int i = 0; i < scale.guarded_count; ++i) formulas_.push_back(others.Guarded());
    for (int i = 0; i < scale.witnessed_count; ++i) {
      const test::Universal& formula = witnessed_[formulas_.size()] = others.Witnessed();
      formulas_.push_back("\\A " + formula.binder + " : " + formula.body);
    }
    formulas_.push_back(scale.guarded_count > 0 ? drawn.ActionWithBranches() : drawn.Action());
    program_ = LoadFormulas(folder_, test::DrawnFormulas::kHead, formulas_);
    plain_program_ = LoadWithBoundIds(plain_folder_, formulas_);
    options_ = {.cached_loop_min = scale.cached_loop_min, .overlooked = overlooked};
    // Every fourth run has the options of an exploration.
    if (seed % 4 != 0) options_ = AlongBehaviors(options_);
  }

  Outcome Run() {
    if (program_ == nullptr || plain_program_ == nullptr) return {"the formulas cannot be loaded"};
    Evaluator cached(program_, {}, options_);
    Evaluator plain(plain_program_, {}, {.use_caches = false});
    test::DrawnSteps steps(choices_, scale_.size);
    std::vector<State> valid(formulas_.size());  // the last state that satisfied each formula
    for (int step = 0; step < scale_.step_count && outcome_.difference.empty() && plain_ns_ < kPlainNsMax; ++step) {
      ++outcome_.step_count;
      const State state = steps.Next();
      State copy;
      for (const Value& value : state) copy.push_back(value.Copied());
      for (std::size_t i = 0; i + 1 < formulas_.size(); ++i) {
        const ExprId body = BodyOfFormula(*program_, i);
        const std::uint64_t begin_ns = WorkMeter::ns();
        const Result<Value> expected = plain.Evaluate(BodyOfFormula(*plain_program_, i), &copy, nullptr);
        plain_ns_ += WorkMeter::ns() - begin_ns;
        ++(expected.ok() ? outcome_.value_count : outcome_.error_count);
        const std::string found = TextOf(cached.Evaluate(body, &state, nullptr));
        if (!expected.ok() && IsHiddenByWitness(i, copy, found, TextOf(expected))) {
          ++outcome_.hidden_error_count;
          continue;
        }
        Compare(i, step, found, TextOf(expected));
        const bool holds = expected.ok() && Same(expected.value(), Value::Bool(true));
        // The check by what changed may meet another one of several faults first.
        if (!valid[i].empty()) {
          const auto first_false = cached.FirstFalse({&body, 1}, state, &valid[i]);
          Compare(i, step, first_false.ok() && !first_false.value() ? "holds" : "fails", holds ? "holds" : "fails");
        }
        if (holds) valid[i] = state;
      }
      const std::uint64_t begin_ns = WorkMeter::ns();
      const std::string successors = SuccessorsText(plain, copy);
      plain_ns_ += WorkMeter::ns() - begin_ns;
      Compare(formulas_.size() - 1, step, SuccessorsText(cached, state), successors);
    }
    outcome_.asked_with_caches = cached.asked_count();
    outcome_.asked_without = plain.asked_count();
    return outcome_;
  }

 private:
  [[nodiscard]] bool IsHiddenByWitness(std::size_t formula, const State& state, const std::string& found,
                                       const std::string& error) const {
    if (found == error || !options_.follows_changes() || !MayKeepWitnesses(formulas_[formula])) return false;
    // An evaluator that has seen no earlier state has no witnesses, so it must meet the error.
    Evaluator fresh(program_, {}, options_);
    if (TextOf(fresh.Evaluate(BodyOfFormula(*program_, formula), &state, nullptr)) != error) return false;
    const auto parts = witnessed_.find(formula);
    if (parts == witnessed_.end()) return found == "TRUE";
    const std::set<std::string> results = ResultsOfElements(parts->second, state);
    return found == "TRUE" ? !results.empty() && !results.contains("FALSE") : results.contains(found);
  }

  void Compare(std::size_t formula, int step, const std::string& found, const std::string& expected) {
    constexpr std::size_t kShownMax = 300;
    if (found == expected || !outcome_.difference.empty()) return;
    outcome_.difference = formulas_[formula] + "\nat step " + std::to_string(step) + " gives " +
                          found.substr(0, kShownMax) + "\nand without caches " + expected.substr(0, kShownMax);
  }

  test::Choices choices_;
  Scale scale_;
  test::TempDir folder_;
  test::TempDir plain_folder_;
  std::vector<std::string> formulas_;                 // the last one is the action
  std::map<std::size_t, test::Universal> witnessed_;  // by position in formulas_
  std::shared_ptr<const program::Program> program_;
  std::shared_ptr<const program::Program> plain_program_;
  EvalOptions options_;
  Outcome outcome_;
  std::uint64_t plain_ns_ = 0;
};

void ExpectLaw(const Scale& scale, std::uint64_t seed_count) {
  test::Seeds seeds(1, seed_count);
  Outcome sum;
  for (const std::uint64_t seed : seeds) {
    const Outcome outcome = Comparison(seed, scale, Overlooked::kNothing).Run();
    EXPECT_EQ(outcome.difference, "");
    if (outcome.step_count < scale.step_count) {
      std::cout << "  seed " << seed << " has only " << outcome.step_count << " of " << scale.step_count << " steps\n";
      EXPECT_FALSE(seeds.are_fixed());
    }
    sum.asked_with_caches += outcome.asked_with_caches;
    sum.asked_without += outcome.asked_without;
    sum.value_count += outcome.value_count;
    sum.error_count += outcome.error_count;
    sum.hidden_error_count += outcome.hidden_error_count;
  }
  if (!seeds.are_fixed()) return;
  EXPECT_GT(sum.error_count, sum.value_count / 50);
  EXPECT_LT(sum.error_count, sum.value_count);
  EXPECT_LE(sum.hidden_error_count, scale.witnessed_count > 0 ? sum.error_count / 50 : 0);
  EXPECT_LT(sum.asked_with_caches, sum.asked_without);
}

TEST(LoopLaws, CachesChangeNothingOnSmallCollections) { ExpectLaw(kSmall, 120); }

TEST(LoopLaws, CachesChangeNothingOnLargeCollections) { ExpectLaw(kLarge, 12); }

TEST(LoopLaws, TheNormalFormChangesNothing) { ExpectLaw(kGuarded, 60); }

// In this run a set gains a new least record, and is then asked for a record with a field of another type.
TEST(LoopLawsOfSamples, AChangedSetRefusesWhatItsCopyRefuses) {
  const Outcome outcome = Comparison(202'612'310'000'025, kLarge, Overlooked::kNothing).Run();
  EXPECT_EQ(outcome.difference, "");
  EXPECT_EQ(outcome.step_count, kLarge.step_count);
}

// In this run a witness of an inner \A hides the error of one element, and a later element has an error of its own.
TEST(LoopLawsOfSamples, AnErrorBehindAHiddenOneIsReported) {
  const Outcome outcome = Comparison(202'701'050'000'959, kGuarded, Overlooked::kNothing).Run();
  EXPECT_EQ(outcome.difference, "");
  EXPECT_GT(outcome.hidden_error_count, 0);
  EXPECT_EQ(outcome.step_count, kGuarded.step_count);
}

TEST(LoopLawsOfFaults, AnUnsoundLoopBreaksTheLaw) {
  constexpr std::uint64_t kSeedsMax = 400;
  for (const Overlooked overlooked : {Overlooked::kLostMembers, Overlooked::kShift, Overlooked::kKeyErrors}) {
    const Scale& scale = overlooked == Overlooked::kShift ? kLarge : kSmall;
    std::uint64_t seed = 1;
    while (seed <= kSeedsMax && Comparison(seed, scale, overlooked).Run().difference.empty()) ++seed;
    EXPECT_LE(seed, kSeedsMax) << "fault " << static_cast<int>(overlooked);
  }
}

}  // namespace
}  // namespace kelpie::eval::loop_law_test
