// The tools of a torture run, which leave a file for each effect, and the check of the agents against those files.
//
//   const std::string program = CreateTools("run", timeout_ms);   // for `kelpie node --tools`
//   const std::string anomaly = CheckAgents(history, ReadToolEffects("run"));
//   const std::string early = CheckToolKills(ReadToolKills("run"), timeout_ms);
//
// The tools deduplicate nothing. An agent has one client, whose task N calls each tool with the argument N.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "impl/machines/node/node_types.h"
#include "impl/torture/history.h"

namespace kelpie::torture {

struct ToolEffect {
  std::string tool;
  std::string actor;
  std::string call;  // the id that the node gave it
  std::string argument;
  std::size_t absences = 0;  // how often the tool answered that it had not executed this call
};

struct ToolKill {
  std::string tool;
  std::string actor;
  std::int64_t lifetime_ms = 0;  // the program ran for at most this long
};

// The effect of a program's child, after the program's time was up.
struct LateEffect {
  std::string actor;
  std::uint64_t call = 0;
  bool is_program_killed = false;
  bool has_node_gone_on = false;  // another program has started under the same token
};

// What the programs have recorded about themselves.
struct ToolPrograms {
  std::vector<machines::ToolRequest> starts;
  std::vector<machines::ToolReply> successes;
  std::vector<machines::ToolReply> absences;
  std::vector<ToolKill> kills;
  std::vector<LateEffect> late_effects;
};

[[nodiscard]] std::string TaskMessage(std::uint64_t task);

// These four throw std::system_error. The first call of an agent, and every 16th after it, takes 0.8 `timeout_ms`.
[[nodiscard]] std::string CreateTools(const std::string& folder, std::int64_t timeout_ms);
[[nodiscard]] std::vector<ToolEffect> ReadToolEffects(const std::string& folder);
// The slow calls that were killed.
[[nodiscard]] std::vector<ToolKill> ReadToolKills(const std::string& folder);
[[nodiscard]] ToolPrograms ReadToolPrograms(const std::string& folder);

// Returns which promise was broken, or an empty string: a task starts once, a call keeps its id, a tool of the class
// "once" has one effect at most, a queryable one repeats only after the answer "absent", and a call that an agent
// reports as done had its effect.
[[nodiscard]] std::string CheckAgents(const std::vector<ClientCall>& history, const std::vector<ToolEffect>& effects);
// Names a tool that was killed before its time was up, or returns an empty string. A slow machine only makes a
// lifetime longer, so it cannot cause this anomaly.
[[nodiscard]] std::string CheckToolKills(const std::vector<ToolKill>& kills, std::int64_t timeout_ms);

}  // namespace kelpie::torture
