#include <cstddef>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <vector>

#include "impl/actors/execute.h"
#include "impl/actors/samples.h"
#include "impl/actors/words.h"

namespace kelpie::actors {
namespace {

constexpr std::size_t kCallsPerTaskMax = 6;

// The state is "NUMBER FINISHED WORD...": FINISHED words "tool=outcome", and then the planned calls "tool=argument".
struct AgentTask {
  std::uint64_t number = 0;
  std::size_t finished = 0;
  std::vector<std::string> words = {};

  [[nodiscard]] bool is_running() const { return finished < words.size(); }
};

AgentTask DecodeTask(std::string_view state) {
  if (state.empty()) return {};
  const auto words = Words(state);
  const std::size_t finished = Number(words.at(1));
  return {.number = Number(words[0]), .finished = finished, .words = {words.begin() + 2, words.end()}};
}

ToolIntent ParseToolCall(std::string_view word) {
  const std::size_t equals = word.find('=');
  if (equals == std::string_view::npos) throw std::invalid_argument("'" + Bytes(word) + "' is not TOOL=ARGUMENT");
  return {.tool = Bytes(word.substr(0, equals)), .argument = Bytes(word.substr(equals + 1))};
}

Step ContinueTask(const AgentTask& task) {
  Step step = {.state = std::to_string(task.number) + " " + std::to_string(task.finished),
               .reply = "task=" + std::to_string(task.number)};
  for (const std::string& word : task.words) step.state += " " + word;
  if (task.is_running()) step.intent = ParseToolCall(task.words[task.finished]);
  return step;
}

Bytes TaskStatus(const AgentTask& task) {
  Bytes status = "task=" + std::to_string(task.number) + (task.is_running() ? " running" : " idle");
  for (std::size_t index = 0; index < task.finished; ++index) status += " " + task.words.at(index);
  return status;
}

}  // namespace

Step Agent::Receive(std::string_view state, std::string_view message) const {
  const AgentTask last = DecodeTask(state);
  if (IsReadOnly(message)) return {.state = Bytes(state), .reply = TaskStatus(last)};

  const auto words = Words(message);
  if (words.size() < 2 || words.size() > kCallsPerTaskMax + 1 || words[0] != "run") {
    throw std::invalid_argument("an agent takes 'status', or 'run' and one to six calls of the form TOOL=ARGUMENT");
  }
  const AgentTask task = {.number = last.number + 1, .words = {words.begin() + 1, words.end()}};
  for (const std::string& word : task.words) {
    if (!ClassOf(*this, ParseToolCall(word).tool)) throw std::invalid_argument("the tools are search, order and email");
  }
  return ContinueTask(task);
}

Step Agent::Resume(std::string_view state, const ToolResult& result) const {
  AgentTask task = DecodeTask(state);
  std::string& call = task.words.at(task.finished++);
  call = ParseToolCall(call).tool;
  if (result.outcome == ToolOutcome::kDone) {
    call += "=done";
  } else {
    call += result.outcome == ToolOutcome::kFailed ? "=failed" : "=unknown";
    task.words.resize(task.finished);
  }
  return ContinueTask(task);
}

}  // namespace kelpie::actors
