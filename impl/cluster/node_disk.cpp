#include "impl/cluster/node_disk.h"

#include <limits>
#include <utility>
#include <vector>

#include "impl/cluster/node_settings.h"

namespace kelpie::cluster {
namespace {

// In a run with failing syncs.
constexpr std::int64_t kScanFailurePerThousand = 100;
constexpr std::int64_t kSlowCommandPerThousand = 30;
constexpr std::int64_t kBrieflyFullPerThousand = 400;  // of syncs in a run with full disks; few need space
constexpr std::int64_t kCutCommandPerThousand = 700;   // of crashes during a command
constexpr std::int64_t kChangesOfCommandMax = 6;       // making a segment takes about so many
constexpr std::int64_t kCleanStopPerThousand = 250;
constexpr std::int64_t kDamagePerThousand = 800;  // of clean stops
constexpr std::int64_t kAimedFailurePerThousand = 150;

// A folder for reading, in which one file is missing.
class FolderWithout final : public env::Folder {
 public:
  FolderWithout(env::Folder& folder, std::string name) : folder_(folder), name_(std::move(name)) {}

  env::FileStatus List(std::vector<std::string>& names) override {
    env::FileStatus status = folder_.List(names);
    std::erase(names, name_);
    return status;
  }
  env::FileStatus Read(const std::string& name, std::string& bytes) override { return folder_.Read(name, bytes); }
  env::FileStatus Create(const std::string&, std::uint64_t, std::unique_ptr<env::File>&) override { return Refusal(); }
  env::FileStatus Open(const std::string&, std::unique_ptr<env::File>&) override { return Refusal(); }
  env::FileStatus Publish(const std::string&, const std::string&) override { return Refusal(); }
  env::FileStatus Remove(const std::string&) override { return Refusal(); }

 private:
  static env::FileStatus Refusal() { return {env::FileTrouble::kFailed, "the folder is read-only"}; }

  env::Folder& folder_;
  std::string name_;
};

}  // namespace

NodeDisk::NodeDisk(Stage& stage, std::string node, const std::string& cluster, std::int64_t ttl_ms)
    : stage_(stage),
      node_(std::move(node)),
      ttl_ms_(ttl_ms),
      random_(stage.random.Split("disk faults/" + node_)),
      disk_(stage.random.Split("disk/" + node_)),
      log_options_(DrawLogOptions(stage.random.Split("log/" + node_), cluster)) {}

void NodeDisk::Open(const machines::NodeOptions& options) {
  process_ = options.process;
  node_options_ = options;
  worker_ = std::make_unique<node::LogWorker>(options, disk_, log_options_);
}

bool NodeDisk::Strikes(const char* kind, std::int64_t per_thousand) {
  return has_faults_ && random_.Chance(per_thousand) &&
         stage_.world.Strikes(std::string("disk:") + kind + ":" + node_ + ":" + std::to_string(++fault_count_));
}

void NodeDisk::Submit(std::uint64_t process, const machines::DiskCommand& command, Deliver deliver) {
  if (process != process_) return;
  pending_ = command;
  const std::int64_t failures = FailuresPerThousand();
  std::int64_t takes_ms = random_.Between(1, command.kind == machines::DiskCommandKind::kAppend ? 3 : 20);
  if (failures > 0 && Strikes("slow", kSlowCommandPerThousand)) takes_ms += random_.Between(1, ttl_ms_);
  stage_.world.Schedule(stage_.world.now_ms() + takes_ms, [=, this, deliver = std::move(deliver)] {
    if (process != process_) return;
    pending_.reset();
    if (Strikes("sync", failures)) disk_.FailNextSync();
    const bool is_scan = command.kind == machines::DiskCommandKind::kScan;
    if (is_scan && failures > 0 && Strikes("scan", kScanFailurePerThousand)) disk_.FailNextList();
    // An append needs space after a sync has failed to make the next segment, so the disk stays full for both.
    const bool may_fill = command.kind == machines::DiskCommandKind::kSync && stage_.faults.disk_full_gap_ms > 0;
    const bool fills = may_fill && Strikes("briefly-full", kBrieflyFullPerThousand);
    disk_.SetFull(std::exchange(was_briefly_full_, fills) || fills || is_full_);
    const machines::WalInput result = Execute(command, Strikes("write", failures / 2));
    if (in_doubt_) Observe(result);
    deliver(result);
  });
}

std::int64_t NodeDisk::FailuresPerThousand() const {
  return is_recovering_ || !unsynced_.empty() ? kAimedFailurePerThousand : stage_.faults.sync_failure_per_thousand;
}

void NodeDisk::Observe(const machines::WalInput& result) {
  const std::vector<machines::LogEntry> group = std::exchange(unsynced_, {});
  if (const auto* appended = std::get_if<machines::AppendedInput>(&result)) unsynced_ = appended->entries;
  if (const auto* synced = std::get_if<machines::SyncedInput>(&result)) {
    is_recovering_ = !synced->ok;
    if (!synced->ok && !group.empty()) in_doubt_(group[random_.Below(group.size())].operation);
  }
}

machines::WalInput NodeDisk::Execute(const machines::DiskCommand& command, bool is_cut_short) {
  if (is_cut_short) {
    const std::int64_t changes_max = random_.Chance(500) ? 1 : kChangesOfCommandMax;
    disk_.CrashAt(disk_.changes() + static_cast<std::uint64_t>(random_.Between(1, changes_max)));
  }
  machines::WalInput result = worker_->Execute(command);
  disk_.CrashAt(std::numeric_limits<std::uint64_t>::max());
  if (failure_.empty() && !worker_->failure().empty()) {
    failure_ = "the log of " + node_ + " cannot be read: " + worker_->failure();
  }
  return result;
}

void NodeDisk::Crash() {
  if (Strikes("stop", kCleanStopPerThousand)) {
    if (worker_->Close().ok() && Strikes("damage", kDamagePerThousand)) DamageClosedLog();
  } else if (pending_ && Strikes("cut", kCutCommandPerThousand)) {
    (void)Execute(*pending_, true);
  }
  pending_.reset();
  process_ = 0;
  if (Strikes("power", stage_.faults.power_failure_per_thousand)) disk_.LosePower();
}

void NodeDisk::DamageClosedLog() {
  std::vector<std::string> names;
  if (!disk_.List(names).ok() || names.empty()) return;
  const std::string& name = names[random_.Below(names.size())];
  std::string bytes;
  (void)disk_.Read(name, bytes);
  const std::size_t last = bytes.find_last_not_of('\0');
  if (last == std::string::npos || random_.Chance(250)) {
    if (FolderWithout folder(disk_, name); IsReadable(folder)) (void)disk_.Remove(name);
    return;
  }
  const std::uint64_t offset = random_.Below(last + 1);
  const auto bit = static_cast<char>(1U << random_.Below(8));
  disk_.Damage(name, offset, bit);
  if (!IsReadable(disk_)) disk_.Damage(name, offset, bit);
}

bool NodeDisk::IsReadable(env::Folder& folder) const {
  node::LogWorker reader(node_options_, folder, log_options_);
  return std::get<machines::ScannedInput>(reader.Execute({machines::DiskCommandKind::kScan})).ok;
}

// The gap is that of a cluster of three.
void NodeDisk::FillAgainAndAgain() {
  if (!has_faults_ || stage_.faults.disk_full_gap_ms == 0) return;
  sim::World& world = stage_.world;
  world.Schedule(world.now_ms() + random_.Between(1, 6 * stage_.faults.disk_full_gap_ms), [this, &world] {
    is_full_ = Strikes("full", 1000);
    world.Schedule(world.now_ms() + random_.Between(1, ttl_ms_), [this] {
      is_full_ = false;
      FillAgainAndAgain();
    });
  });
}

void NodeDisk::EndFaults() {
  has_faults_ = false;
  is_full_ = false;
}

}  // namespace kelpie::cluster
