// The options, messages and outputs of the state machines that only the whole node has (impl/node/node.h).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <string>
#include <utility>
#include <vector>

#include "impl/actors/actor_type.h"
#include "impl/actors/registry.h"
#include "impl/machines/bugs.h"
#include "impl/machines/membership/membership_types.h"
#include "impl/machines/migration/migration_types.h"
#include "impl/machines/wal/wal_types.h"

namespace kelpie::machines {

inline constexpr std::int64_t kNeverMs = std::numeric_limits<std::int64_t>::max();
// One read names a row of every node, and a read has at most 100 keys.
inline constexpr std::size_t kNodeNamesMax = 64;

struct NodeOptions {
  std::string node;
  std::string address;        // where peers reach this process
  std::uint64_t process = 1;  // differs from that of every earlier process of the node
  std::string cluster;        // empty: the node adopts the store's
  bool is_founder = false;    // it founds the cluster if the store has none
  bool is_wanted = true;      // it joins the cluster
  // The fixed lists of a cluster that was founded with them. Such a store has no roster and no index of leases.
  std::vector<std::string> founding_nodes;
  std::vector<std::string> founding_actors;
  std::int64_t ttl_ms = 2000;
  std::int64_t rho_per_thousand = 10;
  std::int64_t call_timeout_ms = 5000;  // then the outcome of a call is kUnknown
  std::int64_t tool_timeout_ms = 5000;  // then the tool's class decides whether the call is repeated
  std::int64_t tool_grace_ms = 0;       // a request that has neither replied nor failed gets so much longer
  std::size_t tools_max = 16;           // requests to tools that run at once; further ones are not sent yet
  std::uint64_t tool_attempts_max = 4;  // requests of one activation for one tool call; then its outcome is unknown
  std::uint64_t capacity = 1'000'000;   // leases of one node; further actors are placed elsewhere
  std::size_t window = 16;              // results that an actor keeps for each client (call_results.h)
  std::size_t mailbox_max = 256;        // calls that wait at one actor; further ones are retried by their senders
  std::size_t calls_max = 16'384;       // open calls of this node; further ones end at once as kUnknown
  const actors::Registry* types = &actors::SampleTypes();
  Bug bug = Bug::kNone;
  std::size_t backlog_max = 200'000;  // accepted calls without a verdict; further ones are refused
  bool has_digests = false;           // facts carry digests of states and replies
  std::int64_t renewals_per_ttl = 3;  // of the session; at least 3
  std::size_t appends_per_sync_max = 64;
  std::size_t submissions_max = 512;  // accepted calls at the router; further ones wait in the log
  std::size_t decided_max = 1024;     // decided calls in the log; then they leave it
  // Rows of clients' results in one read of an actor. So many keep a read below 4 MiB, with the largest replies.
  std::size_t result_rows_max = 12;
};

[[nodiscard]] MembershipOptions MemberOptionsOf(const NodeOptions& options);
[[nodiscard]] MigrationOptions HostOptionsOf(const NodeOptions& options);
[[nodiscard]] WalOptions WalOptionsOf(const NodeOptions& options);

// A call is identified by actor, client and sequence. A read-only message needs neither client nor sequence.
struct ClientCall {
  std::string actor;
  std::string client;
  std::uint64_t sequence = 0;  // from 1
  std::string message;
  bool is_logged = false;     // the call ends as kAccepted once it is in this node's write-ahead log
  bool places_actor = false;  // of a read-only message: an actor that never had an owner gets one
};

enum class CallOutcome : std::uint8_t {
  kUnknown,    // it may be executed or not; the client can repeat it, at any node
  kCommitted,  // it was executed once, or was read-only; the reply is the actor's
  kAccepted,   // it is synced to the node's log, and the node submits it until the actor's owner has decided it
  kExpired,    // the actor has no result of it; it may have been executed, and will not be now
  kMismatch,   // another message was executed under its sequence; this one never is
  kConflict,   // the node's log has another message under its sequence
  kRejected,   // the node does not know the actor's type, or the call needs a client and a sequence
};
[[nodiscard]] const char* ToString(CallOutcome outcome);
// Requires: the outcome is kCommitted, kExpired or kMismatch.
[[nodiscard]] Verdict VerdictOf(CallOutcome outcome);

struct CallResult {
  CallOutcome outcome = CallOutcome::kUnknown;
  std::string reply;
  bool was_executed = false;  // of kExpired: the actor knows that it has executed a call with this id
  bool is_refused = false;    // of kUnknown: the log is full, so this attempt had no effect
};

// An accepted call that will not be executed.
struct DroppedCall {
  ClientCall call;
  CallOutcome outcome = CallOutcome::kExpired;  // or kMismatch
};
using CallDone = std::function<void(const CallResult& result)>;

struct RouteId {
  std::uint64_t process = 0;  // the next process of a node may have the same address
  std::uint64_t number = 0;
  friend bool operator==(const RouteId&, const RouteId&) = default;
};

struct PeerCall {
  std::string reply_to;
  RouteId id;
  std::uint64_t attempt = 0;
  ClientCall call;
};

struct PeerAnswer {
  RouteId id;
  std::uint64_t attempt = 0;
  CallResult result;  // kUnknown: the receiver does not serve the actor now
  std::string owner;  // the address of the actor's owner, if the receiver knows one
};

// A tool knows a call by actor and call number.
struct ToolRequest {
  std::string actor;
  std::uint64_t call = 0;
  std::uint64_t token = 0;  // a fencing token: the version of the actor's activation row
  std::uint64_t attempt = 0;
  bool is_query = false;  // the tool must not execute the call, and only say whether it has
  std::string tool;
  std::string argument;
  std::int64_t timeout_ms = 0;  // from the start of the tool
};

// Repeats the first four fields of its request.
struct ToolReply {
  std::string actor;
  std::uint64_t call = 0;
  std::uint64_t token = 0;
  std::uint64_t attempt = 0;
  bool is_absent = false;  // of a query: the tool has not executed the call
  std::string value;
  bool has_failed = false;  // the request has ended without an answer
};

// The first four kinds are the steps of a transaction, and take effect only if it commits.
enum class CallFactKind : std::uint8_t {
  kExecute,
  kResume,  // the actor gets a tool's result
  kIntend,  // the preceding step asks for a tool
  kAdopt,   // the activation takes over a predecessor's intent
  kAnswer,  // the owner sends a verdict
  kRead,    // the owner answers a read-only message
  kCallTool,
  kQueryTool,
  kToolDone,
  kToolAbsent,
  kRosterRequest,  // a transaction of the roster is about to leave
  kRosterReturn,
  kReceiveRead,       // a read-only message reaches a node where its actor is not active
  kReadWithoutOwner,  // that node answers it
  kReply,             // the node that was called tells its client that the call is committed, accepted or a mismatch
  kToolReply,         // a tool's reply with a value reaches the node
  kTypeResult,        // what the actor's type itself made of the step that the next fact reports
  kAbandonTool,       // the activation stops waiting for a request that has neither replied nor failed
};

// In the facts about a read, `operation` is its ReadIdOf, and `call` has only the digest of its message.
// In kCallTool and kQueryTool, `call` has the fencing token as its key and IntentDigestOf the request as its data.
// In kTypeResult, `is_known` says that the type returned `after` and `reply`, and did not throw. `before` is the state
// that a rejection leaves, and `outcome` is kFailed if the node's reply is an error.
// In kAbandonTool, `before` is the request's timeout and `after` is its age, both in milliseconds.
struct CallFact {
  CallFactKind kind = CallFactKind::kExecute;
  std::string actor;
  store::OperationId operation;
  Operation call;                                     // of kExecute, kAnswer and kReply; its data is a digest
  Verdict verdict = Verdict::kCommitted;              // of kAnswer and kReply
  actors::ToolClass tool = actors::ToolClass::kOnce;  // of kIntend
  bool is_known = false;                              // of kResume: the tool has replied
  std::uint64_t attempt = 0;                          // of kToolDone and kToolAbsent
  store::Outcome outcome = store::Outcome::kUnknown;  // of kRosterReturn
  bool is_late = false;                               // of kExecute: the call fills a gap below the client's window
  std::uint64_t before = 0;                           // the digest of the state that a step or a read began with
  std::uint64_t after = 0;                            // of the state that a step computed
  std::uint64_t reply = 0;                            // of the reply; of kResume and kToolReply: of the tool's
  std::uint64_t tool_call = 0;                        // of these two, and of a request: its number
};

[[nodiscard]] inline store::OperationId ReadIdOf(const std::string& reply_to, const RouteId& id) {
  return {reply_to, id.process, id.number};
}

struct NodeCounts {
  std::uint64_t executed = 0;  // steps of actors, including those whose commit was rejected
  std::uint64_t reads = 0;
  std::uint64_t forwarded = 0;  // attempts that went to another node
  std::uint64_t accepted = 0;
  std::uint64_t tool_requests = 0;
};

// What the machines want done. The node records the facts before it acts on the rest.
struct Outbox {
  std::vector<CallFact> facts;  // about the transactions below
  std::vector<CallFact> actor_facts;
  std::vector<WalFact> log_facts;
  std::vector<store::Transaction> transactions;
  std::vector<store::ReadRequest> reads;
  std::vector<std::pair<std::string, PeerCall>> calls;  // by address
  std::vector<std::pair<std::string, PeerAnswer>> answers;
  std::vector<MoveInput> moves;          // for the primary; without a target: it shall finish the actor's migration
  std::vector<std::string> inspections;  // actors whose rows the host shall read
  std::vector<ToolRequest> tools;
  std::vector<DiskCommand> disk;
  std::vector<DroppedCall> dropped;
  std::vector<std::pair<CallDone, CallResult>> results;
};

}  // namespace kelpie::machines
