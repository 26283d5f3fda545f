#include "checker/refine/recovery/tied_events.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"

namespace kelpie::refine {

bool TiedEvents::IsLater(const trace::Event& event) const {
  if (!end_ns_ || !event.hybrid_ns) return !end_ns_;
  const auto distance_ns = static_cast<std::uint64_t>(*event.hybrid_ns) - static_cast<std::uint64_t>(*end_ns_);
  return *event.hybrid_ns > *end_ns_ && distance_ns > static_cast<std::uint64_t>(clock_error_ns_);
}

bool TiedEvents::EndsBefore(const trace::Event& event) {
  if (end_ns_ && IsLater(event)) return true;
  is_split_ |= events_.size() == kEventsMax;
  return events_.size() == kEventsMax;
}

void TiedEvents::Add(const trace::Event& event, observe::Observation observation, const EventReference& where) {
  if (empty()) {
    precedence_ = trace::order::Precedence(clock_error_ns_);
    pasts_.clear();
    events_.clear();
    taken_.reset();
    is_split_ = !IsLater(event);
  }
  Set past;
  for (const std::uint32_t earlier : precedence_.Add(event)) past |= pasts_[earlier];
  pasts_.push_back(past);
  if (!observation.is_seen) return;
  pasts_.back().set(events_.size());
  events_.push_back({std::move(observation), where, past});
  if (event.hybrid_ns) end_ns_ = std::max(end_ns_.value_or(INT64_MIN), *event.hybrid_ns + event.uncertainty_ns);
}

TiedEvents::Plan TiedEvents::Order(EventStepper& steps, const Frontier& frontier, std::uint64_t suspect) {
  KELPIE_ASSERT(!empty(), "some event is left");
  Plan plan{.is_complete = !is_split_};
  std::size_t first = 0;
  while (taken_[first]) ++first;
  bool has_choice = false;
  for (std::size_t i = first + 1; i < events_.size(); ++i) has_choice |= IsNext(i, taken_);
  if (!has_choice) {
    taken_.set(first);
    plan.moves.push_back({{}, &events_[first]});
    return plan;
  }
  struct TiedCut {
    Set events;
    Frontier frontier;
    std::size_t parent = 0;
    std::size_t last = 0;
  };
  std::vector<TiedCut> cuts = {{taken_, frontier}};
  TiedCut rejected;
  const auto rank = [&](const TiedCut& cut) {
    return std::pair(cut.events.any() && events_[cut.last].where.index == suspect, cut.events.count());
  };
  steps.Reset();
  for (std::size_t at = 0, larger = 1; at < cuts.size(); ++at) {
    if (at == larger) larger = cuts.size();
    for (std::size_t i = first; i < events_.size(); ++i) {
      if (!IsNext(i, cuts[at].events)) continue;
      TiedCut next{Set(cuts[at].events).set(i), cuts[at].frontier, at, i};
      const auto known = std::ranges::find(cuts.begin() + larger, cuts.end(), next.events, &TiedCut::events);
      if (known == cuts.end() && cuts.size() - larger == kCutsMax) {
        plan.is_complete = false;
        continue;
      }
      steps.Advance(next.frontier, events_[i].observation, events_[i].where);
      if (next.frontier.empty()) {
        if (rank(next) > rank(rejected)) rejected = next;
      } else if (known == cuts.end()) {
        cuts.push_back(std::move(next));
      } else {
        known->frontier.insert(known->frontier.end(), next.frontier.begin(), next.frontier.end());
        MergeEqual(known->frontier);
      }
    }
  }
  plan.is_complete &= steps.incomplete() == nullptr;
  if (cuts.back().events.count() < events_.size()) cuts.push_back(rejected);
  taken_ = cuts.back().events;
  plan.after = std::move(cuts.back().frontier);
  for (std::size_t at = cuts.size() - 1; at != 0; at = cuts[at].parent)
    plan.moves.push_back({std::move(cuts[cuts[at].parent].frontier), &events_[cuts[at].last]});
  std::ranges::reverse(plan.moves);
  return plan;
}

}  // namespace kelpie::refine
