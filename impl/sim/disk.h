// A disk of the simulated world: one folder, whose files may lose what was not synced.
//
//   Disk disk(random.Split("disk/n1"));
//   disk.FailNextSync();             // and what it covered is never kept
//   disk.LosePower();                // of what was not synced, a part is left: perhaps half a record
//
// A process that is killed loses nothing here; a machine that loses power keeps what was synced, and of the rest of
// each file the first bytes up to a place drawn at random, sometimes with some pages behind it. After a sync that
// failed, the system takes the pages for clean: reads see them, later syncs succeed and keep nothing of that file.
// Names are as durable as their folder's last sync, which only Publish does: of the files that were made, renamed or
// removed since then, each change is there after a loss of power, or is not, whatever became of the others.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "impl/env/files.h"
#include "impl/sim/random.h"

namespace kelpie::sim {

class Disk final : public env::Folder {
 public:
  explicit Disk(Random random) : random_(random), names_random_(random.Split("names")) {}

  // The next sync, or the one after `others` more, fails.
  void FailNextSync(std::uint64_t others = 0) { failing_sync_ = syncs_ + others + 1; }
  void FailNextList() { fails_list_ = true; }
  // Nothing more can be made or made larger, until there is room again.
  void SetFull(bool is_full) { is_full_ = is_full; }
  // Changes (making, writing, syncing, removing; publishing is two, a renaming and a sync of the folder) from this one
  // on fail and do nothing; the first one is 1. A write that is cut off may have left a part.
  void CrashAt(std::uint64_t change) { crash_at_ = change; }
  void LosePower();
  [[nodiscard]] std::uint64_t changes() const { return changes_; }
  [[nodiscard]] std::uint64_t syncs() const { return syncs_; }
  [[nodiscard]] std::uint64_t refusals() const { return refusals_; }  // because it was full

  // What survives a loss of power for sure; as a reader sees it; whether a failed sync dropped pages of it.
  [[nodiscard]] std::string DurableBytes(const std::string& name) const;
  [[nodiscard]] bool IsStale(const std::string& name) const;
  // Behind the machines' backs. Decay: of what was synced, one bit somewhere, or a sector that reads as zeros or as
  // anything. Says where; empty: there is nothing yet.
  std::string Decay(Random& random);
  void Damage(const std::string& name, std::uint64_t offset, char bits);

  env::FileStatus List(std::vector<std::string>& names) override;
  env::FileStatus Create(const std::string& name, std::uint64_t reserved, std::unique_ptr<env::File>& file) override;
  env::FileStatus Open(const std::string& name, std::unique_ptr<env::File>& file) override;
  env::FileStatus Read(const std::string& name, std::string& bytes) override;
  env::FileStatus Publish(const std::string& name, const std::string& as) override;
  env::FileStatus Remove(const std::string& name) override;

 private:
  class OpenFile;
  struct Content {
    std::string bytes;    // as reads see them
    std::string durable;  // as power failures leave them
    bool is_stale = false;
  };
  using Files = std::map<std::string, std::shared_ptr<Content>>;
  // What one call does to the names, all of it or nothing. No content: the name is gone.
  using NameChange = std::vector<std::pair<std::string, std::shared_ptr<Content>>>;
  static void Apply(const NameChange& change, Files& files);
  void Rename(NameChange change);
  void LoseNames();
  [[nodiscard]] env::FileStatus Change(const char* what);
  [[nodiscard]] env::FileStatus Full(const std::string& what);
  [[nodiscard]] env::FileStatus Write(Content& content, std::uint64_t offset, std::string_view bytes);
  [[nodiscard]] env::FileStatus Sync(Content& content);

  Random random_;
  Random names_random_;
  Files files_;                       // as a reader sees them
  Files durable_files_;               // as the folder's last sync left their names
  std::vector<NameChange> unsynced_;  // to the names, since then
  std::uint64_t changes_ = 0;
  std::uint64_t syncs_ = 0;
  std::uint64_t refusals_ = 0;
  std::uint64_t failing_sync_ = 0;
  std::uint64_t crash_at_ = UINT64_MAX;
  bool is_full_ = false;
  bool fails_list_ = false;
};

}  // namespace kelpie::sim
