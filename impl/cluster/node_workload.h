// The clients and tools of a simulated cluster of nodes.
//
//   NodeClients clients(world, random, options, caller, doors);
//   clients.Start();
//
// A client calls any node, and mostly repeats a call at another one until it has a verdict. Some calls are sent twice
// at once, again long after their verdict, or with another message under the same sequence. Some are held back until
// later calls have overtaken them: more than the window holds, more than leave their gaps open, or those of younger
// temporary clients. Some messages have any bytes, up to just beyond the limit. The last of three or more actors gets
// its first call at one node while another one is asked to read it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "impl/cluster/node_caller.h"
#include "impl/machines/node/node_types.h"
#include "impl/sim/random.h"
#include "impl/sim/world.h"

namespace kelpie::cluster {

struct NodeClientsOptions {
  std::vector<std::string> nodes;
  std::vector<std::string> actors;
  std::size_t clients = 3;
  std::size_t window = 3;      // of the nodes
  std::int64_t ttl_ms = 1000;  // all pauses are in proportion to it
};

struct NodeDoors {
  std::function<void(const std::string& node, const std::string& actor, const std::string& target)> move;
  std::function<bool(const std::string& node)> is_serving;
  // The store's replies to the node are held back for so long.
  std::function<void(const std::string& node, std::int64_t ms)> stall;
};

class NodeClients {
 public:
  // Requires: the world and the caller outlive the clients.
  NodeClients(sim::World& world, sim::Random random, NodeClientsOptions options, NodeCaller& caller, NodeDoors doors)
      : world_(world), random_(random), options_(std::move(options)), caller_(caller), doors_(std::move(doors)) {}

  void Start();
  // The client of the last call that the node accepted repeats it there, while the node recovers its log. Others
  // have waited to read there.
  void Restarted(const std::string& node);
  // The node's log has failed with this call in it, and the client still waits. It repeats the call before the log is
  // opened again, and after another message has taken the call's id there.
  void LogFailed(const std::string& node, machines::ClientCall call);
  // No further calls, repetitions or moves.
  void Finish() { is_finished_ = true; }
  // After Finish: reads the actor at any node, up to so many times until it answers.
  void ReadAtEnd(const std::string& actor, int tries, std::function<void(service::Outcome outcome)> done);
  // After Finish: sends the last calls that have no verdict once more, so that a reply shows whether they had an
  // effect.
  void RepeatOpenCalls();

 private:
  static constexpr int kAttemptsMax = 4;
  static constexpr std::size_t kRepeatsAtEndMax = 64;

  void CallAgainAndAgain(const std::string& client);
  void MoveAgainAndAgain();
  void MoveFromPredecessor(const std::string& node);
  [[nodiscard]] std::vector<std::string> ServingNodes() const;
  void RaceForNewActor(const std::string& actor, int tries);
  void RepeatAfterRead(const machines::ClientCall& refused);
  void DisplaceAndRepeat(const std::string& node, const machines::ClientCall& call, int tries);
  void OvertakeOwnCall(const std::string& client);
  // New clients call one actor at one node, at about the same time.
  void CallInBurst();
  // Its results share a row with those of all others.
  [[nodiscard]] std::string NewTemporaryClient();
  [[nodiscard]] machines::ClientCall NextCall(const std::string& client);
  [[nodiscard]] std::string MessageFor(const std::string& actor);
  void Send(const machines::ClientCall& call, int attempts) { SendTo(Any(options_.nodes), call, attempts); }
  void SendTo(const std::string& node, const machines::ClientCall& call, int attempts);
  [[nodiscard]] const std::string& Any(const std::vector<std::string>& names) {
    return names[random_.Below(names.size())];
  }

  sim::World& world_;
  sim::Random random_;
  NodeClientsOptions options_;
  NodeCaller& caller_;
  NodeDoors doors_;
  std::map<std::string, std::vector<machines::ClientCall>> sent_;  // by stream, in the order of sequences
  std::map<std::string, machines::ClientCall> last_accepted_;      // by node
  std::vector<machines::ClientCall> without_verdict_;              // in the order of their first request
  std::uint64_t burst_clients_ = 0;
  std::uint64_t temporary_clients_ = 0;
  std::uint64_t argument_count_ = 0;
  bool is_finished_ = false;
};

// Tools that reply late, twice or never. Some calls fail, before or after their effect.
class NodeTools {
 public:
  using Reply = std::function<void(const machines::ToolReply& reply)>;
  struct Runs {
    std::map<std::string, std::uint64_t> counts;  // by TOOL=ARGUMENT; a correct node gives a call only one
    std::uint64_t absence_count = 0;              // answers to queries that the tool had not run
  };

  NodeTools(sim::World& world, sim::Random random, std::int64_t ttl_ms)
      : world_(world), random_(random), ttl_ms_(ttl_ms) {}

  void Request(const machines::ToolRequest& request, const Reply& reply);
  // By actor and call number.
  [[nodiscard]] const std::map<std::pair<std::string, std::uint64_t>, Runs>& runs() const { return runs_; }

 private:
  void Execute(const machines::ToolRequest& request, const Reply& reply);
  [[nodiscard]] std::int64_t DrawArrivalMs();

  sim::World& world_;
  sim::Random random_;
  std::int64_t ttl_ms_;
  std::map<std::pair<std::string, std::uint64_t>, Runs> runs_;
};

}  // namespace kelpie::cluster
