#include "checker/diff/sets/interleaving.h"

#include <algorithm>
#include <map>
#include <numeric>

namespace kelpie::diff {

namespace {

double SumOfRuns(const Series& series) { return std::accumulate(series.values.begin(), series.values.end(), 0.0); }

// How often the guess of the most frequent outcome is wrong.
double MissRateOf(const Measure& followers) {
  double total = 0;
  double most = 0;
  for (const auto& [name, series] : followers.outcomes) {
    total += SumOfRuns(series);
    most = std::max(most, SumOfRuns(series));
  }
  return total > 0 ? 1 - most / total : 0;
}

}  // namespace

bool IsOfNode(const MeasureKey& key) { return key.is_of_node; }

bool HasInterleavedNodes(const RunSet& set, const std::string& spec) {
  struct Action {
    double frequency = 0;
    double node_miss_rate = 0;
    double least_miss_rate = 1;  // by its node or by any argument
  };
  std::map<std::string, Action> actions;
  for (const auto& [key, measure] : set.measures) {
    if (key.spec != spec) continue;
    if (key.kind == MeasureKind::kAction) {
      for (const auto& [name, series] : measure.outcomes) actions[name].frequency = SumOfRuns(series);
    } else if (key.kind == MeasureKind::kSequence) {
      Action& action = actions[key.action];
      action.least_miss_rate = std::min(action.least_miss_rate, MissRateOf(measure));
      if (IsOfNode(key)) action.node_miss_rate = MissRateOf(measure);
    }
  }
  double steps = 0;
  double node_misses = 0;
  double least_misses = 0;
  for (const auto& [name, action] : actions) {
    steps += action.frequency;
    node_misses += action.frequency * action.node_miss_rate;
    least_misses += action.frequency * action.least_miss_rate;
  }
  return node_misses > steps / 2 && least_misses < node_misses / 2;
}

}  // namespace kelpie::diff
