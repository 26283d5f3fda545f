#include "checker/driver/input/return_audit.h"

#include <algorithm>

#include "checker/refine/event_number.h"
#include "trace/file/unusable_return.h"
#include "trace/value/audit_cap.h"
#include "trace/value/event_names.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

constexpr trace::AuditCap kUnpairedCap{1'000, "returns without a call",
                                       "further ones were not paired with later calls"};

// The claim that belongs to the operation. A claim with `steps` is taken at its own event.
const trace::Claim* OperationClaimOf(const trace::Event& event, const std::string& spec) {
  const auto claim = std::ranges::find_if(event.claims, [&](const trace::Claim& one) {
    return (one.spec.empty() || one.spec == spec) && one.steps.empty();
  });
  return claim != event.claims.end() ? &*claim : nullptr;
}

trace::Place PlaceOfEvent(const refine::EventReference& where) {
  return {.file = where.file, .line = where.line, .offset = where.offset};
}

}  // namespace

void ReturnAudit::Note(const trace::Event& event, const refine::EventReference& where) {
  if (event.kind == trace::EventKind::kCall) {
    const trace::Claim* const claim = OperationClaimOf(event, spec_);
    if (!timed_out_.empty()) timed_out_.erase(event.operation);
    const auto early = early_.empty() ? decltype(early_)::node_type() : early_.extract(event.operation);
    open_[event.operation] = {where.index,      early ? early.mapped() : unpaired_count_,
                              claim != nullptr, claim != nullptr && (!is_mapped_ || !claim->spec.empty()),
                              where.file,       where.line};
  } else if (event.kind != trace::EventKind::kReturn) {
    if (trace::file::IsUnusableAnswer(event)) NoteUnpaired(event, where, "this line was ignored: " + event.log->lack);
  } else if (const auto call = open_.extract(event.operation)) {
    NoteValues(event, where, call.mapped());
    if (event.outcome == trace::Outcome::kUnknown && call.mapped().is_checked) timed_out_.insert(event.operation);
  } else if (event.outcome != trace::Outcome::kUnknown && timed_out_.contains(event.operation)) {
    if (late_return_) return;
    late_return_.emplace(trace::DoubtKind::kUnpairedReturn, PlaceOfEvent(where),
                         trace::QuotedString(event.operation) +
                             " has returned before with an unknown outcome, so this outcome was not used");
  } else if (event.claims.empty() && event.outcome != trace::Outcome::kUnknown) {
    NoteUnpaired(event, where, "this return of " + trace::QuotedString(event.operation) + " has no call");
  }
}

void ReturnAudit::NoteTaken(const std::string& operation) {
  if (const auto call = open_.find(operation); call != open_.end()) call->second.is_checked = true;
}

void ReturnAudit::NoteUnpaired(const trace::Event& event, const refine::EventReference& where, std::string cause) {
  if (!kUnpairedCap.IsReached(early_.size()) && !event.operation.empty())
    early_.try_emplace(event.operation, unpaired_count_);
  if (kUnpairedCap.IsReached(unpaired_count_++)) unpaired_.pop_back();
  unpaired_.push_back({PlaceOfEvent(where), std::move(cause)});
}

// With an unknown outcome, the return claims the effect only if the call has no claim.
void ReturnAudit::NoteValues(const trace::Event& event, const refine::EventReference& where, const Call& call) {
  const trace::Outcome outcome = event.outcome.value_or(trace::Outcome::kOk);
  const bool is_dropped = outcome == trace::Outcome::kFailed || (outcome == trace::Outcome::kUnknown && call.has_claim);
  const trace::Claim* const claim = is_dropped && !unread_values_ ? OperationClaimOf(event, spec_) : nullptr;
  if (claim == nullptr || (claim->reads.empty() && claim->updates.empty())) return;
  unread_values_.emplace(trace::DoubtKind::kUnreadEventField, PlaceOfEvent(where),
                         std::string(claim->updates.empty() ? "`reads`" : "`updates`") +
                             " of a return with the outcome `" + std::string(trace::NameOf(outcome)) +
                             "` was not compared; an event of kind `observe` can show the state");
}

trace::Doubts ReturnAudit::Doubts() const {
  trace::Doubts doubts;
  if (unread_values_) doubts.push_back(*unread_values_);
  if (late_return_) doubts.push_back(*late_return_);
  const Call* first = nullptr;
  for (const auto& [operation, call] : open_) {
    const bool may_have_returned = call.is_checked && call.first_unpaired < unpaired_count_;
    if (may_have_returned && (first == nullptr || call.index < first->index)) first = &call;
  }
  const auto is_checked = [](const auto& call) { return call.second.is_checked; };
  if (first == nullptr && kUnpairedCap.IsReached(unpaired_count_) && std::ranges::any_of(open_, is_checked))
    doubts.push_back(kUnpairedCap.DoubtAt(unpaired_.back().place));
  if (first == nullptr) return doubts;
  const Unpaired& unpaired = unpaired_[std::min(first->first_unpaired, unpaired_.size() - 1)];
  doubts.emplace_back(trace::DoubtKind::kUnpairedReturn, unpaired.place,
                      unpaired.cause + "; the call at event " +
                          refine::EventNumber({.index = first->index, .file = first->file, .line = first->line}) +
                          " has no return, so it need not take effect");
  return doubts;
}

}  // namespace kelpie::driver
