#include "trace/value/doubt.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::trace {

namespace {

struct DoubtRow {
  std::string_view code;
  DoubtClass of_kind;
  Explains explains;
  DoubtMerge merge;
  std::string_view cure;
};

constexpr std::array kDoubtRows = {
#define KELPIE_DOUBT(name, code, of_kind, explains, merge, cure) \
  DoubtRow{code, DoubtClass::of_kind, Explains::explains, DoubtMerge::merge, cure},
#include "trace/value/doubt_kinds.def"
#undef KELPIE_DOUBT
};

// Advice that is the milder form of a doubt, and so is accepted with it.
constexpr std::array<std::pair<DoubtKind, DoubtKind>, 4> kAdviceAndItsDoubt = {{
    {DoubtKind::kAdviceCap, DoubtKind::kAuditCap},
    {DoubtKind::kOnlyDeadlock, DoubtKind::kNothingChecked},
    {DoubtKind::kOnlyStuttering, DoubtKind::kNoBehavior},
    {DoubtKind::kUncheckedCursor, DoubtKind::kUnknownCursor},
}};

const DoubtRow& DoubtRowOf(DoubtKind kind) { return kDoubtRows[static_cast<std::size_t>(kind)]; }

// The edit distance, in which a part of the code costs less than other text of its length.
std::size_t DistanceToCode(std::string_view text, std::string_view code) {
  return code.find(text) != std::string_view::npos ? 1 : EditDistance(text, code);
}

}  // namespace

const char* NameOf(DoubtClass of_doubt) {
  constexpr std::array kNames = {"doubt", "advice", "note"};
  return kNames.at(static_cast<std::size_t>(of_doubt));
}

std::string_view DoubtCode(DoubtKind kind) { return DoubtRowOf(kind).code; }

Doubt::Doubt(DoubtKind kind, Place where, std::string cause, std::string what)
    : code(DoubtCode(kind)),
      place(std::move(where)),
      message(std::move(cause)),
      subject(std::move(what)),
      is_note(DoubtRowOf(kind).of_kind == DoubtClass::kNote),
      cure(DoubtRowOf(kind).cure) {}

Doubt::Doubt(DoubtKind kind, std::string cause) : Doubt(kind, {}, std::move(cause)) {}

Doubt Doubt::WithKey(std::string its_key, std::uint64_t its_count) && {
  key = std::move(its_key);
  count = its_count;
  return std::move(*this);
}

Doubt Doubt::WithCure(std::string its_cure) && {
  cure = std::move(its_cure);
  return std::move(*this);
}

Doubt Doubt::As(DoubtKind kind) const { return Doubt(kind, place, message, subject).WithKey(key, count); }

Doubt Doubt::AsSettled() const { return As(DoubtKind::kSettledGuess).WithKey(code, count); }

DoubtMerge MergeOf(DoubtKind kind) { return DoubtRowOf(kind).merge; }

Explains ExplainedBy(const Doubt& doubt) {
  const std::optional<DoubtKind> kind = FindDoubtKind(doubt.code);
  return kind && doubt.prevents_pass(false) ? DoubtRowOf(*kind).explains : Explains::kNone;
}

bool Doubt::is(DoubtKind kind) const { return code == DoubtCode(kind); }

DoubtClass Doubt::doubt_class() const {
  if (is_note) return DoubtClass::kNote;
  const auto* const row = std::ranges::find(kDoubtRows, std::string_view(code), &DoubtRow::code);
  return row == kDoubtRows.end() || row->of_kind == DoubtClass::kDoubt ? DoubtClass::kDoubt : DoubtClass::kAdvice;
}

bool Doubt::prevents_pass(bool is_strict) const {
  return !is_accepted && !is_note && (is_strict || doubt_class() == DoubtClass::kDoubt);
}

std::string Doubt::PlaceText() const {
  return place.line == 0 ? place.file : place.file + ":" + std::to_string(place.line);
}

std::string Doubt::CauseText() const {
  return place.line > 0 && count > 1 ? message + " (" + std::to_string(count) + " such lines)" : message;
}

std::string Doubt::Text() const {
  return (place.file.empty() ? "" : PlaceText() + ": ") + CauseText() + " [" + code +
         (is_accepted ? "] (accepted)" : "]");
}

std::string Doubt::SubjectText() const {
  if (!subject.empty()) return subject;
  return code + (place.file.empty() ? "" : " " + PlaceText());
}

bool AddOnce(Doubt doubt, Doubts& doubts) {
  const bool is_new = std::ranges::find(doubts, doubt) == doubts.end();
  if (is_new) doubts.push_back(std::move(doubt));
  return is_new;
}

bool PreventsPass(std::span<const Doubt> doubts, bool is_strict) {
  return std::ranges::any_of(doubts, [&](const Doubt& doubt) { return doubt.prevents_pass(is_strict); });
}

std::optional<DoubtKind> FindDoubtKind(std::string_view code) {
  const auto* const row = std::ranges::find(kDoubtRows, code, &DoubtRow::code);
  if (row == kDoubtRows.end()) return std::nullopt;
  return static_cast<DoubtKind>(row - kDoubtRows.begin());
}

std::string CheckDoubtCode(std::string_view code) {
  constexpr std::size_t kComparedBytesMax = 64;
  if (FindDoubtKind(code)) return "";
  const auto distance = [&](const DoubtRow& row) {
    return DistanceToCode(code.substr(0, kComparedBytesMax), row.code);
  };
  return "no doubt has the code `" + std::string(code) + "`; the nearest is `" +
         std::string(std::ranges::min_element(kDoubtRows, {}, distance)->code) + "`, and docs/doubts.md lists all";
}

bool IsAccepted(std::span<const std::string> codes, std::string_view code) {
  const auto is_listed = [&](std::string_view one) { return std::ranges::find(codes, one) != codes.end(); };
  const auto code_of = [](DoubtKind kind) { return DoubtRowOf(kind).code; };
  return is_listed(code) || std::ranges::any_of(kAdviceAndItsDoubt, [&](const auto& kinds) {
           return code == code_of(kinds.first) && is_listed(code_of(kinds.second));
         });
}

void AcceptDoubts(std::span<const std::string> codes, std::span<Doubt> doubts) {
  for (Doubt& doubt : doubts) doubt.is_accepted = doubt.is_accepted || IsAccepted(codes, doubt.code);
}

std::string AcceptanceAdvice(std::span<const Doubt> doubts, bool is_strict) {
  std::set<std::string> codes;
  for (const Doubt& doubt : doubts) {
    if (doubt.prevents_pass(is_strict) || (doubt.is_accepted && !doubt.is_note)) codes.insert(doubt.code);
  }
  return "to get a verdict despite such doubts: --accept-doubt " + Joined(codes, ",");
}

}  // namespace kelpie::trace
