// Calls that a node's log accepts while the node is cut off, so that only its disk has them.
//
//   Backlog backlog(cluster, book);
//   backlog.Accept("n2", 300);   // stop the node, and start it again
//   backlog.Verify("n2");
//
// Nothing else calls their counters, so each count must equal the calls that were accepted. The functions throw what
// LocalCluster::Await throws.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <string>

#include "impl/torture/caller.h"
#include "impl/torture/local_cluster.h"

namespace kelpie::torture {

// Repeats a wait that throws StalledError, up to ten times in all, while the progress changes. It is empty at first.
void WaitWhileProgressing(const std::function<void()>& wait, const std::function<std::string()>& read_progress);

class Backlog {
 public:
  // Requires: both outlive this.
  Backlog(LocalCluster& cluster, CallBook& book);

  // Makes one attempt of the next call, and returns whether the node accepted it.
  bool Offer(const std::string& node);
  void Accept(const std::string& node, std::uint64_t count);
  // The same from all clients at once, so that their calls share the log's syncs. It rounds `count` up to a multiple of
  // 400.
  void AcceptConcurrently(const std::string& node, std::uint64_t count);
  // Waits until the node's process has drained its log. It waits again while the counts rise.
  void AwaitReplay(const std::string& node);
  // Does that, and reads the counts.
  void Verify(const std::string& node);

  // How a count differed from the accepted calls. Empty: none did.
  [[nodiscard]] const std::string& anomaly() const { return anomaly_; }

 private:
  struct Client {
    Caller caller;
    std::string name;
    std::string counter;
    std::uint64_t accepted_count = 0;
    bool is_open = false;  // the next call may have been logged
  };

  static bool Offer(Client& client, const std::string& node);
  std::string ReadCount(const std::string& node, const std::string& counter);
  void VerifyCounter(const std::string& node, const std::string& counter);

  LocalCluster& cluster_;
  std::deque<Client> clients_;  // those of one counter are adjacent
  std::uint64_t turn_ = 0;      // counts the single calls that were accepted
  std::string anomaly_;
};

}  // namespace kelpie::torture
