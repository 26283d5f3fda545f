#include "checker/refine/order/refute/factored_frontier.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "checker/base/chain.h"
#include "checker/value/id_table.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;

namespace {

Value ValueAt(const State& state, const AccessIndex::Path& path) { return ValueOfPath(state[path.slot], path.key); }

bool AgreeAt(const State& a, const State& b, const AccessIndex::Path& path) {
  return a[path.slot].is_same_object(b[path.slot]) || eval::Same(ValueAt(a, path), ValueAt(b, path));
}

constexpr std::uint64_t BitOf(std::size_t item) { return std::uint64_t{1} << item; }

}  // namespace

// One step: takes the races in all their orders, up to the due item, which is the first.
class FactoredFrontier::Interleaver {
 public:
  // The first `race_count` items of the product may be taken.
  Interleaver(FactoredFrontier& frontier, const Factor& product, std::size_t race_count)
      : frontier_(frontier), product_(product), needs_(race_count) {
    for (std::size_t i = 0; i < product.items.size(); ++i) {
      const PendingItem& item = *product.items[i];
      if (item.is_quiet) quiet_ |= BitOf(i);
      if (item.is_optional) optional_ |= BitOf(i);
      for (std::size_t before = 0; i < race_count && before < race_count; ++before) {
        if (item.stamp->Follows(*product.items[before]->stamp)) needs_[i] |= BitOf(before);
      }
    }
  }

  // Nothing: they are too many, or their hidden steps are.
  std::optional<std::vector<Config>> Run() {
    for (std::uint32_t at = 0; at < product_.configs.size(); ++at) {
      if (IsTooLarge()) return std::nullopt;
      Add({.done = product_.configs[at].done, .state = Intern(State(product_.configs[at].state)), .parent = at});
    }
    for (std::uint32_t at = 0; at < nodes_.size(); ++at) {
      if (IsTooLarge()) return std::nullopt;
      const Node node = nodes_[at];
      if ((node.done & 1U) != 0 || node.is_subsumed) continue;
      for (std::uint32_t item = 0; item < needs_.size(); ++item) {
        if ((quiet_ & BitOf(item)) != 0 || !IsReady(item, node.done)) continue;
        const Range range = Successors(node.state, item);
        for (std::uint32_t i = 0; i < range.count; ++i)
          Add({.done = node.done | BitOf(item), .state = successors_[range.first + i], .parent = at, .item = item});
      }
    }
    std::vector<Config> results;
    for (const Node& node : nodes_) {
      if ((node.done & 1U) != 0 && !node.is_subsumed)
        results.push_back({node.done, states_[node.state], TrailOf(node)});
    }
    return results;
  }

 private:
  static constexpr std::uint32_t kNone = UINT32_MAX;
  struct Node {
    Mask done = 0;
    std::uint32_t state = 0;
    std::uint32_t parent = 0;     // a node, or a configuration of the product if there is no item
    std::uint32_t item = kNone;   // that led here
    std::uint32_t alike = kNone;  // the previous node with this state and these required writers
    bool is_subsumed = false;
  };
  struct Range {  // in successors_
    std::uint32_t first = kNone;
    std::uint32_t count = 0;
  };

  // Each configuration has a closure of its own, so the hidden steps can grow with the square of their number.
  [[nodiscard]] bool IsTooLarge() const {
    constexpr std::uint64_t kHiddenStepsMax = 100 * kConfigsMax;
    return nodes_.size() > kConfigsMax || frontier_.steps_.hidden_step_count() - hidden_before_ > kHiddenStepsMax;
  }

  [[nodiscard]] bool IsReady(std::size_t item, Mask done) const {
    return (done & BitOf(item)) == 0 && (needs_[item] & ~done) == 0;
  }

  std::uint32_t Intern(State&& state) {
    const AccessIndex& index = frontier_.index_;
    std::uint64_t hash = 0;
    for (const PathId path : product_.paths) {
      const Value value = ValueAt(state, index.path(path));
      hash = eval::MixHash(hash, value.is_unset() ? 0 : value.hash());
    }
    const auto is_it = [&](std::uint32_t known) {
      return std::ranges::all_of(product_.paths,
                                 [&](PathId path) { return AgreeAt(states_[known], state, index.path(path)); });
    };
    return state_table_.IdOf(hash, is_it, [&] {
      states_.push_back(std::move(state));
      ranges_.resize(states_.size() * needs_.size());
    });
  }

  Range Successors(std::uint32_t state, std::size_t item) {
    const std::size_t at = state * needs_.size() + item;
    if (ranges_[at].first != kNone) return ranges_[at];
    const PendingItem& taken = *product_.items[item];
    Frontier found = frontier_.steps_.After(states_[state], taken);
    const Range range{static_cast<std::uint32_t>(successors_.size()), static_cast<std::uint32_t>(found.size())};
    for (Candidate& next : found) successors_.push_back(taken.is_quiet ? state : Intern(std::move(next.state)));
    return ranges_[at] = range;
  }

  // An item that writes nothing is taken as soon as it is accepted: whatever could follow without it still can.
  Mask WithQuiet(Mask done, std::uint32_t state) {
    for (Mask before = ~done; std::exchange(before, done) != done;) {
      for (std::size_t item = 0; item < needs_.size(); ++item) {
        if ((quiet_ & BitOf(item)) != 0 && IsReady(item, done) && Successors(state, item).count > 0)
          done |= BitOf(item);
      }
    }
    return done;
  }

  // With the same state and required writers, it is better to have taken more quiet items and fewer optional ones.
  [[nodiscard]] bool Subsumes(Mask a, Mask b) const { return (b & ~a & quiet_) == 0 && (a & ~b & optional_) == 0; }

  [[nodiscard]] Trail TrailOf(const Node& last) const {
    std::vector<Overtaking> overtakings;
    const Node* node = &last;
    for (std::uint32_t turn = kItemsMax; node->item != kNone; node = &nodes_[node->parent], --turn) {
      if (node->item != 0)
        overtakings.push_back({product_.items[node->item]->stamp->number, product_.items[0]->stamp->number, turn});
    }
    const Trail& earlier = product_.configs[node->parent].trail;
    return overtakings.empty() ? earlier : std::make_shared<TrailNode>(std::move(overtakings), earlier);
  }

  void Add(Node node) {
    ++frontier_.work_;
    const std::uint32_t state = node.state;
    const Mask done = node.done = WithQuiet(node.done, state);
    const auto writers_of = [&](Mask mask) { return mask & ~quiet_ & ~optional_; };
    const auto is_alike = [&](std::uint32_t group) {
      const Node& last = nodes_[last_alike_[group]];
      return last.state == state && writers_of(last.done) == writers_of(done);
    };
    const std::uint64_t hash = eval::MixHash(state, writers_of(done));
    const std::uint32_t group = alike_table_.IdOf(hash, is_alike, [&] { last_alike_.push_back(kNone); });
    for (std::uint32_t at = last_alike_[group]; at != kNone; at = nodes_[at].alike) {
      if (Subsumes(nodes_[at].done, done)) return;
      if (Subsumes(done, nodes_[at].done)) nodes_[at].is_subsumed = true;
    }
    node.alike = std::exchange(last_alike_[group], static_cast<std::uint32_t>(nodes_.size()));
    nodes_.push_back(node);
  }

  FactoredFrontier& frontier_;
  const Factor& product_;
  std::uint64_t hidden_before_ = frontier_.steps_.hidden_step_count();
  std::vector<Mask> needs_;  // by race: those that precede it
  Mask quiet_ = 0;
  Mask optional_ = 0;
  std::vector<State> states_;
  eval::IdTable state_table_;
  std::vector<Range> ranges_;  // by state and race
  std::vector<std::uint32_t> successors_;
  std::vector<Node> nodes_;
  std::vector<std::uint32_t> last_alike_;
  eval::IdTable alike_table_;
};

FactoredFrontier::FactoredFrontier(AccessIndex& index, PendingStepper& steps, const std::vector<State>& initial_states)
    : index_(index), steps_(steps) {
  Factor product;
  for (std::uint32_t slot = 0; slot < initial_states.front().size(); ++slot)
    product.paths.push_back(AccessIndex::WholeOf(slot));
  for (const State& state : initial_states) product.configs.push_back({0, state});
  Store(std::move(product));
  for (const auto& [id, factor] : factors_) {
    for (const PathId path : factor.paths) index_.JoinParts(factor.paths.front(), path);
  }
}

FactoredFrontier::Outcome FactoredFrontier::Take(const std::vector<PendingItem*>& races) {
  steps_.Reset();
  const std::vector<FactorId> ids = FactorsOf(races);
  if (PendingItem& due = *races.front(); races.size() == 1 && ids.empty()) {
    ++work_;
    Frontier found = steps_.After(state_, due);
    if (!steps_.is_exact()) return Outcome::kUnknown;
    if (found.empty()) return Outcome::kEmpty;
    due.is_done = found.size() == 1;
    if (due.is_done) state_ = std::move(found.front().state);
    if (due.is_done) return Outcome::kPossible;
  }
  Factor product{.paths = {}, .items = races, .configs = {{0, state_}}};
  const bool fits = std::ranges::all_of(ids, [&](FactorId id) { return Multiply(factors_.at(id), product); });
  if (!fits) return Outcome::kUnknown;
  for (const PendingItem* item : races) {
    for (const PathUse& use : item->uses) {
      if (use.is_write() && index_.is_real(use.path)) product.paths.push_back(use.path);
    }
  }
  // Whole variables come first, and cover their keys.
  std::vector<PathId> paths = std::exchange(product.paths, {});
  std::ranges::sort(paths);
  paths.erase(std::unique(paths.begin(), paths.end()), paths.end());
  for (const PathId path : paths) {
    if (!std::ranges::binary_search(product.paths, AccessIndex::WholeOf(index_.path(path).slot)))
      product.paths.push_back(path);
  }
  std::optional<std::vector<Config>> results = Interleaver(*this, product, races.size()).Run();
  if (!results || !steps_.is_exact()) return Outcome::kUnknown;
  if (results->empty()) return Outcome::kEmpty;
  for (const FactorId id : ids) Erase(id);
  product.configs = std::move(*results);
  Store(std::move(product));
  return Outcome::kPossible;
}

std::optional<std::vector<State>> FactoredFrontier::States(const std::vector<bool>& slots) const {
  Factor product{.paths = {}, .items = {}, .configs = {{0, state_}}};
  for (const auto& [id, factor] : factors_) {
    const bool is_wanted =
        std::ranges::any_of(factor.paths, [&](PathId path) { return slots[index_.path(path).slot]; });
    if (is_wanted && !Multiply(factor, product)) return std::nullopt;
  }
  std::vector<State> states;
  states.reserve(product.configs.size());
  for (Config& config : product.configs) states.push_back(std::move(config.state));
  return states;
}

std::optional<FactoredFrontier::Starts> FactoredFrontier::StartsOf(const std::vector<PendingItem*>& items) const {
  Factor product{.paths = {}, .items = {}, .configs = {{0, state_}}};
  if (!std::ranges::all_of(FactorsOf(items), [&](FactorId id) { return Multiply(factors_.at(id), product); }))
    return std::nullopt;
  Starts starts;
  for (Config& config : product.configs) {
    std::vector<std::uint64_t> done;
    for (Mask rest = config.done; rest != 0; rest &= rest - 1)
      done.push_back(product.items[std::countr_zero(rest)]->stamp->number);
    starts[done].push_back(std::move(config.state));
  }
  return starts;
}

// --- factors

std::vector<FactoredFrontier::FactorId> FactoredFrontier::FactorsOf(const std::vector<PendingItem*>& races) const {
  std::vector<FactorId> ids;
  if (factors_.empty()) return ids;
  const auto add = [&ids](const auto& owners, auto key) {
    if (const auto owner = owners.find(key); owner != owners.end()) ids.push_back(owner->second);
  };
  for (const PendingItem* item : races) {
    add(factor_of_item_, item->stamp->number);
    for (const PathUse& use : item->uses) {
      if (!index_.is_real(use.path)) continue;
      const AccessIndex::Path& path = index_.path(use.path);
      if (!path.key) AddFactorsOf(path.slot, ids);
      add(factor_of_path_, use.path);
      add(factor_of_path_, AccessIndex::WholeOf(path.slot));
    }
  }
  std::ranges::sort(ids);
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  return ids;
}

void FactoredFrontier::AddFactorsOf(std::uint32_t slot, std::vector<FactorId>& ids) const {
  for (const auto& [id, factor] : factors_) {
    if (std::ranges::any_of(factor.paths, [&](PathId path) { return index_.path(path).slot == slot; }))
      ids.push_back(id);
  }
}

bool FactoredFrontier::Multiply(const Factor& factor, Factor& product) const {
  std::vector<std::size_t> positions;  // of the factor's items in the product
  for (PendingItem* item : factor.items) {
    positions.push_back(static_cast<std::size_t>(std::ranges::find(product.items, item) - product.items.begin()));
    if (positions.back() == product.items.size()) product.items.push_back(item);
  }
  if (product.items.size() > kItemsMax || product.configs.size() * factor.configs.size() > kConfigsMax) return false;
  product.paths.insert(product.paths.end(), factor.paths.begin(), factor.paths.end());
  std::vector<Config> configs;
  configs.reserve(product.configs.size() * factor.configs.size());
  for (const Config& known : product.configs) {
    for (const Config& own : factor.configs) {
      Config& both = configs.emplace_back(known);
      if (!known.trail) both.trail = own.trail;
      if (known.trail && own.trail) {
        both.trail = std::make_shared<TrailNode>(std::vector<Overtaking>(), known.trail);
        Append(own.trail, both.trail->overtakings);
      }
      for (Mask rest = own.done; rest != 0; rest &= rest - 1) both.done |= BitOf(positions[std::countr_zero(rest)]);
      for (std::size_t i = 0; i < factor.paths.size(); ++i) {
        const AccessIndex::Path& path = index_.path(factor.paths[i]);
        SetPath(path.key, own.state[i], both.state[path.slot]);
      }
    }
  }
  product.configs = std::move(configs);
  return true;
}

void FactoredFrontier::Erase(FactorId id) {
  const auto erased = factors_.extract(id);
  for (const PathId path : erased.mapped().paths) factor_of_path_.erase(path);
  for (const PendingItem* item : erased.mapped().items) factor_of_item_.erase(item->stamp->number);
}

void FactoredFrontier::Store(Factor&& product) {
  const std::vector<Config>& configs = product.configs;
  state_ = configs.front().state;
  Factor factor{.paths = {}, .items = {}, .configs = std::vector<Config>(configs.size() > 1 ? configs.size() : 0)};
  for (std::size_t item = 0; item < product.items.size(); ++item) {
    const auto has_it = [&](const Config& config) { return (config.done & BitOf(item)) != 0; };
    product.items[item]->is_done = std::ranges::all_of(configs, has_it);
    if (product.items[item]->is_done || std::ranges::none_of(configs, has_it)) continue;
    for (std::size_t i = 0; i < configs.size(); ++i) {
      if (has_it(configs[i])) factor.configs[i].done |= BitOf(factor.items.size());
    }
    factor.items.push_back(product.items[item]);
    factor_of_item_[product.items[item]->stamp->number] = factor_count_;
  }
  for (const PathId id : product.paths) {
    const AccessIndex::Path& path = index_.path(id);
    if (std::ranges::all_of(configs, [&](const Config& config) { return AgreeAt(config.state, state_, path); }))
      continue;
    for (std::size_t i = 0; i < configs.size(); ++i) factor.configs[i].state.push_back(ValueAt(configs[i].state, path));
    factor.paths.push_back(id);
    factor_of_path_[id] = factor_count_;
  }
  if (factor.paths.empty() && factor.items.empty()) return Append(configs.front().trail, overtakings_);
  for (std::size_t i = 0; i < configs.size(); ++i) factor.configs[i].trail = configs[i].trail;
  factors_.emplace(factor_count_++, std::move(factor));
}

// --- trails

FactoredFrontier::TrailNode::~TrailNode() { base::ReleaseChain(earlier); }

void FactoredFrontier::Append(const Trail& trail, std::vector<Overtaking>& overtakings) {
  for (const TrailNode* node = trail.get(); node != nullptr; node = node->earlier.get())
    overtakings.insert(overtakings.end(), node->overtakings.begin(), node->overtakings.end());
}

std::vector<Overtaking> FactoredFrontier::TakeOvertakings() {
  for (const auto& [id, factor] : factors_) Append(factor.configs.front().trail, overtakings_);
  std::ranges::sort(overtakings_, {}, &Overtaking::item);
  return std::move(overtakings_);
}

}  // namespace kelpie::refine
