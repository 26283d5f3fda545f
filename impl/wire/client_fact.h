// What the clients of a test record, outside the nodes: their requests and outcomes, and what they find at the end.
//
//   AppendRecord({time_ns, ClientStart{clock, window}}, bytes);
//   AppendRecord({time_ns, ClientFact{.kind = ClientFactKind::kSend, .number = 1, .call = call}}, bytes);
//
// All clients of a run share one file, whose order is that of real time. It holds messages and replies, so it is only
// for workloads that carry no user's data.
#pragma once

#include <cstdint>
#include <string>

#include "impl/machines/node/node_types.h"

namespace kelpie::wire {

// The first record of the file.
struct ClientStart {
  std::string clock;         // as in RecordStart
  std::uint64_t window = 0;  // machines::NodeOptions::window of the nodes
};

// How a request ended for its client.
enum class ClientOutcome : std::uint8_t {
  kUnknown,    // it has one effect or none, possibly later
  kCommitted,  // the call was executed once, or was read-only
  kAccepted,   // the call is synced to a node's log
  kRejected,   // the actor has rejected the message
  kMismatch,   // another message was executed under the call's id
  kConflict,   // the node's log has another message under the call's id; the request had no effect
  kExpired,    // the actor no longer has a result for the call's id
  kRefused,    // the request had no effect, and may succeed later
  kInvalid,    // the request had no effect, and will not succeed later
};

enum class ClientFactKind : std::uint8_t {
  kSend,
  kReturn,
  kDrop,      // a node has reported the accepted call as dropped
  kSettle,    // the state of the call's actor after the phase without faults
  kToolRuns,  // what a tool has counted for one tool call of the call's actor
};

struct ClientFact {
  ClientFactKind kind = ClientFactKind::kSend;
  std::uint64_t number = 0;  // of kSend and kReturn: of the request; of kToolRuns: of the tool call
  machines::ClientCall call = {};
  ClientOutcome outcome = ClientOutcome::kUnknown;  // of kReturn; of kSettle: of the last read
  std::string text = {};                            // of kReturn: the reply; of kToolRuns: TOOL=ARGUMENT
  bool is_moving = false;                           // of kSettle: a migration is open
  bool awaits_tool = false;                         // of kSettle: a tool call is open
  std::uint64_t run_count = 0;                      // of kToolRuns
  std::uint64_t absence_count = 0;                  // of kToolRuns: its answers that it had not run
};

}  // namespace kelpie::wire
