// The events of KelpieNodeCalls in a run of nodes: the digests of states, messages and replies.
//
//   emitter.Committed(actor, steps_of_the_commit);
//   emitter.Fact(tag, fact);   // about a read or a reply
//
// Each digest is one that a node recorded, except that of a stored state, which comes from the store's row. Reads are
// numbered as they first occur. Memory: O(reads).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "impl/machines/node/node_types.h"
#include "impl/node/emit.h"
#include "impl/node/event_writer.h"

namespace kelpie::node {

inline constexpr const char* kNodeCallsSpec = "KelpieNodeCalls";

class NodeCallEmitter {
 public:
  // Shows the initial state, so that a run without calls has an event too. Requires: the arguments outlive the emitter.
  NodeCallEmitter(const WorldView& view, EventWriter& writer);

  // Requires: the view has the rows after the commit, and they are well formed.
  void Committed(const std::string& actor, const std::vector<machines::CallFact>& facts);
  // Requires: the fact is kRead, kReceiveRead, kReadWithoutOwner, kReply or kToolReply.
  void Fact(const Tag& tag, const machines::CallFact& fact);

 private:
  const WorldView& view_;
  EventWriter& writer_;
  std::map<store::OperationId, std::uint64_t> reads_;
};

}  // namespace kelpie::node
