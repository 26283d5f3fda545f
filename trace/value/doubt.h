// Something that was dropped, joined, invented or guessed on the way to a result.
//
//   doubts.push_back({DoubtKind::kCutOff, place, "the last line is incomplete"});
//   err << doubts.back().Text();
//   if (is_strict && FailsStrict(doubts)) ...
//
// doubt_kinds.def alone gives a doubt its code, its cure and its effect under --strict. Code that creates a doubt
// includes doubt_kind.h.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "trace/value/result.h"

namespace kelpie::trace {

enum class DoubtKind : std::uint8_t;

struct Doubt {
  Doubt() = default;
  Doubt(DoubtKind kind, Place where, std::string cause, std::string what = {});
  // A doubt about the whole trace or specification.
  Doubt(DoubtKind kind, std::string cause);

  std::string code;
  Place place;            // without a file: the doubt has no place
  std::string message;    // the cause, in lower case and without a full stop
  bool is_note = false;   // it cannot hide a violation, or the user asked for it
  std::string_view cure;  // what the user can do about any doubt of this kind
  std::string subject;    // a short name of what was not checked; empty: the code and the place name it

  // "file:line", or the file alone.
  [[nodiscard]] std::string PlaceText() const;
  // "file:line: message [code]"
  [[nodiscard]] std::string Text() const;
  // "cut-off run/a.jsonl:7"
  [[nodiscard]] std::string SubjectText() const;

  friend bool operator==(const Doubt&, const Doubt&) = default;
};

using Doubts = std::vector<Doubt>;

// Whether one of the doubts keeps a result from passing under --strict. Every verb asks this function.
[[nodiscard]] bool FailsStrict(std::span<const Doubt> doubts);

[[nodiscard]] std::optional<DoubtKind> FindDoubtKind(std::string_view code);

}  // namespace kelpie::trace
