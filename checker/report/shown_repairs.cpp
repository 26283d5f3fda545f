#include "checker/report/shown_repairs.h"

#include <algorithm>
#include <cstdint>

namespace kelpie::report {

namespace {

// `furthest`: the most later events that a repair about the rejected event's own entity explains.
bool IsRepairSupported(const refine::Repair& repair, std::uint64_t furthest) {
  using Kind = refine::RepairKind;
  const bool is_refuted = repair.refused_then > 0;
  // Another entity's step merely takes the event away. Only later events can show that the log has a wrong id.
  if (repair.is_of_other_entity) return repair.kind == Kind::kArgument && !is_refuted && repair.behind > furthest;
  if (repair.behind == 0 && (is_refuted || repair.is_partly_tried)) return false;
  // The event that refutes an unreported step may be that very step, logged late.
  if (repair.kind == Kind::kHidden) return true;
  // Any enabled action can stand in for the event.
  return repair.behind >= furthest || (!is_refuted && repair.kind != Kind::kOtherAction);
}

}  // namespace

std::vector<const refine::Repair*> ChooseRepairs(const std::vector<refine::Repair>& repairs) {
  constexpr std::size_t kShownMax = 6;
  std::uint64_t furthest = 0;
  for (const refine::Repair& repair : repairs) {
    if (!repair.is_of_other_entity) furthest = std::max(furthest, repair.behind);
  }
  std::vector<const refine::Repair*> shown;
  std::size_t count = 0;
  for (const refine::Repair& repair : repairs) {
    if (repair.helps && (repair.changes_model || (IsRepairSupported(repair, furthest) && ++count <= kShownMax)))
      shown.push_back(&repair);
  }
  return shown;
}

}  // namespace kelpie::report
