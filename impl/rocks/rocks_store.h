// The embedded form: one RocksDB in one process, one committer.
//
//   OpenedStore opened = RocksStore::Open({.path = "data/store", .cluster = "c1"});
//   if (!opened.store) return Fail(opened.error);
//   TransactionReply reply = opened.store->Commit(transaction);   // from any thread
//
// ORDER. A thread of the store takes all transactions that wait, compares each with the rows as those before it leave
// them, writes what passed in one batch, syncs it, and only then answers; refusals too, because what they
// conflict with may be in the same batch. So one sync serves all that wait, and nothing is answered that a crash could
// take back. RocksDB shows a batch after its log was synced (no pipelined or unordered writes), so readers do not see
// it earlier. FAILURES. When a batch cannot be written or synced, its outcome is unknown: it may be there after a
// reopen. From then on the store is closed to everybody: commits are refused as unavailable, reads fail. It is not
// tried again: after a failed sync the kernel may report success without keeping anything. Open it anew. Verified by
// KelpieFDBTransaction (docs/adr/0010-transactions-of-the-store.md).
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "impl/rocks/known_versions.h"
#include "impl/rocks/log_mark.h"
#include "impl/rocks/row_bytes.h"
#include "impl/store/store.h"

namespace rocksdb {
class DB;
class Env;
class FileSystem;
}  // namespace rocksdb

namespace kelpie::store {

struct RocksOptions {
  std::string path;                // a folder; made when it is not there, its parent must be
  std::string cluster = "kelpie";  // a store keeps its cluster's name and is opened under no other
  bool sync = true;                // without, what a power failure takes was said to be committed; see epoch
  Limits limits = {};
  // What is read as a whole. Opening raises the version of each witness, so that other openings may declare other
  // ranges: what was read before an opening conflicts after it.
  std::vector<Key> ranges = {};
  // 0: goes on in the epoch that the store has. A backup is opened as a new one only, above every epoch that the
  // cluster has had: the backup cannot know those that came after it. Then no token and no version of a time that the
  // store has forgotten fits anything (docs/adr/0014-epochs-of-the-store.md).
  std::uint64_t epoch = 0;
  // By the committer's thread (by Open's for what is told again). It returns when the record is as safe as it wants
  // it, and calls no Commit: its own thread would have to answer that.
  std::function<void(const CommitRecord&)> on_commit = {};
  std::uint64_t commits_seen = 0;             // with on_commit: the place of the last one that it was told
  std::size_t batch_transactions_max = 4096;  // of one sync
  // Rows whose versions the committer remembers, of about 90 bytes each with a short key (known_versions.h).
  std::size_t known_rows_max = std::size_t{1} << 21U;
  std::shared_ptr<rocksdb::FileSystem> files = {};  // none: the system's; tests put one that loses what is not synced
  std::size_t memtable_bytes = std::size_t{32} << 20U;  // larger ones are slower to look into
};

class RocksStore;
struct Opening;

struct OpenedStore {
  std::unique_ptr<RocksStore> store;  // none: see error
  std::string error;                  // one line: what was found, and what to do
  std::uint64_t torn_bytes = 0;       // of a write at the end of the log that was never acknowledged, and is discarded
};

struct RocksCounts {
  std::uint64_t batches = 0;       // written and synced
  std::uint64_t transactions = 0;  // decided, refused ones too
  std::uint64_t lookups = 0;       // of rows whose versions the committer did not know
  // Files that the store is putting in order or has to, besides all this: claims cost more until there are none.
  std::uint64_t jobs = 0;
};

class RocksStore final : public Store {
 public:
  // Cost: RocksDB's recovery. Errors: a folder that cannot be opened or is in use, damaged or missing files, a store of
  // another cluster or of a newer format.
  [[nodiscard]] static OpenedStore Open(const RocksOptions& options);
  ~RocksStore() override;  // transactions that wait are decided first
  RocksStore(const RocksStore&) = delete;
  RocksStore& operator=(const RocksStore&) = delete;

  // All three from any thread. Commit waits for its sync.
  TransactionReply Commit(const Transaction& transaction) override;
  ReadReply Read(const ReadRequest& request) override;
  RangeReply ReadRange(const RangeRequest& request) override;

  // Like a Commit of each, in this order, but they share their syncs.
  [[nodiscard]] std::vector<TransactionReply> CommitAll(const std::vector<Transaction>& transactions);

  // What was told up to this place is not told again. Without it the records of commits are kept for ever. Empty, or
  // why not.
  [[nodiscard]] std::string ForgetCommits(std::uint64_t up_to);

  // A copy of this moment in a folder that is not there yet, on the same file system. From any thread; commits go on.
  // To restore it, open it, or a copy of it, with a new RocksOptions::epoch. Cost: files are linked, not copied. Empty,
  // or why not.
  [[nodiscard]] std::string Backup(const std::string& folder) const;
  [[nodiscard]] std::uint64_t epoch() const { return epoch_; }

  [[nodiscard]] RocksCounts counts() const;
  // The place of the last commit. After an open: of the last one that survived.
  [[nodiscard]] std::uint64_t commit_version() const;
  // Why the store takes nothing any more; empty while it does.
  [[nodiscard]] std::string failure() const;

 private:
  // Shared, because who is told may be gone before the call that tells it returns. Each waits for itself: woken
  // together, the callers of a batch and those behind them would all want one mutex.
  struct Waiting {
    const Transaction* transaction = nullptr;
    TransactionReply reply;
    std::atomic<int> is_done = 0;  // an int is what the system can wait for
  };
  using Taken = std::vector<std::shared_ptr<Waiting>>;
  class Batch;
  RocksStore(const RocksOptions& options, std::unique_ptr<rocksdb::Env> env, std::unique_ptr<rocksdb::DB> db,
             const Opening& opening, const LogMark& mark);
  void CommitBatches();
  void Decide(const Taken& taken);

  const RocksOptions options_;
  const Ranges ranges_;
  const std::unique_ptr<rocksdb::Env> env_;  // outlives db_
  const std::unique_ptr<rocksdb::DB> db_;
  const std::uint64_t epoch_;

  std::mutex log_mutex_;  // held from a write to its sync and mark, so that only the last batch of the log can be torn
  mutable std::mutex mutex_;
  std::condition_variable work_;  // somebody waits, or the end
  std::deque<std::shared_ptr<Waiting>> waiting_;
  std::string failure_;
  RocksCounts counts_;
  std::uint64_t commit_version_ = 0;
  bool is_ending_ = false;
  KnownVersions versions_;  // the committer's
  LogMark mark_;            // the committer's
  std::thread committer_;   // last: it uses all of the above
};

}  // namespace kelpie::store
