// The events of KelpieNodeFences in a run of nodes: which rows a transaction compares and writes.
//
//   emitter.Request(tag, actor, transaction);
//
// Rows are named relative to the sender and the actor. Transactions that then look alike are shown once, so a run of
// any length has a few dozen such events.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "impl/node/event_writer.h"
#include "impl/store/transaction.h"

namespace kelpie::node {

inline constexpr const char* kNodeFencesSpec = "KelpieNodeFences";

class NodeFenceEmitter {
 public:
  // Requires: the writer outlives the emitter.
  explicit NodeFenceEmitter(EventWriter& writer) : writer_(writer) {}

  // `actor` is empty for a transaction of membership.
  void Request(const Tag& tag, const std::string& actor, const store::Transaction& transaction);

 private:
  using Rows = std::set<std::pair<std::string, std::size_t>>;

  EventWriter& writer_;
  std::set<std::tuple<std::string, Rows, Rows>> shown_;
};

}  // namespace kelpie::node
