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

DoubtCode::DoubtCode(DoubtKind of_kind) : is_of_kind_(true) {
  const DoubtRow& row = kDoubtRows[static_cast<std::size_t>(of_kind)];
  assign(row.code);
  is_note_ = row.effect == DoubtEffect::kNote;
  cure_ = row.cure;
}

Doubt::Doubt(DoubtKind kind, Place where, std::string cause, std::string what)
    : DoubtFields{kind, std::move(where), std::move(cause), std::move(what)} {}

Doubt::Doubt(DoubtKind kind, std::string cause) : Doubt(kind, {}, std::move(cause)) {}

std::string DoubtFields::PlaceText() const {
  return place.line == 0 ? place.file : place.file + ":" + std::to_string(place.line);
}

std::string DoubtFields::Text() const {
  return (place.file.empty() ? "" : PlaceText() + ": ") + message + " [" + code + "]";
}

std::string DoubtFields::SubjectText() const {
  if (!subject.empty()) return subject;
  return code + (place.file.empty() ? "" : " " + PlaceText());
}

bool FailsStrict(std::span<const Doubt> doubts) {
  return std::ranges::any_of(doubts, [](const Doubt& doubt) { return !doubt.is_note && !doubt.is_accepted; });
}

std::optional<DoubtKind> FindDoubtKind(std::string_view code) {
  const auto* const row = std::ranges::find(kDoubtRows, code, &DoubtRow::code);
  if (row == kDoubtRows.end()) return std::nullopt;
  return static_cast<DoubtKind>(row - kDoubtRows.begin());
}

}  // namespace kelpie::trace
