#include "checker/drive/strategy/input_graph.h"

#include <algorithm>
#include <utility>

#include "checker/report/phrases.h"

namespace kelpie::drive {

namespace {

constexpr std::size_t kCachedSizeMax = 1'000'000;  // choices and states in the cache of positions
constexpr std::size_t kLinksOfPairMax = 32;
constexpr std::size_t kLinksPerStateMax = 20;  // pairs and links, on average

}  // namespace

NodeId InputGraph::FindOrAdd(std::uint64_t fingerprint, const eval::State& state) {
  if (const auto known = node_of_fingerprint_.find(fingerprint); known != node_of_fingerprint_.end())
    return known->second;
  if (nodes_.size() >= states_max_) {
    has_gaps_ = true;
    return kNoId;
  }
  nodes_.push_back({state});
  return node_of_fingerprint_[fingerprint] = static_cast<NodeId>(nodes_.size() - 1);
}

NodeId InputGraph::FindOrAdd(const eval::State& state) {
  return FindOrAdd(fingerprints_.OfStates({&state, 1}).fingerprint, state);
}

LinkId InputGraph::FindOrAddLink(PairId pair, NodeId to) {
  std::size_t count = 0;
  for (LinkId link = pairs_[pair].first_link; link != kNoId; link = links_[link].next, ++count) {
    if (links_[link].to == to) return link;
  }
  if (to == kNoId || count == kLinksOfPairMax) return kNoId;
  const auto added = static_cast<LinkId>(links_.size());
  links_.push_back({pair, pairs_[pair].from, to, std::exchange(pairs_[pair].first_link, added),
                    std::exchange(nodes_[to].first_in, added)});
  ++version_;
  return added;
}

PairId InputGraph::AddPair(NodeId node, std::uint64_t key, const ListedInput& listed) {
  const auto pair = static_cast<PairId>(pairs_.size());
  pairs_.push_back({key, node, kNoId, listed.input->action});
  ++nodes_[node].pair_count;
  ++nodes_[node].untried_count;
  ++version_;
  input_pair_count_ += listed.input->action != Input::kNoAction ? 1 : 0;
  for (const eval::State& successor : listed.successors) FindOrAddLink(pair, FindOrAdd(successor));
  for (const GoalId goal : listed.goals) {
    if (goal >= pairs_of_goal_.size()) pairs_of_goal_.resize(goal + 1);
    pairs_of_goal_[goal].push_back(pair);
  }
  return pair;
}

std::vector<PairId> InputGraph::PairsOfListed(NodeId node, const Fingerprints::Canonical& canonical) {
  std::vector<PairId> found(listed_.size(), kNoId);
  if (node == kNoId) return found;
  const bool is_new = nodes_[node].first_pair == kNoId;
  if (is_new && std::max(pairs_.size(), links_.size()) / kLinksPerStateMax >= states_max_) {
    has_gaps_ = true;
    return found;
  }
  if (is_new) nodes_[node].first_pair = static_cast<PairId>(pairs_.size());
  listed_count_ += is_new ? 1 : 0;
  std::unordered_map<std::uint64_t, PairId> by_key(listed_.size());
  for (std::uint32_t i = 0; i < nodes_[node].pair_count; ++i)
    by_key.emplace(pairs_[nodes_[node].first_pair + i].key, nodes_[node].first_pair + i);
  for (std::size_t i = 0; i < listed_.size(); ++i) {
    if (!IsSequential(listed_[i].kind)) continue;
    const Input& input = *listed_[i].input;
    const std::uint64_t key = eval::MixHash(fingerprints_.OfInput(canonical, input.arguments), input.action);
    PairId& pair = by_key.try_emplace(key, kNoId).first->second;
    if (pair == kNoId && is_new) pair = AddPair(node, key, listed_[i]);
    found[i] = pair;
  }
  return found;
}

eval::Result<PositionRef> InputGraph::Locate(std::vector<eval::State> frontier) {
  if (cached_size_ > kCachedSizeMax) {
    positions_.clear();
    cached_size_ = 0;
  }
  std::uint64_t hash = 0;
  for (const eval::State& state : frontier) hash = eval::MixHash(hash, eval::HashState(state));
  const auto cached = positions_.find(hash);
  if (cached != positions_.end() && std::ranges::equal(cached->second->frontier, frontier, eval::SameState))
    return cached->second;
  if (eval::Status error = lister_.List(frontier, listed_)) return std::move(*error);
  has_gaps_ = has_gaps_ || lister_.has_drawn();
  if (lister_.has_drawn()) return MakePosition(std::move(frontier), false);
  cached_size_ += listed_.size() + 4 * frontier.size();
  return positions_[hash] = MakePosition(std::move(frontier), states_max_ > 0);
}

eval::Result<PositionRef> InputGraph::Sample(std::vector<eval::State> frontier) {
  if (eval::Status error = lister_.List({&frontier[sample_count_++ % frontier.size()], 1}, listed_))
    return std::move(*error);
  return MakePosition(std::move(frontier), false);
}

PositionRef InputGraph::MakePosition(std::vector<eval::State> frontier, bool has_node) {
  auto position = std::make_shared<Position>();
  position->has_drawn = lister_.has_drawn();
  Fingerprints::Canonical canonical;
  if (has_node) {
    canonical = fingerprints_.OfStates(frontier);
    position->node = FindOrAdd(canonical.fingerprint, frontier.front());
  }
  const std::vector<PairId> pairs = PairsOfListed(position->node, canonical);
  position->choices.reserve(listed_.size());
  for (std::size_t i = 0; i < listed_.size(); ++i)
    position->choices.push_back({std::move(listed_[i].input), listed_[i].kind, pairs[i], std::move(listed_[i].goals)});
  position->goal = lister_.GoalOfStates(frontier);
  position->frontier = std::move(frontier);
  return position;
}

void InputGraph::Enqueue(NodeId node, std::uint32_t depth) {
  if (node == kNoId || nodes_[node].depth != kNoId || depth >= depth_max_) return;
  nodes_[node].depth = depth;
  unexplored_.push_back(node);
}

void InputGraph::NoteStart(NodeId node) {
  start_ = node;
  Enqueue(node, 0);
}

bool InputGraph::NoteSent(const Choice& choice) {
  if (choice.pair == kNoId) return false;
  Pair& pair = pairs_[choice.pair];
  if (pair.try_count == UINT32_MAX || pair.try_count++ > 0) return false;
  --nodes_[pair.from].untried_count;
  tried_count_ += pair.action != Input::kNoAction ? 1 : 0;
  return true;
}

LinkId InputGraph::NoteResult(const Choice& choice, NodeId reached) {
  if (choice.pair == kNoId) return kNoId;
  const Pair& pair = pairs_[choice.pair];
  const bool is_idle_probe = choice.kind == InputKind::kProbe && reached == pair.from;
  const std::size_t known_count = links_.size();
  const LinkId followed = is_idle_probe ? kNoId : FindOrAddLink(choice.pair, reached);
  unpredicted_count_ += pair.try_count == 1 && !is_idle_probe && followed >= known_count ? 1 : 0;
  for (LinkId id = pair.first_link; id != kNoId; id = links_[id].next) {
    Link& link = links_[id];
    const bool was_usable = link.is_usable();
    if (id == followed) {
      surprise_count_ += pair.try_count > 1 && !(was_usable && link.is_seen) ? 1 : 0;
      link.is_seen = true;
      link.miss_count = 0;
    } else if (was_usable) {
      ++link.miss_count;
    }
    version_ += was_usable != link.is_usable() ? 1 : 0;
  }
  if (nodes_[pair.from].depth != kNoId) Enqueue(reached, nodes_[pair.from].depth + 1);
  return followed;
}

void InputGraph::Explore(std::uint64_t input_count) {
  for (std::uint64_t spent = 0; spent < input_count && !unexplored_.empty(); ++spent, ++explored_count_) {
    const NodeId node = unexplored_.front();
    unexplored_.pop_front();
    const eval::State state = nodes_[node].state;
    const std::uint32_t depth = nodes_[node].depth + 1;
    if (nodes_[node].first_pair == kNoId) {
      // The error is reported if a run gets there.
      const bool is_listed = !lister_.List({&state, 1}, listed_) && !lister_.has_drawn();
      if (is_listed) (void)PairsOfListed(node, fingerprints_.OfStates({&state, 1}));
      has_gaps_ = has_gaps_ || !is_listed;
      spent += listed_.size();
    }
    ForEachLinkFrom(node, [&](LinkId, const Link& link) { Enqueue(link.to, depth); });
    for (const eval::State& successor : lister_.OutputSuccessors(state)) {
      Enqueue(FindOrAdd(successor), depth);
      ++spent;
    }
  }
}

std::span<const PairId> InputGraph::PairsOfGoal(GoalId goal) const {
  return goal < pairs_of_goal_.size() ? std::span<const PairId>(pairs_of_goal_[goal]) : std::span<const PairId>();
}

PairCoverage InputGraph::Coverage() const {
  return {.state_count = listed_count_,
          .pair_count = input_pair_count_,
          .tried_count = tried_count_,
          .is_model_complete = unexplored_.empty() && !has_gaps_ && lister_.has_all_successors()};
}

void InputGraph::ListUnreached(PairCoverage& coverage) {
  constexpr std::size_t kExamplesMax = 3;
  constexpr std::size_t kStateTextMax = 300;
  std::vector<const Pair*> nearest(lister_.hello().size());  // by action
  for (const Pair& pair : pairs_) {
    if (pair.try_count > 0 || pair.action == Input::kNoAction) continue;
    if (nodes_[pair.from].depth == kNoId) {
      ++coverage.beyond_depth_count;
      coverage.depth_max = depth_max_;
      continue;
    }
    ++coverage.unreached[lister_.hello()[pair.action].name];
    const Pair*& known = nearest[pair.action];
    if (known == nullptr || nodes_[pair.from].depth < nodes_[known->from].depth) known = &pair;
  }
  std::erase(nearest, nullptr);
  std::ranges::stable_sort(nearest, {}, [this](const Pair* pair) { return nodes_[pair->from].depth; });
  nearest.resize(std::min(nearest.size(), kExamplesMax));
  const std::vector<resolve::Variable>& variables = lister_.evaluator().program().spec->variables;
  for (const Pair* const pair : nearest) {
    const eval::State state = nodes_[pair->from].state;
    if (lister_.List({&state, 1}, listed_)) continue;
    const std::vector<PairId> pairs = PairsOfListed(pair->from, fingerprints_.OfStates({&state, 1}));
    const auto found = std::ranges::find(pairs, static_cast<PairId>(pair - pairs_.data()));
    if (found == pairs.end()) continue;
    std::string text;
    for (std::size_t slot = 0; slot < state.size(); ++slot)
      text.append(slot == 0 ? "" : ", ").append(variables[slot].name).append(" = ").append(ShortText(state[slot]));
    const std::string input = RequestText(listed_[static_cast<std::size_t>(found - pairs.begin())].input->request);
    coverage.unreached_examples.push_back(input + " where " + report::Shorten(text, kStateTextMax));
  }
}

}  // namespace kelpie::drive
