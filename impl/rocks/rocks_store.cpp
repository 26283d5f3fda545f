#include "impl/rocks/rocks_store.h"

#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/file_system.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/options.h>
#include <rocksdb/table.h>
#include <rocksdb/utilities/checkpoint.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "impl/rocks/cache_sizer.h"
#include "impl/rocks/entries.h"
#include "impl/rocks/insert_hints.h"
#include "impl/rocks/open_database.h"
#include "impl/rocks/row_bytes.h"

namespace kelpie::store {
namespace {

constexpr int kFilterBitsAKey = 10;
constexpr std::size_t kCacheBytes = std::size_t{128} << 20U;

// RocksDB syncs its own folder, and not the one that has its name.
std::string SyncParent(rocksdb::Env& env, const std::string& folder) {
  std::unique_ptr<rocksdb::Directory> parent;
  rocksdb::Status status = env.NewDirectory(folder + "/..", &parent);
  if (status.ok()) status = parent->Fsync();
  return status.ok() ? "" : "its parent cannot be synced: " + status.ToString();
}

// RocksDB does not implement Env::Truncate.
rocksdb::Status Truncate(rocksdb::Env& env, const std::string& path, std::uint64_t size_bytes) {
  std::unique_ptr<rocksdb::WritableFile> file;
  rocksdb::Status status = env.ReopenWritableFile(path, &file, {});
  if (status.ok()) status = file->Truncate(size_bytes);
  return status.ok() ? file->Close() : status;
}

// RocksDB's own log file fails an assertion when it is written again after an error, as on a full disk. Every error
// that matters also comes back as a status.
class SilentLogger final : public rocksdb::Logger {
 public:
  SilentLogger() : rocksdb::Logger(rocksdb::InfoLogLevel::HEADER_LEVEL) {}
  using rocksdb::Logger::Logv;
  void Logv(const char* /*format*/, va_list /*arguments*/) override {}
};

}  // namespace

// The transactions of one sync: each sees the rows that those before it leave.
class RocksStore::Batch {
 public:
  Batch(RocksStore& store, std::uint64_t commit_version)
      : db_(*store.db_),
        options_(store.options_),
        ranges_(store.ranges_),
        epoch_(store.epoch_),
        versions_(store.versions_),
        commit_version_(commit_version) {}

  [[nodiscard]] TransactionReply Decide(const Transaction& transaction, std::string* error) {
    TransactionReply reply =
        CompareVersions(transaction, options_.limits, ranges_, [&](const Key& key) { return VersionOf(key, error); });
    if (reply.outcome != Outcome::kOk) return reply;
    reply.commit_version = ++commit_version_;
    for (const Write& write : transaction.writes) Put(write.key, write.value, reply, error);
    for (const Key& witness : ranges_.WitnessesOf(transaction)) Put(witness, std::nullopt, reply, error);
    if (options_.on_commit) {
      commits_.push_back({commit_version_, transaction.operation, reply.versions});
      batch_.Put(CommitsKey(commit_version_), EncodeCommit(commits_.back()));
    }
    return reply;
  }

  // Empty when everything is written, and synced if so asked.
  [[nodiscard]] std::string WriteOut() {
    batch_.Put(kCommitKey, EncodeNumber(commit_version_));
    rocksdb::WriteOptions options;
    options.sync = options_.sync;
    const rocksdb::Status status = db_.Write(options, &batch_);
    return status.ok() ? "" : status.ToString();
  }

  void Tell() const {
    for (const CommitRecord& commit : commits_) options_.on_commit(commit);
  }

  [[nodiscard]] std::uint64_t commit_version() const { return commit_version_; }
  [[nodiscard]] std::uint64_t lookups() const { return lookups_; }

 private:
  void Put(const Key& key, const std::optional<std::string>& value, TransactionReply& reply, std::string* error) {
    std::uint64_t& version = VersionOf(key, error);
    version = NextVersion(version, epoch_);
    reply.versions[key] = version;
    batch_.Put(RowKey(key), EncodeRow({version, value, reply.operation}));
  }

  // As the transactions up to now leave the row.
  std::uint64_t& VersionOf(const Key& key, std::string* error) {
    if (std::uint64_t* known = versions_.Find(key)) return *known;
    ++lookups_;
    return versions_.Add(key, RowIn(db_, {}, key, error).version);
  }

  rocksdb::DB& db_;
  const RocksOptions& options_;
  const Ranges& ranges_;
  std::uint64_t epoch_;
  KnownVersions& versions_;
  std::uint64_t commit_version_;
  std::uint64_t lookups_ = 0;
  rocksdb::WriteBatch batch_;
  std::vector<CommitRecord> commits_;
};

OpenedStore RocksStore::Open(const RocksOptions& options) {
  if (const std::string problem = Ranges::Problem(options.ranges); !problem.empty()) return {nullptr, problem};
  std::unique_ptr<rocksdb::Env> env;
  rocksdb::Options db_options;
  db_options.create_if_missing = true;
  // This tolerates only a log that ends in the middle of a batch. LogMark decides about any other torn write.
  db_options.wal_recovery_mode = rocksdb::WALRecoveryMode::kTolerateCorruptedTailRecords;
  db_options.paranoid_checks = true;
  db_options.info_log = std::make_shared<SilentLogger>();
  // Rows are read by their whole key, one by one: README.md.
  rocksdb::BlockBasedTableOptions table_options;
  table_options.filter_policy.reset(rocksdb::NewBloomFilterPolicy(kFilterBitsAKey));
  table_options.block_cache = rocksdb::NewLRUCache(kCacheBytes);
  db_options.listeners.push_back(std::make_shared<CacheSizer>(table_options.block_cache));
  table_options.data_block_index_type = rocksdb::BlockBasedTableOptions::kDataBlockBinaryAndHash;
  db_options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table_options));
  db_options.memtable_whole_key_filtering = true;
  db_options.write_buffer_size = options.memtable_bytes;
  db_options.memtable_prefix_bloom_size_ratio = 0.1;
  db_options.allow_concurrent_memtable_write = false;  // concurrent writes ignore the hints
  db_options.memtable_insert_with_hint_prefix_extractor = std::make_shared<InsertHints>();
  if (options.files) {
    env = rocksdb::NewCompositeEnv(options.files);
    db_options.env = env.get();
  }
  const LogState log = LogMark::Inspect(*db_options.env, options.path);
  if (!log.error.empty()) return {nullptr, "the store " + options.path + " cannot be opened: " + log.error};
  std::unique_ptr<rocksdb::DB> db;
  rocksdb::Status status = OpenDatabase(db_options, options.path, db);
  // RocksDB reads the log only under its lock, so no other process has the store open.
  if (status.IsCorruption() && log.torn_bytes > 0) {
    status = Truncate(*db_options.env, log.path, log.whole_bytes);
    if (status.ok()) status = OpenDatabase(db_options, options.path, db);
  }
  if (!status.ok()) return {nullptr, "the store " + options.path + " cannot be opened: " + status.ToString()};
  if (const std::string error = SyncParent(*db->GetEnv(), options.path); !error.empty())
    return {nullptr, "the store " + options.path + " cannot be opened: " + error};
  const Opening opening = OpenEntries(*db, options);
  if (!opening.error.empty()) return {nullptr, "the store " + options.path + " " + opening.error};
  LogMark mark;
  if (const std::string error = mark.Put(*db, options.sync); !error.empty())
    return {nullptr, "the store " + options.path + " cannot be opened: " + error};
  return {std::unique_ptr<RocksStore>(new RocksStore(options, std::move(env), std::move(db), opening, mark)), "",
          log.torn_bytes};
}

RocksStore::RocksStore(const RocksOptions& options, std::unique_ptr<rocksdb::Env> env, std::unique_ptr<rocksdb::DB> db,
                       const Opening& opening, const LogMark& mark)
    : options_(options),
      ranges_(options.ranges),
      env_(std::move(env)),
      db_(std::move(db)),
      epoch_(opening.epoch),
      commit_version_(opening.commit_version),
      versions_(options.known_rows_max),
      mark_(mark) {
  committer_ = std::thread([this] { CommitBatches(); });
}

RocksStore::~RocksStore() {
  {
    const std::lock_guard lock(mutex_);
    is_ending_ = true;
  }
  work_.notify_one();
  committer_.join();
}

TransactionReply RocksStore::Commit(const Transaction& transaction) {
  const auto mine = std::make_shared<Waiting>();
  mine->transaction = &transaction;
  mine->reply.operation = transaction.operation;
  {
    const std::lock_guard lock(mutex_);
    if (!failure_.empty()) {
      mine->reply.outcome = Outcome::kFailed;
      mine->reply.refusal = Refusal::kUnavailable;
      return std::move(mine->reply);
    }
    waiting_.push_back(mine);
  }
  work_.notify_one();
  mine->is_done.wait(0);
  return std::move(mine->reply);
}

std::vector<TransactionReply> RocksStore::CommitAll(const std::vector<Transaction>& transactions) {
  Taken mine;
  for (const Transaction& transaction : transactions) {
    mine.push_back(std::make_shared<Waiting>());
    mine.back()->transaction = &transaction;
    mine.back()->reply.operation = transaction.operation;
  }
  {
    const std::lock_guard lock(mutex_);
    waiting_.insert(waiting_.end(), mine.begin(), mine.end());
  }
  work_.notify_one();
  if (!mine.empty()) mine.back()->is_done.wait(0);  // they are decided in order, so this thread wakes only once
  std::vector<TransactionReply> replies;
  for (const auto& one : mine) {
    one->is_done.wait(0);
    replies.push_back(std::move(one->reply));
  }
  return replies;
}

ReadReply RocksStore::Read(const ReadRequest& request) {
  ReadReply reply{.operation = request.operation, .outcome = Outcome::kFailed};
  if (request.keys.size() > options_.limits.operations_max || !failure().empty()) return reply;
  rocksdb::ManagedSnapshot point(db_.get());
  rocksdb::ReadOptions options;
  options.snapshot = point.snapshot();
  std::string error;
  for (const Key& key : request.keys) reply.rows[key] = RowIn(*db_, options, key, &error);
  // A sync that failed meanwhile leaves open what these rows are worth.
  if (error.empty() && failure().empty()) {
    reply.outcome = Outcome::kOk;
  } else {
    reply.rows.clear();
  }
  return reply;
}

RangeReply RocksStore::ReadRange(const RangeRequest& request) {
  const auto refused = [&request](Refusal refusal) {
    return RangeReply{request.operation, Outcome::kFailed, refusal, {}, 0};
  };
  if (!ranges_.Has(request.prefix)) return refused(Refusal::kUndeclared);
  if (!failure().empty()) return refused(Refusal::kUnavailable);
  rocksdb::ManagedSnapshot point(db_.get());
  rocksdb::ReadOptions options;
  options.snapshot = point.snapshot();
  std::string error;
  const std::uint64_t version = RowIn(*db_, options, WitnessOf(request.prefix), &error).version;
  const std::string first = RowKey(request.prefix);
  RangeRows rows(options_.limits);
  const std::unique_ptr<rocksdb::Iterator> each(db_->NewIterator(options));
  for (each->Seek(first); each->Valid() && each->key().starts_with(first); each->Next()) {
    std::optional<Row> row = DecodeRow({each->value().data(), each->value().size()});
    if (!row) return refused(Refusal::kUnavailable);
    if (!rows.Add(each->key().ToString().substr(RowKey("").size()), std::move(*row))) break;
  }
  // As for single rows: a sync that failed meanwhile leaves open what these are worth.
  if (!error.empty() || !each->status().ok() || !failure().empty()) return refused(Refusal::kUnavailable);
  return std::move(rows).Reply(request, version);
}

std::string RocksStore::ForgetCommits(std::uint64_t up_to) {
  rocksdb::WriteOptions options;
  options.sync = options_.sync;
  const std::lock_guard log_lock(log_mutex_);
  const rocksdb::Status status = db_->DeleteRange(options, db_->DefaultColumnFamily(), CommitsKey(0),
                                                  CommitsKey(std::min(up_to, commit_version()) + 1));
  return status.ok() ? "" : status.ToString();
}

// Under another name until it is marked: what has the name asked for cannot be taken for the store itself.
std::string RocksStore::Backup(const std::string& folder) const {
  const std::string part = folder + ".part";
  rocksdb::Checkpoint* made = nullptr;
  rocksdb::Status status = rocksdb::Checkpoint::Create(db_.get(), &made);
  const std::unique_ptr<rocksdb::Checkpoint> checkpoint(made);
  if (status.ok()) status = checkpoint->CreateCheckpoint(part);
  if (!status.ok()) return "no backup " + folder + ": " + status.ToString();
  rocksdb::Options options;
  options.env = db_->GetEnv();
  options.info_log = std::make_shared<SilentLogger>();
  std::unique_ptr<rocksdb::DB> copy;
  status = OpenDatabase(options, part, copy);
  std::string error = status.ok() ? MarkAsBackup(*copy) : status.ToString();
  if (error.empty()) error = LogMark().Put(*copy, true);  // without that log it would be no backup, but a store
  copy.reset();
  if (error.empty() && options.env->FileExists(folder).ok()) error = "it is there already";
  if (error.empty()) {
    status = options.env->RenameFile(part, folder);
    if (!status.ok()) error = status.ToString();
  }
  if (!error.empty()) return "no backup " + folder + ": " + error + "; remove " + part;
  error = SyncParent(*options.env, folder);
  return error.empty() ? "" : "the backup " + folder + " may not survive a loss of power: " + error;
}

RocksCounts RocksStore::counts() const {
  std::uint64_t jobs = 0;
  for (const std::string& kind :
       {rocksdb::DB::Properties::kMemTableFlushPending, rocksdb::DB::Properties::kNumRunningFlushes,
        rocksdb::DB::Properties::kCompactionPending, rocksdb::DB::Properties::kNumRunningCompactions}) {
    std::uint64_t count = 0;
    if (db_->GetIntProperty(kind, &count)) jobs += count;
  }
  const std::lock_guard lock(mutex_);
  RocksCounts counts = counts_;
  counts.jobs = jobs;
  return counts;
}

std::uint64_t RocksStore::commit_version() const {
  const std::lock_guard lock(mutex_);
  return commit_version_;
}

std::string RocksStore::failure() const {
  const std::lock_guard lock(mutex_);
  return failure_;
}

void RocksStore::CommitBatches() {
  std::unique_lock lock(mutex_);
  for (;;) {
    work_.wait(lock, [this] { return is_ending_ || !waiting_.empty(); });
    if (waiting_.empty()) return;
    Taken taken;
    while (!waiting_.empty() && taken.size() < options_.batch_transactions_max) {
      taken.push_back(std::move(waiting_.front()));
      waiting_.pop_front();
    }
    const bool is_closed = !failure_.empty();
    lock.unlock();
    if (is_closed) {
      for (const auto& one : taken) {
        one->reply.outcome = Outcome::kFailed;
        one->reply.refusal = Refusal::kUnavailable;
      }
    } else {
      Decide(taken);
    }
    for (const auto& one : taken) {
      one->is_done = 1;
      one->is_done.notify_one();
    }
    lock.lock();
  }
}

// Only the committer's thread is here, and only it writes.
void RocksStore::Decide(const Taken& taken) {
  Batch batch(*this, commit_version());
  std::string error;
  for (const auto& one : taken) one->reply = batch.Decide(*one->transaction, &error);
  const bool has_commits = batch.commit_version() != commit_version();
  // Rows that cannot be read decide nothing, and nothing of this batch was written.
  const bool was_read = error.empty();
  if (was_read && has_commits) {
    const std::lock_guard log_lock(log_mutex_);
    error = batch.WriteOut();
    if (error.empty()) error = mark_.Put(*db_, options_.sync);
  }
  if (error.empty()) batch.Tell();
  versions_.Trim();  // everything is written, or the store takes nothing any more
  const std::lock_guard lock(mutex_);
  if (!error.empty()) {
    failure_ = error;
    for (const auto& one : taken) {
      one->reply = {.operation = one->transaction->operation,
                    .outcome = was_read ? Outcome::kUnknown : Outcome::kFailed};
      if (!was_read) one->reply.refusal = Refusal::kUnavailable;
    }
    return;
  }
  commit_version_ = batch.commit_version();
  counts_.batches += has_commits ? 1 : 0;
  counts_.transactions += taken.size();
  counts_.lookups += batch.lookups();
}

}  // namespace kelpie::store
