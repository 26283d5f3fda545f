// Clients that call the actors of a cluster, each on a thread of its own, and keep what they see.
//
//   Workload workload(cluster, random);
//   cluster.Await("progress", [&] { return workload.HasServedAllSince(begin_ns); });
//   const std::vector<ClientCall> history = workload.Stop();
//
// Six clients read and write counters and accounts, one of them under ever new temporary names. One gives tasks to an
// agent, and one starts the work of unattended.h. One makes deposits that wait only for the write-ahead log, and never
// asks for their replies, so that nothing but the log can bring them to the account. It keeps its name, and holds some
// calls back until more later ones than the window holds have overtaken them.
// Each attempt goes to a random node, and a client repeats a call under the same id until it has an outcome.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "impl/server/client.h"
#include "impl/sim/random.h"
#include "impl/torture/history.h"
#include "impl/torture/local_cluster.h"
#include "impl/torture/unattended.h"

namespace kelpie::torture {

inline constexpr const char* kLoggedAccount = "account:logged";
// Only the nemesis calls this counter, so its owner has no commit in flight that would stop it from answering a read.
inline constexpr const char* kQuietCounter = "quiet";
inline constexpr const char* kAgent = "agent:tasks";

struct CallCounts {
  std::uint64_t committed = 0;  // attempts, including those of reads
  std::uint64_t accepted = 0;
  std::uint64_t unknown = 0;
  std::uint64_t not_executed = 0;
};

class Workload {
 public:
  // Requires: the cluster's actors are counters, accounts, kLoggedAccount and kAgent.
  Workload(const LocalCluster& cluster, const sim::Random& random);
  ~Workload() { Join(); }

  // Every actor has answered a call that began after this reading of NowNs, and a log has accepted one unless
  // StopLoggedCalls was called.
  [[nodiscard]] bool HasServedAllSince(std::int64_t time_ns) const;
  // Returns how many calls the log of the node with this client address has accepted.
  [[nodiscard]] std::uint64_t AcceptedAt(const std::string& address) const;
  // Each makes one attempt at that address, on the caller's thread. A write is repeated by the next one until it
  // commits.
  bool WriteQuietCounter(const std::string& address);
  void ReadQuietCounter(const std::string& address);
  // Returns whether the call was committed or accepted.
  bool CallOnce(const std::string& address, const machines::ClientCall& call) {
    return AttemptAt(address, quiet_, call).has_value();
  }
  // Also starts no further unattended work.
  void StopLoggedCalls();
  // See Unattended::AwaitEnd. Requires: StopLoggedCalls was called.
  [[nodiscard]] std::string AwaitUnattended(LocalCluster& cluster);
  // The logs have replayed all that they accepted, so each accepted call must have taken effect by now.
  void NoteReplayed();
  [[nodiscard]] std::vector<ClientCall> Stop();
  [[nodiscard]] CallCounts counts() const;

 private:
  struct Session {
    std::string name;
    sim::Random random;
    std::int64_t timeout_ms = 0;
    server::Client client = server::Client();
  };

  void RunClient(Session& session);
  void RunAgentClient(Session& session);
  void RunLoggingClient(Session& session);
  void RunUnattendedClient(Session& session);
  // Returns the reply, or nothing if the call was not committed or accepted.
  std::optional<std::string> AttemptAt(const std::string& address, Session& session, const machines::ClientCall& call);
  std::optional<std::string> Attempt(Session& session, const machines::ClientCall& call) {
    return AttemptAt(addresses_[session.random.Below(addresses_.size())], session, call);
  }
  // Sends the calls to one node at once, and ignores the outcomes.
  void Burst(Session& session, const std::vector<machines::ClientCall>& calls);
  void Complete(Session& session, const machines::ClientCall& call, const std::atomic<bool>& is_stopping);
  void Join();

  std::vector<std::string> actors_;
  std::vector<std::string> addresses_;
  Session quiet_;
  Unattended unattended_;
  std::uint64_t quiet_writes_ = 0;
  mutable std::mutex mutex_;
  std::vector<ClientCall> history_;
  std::vector<std::size_t> accepted_;                 // indices into the history
  std::map<std::string, std::int64_t> served_ns_;     // by actor: the latest begin of a committed call
  std::int64_t accepted_ns_ = 0;                      // the latest begin of an accepted call
  std::map<std::string, std::uint64_t> accepted_at_;  // by address
  CallCounts counts_;
  std::atomic<bool> is_stopping_ = false;
  std::atomic<bool> is_logging_stopped_ = false;
  std::vector<std::thread> threads_;
  std::thread logging_thread_;
  std::thread unattended_thread_;
};

}  // namespace kelpie::torture
