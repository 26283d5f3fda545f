// A totally ordered trace of one specification, and its JSON lines.
//
//   const Trace trace = {{.claim = {.action = "Put"}, .updates = {{.variable = "x", .value = Value::Int(1)}}}};
//   ToJsonLines(trace);  // {"action":"Put","updates":{"x":1}}
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tests/semantics/oracle/graph.h"

namespace kelpie::oracle {

// What an event reports about the value at one path.
struct Fact {
  enum class Op { kSet, kAdd, kRemove, kAppend };
  std::string variable;
  std::vector<Value> path;
  Op op = Op::kSet;
  Value value;
};

// At most one of `positional` and `named` has elements.
struct Claim {
  std::string action;  // empty: any step of Next
  std::vector<std::optional<Value>> positional;
  std::vector<Binding> named;
  bool has_surplus_argument = false;
};

struct Event {
  enum class Kind { kStep, kInit, kObserve };
  Kind kind = Kind::kStep;
  Claim claim;
  std::vector<Fact> reads;
  std::vector<Fact> updates;
};

using Trace = std::vector<Event>;

// How the file of a trace is written.
struct TraceStyle {
  std::string header;           // a whole line, or empty
  bool has_bare_names = false;  // model values are strings
};

[[nodiscard]] std::string ToJsonLines(const Trace& trace, const TraceStyle& style = {});

}  // namespace kelpie::oracle
