// The thread that owns a node: the real env::Env.
//
//   NodeLoop loop(options, std::move(records), send);
//   loop.Post([&] { loop.node().Move("a1", "n2"); }, size_bytes);   // from any thread
//   const std::string problem = loop.Run(should_stop);
//
// The clock is read once for each input, and the whole step has that time, in the machines and in its records. Nothing
// leaves the process before the records of its step are written.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "impl/node/ownership_node.h"
#include "impl/server/event_log.h"
#include "impl/server/metrics.h"
#include "impl/server/record_files.h"
#include "impl/server/work_queue.h"
#include "impl/sim/random.h"

namespace kelpie::server {

class NodeLoop final : private env::Env {
 public:
  using Task = std::function<void()>;
  // Sends a message to env::kStoreEndpoint or to an address.
  using Sender = std::function<void(const std::string& to, wire::Body body)>;

  // Requires: the log and the metrics outlive the loop.
  NodeLoop(const node::OwnershipOptions& options, std::optional<RecordWriter> records, Sender send, EventLog& log,
           Metrics& metrics);

  // From any thread. The task is lost if too many wait.
  void Post(Task task, std::size_t size_bytes) {
    if (!tasks_.Push(std::move(task), size_bytes)) ++metrics_.messages_dropped;
  }
  void PostAlways(Task task) { tasks_.PushAlways(std::move(task)); }
  // Returns why the node cannot go on, or an empty string once `should_stop` is true.
  [[nodiscard]] std::string Run(const std::function<bool()>& should_stop);

  // For tasks only.
  [[nodiscard]] node::OwnershipNode& node() { return node_; }
  // `reply` is never called if the node does not learn the outcome.
  void Call(const std::string& actor, std::function<void(wire::CallReply)> reply);
  // Adds a record to the present step, if the node records.
  void Record(wire::RecordBody record);
  void Fail(const std::string& problem) { problem_ = problem; }

 private:
  env::Moment Now() override { return {now_ns_ / kNsPerMs, random_.Bits()}; }
  void Send(const std::string& to, env::MessagePtr message) override;
  void WakeAt(std::int64_t reading_ms) override { wake_ms_ = reading_ms; }

  [[nodiscard]] node::OwnershipNode::Hooks MakeHooks();
  void Step(const Task& task);
  void ReleaseOutputs();
  void PublishStatus();

  std::optional<RecordWriter> records_;
  Sender send_;
  EventLog& log_;
  Metrics& metrics_;
  sim::Random random_;
  WorkQueue<Task> tasks_;
  std::int64_t now_ns_ = 0;
  std::int64_t wake_ms_ = 0;
  std::vector<Task> outputs_;
  std::map<std::uint64_t, std::function<void(wire::CallReply)>> calls_;
  std::uint64_t last_call_ = 0;
  machines::MembershipStatus status_;  // as last logged
  std::string problem_;
  node::StepRecorder recorder_;
  node::OwnershipNode node_;
};

}  // namespace kelpie::server
