#include "checker/refine/order/outlook/conserved_sums.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace kelpie::refine {

namespace {

constexpr std::int64_t kSumModulus = 2'147'483'647;
constexpr std::size_t kSumWorkMax = 16'000'000;  // entries of vectors that are touched

using Amounts = std::map<std::uint32_t, std::int64_t>;  // by counter, modulo the prime

// The linear combinations of some vectors, restricted to some counters.
class LinearSpan {
 public:
  LinearSpan(std::vector<std::uint32_t> counters, std::size_t& work) : counters_(std::move(counters)), work_(work) {}

  [[nodiscard]] bool is_full() const { return rows_.size() == counters_.size(); }
  [[nodiscard]] bool Has(const Amounts& amounts) const {
    return is_full() || Reduce(amounts).pivot == counters_.size();
  }
  void Add(const Amounts& amounts) {
    if (Row row = Reduce(amounts); row.pivot < counters_.size()) rows_.push_back(std::move(row));
  }

 private:
  struct Row {
    std::vector<std::int64_t> entries;
    std::size_t pivot = 0;  // the first entry that is not 0; later rows have 0 there
  };

  [[nodiscard]] Row Reduce(const Amounts& amounts) const {
    std::vector<std::int64_t> entries(counters_.size());
    for (const auto& [counter, amount] : amounts) {
      const auto place = std::ranges::lower_bound(counters_, counter);
      if (place != counters_.end() && *place == counter)
        entries[static_cast<std::size_t>(place - counters_.begin())] = amount;
    }
    work_ += entries.size() + amounts.size();
    for (const Row& row : rows_) {
      const std::int64_t factor = entries[row.pivot];
      if (factor == 0) continue;
      for (std::size_t i = 0; i < entries.size(); ++i)
        entries[i] = (entries[i] * row.entries[row.pivot] - row.entries[i] * factor) % kSumModulus;
      work_ += entries.size();
    }
    const auto pivot = std::ranges::find_if(entries, [](std::int64_t entry) { return entry != 0; }) - entries.begin();
    return {std::move(entries), static_cast<std::size_t>(pivot)};
  }

  std::vector<std::uint32_t> counters_;  // ascending
  std::size_t& work_;
  std::vector<Row> rows_;
};

class PartCounters {
 public:
  PartCounters(const OrderProblem& problem, const PartOrder& order, const eval::State& initial) {
    for (LocalId local = 0; local < order.size(); ++local) {
      for (const Access& access : problem.footprints[order[local].item].accesses) {
        if (!access.is_write) continue;
        Variable& variable = variables_[access.slot];
        Path& path = access.key ? variable.keys[*access.key] : variable.whole;
        path.is_written = true;
        path.is_counter = path.is_counter && access.use == Access::Use::kAdds;
      }
    }
    for (auto& [slot, variable] : variables_) {
      Number(variable.whole, variable.keys.empty() ? initial[slot] : eval::Value::Unset());
      for (auto& [key, path] : variable.keys)
        Number(path, variable.whole.is_written ? eval::Value::Unset() : ValueOfPath(initial[slot], key));
    }
  }

  [[nodiscard]] std::size_t size() const { return initial_values_.size(); }

  // What each branch of the step adds.
  void AddChanges(const Footprint& step, bool mixes_branches, std::set<Amounts>& changes) const {
    std::map<std::uint32_t, Amounts> branches;
    for (const Access& access : step.accesses) {
      const Path* const path = access.is_write ? Find(access) : nullptr;
      if (path == nullptr) continue;
      std::int64_t& amount = branches[mixes_branches ? 0 : access.branch][path->number];
      amount = (amount + access.operand.as_int()) % kSumModulus;
    }
    for (auto& [branch, amounts] : branches) changes.insert(std::move(amounts));
  }

  // By how much the counters that the step reads differ from their initial values.
  [[nodiscard]] Amounts ChangeSeenBy(const Footprint& step) const {
    Amounts seen;
    const auto add = [&](const Path& path, const eval::Value& value) {
      if (path.is_counter && value.is_int())
        seen[path.number] = (value.as_int() % kSumModulus - initial_values_[path.number]) % kSumModulus;
    };
    for (const Access& read : step.accesses) {
      const auto variable = read.use == Access::Use::kEquals ? variables_.find(read.slot) : variables_.end();
      if (variable == variables_.end()) continue;
      if (const Path* const path = Find(read)) add(*path, read.operand);
      if (read.key || !read.operand.is_function()) continue;
      for (const auto& [key, path] : variable->second.keys) add(path, ValueOfPath(read.operand, key));
    }
    return seen;
  }

 private:
  struct Path {
    bool is_written = false;
    bool is_counter = true;
    std::uint32_t number = 0;
  };
  struct Variable {
    Path whole;
    std::map<eval::Value, Path, eval::ValueLess> keys;
  };

  void Number(Path& path, const eval::Value& initial) {
    path.is_counter = path.is_counter && initial.is_int();
    path.number = static_cast<std::uint32_t>(size());
    if (path.is_counter) initial_values_.push_back(initial.as_int() % kSumModulus);
  }

  // Null: the path is no counter. Requires: some item writes the variable.
  [[nodiscard]] const Path* Find(const Access& access) const {
    const Variable& variable = variables_.at(access.slot);
    if (!access.key) return variable.whole.is_counter ? &variable.whole : nullptr;
    const auto path = variable.keys.find(*access.key);
    return path != variable.keys.end() && path->second.is_counter ? &path->second : nullptr;
  }

  std::map<std::uint32_t, Variable> variables_;
  std::vector<std::int64_t> initial_values_;  // by counter
};

}  // namespace

ItemId FindBrokenSum(const OrderProblem& problem, const PartOrder& order, const eval::State& initial, ItemId horizon) {
  const PartCounters counters(problem, order, initial);
  if (counters.size() < 2) return horizon;
  const auto footprint_of = [&](LocalId local) -> const Footprint& { return problem.footprints[order[local].item]; };
  std::set<Amounts> changes;
  for (LocalId local = 0; local < order.size(); ++local)
    counters.AddChanges(footprint_of(local), problem.setup.overlooked == OverlookedDependence::kMixedBranches, changes);
  std::size_t work = 0;
  std::map<std::vector<std::uint32_t>, LinearSpan> spans;  // by the counters that a read sees
  for (LocalId local = 0; local < order.size() && order[local].item < horizon && work < kSumWorkMax; ++local) {
    const Amounts seen = order.is_optional(local) ? Amounts() : counters.ChangeSeenBy(footprint_of(local));
    if (seen.size() < 2) continue;
    std::vector<std::uint32_t> numbers;
    for (const auto& [counter, amount] : seen) numbers.push_back(counter);
    work += numbers.size();
    const auto [known, is_new] = spans.try_emplace(numbers, numbers, work);
    LinearSpan& span = known->second;
    for (auto change = changes.begin(); is_new && change != changes.end() && !span.is_full(); ++change) {
      if (work > kSumWorkMax) return horizon;
      span.Add(*change);
    }
    if (!span.Has(seen)) return order[local].item;
  }
  return horizon;
}

}  // namespace kelpie::refine
