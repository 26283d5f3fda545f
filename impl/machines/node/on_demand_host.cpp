#include "impl/machines/node/on_demand_host.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/registry/registry_rows.h"

namespace kelpie::machines {

MigrationOutputs OnDemandHost::Step(const env::Moment& now, const Standing& standing, const OnDemandInput& input) {
  Context c{now, standing, {}};
  std::visit([&](const auto& one) { this->Take(c, one); }, input);
  while (!queue_.empty() && WorkOf(counting_, Phase::kCommitting) == nullptr) {
    const std::string actor = std::move(queue_.front());
    queue_.pop_front();
    queued_.erase(actor);
    Work& work = works_.at(actor);
    if (work.phase != Phase::kIdle || !work.rows_are_current) continue;  // it decides again after its next read
    Decide(c, actor, work);
    Note(actor, work);
  }
  c.out.wake_at_ms = std::max(book_.NextDue(), now.reading_ms + 1);
  return std::move(c.out);
}

std::size_t OnDemandHost::CountActive() const {
  return static_cast<std::size_t>(
      std::count_if(works_.begin(), works_.end(), [](const auto& entry) { return entry.second.held.is_active; }));
}

bool OnDemandHost::MayServe(const Context& c) const {
  return MayAct(c) || (Has(Bug::heartbeat_ownership) && c.standing.incarnation() != 0);
}

// Every activation has ended. An actor that was asleep starts again when it is called.
void OnDemandHost::Take(Context& c, const StandingInput&) {
  for (auto entry = works_.begin(); entry != works_.end();) {
    auto& [actor, work] = *entry;
    SetHeld(c, actor, work, {});
    runtime_.Deactivate(actor);
    work.ended_token = 0;
    const bool is_asleep = work.due_ms == kNeverMs;
    if (!is_asleep) LookAgain(c, actor, work);
    entry = is_asleep ? works_.erase(entry) : std::next(entry);
  }
}

void OnDemandHost::Take(Context& c, const LookInput&) {
  for (const std::string& actor : book_.Due(c.now.reading_ms)) {
    Work& work = works_.at(actor);
    const bool is_resting = work.phase == Phase::kIdle && work.rows_are_current;
    const bool keeps_rows = Has(Bug::serves_what_it_was_given) && work.held.is_active && !runtime_.HasWork(actor);
    if (is_resting && (queued_.contains(actor) || keeps_rows)) {
      Rest(c, work, options_.poll_ms);
      Note(actor, work);
    } else if (is_resting && !runtime_.HasWork(actor) && !inspected_.contains(actor)) {
      Sleep(actor, work);
    } else {
      LookAgain(c, actor, work);
    }
  }
}

// An ended activation is remembered, because its row may still name this process.
void OnDemandHost::Sleep(const std::string& actor, Work& work) {
  static_assert(sizeof(Work) <= 640, "with its name and its node of the map, a sleeping actor must stay below 1 KiB");
  book_.Forget(actor);
  writes_.erase(actor);
  work.rows.clear();
  work.rows_are_current = false;
  work.due_ms = kNeverMs;
  if (!work.held.is_active && work.ended_token == 0) works_.erase(actor);
}

void OnDemandHost::Take(Context& c, const InspectInput& input) {
  if (!MayAct(c)) return;
  inspected_.insert(input.actor);
  Wake(c, input.actor, works_[input.actor]);
}

void OnDemandHost::Take(Context& c, const PeerCall& call) {
  const std::string& actor = call.call.actor;
  const auto known = works_.find(actor);
  if (Has(Bug::serves_what_it_was_given) && known != works_.end()) {
    Work& work = known->second;
    if (work.held.is_active && work.rows_are_current && work.phase == Phase::kIdle && !MayAct(c)) {
      if (runtime_.Add(call, true)) Serve(c, actor, work);
      return Note(actor, work);
    }
  }
  if (!MayServe(c)) return runtime_.Refuse(call, "");
  if (runtime_.Add(call, known != works_.end() && known->second.held.is_active)) Wake(c, actor, works_[actor]);
}

void OnDemandHost::Take(Context& c, const ToolReply& reply) {
  for (const std::string& actor : runtime_.Take(reply)) Wake(c, actor, works_.at(actor));
}

void OnDemandHost::Take(Context& c, const MigrationOrder& order) {
  if (order.term < heard_term_ || c.standing.incarnation() == 0) return;
  works_.try_emplace(order.actor);
  ActorHost::Take(c, order);
}

void OnDemandHost::Wake(Context& c, const std::string& actor, Work& work) {
  if (work.phase != Phase::kIdle || queued_.contains(actor)) return;
  const bool needs_read = !work.held.is_active || !work.rows_are_current || inspected_.contains(actor);
  needs_read ? Look(c, actor, work) : Decide(c, actor, work);
  Note(actor, work);
}

void OnDemandHost::Look(Context& c, const std::string& actor, Work& work) {
  ActorHost::Look(c, actor, work);
  runtime_.BeginRead(actor, work.rows, c.out.reads.back().keys);
  inspected_.erase(actor);
}

void OnDemandHost::Decide(Context& c, const std::string& actor, Work& work) {
  if (!MayServe(c)) {
    Lapse(c, actor, work);
    return runtime_.RefuseAll(actor, "");
  }
  ExchangeShared(work.rows);
  const View view = ViewOf(c, actor, work);
  Learn(c, actor, work, view);
  if (!work.held.is_active) runtime_.Deactivate(actor);
  if (!view.knows_holder) {
    work.last_holder = view.lease.holder;
    return Look(c, actor, work);
  }
  if (StopOrStart(c, actor, work, view)) return;
  Place(c, actor, work, view);
  // The primary may not have found the migration yet. A source that lives needs no help to stop.
  const bool is_up_to_source =
      view.journal.phase == MigrationPhase::kPreparing && !view.orphaned && !IsSuperseded(view.journal, view.lease);
  if (IsOpen(view.journal) && !is_up_to_source) out_.moves.push_back({actor, ""});
}

void OnDemandHost::Place(Context& c, const std::string& actor, Work& work, const View& view) {
  // The holder's load may be newer than the lease. If it is zero, the lease has moved, and a grant would make it
  // negative.
  if (!view.lease.holder.empty() && DecodeCount(work.rows.at(LoadKey(view.lease.holder))) == 0) {
    work.rows_are_current = false;
    return Rest(c, work, options_.retry_ms);
  }
  const bool is_new = work.rows.at(LeaseKey(actor)).version == 0;
  if (is_new && runtime_.AnswerWithoutOwner(actor, work.rows)) return Look(c, actor, work);
  const bool is_leaving = DecodeMember(work.rows.at(MemberKey(options_.node))).state == MemberState::kLeaving;
  if (!is_leaving) tools_until_ms_ = kNeverMs;
  if (view.is_misplaced || (view.holds && is_leaving && !DelaysRelease(c, actor, work))) {
    if (TakesTurn(actor)) ReleaseActive(c, actor, work, view);
    return;
  }
  if (work.held.is_active) return Serve(c, actor, work);
  if (view.holds) {
    if (IsInMove(view.journal, view.lease)) return runtime_.RefuseAll(actor, "");
    return Activate(c, actor, work, view);
  }
  if (!view.orphaned && !view.silence) {
    return runtime_.RefuseAll(actor, DecodeProcess(work.rows.at(ProcessKey(view.lease.holder))).address);
  }
  if (!view.has_room) return runtime_.RefuseAll(actor, "");
  if (!runtime_.HasWork(actor) || !TakesTurn(actor)) return;
  Claim(c, actor, work, view);
  store::Transaction& claim = c.out.transactions.back();
  // A takeover writes the holder's process row back as it was read, and the read may be older than a restart.
  if (!view.orphaned) Compare(claim, work, ProcessKey(view.lease.holder));
  IndexGrant(claim);
  BeganCounting(c, actor, work);
}

void OnDemandHost::Serve(Context& c, const std::string& actor, Work& work) {
  Turn turn = runtime_.Run(c.now, actor, work.rows, Operation(operations_ + 1));
  if (turn.needs_rows) return Look(c, actor, work);
  if (turn.writes.empty()) return;
  WriteState(c, actor, work);
  std::vector<store::Write>& writes = c.out.transactions.back().writes;
  std::move(turn.writes.begin(), turn.writes.end(), std::back_inserter(writes));
  writes_[actor] = writes;
}

bool OnDemandHost::DelaysRelease(const Context& c, const std::string& actor, const Work& work) {
  tools_until_ms_ = std::min(tools_until_ms_, c.now.reading_ms + tool_timeout_ms_);
  return work.held.is_active && runtime_.NeedsThisActivation(actor, work.rows, c.now.reading_ms < tools_until_ms_);
}

// The activation ends with the release, and a commit of it that is still in flight conflicts with the release.
void OnDemandHost::ReleaseActive(Context& c, const std::string& actor, Work& work, const View& view) {
  Release(c, actor, work, view);
  store::Transaction& transaction = c.out.transactions.back();
  Compare(transaction, work, StateKey(actor));
  Compare(transaction, work, ActivationKey(actor));
  transaction.writes.push_back({ActivationKey(actor), std::nullopt});
  BeganCounting(c, actor, work);
}

bool OnDemandHost::TakesTurn(const std::string& actor) {
  if (WorkOf(counting_, Phase::kCommitting) == nullptr) return true;
  if (queued_.insert(actor).second) queue_.push_back(actor);
  return false;
}

void OnDemandHost::BeganCounting(Context& c, const std::string& actor, const Work& work) {
  counting_ = work.number;
  writes_[actor] = c.out.transactions.back().writes;
}

// A transaction compares these rows if it writes them, so they need not be from the same read as the actor's rows.
void OnDemandHost::ExchangeShared(store::Rows& rows) {
  for (const store::Key& prefix : {LoadKey(""), ProcessKey("")}) {
    for (auto row = rows.lower_bound(prefix); row != rows.end() && row->first.starts_with(prefix); ++row) {
      store::Row& newest = shared_[row->first];
      if (row->second.version > newest.version) newest = row->second;
      if (row->second.version < newest.version) row->second = newest;
    }
  }
}

void OnDemandHost::Accepted(Context& c, const std::string& actor, Work& work, const store::TransactionReply& reply) {
  Rest(c, work, options_.poll_ms);
  const MigrationAction action = work.request.action;
  const bool is_write = action == MigrationAction::kWriteState;
  if (is_write || action == MigrationAction::kClaimActor || action == MigrationAction::kReleaseActor) {
    for (store::Write& write : writes_.at(actor)) {
      if (Has(Bug::outdated_state) && write.key == DataKey(actor)) continue;
      work.rows[write.key] = {reply.versions.at(write.key), std::move(write.value), reply.operation};
    }
    ExchangeShared(work.rows);
  }
  // After a commit of the state, the rows that it compared are known to be as they were read.
  if (!is_write || work.is_ordered || inspected_.contains(actor)) return Look(c, actor, work);
  work.rows_are_current = true;
  Decide(c, actor, work);
}

}  // namespace kelpie::machines
