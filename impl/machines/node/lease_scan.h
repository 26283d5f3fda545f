// Finds the leases of a leaving node, including those of its earlier processes, so that the host can release them.
//
//   scan.Pursue(reading_ms, member.is_leaving());   // puts actors into Outbox::inspections
//
// It reads the node's grants from the newest to the oldest, and starts over until load/<node> is zero.
// Cost: O(grants since the node's oldest remaining lease), and nothing while the node is not leaving.
#pragma once

#include <cstdint>

#include "impl/machines/node/node_types.h"

namespace kelpie::machines {

class LeaseScan {
 public:
  // Requires: both outlive the scan.
  LeaseScan(const NodeOptions& options, Outbox& out) : options_(options), timing_(HostOptionsOf(options)), out_(out) {}

  void Pursue(std::int64_t reading_ms, bool is_leaving);
  void Take(std::int64_t reading_ms, const store::ReadReply& reply);
  [[nodiscard]] std::int64_t due_ms() const { return due_ms_; }

 private:
  static constexpr std::uint64_t kGrantsPerRead = 64;

  const NodeOptions& options_;
  MigrationOptions timing_;
  Outbox& out_;
  std::uint64_t reads_ = 0;
  std::uint64_t next_ = 0;  // the newest grant that this pass has not read; 0: the next read starts a pass
  std::int64_t due_ms_ = kNeverMs;
};

}  // namespace kelpie::machines
