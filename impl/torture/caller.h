// One client's way to the nodes: the public gRPC service, or the code of `kelpie call`.
//
//   Caller caller(cluster, book, Caller::kService, 500);
//   const service::Reply reply = caller.Call("n1", {"a1", "c1", 1, "add"});
//
// The requests with the rarer outcomes run the whole verb, and the others its client, which keeps its connection. Every
// request and outcome goes into the book. One thread at a time.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "impl/rpc/unary_client.h"
#include "impl/server/cluster_client.h"
#include "impl/torture/call_book.h"
#include "impl/torture/local_cluster.h"

namespace kelpie::torture {

using service::ReadOf;

class Caller {
 public:
  // kFailover is the command with the addresses of all nodes, of which the named node has the first.
  enum Route : std::uint8_t { kService, kCommand, kAlternating, kFailover };

  // Requires: the cluster and the book outlive this.
  Caller(const LocalCluster& cluster, CallBook& book, Route route, std::int64_t timeout_ms)
      : cluster_(cluster), book_(book), route_(route), timeout_ms_(timeout_ms) {}

  // The service gets one request, and the command repeats its own until the timeout. See CallBook::Request.
  service::Reply Call(const std::string& node, const machines::ClientCall& call, bool is_regular = true);
  // Runs the verb without --client. The book has the call under its id here, which must be new and which no node sees.
  // Requires: the cluster has no TLS.
  void CallWithoutId(const std::string& node, const machines::ClientCall& call);
  // Lists all actors as `kelpie status` does, and records that as a read of the counter: one that is missing reads as
  // 0. Returns whether a complete list came.
  bool ReadFromStatus(const std::string& node, const std::string& counter);
  bool Commits(const std::string& node, const machines::ClientCall& call) {
    return Call(node, call).outcome == service::Outcome::kCommitted;
  }

 private:
  [[nodiscard]] std::vector<std::string> AddressesFrom(const std::string& node) const;
  [[nodiscard]] server::ClusterClient& CommandAt(const std::string& node);

  const LocalCluster& cluster_;
  CallBook& book_;
  Route route_;
  std::int64_t timeout_ms_;
  std::uint64_t count_ = 0;
  std::map<std::string, rpc::UnaryClient> services_;  // by node
  std::map<std::string, server::ClusterClient> commands_;
};

}  // namespace kelpie::torture
