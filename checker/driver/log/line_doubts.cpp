#include "checker/driver/log/line_doubts.h"

#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

void LineDoubts::NoteUnprefixed(bool is_step, const trace::Place& place) {
  ++unprefixed_count_;
  if (is_step && !has_unprefixed_step()) first_unprefixed_ = place;
}

void LineDoubts::NoteContinuation(trace::file::Continuation::Role role, bool is_wanted, const trace::Place& place) {
  if (first_wanted_) return;
  const auto open = open_blocks_.find(place.file);
  if (open == open_blocks_.end()) {
    if (is_wanted) open_blocks_.emplace(place.file, Block{place, place.line});
  } else if (place.line > open->second.last_line + 1) {
    first_wanted_ = open->second.wanted;
  } else if (place.line == open->second.last_line + 1) {
    ++open->second.last_line;
    if (role == trace::file::Continuation::Role::kFrame) open_blocks_.erase(open);
  }
}

void LineDoubts::NoteDeclared(trace::DoubtKind kind, const trace::Place& place) {
  constexpr std::size_t kPlacesMax = 1'000;
  Declared& declared = declared_[kind];
  std::uint64_t& last = declared.last_lines[place.file];
  if (place.line <= last) return;
  last = place.line;
  ++declared.count;
  if (declared.places.size() < kPlacesMax) declared.places.emplace(place.file, place.line);
}

trace::Doubts LineDoubts::OfContinuedLines() const {
  trace::Doubts doubts;
  if (first_wanted_ || !open_blocks_.empty()) {
    doubts.emplace_back(trace::DoubtKind::kContinuedLine,
                        first_wanted_ ? *first_wanted_ : open_blocks_.begin()->second.wanted,
                        "a rule would take this line, but it seems to continue the record before it, so it was not "
                        "checked; describe such lines in IgnoredLines, or give each step the prefix of a record");
  }
  if (has_doubtful_step()) {
    doubts.emplace_back(trace::DoubtKind::kContinuedLine, first_unprefixed_,
                        "a rule took this line, but it lacks the time stamp or level of the record before it, and may "
                        "only continue that; let the rules require the prefix, or accept this doubt if such lines are "
                        "steps");
  }
  return doubts;
}

trace::Doubts LineDoubts::WithoutDeclared(trace::Doubts doubts) const {
  for (const auto& entry : declared_) {
    const Declared& declared = entry.second;
    const auto is_of_kind = [&](const trace::Doubt& one) { return one.is(entry.first); };
    std::uint64_t count = 0;
    for (const trace::Doubt& doubt : doubts) count += is_of_kind(doubt) ? doubt.count : 0;
    std::erase_if(doubts, [&](const trace::Doubt& one) {
      return is_of_kind(one) && (count == declared.count || declared.places.contains({one.place.file, one.place.line}));
    });
  }
  return doubts;
}

}  // namespace kelpie::driver
