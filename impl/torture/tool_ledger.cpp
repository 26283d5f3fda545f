#include "impl/torture/tool_ledger.h"

#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <system_error>
#include <tuple>

#include "impl/actors/execute.h"
#include "impl/actors/words.h"

namespace kelpie::torture {
namespace {

// The files are empty, so the limit of the full-disk fault, which the program inherits, does not affect them.
// Every fourth call usually gets no answer, with or without an effect, so that faults meet open intents. A third of the
// queries about it crash, and a third outlast their time.
// A program cannot record its own death by SIGKILL, so a slow call has a watcher outside its process group. The watcher
// records the program's start in clock ticks and its death in seconds, both since the boot.
// The first run of every eighth call leaves its effect to a child, which acts only after the time is up.
// That child ignores SIGTERM. Every third call prints its answer in two pieces.
// Each way to fail comes once early in a run, and is not left to chance: the program prints an answer, and then hangs,
// dies of a signal or exits with a wrong code.
constexpr const char* kToolScript = R"sh(
read -r argument
name="${0%/*}/effects/$2 $3 $4"
starts="${0%/*}/starts/$3 $5"
: >"$starts $4 $1 $2 $argument $$"
succeed() { : >"${0%/*}/successes/$3 $4 $$"; printf $$; [ $(($4 % 3)) != 0 ] || sleep 0.02; echo; exit 0; }
is_first() { [ ! -e "${0%/*}/delayed/$1" ] && mkdir "${0%/*}/delayed/$1"; }
if [ "$1" = query ] && [ $(($4 % 8)) = 2 ]; then
  if is_first hung_query; then echo absent; sleep "$slow_seconds" "$slow_seconds"; exit 2; fi
  if is_first killed_query; then echo absent; kill -KILL $$; fi
  if is_first failed_query; then echo absent; exit 2; fi
elif [ "$1" = call ] && [ $(($4 % 4)) = 0 ] && is_first killed_call; then
  echo $$
  kill -KILL $$
fi
count() { counted=$#; }
if [ "$1" = call ] && [ $(($4 % 8)) = 2 ] && mkdir "${0%/*}/delayed/$3 $4"; then
  (
    trap '' TERM
    count "$starts "*
    before=$counted
    sleep "$slow_seconds" "$slow_seconds"
    count "$starts "*
    kill -0 $$
    : >"${0%/*}/late/$3 $4 $(($? != 0)) $((counted > before))"
    : >"$name $argument $$"
  ) &
  wait
  succeed "$@"
fi
if [ "$1" = call ]; then
  luck=$(($4 % 4 == 0 ? $$ % 4 : 0))
  [ $luck = 1 ] || : >"$name $argument $$"
  if [ $(($4 % 16)) = 1 ]; then
    start=$(cut -d ')' -f 2 /proc/$$/stat | cut -d ' ' -f 21)
    { sleep "$slow_seconds"; echo; } |
      setsid sh -c 'read -r _ || { read -r now _ </proc/uptime; : >"$0 $now"; }' "${0%/*}/kills/$2 $3 $start"
  fi
  [ $luck = 0 ] || exit 2
  succeed "$@"
fi
luck=$(($4 % 4 == 0 ? $$ % 3 : 0))
[ $luck != 2 ] || sleep "$slow_seconds" "$slow_seconds"
[ $luck = 0 ] || exit 1
for effect in "$name "*; do [ ! -e "$effect" ] || succeed "$@"; done
: >"${0%/*}/absences/$2 $3 $4 $$"
echo absent
exit 1
)sh";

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

std::string CreateTools(const std::string& folder, std::int64_t timeout_ms) {
  for (const char* kind : {"effects", "absences", "kills", "starts", "successes", "delayed", "late"})
    std::filesystem::create_directories(folder + "/tools/" + kind);
  std::string path = folder + "/tools/tools.sh";
  std::ofstream file(path);
  file << "#!/bin/sh\nslow_seconds=" << timeout_ms * 8 / 10 << "e-3";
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

std::vector<ToolKill> ReadToolKills(const std::string& folder) {
  std::vector<ToolKill> kills;
  for (const auto& entry : std::filesystem::directory_iterator(folder + "/tools/kills")) {
    ToolKill& kill = kills.emplace_back();
    std::int64_t start_ticks = 0;
    std::int64_t end_seconds = 0;
    std::int64_t end_hundredths = 0;
    char point = 0;
    std::istringstream(entry.path().filename()) >> kill.tool >> kill.actor >> start_ticks >> end_seconds >> point >>
        end_hundredths;
    // The kernel rounds both times down.
    kill.lifetime_ms = 1000 * end_seconds + 10 * (end_hundredths + 1) - 1000 * start_ticks / sysconf(_SC_CLK_TCK);
  }
  return kills;
}

ToolPrograms ReadToolPrograms(const std::string& folder) {
  const auto names_in = [&folder](const char* kind) {
    std::set<std::string> names;
    for (const auto& entry : std::filesystem::directory_iterator(folder + "/tools/" + kind))
      names.insert(entry.path().filename());
    return names;
  };
  ToolPrograms programs{.kills = ReadToolKills(folder)};
  for (const std::string& name : names_in("starts")) {
    machines::ToolRequest& start = programs.starts.emplace_back();
    std::string mode;
    std::istringstream(name) >> start.actor >> start.token >> start.call >> mode >> start.tool >> start.argument;
    start.is_query = mode == "query";
  }
  for (const std::string& name : names_in("successes")) {
    machines::ToolReply& success = programs.successes.emplace_back();
    std::istringstream(name) >> success.actor >> success.call >> success.value;
    success.value += '\n';
  }
  for (const std::string& name : names_in("absences")) {
    machines::ToolReply& absence = programs.absences.emplace_back();
    std::string tool;
    std::istringstream(name) >> tool >> absence.actor >> absence.call;
  }
  for (const std::string& name : names_in("late")) {
    LateEffect& late = programs.late_effects.emplace_back();
    std::istringstream(name) >> late.actor >> late.call >> late.is_program_killed >> late.has_node_gone_on;
  }
  return programs;
}

std::string CheckToolKills(const std::vector<ToolKill>& kills, std::int64_t timeout_ms) {
  for (const ToolKill& kill : kills) {
    if (kill.lifetime_ms >= timeout_ms) continue;
    return kill.actor + ": the tool " + kill.tool + " was killed after at most " + std::to_string(kill.lifetime_ms) +
           " ms of its " + std::to_string(timeout_ms) + " ms";
  }
  return "";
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
