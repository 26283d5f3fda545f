#include "impl/torture/start_probes.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <future>
#include <memory>
#include <utility>

#include "impl/main/exit_codes.h"
#include "impl/server/cluster_client.h"
#include "impl/torture/lost_files.h"
#include "impl/wal/segment_names.h"

namespace kelpie::torture {
namespace {

constexpr const char* kProbeClient = "prober";
constexpr std::uint64_t kProbeCalls = 3;
// These calls fill more than two segments of the log.
constexpr std::uint64_t kLargeProbeCalls = 10;
constexpr std::size_t kLargeProbeBytes = 16'000;
constexpr std::int64_t kForeignCallMs = 500;

class StartProber {
 public:
  using Path = std::filesystem::path;

  StartProber(LocalCluster& cluster, Path folder, std::vector<ProbedStart>& starts)
      : cluster_(cluster), folder_(std::move(folder)), starts_(starts) {}

  bool Run() {
    std::filesystem::create_directories(folder_);
    WatchFiles(old_, [this](const Process& node) { AcceptCalls(node, kProbeCalls, "add"); });
    std::filesystem::copy(old_, current_, std::filesystem::copy_options::recursive);
    WatchFiles(current_, [this](const Process& node) { ProbeRunningNodes(node); });
    ProbeRollbacks();
    ProbeDirectory();
    return ProbeTables() && ProbeSegments() && ProbeWal();
  }

 private:
  // Its destructor kills it.
  struct Process {
    std::unique_ptr<ChildProcess> child;
    std::string log_path;

    [[nodiscard]] std::string Address() const { return "127.0.0.1:" + std::to_string(PortInLog(log_path)); }
    [[nodiscard]] bool HasLogged(const std::string& event) const { return CountInLog(log_path, event) > 0; }
    [[nodiscard]] bool HasStarted() const { return HasLogged("started"); }
    [[nodiscard]] bool Serves() const { return HasLogged("serving") && HasLogged("wal_replayed"); }
  };

  // Returns once the process is ready or refuses to serve. With a `store`, it is the second node of that node's
  // cluster.
  Process Launch(const Path& data, const Process* store, bool (Process::*is_ready)() const = &Process::Serves) {
    const LocalClusterOptions& options = cluster_.options();
    std::vector<std::string> command = {options.program, "node", "--data", data, "--listen", "127.0.0.1:0"};
    command.insert(command.end(), {"--ttl-ms", std::to_string(options.ttl_ms)});
    if (store != nullptr) command.insert(command.end(), {"--name", "n2", "--join", store->Address()});
    const std::string log_path = folder_ / (std::to_string(++process_count_) + ".log");
    Process process{std::make_unique<ChildProcess>(command, log_path, -1, std::exchange(next_environment_, {})),
                    log_path};
    cluster_.Await("the node of " + log_path + " to serve or to refuse", [&] {
      return process.child->Poll() || (process.*is_ready)() || process.HasLogged("store_rolled_back");
    });
    if (process.child->Poll().value_or(cluster::kExitBadInput) != cluster::kExitBadInput)
      throw CrashedError("a node ended with status " + std::to_string(process.child->Wait()) + "; see " + log_path);
    return process;
  }

  Process Probe(const std::string& defect, const Path& data, const Process* store = nullptr) {
    Process process = Launch(data, store);
    starts_.push_back({defect, process.Serves()});
    return process;
  }

  Process StartSound(const Path& data, const Process* store = nullptr) {
    Process process = Probe("none", data, store);
    if (!process.Serves()) throw CrashedError("a node refused sound data; see " + process.log_path);
    return process;
  }

  // Starts a node, and notes what it does to its files until `use` returns.
  void WatchFiles(const Path& data, const std::function<void(const Process&)>& use) {
    disk::FaultyDisk disk(cluster_.options().disk_library, data);
    const std::size_t index = starts_.size();
    next_environment_ = disk.Environment();
    {
      const Process node = StartSound(data);
      CommitMixedBatches(node, disk);
      use(node);
    }
    starts_[index].file_steps = FileStepsOf(disk.Entries());
  }

  // Transactions that commit and that conflict queue up behind a held sync, so that they share a batch.
  void CommitMixedBatches(const Process& node, disk::FaultyDisk& disk) {
    const store::Key key = machines::LeaseKey(kProbeClient);
    const store::Transaction commit{.writes = {{key, std::nullopt}}};
    const store::Transaction conflict{.compares = {{key, 0}}, .writes = commit.writes};
    const std::string address = node.Address();
    const std::int64_t timeout_ms = cluster_.options().ttl_ms;
    server::Client client;
    for (const auto& batch : {std::vector{commit, conflict}, std::vector{conflict, commit}}) {
      cluster_.Await("the store of " + node.log_path + " to answer",
                     [&] { return client.Read(address, {key}, timeout_ms).has_value(); });
      disk.Inject(disk::Fault::kHeldSyncs, "store");
      client.Post(address, commit);
      cluster_.Await("the store of " + node.log_path + " to sync", [&] { return disk.hit_count() > 0; });
      for (const store::Transaction& transaction : batch) client.Post(address, transaction);
      (void)client.Ask<wire::Description>(address, wire::DescribeRequest{}, timeout_ms);  // the batch has arrived
      disk.Inject(disk::Fault::kNone);
      (void)client.Ask<store::TransactionReply>(address, batch.back(), timeout_ms);
    }
  }

  void AcceptCalls(const Process& node, std::uint64_t count, const std::string& message) {
    server::ClusterClient client(node.Address());
    for (std::uint64_t sequence = 1; sequence <= count; ++sequence) {
      cluster_.Await("the node of " + node.log_path + " to accept a call", [&] {
        const std::int64_t deadline_ms = server::NowMs() + cluster_.options().ttl_ms;
        return client.Call({"a1", kProbeClient, sequence, message, true}, deadline_ms).outcome ==
               service::Outcome::kAccepted;
      });
    }
  }

  static void Replace(const Path& target, const Path& source) {
    std::filesystem::remove_all(target);
    std::filesystem::copy(source, target, std::filesystem::copy_options::recursive);
  }

  // The copy has no file store-seen, so that the guard against rollbacks does not stand in for another.
  void ProbeCopy(const std::string& defect, const Path& source, const std::function<void()>& damage) {
    Replace(copy_, source);
    std::filesystem::remove(copy_ / "store-seen");
    damage();
    Probe(defect, copy_);
  }

  void ProbeRunningNodes(const Process& store) {
    {
      const Process second = StartSound(second_, &store);
      Probe("another process uses the directory", second_, &store);
    }
    disk::FaultyDisk disk(cluster_.options().disk_library, foreign_);
    next_environment_ = disk.Environment();
    const std::size_t index = starts_.size();
    const Process foreign = StartSound(foreign_);
    std::future<bool> is_taken = FailOver(store, foreign);
    Replace(copy_, second_);
    std::filesystem::remove(copy_ / "store-seen");
    Probe("the node joins another cluster", copy_, &foreign);
    disk.Inject(disk::Fault::kHeldSyncs, "store");  // so the calls stay in the log
    AcceptCalls(foreign, kLargeProbeCalls, std::string(kLargeProbeBytes, 'x'));
    starts_[index].takes_foreign_call = is_taken.get();
  }

  // Stops the node of a client that also has the other's address. Returns whether that client's next call is accepted.
  std::future<bool> FailOver(const Process& node, const Process& other) {
    std::shared_ptr<server::ClusterClient> client;
    cluster_.Await("the node of " + node.log_path + " to answer first", [&] {
      client = std::make_shared<server::ClusterClient>(std::vector{node.Address(), other.Address()}, std::nullopt);
      return client->Open(server::NowMs() + cluster_.options().ttl_ms) && client->address() == node.Address();
    });
    node.child->Terminate();
    cluster_.Await("the node of " + node.log_path + " to stop", [&] { return node.child->Poll().has_value(); });
    return std::async(std::launch::async, [client] {
      return client->Call({"a2", kProbeClient, 1, "add", true}, server::NowMs() + kForeignCallMs).outcome ==
             service::Outcome::kAccepted;
    });
  }

  void ProbeRollbacks() {
    Replace(copy_, current_);
    Replace(copy_ / "store", old_ / "store");
    Probe("the store is restored from an old copy", copy_);
    // If the whole directory is restored, only the second node can notice it.
    Replace(copy_, old_);
    {
      const Process store = StartSound(copy_);
      const Process second = Probe("the store's node is restored from an old copy", second_, &store);
      if (second.Serves()) return;
      cluster_.Await("the node of " + store.log_path + " to hear of its rollback",
                     [&] { return store.HasLogged("store_rolled_back"); });
    }
    Probe("an earlier process has heard of a rollback", copy_);
  }

  void ProbeDirectory() {
    const auto shorten = [](const Path& file) {
      std::filesystem::resize_file(file, std::filesystem::file_size(file) - 1);
    };
    ProbeCopy("the store's last commit is cut off", current_, [&] { shorten(NewestStoreLog(copy_).path); });
    ProbeCopy("the identity is cut off", current_, [&] { shorten(copy_ / "identity"); });
    for (const std::string part : {"store", "wal"})
      ProbeCopy("the folder " + part + " is of another cluster", current_,
                [&] { Replace(copy_ / part, foreign_ / part); });
  }

  // The store's identity has the lowest keys, so it is in the first block of a table. A node that has started serves
  // the store to others, even if it cannot read its own rows.
  bool ProbeTables() {
    Replace(copy_, current_);
    std::filesystem::remove(copy_ / "store-seen");
    bool has_table = false;
    for (const auto& entry : std::filesystem::directory_iterator(current_ / "store")) {
      if (entry.path().extension() != ".sst") continue;
      std::string bytes = server::ReadWholeFile(entry.path()).value_or("");
      if (bytes.empty()) continue;
      bytes.front() = static_cast<char>(bytes.front() ^ 1);
      Overwrite(copy_ / "store" / entry.path().filename(), bytes);
      has_table = true;
    }
    if (!has_table) return false;
    starts_.push_back({"the store's identity is damaged", Launch(copy_, nullptr, &Process::HasStarted).HasStarted()});
    return true;
  }

  bool ProbeSegments() {
    std::vector<std::string> names;
    for (const auto& entry : std::filesystem::directory_iterator(foreign_ / "wal")) {
      const std::string name = entry.path().filename();
      if (wal::ParseSegmentName(name)) names.push_back(name);
    }
    if (names.size() < 3) return false;
    std::ranges::sort(names);
    const auto probe_without = [this](const std::string& place, const std::string& name) {
      ProbeCopy("the log's " + place + " segment is missing", foreign_,
                [&] { std::filesystem::remove(copy_ / "wal" / name); });
    };
    probe_without("first", names.front());
    probe_without("middle", names[1]);
    probe_without("last", names.back());
    return true;
  }

  // On a slow machine the calls may have left the log already.
  bool ProbeWal() {
    std::vector<Path> files(std::filesystem::directory_iterator(old_ / "wal"), std::filesystem::directory_iterator());
    std::erase(files, old_ / "wal" / "LOCK");
    if (files.size() != 2) return false;
    std::ranges::sort(files, {}, [](const Path& file) { return std::filesystem::file_size(file); });
    const Path mark = copy_ / "wal" / files.front().filename();
    const Path segment = copy_ / "wal" / files.back().filename();
    const std::string bytes = server::ReadWholeFile(files.back()).value_or("");
    if (bytes.find(kProbeClient) == std::string::npos) return false;
    const auto flip_bit = [&](std::size_t offset) {
      std::string damaged = bytes;
      damaged[offset] = static_cast<char>(damaged[offset] ^ 1);
      Overwrite(segment, damaged);
    };
    ProbeCopy("the log's mark is missing", old_, [&] { std::filesystem::remove(mark); });
    ProbeCopy("the log's first record is damaged", old_, [&] { flip_bit(bytes.find(kProbeClient)); });
    ProbeCopy("the log's last record is damaged", old_, [&] { flip_bit(bytes.rfind(kProbeClient)); });
    return true;
  }

  LocalCluster& cluster_;
  Path folder_;
  std::vector<ProbedStart>& starts_;
  Path old_ = folder_ / "old";          // of a node that was killed after it had accepted some calls
  Path current_ = folder_ / "current";  // of that node's next process, which was stopped by SIGTERM
  Path second_ = folder_ / "second";    // of a node that joined that process
  Path foreign_ = folder_ / "foreign";  // of another cluster, with undecided calls in several segments
  Path copy_ = folder_ / "copy";
  std::vector<std::string> next_environment_;  // for the next process only
  int process_count_ = 0;
};

}  // namespace

bool ProbeStarts(LocalCluster& cluster, const std::string& folder, std::vector<ProbedStart>& starts) {
  return StartProber(cluster, folder, starts).Run();
}

}  // namespace kelpie::torture
