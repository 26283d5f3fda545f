// The store on an etcd cluster.
//
//   EtcdStore store({.endpoints = {"127.0.0.1:2379"}});
//   const auto descriptor = store.Attach("my cluster");   // what etcd holds, which may be another text
//   const TransactionReply reply = store.Commit(transaction);
//
//   PREFIX cluster   the descriptor: a text that is written once, and that every request compares
//   PREFIX commit    written by every commit, with its label and operation; its version is the commit version
//   PREFIX r/KEY     a row; its version is etcd's version of the key, so a key is never deleted
//   kelpie-history-holds/PREFIX   while it exists, no cluster compacts etcd's history
//
// A request goes to one endpoint, once. After an error its outcome is unknown, and the next request tries the next
// endpoint. Calls block, and after Attach any thread may make them.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "impl/rpc/unary_client.h"
#include "impl/store/store.h"

namespace kelpie::etcd {

namespace proto {
class TxnRequest;
class TxnResponse;
}  // namespace proto

inline constexpr const char* kDefaultPrefix = "kelpie/";
inline constexpr const char* kHoldPrefix = "kelpie-history-holds/";

// Returns what is wrong with a prefix, or an empty string. No two prefixes that pass have a key in common.
[[nodiscard]] std::string CheckPrefix(const std::string& prefix);

struct EtcdOptions {
  std::vector<std::string> endpoints;  // at least one; without TLS, loopback addresses
  std::string prefix = kDefaultPrefix;
  std::int64_t timeout_ms = 2000;
  store::Limits limits = {};
  std::vector<store::Key> ranges = {};
  std::optional<rpc::Tls> tls = std::nullopt;
};

struct HistoryState {
  std::int64_t revision = 0;  // etcd's newest
  std::string hold;           // the key of one hold; empty: there is none
};

class EtcdStore final : public store::Store {
 public:
  explicit EtcdStore(EtcdOptions options);

  // Returns the descriptor that etcd holds. If it holds none, `initial` is written, unless that is none too.
  // The other functions require that this one has returned a descriptor.
  [[nodiscard]] tl::expected<std::optional<std::string>, std::string> Attach(const std::optional<std::string>& initial);

  store::TransactionReply Commit(const store::Transaction& transaction) override;
  store::ReadReply Read(const store::ReadRequest& request) override;
  store::RangeReply ReadRange(const store::RangeRequest& request) override;

  // All commits in their order, from etcd's history, which must not have been compacted. A transaction has its writes,
  // but no comparisons. Returns what went wrong, or an empty string. Cost: O(revisions * keys).
  [[nodiscard]] std::string ReadHistory(const std::function<void(store::Transaction, store::CommitRecord)>& visit);

  // etcd has one history for all its users. A cluster that needs its own commits there takes a hold.
  [[nodiscard]] tl::expected<void, std::string> SetHistoryHold(bool is_held);
  [[nodiscard]] tl::expected<HistoryState, std::string> ReadHistoryState();
  // A key of another user of this etcd; empty: there is none. Holds do not count.
  [[nodiscard]] tl::expected<std::string, std::string> FindForeignKey();
  // Discards the history before the revision, for all users of this etcd. Holds are the caller's concern.
  [[nodiscard]] tl::expected<void, std::string> Compact(std::int64_t revision);

  [[nodiscard]] const std::string& prefix() const { return options_.prefix; }
  // etcd refused a write because it has reached its quota, and has accepted no commit since.
  [[nodiscard]] bool is_full() const { return is_full_; }
  // The highest commit version that any reply has shown.
  [[nodiscard]] std::uint64_t seen_version() const { return seen_version_; }
  // A reply showed that etcd holds another descriptor, or none. Such a request has no effect.
  [[nodiscard]] bool is_detached() const { return is_detached_; }
  // Of the last request; empty: it succeeded.
  [[nodiscard]] std::string last_error() const;
  // The same, but empty if etcd answered that it is full.
  [[nodiscard]] std::string outage() const;

 private:
  // False after an error. Otherwise the response has one result for each operation of the branch that was taken.
  [[nodiscard]] bool Exchange(const proto::TxnRequest& request, proto::TxnResponse& response);
  // A request whose failure says nothing about commits and reads, such as one that etcd does not permit.
  [[nodiscard]] tl::expected<std::string, std::string> Maintain(const std::string& method, const std::string& request);
  // It compares the descriptor, and its failure branch reads that first.
  [[nodiscard]] proto::TxnRequest NewRequest() const;
  // Runs the reads in the success branch, and appends that of the commit version. False after an error.
  [[nodiscard]] bool RunReads(proto::TxnRequest& request, proto::TxnResponse& response);
  void NoteVersion(std::uint64_t version);

  const EtcdOptions options_;
  const store::Ranges ranges_;
  const std::string descriptor_key_;
  const std::string commit_key_;
  const std::string row_prefix_;
  std::vector<rpc::UnaryClient> clients_;
  std::string descriptor_;
  std::atomic<std::size_t> endpoint_ = 0;
  std::atomic<std::uint64_t> seen_version_ = 0;
  std::atomic<bool> is_detached_ = false;
  std::atomic<bool> is_full_ = false;
  mutable std::mutex mutex_;
  std::string last_error_;
};

// The member at this endpoint says that it is the leader.
[[nodiscard]] bool IsLeader(const std::string& endpoint, const std::optional<rpc::Tls>& tls, std::int64_t timeout_ms);

}  // namespace kelpie::etcd
