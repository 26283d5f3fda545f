// The states and steps of an exploration as a graph, for people (dot) and programs (JSON).
//
//   std::string text = GraphToDot(graph, program);
//
// Cost: the text of every state. Format of the JSON:
// {"format":"kelpie.graph/1","spec","complete","states":[{index,level, initial,state
// {var:v}}],"steps":[{from,to,action,args}]}; index counts from 1, action is null for an unnamed disjunct. args has
// an object for each list of arguments with which the action takes the step.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "checker/eval/eval_types.h"
#include "checker/explore/state_graph.h"

namespace kelpie::report {

using StepLabels = std::function<std::set<std::string>(const explore::GraphStep&)>;
using StepActions = std::function<std::vector<eval::ActionInstance>(const explore::GraphStep&)>;

// A step has an edge for each of its `labels`; by default one, with the name of its action.
[[nodiscard]] std::string GraphToDot(const explore::StateGraph& graph, const program::Program& program,
                                     const StepLabels& labels = {});
// Without `instances` the steps have no `args`.
[[nodiscard]] std::string GraphToJson(const explore::StateGraph& graph, const program::Program& program,
                                      const StepActions& instances = {});

// For both forms: the name of a step's action, empty if it has none; and, by state, whether it is initial.
[[nodiscard]] std::string NameOf(const explore::GraphStep& step, const program::Program& program);
[[nodiscard]] std::vector<bool> InitialOf(const explore::StateGraph& graph);

}  // namespace kelpie::report
