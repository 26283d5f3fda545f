// A kind of line: a condition for IgnoredLines that is true of its lines, and what its first line looks like.
//
//   LineKind kind = KindOfLine(FieldsOfLine(event, claim), {"event.op"}, {});
//   kind.tests.front().Text("Matches")      // event.op = "ping"
//
// A kind holds no value of an evaluator, so it may cross threads and outlive its mapping.
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tla/source/source.h"
#include "trace/value/event.h"

namespace kelpie::observe {

// A value without parts.
struct LineField {
  std::string expression;  // event.request.op
  std::string name;        // op
  std::string text;
  bool is_string = true;
};

struct LineFields {
  std::vector<LineField> all;
  bool is_text = false;  // the line is a sentence, although it may have pairs

  // Null: the line lacks it.
  [[nodiscard]] const LineField* Find(std::string_view expression) const;
  // The field that says most plainly what happened. May be null.
  [[nodiscard]] const LineField* FindMessage() const;
};

struct LineTest {
  std::string field;  // as LineField::expression
  std::string pattern;
  std::string literal = {};  // not empty: the pattern stands for this value

  [[nodiscard]] bool Holds(const LineFields& line) const;
  // In TLA+. `matches`: the name of that operator.
  [[nodiscard]] std::string Text(std::string_view matches) const;
  // NOLINTNEXTLINE(modernize-use-nullptr): clang-tidy 14 takes the comparison with 0 for one with a pointer
  friend auto operator<=>(const LineTest&, const LineTest&) = default;
};

// Why a line that no rule takes may be a step.
struct Resemblance {
  std::string reason = {};  // empty: it resembles none
  tla::Span rule = {};
  tla::Span condition = {};  // of that rule; it is not true of the line
  bool is_weak = false;      // the line only has the values that the rule reads
};

struct LineKind {
  std::vector<LineTest> tests;    // all hold; none: nothing describes the line
  std::vector<LineTest> sources;  // each holds for its whole level or logger; the widest is first
  LineFields fields;
  std::string sample = {};
  std::string file = {};
  std::uint64_t line = 0;
  std::size_t rule = 0;                  // of a step: the one that takes it
  Resemblance resemblance = {};          // of any other line
  std::vector<Resemblance> misses = {};  // of that too: for each rule, without a reason

  // Equal for the lines that are listed together.
  [[nodiscard]] std::string Key() const;
};

// `owner`.name, or `owner`["name"].
[[nodiscard]] std::string FieldExpression(const std::string& owner, const std::string& name);
[[nodiscard]] LineFields FieldsOfLine(const trace::Event& event, const trace::Claim& claim);
// `selecting`: the fields of the line by which rules tell its kind; if there are none, its message does.
// `label_keys`: as for PatternOfText.
[[nodiscard]] LineKind KindOfLine(LineFields fields, std::span<const std::string> selecting,
                                  const std::set<std::string>& label_keys);

}  // namespace kelpie::observe
