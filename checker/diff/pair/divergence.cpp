#include "checker/diff/pair/divergence.h"

#include <algorithm>
#include <utility>

#include "checker/diff/rejection.h"
#include "checker/driver/trace_check.h"
#include "checker/value/value_order.h"

namespace kelpie::diff {

namespace {

// Checks the run up to an event, or with 0 all of it. That search also tries other orders, and operations.
report::CheckCase CheckSide(RunSide& side, std::uint64_t index) {
  const RunInput& input = side.reader().input();
  CheckOptions options = driver::ForVerdictOnly(input.options().CheckOptionsOf(input.path()));
  options.specs = {side.reader().side()->c.spec_file};
  options.at = index;
  return std::move(driver::CheckTrace(input.path(), options).front());
}

States CheckUpTo(RunSide& side, std::uint64_t index) {
  report::CheckCase checked = CheckSide(side, index);
  const bool has_all = checked.result.verdict == refine::Verdict::kConforms && checked.result.is_complete;
  return has_all ? std::move(checked.frontier) : States();
}

StateChange StatesAround(RunSide& side, const Slot* slot, std::string& remark) {
  driver::SpecSide& spec = *side.reader().side();
  StateChange change;
  if (side.has_states()) change.before = side.PresentStates();
  if (slot == nullptr) return change;
  const std::uint64_t index = slot->step.where.index;
  if (side.has_states() && Follow(side.reader(), slot->step)) {
    change.after = side.PresentStates();
  } else {
    change.after = CheckUpTo(side, index);
    if (!change.after.empty()) change.before = index > 1 ? CheckUpTo(side, index - 1) : States();
  }
  if (change.after.size() > 1)
    remark = "the log leaves " + std::to_string(change.after.size()) + " states possible; ? marks what differs in them";
  if (!change.after.empty()) return change;
  spec.c.result = spec.checker->Finish();
  // The comparison follows one order, and a prefix may end among concurrent events. Only the whole run is refuted.
  const bool is_order_rejected = spec.c.result.verdict == refine::Verdict::kViolates;
  const report::CheckCase whole = is_order_rejected ? CheckSide(side, 0) : report::CheckCase();
  const refine::CheckResult& result = whole.result;
  const bool is_rejected = is_order_rejected && result.verdict == refine::Verdict::kViolates && result.failed_at;
  if (!is_rejected || result.failed_at->index > index) {
    remark = is_rejected || (is_order_rejected && result.verdict == refine::Verdict::kConforms)
                 ? "its state depends on the order of concurrent events"
                 : "its state is not known; `kelpie check` says why";
  } else if (result.failed_at->index == index) {
    remark = "the specification rejects this step: " + RejectionOf(whole).Text();
  } else {
    remark = "its state is not known, because the specification rejects event " +
             std::to_string(result.failed_at->index) + " before it";
  }
  return change;
}

std::vector<Divergence::Difference> FindDifferences(const Step& left, const Step& right, Renaming& renaming) {
  std::array<std::vector<std::size_t>, 2> unequal;
  renaming.FindUnequalFields(left, right, unequal[0], unequal[1]);
  if (unequal[0].empty() && unequal[1].empty()) {
    // The steps differ only in a name that is new, and that turned out to be no id.
    for (std::size_t i = 0; i < left.fields.size(); ++i) {
      const Field& a = left.fields[i];
      const Field& b = right.fields[i];
      if (FieldName(a) == FieldName(b) && eval::Same(a.value, b.value)) continue;
      unequal[0].push_back(i);
      unequal[1].push_back(i);
    }
  }
  std::vector<Divergence::Difference> differences;
  for (std::size_t side = 0; side < 2; ++side) {
    for (const std::size_t i : unequal[side]) {
      const Field& field = (side == 0 ? left : right).fields[i];
      auto row = std::ranges::find_if(differences, [&](const Divergence::Difference& one) {
        return one.field == FieldName(field) && one.values[side].empty();
      });
      if (row == differences.end()) row = differences.insert(row, {FieldName(field), {}, ""});
      row->values[side] = FieldValueText(field);
      if (const std::uint64_t step = renaming.RenamedAt(field.value, side == 0); step > 0 && row->remark.empty()) {
        row->remark = eval::ShortText(field.value) + " has stood for another id since step " + std::to_string(step) +
                      " of the left run";
      }
    }
  }
  return differences;
}

}  // namespace

Divergence Describe(const MatchPoint& point, RunSide& left, RunSide& right, Matcher& matcher) {
  constexpr std::size_t kStepBytesMax = 2'000;
  const std::array<RunSide*, 2> sides = {&left, &right};
  const std::array<const Slot*, 2> slots = {left.window().Find(point.left), right.window().Find(point.right)};
  Divergence divergence;
  if (slots[0] == nullptr || slots[1] == nullptr) {
    divergence.kind = slots[0] != nullptr ? Divergence::Kind::kOnlyLeft : Divergence::Kind::kOnlyRight;
    divergence.is_window_cut = !sides[slots[0] != nullptr ? 1 : 0]->window().is_at_end();
  } else {
    const auto is_postponed = [&](std::size_t i) {
      Slot* const twin = matcher.FindTwin(*slots[i], i == 0);
      return twin != nullptr && sides[1 - i]->FindBlocker(*twin) != nullptr;
    };
    if (!matcher.IsIsolated(point) && is_postponed(0) && is_postponed(1)) {
      divergence.kind = Divergence::Kind::kReordered;
    } else if (slots[0]->step.action == slots[1]->step.action) {
      divergence.differences = FindDifferences(slots[0]->step, slots[1]->step, matcher.renaming());
    }
  }
  std::array<StateChange, 2> changes;
  for (std::size_t i = 0; i < 2; ++i) {
    Divergence::Side& side = divergence.sides[i];
    if (slots[i] != nullptr)
      side.step = {slots[i]->step.where, slots[i]->step.action, StepText(slots[i]->step, kStepBytesMax)};
    side.has_ended = sides[i]->window().head() == nullptr;
    changes[i] = StatesAround(*sides[i], slots[i], side.remark);
  }
  divergence.states = CompareChanges(*left.reader().side()->loaded.program, changes);
  return divergence;
}

}  // namespace kelpie::diff
