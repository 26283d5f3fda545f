// Whole models at random: what `explore` counts and finds violated is what a plain search with the naive evaluator
// does. The explorer remembers steps and truths by what they read, in several trees; here they meet models that nobody
// thought of.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "checker/explore/explorer.h"
#include "load_program.h"
#include "tests/checker/random_models.h"
#include "tests/naive/evaluator.h"

namespace kelpie::test::random_models_test {
namespace {

using eval::State;
using eval::Value;

struct Counts {
  std::uint64_t generated = 0;
  std::uint64_t distinct = 0;
  std::uint64_t depth = 0;
  std::map<std::string, std::uint64_t> violations;
  friend bool operator==(const Counts&, const Counts&) = default;
};

std::ostream& operator<<(std::ostream& out, const Counts& counts) {
  out << counts.generated << " generated, " << counts.distinct << " distinct, depth " << counts.depth;
  for (const auto& [name, count] : counts.violations) out << ", " << name << " " << count << " times";
  return out;
}

// Breadth first over texts of states: no numbers, hashes or memories.
class PlainSearch {
 public:
  PlainSearch(std::shared_ptr<const program::Program> program, const RandomModel& model)
      : program_(std::move(program)), evaluator_(program_, {}, {}) {
    constraint_ = Body("Constraint");
    if (model.has_view) view_ = Body("View");
    for (std::size_t i = 1; i <= model.invariant_count; ++i) invariants_.push_back("Inv" + std::to_string(i));
    for (std::size_t i = 1; i <= model.property_count; ++i) properties_.push_back(std::to_string(i));
  }

  // Nothing: there are more states than that.
  std::optional<Counts> Run(std::size_t states_max) {
    EXPECT_FALSE(evaluator_.InitialStates(
        [&](const State& state) {
          Meet(state, 1);
          return true;
        },
        {.count_ways = true}));
    for (std::size_t i = 0; i < states_.size(); ++i) {
      if (states_.size() > states_max) return std::nullopt;
      const State state = states_[i];
      const auto status = evaluator_.Successors(state, {.count_ways = true}, [&](const naive::Successor& next) {
        Meet(next.state, levels_[i] + 1);
        for (const std::string& number : properties_) {
          if (evaluator_.SquareHolds(Body("Step" + number), Body("vars"), state, next.state).value()) continue;
          ++counts_.violations["Prop" + number];
          break;
        }
        return true;
      });
      EXPECT_FALSE(status) << status->message;
      if (status) return std::nullopt;
    }
    counts_.distinct = states_.size();
    return counts_;
  }

 private:
  resolve::ExprId Body(const std::string& name) const {
    return program_->spec->definition(*program_->spec->FindDefinition(name)).body;
  }

  void Meet(const State& state, std::uint64_t level) {
    ++counts_.generated;
    const bool is_in_model = evaluator_.Holds(constraint_, &state).value();
    if (is_in_model) {
      std::string text = view_ ? ToString(evaluator_.Evaluate(*view_, &state).value()) : "";
      for (const Value& value : state) text += view_ ? "" : ToString(value) + "; ";
      if (!known_.insert(text).second) return;
      states_.push_back(state);
      levels_.push_back(level);
      counts_.depth = std::max(counts_.depth, level);
    }
    for (const std::string& name : invariants_) {
      if (evaluator_.Holds(Body(name), &state).value()) continue;
      ++counts_.violations[name];
      break;
    }
  }

  std::shared_ptr<const program::Program> program_;
  naive::Evaluator evaluator_;
  resolve::ExprId constraint_;
  std::optional<resolve::ExprId> view_;
  std::vector<std::string> invariants_;
  std::vector<std::string> properties_;
  std::set<std::string> known_;
  std::vector<State> states_;
  std::vector<std::uint64_t> levels_;
  Counts counts_;
};

Counts Explored(const std::shared_ptr<const program::Program>& program, std::size_t worker_count) {
  eval::Evaluator evaluator(program, {}, {});
  explore::ExploreOptions options;
  options.continues = true;
  options.check_deadlock = false;
  options.worker_count = worker_count;
  const explore::ExploreResult result = explore::Explore(evaluator, options);
  Counts counts{result.generated_count, result.distinct_count, result.depth, {}};
  for (const explore::Violation& violation : result.violations) counts.violations[violation.violated] = violation.count;
  if (result.error) counts.violations[result.error->message] = 1;
  return counts;
}

void CompareModels(RandomModel make(std::uint64_t seed), std::uint64_t usual_count) {
  const test::TempDir folder;
  const Seeds seeds = SeedsToTry(usual_count);
  std::size_t compared = 0;
  std::size_t violated = 0;
  std::uint64_t distinct = 0;
  for (std::uint64_t seed = seeds.first; seed < seeds.end() && !::testing::Test::HasFailure(); ++seed) {
    const RandomModel model = make(seed);
    const auto program = explore::LoadProgram(WriteModel(folder, model.module, model.config));
    ASSERT_NE(program, nullptr) << Replay(seed, model);
    const auto plain = PlainSearch(program, model).Run(1500);
    if (!plain) continue;
    EXPECT_EQ(Explored(program, 1), *plain) << Replay(seed, model);
    EXPECT_EQ(Explored(program, 2), *plain) << "two workers, " << Replay(seed, model);
    ++compared;
    violated += plain->violations.empty() ? 0 : 1;
    distinct += plain->distinct;
  }
  std::cout << "  " << compared << " of " << seeds.count << " models compared, " << violated << " with violations, "
            << distinct << " states\n";
  if (seeds.count >= 50) {
    EXPECT_GT(compared, seeds.count / 2);
    EXPECT_GT(violated, seeds.count / 10);
  }
}

TEST(RandomModels, AreExploredAsAPlainSearchDoes) { CompareModels(MakeRandomModel, 150); }

TEST(RandomModels, AreAsManyStatesAsThereAreUpToSymmetry) { CompareModels(MakeSymmetricModel, 80); }

}  // namespace
}  // namespace kelpie::test::random_models_test
