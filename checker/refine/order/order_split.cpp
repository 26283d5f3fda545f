#include "checker/refine/order/order_split.h"

#include <map>
#include <numeric>
#include <unordered_map>

#include "checker/value/value_order.h"

namespace kelpie::refine {

namespace {

// Sets of items that grow together.
class Joined {
 public:
  explicit Joined(std::size_t count) : parent_(count) { std::iota(parent_.begin(), parent_.end(), 0); }

  ItemId Root(ItemId item) {
    while (parent_[item] != item) item = parent_[item] = parent_[parent_[item]];
    return item;
  }
  void Join(ItemId a, ItemId b) { parent_[std::max(Root(a), Root(b))] = std::min(Root(a), Root(b)); }
  void Join(const std::vector<ItemId>& items) {
    for (const ItemId item : items) Join(items.front(), item);
  }

 private:
  std::vector<ItemId> parent_;
};

// Who looks at a variable, or changes it.
struct Uses {
  std::vector<ItemId> writers;  // of all of it
  std::vector<ItemId> readers;
  struct AtKey {
    std::vector<ItemId> writers;
    std::vector<ItemId> readers;
  };
  std::unordered_map<eval::Value, AtKey, eval::ValueHash, eval::ValueSame> at;
};

void JoinUsers(const Uses& uses, Joined& joined) {
  std::vector<ItemId> together = uses.writers;
  for (const auto& [key, at] : uses.at) {
    if (at.writers.empty() && uses.writers.empty()) continue;
    const ItemId first = (at.writers.empty() ? at.readers : at.writers).front();
    for (const ItemId item : at.writers) joined.Join(first, item);
    for (const ItemId item : at.readers) joined.Join(first, item);
    if (!uses.writers.empty() || !uses.readers.empty()) together.push_back(first);
  }
  if (!together.empty()) together.insert(together.end(), uses.readers.begin(), uses.readers.end());
  joined.Join(together);
}

// Those that write into what one conjunct of an invariant reads. Of \A k : P(k) each k is a conjunct of its own.
void JoinWriters(const Footprint& judged, const std::vector<Uses>& uses, Joined& joined) {
  std::vector<ItemId> together;
  std::map<eval::Value, std::vector<ItemId>, eval::ValueLess> by_key;
  const auto add = [&together](const std::vector<ItemId>& items) {
    together.insert(together.end(), items.begin(), items.end());
  };
  const auto add_slot = [&](const Uses& slot) {
    add(slot.writers);
    for (const auto& [key, at] : slot.at) add(at.writers);
  };
  if (judged.is_all) {
    for (const Uses& slot : uses) add_slot(slot);
  }
  for (const Access& access : judged.accesses) {
    if (access.slot >= uses.size()) continue;  // no item uses it
    const Uses& slot = uses[access.slot];
    if (access.is_each) {
      add(slot.writers);
      for (const auto& [key, at] : slot.at) {
        std::vector<ItemId>& writers = by_key[key];
        writers.insert(writers.end(), at.writers.begin(), at.writers.end());
      }
    } else if (access.key) {
      add(slot.writers);
      if (const auto at = slot.at.find(*access.key); at != slot.at.end()) add(at->second.writers);
    } else {
      add_slot(slot);
    }
  }
  const bool is_any_always = !together.empty();
  for (const auto& [key, writers] : by_key) {
    joined.Join(writers);
    if (is_any_always && !writers.empty()) together.push_back(writers.front());
  }
  joined.Join(together);
}

}  // namespace

std::vector<std::vector<ItemId>> SplitItems(const std::vector<OrderItem>& items,
                                            const std::vector<Footprint>& footprints,
                                            const std::vector<Footprint>& judged, OverlookedDependence overlooked) {
  Joined joined(items.size());
  bool is_any_all = false;
  std::vector<Uses> uses;  // by slot
  for (ItemId item = 0; item < items.size(); ++item) {
    if (!items[item].is_chosen()) continue;
    is_any_all = is_any_all || footprints[item].is_all;
    for (const Access& access : footprints[item].accesses) {
      if (overlooked == OverlookedDependence::kReads && !access.is_write) continue;
      if (overlooked == OverlookedDependence::kWrites && access.is_write) continue;
      if (access.slot >= uses.size()) uses.resize(access.slot + 1);
      Uses& slot = uses[access.slot];
      if (access.key) {
        auto& at = slot.at[*access.key];
        (access.is_write ? at.writers : at.readers).push_back(item);
      } else {
        (access.is_write ? slot.writers : slot.readers).push_back(item);
      }
    }
  }
  for (const Uses& slot : uses) JoinUsers(slot, joined);
  for (const Footprint& one : judged) {
    if (overlooked != OverlookedDependence::kJudged) JoinWriters(one, uses, joined);
  }
  std::vector<std::vector<ItemId>> parts;
  std::vector<std::size_t> part_of_root(items.size(), SIZE_MAX);
  for (ItemId item = 0; item < items.size(); ++item) {
    if (!items[item].is_chosen()) continue;
    const ItemId root = is_any_all ? 0 : joined.Root(item);
    std::size_t& part = part_of_root[root] = std::min(part_of_root[root], parts.size());
    if (part == parts.size()) parts.emplace_back();
    parts[part].push_back(item);
  }
  return parts;
}

}  // namespace kelpie::refine
