// The second reading of a trace, for whom one order of its events was not enough.
//
//   if (NeedsOrders(checker, result, trace.is_total())) auto more = CheckOrders(path, program, options, ...);
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "checker/driver/trace_check.h"
#include "checker/refine/checker.h"
#include "checker/refine/order/order_check.h"

namespace kelpie::driver {

// Did the walk along the canonical order leave open what another order would say?
[[nodiscard]] bool NeedsOrders(const refine::Checker& checker, const refine::CheckResult& result, bool is_total);

// What may have happened elsewhere than where one order has it: steps that were lost, and an operation of which the
// return alone says what it did. Memory: operations under way.
class OpenEffects {
 public:
  void Note(const trace::Event& event) {
    is_any_lost_ |= event.kind == trace::EventKind::kLost;
    if (event.kind == trace::EventKind::kCall && event.claims.empty()) silent_calls_.insert(event.operation);
    if (event.kind == trace::EventKind::kReturn && silent_calls_.erase(event.operation) > 0)
      is_any_told_late_ |= !event.claims.empty();
  }
  [[nodiscard]] bool is_any_lost() const { return is_any_lost_; }
  [[nodiscard]] bool is_any_told_late() const { return is_any_told_late_; }

 private:
  std::set<std::string> silent_calls_;
  bool is_any_lost_ = false;
  bool is_any_told_late_ = false;
};

// The event as the spec's side of the check reads it, and what a mapping says beside it; null: it cannot be read.
struct ReadableEvent {
  const trace::Event* event = nullptr;
  observe::EventTerms terms;
  std::string group;
};
struct ReadEvent {
  std::function<ReadableEvent(trace::Event&, const refine::EventReference&)> event;
  refine::OrderCheck::ReadOperation operation;  // null: by name
};

// `first`: what the walk said; it stays for a trace that cannot be read twice. Nothing: an event could not be read.
// `reading`: of a trace that is still written, waits for its events. A violation is told when no later event can mend
// it. `states`: those that the order leads to which was found; with --at, up to that event.
[[nodiscard]] std::optional<refine::CheckResult> CheckOrders(
    const std::string& path, const std::shared_ptr<const program::Program>& program, const CheckOptions& options,
    refine::Budget budget, const ReadEvent& read, const trace::order::MergeOptions& reading, refine::CheckResult first,
    std::vector<eval::State>& states);

}  // namespace kelpie::driver
