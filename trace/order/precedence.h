// Which earlier events an event follows: the causal order as edges.
//
//   Precedence precedence(header.clock_error_ns);
//   std::vector<std::uint32_t> direct = precedence.Add(event);   // numbers of earlier events, from 0
//
// Events are added in canonical order, as MergedTrace gives them out. An event follows another exactly when edges lead
// there: same node, causes, vector clocks, versions of one object, hybrid time beyond the clock error.
// Cost: O(nodes log events) an event. Memory: the events that are kept, and one for each node and each object.
#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "trace/value/event.h"

namespace kelpie::trace::order {

// `Ref` is what the caller knows an event by.
template <typename Ref>
class BasicPrecedence {
 public:
  using Position = std::pair<std::uint64_t, std::uint64_t>;  // incarnation, seq

  // An edge to an event before the last `kept_count` ones may be missing.
  explicit BasicPrecedence(std::optional<std::int64_t> clock_error_ns, std::uint64_t kept_count = UINT64_MAX)
      : clock_error_ns_(clock_error_ns), kept_count_(kept_count) {}

  // Appends the direct predecessors to `direct`, some perhaps twice.
  void Add(const Event& event, const Ref& own, std::vector<Ref>& direct) {
    const Position position = {event.id.incarnation, event.id.seq};
    Lane& lane = lanes_[event.id.node];
    AddUpTo(lane, position, direct);
    for (const EventId& cause : event.causes) AddUpTo(cause.node, {cause.incarnation, cause.seq}, direct);
    for (const auto& [node, known] : event.vclock) {
      if (node != event.id.node) AddUpTo(node, known, direct);
    }
    for (const auto& [object, version] : event.versions) {
      const auto [last, is_new] = versioned_.try_emplace(object, own);
      if (!is_new) direct.push_back(std::exchange(last->second, own));
    }
    if (clock_error_ns_ && *clock_error_ns_ >= 0 && event.hybrid_ns) {
      AddEarlier(lane, *event.hybrid_ns, direct);
      // What follows this event follows the earlier ones of its node too, so those that end later are of no use.
      const std::int64_t end_ns = *event.hybrid_ns + event.uncertainty_ns;
      while (!lane.timed.empty() && lane.timed.back().key > end_ns) lane.timed.pop_back();
      lane.timed.push_back({end_ns, count_, own});
    }
    if (!lane.events.empty()) {
      const Position& last = lane.events.back().key;
      if (position != Position(last.first, last.second + 1)) lane.gaps.emplace_back(last, position);
    }
    lane.events.push_back({position, count_, own});
    ++count_;
    Forget(lane.events);
    Forget(lane.timed);
  }

  // Was that event, or a later one of its node, added?
  [[nodiscard]] bool Reaches(const std::string& node, const Position& position) const {
    const auto lane = lanes_.find(node);
    return lane != lanes_.end() && lane->second.events.back().key >= position;
  }

  // Was there an event of that node before, and not that one? Then it was lost, whatever the node said later.
  [[nodiscard]] bool IsLeftOut(const std::string& node, const Position& position) const {
    const auto lane = lanes_.find(node);
    if (lane == lanes_.end()) return false;
    const auto& gaps = lane->second.gaps;
    const auto gap = std::ranges::partition_point(gaps, [&](const auto& one) { return one.second <= position; });
    return lane->second.events.back().key < position || (gap != gaps.end() && gap->first < position);
  }

 private:
  template <typename Key>
  struct Entry {
    Key key;
    std::uint64_t number = 0;
    Ref ref;
  };
  struct Lane {
    std::vector<Entry<Position>> events;
    std::vector<Entry<std::int64_t>> timed;           // those with a hybrid time, which does not decrease
    std::vector<std::pair<Position, Position>> gaps;  // neighbours with other positions between them
  };

  // A named event that nobody recorded was lost by its node: what that node has before it precedes, too.
  static void AddUpTo(const Lane& lane, const Position& position, std::vector<Ref>& direct) {
    const auto is_before = [&](const Entry<Position>& one) { return one.key <= position; };
    if (!lane.events.empty() && is_before(lane.events.back())) return direct.push_back(lane.events.back().ref);
    const auto behind = std::ranges::partition_point(lane.events, is_before);
    if (behind != lane.events.begin()) direct.push_back(std::prev(behind)->ref);
  }
  void AddUpTo(const std::string& node, const Position& position, std::vector<Ref>& direct) const {
    if (const auto lane = lanes_.find(node); lane != lanes_.end()) AddUpTo(lane->second, position, direct);
  }

  void AddEarlier(const Lane& own, std::int64_t time_ns, std::vector<Ref>& direct) const {
    // Those apart by more than the error; a difference of two times may not fit, a sum of one and the error neither.
    const auto is_apart = [&](const Entry<std::int64_t>& one) {
      const std::uint64_t distance_ns = static_cast<std::uint64_t>(time_ns) - static_cast<std::uint64_t>(one.key);
      return one.key < time_ns && distance_ns > static_cast<std::uint64_t>(*clock_error_ns_);
    };
    for (const auto& [node, lane] : lanes_) {
      const auto near = std::ranges::partition_point(lane.timed, is_apart);
      if (&lane != &own && near != lane.timed.begin()) direct.push_back(std::prev(near)->ref);
    }
  }

  // Drops the older half of the entries once that half is old, so that each entry is moved once on average.
  template <typename Entries>
  void Forget(Entries& entries) const {
    const std::size_t half = entries.size() / 2;
    if (half > 0 && count_ - entries[half].number > kept_count_)
      entries.erase(entries.begin(), entries.begin() + static_cast<std::ptrdiff_t>(half));
  }

  std::optional<std::int64_t> clock_error_ns_;
  std::uint64_t kept_count_;
  std::unordered_map<std::string, Lane> lanes_;
  std::unordered_map<std::string, Ref> versioned_;  // object -> the last event that names it
  std::uint64_t count_ = 0;
};

// For a caller that holds all events, and knows them by their numbers.
class Precedence {
 public:
  explicit Precedence(std::optional<std::int64_t> clock_error_ns) : edges_(clock_error_ns) {}

  // Sorted, each once.
  [[nodiscard]] std::vector<std::uint32_t> Add(const Event& event) {
    std::vector<std::uint32_t> direct;
    edges_.Add(event, count_++, direct);
    std::ranges::sort(direct);
    direct.erase(std::unique(direct.begin(), direct.end()), direct.end());
    return direct;
  }

 private:
  BasicPrecedence<std::uint32_t> edges_;
  std::uint32_t count_ = 0;
};

}  // namespace kelpie::trace::order
