#include "checker/refine/order/part/known_failures.h"

#include <algorithm>
#include <utility>

namespace kelpie::refine {

KnownFailures::Failure& KnownFailures::FailureOf(ConfigId config) {
  if (config >= failures_.size()) failures_.resize(graph_.size() + graph_.size() / 8);
  return failures_[config];
}

std::uint32_t KnownFailures::BandOf(ConfigId config, std::uint32_t wanted) {
  Failure& failure = FailureOf(config);
  if (failure.band < wanted && ahead_ && !std::exchange(failure.is_looked_at, true)) LookAt(config);
  if (failure.band < wanted && (order_.has_spares() || failure.is_merged)) Inherit(config);
  return failure.band;
}

void KnownFailures::NoteUnreachable(ConfigId config, ItemId item) {
  Failure& failure = FailureOf(config);
  failure.band = kAllOrders;
  failure.last_needed = item;
  last_unreachable_ = std::max(last_unreachable_.value_or(0), item);
  last_needed_ = std::max(last_needed_, item);
}

void KnownFailures::LookAt(ConfigId config) {
  Failure& failure = failures_[config];
  const ItemId read =
      ahead_->FindUnreachable(graph_.CutOf(config), graph_.StateOf(config), graph_[config].last, horizon_);
  if (read != kNoItem) {
    NoteUnreachable(config, read);
  } else if (eval::State merged = ahead_->WithoutUnread(graph_.CutOf(config), graph_.StateOf(config));
             !merged.empty()) {
    failure.merged_state = graph_.Intern(std::move(merged));
    failure.is_merged = true;
  }
}

void KnownFailures::Note(ConfigId config, std::uint32_t band, bool is_example) {
  constexpr std::size_t kComparedMax = 256;  // further ones are not learned from
  Failure& failure = FailureOf(config);
  if (failure.band >= band) return;  // the other descent has shown as much
  failure.last_needed = last_needed_ = std::max(last_needed_, std::min(graph_.reach(), horizon_ - 1));
  if (std::exchange(failure.band, band) != 0 || !is_example || !(order_.has_spares() || failure.is_merged)) return;
  std::vector<ConfigId>& alike = examples_[HashWithoutSpares(config)];
  if (alike.size() < kComparedMax) alike.push_back(config);
}

void KnownFailures::SetHorizon(ItemId horizon) {
  horizon_ = horizon;
  last_needed_ = 0;
  for (Failure& failure : failures_) {
    if (failure.last_needed >= horizon) failure.band = failure.last_needed = 0;
    failure.is_looked_at = false;
    last_needed_ = std::max(last_needed_, failure.last_needed);
  }
}

ConfigGraph::StateId KnownFailures::StateOf(ConfigId config) const {
  return failures_[config].is_merged ? failures_[config].merged_state : graph_[config].state;
}

std::uint64_t KnownFailures::HashWithoutSpares(ConfigId config) const {
  std::uint64_t hash = StateOf(config);
  const Cut cut = graph_.CutOf(config);
  for (std::size_t lane = 0; lane < order_.width(); ++lane) {
    if (!order_.lanes()[lane].is_spare) hash = hash * 0x9e3779b97f4a7c15ULL + cut[lane];
  }
  return hash;
}

// From one that has at least as many spare effects left: each order from here is one from there.
void KnownFailures::Inherit(ConfigId config) {
  const auto alike = examples_.find(HashWithoutSpares(config));
  if (alike == examples_.end()) return;
  Failure& own = failures_[config];
  const Cut cut = graph_.CutOf(config);
  for (const ConfigId other : alike->second) {
    bool has_more_left = StateOf(other) == StateOf(config) && failures_[other].band > own.band;
    const Cut others = graph_.CutOf(other);
    for (std::size_t lane = order_.width(); has_more_left && lane-- > 0;)
      has_more_left = order_.lanes()[lane].is_spare ? others[lane] <= cut[lane] : others[lane] == cut[lane];
    if (!has_more_left) continue;
    own.band = failures_[other].band;
    own.last_needed = failures_[other].last_needed;
  }
}

}  // namespace kelpie::refine
