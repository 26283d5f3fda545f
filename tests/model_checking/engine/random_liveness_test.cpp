// Liveness of whole models at random: what `explore` says of fairness and a temporal property is what a plain search
// for a fair way that breaks it says. No tableau, and the graph is the naive evaluator's. Formulas of every form, on
// graphs of three states, are those of tests/model_checking/liveness_random_test.cpp; here are actions, and where they are
// enabled.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "checker/explore/explorer.h"
#include "load_program.h"
#include "tests/model_checking/engine/random_models.h"
#include "tests/model_checking/naive/evaluator.h"
#include "tests/support/seeds.h"

namespace kelpie::test::random_liveness_test {
namespace {

using eval::State;
using Nodes = std::set<std::size_t>;

// All states and steps of a model, each step with the action that takes it.
class Graph {
 public:
  Graph(const std::shared_ptr<const program::Program>& program, std::size_t states_max)
      : program_(program), evaluator_(program, {}, {}) {
    (void)evaluator_.InitialStates([&](const State& state) { return initial_.insert(NumberOf(state)), true; });
    for (std::size_t i = 0; i < states_.size() && states_.size() <= states_max; ++i) {
      const State state = states_[i];
      (void)evaluator_.Successors(state, {.count_ways = true}, [&](const naive::Successor& next) {
        const std::size_t to = NumberOf(next.state);
        // A stuttering step is no step of an action; everybody may take one anyway.
        if (to != i) steps_[i].emplace(to, program_->spec->definition(next.action.definition).name);
        if (to != i) steps_back_[to].emplace(i, "");
        return true;
      });
    }
    is_whole_ = states_.size() <= states_max;
  }

  [[nodiscard]] bool is_whole() const { return is_whole_; }
  [[nodiscard]] const Nodes& initial() const { return initial_; }
  [[nodiscard]] Nodes all() const {
    Nodes nodes;
    for (std::size_t i = 0; i < states_.size(); ++i) nodes.insert(nodes.end(), i);
    return nodes;
  }
  [[nodiscard]] const std::set<std::pair<std::size_t, std::string>>& steps(std::size_t from) { return steps_[from]; }

  Nodes Where(const std::string& predicate, bool is_true) {
    const auto body = program_->spec->definition(*program_->spec->FindDefinition(predicate)).body;
    Nodes found;
    for (std::size_t i = 0; i < states_.size(); ++i) {
      if (evaluator_.Holds(body, &states_[i]).value() == is_true) found.insert(i);
    }
    return found;
  }

  // Where one gets from there without leaving `within`; or, backwards, from where one gets there.
  Nodes Reach(const Nodes& from, const Nodes& within, bool is_backwards = false) {
    Nodes reached;
    std::vector<std::size_t> open;
    const auto add = [&](std::size_t node) {
      if (within.contains(node) && reached.insert(node).second) open.push_back(node);
    };
    for (const std::size_t node : from) add(node);
    while (!open.empty()) {
      const std::size_t node = open.back();
      open.pop_back();
      for (const auto& [to, action] : (is_backwards ? steps_back_ : steps_)[node]) add(to);
    }
    return reached;
  }

 private:
  std::size_t NumberOf(const State& state) {
    std::string text;
    for (const eval::Value& value : state) text += ToString(value) + "; ";
    const auto [known, is_new] = numbers_.emplace(text, states_.size());
    if (is_new) states_.push_back(state);
    return known->second;
  }

  std::shared_ptr<const program::Program> program_;
  naive::Evaluator evaluator_;
  std::map<std::string, std::size_t> numbers_;
  std::vector<State> states_;
  std::map<std::size_t, std::set<std::pair<std::size_t, std::string>>> steps_;
  decltype(steps_) steps_back_;
  Nodes initial_;
  bool is_whole_ = false;
};

// Can one stay in `within` for ever, fair to all, and be in `often` again and again?
bool HasFairWay(Graph& graph, const RandomModel& model, Nodes within, const Nodes& often) {
  while (!within.empty()) {
    // Those who reach each other; `first` at least reaches itself, by stuttering.
    const std::size_t first = *within.begin();
    const Nodes component = graph.Reach({first}, graph.Reach({first}, within), true);
    const auto takes = [&](std::size_t node, const std::string& action, const Nodes* into) {
      const auto& steps = graph.steps(node);
      return std::any_of(steps.begin(), steps.end(), [&](const auto& step) {
        return step.second == action && (into == nullptr || into->contains(step.first));
      });
    };
    const auto is_taken = [&](const std::string& action) {
      return std::any_of(component.begin(), component.end(),
                         [&](std::size_t node) { return takes(node, action, &component); });
    };
    const bool is_weakly_fair = std::all_of(model.weak.begin(), model.weak.end(), [&](const std::string& action) {
      return is_taken(action) || std::any_of(component.begin(), component.end(),
                                             [&](std::size_t node) { return !takes(node, action, nullptr); });
    });
    const bool is_there =
        std::any_of(component.begin(), component.end(), [&](std::size_t node) { return often.contains(node); });
    if (is_weakly_fair && is_there) {
      // Who is strongly fair to an action that is not taken here keeps away from where it could be.
      Nodes calm = component;
      for (const std::string& action : model.strong) {
        if (!is_taken(action)) std::erase_if(calm, [&](std::size_t node) { return takes(node, action, nullptr); });
      }
      if (calm == component || HasFairWay(graph, model, calm, often)) return true;
    }
    for (const std::size_t node : component) within.erase(node);
  }
  return false;
}

bool IsBroken(Graph& graph, const RandomModel& model) {
  const Nodes all = graph.all();
  const Nodes without = graph.Where(model.live == Liveness::kLeadsTo ? "Q" : "P", false);
  switch (model.live) {
    case Liveness::kAgainAndAgain: return HasFairWay(graph, model, without, all);
    case Liveness::kForGood: return HasFairWay(graph, model, all, without);
    case Liveness::kOnce: return HasFairWay(graph, model, graph.Reach(graph.initial(), without), all);
    case Liveness::kLeadsTo: break;
  }
  return HasFairWay(graph, model, graph.Reach(graph.Where("P", true), without), all);
}

TEST(RandomLiveness, IsJudgedAsAPlainSearchDoes) {
  const test::TempDir folder;
  Seeds seeds(1, 300);
  std::map<bool, std::size_t> seen;  // broken or not
  for (const std::uint64_t seed : seeds) {
    const RandomModel model = MakeRandomModel(seed);
    const auto program = explore::LoadProgram(WriteModel(folder, model.module, model.live_config));
    ASSERT_NE(program, nullptr) << model.module;
    Graph graph(program, 120);
    if (!graph.is_whole()) continue;
    const bool is_broken = IsBroken(graph, model);
    eval::Evaluator evaluator(program, {}, {});
    const auto result = explore::Explore(evaluator, {.check_deadlock = false});
    const auto expected = is_broken ? explore::Outcome::kProperty : explore::Outcome::kOk;
    EXPECT_EQ(explore::NameOf(result.outcome), std::string(explore::NameOf(expected))) << model.module;
    ++seen[is_broken];
  }
  std::cout << "  " << seen[true] << " broken, " << seen[false] << " not\n";
  if (seeds.are_fixed()) {
    EXPECT_GT(seen[true], seeds.count() / 20);
    EXPECT_GT(seen[false], seeds.count() / 20);
  }
}

}  // namespace
}  // namespace kelpie::test::random_liveness_test
