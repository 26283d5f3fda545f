// A folder whose writes and syncs can fail, and which can lose power, for a process that runs unchanged.
//
//   FaultyDisk disk("bin/kelpie-disk.so", "run/data/n1");   // start the process with disk.Environment()
//   disk.Inject(Fault::kFailedSyncs, "wal");                // kill it once disk.hit_count() > 0
//   disk.LosePower([] { return false; });
//
// It remembers across processes what was not synced. Errors throw std::system_error. One thread.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "impl/disk/journal.h"
#include "impl/disk/power_loss.h"

namespace kelpie::disk {

inline constexpr const char* kLibraryName = "kelpie-disk.so";

class FaultyDisk {
 public:
  // The folder need not exist. Requires: one process uses it at a time.
  FaultyDisk(const std::string& library, const std::filesystem::path& folder);
  ~FaultyDisk();
  FaultyDisk(const FaultyDisk&) = delete;
  FaultyDisk& operator=(const FaultyDisk&) = delete;

  // NAME=VALUE, for a child of this process.
  [[nodiscard]] std::vector<std::string> Environment() const;

  // Replaces the fault. It applies under `subfolder`, or everywhere if that is empty.
  void Inject(Fault fault, const std::string& subfolder = "", std::uint64_t pattern = 1);
  // Returns how many calls the last fault has affected.
  [[nodiscard]] std::uint64_t hit_count() const { return journal_->hit_count; }
  // They are valid until the next change. Requires: the process has ended.
  [[nodiscard]] std::vector<JournalEntry> Entries() const { return journal_->Entries(); }
  // Ends the fault too. Returns what UndoUnsynced does. Requires: the process has ended.
  std::uint64_t LosePower(const Survival& survives);

 private:
  std::filesystem::path folder_;
  int library_ = -1;
  int memory_ = -1;
  Journal* journal_ = nullptr;
};

}  // namespace kelpie::disk
