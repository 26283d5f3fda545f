// The product's judges of small traces.
#include <map>
#include <set>
#include <stdexcept>
#include <utility>

#include "checker/observe/group_joiner.h"
#include "checker/refine/abstract/abstract_refuter.h"
#include "checker/refine/checker.h"
#include "checker/refine/order/all_orders.h"
#include "checker/refine/order/order_check.h"
#include "checker/refine/order/refute/merged_refuter.h"
#include "checker/refine/order/refute/refuter.h"
#include "tests/semantics/laws/order_case.h"
#include "trace/file/json_read.h"

namespace kelpie::laws {

namespace {

bool Feed(refine::Checker& check, const trace::Event& event, const refine::EventReference& where, const std::string&) {
  return check.Feed(event, where);
}
bool Feed(refine::OrderPass& check, const trace::Event& event, const refine::EventReference& where,
          const std::string& group) {
  return check.Feed(event, where, {}, group);
}

// `look`: after each event; true: no later event matters.
template <typename Check, typename Look>
void FeedAll(Check& check, const OrderCase& one, Look look) {
  observe::GroupSizes sizes;
  for (const OrderEvent& event : one.events) {
    if (event.json.contains("group")) ++sizes[event.json["group"]];
  }
  observe::GroupJoiner joiner(sizes);
  for (std::size_t i = 0; i < one.events.size(); ++i) {
    trace::file::ParsedLine line;
    trace::file::JsonFailure failure;
    if (!trace::file::ReadJsonLine(one.events[i].json.dump(), 100, line, failure))
      throw std::invalid_argument("no event: " + failure.message);
    line.event.id = {one.events[i].node, 0, one.events[i].seq};
    for (const std::size_t cause : one.events[i].causes)
      line.event.causes.push_back({one.events[cause].node, 0, one.events[cause].seq});
    refine::EventReference where;
    where.id = line.event.id;
    where.index = i + 1;
    const std::string group = line.event.group;
    const auto joined = joiner.Join(line.event, i + 1);
    if (!joined.ok()) throw std::invalid_argument(joined.error().message);
    if (joined.value() == nullptr) {
      line.event.claims.clear();
      line.event.group.clear();
    }
    if (!Feed(check, joined.value() != nullptr ? *joined.value() : line.event, where, group) || look(i)) break;
  }
}

// Feeds all events, and names the nodes that have more.
void FeedPass(refine::OrderPass& pass, const OrderCase& one) {
  std::size_t next = 0;
  pass.set_open_nodes([&] {
    std::set<std::string> open;
    for (std::size_t i = next; i < one.events.size(); ++i) open.insert(one.events[i].node);
    return std::optional(open);
  });
  FeedAll(pass, one, [&](std::size_t last) { return (next = last + 1) == 0; });
  pass.set_open_nodes(nullptr);
}

Judgement JudgementOf(const refine::CheckResult& result) {
  Judgement judgement{result.verdict, result.failed_at ? result.failed_at->index : 0, ""};
  // The oracle knows the first stuck event, but not which of the stuck events the report prefers.
  if (result.failed_at && result.orders && result.orders->waiting_event != 0)
    judgement.failed_at = result.orders->waiting_event;
  if (result.bad_input) judgement.remark = result.bad_input->message;
  if (result.error) judgement.remark = result.error->message;
  if (result.limit) judgement.remark = result.limit->name;
  return judgement;
}

refine::Budget BudgetOf(const OrderCase& one) {
  refine::Budget budget;
  budget.hidden = one.hidden;
  budget.repairs_max = 0;
  budget.frontier_max = 1'000'000;  // hidden steps reach thousands of states: these cases are there to be decided
  return budget;
}

refine::OrderSetup SetupOf(const OrderCase& one, refine::OverlookedDependence overlooked = {}) {
  refine::OrderSetup setup{.program = one.spec.program, .budget = BudgetOf(one), .overlooked = overlooked};
  setup.reduces_at_once = one.reduces_at_once;
  if (one.reduces_at_once) setup.sweep_stall = RandomThresholds(one.Text().size()).sweep_stall;
  if (one.reduces_at_once && one.events.size() % 2 == 0) setup.budget.strategy = refine::Strategy::kDepthFirst;
  return setup;
}

refine::CheckResult Walk(const OrderCase& one) {
  refine::Checker check(one.spec.program, {}, {}, BudgetOf(one), {});
  FeedAll(check, one, [](std::size_t) { return false; });
  return check.Finish();
}

refine::OrderOutcome RunAllPasses(const OrderCase& one, const refine::OrderSetup& setup,
                                  const refine::OrderThresholds& thresholds) {
  const refine::ReadTrace read = [&](refine::OrderPass& pass) {
    FeedPass(pass, one);
    return refine::ReadEnd::kComplete;
  };
  return refine::CheckAllOrders(setup, read, {{Walk(one)}}, thresholds).value();
}

}  // namespace

Judgement JudgeByOrderCheck(const OrderCase& one, refine::OverlookedDependence overlooked) {
  const refine::OrderSetup setup = SetupOf(one, overlooked);
  refine::OrderCheck check(setup, {});
  FeedPass(check, one);
  return JudgementOf(check.Finish());
}

Judgement JudgeEarly(const OrderCase& one, bool& is_early) {
  is_early = false;
  const refine::OrderSetup setup = SetupOf(one);
  refine::OrderCheck check(setup, {});
  FeedAll(check, one, [&](std::size_t last) {
    std::set<std::string> open;
    for (std::size_t i = last + 1; i < one.events.size(); ++i) open.insert(one.events[i].node);
    return is_early = !open.empty() && check.IsRefuted(open, 1);
  });
  return JudgementOf(check.Finish());
}

Judgement JudgeInWindows(const OrderCase& one, std::uint64_t window, std::uint64_t window_max,
                         const refine::OrderThresholds& thresholds) {
  refine::OrderSetup setup = SetupOf(one);
  setup.window = window;
  setup.budget.orders.events_max = window_max;
  return JudgementOf(RunAllPasses(one, setup, thresholds).result);
}

refine::OrderThresholds RandomThresholds(std::uint64_t seed) {
  Rng rng(~seed);
  refine::OrderThresholds thresholds;
  if (!rng.OneIn(4)) thresholds.first_stall_max = 1 + rng.Below(4);
  thresholds.growth = 2 + rng.Below(7);
  thresholds.refuter_share = 1 + rng.Below(4);
  thresholds.local_share = 1 + rng.Below(64);
  thresholds.short_trace_max = rng.Below(12);
  std::uint64_t radius = 0;
  for (std::uint64_t& one : thresholds.radii) one = std::exchange(radius, radius + 1 + rng.Below(3));
  // These traces are too short to stall. Some are left to the descents, which the sweep would keep idle.
  if (!rng.OneIn(3)) thresholds.sweep_stall = rng.OneIn(4) ? 1 + rng.Below(4) : 0;
  return thresholds;
}

Judgement JudgeBySchedule(const OrderCase& one, std::uint64_t seed, refine::Schedule& schedule,
                          refine::OverlookedDependence overlooked) {
  Rng rng(seed << 20U);
  refine::OrderSetup setup = SetupOf(one, overlooked);
  refine::OrderBudget& limits = setup.budget.orders;
  if (rng.OneIn(2)) setup.window = 1 + rng.Below(10);
  if (rng.OneIn(8)) limits.events_max = 2 + rng.Below(20);
  if (rng.OneIn(2)) limits.cuts_max = 4 + rng.Below(40);
  limits.keeps_order = rng.OneIn(4);
  refine::OrderOutcome outcome = RunAllPasses(one, setup, RandomThresholds(seed));
  schedule = std::move(outcome.schedule);
  return JudgementOf(outcome.result);
}

bool IsRefuted(const OrderCase& one, std::uint64_t window, refine::OverlookedDependence overlooked) {
  const refine::OrderSetup setup = SetupOf(one, overlooked);
  const refine::CheckResult walked = Walk(one);
  const refine::Explanation* const suspect = walked.explanations.empty() ? nullptr : &walked.explanations.front();
  const auto refutes = [&](bool checks_at_end) {
    refine::Refuter refuter(setup, {.window = window, .relaxation = {suspect, checks_at_end}});
    FeedPass(refuter, one);
    return refuter.Finish().has_value();
  };
  return refutes(false) || (walked.check == refine::Check::kInvariant && refutes(true));
}

bool IsRefutedLocally(const OrderCase& one, std::optional<std::uint64_t> focus, std::uint64_t radius,
                      std::uint64_t window, std::uint64_t cuts_max) {
  OrderCase listed = one;  // each operation takes effect at its call
  for (OrderEvent& event : listed.events) {
    if (event.json["kind"] == "call") event.json = {{"kind", "step"}, {"claims", event.json["claims"]}};
    if (event.json["kind"] == "return") event.json.erase("claims");
  }
  const refine::CheckResult walked = Walk(listed);
  const refine::Explanation* const suspect = walked.explanations.empty() ? nullptr : &walked.explanations.front();
  const refine::OrderSetup setup = SetupOf(one);
  const refine::Relaxation relaxation{.suspect = suspect, .splits_hidden = true, .focus = focus, .radius = radius};
  refine::Refuter refuter(setup, {.window = window, .relaxation = relaxation, .cuts_max = cuts_max});
  FeedPass(refuter, one);
  return refuter.Finish().has_value();
}

std::uint64_t RefuteByMerging(const OrderCase& one, std::uint64_t focus, refine::OverlookedDependence overlooked) {
  refine::MergedRefuter refuter(SetupOf(one, overlooked), focus);
  FeedPass(refuter, one);
  return refuter.Finish().value_or(refine::EventReference()).index;
}

std::uint64_t RefuteByAbstraction(const OrderCase& one, refine::OverlookedDependence overlooked) {
  refine::AbstractRefuter refuter(SetupOf(one, overlooked));
  FeedPass(refuter, one);
  return refuter.Finish().value_or(refine::EventReference()).index;
}

Judgement JudgeByWalk(const OrderCase& one) { return JudgementOf(Walk(one)); }

}  // namespace kelpie::laws
