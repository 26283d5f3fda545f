#include "checker/driver/order_pass.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/input/return_audit.h"
#include "checker/driver/pass/order_evidence.h"
#include "checker/driver/pass/pass_feeder.h"
#include "checker/refine/order/all_orders.h"
#include "checker/refine/verdict_builder.h"

namespace kelpie::driver {

namespace {

refine::OrderSetup OrderSetupOf(const SpecSide& side, const trace::Header& header) {
  return {side.loaded.program, header, side.constants, side.search.budget, side.search.eval, side.search.guards};
}

}  // namespace

bool NeedsOrders(const SpecSide& side, bool is_one_order) {
  return side.checker->needs_orders() || (refine::DependsOnOrder(side.c.result) && !is_one_order);
}

bool SearchOrders(const EventStream& first_pass, const CheckOptions& options, refine::CheckResult canonical,
                  SpecSide& side, std::optional<EventStream>* last_pass) {
  KELPIE_ASSERT(side.checker && !side.mapping_error, "the first pass ended without an error");
  refine::CheckResult& result = side.c.result;
  if (!first_pass.can_rewind()) {
    if (side.mapper) side.mapper->Rewind();
    refine::VerdictBuilder::HitLimit(result, {"orders", 0, "a file in place of -"}, result.failed_at);
    return !side.CloseMapping(true);
  }
  refine::OrderSetup setup = OrderSetupOf(side, first_pass.CheckedHeader());
  setup.budget.orders.is_order_assumed = options.assume_order;
  setup.budget.orders.is_still_written = options.follow;
  if (options.windows.events > 0) setup.window = options.windows.events;
  if (options.windows.fault == trace::order::PlantedFault::kForgetsOldEdges)
    setup.overlooked = refine::OverlookedDependence::kOldEdges;
  setup.is_audited = options.windows.is_audited;
  // After a rejection, one pass tries to prove it and another to find an order.
  PassFeeder feeder(first_pass, options, side,
                    ReturnAudit(observe::ClaimedSpec(*side.loaded.program, setup.header), side.mapper != nullptr),
                    canonical.verdict == refine::Verdict::kViolates);
  const refine::ReadTrace read = [&](refine::OrderPass& pass) { return feeder.Feed(pass); };
  const PassFeeder::Facts& reading = feeder.facts();
  std::optional<StreamError> error;
  if (auto outcome = refine::CheckAllOrders(std::move(setup), read, {{std::move(canonical), side.c.frontier}})) {
    result = std::move(outcome->result);
    side.c.frontier = std::move(outcome->states);
    const auto is_directed = [](const auto& pass) { return pass.kind == refine::PassKind::kFindHiddenSteps; };
    side.c.has_directed_search = std::ranges::any_of(outcome->schedule.passes, is_directed);
    if (options.at > 0 && outcome->is_directed) result.is_complete = false;
    side.add_repairs = std::move(outcome->add_repairs);
    if (side.mapping_error) side.erred_at = result.bad_input ? result.failed_at.value_or(reading.last) : reading.last;
    if (reading.is_cut_short) WithdrawViolationOfPrefix(result);
    if (result.verdict == refine::Verdict::kConforms) AddReadWarnings(reading.returns.Doubts(), result);
  } else {
    error = reading.error;
  }
  if (std::optional<EventStream> events = feeder.TakeStream(); events && last_pass != nullptr)
    last_pass->emplace(std::move(*events));
  if (error) refine::VerdictBuilder::RejectInput(result, error->bad, error->where);
  return !side.CloseMapping(!result.bad_input) && !error;
}

refine::CheckResult SearchOrdersOfRun(std::span<const trace::Event> events, const trace::Header& header,
                                      std::size_t fed_count, SpecSide& side) {
  const refine::ReadTrace read = [&](refine::OrderPass& pass) {
    if (side.mapper) pass.set_read_operation(OperationReader(side));
    refine::EventReference where;
    for (trace::Event event : events) {
      where.id = event.id;
      where.line = ++where.index + 1;
      if (!FeedMapped(event, {where, "", true, where.index <= fed_count}, side, pass)) break;
    }
    return side.mapping_error ? refine::ReadEnd::kFailed : refine::ReadEnd::kComplete;
  };
  std::optional<refine::OrderOutcome> outcome = refine::CheckAllOrders(OrderSetupOf(side, header), read);
  if (outcome) return std::move(outcome->result);
  refine::CheckResult result;
  refine::VerdictBuilder::RejectInput(result, {"bad-mapping", "the mapping cannot read an event", "", "", ""},
                                      side.erred_at);
  return result;
}

}  // namespace kelpie::driver
