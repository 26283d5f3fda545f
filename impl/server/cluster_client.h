// What users and operators ask of a cluster, given the addresses of some of its nodes.
//
//   ClusterClient cluster("127.0.0.1:7400");
//   const auto result = cluster.Call({"a1", "c1", 1, "add"}, NowMs() + 10'000);
//
// Calls go to one of these nodes, which routes them. The rest comes from the store's rows. Each function tries the
// nodes in turn until its deadline, which is a reading of NowMs. One thread at a time.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/migration/migration_rows.h"
#include "impl/server/client.h"
#include "impl/server/node_rotation.h"
#include "impl/service/reply.h"

namespace kelpie::server {

struct MemberStatus {
  std::string name;
  machines::MemberRow row;
  std::string address;  // of its last process; empty: it never ran
};

struct ActorStatus {
  std::string name;
  std::string owner;       // empty: none. The row stays after the owner dies, until another node takes over.
  bool is_active = false;  // the owner has activated it
  std::string state;
  machines::JournalRow migration;  // the last one
  bool awaits_tool = false;
};

struct ClusterStatus {
  std::string id;
  machines::ElectionRow primary;
  std::uint64_t view = 0;
  std::vector<MemberStatus> members;
  std::vector<ActorStatus> actors;
  bool is_truncated = false;  // all actors were asked for, and some may be missing
};

// Of a call that got no result from its node.
[[nodiscard]] service::Reply ReplyOf(const RequestError& error);

class ClusterClient {
 public:
  explicit ClusterClient(std::string address, const std::optional<rpc::Tls>& tls = std::nullopt)
      : ClusterClient(std::vector{std::move(address)}, tls) {}
  // Requires: there is an address. The first node that answers determines the cluster.
  ClusterClient(std::vector<std::string> addresses, const std::optional<rpc::Tls>& tls)
      : nodes_(std::move(addresses)), client_(tls) {}

  // Every other function requires that this one has succeeded.
  [[nodiscard]] RequestResult<wire::Cluster> Open(std::int64_t deadline_ms);
  // Those of the node that Open asked.
  [[nodiscard]] const std::vector<std::string>& actor_types() const { return actor_types_; }
  [[nodiscard]] const wire::Cluster& cluster() const { return cluster_; }
  // Of the node that answered last.
  [[nodiscard]] const std::string& address() const { return nodes_.last_reached(); }

  // A key is read at the same point as the others in its group.
  [[nodiscard]] RequestResult<store::Rows> Read(const std::vector<store::Key>& keys, std::int64_t deadline_ms,
                                                std::size_t group_size = store::Limits{}.operations_max);
  [[nodiscard]] RequestResult<ClusterStatus> Status(const std::vector<std::string>& actors, std::int64_t deadline_ms);
  // The nodes that were listed at the founding, or have joined since.
  [[nodiscard]] RequestResult<std::vector<std::string>> Members(std::int64_t deadline_ms);
  [[nodiscard]] RequestResult<ActorStatus> StatusOf(const std::string& actor, std::int64_t deadline_ms);
  // Repeats the call as service::CallRetries decides, each time under the same id and at the next node.
  [[nodiscard]] service::Reply Call(const machines::ClientCall& call, std::int64_t deadline_ms);
  // Asks the primary once, and does not wait for the migration.
  [[nodiscard]] RequestResult<void> RequestMove(const std::string& actor, const std::string& target,
                                                std::int64_t deadline_ms);
  // Returns once the actor is active on the target.
  [[nodiscard]] RequestResult<void> Move(const std::string& actor, const std::string& target, std::int64_t deadline_ms);
  // Returns once the node has left the cluster, or with `is_undone` once it may have actors again.
  [[nodiscard]] RequestResult<void> Drain(const std::string& node, bool is_undone, std::int64_t deadline_ms);

 private:
  // Returns the time that one node gets, so that each has a turn before the deadline.
  [[nodiscard]] std::int64_t TurnMs(std::int64_t deadline_ms) const;
  // Connects to the current node, and learns from it where the store is.
  [[nodiscard]] RequestResult<wire::Description> Enter(std::int64_t deadline_ms);
  void TurnToNextNode();
  [[nodiscard]] RequestResult<store::Rows> ReadOnce(std::vector<store::Key> keys, std::int64_t deadline_ms);
  [[nodiscard]] service::Reply Attempt(const machines::ClientCall& call, std::int64_t deadline_ms);
  void Place(const std::string& actor, std::int64_t deadline_ms);
  // Returns the address of the node's process, which has answered.
  [[nodiscard]] RequestResult<std::string> Reach(const std::string& node, std::int64_t deadline_ms);
  [[nodiscard]] RequestResult<void> Tell(const std::string& node, const wire::Body& request, std::int64_t deadline_ms);

  NodeRotation nodes_;
  std::string store_address_;  // empty: the current node has not named it yet
  wire::Cluster cluster_;
  std::vector<std::string> actor_types_;
  Client client_;
};

}  // namespace kelpie::server
