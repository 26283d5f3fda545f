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
#include <utility>
#include <vector>

#include "trace/value/result.h"

namespace kelpie::trace {

enum class DoubtKind : std::uint8_t;

// The code of a doubt, such as "cut-off".
struct DoubtCode : std::string {
  DoubtCode() = default;
  // NOLINTBEGIN(google-explicit-constructor): each may begin the braces of DoubtFields
  DoubtCode(DoubtKind of_kind);
  DoubtCode(std::string text) : std::string(std::move(text)) {}
  DoubtCode(const char* text) : std::string(text) {}
  // NOLINTEND(google-explicit-constructor)
  using std::string::operator=;

 private:
  friend struct DoubtFields;
  bool is_of_kind_ = false;
  bool is_note_ = false;
  std::string_view cure_;
};

// A doubt as an aggregate, which the library interface offers as file::ReadWarning. Its braces take the fields, or the
// arguments of Doubt's constructors. In {kind, cause} the cause arrives as `place.file`, so `message` takes it from
// there.
struct DoubtFields {
  DoubtCode code;
  Place place;  // without a file: the doubt has no place
  // The cause, in lower case and without a full stop.
  std::string message = code.is_of_kind_ ? std::exchange(place.file, {}) : "";
  std::string subject;                 // a short name of what was not checked; empty: the code and the place name it
  bool is_note = code.is_note_;        // it cannot hide a violation, or the user asked for it
  std::string_view cure = code.cure_;  // what the user can do about any doubt of this kind
  bool is_accepted = false;            // the user has accepted doubts of this kind, so it does not fail --strict

  // "file:line", or the file alone.
  [[nodiscard]] std::string PlaceText() const;
  // "file:line: message [code]"
  [[nodiscard]] std::string Text() const;
  // "cut-off run/a.jsonl:7"
  [[nodiscard]] std::string SubjectText() const;

  friend bool operator==(const DoubtFields&, const DoubtFields&) = default;
};

struct Doubt : DoubtFields {
  Doubt() = default;
  Doubt(DoubtKind kind, Place where, std::string cause, std::string what = {});
  // A doubt about the whole trace or specification.
  Doubt(DoubtKind kind, std::string cause);
  Doubt(DoubtFields fields) : DoubtFields(std::move(fields)) {}  // NOLINT(google-explicit-constructor)
};

using Doubts = std::vector<Doubt>;

// Whether one of the doubts keeps a result from passing under --strict. Every verb asks this function.
[[nodiscard]] bool FailsStrict(std::span<const Doubt> doubts);

[[nodiscard]] std::optional<DoubtKind> FindDoubtKind(std::string_view code);

}  // namespace kelpie::trace
