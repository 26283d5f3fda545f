// The lines of the protocol kelpie.drive/1.1, as docs/drive.md defines them.
//
//   const auto greeting = ReadGreeting(first_line);
//   const auto events = AnswerReader(false).Read(request, R"({"args": {"v": 1}})");
//
// Invariant: the events of an answer can be written as JSON lines, and are read back equal.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "checker/observe/pattern.h"
#include "checker/value/value.h"
#include "trace/file/json_read.h"
#include "trace/value/event.h"

namespace kelpie::drive {

struct InputAction {
  std::string name;
  std::vector<std::string> arguments;
  // The beginnings of the guards that are probed, and of those that a call waits for. An empty text stands for all.
  std::vector<std::string> probes = {};
  std::vector<std::string> blocks = {};
  std::optional<std::size_t> session = {};  // the argument that names the caller
  friend bool operator==(const InputAction&, const InputAction&) = default;
};

// The inputs of an adapter, sorted by name: the order of a JSON object must not change the inputs of a seed.
using Hello = std::vector<InputAction>;

// The first line of an adapter.
struct Greeting {
  static constexpr std::int64_t kClientsMax = 64;

  Hello inputs;
  bool is_extended = false;  // the version is 1.1 or later
  std::size_t client_count = 1;
  std::vector<std::string> initial = {};  // the variables whose first values Kelpie chooses
  std::vector<std::string> unknown_fields = {};
  bool has_probes = false;  // the line has that list, which may be empty
  friend bool operator==(const Greeting&, const Greeting&) = default;
};

[[nodiscard]] tl::expected<Greeting, observe::BadInput> ReadGreeting(std::string_view line);

// A value as an adapter gets it: a model value is its name, and a function over names is an object.
[[nodiscard]] trace::Value ToPlainValue(const eval::Value& value);

[[nodiscard]] trace::Value InitRequest(std::vector<trace::Value::Field> constants,
                                       std::vector<trace::Value::Field> state);
[[nodiscard]] trace::Value ObserveRequest();
[[nodiscard]] trace::Value ActionRequest(const std::string& action, std::vector<trace::Value::Field> arguments);
// The same three as they are sent: the fields in the given order, and a space after each comma and colon.
[[nodiscard]] std::string InitLine(const std::vector<trace::Value::Field>& constants,
                                   const std::vector<trace::Value::Field>& state);
inline constexpr const char* kObserveLine = R"({"kind": "observe"})";
[[nodiscard]] std::string ActionLine(const std::string& action, const std::vector<trace::Value::Field>& arguments);
// Stands in a saved run for a round or for the end of the input.
[[nodiscard]] trace::Value RequestOfKind(const char* kind);
// kInit, kStep for an action, or else kObserve.
[[nodiscard]] trace::EventKind KindOfRequest(const trace::Value& request);

// An answer may write a model value as one, although the request has its name.
[[nodiscard]] bool IsSameArgument(const trace::Value::Field& requested, const trace::Value::Field& answered);

// For people: Read(k = "x", t = "t1"), or observe.
[[nodiscard]] std::string ValueText(const trace::Value& value);
[[nodiscard]] std::string ArgumentText(const trace::Value::Field& argument);
[[nodiscard]] std::string ClaimText(const trace::Claim& claim);
[[nodiscard]] std::string RequestText(const trace::Value& request);

// The events for a request that got no answer: the system has died, or nobody knows what it did.
[[nodiscard]] trace::Event DeathEvent(const trace::Value& request);
[[nodiscard]] trace::Event UnansweredEvent(const trace::Value& request);

struct HistoryEntry {
  bool is_call = false;
  std::string operation;
  std::string answer;  // the other fields, as a JSON object
};

struct Answer {
  std::vector<HistoryEntry> history;
  std::vector<trace::Event> events;  // they follow the history; only the answer to a round may have none
  bool is_idle = false;
};

class AnswerReader {
 public:
  // `has_mapping`: fields that an answer does not have are arguments, for the mapping to read.
  explicit AnswerReader(bool has_mapping);

  // Merges the answer with its request. That gives a second event if steps come with `init` or with `end`.
  [[nodiscard]] tl::expected<std::vector<trace::Event>, observe::BadInput> Read(const trace::Value& request,
                                                                                std::string_view line);
  // The same for a line that may have `history` and `idle`.
  [[nodiscard]] tl::expected<Answer, observe::BadInput> ReadExtended(const trace::Value& request,
                                                                     std::string_view line);

 private:
  [[nodiscard]] std::optional<observe::BadInput> Parse(std::string_view line);

  trace::file::Seen steps_field_;
  trace::file::Seen other_fields_;  // of events, which answers do not have
  trace::file::LineOptions options_;
  trace::file::ParsedLine parsed_;
};

}  // namespace kelpie::drive
