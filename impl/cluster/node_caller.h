// Sends the requests of simulated clients to nodes, and records them for KelpieClients.
//
//   NodeCaller caller(world, random, ttl_ms, recorder, submit);
//   caller.Request("n1", call, [](const service::Reply& reply) { ... });
//
// Half of the requests are one attempt through the public service. The others go as `kelpie call` sends them: through
// the codec of the nodes, and with its retries. Both run the code of impl/service.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "impl/service/client_recorder.h"
#include "impl/sim/random.h"
#include "impl/sim/world.h"

namespace kelpie::cluster {

// One attempt, with the result as the node gave it.
struct CallRecord {
  machines::ClientCall call;  // its sequence is 0 if it is read-only
  machines::CallResult result;
  std::int64_t sent_ms = 0;
  std::int64_t ended_ms = 0;
};

// The way into the nodes.
struct CallDoors {
  std::function<bool(const std::string& node)> is_up;
  // `done` is never called if the node dies.
  std::function<void(const std::string& node, machines::ClientCall call, machines::CallDone done)> submit;
};

class NodeCaller {
 public:
  using Done = std::function<void(const service::Reply& reply)>;

  // Requires: the world and the recorder outlive the caller. Timeouts are in proportion to `ttl_ms`.
  NodeCaller(sim::World& world, sim::Random random, std::int64_t ttl_ms, service::ClientRecorder& recorder,
             CallDoors doors)
      : world_(world), random_(random), ttl_ms_(ttl_ms), recorder_(recorder), doors_(std::move(doors)) {}

  // `done` is called once, possibly during a step of the node, so it must not send a request.
  void Request(const std::string& node, const machines::ClientCall& call, Done done);

  [[nodiscard]] std::size_t open_count() const { return open_count_; }
  [[nodiscard]] const std::vector<CallRecord>& history() const { return history_; }

 private:
  struct OpenRequest {
    std::string node;
    machines::ClientCall call;
    Done done;
    std::uint64_t number = 0;
    bool uses_service = false;
    std::int64_t attempts_left = 1;
    service::CallRetries retries = {};
  };

  void Attempt(const std::shared_ptr<OpenRequest>& request);
  void EndAttempt(const std::shared_ptr<OpenRequest>& request, service::Reply reply);
  void SendThroughService(const OpenRequest& request, const Done& done);
  void SendThroughCodec(const OpenRequest& request, const Done& done);
  void Submit(const std::string& node, const machines::ClientCall& call, machines::CallDone done);

  sim::World& world_;
  sim::Random random_;
  std::int64_t ttl_ms_;
  service::ClientRecorder& recorder_;
  CallDoors doors_;
  std::size_t open_count_ = 0;
  std::vector<CallRecord> history_;
};

}  // namespace kelpie::cluster
