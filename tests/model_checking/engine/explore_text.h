// The result of an exploration as text, for tests that compare two explorations of one model.
#pragma once

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/eval/running.h"
#include "checker/explore/explorer.h"
#include "checker/explore/store/state_store.h"
#include "tests/support/places.h"

namespace kelpie::explore {

inline std::vector<std::filesystem::path> ModelFiles() {
  std::vector<std::filesystem::path> all;
  for (const char* folder : {"/tests/testdata/explore", "/tla/specs", "/bench/specs"}) {
    for (const auto& entry : std::filesystem::directory_iterator(std::string(kSourceDir) + folder)) {
      if (entry.path().extension() == ".cfg") all.push_back(entry.path());
    }
  }
  std::sort(all.begin(), all.end());
  return all;
}

struct Told {
  std::string text;  // all but the memory, and the graph
  std::uint64_t collected_count = 0;
  std::uint64_t collection_count = 0;
  std::uint64_t asked_count = 0;  // Evaluator::asked_count, with one worker
};

inline std::string TextOf(const eval::State& state) {
  std::string text;
  for (const eval::Value& value : state) text += eval::ToString(value) + "; ";
  return text + "\n";
}

inline std::string TextOf(const std::vector<TraceState>& trace) {
  std::string text;
  for (const TraceState& entry : trace) {
    if (entry.action) text += std::to_string(entry.action->definition.index);
    for (std::size_t i = 0; entry.action && i < entry.action->arguments.size(); ++i)
      text += " " + eval::ToString(entry.action->arguments[i].second);
    text += ": " + TextOf(entry.state) + (entry.alias ? eval::ToString(*entry.alias) : "");
  }
  return text;
}

inline std::string TextOf(const StateGraph& graph) {
  std::string text;
  for (const std::uint32_t i : graph.initial) text += std::to_string(i) + " ";
  for (std::uint32_t i = 0; i < graph.store.size(); ++i)
    text += std::to_string(graph.store.level(i)) + ": " + TextOf(graph.store.state(i));
  for (const GraphStep& step : graph.steps)
    text +=
        std::to_string(step.from) + " " + std::to_string(step.to) + " " + std::to_string(step.definition.index) + "\n";
  return text;
}

// `has_level`: TLCGet("level") has a value.
inline Told ExploreAndTell(const std::shared_ptr<const program::Program>& program, ExploreOptions options,
                           bool use_caches = true, bool has_level = false) {
  eval::EvalOptions evaluation{.use_caches = use_caches, .cached_work_min = 1, .cached_loop_min = 1};
  if (has_level) evaluation.running = std::make_shared<eval::RunningExploration>();
  eval::Evaluator evaluator(program, {}, evaluation);
  std::string text;
  if (options.show_graph) options.show_graph = [&text](const StateGraph& graph) { text = TextOf(graph); };
  const ExploreResult result = Explore(evaluator, options);
  text += std::string(NameOf(result.outcome)) + " " + result.violated + " " + result.limit_name + "\n" +
          TextOf(result.trace);
  if (result.loop_to) text += "back to " + std::to_string(*result.loop_to) + "\n";
  if (result.error) text += result.error->message + "\n";
  for (const std::uint64_t count : {result.generated_count, result.distinct_count, result.depth, result.queue_count,
                                    result.left_out_count, std::uint64_t{result.is_complete}})
    text += std::to_string(count) + " ";
  for (const ActionCount& action : result.actions)
    text +=
        action.name + " " + std::to_string(action.generated_count) + " " + std::to_string(action.distinct_count) + "\n";
  for (const Violation& violation : result.violations)
    text += violation.violated + " " + std::to_string(violation.count) + "\n" + TextOf(violation.trace);
  for (const std::string& name : result.undecided) text += "undecided: " + name + "\n";
  return {text, result.collected_count, result.collection_count, evaluator.asked_count()};
}

}  // namespace kelpie::explore
