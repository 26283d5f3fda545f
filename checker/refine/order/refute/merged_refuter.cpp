#include "checker/refine/order/refute/merged_refuter.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "checker/refine/order/window_search.h"

namespace kelpie::refine {

MergedRefuter::MergedRefuter(const OrderSetup& setup, std::uint64_t focus)
    : relaxed_(setup, {}),
      probe_steps_(relaxed_.stepper()),
      reader_(relaxed_.setup(), relaxed_.stepper().evaluator(), read_operation(), UINT64_MAX / 2),
      terms_(*relaxed_.setup().program, relaxed_.stepper().evaluator()),
      flow_(terms_, setup.overlooked == OverlookedDependence::kInequalities),
      focus_(focus),
      has_given_up_(program::HasEffects(*setup.program) || setup.budget.start || probe_steps_.hidden().has_rule()) {
  for (const eval::ClaimedAction& hidden : probe_steps_.hidden().claims())
    has_given_up_ = has_given_up_ || !flow_.AddStep({.action = hidden});
}

void MergedRefuter::AddItems(ItemReader::Items& added) {
  for (NewItem& item : added) {
    for (const observe::ObservedStep& step : item.observation.steps)
      has_given_up_ = has_given_up_ || !flow_.AddStep(step);
    items_.Add(std::move(item));
  }
}

bool MergedRefuter::Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms,
                         const std::string& group) {
  const Budget& budget = relaxed_.setup().budget;
  ItemReader::Items added;
  has_given_up_ = has_given_up_ || reader_.Add(event, where, terms, group, added) || reader_.is_loss_cut_off() ||
                  items_.all().size() > budget.orders.events_max || TimeLimit::IsReached(budget.time_limit);
  AddItems(added);
  return !has_given_up_;
}

std::optional<EventReference> MergedRefuter::Finish() {
  constexpr std::size_t kAttemptsMax = 8;
  ItemReader::Items added;
  has_given_up_ = has_given_up_ || reader_.AddOpenEffects(added);
  AddItems(added);
  if (EventReference where; has_given_up_ || items_.Prepare(reader_.is_in_time(), {}, where)) return std::nullopt;
  initial_states_ = relaxed_.InitialStates(reader_);
  const std::vector<OrderItem>& items = items_.all();
  const auto focus = std::ranges::find(items, focus_, [](const OrderItem& item) { return item.where.index; });
  if (initial_states_.empty() || focus == items.end()) return std::nullopt;
  flow_.Finish(initial_states_);
  std::size_t attempt_count = 0;
  for (const auto& [last, kept] : FindSuspects(static_cast<ItemId>(focus - items.begin()))) {
    if (has_given_up_ || ++attempt_count > kAttemptsMax) break;
    if (Refutes(last, kept)) return items[last].where;
  }
  return std::nullopt;
}

ItemId MergedRefuter::Probe(const std::vector<ItemId>& ids, const eval::State& state) {
  const std::vector<OrderItem>& items = items_.all();
  const auto required = std::ranges::find_if(ids, [&](ItemId id) { return !items[id].is_optional; });
  ItemId reach = required == ids.end() ? kNoItem : *required;
  for (const ItemId id : ids) {
    if (reach == kNoItem || std::ranges::any_of(ids, [&](ItemId other) { return items_.IsBefore(other, id); }))
      continue;
    ++work_;
    const Frontier next = probe_steps_.After(state, items[id].observation, items[id].where, HiddenSteps::Use::kNone);
    std::vector<ItemId> rest = ids;
    std::erase(rest, id);
    if (!next.empty()) reach = std::max(reach, Probe(rest, next.front().state));
  }
  return reach;
}

// One value, or two, or one with an event that mentions none, such as a read that finds nothing.
std::multimap<ItemId, MergedRefuter::Values> MergedRefuter::FindSuspects(ItemId focus) {
  constexpr std::size_t kRareMentionsMax = 3;  // of a rare value
  constexpr ItemId kRadius = 400;
  const std::vector<OrderItem>& items = items_.all();
  const auto is_near = [&](ItemId id) { return id + kRadius >= focus && id <= focus + kRadius; };
  std::map<eval::Value, std::set<ItemId>, eval::ValueLess> mentions;
  std::vector<std::pair<Values, std::set<ItemId>>> groups;
  for (ItemId id = 0; id < items.size(); ++id) {
    Values values;
    for (observe::ObservedStep step : items[id].observation.steps)
      flow_.ForEachCopied(step, [&](ValueFlow::Sort, eval::Value& value) { values.insert(value); });
    for (const eval::Value& value : values) mentions[value].insert(id);
    if (values.empty() && items[id].observation.is_seen && id >= focus && is_near(id)) groups.push_back({{}, {id}});
  }
  std::multimap<ItemId, Values> suspects;
  if (mentions.size() < 2) return suspects;
  Values at_focus;
  for (const auto& [value, ids] : mentions) {
    if (ids.contains(focus)) at_focus.insert(value);
    if (ids.size() <= kRareMentionsMax && std::ranges::any_of(ids, is_near)) groups.push_back({{value}, ids});
  }
  const auto fails = [&](const auto& one, const auto& other) {
    std::vector<ItemId> ids;
    std::ranges::set_union(one.second, other.second, std::back_inserter(ids));
    const ItemId reach = ids.back() < focus ? kNoItem : Probe(ids, initial_states_.front());
    Values kept = one.first;
    kept.insert(other.first.begin(), other.first.end());
    if (reach != kNoItem && reach >= focus && !kept.empty()) suspects.emplace(reach, std::move(kept));
    return reach != kNoItem;
  };
  std::erase_if(groups, [&](const auto& group) { return fails(group, group); });
  for (auto one = groups.begin(); one != groups.end(); ++one) {
    for (auto other = groups.begin(); !one->first.empty() && other != one; ++other) fails(*one, *other);
  }
  suspects.emplace(focus, std::move(at_focus));
  return suspects;
}

bool MergedRefuter::Refutes(ItemId last, const Values& kept) {
  std::vector<OrderItem> items = items_.all();
  std::map<ValueFlow::Sort, eval::Value> merged;  // unset: the sort keeps its values
  const auto rename = [&](ValueFlow::Sort sort, eval::Value& value) {
    if (kept.contains(value)) return;
    if (!merged.contains(sort)) merged[sort] = flow_.MayRepresent(sort, value) ? value : eval::Value::Unset();
    if (!merged[sort].is_unset()) value = merged[sort];
  };
  for (OrderItem& item : items) {
    for (observe::ObservedStep& step : item.observation.steps) flow_.ForEachCopied(step, rename);
  }
  const Budget& limits = relaxed_.setup().budget;
  const CutBudget budget{.cuts_max = limits.orders.cuts_max,
                         .memory_max = limits.orders.memory_max,
                         .progress = limits.progress,
                         .time_limit = limits.time_limit,
                         .horizon = last + 1,
                         .goal = last + 1,
                         .has_suspect = true};
  WindowSearch search(relaxed_.setup());
  const OrderAnswer answer = search.Run(items, initial_states_, budget, true);
  work_ += search.cuts();
  has_given_up_ = work_ >= budget.cuts_max;
  return answer.kind == OrderAnswer::Kind::kNone && search.steps().incomplete() == nullptr && !search.steps().error();
}

}  // namespace kelpie::refine
