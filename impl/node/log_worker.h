// Carries out a node's disk commands on its write-ahead log. It blocks, so a real process gives it a thread.
//
//   LogWorker worker(options, folder, cluster_id);
//   node.OnDisk(worker.Execute(command));
#pragma once

#include <cstdint>
#include <string>

#include "impl/env/files.h"
#include "impl/machines/node/node_types.h"
#include "impl/wal/log.h"

namespace kelpie::node {

class LogWorker {
 public:
  // Decided calls leave the log, and the node's memory, with each new segment.
  static constexpr std::uint64_t kSegmentBytes = std::uint64_t{64} * 1024;

  // Requires: the folder outlives the worker, and no other process uses it.
  LogWorker(const machines::NodeOptions& options, env::Folder& folder, const std::string& cluster)
      : LogWorker(options, folder, wal::LogOptions{.cluster = cluster, .segment_bytes = kSegmentBytes}) {}
  LogWorker(const machines::NodeOptions& options, env::Folder& folder, wal::LogOptions log_options);
  // `padding` follows each operation in its record, and is not read back.
  LogWorker(env::Folder& folder, wal::LogOptions options, const machines::WalPolicy& policy, std::string padding);

  [[nodiscard]] machines::WalInput Execute(const machines::DiskCommand& command);
  // Marks where the log ends, so that the next scan takes no damage for a torn write.
  [[nodiscard]] wal::Status Close() { return log_.Close(); }
  // Why the log cannot be opened, if trying again does not help: it is damaged, newer or of another cluster. The
  // process should end with this text. Empty: there is no such reason.
  [[nodiscard]] const std::string& failure() const { return failure_; }
  // Of the last scan or opening.
  [[nodiscard]] const wal::Status& opening() const { return opening_; }

 private:
  [[nodiscard]] machines::ScannedInput Scan();
  [[nodiscard]] machines::AppendedInput Append(const machines::DiskCommand& command);
  [[nodiscard]] machines::SyncedInput Sync(const machines::DiskCommand& command);
  bool Opens(const wal::Status& status);

  wal::Log log_;
  std::string padding_;
  wal::Status opening_;
  std::string failure_;
};

}  // namespace kelpie::node
