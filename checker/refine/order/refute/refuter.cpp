#include "checker/refine/order/refute/refuter.h"

#include <algorithm>
#include <utility>

#include "checker/refine/order/refute/focus_search.h"

namespace kelpie::refine {

namespace {
constexpr std::uint64_t kItemsPerShare = 4'096;  // so many items may take --max-cuts configurations
}  // namespace

Refuter::Refuter(const OrderSetup& setup, Options options)
    : options_(options),
      setup_(setup),
      steps_(setup, options.relaxation),
      // A history has three items for each one that is pending.
      reader_(steps_.setup(), steps_.stepper().evaluator(), read_operation(), 2 * options.window),
      index_(setup.program->spec->variables.size()),
      // Effects would be repeated, and with --start the first state depends on the first event.
      is_over_(program::HasEffects(*setup.program) || setup.budget.start) {}

bool Refuter::Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms,
                   const std::string& group) {
  if (is_over_ || has_read_enough_) return false;
  added_.clear();
  is_over_ = reader_.Add(event, where, terms, group, added_).has_value() || reader_.is_loss_cut_off() ||
             TimeLimit::IsReached(setup_.budget.time_limit);
  for (NewItem& added : added_) Add(std::move(added));
  while (!is_over_ && !refuted_ && !is_at_focus_ && pending_.size() > options_.window) TakeDue();
  is_over_ = is_over_ || (options_.is_trial && (has_late_race_ || has_abandoned_));
  is_over_ = is_over_ || pending_.size() > options_.window + std::min(setup_.budget.orders.events_max, UINT64_MAX / 2) +
                                               kItemsPerShare;
  if (!is_over_ && has_stopped() && where.index >= next_look_) {
    next_look_ = where.index + 1 + (where.index - (refuted_ ? refuted_.get() : focus_)->where.index) / 4;
    has_read_enough_ = HasReadEnough();
  }
  return !is_over_ && !has_read_enough_;
}

std::optional<Refuter::Refutation> Refuter::Finish() {
  if (!is_over_ && !has_read_enough_) {
    added_.clear();
    is_over_ = reader_.AddOpenEffects(added_).has_value();
    for (NewItem& added : added_) Add(std::move(added));
    while (!is_over_ && !refuted_ && !is_at_focus_ && !pending_.empty()) TakeDue();
  }
  if (is_over_) return std::nullopt;
  if (refuted_) return Refutation{refuted_->where};
  if (has_stopped() && RefutesFocus()) return Refutation{focus_->where};
  if (options_.relaxation.checks_at_end && BreaksInvariantAtEnd()) return Refutation();
  return std::nullopt;
}

// --- new items

// A required step goes into the first chain of which it follows all items.
void Refuter::SetClock(const NewItem& added) {
  constexpr std::size_t kChainsMax = 1'024;
  ItemStamp& stamp = *added.stamp;
  stamp.clock.resize(chain_lengths_.size());
  for (const ItemRef& before : added.after) {
    for (std::size_t chain = 0; chain < before->clock.size(); ++chain)
      stamp.clock[chain] = std::max(stamp.clock[chain], before->clock[chain]);
    if (before->chain != ItemStamp::kNoChain)
      stamp.clock[before->chain] = std::max(stamp.clock[before->chain], before->position + 1);
  }
  if (!added.observation.is_seen || added.is_optional) return;
  stamp.chain = 0;
  while (stamp.chain < chain_lengths_.size() && stamp.clock[stamp.chain] < chain_lengths_[stamp.chain]) ++stamp.chain;
  if (stamp.chain == chain_lengths_.size()) chain_lengths_.push_back(0);
  stamp.position = chain_lengths_[stamp.chain]++;
  is_over_ = is_over_ || chain_lengths_.size() > kChainsMax;
}

void Refuter::Add(NewItem&& added) {
  SetClock(added);
  if (is_over_ || !added.observation.is_seen || (has_stopped() && IsIrrelevant(*added.stamp))) return;
  if (added.is_lost) {  // it may be any step
    is_over_ = true;
    return;
  }
  auto item = std::make_unique<PendingItem>();
  item->stamp = std::move(added.stamp);
  static_cast<ItemContent&>(*item) = std::move(static_cast<ItemContent&>(added));
  steps_.Describe(*item);
  index_.Describe(*item);
  const std::optional<PathId> part = refuted_ ? std::optional(refuted_->uses.front().path) : std::nullopt;
  const bool is_late = setup_.overlooked != OverlookedDependence::kLateRaces && index_.IsLate(*item, part);
  has_late_race_ = has_late_race_ || is_late;
  if (refuted_) {
    is_over_ = is_late;
    return;
  }
  // Without an item that writes nothing the problem is only easier.
  if (item->is_quiet && (is_late || item->is_optional || (options_.relaxation.focus && !item->is_near))) return;
  index_.JoinParts(*item);
  if (is_late) Abandon(*item);
  if (IsAbandoned(*item)) {
    is_over_ = is_over_ || item->where.index == options_.last_index;
    return;
  }
  index_.Add(*item);
  if (item->is_near) NoteRelevant(*item->stamp);
  if (item->is_near && item->where.index == options_.relaxation.focus) focus_ = item.get();
  if (item->is_optional) {
    optional_.emplace(item->stamp->number, std::move(item));
  } else {
    pending_.push_back(std::move(item));
  }
}

// --- due items

void Refuter::Begin() {
  const std::vector<eval::State> states = steps_.InitialStates(reader_);
  is_over_ = states.empty();
  if (!is_over_) frontier_.emplace(index_, steps_, states);
}

void Refuter::TakeDue() {
  if (!frontier_) Begin();
  if (!frontier_) return;
  races_.assign(1, pending_.front().get());
  const bool is_open = !races_.front()->is_done && !IsAbandoned(*races_.front());
  const bool is_transitive = setup_.overlooked != OverlookedDependence::kIndirectRaces;
  const bool fits = !is_open || index_.AddRaces(races_, FactoredFrontier::kItemsMax, is_transitive);
  is_at_focus_ = std::ranges::any_of(races_, &PendingItem::is_near);
  if (is_at_focus_) return;
  ItemPointer due = std::move(pending_.front());
  pending_.pop_front();
  auto outcome = FactoredFrontier::Outcome::kPossible;
  if (is_open) {
    index_.NoteTaken(races_);
    NoteRelevant(*due->stamp);
    outcome = fits ? frontier_->Take(races_) : FactoredFrontier::Outcome::kUnknown;
  }
  index_.Remove(*due);
  if (outcome == FactoredFrontier::Outcome::kEmpty) {
    refuted_ = std::move(due);
    return;
  }
  if (outcome == FactoredFrontier::Outcome::kUnknown) Abandon(*due);
  for (PendingItem* item : races_) {
    if (!item->is_optional || !item->is_done) continue;
    index_.Remove(*item);
    optional_.erase(item->stamp->number);
  }
  // A first look at a property that joins all writers ends soon, because its last state may show more.
  const bool is_brief = steps_.is_property_wide() && options_.last_index != UINT64_MAX;
  const std::uint64_t share =
      is_brief ? 8 * kItemsPerShare : std::min(options_.cuts_max, setup_.budget.orders.cuts_max);
  if (frontier_->work() / (1 + due->stamp->number / kItemsPerShare) > share)
    is_over_ = has_abandoned_ = is_spent_ = true;
  is_over_ = is_over_ || due->where.index >= options_.last_index || TimeLimit::IsReached(setup_.budget.time_limit);
  if (SearchProgress* const progress = setup_.budget.progress) {
    progress->set_phase(SearchProgress::Phase::kOrders);
    progress->set_event(due->where.index);
    progress->set_state_count(frontier_->work());
  }
}

void Refuter::Abandon(const PendingItem& item) {
  index_.Abandon(item.uses.front().path);
  has_abandoned_ = true;
  // The last state needs all parts.
  is_over_ = is_over_ || options_.relaxation.checks_at_end || steps_.is_property_wide();
}

bool Refuter::IsAbandoned(const PendingItem& item) { return index_.IsAbandoned(item.uses.front().path); }

// --- the end

void Refuter::NoteRelevant(const ItemStamp& item) {
  relevant_counts_.resize(chain_lengths_.size());
  relevant_counts_[item.chain] = std::max(relevant_counts_[item.chain], item.position + 1);
}

// To follow the refuted item is not enough. An item that was taken before it may have had to wait for this one.
bool Refuter::IsIrrelevant(const ItemStamp& item) const {
  for (std::uint32_t chain = 0; chain < relevant_counts_.size(); ++chain) {
    const std::uint32_t count = relevant_counts_[chain];
    if (count > 0 && !item.Follows(chain, count - 1) && (item.chain != chain || item.position + 1 < count))
      return false;
  }
  return true;
}

bool Refuter::HasReadEnough() const {
  const auto nodes = FindOpenNodes();
  const auto last_items = nodes && !nodes->empty() ? reader_.LastItemsOf(*nodes) : std::nullopt;
  const auto is_after = [&](const ItemRef& item) { return IsIrrelevant(*item); };
  return last_items && std::ranges::all_of(*last_items, is_after) && std::ranges::all_of(reader_.OpenCalls(), is_after);
}

bool Refuter::RefutesFocus() {
  if (IsAbandoned(*focus_)) return false;
  std::vector<PendingItem*> items;
  for (const ItemPointer& item : pending_) items.push_back(item.get());
  for (const auto& [number, item] : optional_) items.push_back(item.get());
  const PathId part = index_.PartOf(focus_->uses.front().path);
  std::erase_if(
      items, [&](const PendingItem* item) { return item->is_done || index_.PartOf(item->uses.front().path) != part; });
  std::ranges::sort(items, {}, [](const PendingItem* item) { return item->stamp->number; });
  const Budget& limits = setup_.budget;
  CutBudget budget{.cuts_max = limits.orders.cuts_max,
                   .memory_max = limits.orders.memory_max,
                   .cuts = 1,
                   .progress = limits.progress,
                   .time_limit = limits.time_limit};
  budget.Shorten(options_.cuts_max);
  const std::optional<bool> is_viable =
      SearchAroundFocus(std::move(items), *frontier_, steps_, budget, options_.cuts_max);
  focus_work_ = budget.cuts;
  is_spent_ = budget.is_spent();
  return is_viable == false;
}

std::optional<std::vector<eval::State>> Refuter::LastStates(const std::vector<bool>& slots) const {
  const auto may_change = [&](const auto& entry) {
    const Footprint& footprint = entry.second->footprint;
    return footprint.is_all ||
           std::ranges::any_of(footprint.accesses, [&](const Access& one) { return one.is_write && slots[one.slot]; });
  };
  if (!frontier_ || is_over_ || refuted_ || std::ranges::any_of(optional_, may_change)) return std::nullopt;
  return frontier_->States(slots);
}

// Every order ends in one of the frontier's states, unless an optional item may still come.
bool Refuter::BreaksInvariantAtEnd() {
  if (!frontier_ || !optional_.empty()) return false;
  const program::Program& program = steps_.stepper().program();
  std::vector<bool> slots(program.spec->variables.size());
  for (const program::PredicatePart& part : program::SplitInvariants(program)) {
    for (const std::uint32_t slot : part.slots) slots[slot] = true;
  }
  const auto states = frontier_->States(slots);
  return states && std::ranges::all_of(*states, [&](const eval::State& state) {
           eval::Status error;
           return steps_.stepper().properties().BrokenInvariant(state, error) && !error;
         });
}

}  // namespace kelpie::refine
