#include "checker/driver/order_pass.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "checker/base/assert.h"
#include "checker/driver/driven/driven_run.h"
#include "checker/driver/input/mapped_tape.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/input/return_audit.h"
#include "checker/driver/log/log_lines.h"
#include "checker/driver/pass/order_evidence.h"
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

  void Note(const trace::EventId& id, trace::EventKind kind) {
    Said& said = said_[id.node];
    said.incarnation = id.incarnation;
    said.is_over = kind == trace::EventKind::kEnd;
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

bool FeedTranslated(observe::SaidEvent& said, const EventContext& context, SpecSide& side, refine::OrderPass& pass) {
  if (!context.is_counted) side.mapping->NoteIgnored(said, context.where.file, context.where.line);
  if (context.is_driven) WeakenForOrders(said.event);
  return pass.Feed(said.event, context.where, said.terms, context.group);
}

// Returns false if the mapping fails, or if the pass takes no more events. `keep` gets the translation, or null.
bool FeedMapped(trace::Event& event, const EventContext& context, SpecSide& side, refine::OrderPass& pass,
                const std::function<void(const observe::SaidEvent*)>& keep = nullptr) {
  const refine::EventReference& where = context.where;
  if (!side.mapper) {
    if (context.is_driven) WeakenForOrders(event);
    return pass.Feed(event, where, {}, context.group);
  }
  const bool is_paired = event.kind == trace::EventKind::kCall || event.kind == trace::EventKind::kReturn;
  if (keep && is_paired) keep(nullptr);
  side.mapper->NoteOperation(event, where);
  EventMapper::Mapped mapped = side.mapper->MapLine(event, where);
  if (keep && !is_paired) keep(mapped.ok() ? &mapped.value() : nullptr);
  if (mapped.ok()) return FeedTranslated(mapped.value(), context, side, pass);
  side.mapping_error = mapped.error();
  side.erred_at = where;
  return false;
}

// Feeds a trace to one pass after another. Under a mapping they share one stream: a pass replays what earlier ones
// have mapped, and then reads on.
class PassFeeder {
 public:
  // What the last pass has shown.
  struct Facts {
    ReturnAudit returns;
    bool is_cut_short = false;  // a signal ended a followed trace, and later events may change the verdict
    std::optional<StreamError> error = {};
    refine::EventReference last = {};  // that was read
  };

  // `is_read_again`: a second pass is likely. Otherwise only the second pass begins a tape.
  PassFeeder(const EventStream& first_pass, const CheckOptions& options, SpecSide& side, ReturnAudit returns,
             bool is_read_again)
      : first_pass_(first_pass),
        options_(options),
        side_(side),
        unread_{std::move(returns)},
        is_read_again_(is_read_again) {}

  // Feeds events until the trace ends, or until the pass needs no more.
  refine::ReadEnd Feed(refine::OrderPass& pass) {
    facts_ = unread_;
    EventStream& events = Begin();
    if (!events.is_open()) {
      facts_.error = events.error();
      return refine::ReadEnd::kFailed;
    }
    side_.mapping_error.reset();
    side_.erred_at = {};
    if (side_.mapper) {
      side_.mapper->Rewind();
      pass.set_read_operation(OperationReader(side_, &facts_.returns));
    }
    OpenNodes open(events.merged(), survey_);
    pass.set_open_nodes([&] { return open.Get(); });
    const bool is_at_end = Replay(open, pass) && ReadOn(events, open, pass);
    if (is_at_end) facts_.error = events.error();
    if (options_.follow && is_at_end && !events.error() && os::Interrupt::is_met()) {
      open.Stop();
      const auto nodes = open.Get();
      facts_.is_cut_short = !(nodes && nodes->empty()) && !pass.IsFinalSoFar();
    }
    pass.set_open_nodes(nullptr);
    if (facts_.error || (side_.mapping_error && side_.erred_at.index > 0)) return refine::ReadEnd::kFailed;
    return os::Interrupt::is_met() ? refine::ReadEnd::kInterrupted : refine::ReadEnd::kComplete;
  }

  [[nodiscard]] const Facts& facts() const { return facts_; }
  [[nodiscard]] std::optional<EventStream> TakeStream() { return std::move(events_); }

 private:
  EventStream& Begin() {
    if (tape_ && tape_->Flush()) return *events_;
    may_tape_ = may_tape_ && !tape_;
    tape_.reset();
    if (std::exchange(is_read_again_, true) && may_tape_) tape_.emplace(*side_.mapping, SpoolMemoryOf(options_));
    EventStream& events = events_.emplace(first_pass_.Rewind());
    is_driven_ = events.is_open() && IsExtendedRun(events.merged().header());
    return events;
  }

  // These two return whether the pass wants more.
  bool Replay(OpenNodes& open, refine::OrderPass& pass) {
    if (!tape_) return true;
    MappedTape::Reader taped(*tape_);
    trace::Result<bool> more = taped.Next();
    for (; more.ok() && *more; more = taped.Next()) {
      open.Note(taped.where.id, taped.written_kind);
      if (!is_driven_) facts_.returns.Note(taped.said.event, taped.where);
      const EventContext context{taped.where, taped.group, is_driven_};
      if (taped.is_translated) side_.mapper->NoteOperation(taped.said.event, taped.where);
      const bool wants_more = taped.is_translated ? FeedTranslated(taped.said, context, side_, pass)
                                                  : FeedMapped(taped.said.event, context, side_, pass);
      if (!wants_more || taped.where.index == options_.at) break;
    }
    facts_.last = taped.where;
    if (!more.ok()) facts_.error = ToStreamError(more.error());
    return more.ok() && !*more;
  }

  bool ReadOn(EventStream& events, OpenNodes& open, refine::OrderPass& pass) {
    trace::Event* event = nullptr;
    std::function<void(const observe::SaidEvent*)> keep;
    if (tape_) keep = [&](const auto* mapped) { tape_->Add(events.where(), events.written().event, *event, mapped); };
    while ((event = events.Next()) != nullptr) {
      const trace::Event& written = events.written().event;
      open.Note(written.id, written.kind);
      if (!is_driven_) facts_.returns.Note(*event, events.where());
      const EventContext context{events.where(), written.group, is_driven_};
      if (!FeedMapped(*event, context, side_, pass, keep) || events.where().index == options_.at) break;
    }
    facts_.last = events.where();
    return event == nullptr;
  }

  const EventStream& first_pass_;
  const CheckOptions& options_;
  SpecSide& side_;
  NodeSurvey survey_{first_pass_, options_};
  const Facts unread_;
  Facts facts_ = unread_;
  bool is_read_again_;
  bool may_tape_ = side_.mapper && !options_.follow;
  bool is_driven_ = false;
  std::optional<EventStream> events_;
  std::optional<MappedTape> tape_;  // of all that `events_` has given
};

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
