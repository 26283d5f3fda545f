// Whole models at random: what `explore` counts and finds violated is what a plain search with the naive evaluator
// does. The explorer remembers steps and truths by what they read, in several trees; here they meet models that nobody
// thought of.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <unordered_map>
#include <utility>

#include "checker/explore/explorer.h"
#include "load_program.h"
#include "tests/model_checking/engine/random_models.h"
#include "tests/model_checking/naive/evaluator.h"
#include "tests/support/seeds.h"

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

// Breadth first over texts of states. Each state and each step is evaluated once, and only in a model that is small enough.
class PlainSearch {
 public:
  PlainSearch(std::shared_ptr<const program::Program> program, const RandomModel& model)
      : program_(std::move(program)), evaluator_(program_, {}, {}), model_(model), constraint_(Body("Constraint")) {
    if (model.has_view) view_ = Body("View");
  }

  // Nothing: there are more states than that.
  std::optional<Counts> Run(std::size_t states_max) {
    EXPECT_FALSE(
        evaluator_.InitialStates([&](const State& state) { return Meet(state, 1), true; }, {.count_ways = true}));
    for (std::size_t i = 0; i < queue_.size(); ++i) {
      if (queue_.size() > states_max) return std::nullopt;
      const Met* from = queue_[i];
      const auto status = evaluator_.Successors(from->state, {.count_ways = true}, [&](const naive::Successor& next) {
        const Met* to = Meet(next.state, from->level + 1);
        if (model_.property_count > 0) ++step_counts_[{from, to}];
        return true;
      });
      EXPECT_FALSE(status) << status->message;
      if (status) return std::nullopt;
    }
    counts_.distinct = queue_.size();
    CountViolations();
    return counts_;
  }

 private:
  struct Met {
    State state;
    std::uint64_t level = 0;
    bool is_in_model = false;
    std::uint64_t checked_count = 0;  // how often an exploration checks its invariants
  };

  resolve::ExprId Body(const std::string& name) const {
    return program_->spec->definition(*program_->spec->FindDefinition(name)).body;
  }

  static std::string TextOf(std::span<const Value> state) {
    std::string text;
    for (const Value& value : state) text += ToString(value) + "; ";
    return text;
  }

  bool HasNewView(const State& state, const std::string& text) {
    if (!view_) return true;
    if (!program_->model->symmetry) return views_.insert(ToString(evaluator_.Evaluate(*view_, &state).value())).second;
    // The view is the set of the state's images, so it is also the view of each of them.
    if (views_.contains(text)) return false;
    const Value images = evaluator_.Evaluate(*view_, &state).value();
    for (const Value& image : images.items()) views_.insert(TextOf(image.items()));
    EXPECT_TRUE(views_.contains(text));
    return true;
  }

  const Met* Meet(const State& state, std::uint64_t level) {
    ++counts_.generated;
    const auto [place, is_new] = met_.try_emplace(TextOf(state));
    Met& met = place->second;
    if (is_new) met = {state, level, evaluator_.Holds(constraint_, &state).value()};
    if (!met.is_in_model) {
      ++met.checked_count;
    } else if (is_new && HasNewView(state, place->first)) {
      met.checked_count = 1;
      queue_.push_back(&met);
      counts_.depth = std::max(counts_.depth, level);
    }
    return &met;
  }

  // A state or step counts for the first formula that it breaks.
  void CountViolations() {
    for (std::size_t i = 1; i <= model_.invariant_count; ++i) {
      const std::string name = "Inv" + std::to_string(i);
      const resolve::ExprId invariant = Body(name);
      for (auto& [text, met] : met_) {
        if (met.checked_count > 0 && !evaluator_.Holds(invariant, &met.state).value())
          counts_.violations[name] += std::exchange(met.checked_count, 0);
      }
    }
    const resolve::ExprId vars = Body("vars");
    for (std::size_t i = 1; i <= model_.property_count; ++i) {
      const resolve::ExprId action = Body("Step" + std::to_string(i));
      for (auto& [step, count] : step_counts_) {
        if (count > 0 && !evaluator_.SquareHolds(action, vars, step.first->state, step.second->state).value())
          counts_.violations["Prop" + std::to_string(i)] += std::exchange(count, 0);
      }
    }
  }

  std::shared_ptr<const program::Program> program_;
  naive::Evaluator evaluator_;
  const RandomModel& model_;
  resolve::ExprId constraint_;
  std::optional<resolve::ExprId> view_;
  std::unordered_map<std::string, Met> met_;  // by text
  std::set<std::string> views_;
  std::vector<const Met*> queue_;
  std::map<std::pair<const Met*, const Met*>, std::uint64_t> step_counts_;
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
  Seeds seeds(1, usual_count);
  std::size_t compared = 0;
  std::size_t violated = 0;
  std::uint64_t distinct = 0;
  for (const std::uint64_t seed : seeds) {
    const RandomModel model = make(seed);
    const auto program = explore::LoadProgram(WriteModel(folder, model.module, model.config));
    ASSERT_NE(program, nullptr) << model.module;
    const auto plain = PlainSearch(program, model).Run(1500);
    if (!plain) continue;
    EXPECT_EQ(Explored(program, 1), *plain) << model.module;
    EXPECT_EQ(Explored(program, 2), *plain) << "two workers, " << model.module;
    ++compared;
    violated += plain->violations.empty() ? 0 : 1;
    distinct += plain->distinct;
  }
  std::cout << "  " << compared << " of " << seeds.count() << " models compared, " << violated << " with violations, "
            << distinct << " states\n";
  if (seeds.are_fixed()) {
    EXPECT_GT(compared, seeds.count() / 2);
    EXPECT_GT(violated, seeds.count() / 10);
  }
}

TEST(RandomModels, AreExploredAsAPlainSearchDoes) { CompareModels(MakeRandomModel, 150); }

TEST(RandomModels, AreAsManyStatesAsThereAreUpToSymmetry) { CompareModels(MakeSymmetricModel, 80); }

}  // namespace
}  // namespace kelpie::test::random_models_test
