#include "checker/refine/order/part/order_guess.h"

#include <algorithm>

namespace kelpie::refine {

using eval::Value;

namespace {

constexpr std::size_t kMentionsMax = 4;      // of a rare value
constexpr std::size_t kProbeStepsMax = 64;   // a longer probe counts as working
constexpr std::uint32_t kRivalsMax = 32;     // of one owner in one lane
constexpr std::size_t kContentsMax = 4'096;  // parts of a state that are looked at

void AddContents(const Value& value, std::vector<Value>& contents) {
  contents.push_back(value);
  for (std::size_t i = 0; !value.is_scalar() && i < value.size() && contents.size() < kContentsMax; ++i)
    AddContents(value.items()[i], contents);
}

// The scalars, and other parts, that the first state has and the second one lacks.
std::vector<Value> ContentsOnlyIn(const eval::State& first, const eval::State& second) {
  std::vector<Value> own;
  std::vector<Value> other;
  for (std::size_t slot = 0; slot < first.size(); ++slot) {
    if (first[slot].is_same_object(second[slot])) continue;
    AddContents(first[slot], own);
    AddContents(second[slot], other);
  }
  std::ranges::sort(other, eval::ValueLess());
  std::erase_if(own, [&](const Value& value) { return std::ranges::binary_search(other, value, eval::ValueLess()); });
  return own;
}

std::vector<Value> MentionedBy(const observe::Observation& event) {
  std::vector<Value> values;
  for (const observe::ObservedStep& step : event.steps) {
    for (const auto* facts : {&step.reads, &step.updates}) {
      for (const observe::Fact& fact : *facts) {
        if (fact.pattern.is_exact()) AddContents(fact.pattern.value(), values);
      }
    }
    if (!step.action) continue;
    for (const std::optional<Value>& parameter : step.action->parameters) {
      if (parameter) AddContents(*parameter, values);
    }
    for (const auto& [name, value] : step.action->bound) AddContents(value, values);
  }
  std::erase_if(values, [](const Value& value) { return !value.is_scalar(); });
  return values;
}

}  // namespace

OrderGuess::OrderGuess(const OrderProblem& problem, const PartOrder& order, ConfigGraph& graph, const Twins& twins)
    : problem_(problem), order_(order), graph_(graph), twins_(twins), items_(order.size()) {
  std::vector<Value> values;  // in the order of their first mentions
  LocalId refuted = kNoLocal;
  for (LocalId local = 0; local < order.size(); ++local) {
    const Frontier& first = first_steps_.emplace_back(Step(*problem.probe_state, local));
    items_[local].role = first.empty()                                                ? Role::kGuarded
                         : eval::SameState(first.front().state, *problem.probe_state) ? Role::kOther
                                                                                      : Role::kWriter;
    if (problem.items[order[local].item].where.index == problem.setup.refuted_event) refuted = local;
    if (refuted == local || (refuted != kNoLocal && order.Precedes(refuted, local))) continue;
    for (const Value& value : MentionedBy(problem.items[order[local].item].observation)) {
      std::vector<LocalId>& mentions = mentions_[value];
      if (mentions.empty()) values.push_back(value);
      if (mentions.empty() || mentions.back() != local) mentions.push_back(local);
    }
  }
  for (const Value& value : values) AssignRoles(value, mentions_[value]);
  AssignUnknownReaders();
}

Frontier OrderGuess::Step(const eval::State& state, LocalId local) {
  graph_.AddCuts(1);
  const ItemId item = order_[local].item;
  if (problem_.items[item].observation.is_seen) return problem_.probe_steps(state, item);
  return Frontier{{state}};
}

void OrderGuess::AssignRoles(const Value& value, const std::vector<LocalId>& mentions) {
  if (mentions.size() > kMentionsMax) return;
  const auto stores_it = [&](LocalId local) {
    return !first_steps_[local].empty() &&
           std::ranges::any_of(ContentsOnlyIn(first_steps_[local].front().state, *problem_.probe_state),
                               [&](const Value& added) { return eval::Same(added, value); });
  };
  if (std::ranges::count_if(mentions, stores_it) > 1) return;
  const auto owner = std::ranges::find_if(mentions, stores_it);  // it may have left the window
  for (const LocalId local : mentions) {
    if (order_.is_optional(local) || !first_steps_[local].empty()) continue;
    items_[local].role = Role::kReader;
    if (owner == mentions.end()) continue;
    std::vector<LocalId>& readers = items_[*owner].readers;
    if (readers.size() < kMentionsMax && std::ranges::count(readers, local) == 0) readers.push_back(local);
  }
  if (owner != mentions.end()) items_[*owner].role = Role::kOwner;
}

// An operation with an unknown outcome may have removed a value that nobody reads. The earliest ones are paired.
void OrderGuess::AssignUnknownReaders() {
  std::vector<LocalId> unknown;
  for (LocalId local = 0; local < order_.size(); ++local) {
    if (order_.is_optional(local) && role(local) != Role::kOwner) unknown.push_back(local);
  }
  std::ranges::stable_sort(unknown, {}, [&](LocalId local) { return order_[local].early_rank; });
  for (LocalId local = 0; local < order_.size(); ++local) {
    if (role(local) != Role::kOwner || order_.is_optional(local) || !items_[local].readers.empty()) continue;
    const eval::State& stored = first_steps_[local].front().state;
    const auto last = unknown.begin() + std::min<std::ptrdiff_t>(std::ssize(unknown), kRivalsMax);
    const auto remover = std::find_if(unknown.begin(), last, [&](LocalId other) {
      const Frontier after = Step(stored, other);
      return !after.empty() && !ContentsOnlyIn(stored, after.front().state).empty();
    });
    if (remover == last) continue;
    items_[local].readers = {*remover};
    unknown.erase(remover);
  }
}

// --- probes

// The first item has been taken, or comes before the second.
bool OrderGuess::Completes(const std::vector<LocalId>& locals, std::uint32_t done, const eval::State& state) {
  const auto is_done = [&](std::size_t i) { return (done >> i & 1U) != 0; };
  if (done + 1 == 1U << locals.size()) return true;
  for (std::size_t i = 0; i < locals.size(); ++i) {
    bool is_ready = !is_done(i) && (i != 1 || is_done(0));
    for (std::size_t j = 0; is_ready && j < locals.size(); ++j)
      is_ready = is_done(j) || !order_.Precedes(locals[j], locals[i]);
    if (!is_ready) continue;
    if (probe_steps_left_-- == 0) return true;
    for (const Candidate& next : done == 0 ? first_steps_[locals[i]] : Step(state, locals[i])) {
      if (Completes(locals, done | 1U << i, next.state)) return true;
    }
  }
  return false;
}

bool OrderGuess::WorksInOrder(LocalId first, LocalId second) {
  std::vector<LocalId> locals = {first, second};
  for (const LocalId owner : {first, second}) {
    for (const LocalId reader : items_[owner].readers) {
      if (std::ranges::count(locals, reader) == 0) locals.push_back(reader);
    }
  }
  probe_steps_left_ = kProbeStepsMax;
  return Completes(locals, 0, *problem_.probe_state);
}

bool OrderGuess::MustWait(LocalId owner, Cut cut) {
  Item& item = items_[owner];
  if (std::ranges::any_of(item.earlier, [&](LocalId other) { return !order_.Has(cut, other); })) return true;
  for (std::size_t lane = item.probed_from.size(); lane < order_.width(); ++lane)
    item.probed_from.push_back(std::min(order_.NotFuture(owner)[lane], cut[lane] + kRivalsMax));
  for (std::size_t lane = 0; lane < order_.width(); ++lane) {
    while (item.probed_from[lane] > cut[lane]) {
      const LocalId other = order_.lanes()[lane].locals[--item.probed_from[lane]];
      const auto is_too_late = [&](LocalId reader) { return order_.Precedes(reader, other); };
      if (other == owner || role(other) != Role::kOwner || !is_needed(other) ||
          std::ranges::any_of(item.readers, is_too_late))
        continue;
      if (WorksInOrder(owner, other) || !WorksInOrder(other, owner)) continue;
      item.earlier.push_back(other);
      return true;
    }
  }
  return false;
}

std::optional<ConfigGraph::StateId> OrderGuess::GreedyStep(ConfigGraph::StateId state, LocalId local) {
  const auto [known, is_new] = greedy_steps_.try_emplace(std::uint64_t{state} << 32U | twins_.first_twin(local));
  if (Frontier next = is_new ? Step(graph_.state(state), local) : Frontier(); !next.empty())
    known->second = graph_.Intern(std::move(next.front().state));
  return known->second;
}

std::optional<std::uint64_t> OrderGuess::Consume(ConfigId config, ItemId horizon) {
  const ConfigGraph::StateId initial = graph_.Intern(*problem_.probe_state);
  ConfigGraph::StateId state = graph_[config].state;
  std::vector<std::uint32_t> cut(graph_.CutOf(config), graph_.CutOf(config) + order_.width());
  // The hash of a set of items is a sum, which for the beginning of a lane has only its last term left.
  const auto hash_of = [&](std::uint32_t lane) { return eval::MixHash(eval::MixHash(1, lane), cut[lane]); };
  std::uint64_t hash = 0;
  for (std::uint32_t lane = 0; lane < cut.size(); ++lane) hash += hash_of(lane);
  std::vector<LocalId> available;
  for (std::size_t round = 0; round < kProbeStepsMax && state != initial; ++round) {
    order_.FindAvailable(cut.data(), available);
    const auto stores = [&](LocalId local) { return role(local) == Role::kWriter || role(local) == Role::kOwner; };
    for (const LocalId local : available) cut[order_[local].lane] += stores(local) ? 1 : 0;
    if (std::ranges::any_of(available, stores)) continue;
    std::optional<ConfigGraph::StateId> next;
    const auto taken =
        std::ranges::find_if(available, [&](LocalId local) { return (next = GreedyStep(state, local)).has_value(); });
    if (!next && order_.FirstOutside(cut.data()) < horizon) return std::nullopt;
    if (!next) break;
    state = *next;
    const std::uint32_t lane = order_[*taken].lane;
    hash -= hash_of(lane);
    ++cut[lane];
    hash += hash_of(lane);
  }
  return eval::MixHash(hash, state);
}

OrderGuess::Removal OrderGuess::RemovalBy(ConfigId before, ConfigId after) const {
  Removal removal = Removal::kNone;
  const auto is_awaited = [&](LocalId local) {
    return role(local) == Role::kReader && !order_.Has(graph_.CutOf(after), local);
  };
  for (const Value& value : ContentsOnlyIn(graph_.StateOf(before), graph_.StateOf(after))) {
    const auto known = mentions_.find(value);
    if (!value.is_scalar() || (known != mentions_.end() && known->second.size() > kMentionsMax)) continue;
    if (known != mentions_.end() && std::ranges::any_of(known->second, is_awaited)) return Removal::kOfAwaited;
    removal = Removal::kOfUnread;
  }
  return removal;
}

}  // namespace kelpie::refine
