// How far the line of events is explained when one of them is changed, and which changes come first.
#include <algorithm>

#include "checker/refine/explain/repair_search.h"

namespace kelpie::refine {

namespace {
constexpr std::size_t kStatesMax = 100;  // in front of one event: enough to tell how far a repair goes
}

Checker::Repairs::Repairs(Checker& checker)
    : checker_(checker),
      steps_(checker),
      frontier_(checker.frontier_),
      line_(checker.recent_.all()),
      refused_(line_.size()) {
  line_.push_back(&checker.refused_.event);
  for (const MetEvent& event : checker.refused_.ahead) line_.push_back(&event);
  for (const auto& action : checker.program_->actions) {
    if (action.is_leaf)
      unreported_.push_back({action.name, program::FindClaimPaths(*checker.program_, action.definition)});
  }
}

Frontier Checker::Repairs::Behind(const Frontier& from, const MetEvent& event) {
  Frontier reached;
  for (const Candidate& candidate : from) {
    if (reached.size() > kStatesMax) break;
    if (event.is_observation) {
      if (steps_.IsObserved(candidate.state, event.step)) reached.push_back(candidate);
      continue;
    }
    steps_.ForEach(candidate.state, event.step, [&](const eval::Successor& successor) {
      reached.push_back({successor.state, nullptr});
      return reached.size() <= kStatesMax;
    });
  }
  if (reached.size() > kStatesMax) steps_.NoteGap();
  MergeEqual(reached);
  return reached;
}

Checker::Repairs::WalkEnd Checker::Repairs::Walk(Frontier from, std::size_t at) {
  if (at == line_.size()) return {at};
  const std::uint64_t gaps_before = steps_.gap_count();
  WalkEnd end = WalkAfterHidden(steps_.WithHidden(std::move(from), line_[at]->index), at);
  end.is_certain = steps_.gap_count() == gaps_before;
  return end;
}

Checker::Repairs::WalkEnd Checker::Repairs::WalkAfterHidden(Frontier from, std::size_t at) {
  if (at == line_.size()) return {at};
  const std::uint64_t gaps_before = steps_.gap_count();
  from = Behind(from, *line_[at]);
  WalkEnd end = from.empty() ? WalkEnd{at} : Walk(std::move(from), at + 1);
  end.is_certain = steps_.gap_count() == gaps_before;
  return end;
}

void Checker::Repairs::Note(Repair repair, WalkEnd end) {
  if (end.at <= refused_) return;
  repair.helps = true;
  repair.behind = end.at - refused_ - 1;
  if (end.at < line_.size() && end.is_certain) {
    repair.refused_then = line_[end.at]->index;
    repair.refused_then_id = line_[end.at]->id;
  }
  const auto changed =
      std::find_if(line_.begin(), line_.end(), [&](const MetEvent* e) { return e->index == repair.event; });
  if (changed != line_.end()) repair.event_id = (**changed).id;
  // The same step unreported in front of one event or another one is one repair.
  const std::string where = repair.kind == RepairKind::kHidden ? "" : std::to_string(repair.event);
  const std::string key = std::string(NameOf(repair.kind)) + " " + where + " " + repair.subject;
  const auto [known, is_new] = found_.try_emplace(key, repair);
  if (!is_new && known->second.behind < repair.behind) known->second = std::move(repair);
}

void Checker::Repairs::NoteInVain(RepairKind kind, std::string text, std::uint64_t gaps_before) {
  // An event that is not alone is one of several steps, or was refused in a sample of the states before it.
  if (steps_.gap_count() > gaps_before || steps_.is_spent() || !checker_.refused_.is_alone || Helped(kind)) return;
  in_vain_.push_back({kind, false, std::move(text), line_[refused_]->index, "", {}, 0, 0, line_[refused_]->id});
}

bool Checker::Repairs::Helped(RepairKind kind) const {
  return std::any_of(found_.begin(), found_.end(), [&](const auto& one) { return one.second.kind == kind; });
}

// What explains the most; then what is near to the refused event; then the plainer change.
std::vector<Repair> Checker::Repairs::InOrder() {
  std::vector<Repair> repairs;
  std::uint64_t furthest = 0;
  for (const auto& [key, repair] : found_) furthest = std::max(furthest, repair.behind);
  const std::uint64_t refused = line_[refused_]->index;
  for (auto& [key, repair] : found_) {
    // Of an earlier event only what explains the line as far as anything does.
    const bool is_near = repair.event >= refused || repair.kind == RepairKind::kSwap ||
                         (repair.kind == RepairKind::kWithout && repair.event + 1 == refused);
    if (is_near || repair.behind == furthest) repairs.push_back(std::move(repair));
  }
  std::stable_sort(repairs.begin(), repairs.end(), [](const Repair& a, const Repair& b) {
    if (a.behind != b.behind) return a.behind > b.behind;
    if (a.event != b.event) return a.event > b.event;
    return a.kind < b.kind;
  });
  repairs.insert(repairs.end(), in_vain_.begin(), in_vain_.end());
  return repairs;
}

}  // namespace kelpie::refine
