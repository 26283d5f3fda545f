#include "impl/torture/tool_ledger.h"

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <sstream>
#include <system_error>
#include <tuple>

#include "impl/actors/execute.h"
#include "impl/actors/words.h"

namespace kelpie::torture {
namespace {

// The files are empty, so the limit of the full-disk fault, which the program inherits, does not affect them.
// Every fourth call usually gets no answer, with or without an effect, so that faults meet open intents. Half of the
// queries about it crash.
constexpr const char* kToolScript = R"(#!/bin/sh
read -r argument
name="${0%/*}/effects/$2 $3 $4"
if [ "$1" = call ]; then
  luck=$(($4 % 4 == 0 ? $$ % 4 : 0))
  [ $luck = 1 ] || : >"$name $argument $$"
  exit $((luck == 0 ? 0 : 2))
fi
[ $(($4 % 4 == 0 ? $$ % 2 : 0)) = 0 ] || exit 1
for effect in "$name "*; do [ ! -e "$effect" ] || exit 0; done
: >"${0%/*}/absences/$2 $3 $4 $$"
echo absent
exit 1
)";

using ToolCallKey = std::tuple<std::string, std::string, std::string>;  // actor, tool, task

std::string CheckAgentReply(const ClientCall& call, const std::string& reply,
                            const std::map<ToolCallKey, std::size_t>& executed) {
  const auto words = actors::Words(reply);
  if (words.empty() || !words[0].starts_with("task=")) return "it replied '" + reply + "'";
  const std::string task(words[0].substr(words[0].find('=') + 1));
  if (call.message != "status") {
    return call.message == TaskMessage(actors::Number(task)) ? "" : "'" + call.message + "' started task " + task;
  }
  for (const std::string_view word : words) {
    const std::string tool(word.substr(0, word.find('=')));
    if (word.ends_with("=done") && !executed.contains({call.actor, tool, task})) {
      return ("it reports an effect of " + tool).append(" that did not happen, in task ").append(task);
    }
  }
  return "";
}

}  // namespace

std::string TaskMessage(std::uint64_t task) {
  const std::string argument = std::to_string(task);
  return "run search=" + argument + " order=" + argument + " email=" + argument;
}

std::string CreateTools(const std::string& folder) {
  std::filesystem::create_directories(folder + "/tools/effects");
  std::filesystem::create_directories(folder + "/tools/absences");
  std::string path = folder + "/tools/tools.sh";
  std::ofstream file(path);
  if (!(file << kToolScript << std::flush)) throw std::system_error(errno, std::generic_category(), path);
  std::filesystem::permissions(path, std::filesystem::perms::owner_exec, std::filesystem::perm_options::add);
  return path;
}

std::vector<ToolEffect> ReadToolEffects(const std::string& folder) {
  std::map<std::string, std::size_t> absences;  // by tool, actor and call
  for (const auto& entry : std::filesystem::directory_iterator(folder + "/tools/absences")) {
    const std::string name = entry.path().filename();
    ++absences[name.substr(0, name.rfind(' '))];
  }
  std::vector<ToolEffect> effects;
  for (const auto& entry : std::filesystem::directory_iterator(folder + "/tools/effects")) {
    ToolEffect& effect = effects.emplace_back();
    std::istringstream(entry.path().filename()) >> effect.tool >> effect.actor >> effect.call >> effect.argument;
    effect.absences = absences[effect.tool + " " + effect.actor + " " + effect.call];
  }
  return effects;
}

std::string CheckAgents(const std::vector<ClientCall>& history, const std::vector<ToolEffect>& effects) {
  std::map<ToolCallKey, std::size_t> executed;
  std::map<ToolCallKey, std::string> call_ids;
  for (const ToolEffect& effect : effects) {
    const ToolCallKey key{effect.actor, effect.tool, effect.argument};
    const std::string what = effect.actor + ": in task " + effect.argument + ", the tool " + effect.tool;
    const actors::ActorType* type = actors::SampleTypes().TypeOf(effect.actor);
    const auto kind = type == nullptr ? std::nullopt : actors::ClassOf(*type, effect.tool);
    const std::size_t repeats = executed[key]++;
    if (kind == actors::ToolClass::kOnce && repeats > 0) return what + " ran twice";
    if (kind == actors::ToolClass::kQueryable && repeats > effect.absences) {
      return what + " ran again without having answered that it had not run";
    }
    if (call_ids.try_emplace(key, effect.call).first->second != effect.call) return what + " got two call ids";
  }
  for (const ClientCall& call : history) {
    if (!call.reply || actors::TypeNameOf(call.actor) != "agent") continue;
    const std::string anomaly = CheckAgentReply(call, *call.reply, executed);
    if (!anomaly.empty()) return call.actor + ": " + anomaly;
  }
  return "";
}

}  // namespace kelpie::torture
