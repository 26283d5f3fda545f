#include "checker/refine/order/spares/spare_sweep.h"

#include <algorithm>
#include <tuple>
#include <unordered_map>

#include "checker/observe/state_terms.h"

namespace kelpie::refine {

namespace {

constexpr std::uint32_t kSweepsMax = 32;  // in a row without a new level

// The levels of a sweep, and the configurations that it enters from each.
std::uint64_t SweepSize(std::uint32_t sweep_count) { return std::uint64_t{2} << sweep_count; }

// Visits the steps of the observation, and those of its branches in place of a step that has some.
void VisitSteps(const std::vector<observe::ObservedStep>& steps,
                eval::FunctionRef<void(const observe::ObservedStep&)> visit) {
  for (const observe::ObservedStep& step : steps) {
    if (const auto* const branches = observe::BranchesOf(step)) {
      for (const auto& branch : *branches) VisitSteps(branch, visit);
    } else {
      visit(step);
    }
  }
}

void VisitStrings(const eval::Value& value, eval::FunctionRef<void(const eval::Value&)> visit) {
  if (value.kind() == eval::ValueKind::kString) return visit(value);
  for (const eval::Value& item : value.items()) VisitStrings(item, visit);
}

// The look-ahead does not see a read that is a formula of the mapping. If the line of such a read has a string that
// only one writer has as an argument, that writer has most likely happened.
std::vector<bool> WithShownWriters(const OrderProblem& problem, const PartOrder& order, std::vector<bool> is_needed) {
  std::unordered_map<eval::Value, LocalId, eval::ValueHash, eval::ValueSame> writers;  // kNoLocal: several
  for (LocalId local = 0; local < order.size(); ++local) {
    if (!problem.footprints[order[local].item].has_write()) continue;
    const auto add = [&](const eval::Value& text) {
      LocalId& writer = writers.try_emplace(text, local).first->second;
      if (writer != local) writer = kNoLocal;
    };
    VisitSteps(problem.items[order[local].item].observation.steps, [&](const observe::ObservedStep& step) {
      if (!step.action) return;
      for (const std::optional<eval::Value>& parameter : step.action->parameters) {
        if (parameter) VisitStrings(*parameter, add);
      }
    });
  }
  const auto mark = [&](const eval::Value& text) {
    const auto writer = writers.find(text);
    if (writer != writers.end() && writer->second != kNoLocal) is_needed[writer->second] = true;
  };
  for (LocalId local = 0; local < order.size(); ++local) {
    if (!problem.is_quiet[order[local].item]) continue;
    VisitSteps(problem.items[order[local].item].observation.steps, [&](const observe::ObservedStep& step) {
      if (!step.terms) return;
      for (const eval::Value& value : step.terms->frame()) VisitStrings(value, mark);
    });
  }
  return is_needed;
}

}  // namespace

bool SpareSweep::Move::operator<(const Move& other) const {
  return std::tie(other.cost, node, other.turn) < std::tie(cost, other.node, turn);
}

SpareSweep::SpareSweep(const OrderProblem& problem, const PartOrder& order, ConfigGraph& graph, KnownFailures& failures,
                       const Twins& twins, ConfigId root)
    : problem_(problem),
      order_(order),
      graph_(graph),
      failures_(failures),
      twins_(twins),
      is_needed_(WithShownWriters(problem, order, failures.look_ahead().FindNeeded(graph.StateOf(root)))),
      levels_(1) {
  Enter({root}, 0, 0);
}

bool SpareSweep::Enter(const Node& node, std::size_t level, std::uint32_t cost) {
  if (node.config >= is_visited_.size()) is_visited_.resize(2 * std::size_t{graph_.size()});
  if (is_visited_[node.config]) return false;
  is_visited_[node.config] = true;
  if (failures_.BandOf(node.config, kAllOrders) == kAllOrders) return false;
  std::uint32_t& least_cost =
      least_costs_.try_emplace(eval::MixHash(level, failures_.HashWithoutSpares(node.config)), cost).first->second;
  if (least_cost < cost) return false;
  least_cost = cost;
  constexpr std::uint64_t kNodeBytes = 64;
  nodes_.push_back(node);
  graph_.AddBytes(kNodeBytes);
  is_found_ = graph_[node.config].first_outside >= failures_.horizon();
  if (level > front()) {
    levels_.emplace_back();
    level_ = level;
    front_cost_ = cost;
    sweep_count_ = 0;
    entered_count_ = 0;
  }
  AddMoves(level, cost);
  return true;
}

// Of the last node. A quiet item that is accepted is its only move.
void SpareSweep::AddMoves(std::size_t level, std::uint32_t cost) {
  const auto node = static_cast<std::uint32_t>(nodes_.size() - 1);
  const ConfigId config = nodes_.back().config;
  order_.FindAvailable(graph_.CutOf(config), available_);
  const auto is_quiet = [&](LocalId local) { return problem_.is_quiet[order_[local].item]; };
  for (const LocalId local : available_) {
    if (is_quiet(local) && !graph_.Successors(graph_[config].state, local).empty())
      return levels_[level].push({cost, node, local, 0});
  }
  std::ranges::sort(available_, [&](LocalId a, LocalId b) {
    if (is_costly(a) != is_costly(b)) return is_costly(b);
    return is_costly(a) ? std::tie(order_[b].early_rank, b) < std::tie(order_[a].early_rank, a)
                        : order_[a].place < order_[b].place;
  });
  std::vector<LocalId> moves;
  for (const LocalId local : available_) {
    const bool is_idle =
        is_quiet(local) || (order_.is_spare(local) && !problem_.footprints[order_[local].item].has_write());
    if (is_idle || twins_.IsReplaced(local, moves)) continue;
    levels_[level].push({cost + (is_costly(local) ? 1 : 0), node, local, static_cast<std::uint32_t>(moves.size())});
    moves.push_back(local);
  }
  graph_.AddBytes(moves.size() * sizeof(Move));
}

void SpareSweep::LeaveLevel() {
  entered_count_ = 0;
  if (++level_ <= front()) return;
  level_ = front() - std::min<std::uint64_t>(front(), SweepSize(++sweep_count_));
}

bool SpareSweep::Run(eval::FunctionRef<bool()> must_pause) {
  while (!is_found_ && sweep_count_ <= kSweepsMax && !must_pause()) {
    std::priority_queue<Move>& moves = levels_[level_];
    if (moves.empty() || moves.top().cost > front_cost_ + sweep_count_ / 2 ||
        entered_count_ >= SweepSize(sweep_count_)) {
      LeaveLevel();
      continue;
    }
    const Move move = moves.top();
    moves.pop();
    const std::size_t level = level_ + (is_costly(move.local) ? 0 : 1);
    nexts_.clear();
    graph_.Take(nodes_[move.node].config, move.local, nexts_);
    const ConfigGraph::StateId before = graph_[nodes_[move.node].config].state;
    for (const ConfigId next : nexts_) {
      if (order_.is_spare(move.local) && graph_[next].state == before) continue;  // it would be used up for nothing
      if (!is_found_ && Enter({next, move.local, move.node}, level, move.cost)) ++entered_count_;
    }
  }
  return is_found_;
}

std::vector<SpareSweep::Node> SpareSweep::PathBack() const {
  std::vector<Node> path = {nodes_.back()};
  while (path.back().taken != kNoLocal) path.push_back(nodes_[path.back().parent]);
  return path;
}

}  // namespace kelpie::refine
