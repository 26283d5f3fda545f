#include "checker/driver/order_pass.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "checker/driver/order_evidence.h"
#include "checker/base/assert.h"
#include "checker/driver/driven/driven_run.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/input/return_audit.h"
#include "checker/os/interrupt.h"
#include "checker/refine/order/all_orders.h"
#include "checker/refine/verdict_builder.h"

namespace kelpie::driver {

namespace {

// The nodes of a finished trace. A file of several nodes may have one that its header does not list, in any line.
class NodeSurvey {
 public:
  NodeSurvey(const EventStream& events, const CheckOptions& options) : events_(events), options_(options) {}

  void AddNodes(bool is_nodeless, std::set<std::string>& nodes) {
    // Only under a mapping may lines with and without a node share a file.
    if (options_.follow || events_.merged().is_as_written() || (is_nodeless && options_.maps.empty())) return;
    if (!std::exchange(is_done_, true)) {
      EventStream all = events_.Rewind();
      while (const trace::Event* event = all.NextAsWritten()) nodes_.insert(event->id.node);
    }
    nodes.insert(nodes_.begin(), nodes_.end());
  }

 private:
  const EventStream& events_;
  const CheckOptions& options_;
  bool is_done_ = false;
  std::set<std::string> nodes_;
};

// Which nodes may still say something.
class OpenNodes {
 public:
  OpenNodes(const trace::order::MergedTrace& trace, NodeSurvey& survey) : trace_(trace), survey_(survey) {}

  void Note(const trace::Event& event) {
    Said& said = said_[event.id.node];
    said.incarnation = event.id.incarnation;
    said.is_over = event.kind == trace::EventKind::kEnd;
  }

  // No further event will be read. From now on the nodes are those that are known, and each is over behind its `end`.
  void Stop() { is_stopped_ = true; }

  // Nothing: a file of several nodes does not tell which. A node is over behind its last process's `end`; one that
  // only stops may have lost events, which others may still name.
  [[nodiscard]] std::optional<std::set<std::string>> Get() const {
    std::set<std::string> nodes(trace_.header().nodes.begin(), trace_.header().nodes.end());
    std::map<std::string, std::uint64_t> last;  // incarnation, by node
    bool is_any_mixed = false;
    const bool is_nodeless = trace_.files().size() == 1 && said_.contains("");
    for (const trace::order::FileFacts& file : trace_.files()) {
      const std::string& node = file.header.node;
      if (node.empty() && file.header.nodes.empty() && !is_nodeless && !IsKnown(file)) return std::nullopt;
      is_any_mixed = is_any_mixed || node.empty();
      if (!node.empty()) last[node] = std::max(last[node], file.header.incarnation);
    }
    if (is_any_mixed) survey_.AddNodes(is_nodeless, nodes);
    for (const auto& [node, incarnation] : last) nodes.insert(node);
    for (const auto& [node, said] : said_) nodes.insert(node);
    for (const auto& [node, said] : said_) {
      const auto own = last.find(node);
      const bool is_last = own != last.end() ? said.incarnation >= own->second : is_stopped_;
      if (said.is_over && (!is_any_mixed || is_stopped_) && is_last) nodes.erase(node);
    }
    return nodes;
  }

 private:
  [[nodiscard]] bool IsKnown(const trace::order::FileFacts& file) const { return is_stopped_ && file.event_count > 0; }

  struct Said {
    std::uint64_t incarnation = 0;
    bool is_over = false;
  };
  const trace::order::MergedTrace& trace_;
  NodeSurvey& survey_;
  std::map<std::string, Said> said_;
  bool is_stopped_ = false;
};

refine::OrderPass::ReadOperation OperationReader(SpecSide& side, ReturnAudit* returns = nullptr) {
  return [&side, returns](const trace::Event& effect) -> observe::Result<observe::SaidEvent> {
    const trace::Event operation = side.mapper->JoinOperation(effect);
    EventMapper::Mapped mapped = side.mapper->MapOperation(operation);
    if (!mapped.ok()) {
      side.mapping_error = mapped.error();
      return observe::BadInput{"bad-mapping", "the mapping cannot read an operation", "", "", ""};
    }
    if (returns != nullptr && (!operation.log || operation.log->is_result_unknown) && !mapped.value().event.claims.empty())
      returns->NoteTaken(operation.operation);
    if (operation.log)
      side.mapping->NoteIgnored(mapped.value(), operation.log->call_file, operation.log->call_line, true);
    return std::move(mapped.value());
  };
}

struct EventContext {
  const refine::EventReference& where;
  const std::string& group;
  bool is_driven = false;   // IsExtendedRun
  bool is_counted = false;  // already, if the mapping ignores it
};

// Returns false if the mapping fails, or if the pass takes no more events.
bool FeedMapped(trace::Event& event, const EventContext& context, SpecSide& side, refine::OrderPass& pass) {
  const refine::EventReference& where = context.where;
  const auto feed = [&](trace::Event& fed, const observe::EventTerms& terms) {
    if (context.is_driven) WeakenForOrders(fed);
    return pass.Feed(fed, where, terms, context.group);
  };
  if (!side.mapper) return feed(event, {});
  side.mapper->NoteOperation(event, where);
  EventMapper::Mapped mapped = side.mapper->MapLine(event, where);
  if (!mapped.ok()) {
    side.mapping_error = mapped.error();
    side.erred_at = where;
    return false;
  }
  if (!context.is_counted) side.mapping->NoteIgnored(mapped.value(), where.file, where.line);
  return feed(mapped.value().event, mapped.value().terms);
}

// What the last reading of the trace has shown.
struct ReadFacts {
  ReturnAudit returns;
  bool is_cut_short = false;  // a signal ended a followed trace, and later events may change the verdict
};

// Feeds events until the trace ends, or until the pass needs no more.
refine::ReadEnd FeedAll(EventStream& events, const CheckOptions& options, NodeSurvey& survey, SpecSide& side,
                        refine::OrderPass& pass, ReadFacts& reading) {
  if (!events.is_open()) return refine::ReadEnd::kFailed;
  side.mapping_error.reset();
  side.erred_at = {};
  if (side.mapper) {
    side.mapper->Rewind();
    pass.set_read_operation(OperationReader(side, &reading.returns));
  }
  OpenNodes open(events.merged(), survey);
  pass.set_open_nodes([&] { return open.Get(); });
  const bool is_driven = IsExtendedRun(events.merged().header());
  trace::Event* event = nullptr;
  while ((event = events.Next()) != nullptr) {
    open.Note(events.written().event);
    if (!is_driven) reading.returns.Note(*event, events.where());
    const EventContext context{events.where(), events.written().event.group, is_driven};
    if (!FeedMapped(*event, context, side, pass) || events.where().index == options.at) break;
  }
  if (options.follow && event == nullptr && !events.error() && os::Interrupt::is_met()) {
    open.Stop();
    const auto nodes = open.Get();
    reading.is_cut_short = !(nodes && nodes->empty()) && !pass.IsFinalSoFar();
  }
  pass.set_open_nodes(nullptr);
  if (events.error() || (side.mapping_error && side.erred_at.index > 0)) return refine::ReadEnd::kFailed;
  return os::Interrupt::is_met() ? refine::ReadEnd::kInterrupted : refine::ReadEnd::kComplete;
}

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
  NodeSurvey survey(first_pass, options);
  std::optional<StreamError> error;
  refine::EventReference last;  // that was read
  const ReadFacts unread{ReturnAudit(observe::ClaimedSpec(*side.loaded.program, setup.header), side.mapper != nullptr)};
  ReadFacts reading = unread;
  const refine::ReadTrace read = [&](refine::OrderPass& pass) {
    EventStream events = first_pass.Rewind();
    reading = unread;
    const refine::ReadEnd end = FeedAll(events, options, survey, side, pass, reading);
    error = events.error();
    last = events.where();
    if (last_pass != nullptr) last_pass->emplace(std::move(events));
    return end;
  };
  if (auto outcome = refine::CheckAllOrders(std::move(setup), read, {{std::move(canonical), side.c.frontier}})) {
    result = std::move(outcome->result);
    side.c.frontier = std::move(outcome->states);
    side.add_repairs = std::move(outcome->add_repairs);
    if (side.mapping_error) side.erred_at = result.bad_input ? result.failed_at.value_or(last) : last;
    error.reset();
    if (reading.is_cut_short) WithdrawViolationOfPrefix(result);
    if (result.verdict == refine::Verdict::kConforms) AddReadWarnings(reading.returns.Doubts(), result);
  }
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
