// The names and addresses of a cluster's nodes. A node adds its name to the row cluster/nodes, and the others find it
// there, so nobody needs a list at the start.
//
//   roster.Pursue(reading_ms, has_session);
//   if (roster.Take(reading_ms, reply, view)) member.SetNodes(roster.names());
//
// The roster only says whose rows to read; the view decides who is a member. Names are never removed, because a lease
// may still name a node that is gone. Cost: one read of O(nodes) rows in poll_ms.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "impl/machines/node/node_types.h"

namespace kelpie::machines {

class Roster {
 public:
  // Requires: both outlive the roster.
  Roster(const NodeOptions& options, Outbox& out);

  // Nothing is read or written before the process has a session, which shows that the store is its cluster's.
  void Pursue(std::int64_t reading_ms, bool has_session);
  // True: there are new names.
  bool Take(std::int64_t reading_ms, const store::ReadReply& reply, const MemberView& view);
  void Take(const store::TransactionReply& reply);

  [[nodiscard]] std::vector<std::string> names() const { return {names_.begin(), names_.end()}; }
  // Each is empty if it is not known.
  [[nodiscard]] std::string AddressOf(const std::string& node) const;
  [[nodiscard]] std::string PrimaryAddress() const { return AddressOf(primary_); }
  // The roster has kNodeNamesMax names, and this node's is not among them.
  [[nodiscard]] bool is_excluded() const { return is_excluded_; }
  [[nodiscard]] std::int64_t due_ms() const { return due_ms_; }

 private:
  [[nodiscard]] store::OperationId NextOperation() { return {options_.node + ".roster", options_.process, ++number_}; }
  void Register(const store::Row& row);
  void Return(store::Outcome outcome);

  const NodeOptions& options_;
  MembershipOptions timing_;
  Outbox& out_;
  std::set<std::string> names_;
  std::map<std::string, std::string> addresses_;
  std::string primary_;
  bool is_excluded_ = false;
  std::uint64_t number_ = 0;      // of the last request
  store::OperationId in_flight_;  // the transaction without an outcome; its number is 0 if there is none
  std::int64_t due_ms_ = kNeverMs;
};

}  // namespace kelpie::machines
