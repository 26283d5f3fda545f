// What later events cannot mend: a violation that is certain before the trace has been read to its end.
//
// Events that come before whatever is still to come have to be explained without it. So: an order in which they all
// happen, and of the others as many as one likes, is looked for; when there is none, no order of the whole trace has a
// beginning. The same holds for a part that no later event has to do with, of which all is here.
#include <algorithm>
#include <numeric>
#include <utility>

#include "checker/refine/order/order_check.h"

namespace kelpie::refine {

// --- items

std::optional<std::vector<std::uint32_t>> OrderItems::SettledBy(const std::set<std::string>& nodes) const {
  // What joins events, and effects that are told of at the return alone, may change what is here.
  const bool is_any_open = std::any_of(open_.begin(), open_.end(),
                                       [&](const auto& one) { return !IsBeyondOneOrder(one.second.call, spec_); });
  if (!groups_.empty() || is_any_open) return std::nullopt;
  std::vector<std::uint32_t> settled = chain_lengths_;
  for (const std::string& node : nodes) {
    const auto last = last_of_node_.find(node);
    if (last == last_of_node_.end()) return std::nullopt;
    const OrderItem& item = items_[last->second];
    for (std::uint32_t chain = 0; chain < settled.size(); ++chain) {
      std::uint32_t before = chain < item.clock.size() ? item.clock[chain] : 0;
      if (chain == item.chain) before = item.position + 1;
      settled[chain] = std::min(settled[chain], before);
    }
  }
  return settled;
}

bool OrderItems::IsAnySettled(const std::vector<std::uint32_t>& settled, std::uint64_t index) const {
  return std::any_of(items_.begin(), items_.end(), [&](const OrderItem& item) {
    return item.where.index >= index && !item.is_optional && item.position < settled[item.chain];
  });
}

void OrderItems::LeaveOpen(const std::vector<std::uint32_t>& settled, const std::vector<bool>& is_complete) {
  for (ItemId id = 0; id < items_.size(); ++id) {
    OrderItem& item = items_[id];
    const bool is_settled = item.chain < settled.size() && item.position < settled[item.chain];
    item.is_optional = item.is_optional || !(is_settled || is_complete[id]);
  }
  std::vector<ItemId> order(items_.size());
  std::iota(order.begin(), order.end(), 0);
  Renumber(order);  // chains are optional or not
}

// --- the check

// An event that there is no room for: only what it may read and write is kept.
void OrderCheck::NoteLater(const trace::Event& event) {
  if (later_.nodes.empty()) later_.first = present_;
  later_.nodes.insert(event.id.node);
  const auto is_known = [&](const std::string& node, const std::pair<std::uint64_t, std::uint64_t>& position) {
    const auto last = later_.last.find(node);
    return items_.Reaches(node, position) || (last != later_.last.end() && last->second >= position);
  };
  // What was lost may have happened anywhere.
  for (const trace::EventId& cause : event.causes)
    later_.is_any_lost = later_.is_any_lost || !is_known(cause.node, {cause.incarnation, cause.seq});
  for (const auto& [node, position] : event.vclock)
    later_.is_any_lost =
        later_.is_any_lost || (position.second > 0 && node != event.id.node && !is_known(node, position));
  later_.last[event.id.node] = {event.id.incarnation, event.id.seq};
  later_.is_anything = later_.is_anything || later_.is_any_lost;
  const bool is_place = event.kind == trace::EventKind::kMark || event.kind == trace::EventKind::kEnd;
  if (later_.is_anything || is_place) return;
  later_.is_anything = event.kind != trace::EventKind::kStep && event.kind != trace::EventKind::kObserve;
  if (later_.is_anything) return;
  auto observation = Observe(event);
  later_.is_anything = !observation.ok();  // what is wrong with it nobody asks any more
  if (later_.is_anything || !observation.value().is_seen) return;
  OrderItem item;
  item.observation = std::move(observation.value());
  if (!finder_) finder_.emplace(*program_, search_stepper_.evaluator());
  Footprint footprint = FootprintOf(item, *finder_);
  later_.is_anything = footprint.is_all;
  for (Access& access : footprint.accesses) {
    // All later events are taken for one: parts that they join would be touched anyway.
    auto& keys = later_.keys[{access.slot, access.is_write}];
    if (!access.key) keys.is_whole = true;
    if (access.key && !keys.is_whole) keys.at.insert(std::move(*access.key));
  }
}

Footprint OrderCheck::LaterFootprint() const {
  Footprint footprint;
  footprint.is_all = later_.is_anything;
  for (const auto& [place, keys] : later_.keys) {
    if (keys.is_whole) footprint.accesses.push_back({place.first, std::nullopt, place.second, false});
    for (const eval::Value& key : keys.at) footprint.accesses.push_back({place.first, key, place.second, false});
  }
  return footprint;
}

bool OrderCheck::Refute(const std::vector<std::uint32_t>& settled, bool is_all_known, std::uint64_t cuts_max) {
  if (budget_.start) return false;  // what is known of the first state depends on all events
  OrderItems open = items_;
  EventReference where;
  if (open.Finish(where)) return false;
  Begin();
  // Nothing began where only losses are held.
  if (verdict_.is_final() || walk_.is_sample() || walk_.frontier().empty()) return false;
  std::vector<bool> is_complete(open.all().size(), false);
  if (is_all_known) {
    std::vector<OrderItem> items = open.all();
    FootprintFinder finder(*program_, search_stepper_.evaluator());
    std::vector<Footprint> footprints;
    for (const OrderItem& item : items)
      footprints.push_back(item.is_chosen() ? FootprintOf(item, finder) : Footprint());
    const auto later = static_cast<ItemId>(items.size());
    items.emplace_back().observation.is_seen = true;
    footprints.push_back(LaterFootprint());
    for (const std::vector<ItemId>& part : SplitItems(items, footprints, finder.Judged(), overlooked_)) {
      const bool is_touched = std::find(part.begin(), part.end(), later) != part.end();
      for (const ItemId id : part) {
        if (id != later) is_complete[id] = !is_touched;
      }
    }
  }
  open.LeaveOpen(settled, is_complete);
  steps_.Reset();
  const OrderAnswer answer = Search(open.all(), cuts_max, true);
  cuts_before_ += answer.cuts;
  const bool is_sure = steps_.incomplete() == nullptr && !steps_.error() && !open.is_loss_cut_off();
  if (answer.kind != OrderAnswer::Kind::kNone || !is_sure) return false;
  items_ = std::move(open);
  is_refuted_ = true;
  return true;
}

bool OrderCheck::IsRefuted(const std::set<std::string>& nodes, std::uint64_t index) {
  constexpr std::uint64_t kCutsMax = 100'000;
  if (verdict_.is_final() || !is_any_seen_ || !later_.nodes.empty()) return false;
  const auto settled = items_.SettledBy(nodes);
  if (!settled || !items_.IsAnySettled(*settled, index)) return false;
  return Refute(*settled, false, std::min(kCutsMax, budget_.orders.cuts_max));
}

// There was no room for all events, and those that are here may do.
void OrderCheck::DecideWithoutLater() {
  auto settled = items_.SettledBy(later_.nodes);
  if (!settled || later_.is_any_lost) settled.emplace();
  // The last event of a group, which is its step, may be one that is not here.
  if (!items_.has_open_groups() && Refute(*settled, true, budget_.orders.cuts_max)) return;
  if (verdict_.is_final()) return;
  verdict_.HitLimit({"max-open", budget_.orders.events_max, "--max-open"}, later_.first);
}

}  // namespace kelpie::refine
