// Something that was dropped, joined, invented or guessed on the way to a result.
//
//   doubts.push_back({DoubtKind::kCutOff, place, "the last line is incomplete"});
//   err << doubts.back().Text();
//   if (PreventsPass(doubts, is_strict)) ...
//
// doubt_kinds.def alone gives a doubt its code, its cure and its class. Code that creates a doubt includes
// doubt_kind.h.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "trace/value/result.h"

namespace kelpie::trace {

enum class DoubtKind : std::uint8_t;

enum class DoubtClass : std::uint8_t {
  kDoubt,   // the verdict may be wrong, so there is none
  kAdvice,  // the verdict is true, and the run or the model is weak; --strict does not pass
  kNote,    // it changes no exit code
};

// "doubt", "advice" or "note".
[[nodiscard]] const char* NameOf(DoubtClass of_doubt);

// Such as "cut-off".
[[nodiscard]] std::string_view DoubtCode(DoubtKind kind);

struct Doubt {
  Doubt() = default;
  Doubt(DoubtKind kind, Place where, std::string cause, std::string what = {});
  // A doubt about the whole trace or specification.
  Doubt(DoubtKind kind, std::string cause);

  std::string code;          // a stored result may have one that no kind has
  Place place;               // without a file: the doubt has no place
  std::string message;       // the cause, in lower case and without a full stop
  std::string subject;       // a short name of what was not checked; empty: the code and the place
  bool is_note = false;      // as its kind says; only a stored result may differ, so assign no other
  std::string cure;          // what the user can do; that of its kind, unless it has a line to paste
  bool is_accepted = false;  // the user has accepted doubts of this kind, so it prevents no pass
  // How many lines it stands for. If it has a line, that is the first of them, and the message leaves the number out.
  std::uint64_t count = 1;
  std::string key = {};  // tells it from others of its kind: the rule, the field or the comparison; may be empty
  // A value that its remedy should declare, such as a zone or the name of a field. It is never stored.
  std::string proposal = {};

  [[nodiscard]] bool is(DoubtKind kind) const;
  [[nodiscard]] DoubtClass doubt_class() const;
  // It is not accepted, and is of the class kDoubt or, with `is_strict`, of the class kAdvice.
  [[nodiscard]] bool prevents_pass(bool is_strict) const;
  // "file:line", or the file alone.
  [[nodiscard]] std::string PlaceText() const;
  // "message (3 such lines)"
  [[nodiscard]] std::string CauseText() const;
  // "file:line: message [code]"
  [[nodiscard]] std::string Text() const;
  // "cut-off run/a.jsonl:7"
  [[nodiscard]] std::string SubjectText() const;

  [[nodiscard]] Doubt WithKey(std::string its_key, std::uint64_t its_count = 1) &&;
  [[nodiscard]] Doubt WithCure(std::string its_cure) &&;
  // The same finding with the code, the class and the cure of another kind.
  [[nodiscard]] Doubt As(DoubtKind kind) const;
  // The note settled-guess, for a doubt on which the verdict was shown not to depend. Its key is the present code.
  [[nodiscard]] Doubt AsSettled() const;

  friend bool operator==(const Doubt&, const Doubt&) = default;
};

using Doubts = std::vector<Doubt>;

// Appends the doubt unless the list has an equal one, and returns whether it did.
bool AddOnce(Doubt doubt, Doubts& doubts);

// Whether one of the doubts keeps a result from passing. Every verb asks this function.
[[nodiscard]] bool PreventsPass(std::span<const Doubt> doubts, bool is_strict);

[[nodiscard]] std::optional<DoubtKind> FindDoubtKind(std::string_view code);

}  // namespace kelpie::trace
