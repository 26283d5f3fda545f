// The tools of a torture run, which leave a file for each effect, and the check of the agents against those files.
//
//   const std::string program = CreateTools("run");   // for `kelpie node --tools`
//   const std::string anomaly = CheckAgents(history, ReadToolEffects("run"));
//
// The tools deduplicate nothing. An agent has one client, whose task N calls each tool with the argument N.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "impl/torture/history.h"

namespace kelpie::torture {

struct ToolEffect {
  std::string tool;
  std::string actor;
  std::string call;  // the id that the node gave it
  std::string argument;
  std::size_t absences = 0;  // how often the tool answered that it had not executed this call
};

[[nodiscard]] std::string TaskMessage(std::uint64_t task);

// Both throw std::system_error.
[[nodiscard]] std::string CreateTools(const std::string& folder);
[[nodiscard]] std::vector<ToolEffect> ReadToolEffects(const std::string& folder);

// Returns which promise was broken, or an empty string: a task starts once, a call keeps its id, a tool of the class
// "once" has one effect at most, a queryable one repeats only after the answer "absent", and a call that an agent
// reports as done had its effect.
[[nodiscard]] std::string CheckAgents(const std::vector<ClientCall>& history, const std::vector<ToolEffect>& effects);

}  // namespace kelpie::torture
