#include "impl/cluster/run_recording.h"

#include <algorithm>
#include <utility>

namespace kelpie::cluster {

RunRecording::RunRecording(wire::RecordStart start, Stage& stage) : start_(std::move(start)), stage_(stage) {
  const std::size_t file = AddFile("", start_.ttl_ms);
  stage_.store.OnCommit([this, file](const store::CommitRecord& commit) { Append(file, commit); });
  stage_.store.OnDecided([this, file](const store::Transaction& request) { Append(file, wire::Received{request}); },
                         [this](const store::Decision& decision) {
                           commits_[decision.transaction.label] +=
                               decision.reply.outcome == store::Outcome::kOk ? 1 : 0;
                         });
}

node::OwnershipObserver& RunRecording::AddProcess(const std::string& node) {
  return recorders_.emplace_back(AddFileOf(node));
}

node::StepRecorder::Sink RunRecording::AddFileOf(const std::string& node, std::optional<std::int64_t> ttl_ms) {
  const std::size_t file = AddFile(node, ttl_ms.value_or(start_.ttl_ms));
  return [this, file](wire::RecordBody body) { Append(file, std::move(body)); };
}

std::size_t RunRecording::AddFile(const std::string& node, std::int64_t ttl_ms) {
  const std::size_t file = files_.size();
  files_.push_back({(node.empty() ? "store" : node) + "." + std::to_string(file), ""});
  wire::RecordStart start = start_;
  start.node = node;
  start.ttl_ms = ttl_ms;
  Append(file, std::move(start));
  return file;
}

node::StepRecorder::Sink RunRecording::AddFileOfClients() {
  files_.push_back({"clients.1", ""});
  return [this, file = files_.size() - 1](wire::RecordBody body) { Append(file, std::move(body)); };
}

void RunRecording::Append(std::size_t file, wire::RecordBody body) {
  if (std::exchange(clocks_ms_, stage_.world.now_ms()) != stage_.world.now_ms()) {
    wire::Clocks clocks;
    for (const std::string& node : start_.cluster.members) clocks.readings_us.push_back(stage_.NodeClock(node));
    wire::AppendRecord({NextTimeNs(), std::move(clocks)}, files_.front().bytes);
  }
  wire::AppendRecord({NextTimeNs(), std::move(body)}, files_[file].bytes);
}

std::int64_t RunRecording::NextTimeNs() { return time_ns_ = std::max(time_ns_ + 1, stage_.world.now_ms() * 1'000'000); }

}  // namespace kelpie::cluster
