#include "checker/refine/order/path_outlook.h"

#include <algorithm>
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

 private:
  const PartOrder& order_;
  LaneUses stores_;
};

// A read sees an extension of the present value, or of a stored one. Without appends that is the value itself.
class PrefixOutlook : public PathOutlook {
 public:
  PrefixOutlook(const PartOrder& order, const Uses& writes, Uses reads, bool grows)
      : order_(order), stores_(order, writes), reads_(std::move(reads)), grows_(grows) {
    for (const Use& read : reads_) {
      if (std::ranges::binary_search(writes, read.local, {}, &Use::local))
        reads_of_stores_.emplace(read.local, read.access->operand);
    }
    std::ranges::stable_sort(reads_,
                             [&](const Use& a, const Use& b) { return IsLess(a.access->operand, b.access->operand); });
  }

  [[nodiscard]] bool CanReach(const Use& read, Cut cut, const Value& value) const override {
    if (Extends(read.access->operand, value)) return true;
    const auto may_be_last = [&](const Use& store) { return Extends(read.access->operand, store.access->operand); };
    // A store that also reads, as a flush does, has to accept the present value to be the first one.
    const auto may_be_first = [&](const Use& store) {
      const auto own = reads_of_stores_.find(store.local);
      return own == reads_of_stores_.end() || Extends(own->second, value);
    };
    return stores_.MayPrecede(read.local, cut, may_be_last) &&
           (reads_of_stores_.empty() || stores_.MayPrecede(read.local, cut, may_be_first));
  }

  // The extensions of a value follow it in the lexicographic order.
  [[nodiscard]] bool IsUnread(Cut cut, const Value& value) const override {
    if (!reads_.empty() && value.kind() != reads_.front().access->operand.kind()) return false;
    auto read =
        std::ranges::partition_point(reads_, [&](const Use& one) { return IsLess(one.access->operand, value); });
    for (std::size_t count = 0; read != reads_.end() && Extends(read->access->operand, value); ++read) {
      if (!order_.Has(cut, read->local) || ++count > kScannedUsesMax) return false;
    }
    return true;
  }

  [[nodiscard]] bool depends_on_order() const override { return true; }

 private:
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
  bool grows_;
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

std::unique_ptr<PathOutlook> PathOutlook::Of(const PartOrder& order, const Uses& writes, const Uses& reads) {
  const auto has = [&](Access::Use use) {
    return std::ranges::any_of(writes, [&](const Use& write) { return write.access->use == use; });
  };
  const auto reads_only = [&](eval::ValueKind kind) {
    return std::ranges::all_of(reads, [&](const Use& read) { return read.access->operand.kind() == kind; });
  };
  if (has(Access::Use::kOther)) return nullptr;
  const bool grows = has(Access::Use::kAppends);
  if (has(Access::Use::kAdds))
    return !grows && reads_only(eval::ValueKind::kInt) ? std::make_unique<SumOutlook>(order, writes, reads) : nullptr;
  if (grows && !reads_only(eval::ValueKind::kString) && !reads_only(eval::ValueKind::kSequence)) return nullptr;
  return std::make_unique<PrefixOutlook>(order, writes, reads, grows);
}

}  // namespace kelpie::refine
