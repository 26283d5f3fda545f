// The messages between the processes of a cluster and their clients, and their encoding (wire.proto).
//
//   const std::string bytes = Encode({.cluster = "c1", .body = MoveRequest{"a1", "n2"}});
//   const tl::expected<Envelope, std::string> envelope = Decode(bytes);
//
// Decode accepts any bytes: it returns an envelope or says what is wrong. It checks the form only, and not whether the
// names in a message exist.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <variant>
#include <vector>

#include "impl/env/env.h"
#include "impl/machines/migration/migration_types.h"
#include "impl/machines/node/node_types.h"
#include "impl/store/transaction.h"

namespace kelpie::wire {

inline constexpr std::uint32_t kProtocolVersion = 3;

// What all nodes of a cluster agree on. It is fixed when the cluster is founded.
struct Cluster {
  std::string id;
  std::vector<std::string> members;  // both lists are empty in a cluster that was founded without them
  std::vector<std::string> actors;
  friend bool operator==(const Cluster&, const Cluster&) = default;
};

// The only request that needs no cluster id.
struct DescribeRequest {};

// A lasting fault of a node.
struct NodeCondition {
  std::string name;
  std::string reason;
};

struct Description {
  Cluster cluster;
  std::string node;
  std::string store_address;  // where rows can be read; empty: at this node
  bool uses_etcd = false;
  std::vector<std::string> actor_types = {};
  std::vector<NodeCondition> conditions = {};
};

// To the primary. The acknowledgement says that it arrived, and the store shows what became of it.
struct MoveRequest {
  std::string actor;
  std::string target;
};

// The node shall hand over its actors and leave the cluster, or join it again. Acknowledged like a move.
struct DrainRequest {
  bool is_undone = false;
};

// To the store's node: the store has lost commits that it acknowledged to the sender. Acknowledged like a move.
struct RollbackReport {
  std::string evidence;
};

struct Acknowledgement {};

// The last message of a connection: the receiver did not act on a message, and reads no further ones.
struct Rejection {
  std::string reason;
};

using Body = std::variant<store::Transaction, store::TransactionReply, store::ReadRequest, store::ReadReply,
                          machines::MigrationOrder, DescribeRequest, Description, MoveRequest, DrainRequest,
                          Acknowledgement, Rejection, machines::ClientCall, machines::CallResult, machines::PeerCall,
                          machines::PeerAnswer, machines::MoveInput, RollbackReport>;

struct Envelope {
  std::string cluster;
  std::uint64_t request = 0;  // chosen by a client, and repeated in the reply
  Body body;
  std::uint64_t seen_commit_version = 0;  // between nodes: the body rests on no later commit
};

[[nodiscard]] std::string Encode(const Envelope& envelope);
[[nodiscard]] tl::expected<Envelope, std::string> Decode(std::string_view bytes);

// Requires: the message is one that the state machines of a node or the store send.
[[nodiscard]] Body BodyOf(const env::Message& message);
// Null for the requests of clients and their replies.
[[nodiscard]] env::MessagePtr MessageOf(Body body);
// What another process receives if the message is sent. Requires: as for BodyOf.
[[nodiscard]] env::MessagePtr EncodeAndDecode(const env::Message& message);

}  // namespace kelpie::wire
