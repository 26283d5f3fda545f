// The scheduled searches that can only prove that no order gets past an event.
#include <cstdint>
#include <optional>
#include <utility>

#include "checker/eval/work_meter.h"
#include "checker/refine/abstract/abstract_refuter.h"
#include "checker/refine/first_turn.h"
#include "checker/refine/furthest_line.h"
#include "checker/refine/order/refute/merged_refuter.h"
#include "checker/refine/order/round/scheduled_search.h"

namespace kelpie::refine {

namespace {

Finding RefuterFinding(const Inquiry& inquiry) { return inquiry.refutation ? Finding::kRefuted : Finding::kUndecided; }

Refuter::Options RefuterOptions(const Inquiry& inquiry, const Effort& effort, std::uint64_t last_index) {
  return {.window = effort.window,
          .relaxation = {.suspect = &inquiry.suspect(), .splits_hidden = inquiry.finder_notes.splits_hidden},
          .last_index = last_index,
          .cuts_max = inquiry.thresholds.refuter_share * effort.stall_max};
}

// --- with all guards

void RefuteUpTo(Inquiry& inquiry, const Effort& effort, std::uint64_t last_index) {
  RefuterNotes& notes = inquiry.refuter_notes;
  OrderSetup& setup = inquiry.setup;
  Refuter::Options options = RefuterOptions(inquiry, effort, last_index);
  const auto run = [&] {
    setup.overtakings.clear();
    Refuter refuter(setup, options);
    if (!inquiry.RunRefuter(refuter)) return false;
    // A short trace is searched whole, and needs no proposal.
    if (!inquiry.finder_notes.is_whole && inquiry.last && !refuter.has_abandoned())
      setup.overtakings = refuter.TakeOvertakings();
    notes.has_new_order = !setup.overtakings.empty();
    notes.has_late_race = refuter.has_late_race();
    return refuter.has_abandoned();
  };
  notes.has_abandoned = run();
  // The violation may rest on the bound of a hidden action.
  if (std::exchange(options.relaxation.splits_hidden, false) && !inquiry.is_refuting_over()) run();
  if (inquiry.is_refuting_over() || !notes.has_abandoned || inquiry.suspect().check != Check::kInvariant) return;
  options.relaxation.checks_at_end = true;
  options.last_index = UINT64_MAX;
  run();
}

bool MayRefuteWithAllGuards(const Inquiry& inquiry, const Effort& /*effort*/) {
  return inquiry.furthest && !inquiry.refutation &&
         !inquiry.refuter_notes.tried_properties.contains(inquiry.suspect().name);
}

Finding RefuteWithAllGuards(Inquiry& inquiry, const Effort& effort) {
  inquiry.refuter_notes.tried_properties.insert(inquiry.suspect().name);
  RefuteUpTo(inquiry, effort, UINT64_MAX);
  return RefuterFinding(inquiry);
}

// --- around the furthest event

bool MayRefuteLocally(const Inquiry& inquiry, const Effort& effort) {
  const RefuterNotes& notes = inquiry.refuter_notes;
  return notes.has_abandoned && !inquiry.is_refuting_over() &&
         (inquiry.setup.budget.hidden.actions.empty() || inquiry.finder_notes.splits_hidden) &&
         notes.local_attempt != std::pair(FirstUnexplained(inquiry.furthest->result), effort);
}

Finding RefuteLocally(Inquiry& inquiry, const Effort& effort) {
  const std::uint64_t focus = FirstUnexplained(inquiry.furthest->result);
  inquiry.refuter_notes.local_attempt = {focus, effort};
  Refuter::Options options = RefuterOptions(inquiry, effort, focus);
  options.relaxation.focus = focus;
  options.cuts_max = inquiry.thresholds.local_share * effort.stall_max;
  for (const std::uint64_t radius : inquiry.thresholds.radii) {
    options.relaxation.radius = radius;
    Refuter refuter(inquiry.setup, options);
    if (!inquiry.RunRefuter(refuter) || inquiry.is_refuting_over()) break;
    if (!refuter.has_reached_focus() || radius >= focus) break;
  }
  return RefuterFinding(inquiry);
}

// --- the event that the canonical order rejects

// Most races are between near items. A narrow window then finds the same, reads less beyond the rejected event, and
// stays in the processor's cache. False: the whole window may find more.
bool TryNarrowWindow(Inquiry& inquiry, const Effort& effort) {
  constexpr std::uint64_t kNarrowWindow = 256;
  if (effort.window <= kNarrowWindow || inquiry.finder_notes.splits_hidden) return false;
  Refuter::Options options = RefuterOptions(inquiry, effort, inquiry.first_rejected);
  options.window = kNarrowWindow;
  options.is_trial = true;
  Refuter refuter(inquiry.setup, options);
  const std::uint64_t earlier_work = inquiry.refuter_work;
  const bool was_spent = inquiry.refuter_notes.is_spent;
  if (!inquiry.RunRefuter(refuter) || inquiry.refutation || !(refuter.has_late_race() || refuter.has_abandoned()))
    return true;
  inquiry.refuter_work = earlier_work;
  inquiry.refuter_notes.is_spent = was_spent;
  return false;
}

bool MayRefuteCanonical(const Inquiry& inquiry, const Effort& /*effort*/) {
  return inquiry.furthest && !inquiry.last && !inquiry.is_still_written() &&
         !inquiry.setup.budget.orders.is_first_search_enough;
}

// Reads the trace only as far as the rejected event needs.
Finding RefuteCanonical(Inquiry& inquiry, const Effort& effort) {
  if (!TryNarrowWindow(inquiry, effort)) RefuteUpTo(inquiry, effort, inquiry.first_rejected);
  if (MayRefuteLocally(inquiry, effort)) RefuteLocally(inquiry, effort);
  inquiry.read_end = ReadEnd::kComplete;  // the search meets a bad input again, unless it decides before
  return RefuterFinding(inquiry);
}

// --- with merged values

bool MayRefuteByMerging(const Inquiry& inquiry, const Effort& /*effort*/) {
  return inquiry.furthest && !inquiry.is_refuting_over() && inquiry.is_search_spent() && !inquiry.is_still_written() &&
         inquiry.suspect().check <= Check::kEffect &&
         inquiry.refuter_notes.merged_focus != FirstUnexplained(inquiry.furthest->result);
}

Finding RefuteByMerging(Inquiry& inquiry, const Effort& /*effort*/) {
  const std::uint64_t focus = FirstUnexplained(inquiry.furthest->result);
  inquiry.refuter_notes.merged_focus = focus;
  MergedRefuter refuter(inquiry.setup, focus);
  if (const std::optional<EventReference> event = inquiry.ReadToRefute(refuter) ? refuter.Finish() : std::nullopt) {
    inquiry.refutation = Refuter::Refutation{event};
    inquiry.setup.refuted_event = event->index;
  }
  inquiry.refuter_work += refuter.work();
  return RefuterFinding(inquiry);
}

// --- with any number of hidden steps

// No retry changes its result, so one pass is enough.
bool MayRefuteByAbstraction(const Inquiry& inquiry, const Effort& /*effort*/) {
  return inquiry.directed && inquiry.CountPasses(PassKind::kRefuteByAbstraction) == 0 && inquiry.furthest &&
         !inquiry.is_refuting_over() && !inquiry.is_still_written();
}

Finding RefuteByAbstraction(Inquiry& inquiry, const Effort& effort) {
  const std::uint64_t ns_max =
      effort.turn_begin_ns ? FirstTurn::PatienceNs(*effort.turn_begin_ns, eval::WorkMeter::ns()) : UINT64_MAX / 2;
  AbstractRefuter refuter(inquiry.setup, ns_max);
  const std::optional<EventReference> event = inquiry.ReadToRefute(refuter) ? refuter.Finish() : std::nullopt;
  if (event) inquiry.refutation = Refuter::Refutation{event};
  inquiry.refuter_work += refuter.cut_count();
  return RefuterFinding(inquiry);
}

}  // namespace

const ScheduledSearch kCanonicalRefutation = {PassKind::kRefuteCanonical, MayRefuteCanonical, RefuteCanonical};
const ScheduledSearch kGuardedRefutation = {PassKind::kRefuteWithAllGuards, MayRefuteWithAllGuards,
                                            RefuteWithAllGuards};
const ScheduledSearch kLocalRefutation = {PassKind::kRefuteLocally, MayRefuteLocally, RefuteLocally};
const ScheduledSearch kMergingRefutation = {PassKind::kRefuteByMerging, MayRefuteByMerging, RefuteByMerging};
const ScheduledSearch kAbstractRefutation = {PassKind::kRefuteByAbstraction, MayRefuteByAbstraction,
                                             RefuteByAbstraction};

}  // namespace kelpie::refine
