#include "impl/machines/node/on_demand_primary.h"

#include "impl/machines/node/node_rows.h"

namespace kelpie::machines {

MigrationOutputs OnDemandPrimary::Step(const env::Moment& now, const Standing& standing, PrimaryInput input) {
  const std::uint64_t term = standing.TermAt(now.reading_ms);
  const bool is_in_office = term != 0 && (term == term_ || term != lost_term_);
  if (auto* move = std::get_if<MoveInput>(&input)) {
    if (is_in_office) {
      const Work& work = works_[move->actor];
      if (move->target.empty()) move->target = work.wish.value_or("");
    } else {
      input = LookInput{};
    }
  }
  if (const auto* reply = std::get_if<store::ReadReply>(&input)) NoteJournals(now, *reply);
  if (std::holds_alternative<LookInput>(input)) ForgetFinished(now.reading_ms, is_in_office);
  MigrationOutputs out = MigrationPrimary::Step(now, standing, input);
  for (store::Transaction& transaction : out.transactions) IndexGrant(transaction);
  for (const MigrationFact& fact : out.facts) {
    if (fact.kind != MigrationFactKind::kRequest || fact.request.action != MigrationAction::kStartMigration) continue;
    starting_[fact.request.actor] = now.reading_ms + kPollsAfterStart * options_.poll_ms;
  }
  return out;
}

void OnDemandPrimary::NoteJournals(const env::Moment& now, const store::ReadReply& reply) {
  const std::string* actor = book_.ActorOf(reply.operation.number);
  if (actor == nullptr || reply.outcome != store::Outcome::kOk) return;
  const JournalRow journal = DecodeJournal(reply.rows.at(JournalKey(*actor)));
  if (!IsOpen(journal)) {
    if (finished_.insert(*actor).second) scan_.Check(*actor);
    return;
  }
  finished_.erase(*actor);
  starting_.erase(*actor);
  // The target has not followed its order. If it is gone, only a claim ends the migration.
  const Work& work = works_.at(*actor);
  if (journal.phase == MigrationPhase::kCompleting && work.order_phase == journal.phase && work.orders > 1) {
    scan_.Ping(now, *actor);
  }
}

void OnDemandPrimary::ForgetFinished(std::int64_t reading_ms, bool is_in_office) {
  for (const std::string& actor : book_.Due(reading_ms)) {
    const Work& work = works_.at(actor);
    const auto start = starting_.find(actor);
    const bool may_start = start != starting_.end() && reading_ms < start->second;
    const bool is_finished = work.phase == Phase::kIdle && !work.wish && !may_start && finished_.contains(actor);
    if (!is_finished && (is_in_office || work.phase == Phase::kCommitting)) continue;
    starting_.erase(actor);
    book_.Forget(actor);
    finished_.erase(actor);
    works_.erase(actor);
  }
}

}  // namespace kelpie::machines
