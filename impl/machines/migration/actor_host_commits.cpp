// The transactions of a process: what each compares is what it depends on, and what changes with a row that is
// compared already is not compared, too.
#include <utility>

#include "impl/env/check.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/migration/actor_host.h"

namespace kelpie::machines {

store::Transaction ActorHost::Begin(Context& c, Exchange& exchange, const MigrationRequest& request) {
  IMPL_CHECK(exchange.phase != Phase::kCommitting, "two transactions about an actor at once");
  exchange.phase = Phase::kCommitting;
  exchange.number = ++operations_;
  exchange.due_ms = c.now.reading_ms + options_.reply_timeout_ms;
  exchange.request = request;
  store::Transaction transaction;
  transaction.operation = Operation(exchange.number);
  transaction.label = ToString(request.action);
  c.out.facts.push_back({.kind = MigrationFactKind::kRequest, .operation = transaction.operation, .request = request});
  return transaction;
}

void ActorHost::Compare(store::Transaction& transaction, const Work& work, const store::Key& key) {
  transaction.compares.push_back({key, work.rows.at(key).version});
}

void ActorHost::Claim(Context& c, const std::string& actor, Work& work, const View& view) {
  store::Transaction transaction = Begin(c, work, {.action = MigrationAction::kClaimActor, .actor = actor});
  // Whoever held it is no more, and does not come back under its incarnation.
  transaction.compares.push_back(c.standing.Identity());
  if (!Has(Bug::placement_by_opinion)) Compare(transaction, work, LeaseKey(actor));
  transaction.writes = {
      {LeaseKey(actor), Encode(LeaseRow{options_.node, c.standing.incarnation(), view.lease.token + 1})}};
  const std::string& holder = view.lease.holder;
  if (!view.orphaned && view.silence) {
    // Whatever its process still has on its way lands no more, about this actor or another one.
    if (!Has(Bug::blind_to_return)) transaction.compares.push_back(*view.silence);
    transaction.writes.push_back({ProcessKey(holder), work.rows.at(ProcessKey(holder)).value});
  }
  if (options_.capacity != 0) {
    Compare(transaction, work, MemberKey(options_.node));
    CountMove(transaction, work.rows, holder, options_.node);
  }
  c.out.transactions.push_back(std::move(transaction));
}

// It is for somebody else to have.
void ActorHost::Release(Context& c, const std::string& actor, Work& work, const View& view) {
  store::Transaction transaction = Begin(c, work, {.action = MigrationAction::kReleaseActor, .actor = actor});
  transaction.compares.push_back(c.standing.Identity());
  Compare(transaction, work, LeaseKey(actor));
  Compare(transaction, work, JournalKey(actor));
  // The journal says what it said, and is newer: a migration that began meanwhile compares it.
  transaction.writes = {{LeaseKey(actor), Encode(LeaseRow{"", 0, Has(Bug::token_reset) ? 0 : view.lease.token})},
                        {JournalKey(actor), work.rows.at(JournalKey(actor)).value}};
  CountMove(transaction, work.rows, options_.node, "");
  c.out.transactions.push_back(std::move(transaction));
}

void ActorHost::Activate(Context& c, const std::string& actor, Work& work, const View& view) {
  store::Transaction transaction = Begin(c, work, {.action = MigrationAction::kActivateActor, .actor = actor});
  // A migration that takes the actor away changes the activation first, and only an activation changes the state.
  transaction.compares.push_back(c.standing.Identity());
  Compare(transaction, work, LeaseKey(actor));
  Compare(transaction, work, ActivationKey(actor));
  transaction.writes = {{ActivationKey(actor), Encode(ActivationRow{options_.node, c.standing.Identity().version,
                                                                    view.lease.token, view.state.version})}};
  c.out.transactions.push_back(std::move(transaction));
}

void ActorHost::Write(Context& c, const std::string& actor, Work& work) {
  WriteState(c, actor, work);
  work.calls.front().attempts.insert(work.number);
}

void ActorHost::WriteState(Context& c, const std::string& actor, Work& work) {
  store::Transaction transaction =
      Begin(c, work, {.action = MigrationAction::kWriteState, .actor = actor, .token = work.held.token});
  if (!Has(Bug::write_of_the_dead)) transaction.compares.push_back(c.standing.Identity());
  if (!Has(Bug::commit_by_state)) {
    if (!Has(Bug::write_under_old_token)) Compare(transaction, work, LeaseKey(actor));
    Compare(transaction, work, ActivationKey(actor));
  }
  Compare(transaction, work, StateKey(actor));
  transaction.writes = {{StateKey(actor), Encode(ActorStateRow{work.held.version + 1, work.held.token})}};
  c.out.transactions.push_back(std::move(transaction));
}

// Stops, and names what was committed last. It is stopped from the commit on; until that is known, nothing is served.
void ActorHost::StopSource(Context& c, const std::string& actor, Work& work, const View& view) {
  store::Transaction transaction =
      Begin(c, work, {.action = MigrationAction::kDeactivateSource, .actor = actor, .id = view.journal.id});
  JournalRow journal = view.journal;
  journal.phase = MigrationPhase::kTransferring;
  journal.version = view.state.version;
  if (Has(Bug::snapshot_before_stop) && work.order.id == journal.id) journal.version = work.version_at_order;
  // As long as this process lives and the journal stands still, the lease is its own.
  transaction.compares.push_back(c.standing.Identity());
  Compare(transaction, work, JournalKey(actor));
  Compare(transaction, work, StateKey(actor));
  transaction.writes = {{JournalKey(actor), Encode(journal)}, {ActivationKey(actor), std::nullopt}};
  c.out.transactions.push_back(std::move(transaction));
}

void ActorHost::StartTarget(Context& c, const std::string& actor, Work& work, const View& view, std::uint64_t id) {
  store::Transaction transaction =
      Begin(c, work, {.action = MigrationAction::kActivateTarget, .actor = actor, .id = id});
  JournalRow journal = view.journal;
  journal.phase = MigrationPhase::kCompleted;
  std::uint64_t version = journal.version;
  if (work.order.id == id && Has(Bug::shipped_state)) version = work.order.shipped_version;
  transaction.compares.push_back(c.standing.Identity());
  Compare(transaction, work, JournalKey(actor));
  transaction.writes = {{JournalKey(actor), Encode(journal)},
                        {ActivationKey(actor), Encode(ActivationRow{options_.node, c.standing.Identity().version,
                                                                    view.lease.token, version})}};
  c.out.transactions.push_back(std::move(transaction));
}

}  // namespace kelpie::machines
