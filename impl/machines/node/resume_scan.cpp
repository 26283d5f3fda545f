#include "impl/machines/node/resume_scan.h"

#include <utility>

#include "impl/machines/migration/migration_rows.h"
#include "impl/machines/node/node_rows.h"
#include "impl/machines/registry/registry_rows.h"

namespace kelpie::machines {

void ResumeScan::SetOffice(std::uint64_t term, const MemberView& view) {
  if (Has(Bug::waits_for_call)) return;
  if (std::exchange(term_, term) != term) {
    processes_.clear();
    nodes_.clear();
    next_grant_ = 0;
    keys_.clear();
    actors_.clear();
    for (const std::string& actor : options_.founding_actors) Check(actor);  // the first stores have no grants
  }
  if (view.number == view_.number) return;
  // In views that this node has not seen, any node may have left and come back.
  std::erase_if(processes_, [&](const auto& entry) {
    return view.number != view_.number + 1 ||
           (view_.members.contains(entry.first) && !view.members.contains(entry.first));
  });
  view_ = view;
}

// Each takeover also writes the row of the silent node, which is then evicted or writes the row itself.
void ResumeScan::TakeProcesses(const store::Rows& rows) {
  if (term_ == 0) return;
  const store::Key prefix = ProcessKey("");
  for (auto row = rows.lower_bound(prefix); row != rows.end() && row->first.starts_with(prefix); ++row) {
    const std::string node = row->first.substr(prefix.size());
    const auto [known, is_new] = processes_.try_emplace(node, row->second.version);
    if (!is_new && (row->second.version <= known->second || row->second.writer.client != node)) continue;
    known->second = row->second.version;
    nodes_.insert(node);
  }
}

void ResumeScan::Check(const std::string& actor) {
  if (term_ != 0) actors_.insert(actor);
}

void ResumeScan::Ping(const env::Moment& now, const std::string& actor) {
  if (term_ == 0 || !pings_.emplace(actor, false).second) return;
  router_.Start(now, {.actor = actor, .message = actors::Bytes(actors::kPing)},
                [this, actor](const CallResult& result) {
                  if (pings_.extract(actor).mapped() || result.outcome != CallOutcome::kCommitted) Check(actor);
                });
}

bool ResumeScan::HasReads() const {
  return (!keys_.empty() || !actors_.empty() || next_grant_ != 0 || !nodes_.empty()) && pings_.size() < kPingsMax;
}

bool ResumeScan::HasTools(const std::string& actor) const {
  const actors::ActorType* type = options_.types->TypeOf(actor);
  return type != nullptr && !type->tools().empty();
}

void ResumeScan::Pursue(const env::Moment& now) {
  if (!HasReads() || now.reading_ms < due_ms_) return;
  if (keys_.empty()) PlanRead();
  due_ms_ = now.reading_ms + timing_.reply_timeout_ms;
  out_.reads.push_back({{options_.node + ".resume", options_.process, ++reads_}, keys_});
}

void ResumeScan::PlanRead() {
  first_read_ = reads_ + 1;
  for (std::size_t states = 0; !actors_.empty() && keys_.size() < kRowsPerRead && states < kStatesPerRead;) {
    const std::string actor = std::move(actors_.extract(actors_.begin()).value());
    keys_.push_back(JournalKey(actor));
    if (!HasTools(actor)) continue;
    keys_.push_back(DataKey(actor));
    ++states;
  }
  if (!keys_.empty()) return;
  while (next_grant_ != 0 && keys_.size() < kRowsPerRead) keys_.push_back(GrantKey(node_, next_grant_--));
  if (!keys_.empty()) return;
  node_ = std::move(nodes_.extract(nodes_.begin()).value());
  keys_.push_back(LoadKey(node_));
}

void ResumeScan::Take(const env::Moment& now, const store::ReadReply& reply) {
  if (keys_.empty() || reply.operation.number < first_read_ || reply.outcome != store::Outcome::kOk) return;
  due_ms_ = now.reading_ms + 1;
  for (const store::Key& key : std::exchange(keys_, {})) {
    const store::Row& row = reply.rows.at(key);
    const std::string name = key.substr(key.find('/') + 1);
    if (key == LoadKey(name)) {
      next_grant_ = store::CounterOf(row.version);
    } else if (key == JournalKey(name)) {
      if (IsOpen(DecodeJournal(row))) out_.moves.push_back({name, ""});
    } else if (key != DataKey(name)) {
      actors_.merge(DecodeRoster(row));
    } else if (row.value && ParseData(*row.value).value_or(DataRow{}).open) {
      // The answer to an earlier ping may be from the activation that has ended.
      if (const auto ping = pings_.find(name); ping != pings_.end()) ping->second = true;
      Ping(now, name);
    }
  }
}

}  // namespace kelpie::machines
