// The primary's search for work that nobody attends to: open migrations, and actors with an open tool call.
//
//   scan.SetOffice(term, view);          // after every step of the membership
//   scan.TakeProcesses(rows);            // each read of the rows process/<node>
//   scan.Pursue(now);                    // after every input to the node
//
// Such work loses its host only when a process ends, lapses or leaves, and its primary only when the term changes. So a
// new primary reads the grants of all nodes, and later those of each node that one of these happens to. It drives the
// migrations that it finds, and pings an actor that needs an activation, until one answers.
// Cost: O(grants of the node) for each such event, one read at a time, and nothing in between.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "impl/machines/node/router.h"

namespace kelpie::machines {

class ResumeScan {
 public:
  // Requires: all three outlive the scan.
  ResumeScan(const NodeOptions& options, Outbox& out, Router& router)
      : options_(options), timing_(HostOptionsOf(options)), out_(out), router_(router) {}

  // The term is 0 if this node is not the primary.
  void SetOffice(std::uint64_t term, const MemberView& view);
  void TakeProcesses(const store::Rows& rows);
  // The actor may have lost its activation.
  void Check(const std::string& actor);
  // The actor needs an activation.
  void Ping(const env::Moment& now, const std::string& actor);

  void Pursue(const env::Moment& now);
  void Take(const env::Moment& now, const store::ReadReply& reply);
  [[nodiscard]] std::int64_t due_ms() const { return HasReads() ? due_ms_ : kNeverMs; }

 private:
  static constexpr std::uint64_t kRowsPerRead = 64;
  static constexpr std::size_t kStatesPerRead = 12;  // of the largest size, they stay below 4 MiB
  static constexpr std::size_t kPingsMax = 256;      // then the scan waits

  [[nodiscard]] bool HasReads() const;
  // Moves the next part of the scan into keys_.
  void PlanRead();
  [[nodiscard]] bool HasTools(const std::string& actor) const;
  [[nodiscard]] bool Has(Bug bug) const { return options_.bug == bug; }

  const NodeOptions& options_;
  MigrationOptions timing_;
  Outbox& out_;
  Router& router_;
  std::uint64_t term_ = 0;
  MemberView view_;
  std::map<std::string, std::uint64_t> processes_;  // by node: the version of its row when its scan was planned
  std::set<std::string> nodes_;                     // whose scan has not begun
  std::string node_;                                // whose grants are being read
  std::uint64_t next_grant_ = 0;                    // the newest one that has not been read
  std::set<std::string> actors_;                    // whose rows have not been read
  std::vector<store::Key> keys_;                    // of the read that is repeated until it is answered
  std::uint64_t reads_ = 0;
  std::uint64_t first_read_ = 0;  // the number of the first attempt at keys_
  std::int64_t due_ms_ = 0;
  std::map<std::string, bool> pings_;  // by actor; true: it must be checked again afterwards
};

}  // namespace kelpie::machines
