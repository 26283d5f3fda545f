#include "checker/refine/abstract/abstract_refuter.h"

#include <algorithm>
#include <utility>

#include "checker/refine/abstract/abstract_stepper.h"
#include "checker/refine/furthest_line.h"
#include "checker/refine/time_limit.h"

namespace kelpie::refine {

AbstractRefuter::AbstractRefuter(const OrderSetup& setup, std::uint64_t ns_max)
    : relaxed_(setup, {}),
      reader_(relaxed_.setup(), relaxed_.stepper().evaluator(), read_operation(), UINT64_MAX / 2),
      end_ns_(eval::WorkMeter::ns() + ns_max),
      has_given_up_(program::HasEffects(*setup.program) || setup.budget.start) {
  for (const program::Invariant& invariant : setup.program->invariants) {
    if (setup.budget.checks_properties) invariants_.push_back(invariant.expr);
  }
}

void AbstractRefuter::AddItems(ItemReader::Items& added) {
  for (NewItem& item : added) {
    has_given_up_ = has_given_up_ || (item.is_optional && item.observation.is_seen);
    items_.Add(std::move(item));
  }
}

bool AbstractRefuter::Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms,
                           const std::string& group) {
  const Budget& budget = relaxed_.setup().budget;
  ItemReader::Items added;
  has_given_up_ = has_given_up_ || event.outcome == trace::Outcome::kRefused ||
                  reader_.Add(event, where, terms, group, added) || reader_.is_loss_cut_off() ||
                  items_.all().size() > budget.orders.events_max || TimeLimit::IsReached(budget.time_limit);
  AddItems(added);
  return !has_given_up_;
}

std::optional<EventReference> AbstractRefuter::Finish() {
  ItemReader::Items added;
  has_given_up_ = has_given_up_ || reader_.AddOpenEffects(added);
  AddItems(added);
  if (EventReference where; has_given_up_ || items_.Prepare(reader_.is_in_time(), {}, where)) return std::nullopt;
  const std::vector<eval::State> initial_states = relaxed_.InitialStates(reader_);
  if (initial_states.empty()) return std::nullopt;
  for (ItemId id = 0; id < items_.all().size(); ++id) {
    const std::size_t chain = items_.all()[id].chain;
    chains_.resize(std::max(chains_.size(), chain + 1));
    chains_[chain].push_back(id);
  }
  AbstractStepper steps(relaxed_.stepper(), work_left_, relaxed_.setup().overlooked);
  std::optional<Level> level = Level{{WithUnseen(Cut(chains_.size())), steps.Cover(initial_states)}};
  EventReference furthest;
  for (; level && !level->empty(); level = NextLevel(*level, steps)) {
    for (const auto& [cut, state] : *level) {
      const OrderItem* const outside = FirstOutside(cut);
      if (outside == nullptr) return std::nullopt;
      if (outside->where.index > furthest.index) furthest = outside->where;
    }
  }
  return level ? std::optional(furthest) : std::nullopt;
}

std::optional<AbstractRefuter::Level> AbstractRefuter::NextLevel(const Level& level, AbstractStepper& steps) {
  const OrderSetup& setup = relaxed_.setup();
  if (eval::WorkMeter::ns() >= end_ns_) return std::nullopt;
  const std::uint64_t terms_left = (end_ns_ - eval::WorkMeter::ns()) / eval::WorkMeter::WeightNs(eval::Work::kTerm);
  work_left_ = std::min({work_left_ + kWorkOfEvent, kWorkMax, static_cast<std::int64_t>(terms_left)});
  Level next;
  for (const auto& [cut, state] : level) {
    ++cut_count_;
    if (setup.budget.furthest != nullptr) setup.budget.furthest->Tick();
    const AbstractState before = steps.WithHidden(state);
    for (std::size_t chain = 0; chain < chains_.size(); ++chain) {
      const OrderItem* const item = ReadyItem(cut, chain);
      if (item == nullptr || (setup.overlooked == OverlookedDependence::kOtherOrders && item != FirstOutside(cut)))
        continue;
      std::optional<AbstractState> after = steps.After(before, item->observation);
      if (after) after = steps.Satisfying(std::move(*after), invariants_);
      if (!after) continue;
      Cut larger = cut;
      ++larger[chain];
      JoinInto(next.try_emplace(WithUnseen(std::move(larger)), *after).first->second, *after);
    }
    if (next.size() > kWidthMax || work_left_ < 0 || TimeLimit::IsReached(setup.budget.time_limit)) return std::nullopt;
  }
  return next;
}

const OrderItem* AbstractRefuter::ReadyItem(const Cut& cut, std::size_t chain) const {
  if (cut[chain] == chains_[chain].size()) return nullptr;
  const OrderItem& item = items_.all()[chains_[chain][cut[chain]]];
  const auto has_happened = [&](ItemId id) { return items_.all()[id].position < cut[items_.all()[id].chain]; };
  return std::all_of(item.after.begin(), item.after.end(), has_happened) ? &item : nullptr;
}

AbstractRefuter::Cut AbstractRefuter::WithUnseen(Cut cut) const {
  for (bool has_grown = true; std::exchange(has_grown, false);) {
    for (std::size_t chain = 0; chain < chains_.size(); ++chain) {
      const OrderItem* const item = ReadyItem(cut, chain);
      if (item == nullptr || item->observation.is_seen) continue;
      ++cut[chain];
      has_grown = true;
    }
  }
  return cut;
}

const OrderItem* AbstractRefuter::FirstOutside(const Cut& cut) const {
  const OrderItem* first = nullptr;
  for (std::size_t chain = 0; chain < chains_.size(); ++chain) {
    if (cut[chain] == chains_[chain].size()) continue;
    const OrderItem& item = items_.all()[chains_[chain][cut[chain]]];
    if (first == nullptr || item.where.index < first->where.index) first = &item;
  }
  return first;
}

}  // namespace kelpie::refine
