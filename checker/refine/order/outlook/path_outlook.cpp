#include "checker/refine/order/outlook/path_outlook.h"

#include <algorithm>
#include <optional>
#include <span>
#include <unordered_map>
#include <utility>

namespace kelpie::refine {

using eval::Value;

void LaneUses::Add(const PartOrder& order, const PathOutlook::Use& use) {
  auto lane = std::ranges::find(lanes_, order[use.local].lane, &Lane::index);
  if (lane == lanes_.end()) lane = lanes_.insert(lane, {order[use.local].lane});
  lane->entries.push_back({order[use.local].position, use});
}

namespace {

// Beyond so many uses in a lane, a question gets the answer that prunes nothing.
constexpr std::size_t kScannedUsesMax = 64;

// The writes that replace the value.
class StoresAhead {
 public:
  StoresAhead(const PartOrder& order, const PathOutlook::Uses& writes) : order_(order) {
    for (const PathOutlook::Use& write : writes) {
      if (write.access->use == Access::Use::kStores) stores_.Add(order, write);
    }
  }

  // Whether a store that `fits` is outside the cut, and may come before the read.
  template <typename Fits>
  [[nodiscard]] bool MayPrecede(LocalId read, Cut cut, const Fits& fits) const {
    const Cut limit = order_.NotFuture(read);
    for (const LaneUses::Lane& lane : stores_.lanes()) {
      const std::size_t first = lane.FirstOutside(cut);
      for (std::size_t i = first; i < lane.entries.size() && lane.entries[i].position < limit[lane.index]; ++i) {
        const PathOutlook::Use& store = lane.entries[i].use;
        if (i - first > kScannedUsesMax || (store.local != read && fits(store))) return true;
      }
    }
    return false;
  }

  [[nodiscard]] const std::vector<LaneUses::Lane>& lanes() const { return stores_.lanes(); }

 private:
  const PartOrder& order_;
  LaneUses stores_;
};

// Which stores may be the last one before a read. It does not depend on the cut.
class LastStores {
 public:
  // `fits`: whether the read may follow that store.
  template <typename Fits>
  LastStores(const PartOrder& order, const StoresAhead& stores, LocalId read, OverlookedDependence overlooked,
             const Fits& fits) {
    const auto before = [](const LaneUses::Lane& lane, Cut end) {
      return std::span(lane.entries).first(lane.FirstOutside(end));
    };
    const auto is_certain = [&](const PathOutlook::Use& store) {
      return (store.access->is_certain || overlooked == OverlookedDependence::kGuardedStores) &&
             !order.is_optional(store.local);
    };
    const auto is_overwritten = [&](LocalId store) {
      return std::ranges::any_of(certain_, [&](LocalId other) { return order.Precedes(store, other); });
    };
    for (const LaneUses::Lane& lane : stores.lanes()) {
      const auto past = before(lane, order.Past(read));
      for (std::size_t i = past.size();
           i-- > 0 && past.size() - i <= kScannedUsesMax && !is_overwritten(past[i].use.local);) {
        if (!is_certain(past[i].use)) continue;
        std::erase_if(certain_, [&](LocalId other) { return order.Precedes(other, past[i].use.local); });
        certain_.push_back(past[i].use.local);
        break;
      }
      if (const LocalId first = lane.entries.front().use.local;
          overlooked == OverlookedDependence::kLostStores && order.is_spare(first) && first < read)
        certain_.push_back(first);
    }
    for (const LaneUses::Lane& lane : stores.lanes()) {
      const auto possible = before(lane, order.NotFuture(read));
      for (std::size_t i = possible.size(); is_listed_ && i-- > 0 && !is_overwritten(possible[i].use.local);) {
        if (possible[i].use.local != read && fits(possible[i].use)) sources_.push_back(possible[i].use.local);
        is_listed_ = possible.size() - i <= kScannedUsesMax;
      }
    }
  }

  // Stores that happen before the read in every order. So the read sees no value from before one of them.
  [[nodiscard]] const std::vector<LocalId>& certain() const { return certain_; }
  // Those that fit, may precede the read, and precede no certain one. Null: they are too many to find.
  [[nodiscard]] const std::vector<LocalId>* sources() const { return is_listed_ ? &sources_ : nullptr; }

 private:
  std::vector<LocalId> certain_;
  std::vector<LocalId> sources_;
  bool is_listed_ = true;
};

// A read sees an extension of the present value, or of a stored one. Without appends that is the value itself.
class PrefixOutlook : public PathOutlook {
 public:
  PrefixOutlook(const PartOrder& order, const Uses& writes, Uses reads, bool grows, OverlookedDependence overlooked)
      : order_(order),
        stores_(order, writes),
        reads_(std::move(reads)),
        last_stores_(reads_.size()),
        grows_(grows),
        overlooked_(overlooked) {
    for (const Use& read : reads_) {
      if (std::ranges::binary_search(writes, read.local, {}, &Use::local))
        reads_of_stores_.emplace(read.local, read.access->operand);
    }
    std::ranges::stable_sort(reads_,
                             [&](const Use& a, const Use& b) { return IsLess(a.access->operand, b.access->operand); });
  }

  [[nodiscard]] bool CanReach(const Use& read, Cut cut, const Value& value) const override {
    if (stores_.lanes().empty()) return Extends(read.access->operand, value);
    const LastStores& last = LastStoresOf(read);
    const auto is_outside = [&](LocalId store) { return !order_.Has(cut, store); };
    const bool is_extended = Extends(read.access->operand, value);
    if (is_extended && std::ranges::none_of(last.certain(), is_outside)) return true;
    const auto may_be_last = [&](const Use& store) { return Extends(read.access->operand, store.access->operand); };
    // A store that also reads, as a flush does, has to accept the present value to be the first one.
    const auto may_be_first = [&](const Use& store) {
      const auto own = reads_of_stores_.find(store.local);
      return own == reads_of_stores_.end() || Extends(own->second, value);
    };
    const bool has_source = last.sources() != nullptr ? std::ranges::any_of(*last.sources(), is_outside)
                                                      : stores_.MayPrecede(read.local, cut, may_be_last);
    return has_source && (reads_of_stores_.empty() || stores_.MayPrecede(read.local, cut, may_be_first));
  }

  [[nodiscard]] LocalId OnlySourceOf(const Use& read, const Value& value) const override {
    const LastStores& last = LastStoresOf(read);
    if (last.certain().empty() && Extends(read.access->operand, value)) return kNoLocal;
    const std::vector<LocalId>* const sources = last.sources();
    return sources != nullptr && !sources->empty() && sources->front() == sources->back() ? sources->front() : kNoLocal;
  }

  // The extensions of a value follow it in the lexicographic order.
  [[nodiscard]] bool IsUnread(Cut cut, const Value& value) const override {
    if (!reads_.empty() && value.kind() != reads_.front().access->operand.kind()) return false;
    auto read =
        std::ranges::partition_point(reads_, [&](const Use& one) { return IsLess(one.access->operand, value); });
    constexpr auto kScannedMax = static_cast<std::ptrdiff_t>(kScannedUsesMax);
    if (reads_.end() - read > kScannedMax && Extends(read[kScannedMax].access->operand, value)) return false;
    for (; read != reads_.end() && Extends(read->access->operand, value); ++read) {
      if (!order_.Has(cut, read->local)) return false;
    }
    return true;
  }

  [[nodiscard]] bool depends_on_order() const override { return true; }

 private:
  [[nodiscard]] const LastStores& LastStoresOf(const Use& read) const {
    std::optional<LastStores>& last = last_stores_[read.index];
    const auto fits = [&](const Use& store) { return Extends(read.access->operand, store.access->operand); };
    return last ? *last : last.emplace(order_, stores_, read.local, overlooked_, fits);
  }

  [[nodiscard]] bool Extends(const Value& longer, const Value& start) const {
    if (!grows_) return eval::Same(longer, start);
    if (longer.kind() != start.kind()) return true;  // the evaluator decides what that means
    if (longer.is_sequence()) return longer.size() >= start.size() && longer.StartsWith(start);
    return longer.symbol().text().starts_with(start.symbol().text());
  }

  [[nodiscard]] bool IsLess(const Value& a, const Value& b) const {
    if (!grows_) return eval::Compare(a, b) < 0;
    if (a.is_sequence()) return std::ranges::lexicographical_compare(a.items(), b.items(), eval::ValueLess());
    return a.symbol().text() < b.symbol().text();
  }

  const PartOrder& order_;
  StoresAhead stores_;
  Uses reads_;  // by value
  std::unordered_map<LocalId, Value> reads_of_stores_;
  mutable std::vector<std::optional<LastStores>> last_stores_;  // by Use::index
  bool grows_;
  OverlookedDependence overlooked_;
};

// Only a store makes a sequence shorter.
class LengthOutlook : public PathOutlook {
 public:
  LengthOutlook(const PartOrder& order, const Uses& writes) : stores_(order, writes) {}

  [[nodiscard]] bool CanReach(const Use& read, Cut cut, const Value& value) const override {
    return !value.is_sequence() || std::cmp_less_equal(value.size(), read.access->operand.as_int()) ||
           stores_.MayPrecede(read.local, cut, [](const Use&) { return true; });
  }

  [[nodiscard]] bool IsUnread(Cut /*cut*/, const Value& /*value*/) const override { return false; }
  [[nodiscard]] bool depends_on_order() const override { return true; }

 private:
  StoresAhead stores_;
};

// A read sees the present value, all additions that must precede it, and some of those that may.
class SumOutlook : public PathOutlook {
 public:
  SumOutlook(const PartOrder& order, const Uses& writes, const Uses& reads) : stores_(order, writes) {
    for (const Use& write : writes) {
      if (write.access->use == Access::Use::kAdds) additions_.Add(order, write);
    }
    for (const LaneUses::Lane& lane : additions_.lanes()) {
      std::vector<Sums>& sums = sums_.emplace_back(1);
      for (const LaneUses::Entry& entry : lane.entries) sums.push_back(sums.back().With(*entry.use.access));
    }
    for (const Use& read : reads) {
      reads_.push_back(read.local);
      for (const LaneUses::Lane& lane : additions_.lanes())
        counts_.emplace_back(lane.FirstOutside(order.Past(read.local)), lane.FirstOutside(order.NotFuture(read.local)));
    }
  }

  [[nodiscard]] bool CanReach(const Use& read, Cut cut, const Value& value) const override {
    std::int64_t change = 0;
    if (!value.is_int() || __builtin_sub_overflow(read.access->operand.as_int(), value.as_int(), &change)) return true;
    const auto row = static_cast<std::size_t>(std::ranges::lower_bound(reads_, read.local) - reads_.begin());
    std::int64_t least = 0;
    std::int64_t most = 0;
    for (std::size_t lane = 0; lane < sums_.size(); ++lane) {
      const std::size_t taken_count = additions_.lanes()[lane].FirstOutside(cut);
      const auto [past_count, possible_count] = counts_[row * sums_.size() + lane];
      if (possible_count <= taken_count) continue;
      const Sums& taken = sums_[lane][taken_count];
      const Sums& past = sums_[lane][std::max<std::size_t>(past_count, taken_count)];
      const Sums& possible = sums_[lane][possible_count];
      least += (past.certain_up - taken.certain_up) + (possible.down - taken.down);
      most += (possible.up - taken.up) + (past.certain_down - taken.certain_down);
    }
    return (least <= change && change <= most) || stores_.MayPrecede(read.local, cut, [](const Use&) { return true; });
  }

  [[nodiscard]] bool IsUnread(Cut /*cut*/, const Value& /*value*/) const override { return false; }
  [[nodiscard]] bool depends_on_order() const override { return false; }

 private:
  struct Sums {
    std::int64_t up = 0;
    std::int64_t down = 0;
    std::int64_t certain_up = 0;
    std::int64_t certain_down = 0;

    [[nodiscard]] Sums With(const Access& addition) const {
      const std::int64_t amount = addition.operand.as_int();
      Sums more = *this;
      (amount > 0 ? more.up : more.down) += amount;
      if (addition.is_certain) (amount > 0 ? more.certain_up : more.certain_down) += amount;
      return more;
    }
  };

  StoresAhead stores_;
  LaneUses additions_;
  std::vector<std::vector<Sums>> sums_;  // by lane of additions_: of its first 0, 1, ... entries
  std::vector<LocalId> reads_;
  std::vector<std::pair<std::uint32_t, std::uint32_t>>
      counts_;  // by read and lane: those that must, and may, precede it
};

}  // namespace

std::unique_ptr<PathOutlook> PathOutlook::Of(const PartOrder& order, const Uses& writes, const Uses& reads,
                                             OverlookedDependence overlooked) {
  const auto has = [&](Access::Use use) {
    return std::ranges::any_of(writes, [&](const Use& write) { return write.access->use == use; });
  };
  const auto reads_only = [&](eval::ValueKind kind) {
    return std::ranges::all_of(reads, [&](const Use& read) { return read.access->operand.kind() == kind; });
  };
  if (has(Access::Use::kOther) || has(Access::Use::kDrops)) return nullptr;
  if (!reads.empty() && reads.front().access->use == Access::Use::kLength)
    return std::make_unique<LengthOutlook>(order, overlooked == OverlookedDependence::kShrinking ? Uses() : writes);
  const bool grows = has(Access::Use::kAppends);
  if (has(Access::Use::kAdds))
    return !grows && reads_only(eval::ValueKind::kInt) ? std::make_unique<SumOutlook>(order, writes, reads) : nullptr;
  if (grows && !reads_only(eval::ValueKind::kString) && !reads_only(eval::ValueKind::kSequence)) return nullptr;
  return std::make_unique<PrefixOutlook>(order, writes, reads, grows, overlooked);
}

}  // namespace kelpie::refine
