// The disk of a simulated node with its write-ahead log, and the faults that strike them.
//
//   NodeDisk disk(stage, "n1", cluster, ttl_ms);
//   disk.Open(options);              // for each process
//   disk.Submit(command, deliver);   // `deliver` gets the result later, unless the process dies
//   disk.Crash();
//
// A command may take long, and its writes, sync or listing may fail. A crash may cut a command short, and take the
// power too. The disk is full at times. A process may also stop cleanly, and its closed log may then be damaged. If a
// scan finds that damage, an operator restores the file. Otherwise the next process runs on the damaged log.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "impl/cluster/stage.h"
#include "impl/node/log_worker.h"
#include "impl/sim/disk.h"

namespace kelpie::cluster {

class NodeDisk {
 public:
  using Deliver = std::function<void(const machines::WalInput& result)>;
  using InDoubt = std::function<void(const machines::Operation& operation)>;

  // Requires: the stage outlives the disk. Faults last in proportion to `ttl_ms`.
  NodeDisk(Stage& stage, std::string node, const std::string& cluster, std::int64_t ttl_ms);

  // Only this process reaches the disk from now on, as the lock of a real data directory ensures.
  void Open(const machines::NodeOptions& options);
  void Submit(std::uint64_t process, const machines::DiskCommand& command, Deliver deliver);
  void Crash();
  void FillAgainAndAgain();
  // From now on the sync of a group often fails, and a second fault often strikes the recovery. `in_doubt` gets one
  // operation of each group whose write or sync has failed.
  void AimFaults(InDoubt in_doubt) { in_doubt_ = std::move(in_doubt); }
  void EndFaults();

  [[nodiscard]] bool is_busy() const { return pending_.has_value(); }
  // Why the log could not be read back, which would end a real node. Empty: it always could.
  [[nodiscard]] const std::string& failure() const { return failure_; }

 private:
  [[nodiscard]] bool Strikes(const char* kind, std::int64_t per_thousand);
  [[nodiscard]] std::int64_t FailuresPerThousand() const;
  void Observe(const machines::WalInput& result);
  void DamageClosedLog();
  [[nodiscard]] bool IsReadable(env::Folder& folder) const;
  [[nodiscard]] machines::WalInput Execute(const machines::DiskCommand& command, bool is_cut_short);

  Stage& stage_;
  std::string node_;
  std::int64_t ttl_ms_;
  sim::Random random_;
  sim::Disk disk_;
  wal::LogOptions log_options_;
  machines::NodeOptions node_options_;  // of the last process
  std::unique_ptr<node::LogWorker> worker_;
  std::uint64_t process_ = 0;  // that has the disk; 0: none
  std::optional<machines::DiskCommand> pending_;
  std::uint64_t fault_count_ = 0;
  bool has_faults_ = true;
  bool is_full_ = false;
  bool was_briefly_full_ = false;  // during the last command
  InDoubt in_doubt_;               // empty: faults are not aimed
  std::vector<machines::LogEntry> unsynced_;
  bool is_recovering_ = false;  // from a failed sync
  std::string failure_;
};

}  // namespace kelpie::cluster
