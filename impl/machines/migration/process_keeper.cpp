#include "impl/machines/migration/process_keeper.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/migration/migration_rows.h"

namespace kelpie::machines {

ProcessKeeper::ProcessKeeper(MigrationOptions options) : options_(std::move(options)) {}

store::Compare ProcessKeeper::Identity() const { return {ProcessKey(options_.node), process_version_}; }
store::Compare ProcessKeeper::Office() const { return {kElectionKey, primary_version_}; }

MigrationOutputs ProcessKeeper::Step(const env::Moment& now, const ProcessKeeperInput& input) {
  Context c{now, {}};
  std::visit([&](const auto& one) { Take(c, one); }, input);
  c.out.wake_at_ms = std::numeric_limits<std::int64_t>::max();
  for (const Exchange* exchange : {&opening_, &election_}) {
    if (exchange->phase != Phase::kIdle) c.out.wake_at_ms = std::min(c.out.wake_at_ms, exchange->due_ms);
  }
  c.out.wake_at_ms = std::max(c.out.wake_at_ms, now.reading_ms + 1);
  return std::move(c.out);
}

void ProcessKeeper::Take(Context& c, const OpenInput&) { Read(c, opening_, ProcessKey(options_.node)); }
void ProcessKeeper::Take(Context& c, const CampaignInput&) { Read(c, election_, kElectionKey); }

void ProcessKeeper::Take(Context& c, const LookInput&) {
  const auto is_late = [&](const Exchange& exchange) {
    if (exchange.phase == Phase::kIdle || c.now.reading_ms < exchange.due_ms) return false;
    if (exchange.phase == Phase::kCommitting) {
      c.out.facts.push_back({.kind = MigrationFactKind::kReturn, .operation = Operation(exchange.number)});
    }
    return true;
  };
  if (is_late(opening_)) Take(c, OpenInput{});
  if (is_late(election_)) Take(c, CampaignInput{});
}

void ProcessKeeper::Read(Context& c, Exchange& exchange, const store::Key& key) {
  exchange.phase = Phase::kReading;
  exchange.number = ++operations_;
  exchange.due_ms = c.now.reading_ms + options_.reply_timeout_ms;
  c.out.reads.push_back({Operation(exchange.number), {key}});
}

void ProcessKeeper::Take(Context& c, const store::ReadReply& reply) {
  if (reply.outcome != store::Outcome::kOk) return;
  const auto answers = [&](const Exchange& exchange) {
    return exchange.phase == Phase::kReading && exchange.number == reply.operation.number;
  };
  if (answers(opening_)) return Open(c, reply.rows.at(ProcessKey(options_.node)));
  if (answers(election_)) Elect(c, reply.rows.at(kElectionKey));
}

// This process takes the place of the one before it.
void ProcessKeeper::Open(Context& c, const store::Row& row) {
  const ProcessRow process = DecodeProcess(row);
  if (process.address == options_.address) {  // this attempt or an earlier one has landed
    opening_.phase = Phase::kIdle;
    incarnation_ = process.incarnation;
    process_version_ = row.version;
    return;
  }
  if (has_landed_) {  // a later process has taken the place since: this one never opens
    opening_.phase = Phase::kIdle;
    return;
  }
  Commit(c, opening_, MigrationAction::kNodeRestart, ProcessKey(options_.node), row.version,
         Encode(ProcessRow{process.incarnation + 1, options_.address}));
}

void ProcessKeeper::Elect(Context& c, const store::Row& row) {
  const bool is_mine = row.writer.client == options_.node && row.writer.incarnation == options_.process;
  if (is_mine) {
    election_.phase = Phase::kIdle;
    term_ = DecodeElection(row).term;
    primary_version_ = row.version;
    return;
  }
  // Here the first term is not won by anybody.
  const std::uint64_t term = row.value ? DecodeElection(row).term : 1;
  Commit(c, election_, MigrationAction::kElectPrimary, kElectionKey, row.version,
         Encode(ElectionRow{options_.node, incarnation_, term + 1}));
}

void ProcessKeeper::Commit(Context& c, Exchange& exchange, MigrationAction action, const store::Key& key,
                           std::uint64_t version, std::string value) {
  exchange.phase = Phase::kCommitting;
  exchange.number = ++operations_;
  exchange.due_ms = c.now.reading_ms + options_.reply_timeout_ms;
  const store::OperationId operation = Operation(exchange.number);
  c.out.facts.push_back({.kind = MigrationFactKind::kRequest, .operation = operation, .request = {.action = action}});
  c.out.transactions.push_back({operation, ToString(action), {{key, version}}, {{key, std::move(value)}}});
}

void ProcessKeeper::Take(Context& c, const store::TransactionReply& reply) {
  for (Exchange* exchange : {&opening_, &election_}) {
    if (exchange->phase != Phase::kCommitting || exchange->number != reply.operation.number) continue;
    c.out.facts.push_back({.kind = MigrationFactKind::kReturn, .operation = reply.operation, .outcome = reply.outcome});
    if (exchange == &opening_) has_landed_ = reply.outcome == store::Outcome::kOk;
    const bool is_lost = exchange == &election_ && reply.outcome != store::Outcome::kOk;
    if (is_lost) {
      exchange->phase = Phase::kIdle;  // another one was elected
    } else {
      Read(c, *exchange, exchange == &opening_ ? ProcessKey(options_.node) : store::Key(kElectionKey));
    }
    return;
  }
}

}  // namespace kelpie::machines
