#include "checker/diff/pair/run_side.h"

#include <algorithm>
#include <utility>

#include "checker/value/value_order.h"

namespace kelpie::diff {

namespace {

// Steps that one step is moved past by evaluating both orders. Footprints have no such limit.
constexpr std::size_t kEvaluatedSwapsMax = 256;

bool AreSameStates(const States& a, const States& b) {
  return a.size() == b.size() && std::ranges::all_of(a, [&](const eval::State& state) { return Contains(b, state); });
}

}  // namespace

RunSide::RunSide(std::unique_ptr<StepReader> reader, bool renames)
    : reader_(std::move(reader)),
      runner_(*reader_, StepRunner::Use::kStates),
      rules_(SpecNames(runner_.evaluator(), reader_->side()->mapping.get()), reader_->input().options().id_names,
             renames),
      footprints_(runner_.evaluator().program(), runner_.evaluator()),
      window_(*reader_, rules_) {}

void RunSide::Take(Slot& slot) {
  slot.is_matched = true;
  if (!keeps_order()) has_states_ = has_states_ && Follow(*reader_, slot.step);
  for (const Slot* next = window_.head(); keeps_order() && next != nullptr && next->is_matched;
       next = window_.Find(next->step.number + 1))
    has_states_ = has_states_ && Follow(*reader_, next->step);
  window_.MarkMatched(slot);
}

States RunSide::PresentStates() {
  States states = reader_->side()->checker->States();
  if (!states.empty()) return states;
  // The checker lists the initial states when it gets its first step.
  if (const auto& start = reader_->side()->search.budget.log_start) return start->states;
  const eval::Status error = runner_.evaluator().InitialStates([&states](const eval::State& state) {
    if (!Contains(states, state)) states.push_back(state);
    return states.size() <= StepRunner::kStatesMax;
  });
  return error || states.size() > StepRunner::kStatesMax ? States() : states;
}

const refine::Footprint& RunSide::FootprintOf(Slot& slot) {
  if (slot.footprint) return *slot.footprint;
  refine::Footprint& all = slot.footprint.emplace();
  const observe::Observation& observation = slot.step.observation;
  all.is_all = slot.step.action == "(lost)" || observation.kind == trace::EventKind::kInit;
  for (std::size_t i = 0; !all.is_all && i < observation.steps.size(); ++i) {
    const observe::ObservedStep& part = observation.steps[i];
    const refine::Footprint one =
        observation.kind == trace::EventKind::kStep ? footprints_.Of(part) : footprints_.OfFacts(part);
    all.is_all = one.is_all;
    all.accesses.insert(all.accesses.end(), one.accesses.begin(), one.accesses.end());
  }
  return all;
}

bool RunSide::MayConflict(Slot& first, Slot& second) {
  const refine::Footprint& one = FootprintOf(first);
  const refine::Footprint& other = FootprintOf(second);
  if (one.is_all || other.is_all) return true;
  for (const refine::Access& a : one.accesses) {
    for (const refine::Access& b : other.accesses) {
      if (a.slot == b.slot && (a.is_write || b.is_write) && (!a.key || !b.key || eval::Same(*a.key, *b.key)))
        return true;
    }
  }
  return false;
}

Slot* RunSide::FindBlocker(Slot& slot) {
  ++visit_;
  std::optional<std::int64_t> after_ns;
  const auto visit_predecessors = [&](const Step& step) {
    for (const std::uint64_t number : step.predecessors) {
      if (Slot* const earlier = window_.Find(number)) earlier->visit = visit_;
    }
    after_ns = std::max(after_ns, step.after_ns);
  };
  visit_predecessors(slot.step);
  std::vector<Slot*> conflicting;
  std::size_t unmatched_count = 0;
  for (Slot* earlier = &slot; (earlier = window_.Find(earlier->step.number - 1)) != nullptr;) {
    const bool is_before = earlier->visit == visit_ || (earlier->step.hybrid_ns && earlier->step.hybrid_ns < after_ns);
    if (is_before) visit_predecessors(earlier->step);
    if (earlier->is_matched) continue;
    if (is_before && MayConflict(*earlier, slot)) conflicting.push_back(earlier);
    const bool can_evaluate = has_states_ && ++unmatched_count <= kEvaluatedSwapsMax;
    if (!conflicting.empty() && !can_evaluate) return conflicting.front();
  }
  return conflicting.empty() ? nullptr : FindBlockerInStates(slot, conflicting);
}

Slot* RunSide::FindBlockerInStates(const Slot& slot, const std::vector<Slot*>& conflicting) {
  std::optional<States> states = PresentStates();
  auto next = conflicting.rbegin();
  if (states->size() > StepRunner::kStatesMax) return *next;
  for (Slot* earlier = window_.head(); next != conflicting.rend(); earlier = window_.Find(earlier->step.number + 1)) {
    if (earlier->is_matched && !keeps_order()) continue;
    for (const Step& tick : earlier->step.ticks) {
      states = runner_.After(*states, tick);
      if (!states) return *next;
    }
    std::optional<States> after = runner_.After(*states, earlier->step);
    if (!after || after->empty()) return *next;
    if (earlier == *next) {
      const std::optional<States> as_written = runner_.After(*after, slot.step);
      std::optional<States> swapped = runner_.After(*states, slot.step);
      if (swapped) swapped = runner_.After(*swapped, earlier->step);
      if (!as_written || !swapped || swapped->empty() || !AreSameStates(*as_written, *swapped)) return earlier;
      ++next;
    }
    states = std::move(after);
  }
  return nullptr;
}

}  // namespace kelpie::diff
