#include "checker/diff/causality.h"

#include <algorithm>

namespace kelpie::diff {

void Causality::Join(const Past& more, Past& past) {
  for (const std::uint64_t number : more) {
    const auto at = std::lower_bound(past.begin(), past.end(), number);
    if (at == past.end() || *at != number) past.insert(at, number);
  }
}

void Causality::JoinPastAt(const std::string& node, Position position, Past& past) const {
  const auto found = nodes_.find(node);
  if (found == nodes_.end()) return;
  const std::deque<Entry>& entries = found->second;
  if (entries.back().position <= position) return Join(entries.back().past, past);
  const auto later = std::ranges::upper_bound(entries, position, {}, &Entry::position);
  if (later != entries.begin()) Join(std::prev(later)->past, past);
}

Causality::Past Causality::PastOf(const trace::Event& event) const {
  Past past;
  JoinPastAt(event.id.node, {event.id.incarnation, event.id.seq}, past);
  for (const trace::EventId& cause : event.causes) JoinPastAt(cause.node, {cause.incarnation, cause.seq}, past);
  for (const auto& [node, position] : event.vclock) JoinPastAt(node, position, past);
  for (const auto& [object, version] : event.versions) {
    if (const auto found = objects_.find(object); found != objects_.end()) Join(found->second, past);
  }
  return past;
}

void Causality::Note(const trace::Event& event, const Past& past, std::uint64_t step_count) {
  // A node that takes no steps, and only hears of others, would collect all of them.
  const Past recent(past.end() - static_cast<std::ptrdiff_t>(std::min(past.size(), kPastMax)), past.end());
  std::deque<Entry>& entries = nodes_[event.id.node];
  if (entries.empty() || entries.back().past != recent)
    entries.push_back({{event.id.incarnation, event.id.seq}, recent});
  while (entries.size() > 1 && IsOld(entries.front().past, step_count)) entries.pop_front();
  for (const auto& [object, version] : event.versions) objects_[object] = recent;
  if (objects_.size() < objects_max_) return;
  std::erase_if(objects_, [&](const auto& object) { return IsOld(object.second, step_count); });
  objects_max_ = std::max(objects_max_, 2 * objects_.size());
}

}  // namespace kelpie::diff
