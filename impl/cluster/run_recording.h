// The raw records of a simulated run, in the files that real processes would write.
//
//   RunRecording recording(start, stage);
//   OwnershipNode node(options, env, recording.AddProcess("n1"), hooks);
//   Projector::Open(recording.files());
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "impl/cluster/stage.h"
#include "impl/node/ownership_observer.h"
#include "impl/node/projector.h"

namespace kelpie::cluster {

class RunRecording {
 public:
  // Takes over the hooks of the stage's store. Requires: the stage outlives the recording.
  RunRecording(wire::RecordStart start, Stage& stage);

  // The observer lives as long as the recording.
  [[nodiscard]] node::OwnershipObserver& AddProcess(const std::string& node);
  // The same for a process that writes records itself. Without a TTL, the process has the run's.
  [[nodiscard]] node::StepRecorder::Sink AddFileOf(const std::string& node,
                                                   std::optional<std::int64_t> ttl_ms = std::nullopt);
  // The file of the clients, which has no record yet.
  [[nodiscard]] node::StepRecorder::Sink AddFileOfClients();
  [[nodiscard]] const std::vector<node::RecordFile>& files() const { return files_; }
  // How many transactions the store has committed, by label.
  [[nodiscard]] const std::map<std::string, std::uint64_t>& commits() const { return commits_; }

 private:
  std::size_t AddFile(const std::string& node, std::int64_t ttl_ms);
  void Append(std::size_t file, wire::RecordBody body);
  // Simulated time has whole milliseconds. The nanoseconds count the records within one, which keeps their order.
  [[nodiscard]] std::int64_t NextTimeNs();

  wire::RecordStart start_;
  Stage& stage_;
  std::vector<node::RecordFile> files_;  // the first has the store's records and the clocks
  std::deque<node::StepRecorder> recorders_;
  std::map<std::string, std::uint64_t> commits_;
  std::int64_t clocks_ms_ = 0;  // when the clocks were last recorded
  std::int64_t time_ns_ = 0;
};

}  // namespace kelpie::cluster
