#include "trace/value/doubt.h"

#include <algorithm>
#include <array>
#include <utility>

#include "trace/value/doubt_kind.h"

namespace kelpie::trace {

namespace {

enum class DoubtEffect : std::uint8_t { kMayHide, kNote };

struct DoubtRow {
  std::string_view code;
  DoubtEffect effect;
  std::string_view cure;
};

constexpr std::array kDoubtRows = {
#define KELPIE_DOUBT(name, code, effect, cure) DoubtRow{code, DoubtEffect::effect, cure},
#include "trace/value/doubt_kinds.def"
#undef KELPIE_DOUBT
};

}  // namespace

Doubt::Doubt(DoubtKind kind, Place where, std::string cause, std::string what)
    : place(std::move(where)), message(std::move(cause)), subject(std::move(what)) {
  const DoubtRow& row = kDoubtRows[static_cast<std::size_t>(kind)];
  code = row.code;
  is_note = row.effect == DoubtEffect::kNote;
  cure = row.cure;
}

Doubt::Doubt(DoubtKind kind, std::string cause) : Doubt(kind, {}, std::move(cause)) {}

std::string Doubt::PlaceText() const {
  return place.line == 0 ? place.file : place.file + ":" + std::to_string(place.line);
}

std::string Doubt::Text() const { return (place.file.empty() ? "" : PlaceText() + ": ") + message + " [" + code + "]"; }

std::string Doubt::SubjectText() const {
  if (!subject.empty()) return subject;
  return place.file.empty() ? code : code + " " + PlaceText();
}

bool FailsStrict(std::span<const Doubt> doubts) { return !std::ranges::all_of(doubts, &Doubt::is_note); }

std::optional<DoubtKind> FindDoubtKind(std::string_view code) {
  const auto* const row = std::ranges::find(kDoubtRows, code, &DoubtRow::code);
  if (row == kDoubtRows.end()) return std::nullopt;
  return static_cast<DoubtKind>(row - kDoubtRows.begin());
}

}  // namespace kelpie::trace
