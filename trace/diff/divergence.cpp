#include "trace/diff/divergence.h"

#include <algorithm>

namespace kelpie::trace::diff {

namespace {

// Events that must agree behind an insertion before it is called one; fewer at a history's end.
// One equal event is little: nodes repeat themselves.
constexpr std::size_t kAgreementMin = 3;

bool HaveEqualContent(const Event& left, Event right, const IgnoredFields& ignored) {
  right.id = left.id;
  return CompareEvents(left, right, ignored).empty();
}

// Do the sides agree from these places on, for long enough or to a history's end?
bool AgreeFrom(const Ahead& left, std::size_t i, const Ahead& right, std::size_t j, const IgnoredFields& ignored) {
  const std::size_t left_count = left.events.size() - i;
  const std::size_t right_count = right.events.size() - j;
  const std::size_t count = std::min({left_count, right_count, kAgreementMin});
  const bool is_end = (left_count == count && left.is_whole) || (right_count == count && right.is_whole);
  if (count < kAgreementMin && !is_end) return false;
  for (std::size_t k = 0; k < count; ++k) {
    if (!HaveEqualContent(left.events[i + k], right.events[j + k], ignored)) return false;
  }
  return count > 0;
}

// The least number of next events, two at least, that are the same on both sides in some order; 0: none.
// Equality is transitive, so each left event can take the first free partner.
std::size_t ReorderedCount(const Ahead& left, const Ahead& right, const IgnoredFields& ignored) {
  const std::size_t count_max = std::min(left.events.size(), right.events.size());
  std::vector<bool> is_paired(count_max);  // by right event
  std::size_t last_paired = 0;
  for (std::size_t i = 0; i < count_max; ++i) {
    std::size_t j = 0;
    while (j < count_max && (is_paired[j] || !HaveEqualContent(left.events[i], right.events[j], ignored))) ++j;
    if (j == count_max) break;
    is_paired[j] = true;
    last_paired = std::max(last_paired, j);
    if (i > 0 && last_paired == i) return i + 1;
  }
  return 0;
}

}  // namespace

std::string_view NameOf(DivergenceKind kind) {
  switch (kind) {
    case DivergenceKind::kNone: return "none";
    case DivergenceKind::kContent: return "content";
    case DivergenceKind::kOrderFacts: return "order_facts";
    case DivergenceKind::kReordered: return "reordered";
    case DivergenceKind::kInserted: return "inserted";
    case DivergenceKind::kRemoved: return "removed";
    case DivergenceKind::kLeftEnds: return "left_ends";
    case DivergenceKind::kRightEnds: return "right_ends";
    case DivergenceKind::kLeftMissing: return "left_missing";
    case DivergenceKind::kRightMissing: return "right_missing";
    case DivergenceKind::kUnaligned: return "unaligned";
  }
  return "";
}

bool IsAboutOrder(const FieldDifference& field) {
  return field.field == "causes" || field.field == "vclock" || field.field.rfind("versions.", 0) == 0;
}

Divergence Classify(const Ahead& left, const Ahead& right, const std::vector<FieldDifference>& fields,
                    const IgnoredFields& ignored) {
  const std::size_t left_count = left.events.size();
  const std::size_t right_count = right.events.size();
  if (left_count == 0 && right_count == 0) return {};
  if (left_count == 0) return {DivergenceKind::kLeftEnds, 0};
  if (right_count == 0) return {DivergenceKind::kRightEnds, 0};
  const bool is_same_place = !fields.empty();
  if (is_same_place && std::all_of(fields.begin(), fields.end(), IsAboutOrder)) return {DivergenceKind::kOrderFacts, 0};
  IgnoredFields with_order = ignored;
  for (const char* field : {"causes", "vclock", "versions"}) (void)with_order.Add(field);  // there are such fields
  if (const std::size_t count = ReorderedCount(left, right, with_order); count > 0)
    return {DivergenceKind::kReordered, count};
  // Before an insertion is looked for: where few actions repeat, what follows may agree with both.
  if (is_same_place && AgreeFrom(left, 1, right, 1, with_order)) return {DivergenceKind::kContent, 0};
  for (std::size_t count = 1; count < std::max(left_count, right_count); ++count) {
    if (count < right_count && AgreeFrom(left, 0, right, count, with_order)) return {DivergenceKind::kInserted, count};
    if (count < left_count && AgreeFrom(left, count, right, 0, with_order)) return {DivergenceKind::kRemoved, count};
  }
  return {is_same_place ? DivergenceKind::kContent : DivergenceKind::kUnaligned, 0};
}

}  // namespace kelpie::trace::diff
