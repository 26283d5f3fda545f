// Calls that a node's log accepts while the node is cut off, so that only its disk has them.
//
//   Backlog backlog(cluster, book);
//   backlog.Accept("n2", 300);   // stop the node, and start it again
//   backlog.Verify("n2");
//
// Nothing else calls their counter, so its count must equal the calls that were accepted. The functions throw what
// LocalCluster::Await throws.
#pragma once

#include <cstdint>
#include <string>

#include "impl/torture/caller.h"
#include "impl/torture/local_cluster.h"

namespace kelpie::torture {

class Backlog {
 public:
  // A log that opens again drops the calls that wait, so an attempt is short. Requires: both outlive this.
  Backlog(LocalCluster& cluster, CallBook& book)
      : cluster_(cluster), caller_(cluster, book, Caller::kAlternating, cluster.options().ttl_ms / 4) {}

  // Makes one attempt of the next call, and returns whether the node accepted it.
  bool Offer(const std::string& node);
  void Accept(const std::string& node, std::uint64_t count);
  // Waits until the node's process has drained its log.
  void AwaitReplay(const std::string& node);
  // Does that, and reads the count.
  void Verify(const std::string& node);

  // How a count differed from the accepted calls. Empty: none did.
  [[nodiscard]] const std::string& anomaly() const { return anomaly_; }

 private:
  LocalCluster& cluster_;
  Caller caller_;
  std::uint64_t accepted_count_ = 0;
  bool is_open_ = false;  // the next call may have been logged
  std::string anomaly_;
};

}  // namespace kelpie::torture
