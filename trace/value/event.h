// Events: what one node says happened, and the header of the file they stand in.
//
//   Event e{.id = {"n1", 1, 7}, .kind = EventKind::kStep};
//   e.claims.push_back({.spec = "KelpieLease", .action = "CommitWrite", .args = ...});
//
// The meaning of every field is docs/trace-format.md; trace.proto and the JSON lines
// carry exactly these fields under the same names.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/value/value.h"

namespace kelpie::trace {

// Identity of an event. `seq` counts from 1 without gaps in each incarnation.
struct EventId {
  std::string node;
  std::uint64_t incarnation = 0;
  std::uint64_t seq = 0;
  friend auto operator<=>(const EventId&, const EventId&) = default;
  friend bool operator==(const EventId&, const EventId&) = default;
};

enum class EventKind : std::uint8_t { kStep, kObserve, kCall, kReturn, kLost, kInit, kMark, kEnd };
enum class Outcome : std::uint8_t { kOk, kFailed, kUnknown, kRefused };
enum class UpdateOp : std::uint8_t { kSet, kRemove, kAdd, kAppend };

// A place in a variable: path steps are record fields (strings), function arguments (any
// value), or 1-based indexes. An empty path is the whole variable.
struct Location {
  std::string variable;
  std::vector<Value> path;
  friend bool operator==(const Location&, const Location&) = default;
};

// A fact about the state before the step.
struct Read {
  Location location;
  Value value;
  friend bool operator==(const Read&, const Read&) = default;
};

// A fact about the state after the step (kRemove, kAdd, kAppend: about both states).
struct Update {
  Location location;
  UpdateOp op = UpdateOp::kSet;
  Value value;  // unknown for kRemove of a key named by the last path step
  friend bool operator==(const Update&, const Update&) = default;
};

// Arguments of the claimed action: by name (parameters or bound variables) or by position.
struct Arguments {
  std::vector<std::pair<std::string, Value>> named;
  std::vector<Value> positional;
  [[nodiscard]] bool empty() const { return named.empty() && positional.empty(); }
  friend bool operator==(const Arguments&, const Arguments&) = default;
};

// What an event says it was, for one spec.
struct Claim {
  std::string spec;    // may be empty in a trace for one spec
  std::string action;  // empty: any step of Next that agrees
  Arguments args;
  std::vector<Read> reads;
  std::vector<Update> updates;
  std::map<std::string, bool> frame_closed;  // variable -> closed (true) or open (false)
  std::vector<Claim> steps;                  // several actions in order, no hidden step between
  friend bool operator==(const Claim&, const Claim&) = default;
};

// What a mapping knows about a line of another program's log, besides its event (docs/logs.md). No format stores it.
struct LogLine {
  bool is_verbatim = false;             // no name is reserved: every field of the line is an argument
  std::vector<std::string> own_fields;  // the reserved names that are arguments
  bool is_text = false;                 // the argument `text` is the whole line
  std::string prefix;                   // the text before the line's JSON or EDN
  std::string lack;                     // why the line has no place in the order, so that no rule may take it
  // Of an operation:
  std::string call_file;
  std::uint64_t call_line = 0;
  std::vector<Value::Field> parts;     // the records `call` and `return`
  std::vector<std::string> differing;  // fields on which these differ; they are not among the arguments
  bool is_result_unknown = false;      // it has no return, or one with an unknown outcome
  // It is a return that ends no call, and may say that an operation has succeeded or failed. `lack` says why.
  bool is_unusable_answer = false;

  [[nodiscard]] bool IsOwn(std::string_view name) const {
    return is_verbatim || std::find(own_fields.begin(), own_fields.end(), name) != own_fields.end();
  }
};

struct Event {
  EventId id;
  EventKind kind = EventKind::kStep;
  std::vector<Claim> claims;
  std::string operation;                    // pairs call and return; empty: none
  std::optional<Outcome> outcome;           // of a return, or of an input
  std::optional<std::uint64_t> lost_count;  // of kLost; absent: unknown many
  std::vector<EventId> causes;
  std::map<std::string, std::pair<std::uint64_t, std::uint64_t>> vclock;  // node -> incarnation, seq
  std::map<std::string, std::uint64_t> versions;                          // object -> version
  std::optional<std::int64_t> hybrid_ns;
  std::optional<std::int64_t> wall_ns;
  std::optional<std::int64_t> true_ns;
  std::string group;
  std::shared_ptr<const LogLine> log;  // null for Kelpie's own events
  Value input = {};                    // the request that the event answers, as a record; unknown: there is none
  // Of a line whose log has a coarser clock than another: it happened at most this much after `hybrid_ns`. It is never
  // written.
  std::int64_t uncertainty_ns = 0;
  [[nodiscard]] bool has_input() const { return !input.is_unknown(); }
  friend bool operator==(const Event&, const Event&) = default;
};

struct SpecReference {
  std::string name;
  std::string digest;  // "sha256:<hex>" of the module's text; empty: not stated
  friend bool operator==(const SpecReference&, const SpecReference&) = default;
};

// First record of a file. `format` is "kelpie.trace/1".
struct Header {
  std::string format = "kelpie.trace/1";
  std::string run;
  std::string node;  // empty: a file of several nodes
  std::uint64_t incarnation = 0;
  std::vector<std::string> nodes;
  std::vector<SpecReference> specs;
  std::vector<std::pair<std::string, Value>> constants;  // override the model file
  std::optional<std::int64_t> clock_error_ns;            // absent: hybrid time orders nothing
  // Of a flaky run that `kelpie drive` saved: how often it was replayed, and how many of those replays failed.
  std::uint64_t replay_count = 0;
  std::uint64_t reproduced_count = 0;
  friend bool operator==(const Header&, const Header&) = default;
};

}  // namespace kelpie::trace
