#include "checker/entities/entity_orders.h"

#include <algorithm>
#include <bit>
#include <optional>
#include <utility>

#include "checker/entities/entity_starts.h"
#include "checker/entities/time/late_lines.h"
#include "checker/refine/event_stepper.h"
#include "checker/refine/order/cut_search.h"
#include "checker/value/value_order.h"

namespace kelpie::entities {

namespace {

constexpr std::size_t kWindow = 64;  // lines

// The steps of the search: which line may come next after a cut, and what it does.
class EntityOrders {
 public:
  EntityOrders(EntitySide& side, const std::string& key, const std::vector<EntityLine>& lines)
      : side_(side), steps_(*side.stepper()), lines_(lines) {
    const LineOrder& order = side.setup().order;
    LineTimes distant;
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const bool is_taken = side.Map(lines[i], key) == EntitySide::Mapped::kTaken;
      observations_.push_back(is_taken ? std::optional(side.observation()) : std::nullopt);
      times_.push_back(is_taken ? OwnTimeOf(side, lines[i]) : std::nullopt);
      if (i >= kWindow && !IsNodelessTick(i - kWindow)) order.Note(lines[i - kWindow], distant);
      is_complete_ = is_complete_ && is_taken && (IsNodelessTick(i) || !order.IsConcurrent(distant, lines[i]));
    }
    for (std::size_t i = 0; order.are_nodes_concurrent && i < lines.size(); ++i) {
      std::optional<std::int64_t>& latest = latest_times_.emplace_back();
      for (std::size_t j = i + 1; times_[i] && !IsNodelessTick(i) && j < std::min(lines.size(), i + kWindow); ++j) {
        if (!IsNodelessTick(j) && order.AreConcurrent(lines[i], lines[j])) latest = std::max(latest, times_[j]);
      }
    }
  }

  Orders Run(const refine::Frontier& start, const Segment& segment) {
    const EntityLine* const first = segment.origin.kind == Origin::Kind::kEntityStart ? FindFirstRead(lines_) : nullptr;
    for (const refine::Candidate& candidate : start) search_.Add({.candidate = candidate, .clock_line = first});
    const auto expand = [&](std::size_t node) { Expand(node, segment.earlier_count + search_.depth() + 1); };
    if (!search_.Run(20'000 + 16 * lines_.size(), expand)) is_complete_ = false;
    std::size_t layer = search_.last_layer();
    const auto shown = std::ranges::max_element(nodes_.begin() + static_cast<std::ptrdiff_t>(layer), nodes_.end(), {},
                                                [](const Node& one) { return FirstViolationOf(one.candidate); });
    Orders found{.order = OrderTo(static_cast<std::size_t>(shown - nodes_.begin())),
                 .is_complete = is_complete_ && steps_.incomplete() == nullptr && !steps_.error()};
    if (search_.depth() < lines_.size()) return found;
    for (; layer < nodes_.size(); ++layer) found.frontier.push_back(std::move(nodes_[layer].candidate));
    return found;
  }

 private:
  // The lines before `first` have happened, and those that `later` has from there on.
  struct Cut {
    std::size_t first = 0;
    std::uint64_t later = 0;
    bool operator==(const Cut&) const = default;

    [[nodiscard]] bool Has(std::size_t line) const {
      return line < first || (line - first < kWindow && ((later >> (line - first)) & 1U) != 0);
    }
    [[nodiscard]] Cut With(std::size_t line) const {
      const std::uint64_t bits = later | std::uint64_t{1} << (line - first);
      const auto done = static_cast<std::size_t>(std::countr_one(bits));
      return {first + done, done == kWindow ? 0 : bits >> done};
    }
  };
  struct Node {
    Cut cut = {};
    refine::Candidate candidate;
    std::size_t parent = SIZE_MAX;
    std::size_t line = 0;  // that led here
    // The tick or the line of EntityStart that has set the clock. Null: a step of the entity has followed it.
    const EntityLine* clock_line = nullptr;

    [[nodiscard]] std::uint64_t Hash() const {
      return eval::MixHash(eval::MixHash(eval::HashState(candidate.state), cut.first), cut.later);
    }
    [[nodiscard]] bool IsSame(const Node& other) const {
      return cut == other.cut && clock_line == other.clock_line &&
             eval::SameState(candidate.state, other.candidate.state) &&
             liveness::IsSame(candidate.owed, other.candidate.owed);
    }
    [[nodiscard]] bool IsPreferredTo(const Node& same) const { return refine::IsPreferred(candidate, same.candidate); }
  };

  [[nodiscard]] bool IsNodelessTick(std::size_t line) const { return entities::IsNodelessTick(side_, lines_[line]); }

  // Requires: `before` stands before `line`.
  [[nodiscard]] bool MayPrecede(std::size_t line, std::size_t before) const {
    const LineOrder& order = side_.setup().order;
    // No line happens before its own time, whichever line has shown that time first.
    if (times_[line] && observe::TimeOfTick(lines_[before].event))
      return times_[line] < times_[before] && MayPrecedeTick(order, lines_[before], lines_[line]);
    if (IsNodelessTick(line)) return times_[line] <= latest_times_[before];
    return order.AreConcurrent(lines_[before], lines_[line]);
  }

  [[nodiscard]] bool IsReady(const Cut& cut, std::size_t line) const {
    for (std::size_t before = cut.first; before < line; ++before) {
      if (!cut.Has(before) && !MayPrecede(line, before)) return false;
    }
    return !cut.Has(line);
  }

  // A line that is at most a little late happens at its own time, unless it follows a later step of its entity.
  [[nodiscard]] bool IsPastOwnTime(const Node& node, std::size_t line) const {
    const LineOrder& order = side_.setup().order;
    const EntityLine& late = lines_[line];
    const EntityLine* const ahead = node.clock_line;
    if (ahead == nullptr || !times_[line] || times_[line] >= times_[static_cast<std::size_t>(ahead - lines_.data())])
      return false;
    if (order.are_nodes_concurrent && &late < ahead) return true;
    return MayPrecedeTick(order, *ahead, late) &&
           order.MayBeLate(late.time_ns.value_or(LineTimes::kNone), ahead->time_ns.value_or(LineTimes::kNone));
  }

  void Expand(std::size_t node, std::uint64_t number) {
    const Cut cut = nodes_[node].cut;
    for (std::size_t line = cut.first; line < std::min(lines_.size(), cut.first + kWindow); ++line) {
      const std::optional<observe::Observation>& observation = observations_[line];
      if (!observation || !IsReady(cut, line) || IsPastOwnTime(nodes_[node], line)) continue;
      const EntityLine* const tick = observe::TimeOfTick(lines_[line].event) ? &lines_[line] : nullptr;
      refine::Frontier next = {nodes_[node].candidate};
      steps_.Advance(next, *observation, side_.Where(lines_[line], number));
      for (refine::Candidate& candidate : next) search_.Add({cut.With(line), std::move(candidate), node, line, tick});
    }
  }

  // The lines that lead to the node, and then the others as they were read.
  [[nodiscard]] std::vector<std::size_t> OrderTo(std::size_t node) const {
    // A step must not seem to happen at the time of a tick that has overtaken it.
    while (node < nodes_.size() && nodes_[node].parent != SIZE_MAX && IsNodelessTick(nodes_[node].line) &&
           nodes_[node].cut.first < nodes_[node].line)
      node = nodes_[node].parent;
    std::vector<std::size_t> order;
    const Cut cut = node < nodes_.size() ? nodes_[node].cut : Cut();
    for (; node < nodes_.size() && nodes_[node].parent != SIZE_MAX; node = nodes_[node].parent)
      order.push_back(nodes_[node].line);
    std::ranges::reverse(order);
    for (std::size_t line = cut.first; line < lines_.size(); ++line) {
      if (!cut.Has(line)) order.push_back(line);
    }
    return order;
  }

  EntitySide& side_;
  refine::EventStepper steps_;
  const std::vector<EntityLine>& lines_;
  std::vector<std::optional<observe::Observation>> observations_;  // absent: the mapping fails on the line
  std::vector<std::optional<std::int64_t>> times_;                 // as EntityTick reads them
  // Where the nodes are concurrent, for each step: the latest time of the later steps that may precede it.
  std::vector<std::optional<std::int64_t>> latest_times_;
  refine::CutSearch<Node> search_;
  std::vector<Node>& nodes_ = search_.nodes();
  bool is_complete_ = true;
};

}  // namespace

Orders SearchEntityOrders(EntitySide& side, const std::string& key, const std::vector<EntityLine>& lines,
                          const refine::Frontier& start, const Segment& segment) {
  return EntityOrders(side, key, lines).Run(start, segment);
}

}  // namespace kelpie::entities
