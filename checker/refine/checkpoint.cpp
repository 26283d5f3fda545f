#include "checker/refine/checkpoint.h"

#include <algorithm>

#include "checker/refine/checker.h"

namespace kelpie::refine {

Checkpoint Checker::Remember() const {
  Checkpoint known;
  known.is_started = is_started_;
  known.has_observed = has_observed_;
  known.is_complete = result_.is_complete;
  known.event_count = result_.event_count;
  known.ignored_count = result_.ignored_count;
  known.frontier_max = result_.frontier_max;
  known.coverage = coverage_.CountsOf(BestCandidate());
  known.cut = cut_;
  known.warnings = result_.warnings;
  known.warned_errors = warned_errors_;
  known.are_unread_present.assign(is_unread_present_.begin(), is_unread_present_.end());
  known.are_antecedents_met = antecedent_met_;
  known.assumed_start = result_.assumed_start;
  known.lost = lost_;
  known.frontier = frontier_;
  auto& counts = known.coverage_by_candidate;
  for (const Candidate& candidate : frontier_) counts.push_back(coverage_.CountsOf(&candidate));
  if (std::ranges::all_of(counts, [&](const auto& one) { return one == known.coverage; })) counts.clear();
  for (Candidate& candidate : known.frontier) candidate.pending.reset();
  known.written = writers_.All();
  return known;
}

void Checker::GoOnFrom(Checkpoint known) {
  is_started_ = known.is_started;
  has_observed_ = known.has_observed;
  result_.is_complete = known.is_complete;
  result_.event_count = known.event_count;
  result_.ignored_count = known.ignored_count;
  result_.frontier_max = known.frontier_max;
  coverage_.Restore(known.coverage, nullptr);
  cut_ = std::move(known.cut);
  cut_of_node_ = {};
  result_.warnings = std::move(known.warnings);
  warned_errors_ = std::move(known.warned_errors);
  if (!warned_errors_.empty())  // its place is not kept
    met_error_ = {eval::ErrorKind::kUnsupported, *warned_errors_.begin(), {}, "met before the checkpoint", {}};
  std::copy_n(known.are_unread_present.begin(), std::min(known.are_unread_present.size(), is_unread_present_.size()),
              is_unread_present_.begin());
  antecedent_met_ = std::move(known.are_antecedents_met);
  antecedent_met_.resize(program_->invariants.size());
  result_.assumed_start = std::move(known.assumed_start);
  lost_ = std::move(known.lost);
  frontier_ = std::move(known.frontier);
  for (std::size_t i = 0; i < known.coverage_by_candidate.size() && i < frontier_.size(); ++i)
    coverage_.Restore(known.coverage_by_candidate[i], &frontier_[i]);
  for (const WrittenPlace& place : known.written) writers_.Put(place);
}

std::string WhyNotRemembered(const program::Program& program, const Budget& budget) {
  if (!program.liveness.empty()) return "the liveness property " + program.liveness.front().name;
  if (budget.is_witness_wanted) return "--witness";
  return budget.is_sensitivity_wanted ? "--sensitivity" : "";
}

}  // namespace kelpie::refine
