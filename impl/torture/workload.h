// Clients that call the actors of a cluster, each on a thread of its own.
//
//   Workload workload(cluster, book, random);
//   cluster.Await("progress", [&] { return workload.HasServedAllSince(begin_ns); });
//   workload.Stop();
//
// Six clients read and write counters and accounts, one of them under ever new temporary names. They also send messages
// that the actors reject, give calls up, and repeat old ones. One client gives tasks to an agent, one starts the work
// of unattended.h, one sends two messages under each id, and one runs `kelpie call` without an id. One makes deposits
// that wait only for the write-ahead log, and does not ask for their replies, so that nothing but the log can bring
// them to the account. It keeps its name, and holds some calls back until more later ones than the window holds have
// overtaken them. Each request goes to a random node, and two clients go on to the other nodes if that one fails.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <thread>
#include <vector>

#include "impl/server/client.h"
#include "impl/sim/random.h"
#include "impl/torture/caller.h"
#include "impl/torture/local_cluster.h"
#include "impl/torture/unattended.h"

namespace kelpie::torture {

inline constexpr const char* kLoggedAccount = "account:logged";
inline constexpr const char* kAgent = "agent:tasks";

class Workload {
 public:
  // Requires: the cluster's actors are counters, accounts, kLoggedAccount and kAgent. It and the book outlive this.
  Workload(const LocalCluster& cluster, CallBook& book, const sim::Random& random);
  ~Workload() { Stop(); }

  // Every actor has answered a call that began after this reading of NowNs, and a log has accepted one unless
  // StopLoggedCalls was called.
  [[nodiscard]] bool HasServedAllSince(std::int64_t time_ns) const;
  // Also starts no further task of an agent and no migration.
  void StopLoggedCalls();
  // See Unattended::AwaitEnd. Requires: StopLoggedCalls was called.
  [[nodiscard]] Unattended::End AwaitUnattended(LocalCluster& cluster);
  void Stop();

 private:
  struct Session {
    std::string name;
    sim::Random random;
    Caller caller;
  };

  void RunClient(Session& session);
  void RunAgentClient(Session& session);
  void RunLoggingClient(Session& session);
  void RunTwinClient(Session& session);
  void RunScriptClient(Session& session);
  void RunUnattendedClient(Session& session);
  [[nodiscard]] const std::string& DrawNode(Session& session) const;
  // Repeats the call until it is accepted or has a reply, and returns whether it came to that.
  bool Complete(Session& session, const machines::ClientCall& call, const std::atomic<bool>& is_stopping,
                bool may_give_up = false);
  // Sends the calls to one node at once, on one connection, and ignores the outcomes.
  void Burst(server::Client& client, const std::string& node, const std::vector<machines::ClientCall>& calls);

  const LocalCluster& cluster_;
  CallBook& book_;
  Unattended unattended_;
  std::atomic<bool> is_stopping_ = false;
  std::atomic<bool> is_logging_stopped_ = false;
  std::vector<std::thread> threads_;
  std::vector<std::thread> logging_threads_;  // those that StopLoggedCalls ends
};

}  // namespace kelpie::torture
