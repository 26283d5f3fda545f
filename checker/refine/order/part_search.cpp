#include "checker/refine/order/part_search.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/refine/furthest_line.h"

namespace kelpie::refine {

namespace {

constexpr std::array<std::uint32_t, 2> kBands = {16, 256};

}  // namespace

PartSearch::PartSearch(const OrderProblem& problem, const std::vector<ItemId>& ids, const Clocks* clocks, CutBudget& budget)
    : problem_(problem), budget_(budget), order_(problem.items, ids, clocks), graph_(problem, order_, budget), failures_(order_, graph_, budget.horizon) {}

PartSearch::Visit& PartSearch::VisitOf(ConfigId config) {
  KELPIE_ASSERT(config < graph_.size(), "the graph has the configuration");
  if (config >= visits_.size()) visits_.resize(graph_.size() + graph_.size() / 8);
  return visits_[config];
}

// The reductions cost about one more cut for each item, which a search that hardly backtracks would not win back.
bool PartSearch::is_hard() const {
  constexpr std::uint64_t kCutsMin = 64;
  return graph_.cut_count() > kCutsMin + std::uint64_t{2} * graph_.depth() || problem_.setup.reduces_at_once;
}

void PartSearch::StartReductions() {
  has_reductions_ = true;
  if (!twins_) twins_.emplace(problem_, order_);
  may_guess_ = !failures_.StartLookAhead(problem_).is_complete() && problem_.probe_steps;
}

// --- what was found

std::vector<ItemId> PartSearch::Available(ConfigId config) {
  order_.FindAvailable(graph_.CutOf(config), available_);
  std::vector<ItemId> ids;
  ids.reserve(available_.size());
  for (const LocalId local : available_) ids.push_back(order_[local].item);
  return ids;
}

std::vector<ConfigId> PartSearch::Take(ConfigId config, ItemId item) {
  std::vector<ConfigId> nexts;
  graph_.Take(config, order_.LocalOf(item), nexts);
  std::ranges::reverse(nexts);
  return nexts;
}

std::optional<PartSearch::Step> PartSearch::NextOf(ConfigId config) const {
  return is_viable(config) && visits_[config].next.item != kNoItem ? std::optional(visits_[config].next) : std::nullopt;
}

ConfigId PartSearch::Furthest(ConfigId root, Measure measure) const {
  ConfigId end = root;
  std::pair<ItemId, std::uint32_t> furthest;
  for (ConfigId id = 0; id < graph_.size(); ++id) {
    if (graph_[id].root != root) continue;
    const std::pair how_far(measure == Measure::kFirstOutside ? graph_[id].first_outside : 0, graph_[id].count);
    if (how_far <= furthest) continue;
    furthest = how_far;
    end = id;
  }
  return end;
}

ItemId PartSearch::ReachFrom(ConfigId root) const {
  return is_viable(root) ? kNoItem : graph_[Furthest(root, Measure::kFirstOutside)].first_outside;
}

std::vector<PartSearch::Step> PartSearch::LongestFrom(ConfigId root, Measure measure) const {
  std::vector<Step> steps;
  if (is_viable(root)) {
    for (auto step = NextOf(root); step; step = NextOf(step->next)) {
      KELPIE_ASSERT(is_viable(step->next) && steps.size() < order_.size(), "viable configurations lead to the end");
      steps.push_back(*step);
    }
    return steps;
  }
  for (ConfigId end = Furthest(root, measure); end != root; end = graph_[end].before)
    steps.push_back({order_[graph_[end].last].item, end});
  std::reverse(steps.begin(), steps.end());
  return steps;
}

// A search with an earlier horizon does not look at the reads beyond it. The first guesses are that the failing read is
// the last unreachable one, or the first item outside; then the range between them is halved.
bool PartSearch::Approach(ConfigId root, ItemId enough) {
  if (!has_looked_ahead() || is_viable(root)) return true;
  const bool has_failed = failures_.BandOf(root, 0) == kAllOrders;
  bool is_exact = has_failed;
  const auto local_after = [&](ItemId item) { return order_.LocalOf(item == kNoItem ? item : item + 1); };
  LocalId low = order_.LocalOf(ReachFrom(root));  // a horizon that is reached
  LocalId high = std::min(order_.LocalOf(*failures_.last_unreachable()), local_after(enough));
  for (std::size_t round = 0; low < high; ++round) {
    const LocalId tried = round == 0 && has_failed ? high : round < 2 ? low + 1 : low + (high - low + 1) / 2;
    KELPIE_ASSERT(low < tried && tried <= high, "each round narrows the range");
    failures_.SetHorizon(order_[tried].item);
    graph_.ForgetStall();
    Attempt attempt{.config = root, .effort = budget_.left(), .is_from_root = true};
    while (GoOn(attempt)) {
    }
    is_exact = is_exact && attempt.is_viable.has_value();
    if (attempt.is_viable != true) high = tried - 1;
    low = std::max(attempt.is_viable == true ? tried : low, order_.LocalOf(ReachFrom(root)));
  }
  failures_.SetHorizon(budget_.horizon);
  if (has_failed) failures_.Note(root, kAllOrders);
  return is_exact;
}

// --- the graph

class PartSearch::Graph {
 public:
  Graph(PartSearch& part, const Attempt& attempt) : part_(part), attempt_(attempt) {}

  [[nodiscard]] bool IsGoal(const Descent& descent) const {
    const ConfigId config = descent.frames.back().config;
    return part_.IsDone(config) || part_.is_viable(config);
  }

  [[nodiscard]] bool Advance(Descent& descent) {
    if (part_.budget_.progress != nullptr) part_.budget_.progress->set_state_count(work());
    eval::WorkMeter::Count(eval::Work::kCut);
    if (FurthestLine* const furthest = part_.problem_.setup.budget.furthest) furthest->Tick();
    if (!part_.has_reductions_ && part_.is_hard()) part_.StartReductions();
    Frame& top = descent.frames.back();
    KELPIE_ASSERT(top.choices <= descent.choices.size() && top.nexts <= descent.nexts.size(),
                  "a frame takes no choice or successor of the frames below it");
    if (descent.nexts.size() > top.nexts) {
      const ConfigId next = descent.nexts.back();
      descent.nexts.pop_back();
      if (!part_.HasFailed(next, descent.band, top)) part_.Begin(descent, next);
      return true;
    }
    if (descent.choices.size() == top.choices) return part_.TrySpares(descent);
    top.taken = descent.choices.back();
    descent.choices.pop_back();
    part_.graph_.Take(top.config, top.taken, descent.nexts);
    return true;
  }

  void Fail(Descent& descent) {
    const Frame& top = descent.frames.back();
    KELPIE_ASSERT(!top.is_cut_off || descent.band != kAllOrders, "only a narrow band keeps an item out");
    // A member has failed only when its whole closure has.
    if (!top.is_member || !top.may_take_spares) part_.failures_.Note(top.config, top.is_cut_off ? descent.band : kAllOrders);
    if (top.spares && !top.is_cut_off) {
      for (const SpareClosure::Member& member : top.spares->members()) part_.failures_.Note(member.config, kAllOrders, false);
    }
    if (top.is_cut_off && descent.frames.size() > 1) descent.frames[descent.frames.size() - 2].is_cut_off = true;
  }

  [[nodiscard]] bool Divert(Descent& descent) {
    if (part_.order_.has_effects() && descent.frames.empty()) descent = part_.DescentFrom(attempt_.config, kAllOrders, true);
    return part_.order_.has_effects();
  }

  [[nodiscard]] std::uint64_t TurnLength() const { return part_.TurnLength(attempt_); }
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

// --- attempts

PartSearch::Attempt PartSearch::AttemptFrom(const eval::State& initial) {
  if (!has_reductions_ && is_hard()) StartReductions();
  const ConfigId known_count = graph_.size();
  const ConfigId root = Root(initial);
  if (root >= known_count) graph_.ForgetStall();
  Attempt attempt{.config = root, .effort = budget_.left(), .is_from_root = true, .is_guess_due = problem_.setup.reduces_at_once};
  if (const LocalId suspect = budget_.has_suspect ? order_.LocalOf(budget_.horizon - 1) : kNoLocal;
      suspect < order_.size() && order_[suspect].item + 1 == budget_.horizon && problem_.try_steps) {
    const Twins twins(problem_, order_);
    if (ReachableStates(problem_, order_, twins, initial).AllRejectInLane(order_, twins, suspect, budget_))
      failures_.NoteUnreachable(root, order_[suspect].item);
  }
  if (problem_.setup.sweep_stall == 0 && has_reductions_ && order_.has_spares()) {
    attempt.is_guess_due = false;
    attempt.is_sweep_due = true;
    for (LocalId local = 0; local < order_.size(); ++local) {
      if (!order_.is_optional(local)) TryToRefute(attempt, order_[local].item);
    }
  }
  return attempt;
}

std::uint64_t PartSearch::Left(const Attempt& attempt) const {
  return std::min(budget_.left(), attempt.effort - std::min(attempt.spent, attempt.effort));
}

// Turns grow, because a caller may look at all configurations between two of them.
std::uint64_t PartSearch::TurnLength(const Attempt& attempt) const {
  return std::min(4096 + std::uint64_t{8} * order_.size() + attempt.spent / 4, budget_.stall_max / 2 + 1);
}

void PartSearch::TakeTurn(Attempt& attempt) {
  // A narrow band that takes long is given up for the next one; soon where operations take time, since one that
  // takes long has its effect far from its return.
  const std::uint64_t share = std::min(attempt.effort, 8 * budget_.stall_max) / (order_.has_effects() ? 128 : 8);
  const std::uint32_t failed_band = failures_.BandOf(attempt.config, 0);
  std::size_t band = 0;
  while (band < kBands.size() && ((kBands[band] >= order_.size() && !order_.has_spares()) ||
                                  attempt.spent_in_band[band] >= share || failed_band >= kBands[band])) {
    ++band;
  }
  const bool is_narrow = band < kBands.size();
  const std::uint32_t width = is_narrow ? kBands[band] : kAllOrders;
  const std::uint64_t before = budget_.cuts;
  const std::uint64_t end = before + Left(attempt);
  const std::uint64_t main_end = is_narrow ? std::min(end, before + share - attempt.spent_in_band[band]) : end;
  DepthFirstSearch<Descent>& search = attempt.search;
  if (search.main().band != width) search.main() = DescentFrom(attempt.config, width, false);
  Graph graph(*this, attempt);
  const auto must_pause = [&] { return budget_.cuts > (search.is_side_turn() ? end : main_end) || TimeLimit::IsReached(budget_.time_limit); };
  if (search.TakeTurn(graph, must_pause) == SearchAnswer::kFound) {
    Settle(search.main().frames);
    attempt.is_viable = true;
  }
  if (is_narrow && !search.is_side_turn()) attempt.spent_in_band[band] += budget_.cuts - before;
  constexpr std::uint64_t kStallMin = 1'000;
  attempt.is_guess_due = attempt.is_from_root && graph_.stall() > kStallMin;
  attempt.is_sweep_due = attempt.is_from_root && graph_.stall() > problem_.setup.sweep_stall;
}

// The guesses keep their turn as long as they get further.
void PartSearch::TakeGuessedTurn(Attempt& attempt) {
  KELPIE_ASSERT(attempt.is_from_root && twins_, "guesses begin at a root, after the reductions");
  if (!attempt.guessed) attempt.guessed = std::make_unique<GuessedDescent>(problem_, order_, graph_, *twins_, attempt.config);
  GuessedDescent& guessed = *attempt.guessed;
  const std::size_t depth = guessed.depth_max();
  const std::uint64_t end = budget_.cuts + std::min(Left(attempt), TurnLength(attempt));
  if (guessed.Run(failures_.horizon(), [&] { return budget_.cuts > end || TimeLimit::IsReached(budget_.time_limit); })) {
    const std::vector<GuessedDescent::Frame>& frames = guessed.frames();
    MarkViable(frames.back().config, {});
    for (std::size_t i = 0; i + 1 < frames.size(); ++i) MarkViable(frames[i].config, {order_[frames[i].taken].item, frames[i + 1].config});
    attempt.is_viable = true;
  } else if (guessed.frames().empty() && problem_.setup.overlooked == OverlookedDependence::kWrongGuesses) {
    failures_.Note(attempt.config, kAllOrders);
  }
  attempt.is_guess_due = guessed.depth_max() > depth;
  if (attempt.is_guess_due) graph_.ForgetStall();
}

// The sweep keeps its turn as long as it gets further.
void PartSearch::TakeSweepTurn(Attempt& attempt) {
  KELPIE_ASSERT(attempt.is_from_root && twins_, "a sweep begins at a root, after the reductions");
  if (!attempt.sweep) attempt.sweep = std::make_unique<SpareSweep>(problem_, order_, graph_, failures_, *twins_, attempt.config);
  SpareSweep& sweep = *attempt.sweep;
  const std::size_t front = sweep.front();
  const std::uint64_t end = budget_.cuts + std::min(Left(attempt), TurnLength(attempt));
  if (sweep.Run([&] { return budget_.cuts > end || TimeLimit::IsReached(budget_.time_limit); })) {
    Step step;
    for (const SpareSweep::Node& node : sweep.PathBack()) {
      MarkViable(node.config, step);
      if (node.taken != kNoLocal) step = {order_[node.taken].item, node.config};
    }
    attempt.is_viable = true;
    return;
  }
  attempt.is_sweep_due = sweep.front() > front;
  if (attempt.is_sweep_due) return graph_.ForgetStall();
  TryToRefute(attempt, graph_.reach());
}

void PartSearch::TryToRefute(Attempt& attempt, ItemId item) {
  if (!problem_.try_steps || item >= failures_.horizon()) return;
  if (!attempt.reachable)
    attempt.reachable = std::make_unique<ReachableStates>(problem_, order_, *twins_, graph_.StateOf(attempt.config));
  if (attempt.reachable->AllReject(item, budget_)) failures_.NoteUnreachable(attempt.config, item);
}

bool PartSearch::GoOn(Attempt& attempt) {
  const auto is_decided = [&] {
    if (is_viable(attempt.config)) attempt.is_viable = true;
    if (!attempt.is_viable && failures_.BandOf(attempt.config, kAllOrders) == kAllOrders) attempt.is_viable = false;
    return attempt.is_viable.has_value();
  };
  // Each descent needs a few cuts for each item to come as far as the others.
  const auto has_stalled = [&] { return attempt.is_from_root && graph_.stall() > budget_.stall_max + std::uint64_t{8} * graph_.depth(); };
  if (!is_decided() && !has_stalled()) {
    const std::uint64_t before = budget_.cuts;
    if (attempt.is_guess_due && may_guess_) {
      TakeGuessedTurn(attempt);
    } else if (attempt.is_sweep_due && has_reductions_ && order_.has_spares()) {
      TakeSweepTurn(attempt);
    } else {
      TakeTurn(attempt);
    }
    attempt.spent += budget_.cuts - before;
  }
  if (is_decided()) return false;
  budget_.has_stalled = budget_.has_stalled || has_stalled();
  return !has_stalled() && Left(attempt) > 0;
}

std::optional<bool> PartSearch::IsViable(ConfigId config, std::uint64_t effort) {
  Attempt attempt{.config = config, .effort = std::min(effort, budget_.left())};
  while (GoOn(attempt)) {
  }
  return attempt.is_viable;
}

// --- descents

bool PartSearch::HasFailed(ConfigId config, std::uint32_t band, Frame& frame) {
  const std::uint32_t failed_band = failures_.BandOf(config, band);
  frame.is_cut_off = frame.is_cut_off || (failed_band >= band && failed_band != kAllOrders);
  return failed_band >= band;
}

void PartSearch::AddSpares(SpareClosure& closure, std::size_t member) {
  const ConfigId config = closure.members()[member].config;
  if (!twins_) twins_.emplace(problem_, order_);
  order_.FindAvailable(graph_.CutOf(config), available_);
  std::vector<LocalId> tried;
  for (const LocalId local : available_) {
    if (!order_.is_spare(local) || twins_->IsReplaced(local, tried)) continue;
    tried.push_back(local);
    for (const ConfigGraph::StateId state : graph_.Successors(graph_[config].state, local))
      closure.Add(member, order_[local].item, state, [&] { return graph_.After(config, local, state); });
  }
}

bool PartSearch::TrySpares(Descent& descent) {
  const std::uint32_t band = descent.band;
  Frame& top = descent.frames.back();
  if (!top.may_take_spares || top.is_member) return false;
  if (!top.spares) top.spares = std::make_unique<SpareClosure>(top.config, graph_[top.config].state);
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
  const std::size_t used_max = band == kAllOrders ? SIZE_MAX : band == kBands.front() ? 1 : 2;
  if (HasFailed(closure.members()[member].config, band, top)) return true;
  if (closure.members()[member].used.size() < used_max) {
    AddSpares(closure, member);
  } else {
    top.is_cut_off = true;
  }
  return true;
}

bool PartSearch::IsQuiet(ConfigId config, LocalId local) {
  if (problem_.setup.overlooked != OverlookedDependence::kLaterChanges) return problem_.is_quiet[order_[local].item];
  const auto states = graph_.Successors(graph_[config].state, local);
  return !order_.is_optional(local) && states.size() == 1 && states.front() == graph_[config].state;
}

// What may come next. One that is accepted and changes nothing comes alone.
void PartSearch::Begin(Descent& descent, ConfigId config) {
  // What an earlier search left open is looked at again, and counts again.
  if (std::exchange(VisitOf(config).is_begun, true)) graph_.AddCuts(1);
  const std::uint32_t band = descent.band;
  std::vector<LocalId>& choices = descent.choices;
  Frame& frame = descent.frames.emplace_back(Frame{config, choices.size(), descent.nexts.size()});
  order_.FindAvailable(graph_.CutOf(config), available_);
  if (problem_.setup.overlooked == OverlookedDependence::kTwinReturns)
    std::ranges::stable_sort(available_, {}, [&](LocalId local) { return order_[local].early_rank; });
  std::uint32_t first = kAllOrders;
  for (const LocalId local : available_) {
    if (!order_.is_optional(local)) first = std::min(first, order_[local].place);
  }
  for (const LocalId local : available_) {
    const bool is_near = band == kAllOrders || order_.is_optional(local) || order_[local].place - first <= band;
    if (!is_near) {
      frame.is_cut_off = true;
    } else if (IsQuiet(config, local)) {
      graph_.Take(config, local, descent.nexts);
      if (descent.nexts.size() == frame.nexts) continue;
      choices.resize(frame.choices);
      frame.taken = local;
      frame.is_cut_off = false;
      frame.may_take_spares = false;
      return;
    } else if (order_.is_spare(local)) {
      frame.may_take_spares = true;
    } else if (!has_reductions_ || !twins_->IsReplaced(local, std::span(choices).subspan(frame.choices))) {
      choices.push_back(local);
    }
  }
  const auto own = choices.begin() + static_cast<std::ptrdiff_t>(frame.choices);
  const auto earliness = [&](LocalId local) { return std::pair(order_[local].early_rank, local); };
  if (descent.is_early) std::ranges::sort(own, choices.end(), {}, earliness);
  std::reverse(own, choices.end());
}

// What reaches only the earlier horizon of Approach is not viable.
void PartSearch::MarkViable(ConfigId config, Step next) {
  Visit& visit = VisitOf(config);
  if (failures_.horizon() == budget_.horizon && !std::exchange(visit.is_viable, true)) visit.next = next;
}

// The configuration on top is viable, so are all below it.
void PartSearch::Settle(std::vector<Frame>& stack) {
  Step step;
  for (; !stack.empty(); stack.pop_back()) {
    MarkViable(stack.back().config, step);
    if (stack.size() == 1) continue;
    const Frame& below = stack[stack.size() - 2];
    if (!stack.back().is_member) {
      step = {order_[below.taken].item, stack.back().config};
      continue;
    }
    KELPIE_ASSERT(below.spares && below.spares->tried_count > 0, "the frame below a member owns its closure");
    const std::vector<SpareClosure::Member>& members = below.spares->members();
    for (std::size_t at = below.spares->tried_count - 1; at != 0; at = members[at].parent) {
      MarkViable(members[at].config, step);
      step = {members[at].item, members[at].config};
    }
  }
}

}  // namespace kelpie::refine
