#include "checker/refine/order/refuter.h"

#include <algorithm>
#include <utility>

#include "checker/program/formula_parts.h"
#include "checker/refine/frontier_search.h"

namespace kelpie::refine {

namespace {

// The program with only the conjuncts of an invariant, or the action property, that the explanation finds broken.
std::shared_ptr<const program::Program> WithSuspectAlone(const OrderSetup& setup, const Explanation* suspect) {
  auto program = std::make_shared<program::Program>(*setup.program);
  const auto is_suspect = [&](const std::string& name, Check check) {
    return suspect != nullptr && suspect->check == check && suspect->name == name && suspect->after;
  };
  program->liveness.clear();
  std::erase_if(program->action_properties,
                [&](const auto& property) { return !is_suspect(property.name, Check::kActionProperty); });
  for (const program::Invariant& invariant : std::exchange(program->invariants, {})) {
    if (!is_suspect(invariant.name, Check::kInvariant)) continue;
    eval::Evaluator evaluator(setup.program, setup.constants, {});
    for (const resolve::ExprId conjunct : program::ConjunctsOf(*setup.program, invariant.expr)) {
      const eval::Result<bool> holds = evaluator.Holds(conjunct, &*suspect->after);
      if (holds.ok() && !holds.value()) program->invariants.push_back({invariant.name, invariant.definition, conjunct});
    }
  }
  return program;
}

OrderSetup Relaxed(const OrderSetup& setup, const Refuter::Options& options) {
  OrderSetup relaxed = setup;
  relaxed.program = WithSuspectAlone(setup, options.suspect);
  relaxed.budget.checks_properties = setup.budget.checks_properties && !options.checks_at_end;
  relaxed.budget.is_witness_wanted = false;
  relaxed.budget.is_sensitivity_wanted = false;
  relaxed.budget.is_vacuity_wanted = false;
  relaxed.budget.holds_unknown = false;
  relaxed.options.counts_truths = false;
  return relaxed;
}

}  // namespace

Refuter::Refuter(const OrderSetup& setup, Options options)
    : options_(options),
      setup_(Relaxed(setup, options)),
      stepper_(setup_.program, setup_.constants, setup_.budget, setup_.options, setup_.guards),
      steps_(stepper_),
      // A history has three items for each one that is pending.
      reader_(setup_, stepper_.evaluator(), read_operation(), 2 * options.window),
      finder_(*setup_.program, stepper_.evaluator()),
      index_(setup_.program->spec->variables.size()),
      // Effects would be repeated, and with --start the first state depends on the first event.
      is_over_(program::HasEffects(*setup.program) || setup.budget.start) {
  if (!options.checks_at_end && setup.overlooked != OverlookedDependence::kJudged) property_reads_ = finder_.Judged();
  is_property_wide_ = std::ranges::any_of(property_reads_, [](const Footprint& property) {
    return property.is_all ||
           std::ranges::any_of(property.accesses, [](const Access& a) { return !a.key && !a.is_each; });
  });
}

bool Refuter::Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms,
                   const std::string& group) {
  if (is_over_) return false;
  added_.clear();
  is_over_ = reader_.Add(event, where, terms, group, added_).has_value() || reader_.is_loss_cut_off();
  for (NewItem& added : added_) Add(std::move(added));
  if (is_over_) refuted_.reset();
  while (!is_over_ && !refuted_ && pending_.size() > options_.window) TakeDue();
  if (refuted_ && where.index >= next_look_) {
    next_look_ = where.index + 1 + (where.index - refuted_->where.index) / 4;
    is_over_ = IsSettled();
  }
  return !is_over_;
}

std::optional<Refuter::Refutation> Refuter::Finish() {
  if (!is_over_) {
    added_.clear();
    is_over_ = reader_.AddOpenEffects(added_).has_value();
    for (NewItem& added : added_) Add(std::move(added));
    if (is_over_) return std::nullopt;
    while (!is_over_ && !refuted_ && !pending_.empty()) TakeDue();
  }
  if (refuted_) return Refutation{refuted_->where};
  if (!is_over_ && options_.checks_at_end && BreaksInvariantAtEnd()) return Refutation();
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

// A step that writes into what a property reads is accepted or not by all that the property reads.
void Refuter::AddReadsOfProperty(Footprint& footprint) const {
  const std::size_t own_count = footprint.accesses.size();
  for (const Footprint& property : property_reads_) {
    for (std::size_t i = 0; i < own_count; ++i) {
      const Access write = footprint.accesses[i];
      if (!write.is_write) continue;
      footprint.is_all = footprint.is_all || property.is_all;
      for (const Access& read : property.accesses) {
        if (read.slot != write.slot || (read.key && write.key && !eval::Same(*read.key, *write.key))) continue;
        for (const Access& more : property.accesses)
          footprint.accesses.push_back({more.slot, more.is_each && read.is_each ? write.key : more.key});
      }
    }
  }
}

void Refuter::Add(NewItem&& added) {
  SetClock(added);
  if (is_over_ || !added.observation.is_seen || (refuted_ && added.stamp->Follows(*refuted_->stamp))) return;
  if (added.is_lost) {  // it may be any step
    is_over_ = true;
    return;
  }
  Footprint footprint = finder_.OfEvent(added.observation, setup_.budget.hidden);
  AddReadsOfProperty(footprint);
  if (setup_.overlooked == OverlookedDependence::kReads)
    std::erase_if(footprint.accesses, std::not_fn(&Access::is_write));
  if (footprint.accesses.empty()) footprint.accesses.push_back({.slot = 0, .key = eval::Value::ModelValue("no key")});
  auto item = std::make_unique<PendingItem>();
  item->stamp = std::move(added.stamp);
  static_cast<ItemContent&>(*item) = std::move(static_cast<ItemContent&>(added));
  index_.Describe(footprint, *item);
  const std::optional<PathId> part = refuted_ ? std::optional(refuted_->uses.front().path) : std::nullopt;
  const bool is_late = setup_.overlooked != OverlookedDependence::kLateRaces && index_.IsLate(*item, part);
  has_late_race_ = has_late_race_ || is_late;
  if (refuted_) {
    is_over_ = is_late;
    return;
  }
  // Without an item that writes nothing the problem is only easier.
  if (item->is_quiet && (is_late || item->is_optional)) return;
  index_.JoinParts(*item);
  if (is_late) Abandon(*item);
  if (IsAbandoned(*item)) {
    is_over_ = is_over_ || item->where.index == options_.last_index;
    return;
  }
  index_.Add(*item);
  if (item->is_optional) {
    optional_.emplace(item->stamp->number, std::move(item));
  } else {
    pending_.push_back(std::move(item));
  }
}

// --- due items

void Refuter::Begin() {
  FrontierSearch start(stepper_, reader_.claimed_spec());
  if (auto& initial = reader_.initial()) {
    start.Advance(initial->observation, initial->where);
  } else {
    start.Start({}, reader_.where());
  }
  VerdictBuilder& verdict = start.verdict();
  is_over_ = verdict.is_final() || verdict.incomplete() || start.is_sample() || verdict.FailWithEarlierError({});
  if (!is_over_) frontier_.emplace(index_, steps_, StatesOf(start.frontier()));
}

void Refuter::TakeDue() {
  constexpr std::uint64_t kItemsPerShare = 4'096;  // so many items may take --max-cuts configurations
  if (!frontier_) Begin();
  if (!frontier_) return;
  ItemPointer due = std::move(pending_.front());
  pending_.pop_front();
  races_.assign(1, due.get());
  auto outcome = FactoredFrontier::Outcome::kPossible;
  if (!due->is_done && !IsAbandoned(*due)) {
    const bool is_transitive = setup_.overlooked != OverlookedDependence::kIndirectRaces;
    const bool fits = index_.AddRaces(races_, FactoredFrontier::kItemsMax, is_transitive);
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
  const bool is_brief = is_property_wide_ && options_.last_index != UINT64_MAX;
  const std::uint64_t share = is_brief ? 8 * kItemsPerShare : setup_.budget.orders.cuts_max;
  if (frontier_->work() / (1 + due->stamp->number / kItemsPerShare) > share) is_over_ = has_abandoned_ = true;
  is_over_ = is_over_ || due->where.index >= options_.last_index;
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
  is_over_ = is_over_ || options_.checks_at_end || is_property_wide_;
}

bool Refuter::IsAbandoned(const PendingItem& item) { return index_.IsAbandoned(item.uses.front().path); }

// --- the end

bool Refuter::IsSettled() const {
  const auto nodes = FindOpenNodes();
  const auto last_items = nodes && !nodes->empty() ? reader_.LastItemsOf(*nodes) : std::nullopt;
  const ItemStamp& refuted = *refuted_->stamp;
  const auto is_after = [&](const ItemRef& item) { return item.get() == &refuted || item->Follows(refuted); };
  return last_items && std::ranges::all_of(*last_items, is_after) && std::ranges::all_of(reader_.OpenCalls(), is_after);
}

// Every order ends in one of the frontier's states, unless an optional item may still come.
bool Refuter::BreaksInvariantAtEnd() {
  if (!frontier_ || !optional_.empty()) return false;
  const program::Program& program = *setup_.program;
  std::vector<bool> slots(program.spec->variables.size());
  for (const program::PredicatePart& part : program::SplitInvariants(program)) {
    for (const std::uint32_t slot : part.slots) slots[slot] = true;
  }
  const auto states = frontier_->States(slots);
  return states && std::ranges::all_of(*states, [&](const eval::State& state) {
           eval::Status error;
           return stepper_.properties().BrokenInvariant(state, error) && !error;
         });
}

}  // namespace kelpie::refine
