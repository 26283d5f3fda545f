#include "checker/refine/order/part_search.h"

#include <algorithm>
#include <utility>

#include "checker/value/value_order.h"

namespace kelpie::refine {

namespace {

constexpr std::array<std::uint32_t, 2> kBands = {16, 256};

// The same action with the same arguments, and nothing else: as a call is whose result nobody saw. HiddenStep
// may depend on the call, too.
bool AreOneClaim(const observe::Observation& a, const observe::Observation& b) {
  const auto claim_of = [](const observe::Observation& one) -> const eval::ClaimedAction* {
    if (one.steps.size() != 1) return nullptr;
    const observe::ObservedStep& step = one.steps.front();
    const bool says_more =
        !step.reads.empty() || !step.updates.empty() || !step.closed_slots.empty() || step.terms || step.formulas;
    return step.action && !says_more ? &*step.action : nullptr;
  };
  const eval::ClaimedAction* const x = claim_of(a);
  const eval::ClaimedAction* const y = claim_of(b);
  const auto is_one_parameter = [](const auto& p, const auto& q) { return p && q ? eval::Same(*p, *q) : !p && !q; };
  const auto is_one_bound = [](const auto& p, const auto& q) {
    return p.first == q.first && eval::Same(p.second, q.second);
  };
  return x != nullptr && y != nullptr && x->paths == y->paths && a.hidden == b.hidden &&
         std::ranges::equal(x->parameters, y->parameters, is_one_parameter) &&
         std::ranges::equal(x->bound, y->bound, is_one_bound);
}

}  // namespace

PartSearch::PartSearch(const std::vector<OrderItem>& items, const std::vector<ItemId>& ids, const Clocks* clocks,
                       const std::vector<bool>& is_quiet, const FindSteps& find_steps, CutBudget& budget)
    : items_(items), clocks_(clocks), is_quiet_(is_quiet), find_steps_(find_steps), budget_(budget) {
  std::vector<std::pair<std::uint64_t, LocalId>> by_rank;
  locals_.reserve(ids.size());
  by_rank.reserve(ids.size());
  for (const ItemId id : ids) {
    by_rank.emplace_back(items_[id].rank, static_cast<LocalId>(locals_.size()));
    const OrderItem& item = items_[id];
    const bool is_effect = item.is_effect && !item.is_optional;
    has_effects_ = has_effects_ || is_effect;
    const std::uint64_t first_rank = item.after.empty() ? 0 : items_[item.after.front()].rank;  // its call may be gone
    locals_.push_back({.item = id, .early_rank = is_effect ? first_rank : item.rank});
  }
  for (LocalId local = 0; local < locals_.size(); ++local) {
    PutInLane(local);
    const ItemId closing = items_[locals_[local].item].closed_by;
    if (closing != kNoItem) locals_[local].closed_by = LocalOf(closing);
  }
  std::sort(by_rank.begin(), by_rank.end());
  for (std::size_t i = 0; i < by_rank.size(); ++i) locals_[by_rank[i].second].place = static_cast<std::uint32_t>(i);
  needs_.assign(locals_.size() * lanes_.size(), 0);
  for (const Lane& own : lanes_) {
    const std::uint32_t* earlier = nullptr;  // what the one before it needs it needs, too
    for (const LocalId local : own.locals) {
      std::uint32_t* needs = needs_.data() + local * lanes_.size();
      if (earlier != nullptr) std::copy_n(earlier, lanes_.size(), needs);
      for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
        const std::vector<LocalId>& others = lanes_[lane].locals;
        while (needs[lane] < others.size() && IsBefore(others[needs[lane]], locals_[local].item)) ++needs[lane];
      }
      earlier = needs;
    }
  }
  FindSpareLanes();
}

void PartSearch::FindSpareLanes() {
  for (std::size_t at = 0; at < lanes_.size(); ++at) {
    Lane& lane = lanes_[at];
    lane.is_spare = lane.is_optional && lane.locals.size() == 1 &&
                    items_[locals_[lane.locals.front()].item].is_effect &&
                    std::all_of(lanes_.begin(), lanes_.end(),
                                [&](const Lane& other) { return NeedsOf(other.locals.back())[at] == 0; });
    if (!lane.is_spare) continue;
    has_spares_ = true;
    const auto said = [&](const Lane& one) -> const auto& {
      return items_[locals_[one.locals.front()].item].observation;
    };
    while (lane.twin < at && !(lanes_[lane.twin].is_spare && AreOneClaim(said(lanes_[lane.twin]), said(lane))))
      ++lane.twin;
  }
}

bool PartSearch::IsBefore(LocalId first, ItemId second) const {
  const OrderItem& one = items_[locals_[first].item];
  const std::vector<std::uint32_t>& clock = clocks_ != nullptr ? (*clocks_)[second] : items_[second].clock;
  return one.chain < clock.size() && clock[one.chain] > one.position;
}

PartSearch::LocalId PartSearch::LocalOf(ItemId item) const {
  const auto found =
      std::partition_point(locals_.begin(), locals_.end(), [item](const Local& local) { return local.item < item; });
  return static_cast<LocalId>(found - locals_.begin());
}

void PartSearch::PutInLane(LocalId local) {
  const ItemId item = locals_[local].item;
  const bool is_optional = items_[item].is_optional;
  auto lane = std::find_if(lanes_.begin(), lanes_.end(), [&](const Lane& one) {
    return one.is_optional == is_optional && IsBefore(one.locals.back(), item);
  });
  if (lane == lanes_.end()) lane = lanes_.insert(lane, Lane{.is_optional = is_optional});
  locals_[local].lane = static_cast<std::uint32_t>(lane - lanes_.begin());
  locals_[local].position = static_cast<std::uint32_t>(lane->locals.size());
  lane->locals.push_back(local);
}

// --- configurations

PartSearch::StateId PartSearch::InternState(eval::State state) {
  const auto is_it = [&](StateId known) { return eval::SameState(states_[known], state); };
  return state_table_.IdOf(eval::HashState(state), is_it, [&] { states_.push_back(std::move(state)); });
}

ConfigId PartSearch::Intern(const std::vector<std::uint32_t>& cut, StateId state, ConfigId before, ItemId item) {
  std::uint64_t hash = state;
  for (const std::uint32_t happened : cut) hash = hash * 0x9e3779b97f4a7c15ULL + happened;
  const auto is_it = [&](ConfigId known) {
    return configs_[known].state == state && std::equal(cut.begin(), cut.end(), CutOf(known));
  };
  return table_.IdOf(eval::MixHash(0, hash), is_it, [&] {
    Config config;
    config.state = state;
    for (std::size_t lane = 0; lane < cut.size(); ++lane) config.count += lanes_[lane].is_spare ? 0 : cut[lane];
    config.before = before;
    config.root = before == kAll ? static_cast<ConfigId>(configs_.size()) : configs_[before].root;
    config.item = item;
    configs_.push_back(config);
    cuts_.insert(cuts_.end(), cut.begin(), cut.end());
    ++budget_.cuts;
  });
}

ConfigId PartSearch::Root(const eval::State& initial) {
  return Intern(std::vector<std::uint32_t>(lanes_.size()), InternState(initial), kAll, kNoItem);
}

bool PartSearch::IsDone(ConfigId config) const {
  const std::uint32_t* cut = CutOf(config);
  for (std::size_t at = 0; at < lanes_.size(); ++at) {
    const Lane& lane = lanes_[at];
    if (!lane.is_optional && cut[at] < lane.locals.size() && locals_[lane.locals[cut[at]]].item < budget_.horizon)
      return false;
  }
  return true;
}

bool PartSearch::IsBehind(ConfigId config, ItemId item) const {
  const std::uint32_t* cut = CutOf(config);
  for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
    const std::vector<LocalId>& locals = lanes_[lane].locals;
    if (cut[lane] < locals.size() && IsBefore(locals[cut[lane]], item)) return false;
  }
  return true;
}

void PartSearch::FindAvailable(ConfigId config) {
  available_.clear();
  const std::uint32_t* cut = CutOf(config);
  for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
    if (cut[lane] == lanes_[lane].locals.size()) continue;
    const LocalId local = lanes_[lane].locals[cut[lane]];
    const std::uint32_t* needs = NeedsOf(local);
    bool is_next = true;
    for (std::size_t other = 0; other < lanes_.size() && is_next; ++other) is_next = needs[other] <= cut[other];
    if (is_next && locals_[local].closed_by != kAll) {
      const Local& closing = locals_[locals_[local].closed_by];
      is_next = cut[closing.lane] <= closing.position;
    }
    if (!is_next) continue;
    const auto later = std::find_if(available_.begin(), available_.end(),
                                    [&](LocalId other) { return locals_[other].place > locals_[local].place; });
    available_.insert(later, local);
  }
}

std::vector<ItemId> PartSearch::Available(ConfigId config) {
  FindAvailable(config);
  std::vector<ItemId> ids;
  for (const LocalId local : available_) ids.push_back(locals_[local].item);
  return ids;
}

PartSearch::StateRange PartSearch::StatesBehind(StateId state, ItemId item) {
  // Most of what is asked in vain is a read of what is not there: seen sooner than it is remembered. No hidden step
  // comes before what is quiet.
  const std::vector<observe::ObservedStep>& steps = items_[item].observation.steps;
  bool is_impossible = false;
  if (is_quiet_[item] && !steps.empty() && !observe::ReadsAgree(steps.front().reads, states_[state], is_impossible))
    return {};
  constexpr std::size_t kRememberedMax = 1'000'000;
  if (behind_.size() > kRememberedMax) {
    behind_.clear();
    behind_table_ = {};
    behind_states_.clear();
  }
  const auto is_it = [&](std::uint32_t known) { return behind_[known].state == state && behind_[known].item == item; };
  const auto add = [&] { behind_.push_back({state, item, FindStatesBehind(state, item)}); };
  const std::size_t known_count = behind_.size();
  const std::uint32_t id = behind_table_.IdOf(eval::MixHash(state, item), is_it, add);
  if (id < known_count && !budget_.use_caches) {
    const std::uint64_t cuts = budget_.cuts;
    behind_[id].states = FindStatesBehind(state, item);
    budget_.cuts = cuts;
  }
  return behind_[id].states;
}

PartSearch::StateRange PartSearch::FindStatesBehind(StateId state, ItemId item) {
  StateRange range;
  range.first = static_cast<std::uint32_t>(behind_states_.size());
  if (items_[item].observation.is_seen) {
    for (Candidate& candidate : find_steps_(states_[state], item))
      behind_states_.push_back(InternState(std::move(candidate.state)));
  } else {
    behind_states_.push_back(state);
  }
  range.count = static_cast<std::uint32_t>(behind_states_.size()) - range.first;
  // Finding out that an item is refused takes as long as following it.
  if (range.count == 0) ++budget_.cuts;
  return range;
}

void PartSearch::TakeNext(ConfigId config, LocalId local, std::vector<ConfigId>& nexts) {
  const StateRange states = StatesBehind(configs_[config].state, locals_[local].item);
  if (states.count == 0) return;
  cut_.assign(CutOf(config), CutOf(config) + lanes_.size());
  ++cut_[locals_[local].lane];
  const std::size_t known = nexts.size();
  for (std::uint32_t i = 0; i < states.count; ++i)
    nexts.push_back(Intern(cut_, behind_states_[states.first + i], config, locals_[local].item));
  std::reverse(nexts.begin() + static_cast<std::ptrdiff_t>(known), nexts.end());
}

std::vector<ConfigId> PartSearch::Take(ConfigId config, ItemId item) {
  std::vector<ConfigId> nexts;
  TakeNext(config, LocalOf(item), nexts);
  std::ranges::reverse(nexts);
  return nexts;
}

std::optional<PartSearch::Step> PartSearch::NextOf(ConfigId config) const {
  const Step& next = configs_[config].next;
  return next.item != kNoItem ? std::optional(next) : std::nullopt;
}

ItemId PartSearch::FirstOutside(ConfigId config) const {
  const std::uint32_t* cut = CutOf(config);
  LocalId first = kAll;
  for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
    const std::vector<LocalId>& locals = lanes_[lane].locals;
    if (!lanes_[lane].is_optional && cut[lane] < locals.size()) first = std::min(first, locals[cut[lane]]);
  }
  return first == kAll ? kNoItem : locals_[first].item;
}

ConfigId PartSearch::Furthest(ConfigId root, Measure measure) const {
  ConfigId end = root;
  std::pair<ItemId, std::uint32_t> furthest;
  for (ConfigId id = 0; id < configs_.size(); ++id) {
    if (configs_[id].root != root) continue;
    const std::pair how_far(measure == Measure::kFirstOutside ? FirstOutside(id) : 0, configs_[id].count);
    if (how_far <= furthest) continue;
    furthest = how_far;
    end = id;
  }
  return end;
}

ItemId PartSearch::ReachFrom(ConfigId root) const {
  return configs_[root].is_viable ? kNoItem : FirstOutside(Furthest(root, Measure::kFirstOutside));
}

std::vector<PartSearch::Step> PartSearch::LongestFrom(ConfigId root, Measure measure) const {
  std::vector<Step> steps;
  if (configs_[root].is_viable) {
    for (auto step = NextOf(root); step; step = NextOf(step->next)) steps.push_back(*step);
    return steps;
  }
  for (ConfigId end = Furthest(root, measure); end != root; end = configs_[end].before)
    steps.push_back({configs_[end].item, end});
  std::reverse(steps.begin(), steps.end());
  return steps;
}

// --- the graph

class PartSearch::Graph {
 public:
  Graph(PartSearch& part, const Attempt& attempt) : part_(part), attempt_(attempt) {}

  [[nodiscard]] bool IsGoal(const Descent& descent) const {
    const ConfigId config = descent.frames.back().config;
    return part_.IsDone(config) || part_.configs_[config].is_viable;
  }

  [[nodiscard]] bool Advance(Descent& descent) {
    if (part_.budget_.progress != nullptr) part_.budget_.progress->set_state_count(work());
    Frame& top = descent.frames.back();
    if (descent.nexts.size() > top.nexts) {
      const ConfigId next = descent.nexts.back();
      descent.nexts.pop_back();
      if (!part_.HasFailed(next, descent.band, top)) part_.Begin(descent, next);
      return true;
    }
    if (descent.choices.size() == top.choices) return part_.TrySpares(descent);
    top.taken = descent.choices.back();
    descent.choices.pop_back();
    part_.TakeNext(top.config, top.taken, descent.nexts);
    return true;
  }

  void Fail(Descent& descent) {
    const Frame& top = descent.frames.back();
    // A member has failed only when its whole closure has.
    if (!top.is_member || !top.may_take_spares) part_.NoteFailure(top.config, top.is_cut_off ? descent.band : kAll);
    if (top.spares && !top.is_cut_off) {
      for (const SpareClosure::Member& member : top.spares->members()) part_.configs_[member.config].failed_band = kAll;
    }
    if (top.is_cut_off && descent.frames.size() > 1) descent.frames[descent.frames.size() - 2].is_cut_off = true;
  }

  [[nodiscard]] bool Divert(Descent& descent) {
    if (part_.has_effects_ && descent.frames.empty()) descent = part_.DescentFrom(attempt_.config, kAll, true);
    return part_.has_effects_;
  }

  // Turns grow, because a caller may look at all configurations between two of them.
  [[nodiscard]] std::uint64_t TurnLength() const { return 4096 + 8 * part_.locals_.size() + attempt_.spent / 4; }
  [[nodiscard]] std::uint64_t work() const { return part_.budget_.cuts; }

 private:
  PartSearch& part_;
  const Attempt& attempt_;
};

PartSearch::Descent PartSearch::DescentFrom(ConfigId root, std::uint32_t band, bool is_early) {
  Descent descent{band, is_early};
  Begin(descent, root);
  return descent;
}

PartSearch::Attempt PartSearch::AttemptFrom(ConfigId config, std::uint64_t effort) const {
  return {.config = config, .effort = std::min(effort, budget_.left())};
}

bool PartSearch::GoOn(Attempt& attempt) {
  const auto left = [&] { return std::min(budget_.left(), attempt.effort - std::min(attempt.spent, attempt.effort)); };
  // A narrow band that takes long is given up for the next one; soon where operations take time, since one that
  // takes long has its effect far from its return.
  const std::uint64_t share = attempt.effort / (has_effects_ ? 128 : 8);
  const auto root = [&]() -> const Config& { return configs_[attempt.config]; };
  std::size_t band = 0;
  while (band < kBands.size() && ((kBands[band] >= locals_.size() && !has_spares_) ||
                                  attempt.spent_in_band[band] >= share || root().failed_band >= kBands[band])) {
    ++band;
  }
  if (!root().is_viable && root().failed_band != kAll) {
    const bool is_narrow = band < kBands.size();
    const std::uint32_t width = is_narrow ? kBands[band] : kAll;
    const std::uint64_t before = budget_.cuts;
    const std::uint64_t end = before + left();
    const std::uint64_t main_end = is_narrow ? std::min(end, before + share - attempt.spent_in_band[band]) : end;
    DepthFirstSearch<Descent>& search = attempt.search;
    if (search.main().band != width) search.main() = DescentFrom(attempt.config, width, false);
    Graph graph(*this, attempt);
    const auto must_pause = [&] { return budget_.cuts > (search.is_side_turn() ? end : main_end); };
    if (search.TakeTurn(graph, must_pause) == SearchAnswer::kFound) Settle(search.main().frames);
    attempt.spent += budget_.cuts - before;
    if (is_narrow && !search.is_side_turn()) attempt.spent_in_band[band] += budget_.cuts - before;
  }
  if (root().is_viable || root().failed_band == kAll) attempt.is_viable = root().is_viable;
  return !attempt.is_viable.has_value() && left() > 0;
}

std::optional<bool> PartSearch::IsViable(ConfigId config, std::uint64_t effort) {
  Attempt attempt = AttemptFrom(config, effort);
  while (GoOn(attempt)) {
  }
  return attempt.is_viable;
}

std::uint64_t PartSearch::HashWithoutSpares(ConfigId config) const {
  std::uint64_t hash = configs_[config].state;
  for (std::size_t lane = 0; lane < lanes_.size(); ++lane) {
    if (!lanes_[lane].is_spare) hash = eval::MixHash(hash, CutOf(config)[lane]);
  }
  return hash;
}

void PartSearch::NoteFailure(ConfigId config, std::uint32_t band) {
  constexpr std::size_t kComparedMax = 256;  // further ones are not learned from
  std::uint32_t& failed_band = configs_[config].failed_band;  // the other descent may have shown more
  if (std::exchange(failed_band, std::max(failed_band, band)) != 0 || !has_spares_) return;
  std::vector<ConfigId>& alike = failed_[HashWithoutSpares(config)];
  if (alike.size() < kComparedMax) alike.push_back(config);
}

// From one that differs only in having more spare effects left: each way on from here is one from there.
void PartSearch::InheritFailure(ConfigId config) {
  const auto alike = failed_.find(HashWithoutSpares(config));
  if (alike == failed_.end()) return;
  Config& own = configs_[config];
  const std::uint32_t* const cut = CutOf(config);
  for (const ConfigId other : alike->second) {
    bool has_more_left = configs_[other].state == own.state && configs_[other].failed_band > own.failed_band;
    for (std::size_t lane = lanes_.size(); has_more_left && lane-- > 0;)
      has_more_left = lanes_[lane].is_spare ? CutOf(other)[lane] <= cut[lane] : CutOf(other)[lane] == cut[lane];
    if (has_more_left) own.failed_band = configs_[other].failed_band;
  }
}

bool PartSearch::HasTwinAmong(std::span<const LocalId> choices, LocalId local) const {
  const Lane& own = lanes_[locals_[local].lane];
  return own.is_spare && std::ranges::any_of(choices, [&](LocalId other) {
           const Lane& lane = lanes_[locals_[other].lane];
           return lane.is_spare && lane.twin == own.twin;
         });
}

bool PartSearch::HasFailed(ConfigId config, std::uint32_t band, Frame& frame) {
  if (has_spares_ && configs_[config].failed_band < band) InheritFailure(config);
  const std::uint32_t failed_band = configs_[config].failed_band;
  frame.is_cut_off = frame.is_cut_off || (failed_band >= band && failed_band != kAll);
  return failed_band >= band;
}

void PartSearch::AddSpares(SpareClosure& closure, std::size_t member) {
  const ConfigId config = closure.members()[member].config;
  FindAvailable(config);
  std::vector<LocalId> tried;
  for (const LocalId local : available_) {
    if (!lanes_[locals_[local].lane].is_spare || HasTwinAmong(tried, local)) continue;
    tried.push_back(local);
    const ItemId item = locals_[local].item;
    const StateRange states = StatesBehind(configs_[config].state, item);
    for (std::uint32_t i = 0; i < states.count; ++i) {
      const StateId state = behind_states_[states.first + i];
      closure.Add(member, item, state, [&] {
        cut_.assign(CutOf(config), CutOf(config) + lanes_.size());
        ++cut_[locals_[local].lane];
        return Intern(cut_, state, config, item);
      });
    }
  }
}

bool PartSearch::TrySpares(Descent& descent) {
  const std::uint32_t band = descent.band;
  Frame& top = descent.frames.back();
  if (!top.may_take_spares || top.is_member) return false;
  if (!top.spares) top.spares = std::make_unique<SpareClosure>(top.config, configs_[top.config].state);
  SpareClosure& closure = *top.spares;
  if (closure.tried_count < closure.members().size()) {
    const ConfigId config = closure.members()[closure.tried_count++].config;
    if (HasFailed(config, band, top)) return true;
    Begin(descent, config);
    descent.frames.back().is_member = true;
    return true;
  }
  if (closure.expanded_count == closure.members().size()) return false;
  const std::size_t member = closure.expanded_count++;
  // Effects that do not overwrite each other have all their permutations, so a narrow band takes only a few in a row.
  const std::size_t used_max = band == kAll ? SIZE_MAX : band == kBands.front() ? 1 : 2;
  if (HasFailed(closure.members()[member].config, band, top)) return true;
  if (closure.members()[member].used.size() < used_max) {
    AddSpares(closure, member);
  } else {
    top.is_cut_off = true;
  }
  return true;
}

// What may come next. One that is accepted and changes nothing comes alone.
void PartSearch::Begin(Descent& descent, ConfigId config) {
  // What an earlier search left open is looked at again, and counts again.
  if (std::exchange(configs_[config].is_begun, true)) ++budget_.cuts;
  const std::uint32_t band = descent.band;
  std::vector<LocalId>& choices = descent.choices;
  Frame& frame = descent.frames.emplace_back(Frame{config, choices.size(), descent.nexts.size()});
  FindAvailable(config);
  std::uint32_t first = kAll;
  for (const LocalId local : available_) {
    if (!items_[locals_[local].item].is_optional) first = std::min(first, locals_[local].place);
  }
  for (const LocalId local : available_) {
    const ItemId item = locals_[local].item;
    const bool is_near = band == kAll || items_[item].is_optional || locals_[local].place - first <= band;
    if (!is_near) {
      frame.is_cut_off = true;
    } else if (is_quiet_[item]) {
      TakeNext(config, local, descent.nexts);
      if (descent.nexts.size() == frame.nexts) continue;
      choices.resize(frame.choices);
      frame.taken = local;
      frame.is_cut_off = false;
      frame.may_take_spares = false;
      return;
    } else if (lanes_[locals_[local].lane].is_spare) {
      frame.may_take_spares = true;
    } else {
      choices.push_back(local);
    }
  }
  const auto own = choices.begin() + static_cast<std::ptrdiff_t>(frame.choices);
  const auto is_earlier = [&](LocalId a, LocalId b) {
    return std::pair(locals_[a].early_rank, a) < std::pair(locals_[b].early_rank, b);
  };
  if (descent.is_early) std::sort(own, choices.end(), is_earlier);
  std::reverse(own, choices.end());
}

// The configuration on top is viable, so are all below it.
void PartSearch::Settle(std::vector<Frame>& stack) {
  Step step;
  const auto settle = [&](ConfigId id) {
    if (!std::exchange(configs_[id].is_viable, true)) configs_[id].next = step;
  };
  for (; !stack.empty(); stack.pop_back()) {
    settle(stack.back().config);
    if (stack.size() == 1) continue;
    const Frame& below = stack[stack.size() - 2];
    if (!stack.back().is_member) {
      step = {locals_[below.taken].item, stack.back().config};
      continue;
    }
    const std::vector<SpareClosure::Member>& members = below.spares->members();
    for (std::size_t at = below.spares->tried_count - 1; at != 0; at = members[at].parent) {
      settle(members[at].config);
      step = {members[at].item, members[at].config};
    }
  }
}

}  // namespace kelpie::refine
