#include "checker/drive/run/run_checker.h"

#include <algorithm>
#include <span>
#include <utility>

#include "checker/base/assert.h"
#include "checker/driver/driven/driven_run.h"
#include "checker/driver/order_pass.h"

namespace kelpie::drive {

namespace {

void KeepCommon(std::vector<std::string>& names, const std::vector<std::string>& others) {
  std::erase_if(names, [&](const std::string& name) { return std::ranges::count(others, name) == 0; });
}

}  // namespace

void AddResult(const refine::CheckResult& more, refine::CheckResult& all) {
  all.event_count += more.event_count;
  all.ignored_count += more.ignored_count;
  all.frontier_max = std::max(all.frontier_max, more.frontier_max);
  all.is_complete = all.is_complete && more.is_complete;
  for (const auto& [action, count] : more.coverage) all.coverage[action] += count;
  all.basis.variables.insert(more.basis.variables.begin(), more.basis.variables.end());
  for (const auto& [action, names] : more.basis.arguments)
    all.basis.arguments[action].insert(names.begin(), names.end());
  KeepCommon(all.vacuity.never_taken, more.vacuity.never_taken);
  KeepCommon(all.vacuity.unlogged, more.vacuity.unlogged);
  KeepCommon(all.vacuity.trivial_invariants, more.vacuity.trivial_invariants);
  for (const trace::Doubt& doubt : more.doubts) all.AddDoubt(doubt);
}

RunChecker::RunChecker(driver::SpecSide side, trace::Header header)
    : side_(std::move(side)), header_(std::move(header)) {
  KELPIE_ASSERT(side_.checker != nullptr, "the specification was loaded");
}

void RunChecker::BeginRun() {
  if (std::exchange(is_used_, true)) side_.checker->BeginRun();
  if (side_.mapping) side_.mapping->BeginRun();
  if (possible_) possible_->BeginRun();
  side_.mapping_error.reset();
  where_.index = 0;
  has_calls_ = has_idle_ = false;
  failure_.reset();
}

void RunChecker::Feed(std::vector<trace::Event>& events) {
  for (std::size_t i = where_.index; i < events.size(); ++i) {
    trace::Event& event = events[i];
    event.id.seq = i + 1;
    has_calls_ = has_calls_ || event.kind == trace::EventKind::kCall;
    if (has_calls_) continue;
    has_idle_ = has_idle_ || driver::IsIdleEvent(event);
    where_.index = i + 1;
    where_.line = where_.index + 1;  // in a saved run
    where_.id = event.id;
    if (!side_.is_judged()) side_.Feed(event, where_);
  }
}

driver::PossibleStates& RunChecker::Follow(const std::vector<trace::Event>& events) {
  driver::PossibleStates& possible = possible_ ? *possible_ : possible_.emplace(side_, header_);
  possible.Follow(events);
  return possible;
}

std::vector<eval::State> RunChecker::States(const std::vector<trace::Event>& events) {
  if (!has_calls_ && !has_idle_) return side_.checker->States();
  const driver::PossibleStates& possible = Follow(events);
  std::vector<eval::State> states = possible.States();
  return states.empty() && !has_calls_ && !possible.is_refuted() ? side_.checker->States() : std::move(states);
}

refine::CheckResult RunChecker::SearchOrders(const std::vector<trace::Event>& events) {
  refine::CheckResult result = driver::SearchOrdersOfRun(events, header_, where_.index, side_);
  if (result.verdict != refine::Verdict::kConforms) return result;
  // The side's checker has counted the prefix.
  refine::CheckResult rest{.event_count = events.size() - where_.index,
                           .vacuity = result.vacuity,
                           .basis = result.basis,
                           .coverage = result.coverage};
  const auto discount = [&rest](const trace::Claim& step) {
    if (const auto count = rest.coverage.find(step.action); count != rest.coverage.end() && count->second > 0)
      --count->second;
  };
  for (const trace::Event& event : std::span(events).first(where_.index)) {
    if (event.outcome || event.claims.empty()) continue;
    discount(event.claims.front());
    std::ranges::for_each(event.claims.front().steps, discount);
  }
  if (searched_) AddResult(*searched_, rest);
  searched_ = std::move(rest);
  return result;
}

bool RunChecker::EndRun(const std::vector<trace::Event>& events) {
  if (side_.is_judged() || (!has_calls_ && !side_.checker->EndRun())) return false;
  if (!has_calls_ && !has_idle_) return true;
  refine::CheckResult result = has_calls_ ? SearchOrders(events) : refine::CheckResult();
  if (result.verdict == refine::Verdict::kConforms) Follow(events).Conclude(events, result);
  if (result.verdict != refine::Verdict::kConforms) {
    failure_ = std::move(result);
    return false;
  }
  for (trace::Doubt& doubt : result.doubts) {
    if (std::ranges::count(doubts_, doubt.code, &trace::Doubt::code) == 0) doubts_.push_back(std::move(doubt));
  }
  return true;
}

refine::CheckResult RunChecker::Totals() {
  refine::CheckResult all = side_.checker->Finish();
  if (searched_) AddResult(*searched_, all);
  for (const trace::Doubt& doubt : doubts_) all.AddDoubt(doubt);
  return all;
}

}  // namespace kelpie::drive
