// Orders the records of processes that share no clock (docs/adr/0027-runs-on-several-hosts.md).
//
//   CausalOrder order(ttls, rho_per_thousand, committed, std::move(sources));
//   while (const std::optional<CausalOrder::Item> item = order.Next()) Apply(item->record, order.clocks_ms());
//
// A node's record follows its earlier ones and the commits that it has seen, itself or through a message. A reply to
// a client follows the owner's answer. A commit
// follows its request, and comes as late as that allows. The end of a wait follows the end of the session that it
// waited for, which the bound on clock rates guarantees. No reading of one clock is ever compared with that of another.
// Memory: the records.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "impl/node/session_ttls.h"
#include "impl/wire/record.h"

namespace kelpie::node {

class CausalOrder {
 public:
  struct Source {
    std::string node;  // empty: the store
    std::string clock;
    std::vector<wire::Record> records;
  };
  struct Item {
    std::size_t source = 0;
    wire::Record record;
  };

  // Requires: the sources of one node are in the order of its processes, and `ttls` and `committed` outlive this.
  CausalOrder(const SessionTtls& ttls, std::int64_t rho_per_thousand, const std::set<store::OperationId>& committed,
              std::vector<Source> sources);

  // A record whose cause is missing comes when nothing else can, so that its reader reports the gap.
  [[nodiscard]] std::optional<Item> Next();
  // By node: the least reading that its clock can have at the last record, which is exact for that record's node.
  // After a boot, a node's readings are shifted so that they go on from here.
  [[nodiscard]] const std::map<std::string, std::int64_t>& clocks_ms() const { return clocks_ms_; }
  // How often they have changed.
  [[nodiscard]] std::int64_t tick_count() const { return tick_count_; }

 private:
  struct Session {
    std::uint64_t version = 0;
    std::int64_t at_ms = 0;  // of a wait: its end, on the observer's clock; otherwise the holder's deadline
  };
  struct Node {
    std::deque<Item> items;
    std::string clock;  // of the last process with a session
    std::int64_t shift_ms = 0;
    Session session;
    std::map<std::string, Session> waits;  // by peer
  };
  using Readings = std::map<std::string, std::int64_t>;

  // None: the node has no further record on its present clock.
  [[nodiscard]] std::optional<std::int64_t> NextReading(const Node& node) const;
  // The commits and the answer that its next record rests on have been taken.
  [[nodiscard]] bool HasCauses(const Node& node) const;
  [[nodiscard]] bool IsCommitRequested() const;
  // The readings that follow if the node takes its next record. None: an earlier record of another node comes first.
  [[nodiscard]] std::optional<Readings> ReadingsAfter(const std::string& name) const;
  [[nodiscard]] Item TakeOfNode(const std::string& name, const Readings& readings);
  [[nodiscard]] Item TakeOfStore();
  void NoteFact(const std::string& name, machines::MembershipFact& fact);

  const std::set<store::OperationId>& committed_;
  const SessionTtls& ttls_;
  std::int64_t rho_per_thousand_;
  std::vector<std::string> clock_names_;  // by source
  std::map<std::string, Node> nodes_;
  std::deque<Item> of_store_;
  std::uint64_t commit_version_ = 0;
  std::set<store::OperationId> requested_;
  std::set<std::tuple<std::string, std::uint64_t, std::uint64_t, std::uint64_t>> untaken_answers_;
  std::map<store::OperationId, std::int64_t> sent_at_ms_;  // of the requests for sessions that will commit
  Readings clocks_ms_;
  std::int64_t tick_count_ = 0;
};

}  // namespace kelpie::node
