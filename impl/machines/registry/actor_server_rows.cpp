// What an actor's rows say, and the transactions of a process: what each compares is what it depends on.
#include <utility>

#include "impl/env/check.h"
#include "impl/machines/registry/actor_server.h"

namespace kelpie::machines {

void ActorServer::Look(Context& c, const std::string& actor, Work& work) {
  work.phase = Phase::kLooking;
  work.must_look = true;
  work.number = ++operations_;
  work.due_ms = c.now.reading_ms + options_.reply_timeout_ms;
  store::ReadRequest read{Operation(work.number),
                          {PlacementKey(actor), HandledKey(actor), CrashesKey(actor), LoadKey(options_.node)}};
  if (!work.last_holder.empty() && work.last_holder != options_.node) {
    read.keys.push_back(SeatKey(work.last_holder));
    read.keys.push_back(LoadKey(work.last_holder));
  }
  c.out.reads.push_back(std::move(read));
}

void ActorServer::Take(Context& c, const store::ReadReply& reply) {
  const std::string* found = book_.ActorOf(reply.operation.number);
  if (found == nullptr || reply.outcome != store::Outcome::kOk) return;
  const std::string actor = *found;
  Work& work = works_.at(actor);
  if (!MayServe(c)) return;
  if (work.phase == Phase::kLoading) {
    Loaded(c, actor, work, reply.rows);
  } else if (work.phase == Phase::kLooking) {
    work.phase = Phase::kIdle;
    work.rows = reply.rows;
    work.must_look = false;
    work.is_fresh = true;
    Decide(c, actor, work);
  }
  Note(c, actor, work);
}

// The rows of one actor, read at one point, and nothing under way.
void ActorServer::Decide(Context& c, const std::string& actor, Work& work) {
  const PlacementRow row = DecodePlacement(work.rows.at(PlacementKey(actor)));
  const bool is_mine = IsMine(c, row);
  if (work.stage != ActorStage::kInactive) {
    if (!is_mine || work.rows.at(PlacementKey(actor)).version != work.generation) return End(c, actor, work);
    return Settle(c, actor, work);
  }
  if (is_mine && work.is_unsettled && work.action == RegistryAction::kGiveBack) {
    return GiveBack(c, actor, work, RegistryAction::kGiveBack);
  }
  work.is_unsettled = false;  // a claim compares the row: it is in it, or can be repeated
  const bool is_quarantined = DecodeCount(work.rows.at(CrashesKey(actor))) >= options_.crash_limit;
  if (std::exchange(work.is_pardoned, false) && is_quarantined) return Pardon(c, actor, work);
  const bool is_wanted =
      std::exchange(work.is_wanted, false) && !is_draining_ && (!is_quarantined || Has(Bug::no_quarantine));
  if (is_mine) {
    work.token = row.token;
    work.generation = work.rows.at(PlacementKey(actor)).version;
    return is_wanted ? Activate(c, actor, work) : GiveBack(c, actor, work, RegistryAction::kGiveBack);
  }
  if (is_wanted) Claim(c, actor, work, row);
}

bool ActorServer::HasLanded(const Work& work, const store::OperationId& writer) const {
  return writer.client == options_.node && writer.incarnation == options_.process &&
         work.attempts.contains(writer.number);
}

// What became of the last transaction. One that may still land is repeated before anything else is done, for the
// repetition compares what it compares.
void ActorServer::Settle(Context& c, const std::string& actor, Work& work) {
  if (work.action == RegistryAction::kCommit) {
    if (HasLanded(work, work.rows.at(HandledKey(actor)).writer)) {
      work.is_unsettled = false;
      work.committed = DecodeHandled(work.rows.at(HandledKey(actor))).count;
      Say(c, RegistryFactKind::kSettled, actor, work);
      AnswerCommitted(c, work);
    } else if (work.is_unsettled) {
      return Commit(c, actor, work);
    }
  } else if (work.failure && HasLanded(work, DecodeFailure(work.rows.at(CrashesKey(actor))))) {
    End(c, actor, work);
    work.must_look = true;
  }
  Advance(c, actor, work);
}

void ActorServer::Activate(Context& c, const std::string& actor, Work& work) {
  work.stage = ActorStage::kActivating;
  work.is_placed = true;
  work.idle_since_ms = c.now.reading_ms;
  Say(c, RegistryFactKind::kActivating, actor, work);
  c.out.facts.back().entry = {options_.node, work.generation, options_.address};
  work.phase = Phase::kLoading;
  work.number = ++operations_;
  work.due_ms = c.now.reading_ms + options_.reply_timeout_ms;
  c.out.reads.push_back({Operation(work.number), {HandledKey(actor), CrashesKey(actor)}});
}

void ActorServer::Loaded(Context& c, const std::string& actor, Work& work, const store::Rows& rows) {
  work.phase = Phase::kIdle;
  for (const auto& [key, row] : rows) work.rows[key] = row;
  const bool has_state = work.handled.count > 0;
  if (!has_state || !Has(Bug::state_of_before)) work.handled = DecodeHandled(rows.at(HandledKey(actor)));
  work.committed = work.handled.count;
  work.stage = ActorStage::kActive;
  work.idle_since_ms = c.now.reading_ms;
  Say(c, RegistryFactKind::kActivated, actor, work);
  c.out.facts.back().handled = work.handled;
  Advance(c, actor, work);
}

void ActorServer::Take(Context& c, const store::TransactionReply& reply) {
  const std::string* found = book_.ActorOf(reply.operation.number);
  if (found == nullptr) return;
  const std::string actor = *found;
  Work& work = works_.at(actor);
  if (work.phase != Phase::kCommitting) return;
  // An error settles neither this attempt nor an earlier one, so it is handled like silence, by the timeout.
  if (IsStoreError(reply)) return;
  c.out.facts.push_back({.kind = RegistryFactKind::kReturn, .operation = reply.operation, .outcome = reply.outcome});
  IMPL_CHECK(reply.refusal != store::Refusal::kTooLarge, "the store never takes the state of " + actor);
  work.phase = Phase::kIdle;
  work.is_unsettled = false;
  if (reply.outcome == store::Outcome::kOk) {
    Accepted(c, actor, work, reply);
  } else {
    work.must_look = true;
  }
  Note(c, actor, work);
}

void ActorServer::Accepted(Context& c, const std::string& actor, Work& work, const store::TransactionReply& reply) {
  const auto written = [&](const store::Key& key) { work.rows.at(key).version = reply.versions.at(key); };
  switch (work.action) {
    case RegistryAction::kClaim:
      written(PlacementKey(actor));
      ++work.token;
      work.generation = reply.versions.at(PlacementKey(actor));
      // Where the session has lapsed or the node drains meanwhile, the rows say what to do with the lease.
      if (MayServe(c) && !is_draining_) return Activate(c, actor, work);
      work.must_look = true;
      break;
    case RegistryAction::kCommit:
      written(HandledKey(actor));
      if (reply.versions.contains(CrashesKey(actor))) {
        work.rows.at(CrashesKey(actor)) = {reply.versions.at(CrashesKey(actor)), EncodeCrashes(0, {}), reply.operation};
      }
      work.committed = work.handled.count;
      Say(c, RegistryFactKind::kSettled, actor, work);
      AnswerCommitted(c, work);
      break;
    case RegistryAction::kFailInvoke:
    case RegistryAction::kFailActivation:
      End(c, actor, work);
      work.must_look = true;  // the lease is still there
      break;
    case RegistryAction::kDeactivate: work.stage = ActorStage::kInactive; break;
    default: break;
  }
  Advance(c, actor, work);
}

store::Transaction ActorServer::Begin(Context& c, Work& work, const RegistryRequest& request) {
  work.phase = Phase::kCommitting;
  work.is_fresh = false;
  work.number = ++operations_;
  if (!work.is_unsettled || work.action != request.action) work.attempts.clear();
  work.attempts.insert(work.number);
  work.action = request.action;
  work.due_ms = c.now.reading_ms + options_.reply_timeout_ms;
  store::Transaction transaction;
  transaction.operation = Operation(work.number);
  transaction.label = ToString(request.action);
  transaction.compares = {{SeatKey(options_.node), c.seat.version}};
  c.out.facts.push_back({.kind = RegistryFactKind::kRequest, .operation = transaction.operation, .request = request});
  return transaction;
}

void ActorServer::Compare(store::Transaction& transaction, const Work& work, const store::Key& key) {
  transaction.compares.push_back({key, work.rows.at(key).version});
}

// Free is what nobody has, what this node had before, and what an evicted node has.
void ActorServer::Claim(Context& c, const std::string& actor, Work& work, const PlacementRow& row) {
  const std::string& holder = row.node;
  const bool is_others = !holder.empty() && holder != options_.node;
  const auto seat = work.rows.find(SeatKey(holder));
  if (is_others && seat == work.rows.end()) {
    work.last_holder = holder;
    work.is_wanted = true;
    return Look(c, actor, work);
  }
  if (is_others && !DecodeSeat(seat->second).is_evicted) return;
  const std::uint64_t load = DecodeCount(work.rows.at(LoadKey(options_.node)));
  const bool is_new = holder != options_.node;
  if (is_new && load >= options_.capacity) return;
  store::Transaction transaction =
      Begin(c, work, {.action = RegistryAction::kClaim, .actor = actor, .look = work.number});
  work.token = row.token;
  if (!Has(Bug::placement_by_opinion)) Compare(transaction, work, PlacementKey(actor));
  transaction.writes = {
      {PlacementKey(actor), Encode(PlacementRow{options_.node, c.seat.incarnation, c.seat.version, row.token + 1})}};
  if (is_new) {
    if (!Has(Bug::claim_without_count)) Compare(transaction, work, LoadKey(options_.node));
    transaction.writes.push_back({LoadKey(options_.node), EncodeCount(load + 1)});
  }
  if (is_others) {
    Compare(transaction, work, SeatKey(holder));
    Compare(transaction, work, LoadKey(holder));
    const std::uint64_t others_load = DecodeCount(work.rows.at(LoadKey(holder)));
    transaction.writes.push_back({LoadKey(holder), EncodeCount(others_load - 1)});
  }
  c.out.transactions.push_back(std::move(transaction));
}

void ActorServer::Commit(Context& c, const std::string& actor, Work& work) {
  store::Transaction transaction = Begin(c, work, {.action = RegistryAction::kCommit, .actor = actor});
  Compare(transaction, work, PlacementKey(actor));
  Compare(transaction, work, HandledKey(actor));
  work.handled.token = work.token;
  transaction.writes = {{HandledKey(actor), Encode(work.handled)}};
  if (DecodeCount(work.rows.at(CrashesKey(actor))) > 0) {
    transaction.writes.push_back({CrashesKey(actor), EncodeCrashes(0, {})});
  }
  c.out.transactions.push_back(std::move(transaction));
}

// Counted in the store, where the next owner sees it. Who loses the actor loses the seat, which is compared.
void ActorServer::TellFailure(Context& c, const std::string& actor, Work& work) {
  Drop(c, actor, work);
  store::Transaction transaction =
      Begin(c, work, {.action = *work.failure, .actor = actor, .message = work.failed_message});
  Compare(transaction, work, CrashesKey(actor));
  const std::uint64_t crashes = DecodeCount(work.rows.at(CrashesKey(actor)));
  transaction.writes = {{CrashesKey(actor), EncodeCrashes(crashes + 1, transaction.operation)}};
  c.out.transactions.push_back(std::move(transaction));
}

// The placement changes with the own load, or with the own seat.
void ActorServer::GiveBack(Context& c, const std::string& actor, Work& work, RegistryAction action) {
  IMPL_CHECK(work.is_fresh, "gives an actor back by rows of before the last transaction");
  store::Transaction transaction = Begin(c, work, {.action = action, .actor = actor});
  Compare(transaction, work, LoadKey(options_.node));
  const std::uint64_t load = DecodeCount(work.rows.at(LoadKey(options_.node)));
  transaction.writes = {{PlacementKey(actor), Encode(PlacementRow{"", 0, 0, work.token})},
                        {LoadKey(options_.node), EncodeCount(load - 1)}};
  c.out.transactions.push_back(std::move(transaction));
}

void ActorServer::Pardon(Context& c, const std::string& actor, Work& work) {
  store::Transaction transaction = Begin(c, work, {.action = RegistryAction::kPardon, .actor = actor});
  Compare(transaction, work, CrashesKey(actor));
  transaction.writes = {{CrashesKey(actor), EncodeCrashes(0, DecodeFailure(work.rows.at(CrashesKey(actor))))}};
  c.out.transactions.push_back(std::move(transaction));
}

}  // namespace kelpie::machines
