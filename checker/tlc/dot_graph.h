// The state graph of `-dump dot`, with nodes and edges written as TLC writes them, for the tools that parse these.
//
//   1 [label="/\\ on = FALSE\n/\\ flips = 0",style = filled]
//   1 -> 2 [label="Add(1)",color="black",fontcolor="black"];
#pragma once

#include <string>

#include "checker/explore/step_instances.h"

namespace kelpie::tlc {

// `instances`: for `actionlabels`. If it is null, an edge has only the name of its action.
[[nodiscard]] std::string DotGraph(const explore::StateGraph& graph, const program::Program& program,
                                   explore::StepInstances* instances);

}  // namespace kelpie::tlc
