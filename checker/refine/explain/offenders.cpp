#include "checker/refine/explain/offenders.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "checker/base/assert.h"
#include "checker/base/delta_debugging.h"
#include "checker/eval/work_limit.h"
#include "checker/refine/explain/differences.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;

namespace {

using Units = std::vector<std::size_t>;  // ascending numbers of elements

constexpr std::size_t kOffendersMax = 3;

Units UnitsExcept(std::span<const std::size_t> all, std::span<const std::size_t> removed) {
  Units rest;
  rest.reserve(all.size());
  std::ranges::set_difference(all, removed, std::back_inserter(rest));
  return rest;
}

// Numbers the elements of all collections that lie `depth` keys below a path, and evaluates with only some of them.
class NumberedElements {
 public:
  NumberedElements(FormulaProbe probe, observe::StatePath path, bool is_after, int depth)
      : probe_(std::move(probe)), path_(std::move(path)), is_after_(is_after), depth_(depth) {
    const Value* const root = observe::ValueAt(is_after ? probe_.after() : probe_.before(), path_);
    KELPIE_ASSERT(root != nullptr, "the path has a value");
    root_ = *root;
    std::vector<Value> keys;
    AddCollections(root_, keys);
  }

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::optional<bool> HoldsWithOnly(const Units& kept) const { return HoldsIn(root_, kept); }

  // The elements and keys that equal one of the values.
  [[nodiscard]] Units Find(std::span<const Value> values) const {
    Units found;
    for (const Collection& one : collections_) {
      for (const Value& value : one.value.is_sequence() ? values.first(0) : values) {
        bool is_found = false;
        const std::size_t index = (one.value.is_set() ? one.value : one.value.Domain()).PlaceOf(value, &is_found);
        if (is_found && std::ranges::count(found, one.first + index) == 0) found.push_back(one.first + index);
      }
      if (found.size() > kOffendersMax) return {};
    }
    std::ranges::sort(found);
    return found;
  }

  // Requires: the formula is false with only the elements `context`, and holds if `unit` is removed from them.
  [[nodiscard]] Offender Describe(std::size_t unit, Units context) const {
    const Collection& one = *std::prev(std::ranges::upper_bound(collections_, unit, {}, &Collection::first));
    const std::size_t index = unit - one.first;
    Offender offender{path_, one.value.is_set() ? one.value.item(index) : one.value.Key(index)};
    offender.container.steps.insert(offender.container.steps.end(), one.keys.begin(), one.keys.end());
    if (one.value.is_set()) return offender;
    std::vector<Value> keys = one.keys;
    keys.push_back(offender.key);
    offender.offends_with = [all = *this, keys, context = std::move(context)](const Value& other) {
      return all.HoldsIn(PutAt(all.root_, keys, other), context) == false;
    };
    return offender;
  }

 private:
  struct Collection {
    std::vector<Value> keys;  // below the path
    Value value;
    std::size_t first = 0;  // the number of its first element
  };

  void AddCollections(const Value& value, std::vector<Value>& keys) {
    if (value.is_scalar() || value.size() == 0) return;
    if (std::ssize(keys) == depth_) {
      collections_.push_back({keys, value, std::exchange(size_, size_ + value.size())});
      return;
    }
    for (std::size_t i = 0; value.is_function() && i < value.size(); ++i) {
      keys.push_back(value.Key(i));
      AddCollections(value.item(i), keys);
      keys.pop_back();
    }
  }

  // Consumes the numbers of `kept` that belong to the value, whose first element has the number `first`.
  static Value Restrict(const Value& value, int depth, std::size_t& first, std::span<const std::size_t>& kept) {
    if (value.is_scalar() || value.size() == 0 || (depth > 0 && !value.is_function())) return value;
    const std::span<const Value> all = value.items();
    std::vector<Value> items;
    if (depth > 0) {
      for (const Value& item : all) items.push_back(Restrict(item, depth - 1, first, kept));
      return Value::Function(value.Domain(), std::move(items));
    }
    std::vector<Value> keys;
    for (; !kept.empty() && kept.front() < first + all.size(); kept = kept.subspan(1)) {
      items.push_back(all[kept.front() - first]);
      if (value.kind() == eval::ValueKind::kFunction) keys.push_back(value.Key(kept.front() - first));
    }
    first += all.size();
    if (value.is_set()) return Value::SetFromSorted(std::move(items));
    return keys.empty() ? Value::Sequence(std::move(items))
                        : Value::Function(Value::SetFromSorted(std::move(keys)), std::move(items));
  }

  [[nodiscard]] std::optional<bool> HoldsIn(const Value& root, std::span<const std::size_t> kept) const {
    if (!eval::WorkLimit::TrySpend(collections_.size() + kept.size() / 4)) return std::nullopt;
    std::size_t first = 0;
    eval::State state = is_after_ ? probe_.after() : probe_.before();
    state[path_.slot] = PutAt(state[path_.slot], path_.steps, Restrict(root, depth_, first, kept));
    return is_after_ ? probe_.Holds(probe_.before(), state) : probe_.Holds(state);
  }

  FormulaProbe probe_;
  observe::StatePath path_;
  bool is_after_;
  int depth_;
  Value root_;
  std::vector<Collection> collections_;
  std::size_t size_ = 0;
};

class OffenderSearch {
 public:
  explicit OffenderSearch(const NumberedElements& elements)
      : elements_(elements), all_(base::FirstUnits(elements.size())) {}

  [[nodiscard]] std::vector<Offender> Run(const Units& suspects, bool& is_scan_skipped) const {
    constexpr std::uint64_t kWorkPerPair = 190;  // the default of --max-explain then allows for 100 elements
    const bool can_scan = all_.size() * all_.size() <= eval::WorkLimit::units_left() / kWorkPerPair;
    std::vector<Offender> found;
    if (!IsFalseWithOnly({}) || (!can_scan && HoldsOfLargeParts())) found = ByCores(suspects);
    if (!found.empty()) return found;
    // A formula such as an exact total is false for nearly every part of the collection, so it has no useful core.
    is_scan_skipped = is_scan_skipped || !can_scan;
    found = EachThatSuffices(can_scan ? all_ : suspects);
    if (found.size() == all_.size()) found.clear();
    return found;
  }

 private:
  [[nodiscard]] bool IsFalseWithOnly(const Units& kept) const { return elements_.HoldsWithOnly(kept) == false; }
  [[nodiscard]] bool HoldsWithout(const Units& removed) const {
    return elements_.HoldsWithOnly(UnitsExcept(all_, removed)) == true;
  }

  // {t.status : t \in S} = {"valid"} is false of the empty set, and still has a small core. Unlike an exact total, it
  // holds of one half of the elements and also of both halves of that.
  [[nodiscard]] bool HoldsOfLargeParts() const {
    const auto holds = [&](std::ptrdiff_t from, std::ptrdiff_t to) {
      const auto at_quarter = [&](std::ptrdiff_t quarter) { return all_.begin() + std::ssize(all_) * quarter / 4; };
      return elements_.HoldsWithOnly({at_quarter(from), at_quarter(to)}) == true;
    };
    return (holds(0, 1) && holds(1, 2) && holds(0, 2)) || (holds(2, 3) && holds(3, 4) && holds(2, 4));
  }

  // Empty: the formula needs more than a few elements to be false.
  [[nodiscard]] Units CoreOf(Units kept) const {
    const auto try_without = [&](std::span<const std::size_t> removed) {
      Units rest = UnitsExcept(kept, removed);
      const bool is_false = !rest.empty() && IsFalseWithOnly(rest);
      if (is_false) kept = std::move(rest);
      return is_false;
    };
    const base::DeltaDebugging search{[&] { return kept; }, try_without};
    for (std::size_t length = kept.size(); length > 1;) {
      length = (length + 1) / 2;
      (void)search.RemoveRanges(length, length);
      if (kept.size() > kOffendersMax * length) return {};
    }
    return kept;
  }

  [[nodiscard]] std::vector<Offender> ByCores(const Units& suspects) const {
    const bool is_suspected = !suspects.empty() && IsFalseWithOnly(suspects) && HoldsWithout(all_);
    const Units first = CoreOf(is_suspected ? suspects : all_);
    Units removed;
    Units core = first;
    for (std::size_t round = 1; !core.empty(); ++round) {
      removed.insert(removed.end(), core.begin(), core.end());
      std::ranges::sort(removed);
      if (HoldsWithout(removed)) return Smallest(removed, is_suspected);
      core = round < kOffendersMax ? CoreOf(UnitsExcept(all_, removed)) : Units();
    }
    // There are many cores. The first one counts if the formula names it, or holds of all elements before it.
    const bool is_first_to_offend = !is_suspected && first.size() == 1 &&
                                    elements_.HoldsWithOnly(base::FirstUnits(first[0])) == true &&
                                    IsFalseWithOnly(base::FirstUnits(first[0] + 1));
    std::vector<Offender> found;
    for (const std::size_t unit : is_suspected || is_first_to_offend ? first : Units())
      found.emplace_back(elements_.Describe(unit, first)).is_one_of_many = !eval::WorkLimit::is_reached();
    return found;
  }

  // Two elements that collide are both named, although only one has to go.
  [[nodiscard]] std::vector<Offender> EachThatSuffices(const Units& candidates) const {
    std::vector<Offender> found;
    for (const std::size_t unit : candidates) {
      if (!HoldsWithout({unit})) continue;
      if (found.size() == kOffendersMax) return {};
      found.push_back(elements_.Describe(unit, all_));
    }
    return found;
  }

  // Requires: the formula holds without these elements.
  [[nodiscard]] std::vector<Offender> Smallest(Units removed, bool is_suspected) const {
    if (removed.size() == 1) return {elements_.Describe(removed[0], all_)};
    if (std::vector<Offender> found = EachThatSuffices(removed); !found.empty()) return found;
    for (const std::size_t unit : Units(removed)) {
      if (Units fewer = UnitsExcept(removed, {{unit}}); HoldsWithout(fewer)) removed = std::move(fewer);
    }
    const Units others = UnitsExcept(all_, removed);
    const auto replaces_first = [&](std::size_t other) {
      Units exchanged = removed;
      exchanged.front() = other;
      std::ranges::sort(exchanged);
      return HoldsWithout(exchanged);
    };
    if (!is_suspected && !others.empty() && replaces_first(others.front()) && replaces_first(others.back())) return {};
    std::vector<Offender> found;
    for (const std::size_t unit : std::span(removed).first(std::min(removed.size(), kOffendersMax))) {
      found.push_back(elements_.Describe(unit, UnitsExcept(all_, UnitsExcept(removed, {{unit}}))));
      found.back().is_one_of_many = removed.size() > kOffendersMax;
    }
    return found;
  }

  const NumberedElements& elements_;
  Units all_;
};

}  // namespace

std::vector<Offender> FindOffenders(const FormulaProbe& probe, const observe::StatePath& path, bool is_after,
                                    std::span<const Value> suspects, bool& is_scan_skipped) {
  constexpr int kNestingMax = 2;
  std::vector<Offender> found;
  for (int depth = 0; depth <= kNestingMax && found.empty() && !eval::WorkLimit::is_reached(); ++depth) {
    const NumberedElements elements(probe, path, is_after, depth);
    if (elements.size() == 0) break;
    found = OffenderSearch(elements).Run(elements.Find(suspects), is_scan_skipped);
  }
  if (found.size() != 1 || !found[0].offends_with || found[0].is_one_of_many) return found;
  // The entry may be a collection itself, such as the inbox of one node.
  observe::StatePath entry = found[0].container;
  entry.steps.push_back(found[0].key);
  std::vector<Offender> inner = FindOffenders(probe, entry, is_after, suspects, is_scan_skipped);
  return inner.size() == 1 ? inner : found;
}

}  // namespace kelpie::refine
