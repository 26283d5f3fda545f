#include "checker/report/entity_report.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <tuple>

#include "checker/report/phrases.h"
#include "checker/report/text/entity_text.h"
#include "trace/file/json_builder.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::report {

bool EntityExample::Precedes(const EntityExample& other) const {
  const auto rank = [](const EntityExample& one) {
    return std::tie(one.lacks_first_lines, one.is_assumed, one.line_count, one.index, one.key);
  };
  return rank(*this) < rank(other);
}

void AddCause(EntityCause added, std::vector<EntityCause>& causes) {
  const auto known = std::ranges::find(causes, added.title, &EntityCause::title);
  if (known == causes.end()) return causes.push_back(std::move(added));
  known->former_titles.merge(added.former_titles);
  known->count += added.count;
  known->timeline += added.timeline;
  if (added.first.Precedes(known->first)) known->first = added.first;
  if (known->last.Precedes(added.last)) known->last = added.last;
  if (added.example.Precedes(known->example)) known->example = added.example;
}

void EntityCounts::operator+=(const EntityCounts& other) {
  all += other.all;
  assumed += other.assumed;
  open += other.open;
  pending += other.pending;
  forgotten += other.forgotten;
}

const EntityCause* EntityReport::FindDecidingCause(bool is_followed) const {
  using enum refine::Verdict;
  const std::array ranked = is_followed ? std::array{kViolates, kEvaluation, kBadInput, kInconclusive}
                                        : std::array{kEvaluation, kBadInput, kViolates, kInconclusive};
  for (const refine::Verdict verdict : ranked) {
    const auto cause = std::ranges::find_if(
        causes, [&](const EntityCause& one) { return one.verdict == verdict && !one.is_accepted; });
    if (cause != causes.end()) return &*cause;
  }
  return nullptr;
}

std::uint64_t EntityReport::CountOf(refine::Verdict verdict) const {
  std::uint64_t count = 0;
  for (const EntityCause& cause : causes) count += cause.verdict == verdict && !cause.is_accepted ? cause.count : 0;
  return count;
}

std::uint64_t EntityReport::CountAccepted() const {
  std::uint64_t count = 0;
  for (const EntityCause& cause : causes) count += cause.is_accepted ? cause.count : 0;
  return count;
}

std::string EntityFailureText(const EntityFailure& failure) {
  return FailurePlaceText(failure) + (failure.key.empty() ? "" : ": entity " + Shorten(failure.key, 200)) + ": " +
         trace::PrintableLine(failure.cause);
}

std::string EntityFailureJson(const EntityFailure& failure, bool is_accepted) {
  trace::file::JsonBuilder json;
  json.Object().Key("entity").Text(failure.key).Key("verdict").Text(refine::NameOf(failure.verdict));
  json.Key("cause").Text(failure.cause).Key("accepted").Boolean(is_accepted);
  return json.Key("file").Text(failure.file).Key("line").Number(failure.line).End().text();
}

trace::Doubt AssumedEntitiesDoubt(std::uint64_t count) {
  return {trace::DoubtKind::kAssumedEntity, "Init does not explain the lines of " + std::to_string(count) +
                                                (count == 1 ? " entity, so it was" : " entities, so they were") +
                                                " taken to have begun before the log"};
}

trace::Doubt LateLinesDoubt(trace::Place first, std::uint64_t count, bool is_at_failure) {
  return trace::Doubt(trace::DoubtKind::kTimeGoesBack, std::move(first),
                      is_at_failure ? "by its time stamp this line may precede the one at which its entity has failed"
                                    : "the time stamp of this line is before that of an earlier step of its entity, so "
                                      "either order of them was accepted")
      .WithKey(is_at_failure ? "failure" : "entity", count);
}

void SortDoubts(trace::Doubts& doubts) {
  std::ranges::sort(doubts, {}, [](const trace::Doubt& one) {
    return std::tuple(std::string_view(one.code), std::string_view(one.place.file), one.place.line,
                      std::string_view(one.message));
  });
}

}  // namespace kelpie::report
