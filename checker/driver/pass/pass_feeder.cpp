#include "checker/driver/pass/pass_feeder.h"

#include "checker/driver/driven/driven_run.h"
#include "checker/driver/log/log_lines.h"
#include "checker/os/interrupt.h"

namespace kelpie::driver {

namespace {

bool FeedTranslated(observe::SaidEvent& mapped, const EventContext& context, SpecSide& side, refine::OrderPass& pass) {
  const refine::EventReference& where = context.where;
  if (!context.is_counted) side.mapping->NoteIgnored(mapped, where.file, where.line, false, where.index);
  if (context.is_driven) WeakenForOrders(mapped.event);
  return pass.Feed(mapped.event, context.where, mapped.terms, context.group);
}

}  // namespace

refine::OrderPass::ReadOperation OperationReader(SpecSide& side, ReturnAudit* returns) {
  return [&side, returns](const trace::Event& effect) -> observe::Result<observe::SaidEvent> {
    const trace::Event operation = side.mapper->JoinOperation(effect);
    EventMapper::Mapped mapped = side.mapper->MapOperation(operation);
    if (!mapped.ok()) {
      side.mapping_error = mapped.error();
      return observe::BadInput{"bad-mapping", "the mapping cannot read an operation", "", "", ""};
    }
    if (returns != nullptr && (!operation.log || operation.log->is_result_unknown) &&
        !mapped.value().event.claims.empty())
      returns->NoteTaken(operation.operation);
    if (operation.log) {
      side.mapping->NoteIgnored(mapped.value(), operation.log->call_file, operation.log->call_line, true);
    } else if (mapped.value().is_unknown) {
      side.mapping->NoteIgnored(mapped.value(), side.c.trace, 0, true);
    }
    return std::move(mapped.value());
  };
}

bool FeedMapped(trace::Event& event, const EventContext& context, SpecSide& side, refine::OrderPass& pass,
                const std::function<void(const observe::SaidEvent*)>& keep) {
  const refine::EventReference& where = context.where;
  if (!side.mapper) {
    if (context.is_driven) WeakenForOrders(event);
    return pass.Feed(event, where, {}, context.group);
  }
  const bool is_paired = event.kind == trace::EventKind::kCall || event.kind == trace::EventKind::kReturn;
  if (keep && is_paired) keep(nullptr);
  side.mapper->NoteOperation(event, where);
  EventMapper::Mapped mapped = side.mapper->MapLine(event, where);
  if (keep && !is_paired) keep(mapped.ok() && !mapped.value().is_unknown ? &mapped.value() : nullptr);
  if (mapped.ok()) return FeedTranslated(mapped.value(), context, side, pass);
  side.mapping_error = mapped.error();
  side.erred_at = where;
  return false;
}

refine::ReadEnd PassFeeder::Feed(refine::OrderPass& pass) {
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

EventStream& PassFeeder::Begin() {
  if (tape_ && tape_->Flush()) return *events_;
  may_tape_ = may_tape_ && !tape_;
  tape_.reset();
  if (std::exchange(is_read_again_, true) && may_tape_) tape_.emplace(*side_.mapping, SpoolMemoryOf(options_));
  EventStream& events = events_.emplace(first_pass_.Rewind());
  is_driven_ = events.is_open() && IsExtendedRun(events.merged().header());
  return events;
}

bool PassFeeder::Replay(OpenNodes& open, refine::OrderPass& pass) {
  if (!tape_) return true;
  MappedTape::Reader taped(*tape_);
  trace::Result<bool> more = taped.Next();
  for (; more.ok() && *more; more = taped.Next()) {
    open.Note(taped.where.id, taped.written_kind);
    if (!is_driven_) facts_.returns.Note(taped.mapped.event, taped.where);
    const EventContext context{taped.where, taped.group, is_driven_};
    if (taped.is_translated) side_.mapper->NoteOperation(taped.mapped.event, taped.where);
    const bool wants_more = taped.is_translated ? FeedTranslated(taped.mapped, context, side_, pass)
                                                : FeedMapped(taped.mapped.event, context, side_, pass);
    if (!wants_more || taped.where.index == options_.at) break;
  }
  facts_.last = taped.where;
  if (!more.ok()) facts_.error = ToStreamError(more.error());
  return more.ok() && !*more;
}

bool PassFeeder::ReadOn(EventStream& events, OpenNodes& open, refine::OrderPass& pass) {
  trace::Event* event = nullptr;
  std::function<void(const observe::SaidEvent*)> keep;
  if (tape_) keep = [&](const auto* mapped) { tape_->Add(events.where(), events.written().event, *event, mapped); };
  while ((event = events.Next()) != nullptr) {
    const trace::Event& written = events.written().event;
    open.Note(written.id, written.kind);
    if (options_.follow) open.NoteTime(events.written());
    if (!is_driven_) facts_.returns.Note(*event, events.where());
    const EventContext context{events.where(), written.group, is_driven_};
    if (!FeedMapped(*event, context, side_, pass, keep) || events.where().index == options_.at) break;
  }
  facts_.last = events.where();
  return event == nullptr;
}

}  // namespace kelpie::driver
