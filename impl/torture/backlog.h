// Calls that a node's log accepts while the node is cut off, so that only its disk has them.
//
//   Backlog backlog(cluster);
//   backlog.Accept("n2", 300);   // stop the node, and start it again
//   backlog.Verify("n2");
//
// Nothing else calls their counter, so its count must equal the calls that were accepted. The functions throw what
// LocalCluster::Await throws.
#pragma once

#include <cstdint>
#include <string>

#include "impl/server/client.h"
#include "impl/torture/local_cluster.h"

namespace kelpie::torture {

class Backlog {
 public:
  // Requires: the cluster outlives this.
  explicit Backlog(LocalCluster& cluster) : cluster_(cluster), client_(cluster.client_tls()) {}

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
  server::Client client_;
  std::uint64_t accepted_count_ = 0;
  bool is_open_ = false;  // the next call may have been logged
  std::string anomaly_;
};

}  // namespace kelpie::torture
