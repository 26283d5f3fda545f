#include "checker/refine/order/part/config_graph.h"

#include <algorithm>
#include <utility>

namespace kelpie::refine {

namespace {

std::uint64_t ChangedBytes(const eval::State& before, const eval::State& after) {
  constexpr std::uint64_t kEntryBytes = 128;  // for the entry or string that the step has made
  std::uint64_t bytes = 0;
  for (std::size_t slot = 0; slot < after.size(); ++slot) {
    const eval::Value& value = after[slot];
    if (value.is_same_object(before[slot]) || value.is_int()) continue;
    bytes += kEntryBytes + (value.is_scalar() ? 0 : value.BlockBytes());
  }
  return bytes;
}

}  // namespace

ConfigGraph::StateId ConfigGraph::Intern(eval::State state) {
  const auto is_it = [&](StateId known) { return eval::SameState(states_[known], state); };
  return state_table_.IdOf(eval::HashState(state), is_it, [&] {
    constexpr std::uint64_t kStateBytes = 96;
    budget_.bytes += kStateBytes + state.size() * sizeof(eval::Value);
    states_.push_back(std::move(state));
  });
}

ConfigId ConfigGraph::Intern(StateId state, ConfigId before, LocalId last) {
  const auto is_it = [&](ConfigId known) {
    return configs_[known].state == state && std::equal(cut_.begin(), cut_.end(), CutOf(known));
  };
  std::uint64_t hash = state;
  for (const std::uint32_t count : cut_) hash = hash * 0x9e3779b97f4a7c15ULL + count;
  return config_table_.IdOf(eval::MixHash(0, hash), is_it, [&] {
    constexpr std::uint64_t kConfigBytes = 112;
    Config config = before != kNoConfig ? configs_[before] : Config{.root = size()};
    if (before == kNoConfig || config.first_outside == order_[last].item)
      config.first_outside = order_.FirstOutside(cut_.data());
    if (before != kNoConfig && !order_.is_spare(last)) ++config.count;
    config.state = state;
    config.before = before;
    config.last = last;
    configs_.push_back(config);
    cuts_.insert(cuts_.end(), cut_.begin(), cut_.end());
    AddCuts(1);
    budget_.bytes += kConfigBytes + 2 * cut_.size() * sizeof(std::uint32_t);
    if (config.first_outside > reach_ || config.count > depth_) ForgetStall();
    reach_ = std::max(reach_, config.first_outside);
    depth_ = std::max(depth_, config.count);
  });
}

ConfigId ConfigGraph::Root(const eval::State& initial) {
  cut_.assign(order_.width(), 0);
  return Intern(Intern(initial), kNoConfig, kNoLocal);
}

ConfigId ConfigGraph::After(ConfigId config, LocalId local, StateId state) {
  cut_.assign(CutOf(config), CutOf(config) + order_.width());
  ++cut_[order_[local].lane];
  return Intern(state, config, local);
}

void ConfigGraph::Take(ConfigId config, LocalId local, std::vector<ConfigId>& nexts) {
  const auto known = static_cast<std::ptrdiff_t>(nexts.size());
  for (const StateId state : Successors(configs_[config].state, local)) nexts.push_back(After(config, local, state));
  std::reverse(nexts.begin() + known, nexts.end());
}

// Most steps that are tried in vain read a value that is not there. No hidden step comes before a quiet item.
bool ConfigGraph::ReadsOtherValue(StateId state, LocalId local) const {
  const ItemId item = order_[local].item;
  if (!problem_.is_quiet[item]) return false;
  for (const Access& read : problem_.footprints[item].accesses) {
    if (read.use != Access::Use::kEquals) continue;
    const eval::Value* value = &states_[state][read.slot];
    if (read.key) value = value->is_function() ? value->Apply(*read.key) : nullptr;
    if (value != nullptr && value->is_scalar() && value->kind() == read.operand.kind())
      return !eval::Same(*value, read.operand);
  }
  const std::vector<observe::ObservedStep>& steps = problem_.items[item].observation.steps;
  bool is_impossible = false;
  return !steps.empty() && !observe::ReadsAgree(steps.front().reads, states_[state], is_impossible);
}

std::span<const ConfigGraph::StateId> ConfigGraph::Successors(StateId state, LocalId local) {
  constexpr std::size_t kStepsMax = 1'000'000;
  if (ReadsOtherValue(state, local)) return {};
  if (steps_.size() > kStepsMax) {
    steps_.clear();
    step_table_ = {};
    successors_.clear();
  }
  const auto is_it = [&](std::uint32_t known) { return steps_[known].state == state && steps_[known].local == local; };
  const std::size_t known_count = steps_.size();
  const std::uint32_t id = step_table_.IdOf(eval::MixHash(state, local), is_it, [&] {
    // Finding out that an item is rejected takes as long as following it.
    if (steps_.emplace_back(Evaluate(state, local)).count == 0) AddCuts(1);
  });
  if (id < known_count && !budget_.use_caches) steps_[id] = Evaluate(state, local);
  return {successors_.data() + steps_[id].first, steps_[id].count};
}

ConfigGraph::KnownStep ConfigGraph::Evaluate(StateId state, LocalId local) {
  const auto first = static_cast<std::uint32_t>(successors_.size());
  const ItemId item = order_[local].item;
  if (!problem_.items[item].observation.is_seen) {
    successors_.push_back(state);
    return {state, local, first, 1};
  }
  for (Candidate& candidate : problem_.find_steps(states_[state], item)) {
    const std::size_t known_count = states_.size();
    successors_.push_back(Intern(std::move(candidate.state)));
    if (states_.size() > known_count) budget_.bytes += ChangedBytes(states_[state], states_.back());
  }
  budget_.has_choices = budget_.has_choices || successors_.size() > first + 1;
  return {state, local, first, static_cast<std::uint32_t>(successors_.size()) - first};
}

}  // namespace kelpie::refine
