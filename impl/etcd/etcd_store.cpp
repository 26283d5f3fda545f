#include "impl/etcd/etcd_store.h"

#include <algorithm>
#include <utility>

#include "etcd.pb.h"

namespace kelpie::etcd {
namespace {

using store::Outcome;
using store::Refusal;

constexpr std::uint32_t kCompareValue = 3;
constexpr int kRevisionsPerRequest = 32;
constexpr std::size_t kPrefixBytesMax = 128;
constexpr std::size_t kPageBytesMax = std::size_t{32} << 20U;  // half of the largest reply that UnaryClient takes

// etcd gives these errors status codes that others have too, so only the text identifies them.
bool IsNoSpace(const std::string& error) { return error.ends_with("database space exceeded"); }
bool IsCompacted(const std::string& error) { return error.ends_with("required revision has been compacted"); }

// The first key after all that have this prefix.
std::string PrefixEnd(std::string prefix) {
  while (!prefix.empty() && prefix.back() == '\xff') prefix.pop_back();
  if (prefix.empty()) return {'\0'};
  prefix.back() = static_cast<char>(static_cast<unsigned char>(prefix.back()) + 1);
  return prefix;
}

void AddVersionCompare(proto::TxnRequest& request, const std::string& key, std::uint64_t version) {
  proto::Compare& compare = *request.add_compare();
  compare.set_key(key);
  compare.set_version(version);
}

void AddPut(proto::TxnRequest& request, const std::string& key, const std::optional<std::string>& value,
            const store::OperationId& writer) {
  proto::StoredRow row;
  if (value) row.set_value(*value);
  row.set_writer_client(writer.client);
  row.set_writer_incarnation(writer.incarnation);
  row.set_writer_number(writer.number);
  proto::Put& put = *request.add_success()->mutable_put();
  put.set_key(key);
  put.set_value(row.SerializeAsString());
  put.set_prev_kv(true);  // etcd does not return the new version
}

proto::Range& AddPrefixRange(proto::TxnRequest& request, const std::string& prefix) {
  proto::Range& range = *request.add_success()->mutable_range();
  range.set_key(prefix);
  range.set_range_end(PrefixEnd(prefix));
  return range;
}

// Of the read of one key. A key that was never written has the version 0.
const proto::KeyValue& EntryOf(const proto::Result& result) {
  return result.range().kvs().empty() ? proto::KeyValue::default_instance() : result.range().kvs(0);
}

// None: some other program wrote the key.
std::optional<store::Row> RowOf(const proto::KeyValue& entry) {
  proto::StoredRow row;
  if (!row.ParseFromString(entry.value())) return std::nullopt;
  return store::Row{entry.version(),
                    row.has_value() ? std::optional(row.value()) : std::nullopt,
                    {row.writer_client(), row.writer_incarnation(), row.writer_number()}};
}

}  // namespace

std::string CheckPrefix(const std::string& prefix) {
  constexpr const char* kBytes = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./";
  if (prefix.size() < 2 || prefix.size() > kPrefixBytesMax || !prefix.ends_with('/') ||
      prefix.find_first_not_of(kBytes) != std::string::npos) {
    return "a prefix has 1 to " + std::to_string(kPrefixBytesMax - 1) + " letters, digits and the characters _ - . /";
  }
  if (prefix.find("/r/") != std::string::npos) return "a prefix must not contain /r/, where clusters keep their rows";
  return prefix.starts_with(kHoldPrefix) ? std::string("the prefix ") + kHoldPrefix + " is reserved" : "";
}

EtcdStore::EtcdStore(EtcdOptions options)
    : options_(std::move(options)),
      ranges_(options_.ranges),
      descriptor_key_(options_.prefix + "cluster"),
      commit_key_(options_.prefix + "commit"),
      row_prefix_(options_.prefix + "r/") {
  for (const std::string& endpoint : options_.endpoints) clients_.emplace_back(endpoint, options_.tls);
}

bool EtcdStore::Exchange(const proto::TxnRequest& request, proto::TxnResponse& response) {
  std::size_t endpoint = endpoint_;
  const auto bytes = clients_[endpoint].Call("/etcdserverpb.KV/Txn", request.SerializeAsString(), options_.timeout_ms);
  std::string error = bytes ? "" : bytes.error();
  if (bytes && (!response.ParseFromString(*bytes) ||
                response.responses_size() != (response.succeeded() ? request.success() : request.failure()).size())) {
    error = options_.endpoints[endpoint] + ": the reply does not answer its request";
  }
  const bool is_ok = error.empty();
  if (IsNoSpace(error)) is_full_ = true;
  if (!is_ok) endpoint_.compare_exchange_strong(endpoint, (endpoint + 1) % clients_.size());
  const std::lock_guard lock(mutex_);
  last_error_ = std::move(error);
  return is_ok;
}

std::string EtcdStore::last_error() const {
  const std::lock_guard lock(mutex_);
  return last_error_;
}

std::string EtcdStore::outage() const {
  const std::string error = last_error();
  return IsNoSpace(error) ? "" : error;
}

void EtcdStore::NoteVersion(std::uint64_t version) {
  for (std::uint64_t seen = seen_version_; seen < version && !seen_version_.compare_exchange_weak(seen, version);) {
  }
}

tl::expected<std::optional<std::string>, std::string> EtcdStore::Attach(const std::optional<std::string>& initial) {
  proto::TxnRequest request;
  AddVersionCompare(request, descriptor_key_, 0);
  if (initial) {
    proto::Put& put = *request.add_success()->mutable_put();
    put.set_key(descriptor_key_);
    put.set_value(*initial);
  }
  request.add_failure()->mutable_range()->set_key(descriptor_key_);
  proto::TxnResponse response;
  if (!Exchange(request, response)) return tl::make_unexpected(last_error());
  const std::optional<std::string> found = response.succeeded() ? initial : EntryOf(response.responses(0)).value();
  descriptor_ = found.value_or("");
  return found;
}

proto::TxnRequest EtcdStore::NewRequest() const {
  proto::TxnRequest request;
  proto::Compare& compare = *request.add_compare();
  compare.set_key(descriptor_key_);
  compare.set_target(kCompareValue);
  compare.set_value(descriptor_);
  request.add_failure()->mutable_range()->set_key(descriptor_key_);
  return request;
}

store::TransactionReply EtcdStore::Commit(const store::Transaction& transaction) {
  store::TransactionReply reply{.operation = transaction.operation,
                                .outcome = Outcome::kFailed,
                                .refusal = store::Validate(transaction, options_.limits, ranges_)};
  if (reply.refusal != Refusal::kNone) return reply;
  proto::TxnRequest request = NewRequest();
  for (const store::Compare& compare : transaction.compares) {
    AddVersionCompare(request, row_prefix_ + compare.key, compare.version);
    request.add_failure()->mutable_range()->set_key(row_prefix_ + compare.key);
  }
  std::vector<store::Write> writes = transaction.writes;
  for (store::Key& witness : ranges_.WitnessesOf(transaction)) writes.push_back({std::move(witness), std::nullopt});
  AddPut(request, commit_key_, transaction.label, transaction.operation);
  for (const store::Write& write : writes) AddPut(request, row_prefix_ + write.key, write.value, transaction.operation);

  proto::TxnResponse response;
  if (!Exchange(request, response)) return {.operation = transaction.operation, .outcome = Outcome::kUnknown};
  auto result = response.responses().begin();
  if (response.succeeded()) {
    is_full_ = false;
    reply.outcome = Outcome::kOk;
    reply.commit_version = result->put().prev_kv().version() + 1;
    for (const store::Write& write : writes) reply.versions[write.key] = (++result)->put().prev_kv().version() + 1;
    NoteVersion(reply.commit_version);
  } else if (EntryOf(*result).value() != descriptor_) {
    is_detached_ = true;
    reply.refusal = Refusal::kUnavailable;
  } else {
    reply.refusal = Refusal::kConflict;
    for (const store::Compare& compare : transaction.compares) {
      if (EntryOf(*++result).version() != compare.version) reply.conflicts.push_back(compare.key);
    }
  }
  return reply;
}

bool EtcdStore::RunReads(proto::TxnRequest& request, proto::TxnResponse& response) {
  request.add_success()->mutable_range()->set_key(commit_key_);
  if (!Exchange(request, response)) return false;
  if (!response.succeeded()) {
    is_detached_ = true;
    return false;
  }
  NoteVersion(EntryOf(*response.responses().rbegin()).version());
  return true;
}

store::ReadReply EtcdStore::Read(const store::ReadRequest& request) {
  store::ReadReply reply{.operation = request.operation, .outcome = Outcome::kFailed};
  if (request.keys.size() > options_.limits.operations_max) return reply;
  proto::TxnRequest reads = NewRequest();
  for (const store::Key& key : request.keys) reads.add_success()->mutable_range()->set_key(row_prefix_ + key);
  proto::TxnResponse response;
  if (!RunReads(reads, response)) return reply;
  store::Rows rows;
  auto result = response.responses().begin();
  for (const store::Key& key : request.keys) {
    std::optional<store::Row> row = RowOf(EntryOf(*result++));
    if (!row) return reply;
    rows[key] = std::move(*row);
  }
  return {request.operation, Outcome::kOk, std::move(rows)};
}

store::RangeReply EtcdStore::ReadRange(const store::RangeRequest& request) {
  const auto refuse = [&request](Refusal refusal) {
    return store::RangeReply{request.operation, Outcome::kFailed, refusal, {}, 0};
  };
  if (!ranges_.Has(request.prefix)) return refuse(Refusal::kUndeclared);
  // etcd limits a reply only in rows, so a page has as many as would fit if each were as large as a transaction.
  const std::size_t page_rows = std::clamp<std::size_t>(
      kPageBytesMax / std::max<std::size_t>(options_.limits.size_bytes_max, 1), 1, options_.limits.range_rows_max + 1);
  store::RangeRows rows(options_.limits);
  std::int64_t revision = 0;  // of the first page; 0: the newest
  for (std::string from = row_prefix_ + request.prefix;;) {
    proto::TxnRequest reads = NewRequest();
    proto::Range& range = AddPrefixRange(reads, row_prefix_ + request.prefix);
    range.set_key(from);
    range.set_limit(page_rows);
    range.set_revision(revision);
    proto::Range& witness = *reads.add_success()->mutable_range();
    witness.set_key(row_prefix_ + store::WitnessOf(request.prefix));
    witness.set_revision(revision);
    proto::TxnResponse response;
    if (!RunReads(reads, response)) return refuse(Refusal::kUnavailable);
    const proto::RangeResult& page = response.responses(0).range();
    if (revision == 0) revision = page.header().revision();
    bool is_last = std::cmp_less(page.kvs_size(), page_rows);
    for (const proto::KeyValue& entry : page.kvs()) {
      std::optional<store::Row> row = RowOf(entry);
      if (!row || !entry.key().starts_with(row_prefix_) || entry.key() < from) return refuse(Refusal::kUnavailable);
      from = entry.key() + '\0';
      if (!rows.Add(entry.key().substr(row_prefix_.size()), std::move(*row))) {
        is_last = true;
        break;
      }
    }
    if (is_last) return std::move(rows).Reply(request, EntryOf(response.responses(1)).version());
  }
}

std::string EtcdStore::ReadHistory(const std::function<void(store::Transaction, store::CommitRecord)>& visit) {
  const auto failure = [this]() -> std::string {
    if (is_detached_) return "etcd no longer holds the cluster";
    if (!IsCompacted(last_error())) return last_error();
    return "it has been compacted; every node must run with --record, and etcd without --auto-compaction-retention";
  };
  proto::TxnRequest request = NewRequest();
  proto::TxnResponse response;
  if (!RunReads(request, response)) return failure();
  const proto::KeyValue last = EntryOf(response.responses(0));
  for (std::int64_t revision = last.create_revision(); last.version() != 0 && revision <= last.mod_revision();) {
    request = NewRequest();
    for (int i = 0; i < kRevisionsPerRequest && revision <= last.mod_revision(); ++i, ++revision) {
      proto::Range& range = AddPrefixRange(request, options_.prefix);
      range.set_revision(revision);
      range.set_min_mod_revision(revision);
    }
    if (!RunReads(request, response)) return failure();
    response.mutable_responses()->RemoveLast();
    for (const proto::Result& result : response.responses()) {
      store::Transaction transaction;
      store::CommitRecord commit;
      for (const proto::KeyValue& entry : result.range().kvs()) {
        store::Row row = RowOf(entry).value_or(store::Row());
        if (entry.key() == commit_key_) {
          commit.commit_version = row.version;
          commit.operation = transaction.operation = row.writer;
          transaction.label = row.value.value_or("");
        } else if (entry.key().starts_with(row_prefix_)) {
          transaction.writes.push_back({entry.key().substr(row_prefix_.size()), std::move(row.value)});
          commit.versions[transaction.writes.back().key] = entry.version();
        }
      }
      // Without either, the revision is another program's, or that of a cluster whose prefix extends this one.
      if (commit.commit_version != 0) {
        visit(std::move(transaction), std::move(commit));
      } else if (!transaction.writes.empty()) {
        return "a key under " + row_prefix_ + " was written by another program";
      }
    }
  }
  return "";
}

tl::expected<void, std::string> EtcdStore::SetHistoryHold(bool is_held) {
  const std::string key = kHoldPrefix + options_.prefix;
  proto::TxnRequest request;
  if (is_held) {
    request.add_success()->mutable_put()->set_key(key);
  } else {
    request.add_success()->mutable_delete_range()->set_key(key);
  }
  proto::TxnResponse response;
  if (!Exchange(request, response)) return tl::make_unexpected(last_error());
  return {};
}

tl::expected<HistoryState, std::string> EtcdStore::ReadHistoryState() {
  // A full etcd may refuse every transaction, but not this request.
  proto::Range request;
  request.set_key(kHoldPrefix);
  request.set_range_end(PrefixEnd(kHoldPrefix));
  request.set_limit(1);
  const auto bytes = Maintain("/etcdserverpb.KV/Range", request.SerializeAsString());
  if (!bytes) return tl::make_unexpected(bytes.error());
  proto::RangeResult holds;
  if (!holds.ParseFromString(*bytes)) return tl::make_unexpected("the reply does not answer its request");
  return HistoryState{holds.header().revision(), holds.kvs().empty() ? "" : holds.kvs(0).key()};
}

tl::expected<std::string, std::string> EtcdStore::FindForeignKey() {
  // To etcd, a zero byte is the first key and, as the end of a range, no bound.
  const std::string zero(1, '\0');
  for (std::string from = zero;;) {
    proto::Range request;
    request.set_key(from);
    request.set_range_end(zero);
    request.set_limit(1);
    const auto bytes = Maintain("/etcdserverpb.KV/Range", request.SerializeAsString());
    if (!bytes) return tl::make_unexpected(bytes.error());
    proto::RangeResult first;
    if (!first.ParseFromString(*bytes) || (!first.kvs().empty() && first.kvs(0).key() < from))
      return tl::make_unexpected("the reply does not answer its request");
    if (first.kvs().empty()) return "";
    const std::string& key = first.kvs(0).key();
    if (key == descriptor_key_ || key == commit_key_) {
      from = key + zero;
    } else if (key.starts_with(row_prefix_) || key.starts_with(kHoldPrefix)) {
      from = PrefixEnd(key.starts_with(row_prefix_) ? row_prefix_ : kHoldPrefix);
    } else {
      return key;
    }
  }
}

tl::expected<void, std::string> EtcdStore::Compact(std::int64_t revision) {
  proto::CompactionRequest request;
  request.set_revision(revision);
  const auto reply = Maintain("/etcdserverpb.KV/Compact", request.SerializeAsString());
  if (!reply && !IsCompacted(reply.error())) return tl::make_unexpected(reply.error());
  return {};
}

tl::expected<std::string, std::string> EtcdStore::Maintain(const std::string& method, const std::string& request) {
  return clients_[endpoint_].Call(method, request, options_.timeout_ms);
}

bool IsLeader(const std::string& endpoint, const std::optional<rpc::Tls>& tls, std::int64_t timeout_ms) {
  const auto bytes = rpc::UnaryClient(endpoint, tls).Call("/etcdserverpb.Maintenance/Status", "", timeout_ms);
  proto::StatusResponse status;
  return bytes && status.ParseFromString(*bytes) && status.leader() != 0 &&
         status.leader() == status.header().member_id();
}

}  // namespace kelpie::etcd
