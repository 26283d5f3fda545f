// An event in the terms of one specification: its action, and its arguments and logged values as TLA+ values.
//
//   Step step;
//   while (reader.Next(step).value()) std::cout << StepText(step) << "\n";   // Pay(b = "ann", n = 2)
//
// A call and its return are one step, and so are the events of a group. Clocks and event ids are no fields.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/observe/mapping.h"
#include "checker/refine/verdict.h"

namespace kelpie::diff {

struct Field {
  enum class Kind : std::uint8_t {
    kArgument,
    kLine,  // a field of the log's line, where the mapping uses it in a formula
    kRead,
    kUpdate,
  };
  Kind kind = Kind::kArgument;
  trace::UpdateOp op = trace::UpdateOp::kSet;
  std::uint32_t part = 0;  // which action of an event that claims several
  std::string name;        // of the argument, or of the variable
  std::vector<eval::Value> path;
  eval::Value value;
  bool is_text = false;  // the value is known only in part, and `value` is its text

  [[nodiscard]] bool is_argument() const { return kind <= Kind::kLine; }
};

struct Step {
  refine::EventReference where;
  std::string action;         // "Pay"; "A \cdot B" for several; in parentheses for an event that names none
  std::vector<Field> fields;  // within a part, the arguments come first
  std::optional<std::int64_t> time_ns;
  std::optional<std::int64_t> duration_ns;  // of an operation
  // The fields of the step's line that --latency names, with their text.
  std::vector<std::pair<std::string, std::string>> line_keys;

  // What the checker takes. Both are meaningless unless `is_checkable`.
  observe::SaidEvent translated;
  observe::Observation observation;
  bool is_checkable = false;
  // The steps just before this one that only advance clocks (clock_names.h). They have no number.
  std::vector<Step> ticks;

  // The causal order. Steps are numbered from 1.
  std::uint64_t number = 0;
  std::vector<std::uint64_t> predecessors;  // the latest steps that happen before this one
  // With a bound on the clock error: every step whose hybrid time is below `after_ns` happens before this one.
  std::optional<std::int64_t> hybrid_ns;
  std::optional<std::int64_t> after_ns;

  bool is_line = false;  // `action` is the kind of a line that no mapping reads
};

// `b`, `held.ann'`, `event.amount`.
[[nodiscard]] std::string FieldName(const Field& field);
[[nodiscard]] std::string FieldValueText(const Field& field);
// As a log has it, so a string is without quotes. Requires: a scalar.
[[nodiscard]] std::string ScalarText(const eval::Value& value);
// One line of at most `length_max` bytes.
[[nodiscard]] std::string StepText(const Step& step, std::size_t length_max);
// "run/n1.jsonl:7", or the file alone if it has no lines.
[[nodiscard]] std::string PlaceText(const refine::EventReference& where);

// These hashes depend on the text of a name, not on its address, so they stay valid after the value is freed.
[[nodiscard]] std::uint64_t TextHash(std::string_view text);
// Requires: a scalar.
[[nodiscard]] std::uint64_t ScalarHash(const eval::Value& value);
[[nodiscard]] std::uint64_t ValueHash(const eval::Value& value);

// A log's number with a decimal point, which is a string in TLA+. It is an amount, and no id.
[[nodiscard]] std::optional<double> DecimalOf(const eval::Value& value);

[[nodiscard]] inline bool IsName(const eval::Value& value) { return value.is_name(); }

}  // namespace kelpie::diff
