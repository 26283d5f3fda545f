#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "impl/cluster/store_cluster.h"
#include "tests/reference_system/parts/complaints/complaints.h"
#include "tests/reference_system/serial/judge.h"

namespace kelpie::impl_test {

using cluster::StoreCluster;
using machines::ClientFact;
using machines::ClientFactKind;

namespace {

// What clients of the store asked for and were told, as a history for tests/reference_system/serial.
class StoreLedger {
 public:
  explicit StoreLedger(std::string range) : range_(std::move(range)) {}

  void Hear(const ClientFact& fact) {
    Entry& entry = entries_[fact.transaction];
    serial::Transaction& transaction = entry.transaction;
    switch (fact.kind) {
      case ClientFactKind::kBegin: transaction.name = store::ToString(fact.transaction); break;
      case ClientFactKind::kRead: transaction.reads.push_back(See(entry, fact.key, fact.row)); break;
      case ClientFactKind::kReadRange:
        transaction.ranges.push_back({range_, {}});
        for (const auto& [key, row] : fact.range->rows) transaction.ranges.back().rows.push_back(See(entry, key, row));
        break;
      case ClientFactKind::kWrite: entry.writes.insert(fact.key); break;
      case ClientFactKind::kCommit: transaction.called = ++place_; break;
      case ClientFactKind::kLearnCommit:
      case ClientFactKind::kSettleAsCommitted: End(entry, serial::Outcome::kOk); break;
      case ClientFactKind::kLearnConflict:
      case ClientFactKind::kSettleAsAborted: End(entry, serial::Outcome::kFailed); break;
      default: break;
    }
  }

  // Transactions that were sent. A row that is written and was not read has its place from who saw it later: the
  // version tells whom it replaced. What nobody saw is left out.
  [[nodiscard]] serial::History history() const {
    const Versions versions = AllVersions();
    serial::History history;
    for (const auto& [id, entry] : entries_) {
      if (entry.transaction.called == 0) continue;
      serial::Transaction transaction = entry.transaction;
      for (const std::string& key : entry.writes) {
        if (!HasRead(transaction, key)) {
          const auto replaced = ReplacedBy(versions, transaction.name, key);
          if (!replaced) continue;
          transaction.reads.push_back({key, *replaced});
        }
        transaction.writes.push_back(key);
      }
      history.push_back(std::move(transaction));
    }
    return history;
  }

  // Whether transactions that were sent from `place' on have an outcome, most of them.
  [[nodiscard]] bool AreMostDecidedSince(std::uint64_t place) const {
    std::size_t sent = 0;
    std::size_t decided = 0;
    for (const auto& [id, entry] : entries_) {
      if (entry.transaction.called <= place) continue;
      ++sent;
      decided += entry.transaction.outcome != serial::Outcome::kUnknown ? 1 : 0;
    }
    return sent > 0 && decided * 10 >= sent * 6;
  }
  [[nodiscard]] std::uint64_t place() const { return place_; }

 private:
  struct Entry {
    serial::Transaction transaction;
    std::map<std::string, std::uint64_t> read;  // versions; of a row that its range did not have, none
    std::set<std::string> writes;
  };
  using Versions = std::map<std::string, std::map<std::uint64_t, std::string>>;  // of each row: who wrote them

  void End(Entry& entry, serial::Outcome outcome) {
    entry.transaction.outcome = outcome;
    entry.transaction.returned = ++place_;
  }

  serial::Seen See(Entry& entry, const std::string& key, const store::Row& row) {
    entry.read[key] = row.version;
    const std::string writer = row.version == 0 ? "" : store::ToString(row.writer);
    versions_[key][row.version] = writer;
    return {key, writer};
  }

  static bool HasRead(const serial::Transaction& transaction, const std::string& key) {
    const auto is_key = [&key](const serial::Seen& seen) { return seen.key == key; };
    const auto covers = [&key](const serial::SeenRange& range) { return key.starts_with(range.prefix); };
    return std::any_of(transaction.reads.begin(), transaction.reads.end(), is_key) ||
           std::any_of(transaction.ranges.begin(), transaction.ranges.end(), covers);
  }

  // Beside what was seen: whoever took effect has written the version after the one that it read.
  [[nodiscard]] Versions AllVersions() const {
    std::set<std::string> seen;
    for (const auto& [key, versions] : versions_) {
      for (const auto& [version, writer] : versions) seen.insert(writer);
    }
    Versions all = versions_;
    for (const auto& [id, entry] : entries_) {
      const serial::Transaction& transaction = entry.transaction;
      if (transaction.outcome != serial::Outcome::kOk && !seen.contains(transaction.name)) continue;
      for (const std::string& key : entry.writes) {
        if (!HasRead(transaction, key)) continue;
        const auto read = entry.read.find(key);
        all[key].emplace((read == entry.read.end() ? 0 : read->second) + 1, transaction.name);
      }
    }
    return all;
  }

  static std::optional<std::string> ReplacedBy(const Versions& all, const std::string& writer, const std::string& key) {
    const auto versions = all.find(key);
    if (versions == all.end()) return std::nullopt;
    std::string before;
    for (const auto& [version, who] : versions->second) {
      if (who == writer) return before;
      before = who;
    }
    return std::nullopt;
  }

  std::string range_;  // that clients read as a whole
  std::map<store::OperationId, Entry> entries_;
  Versions versions_;  // that somebody saw
  std::uint64_t place_ = 0;
};

}  // namespace

// One order of the transactions has to explain what all clients saw (tests/reference_system/serial). Empty: there is one, and after the
// last crash most transactions are decided.
std::string ComplaintAboutStore(std::uint64_t seed, machines::Bug bug) {
  node::VectorSink sink;
  const auto options = OptionsFor<cluster::StoreClusterOptions>(seed, bug);
  StoreCluster cluster(options, sink);
  StoreLedger ledger(NamesOf(options).range);
  cluster.OnTold([&ledger](const ClientFact& fact) { ledger.Hear(fact); });
  cluster.Run();
  cluster.Settle(200);
  const std::uint64_t healed = ledger.place();
  cluster.Settle(1000);
  const serial::Judgement judgement = serial::Judge(ledger.history());
  if (judgement.anomaly != serial::Anomaly::kNone) return judgement.text;
  return ledger.AreMostDecidedSince(healed) ? "" : "most transactions are not decided any more";
}

}  // namespace kelpie::impl_test
