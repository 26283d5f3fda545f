// The product's judges of small traces.
#include <map>
#include <set>

#include "checker/observe/group_joiner.h"
#include "checker/refine/checker.h"
#include "checker/refine/order/order_check.h"
#include "tests/checker/order_case.h"
#include "trace/file/json_read.h"

namespace kelpie::laws {

namespace {

bool Feed(refine::Checker& check, const trace::Event& event, const refine::EventReference& where, const std::string&) {
  return check.Feed(event, where);
}
bool Feed(refine::OrderCheck& check, const trace::Event& event, const refine::EventReference& where,
          const std::string& group) {
  return check.Feed(event, where, {}, group);
}

// `look`: after each event; true: no later event matters.
template <typename Check, typename Look>
Judgement JudgeBy(Check& check, const OrderCase& one, Look look) {
  observe::GroupSizes sizes;
  for (const OrderEvent& event : one.events) {
    if (event.json.contains("group")) ++sizes[event.json["group"]];
  }
  observe::GroupJoiner joiner(sizes);
  for (std::size_t i = 0; i < one.events.size(); ++i) {
    trace::file::ParsedLine line;
    trace::file::JsonFailure failure;
    if (!trace::file::ReadJsonLine(one.events[i].json.dump(), 100, line, failure))
      return {refine::Verdict::kBadInput, i + 1, "no event: " + failure.message};
    line.event.id = {one.events[i].node, 0, one.events[i].seq};
    for (const std::size_t cause : one.events[i].causes)
      line.event.causes.push_back({one.events[cause].node, 0, one.events[cause].seq});
    refine::EventReference where;
    where.id = line.event.id;
    where.index = i + 1;
    const std::string group = line.event.group;
    const auto joined = joiner.Join(line.event, i + 1);
    if (!joined.ok()) return {refine::Verdict::kBadInput, i + 1, joined.error().message};
    if (joined.value() == nullptr) {
      line.event.claims.clear();
      line.event.group.clear();
    }
    if (!Feed(check, joined.value() != nullptr ? *joined.value() : line.event, where, group) || look(i)) break;
  }
  const refine::CheckResult result = check.Finish();
  Judgement judgement{result.verdict, result.failed_at ? result.failed_at->index : 0, ""};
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

}  // namespace

Judgement JudgeByOrderCheck(const OrderCase& one, refine::OverlookedDependence overlooked) {
  refine::OrderCheck check(one.spec.program, {}, {}, BudgetOf(one), {}, {}, overlooked);
  return JudgeBy(check, one, [](std::size_t) { return false; });
}

Judgement JudgeEarly(const OrderCase& one, bool& is_early) {
  is_early = false;
  refine::OrderCheck check(one.spec.program, {}, {}, BudgetOf(one), {});
  return JudgeBy(check, one, [&](std::size_t last) {
    std::set<std::string> open;
    for (std::size_t i = last + 1; i < one.events.size(); ++i) open.insert(one.events[i].node);
    return is_early = !open.empty() && check.IsRefuted(open, 1);
  });
}

Judgement JudgeWithRoomFor(std::uint64_t events_max, const OrderCase& one) {
  refine::Budget budget = BudgetOf(one);
  budget.orders.events_max = events_max;
  refine::OrderCheck check(one.spec.program, {}, {}, budget, {});
  return JudgeBy(check, one, [](std::size_t) { return false; });
}

Judgement JudgeByWalk(const OrderCase& one) {
  refine::Checker check(one.spec.program, {}, {}, BudgetOf(one), {});
  return JudgeBy(check, one, [](std::size_t) { return false; });
}

}  // namespace kelpie::laws
