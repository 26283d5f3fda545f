#include "checker/drive/strategy/aim_planner.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace kelpie::drive {

namespace {

constexpr std::uint8_t kUnreachable = UINT8_MAX;
// A link gets 1 when a trip is planned through it, and this much when one has passed it and arrived.
constexpr std::uint32_t kRoundCredit = 3;
constexpr std::size_t kTierLinksMax = 200'000;  // of one goal

std::uint8_t DistanceAt(const std::vector<std::uint8_t>& distances, NodeId node) {
  return node < distances.size() ? distances[node] : kUnreachable;
}

void AddCredit(std::vector<std::uint8_t>& credits, LinkId link, std::uint32_t amount) {
  if (link >= credits.size()) credits.resize(link + 1);
  credits[link] = static_cast<std::uint8_t>(std::min<std::uint32_t>(credits[link] + amount, UINT8_MAX));
}

std::uint64_t WeightOfLink(const std::vector<std::uint8_t>& credits, LinkId link) {
  constexpr std::uint64_t kNewLinkWeight = 8;
  return link >= credits.size() || credits[link] < kRoundCredit ? kNewLinkWeight : 1;
}

// Visits each usable link from the node, or else to it, with the node at its other end.
template <typename Visit>
void ForEachNeighbor(const InputGraph& graph, NodeId node, bool is_forward, const Visit& visit) {
  const auto take = [&](LinkId id, const InputGraph::Link& link) {
    if (link.is_usable()) visit(id, is_forward ? link.to : link.from);
  };
  if (is_forward) return graph.ForEachLinkFrom(node, take);
  const std::vector<InputGraph::Link>& links = graph.links();
  for (LinkId id = graph.nodes()[node].first_in; id != kNoId; id = links[id].next_in) take(id, links[id]);
}

// Breadth first from `queue`.
std::vector<std::uint8_t> MeasureDistances(const InputGraph& graph, std::vector<NodeId> queue, bool is_forward) {
  std::vector<std::uint8_t> distances(graph.nodes().size(), kUnreachable);
  for (const NodeId node : queue) distances[node] = 0;
  for (std::size_t i = 0; i < queue.size() && distances[queue[i]] + 1 < kUnreachable; ++i) {
    const auto next = static_cast<std::uint8_t>(distances[queue[i]] + 1);
    ForEachNeighbor(graph, queue[i], is_forward, [&](LinkId, NodeId neighbor) {
      if (distances[neighbor] != kUnreachable) return;
      distances[neighbor] = next;
      queue.push_back(neighbor);
    });
  }
  return distances;
}

}  // namespace

// What the user asks for comes first in three trips of four.
std::vector<GoalId> AimPlanner::RankGoals() {
  const std::vector<InputLister::Goal>& goals = graph_.goals();
  plans_.resize(goals.size());
  std::vector<GoalId> ranked(goals.size());
  std::iota(ranked.begin(), ranked.end(), 0);
  const bool prefers_wanted = random_.Below(4) > 0;
  std::ranges::stable_sort(ranked, {}, [&](GoalId goal) {
    return std::pair(prefers_wanted && !goals[goal].is_wanted,
                     goals[goal].count.reached_count + plans_[goal].trip_count);
  });
  return ranked;
}

void AimPlanner::Survey(GoalId goal, std::uint64_t request_count) {
  GoalPlan& plan = plans_[goal];
  const std::uint64_t cost = graph_.links().size() + graph_.nodes().size();
  if (plan.version == graph_.version() || allowance_ < cost || graph_.PairsOfGoal(goal).empty()) return;
  allowance_ -= cost;
  plan.version = graph_.version();
  depth_ = MeasureDistances(graph_, {graph_.start()}, true);
  std::vector<NodeId> ends;
  for (const PairId pair : graph_.PairsOfGoal(goal)) {
    if (ends.empty() || ends.back() != graph_.pairs()[pair].from) ends.push_back(graph_.pairs()[pair].from);
  }
  plan.distance = MeasureDistances(graph_, std::move(ends), false);
  SortIntoTiers(plan, request_count);
}

void AimPlanner::SortIntoTiers(GoalPlan& plan, std::uint64_t request_count) {
  const std::vector<InputGraph::Link>& links = graph_.links();
  plan.credit.resize(links.size());
  plan.tiers.assign(std::min<std::uint64_t>(request_count, kUnreachable), {});
  for (LinkId id = 0; id < links.size(); ++id) {
    const std::size_t length = depth_[links[id].from] + 1U + plan.distance[links[id].to];
    if (length < plan.tiers.size() && links[id].is_usable()) plan.tiers[length].links.push_back(id);
  }
  std::size_t kept_count = 0;
  std::erase_if(plan.tiers, [&](const Tier& tier) {
    return tier.links.empty() || std::exchange(kept_count, kept_count + tier.links.size()) > kTierLinksMax;
  });
  for (Tier& tier : plan.tiers) {
    tier.round =
        plan.credit[std::ranges::min(tier.links, {}, [&](LinkId id) { return plan.credit[id]; })] / kRoundCredit;
    random_.Shuffle(tier.links);
  }
}

// A tier has half the weight of the one before it, and a quarter of its own after each round.
LinkId AimPlanner::TakeLink(GoalPlan& plan) {
  constexpr std::size_t kWeightBits = 24;
  const auto rank_of = [&](std::size_t index) { return index + std::size_t{2} * plan.tiers[index].round; };
  std::size_t best_rank = SIZE_MAX;
  for (std::size_t i = 0; i < plan.tiers.size(); ++i) best_rank = std::min(best_rank, rank_of(i));
  Tier* tier = &plan.tiers.front();
  std::uint64_t total = 0;
  for (std::size_t i = 0; i < plan.tiers.size(); ++i) {
    const std::uint64_t weight = std::uint64_t{1} << (kWeightBits - std::min(kWeightBits, rank_of(i) - best_rank));
    if (random_.Replaces(weight, total)) tier = &plan.tiers[i];
  }
  const auto is_due = [&](LinkId id) {
    return plan.credit[id] < (tier->round + 1) * kRoundCredit && graph_.links()[id].is_usable();
  };
  while (tier->next < tier->links.size()) {
    if (const LinkId link = tier->links[tier->next++]; is_due(link)) return link;
  }
  tier->next = 0;
  if (std::ranges::none_of(tier->links, is_due)) ++tier->round;
  return kNoId;
}

bool AimPlanner::Walk(const GoalPlan& plan, NodeId from, bool is_forward, std::vector<LinkId>& path) {
  const std::vector<std::uint8_t>& distances = is_forward ? plan.distance : depth_;
  for (NodeId at = from; DistanceAt(distances, at) != 0;) {
    if (is_forward && DistanceAt(distances, at) == kUnreachable) return false;
    LinkId chosen = kNoId;
    std::uint64_t total = 0;
    ForEachNeighbor(graph_, at, is_forward, [&](LinkId id, NodeId neighbor) {
      const bool is_closer = DistanceAt(distances, neighbor) < DistanceAt(distances, at);
      if (is_closer && random_.Replaces(WeightOfLink(plan.credit, id), total)) chosen = id;
    });
    if (chosen == kNoId) return false;
    path.push_back(chosen);
    at = is_forward ? graph_.links()[chosen].to : graph_.links()[chosen].from;
  }
  return true;
}

std::optional<Trip> AimPlanner::Plan(std::uint64_t request_count) {
  constexpr int kTriesMax = 50;
  if (graph_.start() == kNoId) return std::nullopt;
  for (const GoalId goal : RankGoals()) {
    Survey(goal, request_count);
    GoalPlan& plan = plans_[goal];
    Trip trip{goal};
    bool is_planned = plan.tiers.empty() && DistanceAt(plan.distance, graph_.start()) == 0;
    for (int i = 0; i < kTriesMax && !is_planned && !plan.tiers.empty(); ++i) {
      const LinkId link = TakeLink(plan);
      if (link == kNoId) continue;
      AddCredit(plan.credit, link, 1);
      if (!Redirect(trip, graph_.links()[link].to)) continue;
      trip.path.push_back(link);
      is_planned = Walk(plan, graph_.links()[link].from, false, trip.path);
    }
    if (!is_planned) continue;
    ++plan.trip_count;
    return trip;
  }
  return std::nullopt;
}

bool AimPlanner::Redirect(Trip& trip, NodeId node) {
  trip.path.clear();
  const bool is_found = Walk(plans_[trip.goal], node, true, trip.path);
  std::ranges::reverse(trip.path);
  return is_found;
}

void AimPlanner::NoteArrival(const Trip& trip) {
  for (const LinkId link : trip.walked) AddCredit(plans_[trip.goal].credit, link, kRoundCredit);
}

}  // namespace kelpie::drive
