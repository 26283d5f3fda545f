#include "impl/torture/local_cluster.h"

#include <charconv>
#include <filesystem>
#include <string_view>
#include <utility>

#include "impl/main/exit_codes.h"
#include "impl/server/data_directory.h"
#include "impl/sim/random.h"

namespace kelpie::torture {
namespace {

constexpr std::int64_t kAwaitPollMs = 10;
constexpr std::int64_t kLogCheckMs = 1000;
constexpr std::size_t kEtcdMembers = 3;
constexpr const char* kHostPort = ":7400";
constexpr std::int64_t kSlowLinkLossPercent = 20;

std::unique_ptr<Namespaces> MakeNamespaces(const LocalClusterOptions& options) {
  if (!options.uses_namespaces) return nullptr;
  std::vector<std::string> hosts = options.members;
  for (std::size_t member = 0; options.uses_etcd && member < kEtcdMembers; ++member) {
    hosts.push_back(EtcdCluster::NameOf(member));
  }
  return std::make_unique<Namespaces>(options.folder, std::move(hosts));
}

}  // namespace

std::uint16_t PortInLog(const std::string& path) {
  constexpr std::string_view kListening = R"("event":"listening","address":")";
  const std::string log = server::ReadWholeFile(path).value_or("");
  const std::size_t at = log.find(kListening);
  std::uint16_t port = 0;
  if (at != std::string::npos && log.find('\n', at) != std::string::npos) {
    std::from_chars(log.data() + log.find(':', at + kListening.size()) + 1, log.data() + log.size(), port);
  }
  return port;
}

std::size_t CountInLog(const std::string& path, const std::string& event) {
  const std::string log = server::ReadWholeFile(path).value_or("");
  const std::string text = R"("event":")" + event + "\"";
  std::size_t count = 0;
  for (std::size_t at = log.find(text); at != std::string::npos; at = log.find(text, at + 1)) ++count;
  return count;
}

LocalCluster::LocalCluster(LocalClusterOptions options)
    : options_(std::move(options)),
      namespaces_(MakeNamespaces(options_)),
      disk_(options_.has_small_disk ? SmallDisk::Mount(options_.folder + "/data/" + options_.members.front())
                                    : nullptr) {
  if (namespaces_) client_tls_ = namespaces_->client_tls();
  std::filesystem::create_directories(options_.folder + "/logs");
  std::filesystem::create_directories(options_.folder + "/data");
  if (options_.uses_etcd) {
    Proxy* proxy = options_.is_bare ? nullptr : &proxy_;
    etcd_ = std::make_unique<EtcdCluster>(options_.folder, kEtcdMembers, namespaces_.get(), proxy);
  }
  for (const std::string& name : options_.members) {
    Node& node = nodes_[name] = {.from_clients = proxy_.AddLink(), .from_peers = proxy_.AddLink()};
    if (!options_.disk_library.empty()) {
      node.disk = std::make_unique<disk::FaultyDisk>(options_.disk_library, DataPath(name));
    }
    for (std::size_t member = 0; member < (etcd_ ? kEtcdMembers : 1); ++member) {
      node.to_store.push_back(proxy_.AddLink());
      if (etcd_) proxy_.SetTarget(node.to_store.back(), etcd_->ClientPort(member), etcd_->HostOf(member));
    }
  }
  if (etcd_) etcd_->StartAll();
}

std::string LocalCluster::ClientAddress(const std::string& node) const {
  if (namespaces_) return namespaces_->HostOf(node).ip + kHostPort;
  const Node& state = nodes_.at(node);
  return options_.is_bare ? "127.0.0.1:" + std::to_string(state.port) : proxy_.AddressOf(state.from_clients);
}

std::size_t LocalCluster::CountLogged(const std::string& node, const std::string& event) const {
  return CountInLog(nodes_.at(node).log_path, event);
}

std::vector<std::string> LocalCluster::NetworkOptions(const std::string& node) const {
  std::vector<std::string> words = {"--listen", namespaces_ ? ClientAddress(node) : "127.0.0.1:0"};
  const auto add = [&words](const std::string& option, const std::string& value) {
    words.insert(words.end(), {option, value});
  };
  const std::string& first = options_.members.front();
  if (!options_.is_bare && !namespaces_) {
    add("--advertise", proxy_.AddressOf(nodes_.at(node).from_peers));
    // A node that has joined remembers the address.
    if (!etcd_ && (node == first || std::filesystem::exists(DataPath(node) + "/join"))) return words;
    for (const Proxy::Link link : nodes_.at(node).to_store) add(etcd_ ? "--etcd" : "--join", proxy_.AddressOf(link));
    return words;
  }
  if (etcd_) add("--etcd", server::JoinNames(etcd_->Endpoints()));
  if (!etcd_ && node != first) add("--join", ClientAddress(first));
  if (!namespaces_) return words;
  const auto add_tls = [&add, &host = namespaces_->HostOf(node)](const std::string& stem) {
    add(stem + "-ca", host.authority_path);
    add(stem + "-cert", host.certificate_path);
    add(stem + "-key", host.key_path);
  };
  add_tls("--tls");
  if (etcd_) add_tls("--etcd");
  return words;
}

// Every other restart of a node is a boot, after which its clock has another offset and rate.
std::vector<std::string> LocalCluster::ClockOptions(const std::string& node) const {
  constexpr std::uint64_t kOffsetMsMax = 1'000'000'000;
  constexpr std::int64_t kDriftPpmMax = 9'000;  // the nodes' --rho allows 10,000
  if (!options_.clock_seed) return {};
  sim::Random random = sim::Random(*options_.clock_seed).Split(node + " " + std::to_string(nodes_.at(node).starts / 2));
  const std::string offset_ms = std::to_string(1 + random.Below(kOffsetMsMax));
  const std::int64_t drift_ppm = static_cast<std::int64_t>(random.Below(2 * kDriftPpmMax + 1)) - kDriftPpmMax;
  return {"--clock-offset-ms=" + offset_ms, "--clock-drift-ppm=" + std::to_string(drift_ppm)};
}

// The faults are timed by the longest TTL. A much shorter one would keep expiring on a busy machine.
std::int64_t LocalCluster::DrawTtlMs(const std::string& node) const {
  if (!options_.ttl_seed) return options_.ttl_ms;
  sim::Random random =
      sim::Random(*options_.ttl_seed).Split("ttl " + node + " " + std::to_string(nodes_.at(node).starts));
  return random.Between(options_.ttl_ms * 2 / 3, options_.ttl_ms);
}

// Every fourth process keeps the production limits, because a tiny cache hides a stale entry.
std::uint64_t LocalCluster::DrawLimitsSeed(const std::string& node) const {
  sim::Random random = sim::Random(options_.limits_seed.value_or(0))
                           .Split("limits " + node + " " + std::to_string(nodes_.at(node).starts));
  return random.Below(4) == 0 ? 0 : 1 + random.Below(1'000'000'000);
}

std::unique_ptr<ChildProcess> LocalCluster::Launch(const std::string& node, bool is_recorded) {
  Node& state = nodes_.at(node);
  std::vector<std::string> command = {options_.program, "node"};
  const auto add = [&command](const char* option, const std::string& value) {
    command.insert(command.end(), {option, value});
  };
  add("--name", node);
  add("--data", DataPath(node));
  if (is_recorded) add("--record", options_.folder + "/records");
  add("--members", options_.members.front());
  if (!options_.tools.empty()) add("--tools", options_.tools);
  add("--tool-timeout-ms", std::to_string(options_.ttl_ms));
  add("--ttl-ms", std::to_string(DrawTtlMs(node)));
  for (std::string& word : NetworkOptions(node)) command.push_back(std::move(word));
  for (std::string& word : ClockOptions(node)) command.push_back(std::move(word));
  if (!options_.bug.empty()) add("--bug", options_.bug);
  state.log_path = options_.folder + "/logs/" + node + "." + std::to_string(++state.starts) + ".log";
  if (options_.limits_seed) add("--limits-seed", std::to_string(DrawLimitsSeed(node)));
  return std::make_unique<ChildProcess>(command, state.log_path, namespaces_ ? namespaces_->HostOf(node).net.get() : -1,
                                        state.disk ? state.disk->Environment() : std::vector<std::string>());
}

bool LocalCluster::RefusesToStart(const std::string& node, bool is_recorded) {
  std::unique_ptr<ChildProcess> process = Launch(node, is_recorded);
  Await(node + " to start or to end", [&] { return process->Poll() || CountLogged(node, "started") > 0; });
  if (const std::optional<int> exit = process->Poll()) {
    if (*exit != cluster::kExitBadInput) ThrowCrashed(node, *exit);
    return true;
  }
  nodes_.at(node).process = std::move(process);
  SetPort(node, PortInLog(nodes_.at(node).log_path));
  return false;
}

void LocalCluster::EnsureSmallLimits(const std::string& node) {
  while (options_.limits_seed && DrawLimitsSeed(node) == 0) {
    Kill(node);
    Start(node);
  }
}

void LocalCluster::StartWithProductionLimits(const std::string& node) {
  const std::optional<std::uint64_t> seed = std::exchange(options_.limits_seed, std::nullopt);
  Start(node);
  options_.limits_seed = seed;
}

void LocalCluster::Start(const std::string& node) {
  Node& state = nodes_.at(node);
  state.process = Launch(node, !options_.is_bare && !accepts_loss_);
  std::uint16_t port = 0;
  Await(node + " to listen", [&] {
    port = PortInLog(state.log_path);
    return port != 0;
  });
  SetPort(node, port);
}

void LocalCluster::SetPort(const std::string& node, std::uint16_t port) {
  nodes_.at(node).port = port;
  proxy_.SetTarget(nodes_.at(node).from_clients, port);
  proxy_.SetTarget(nodes_.at(node).from_peers, port);
  if (etcd_ || node != options_.members.front()) return;
  for (const auto& [name, state] : nodes_) proxy_.SetTarget(state.to_store.front(), port);
}

bool LocalCluster::Kill(const std::string& node) {
  SetPort(node, 0);  // any other program may get the port next
  const std::unique_ptr<ChildProcess> process = std::move(nodes_.at(node).process);
  if (!process) return false;
  if (!process->Kill()) ThrowCrashed(node, process->Wait());
  return true;
}

bool LocalCluster::LimitFiles(const std::string& node, std::uint64_t slack_bytes) {
  // The limit applies to the node's standard error too, which must still take some lines.
  return ProcessOf(node).LimitFileSize(std::filesystem::file_size(nodes_.at(node).log_path) + slack_bytes);
}

bool LocalCluster::FillDisk(const std::string& node, std::uint64_t slack_bytes) {
  const bool is_real = disk_ && node == options_.members.front();
  const bool is_limited = is_real
                              ? ProcessOf(node).Pause() && disk_->SetFreeBytes(slack_bytes) && ProcessOf(node).Resume()
                              : LimitFiles(node, slack_bytes);
  const std::unique_ptr<ChildProcess> process = std::move(nodes_.at(node).process);
  if (is_limited) Await(node + " to stop on its full disk", [&process] { return process->Poll().has_value(); });
  SetPort(node, 0);
  if (!is_limited || (is_real && !disk_->SetFreeBytes(std::nullopt))) return false;
  return HasReported(node, process->Wait(), is_real ? "No space left on device" : "File too large");
}

bool LocalCluster::AwaitDiskFailure(const std::string& node) {
  const std::unique_ptr<ChildProcess> process = std::move(nodes_.at(node).process);
  Await("the disk of " + node + " to fail", [&] { return DiskOf(node).hit_count() > 0 || process->Poll(); });
  const std::int64_t end_ms = server::NowMs() + 2 * options_.ttl_ms;  // it waits for a late tool first
  Await(node + " to stop", [&] { return process->Poll() || server::NowMs() > end_ms; });
  SetPort(node, 0);
  return !process->Kill() && HasReported(node, process->Wait(), "Input/output error");
}

bool LocalCluster::HasReported(const std::string& node, int exit, const char* error) const {
  if (exit != cluster::kExitBadInput) ThrowCrashed(node, exit);
  const std::string log = server::ReadWholeFile(nodes_.at(node).log_path).value_or("");
  const std::size_t failure = log.find(R"("event":"failed")");
  return log.find("/data/" + node + "/", failure) != std::string::npos && log.find(error, failure) != std::string::npos;
}

std::uint64_t LocalCluster::SetFault(const std::string& node, const LinkFault& fault) {
  if (namespaces_) {
    const std::int64_t slow_percent = fault.delay_ms > 0 ? kSlowLinkLossPercent : 0;
    std::vector<PacketLoss> losses = {{{node}, namespaces_->names(), fault.holds_requests ? 100 : slow_percent},
                                      {namespaces_->names(), {node}, fault.holds_replies ? 100 : slow_percent}};
    std::erase_if(losses, [](const PacketLoss& loss) { return loss.percent == 0; });
    return namespaces_->Drop(losses);
  }
  std::uint64_t bytes = proxy_.SetFault(nodes_.at(node).from_peers, fault);
  for (const Proxy::Link link : nodes_.at(node).to_store) bytes += proxy_.SetFault(link, fault);
  return bytes;
}

std::uint64_t LocalCluster::ResetLinks(const std::string& node) {
  std::uint64_t count = proxy_.Reset(nodes_.at(node).from_peers);
  for (const Proxy::Link link : nodes_.at(node).to_store) count += proxy_.Reset(link);
  return count;
}

void LocalCluster::PinToEtcdMember(const std::string& node, std::optional<std::size_t> member) {
  const std::vector<Proxy::Link>& links = nodes_.at(node).to_store;
  for (std::size_t own = 0; own < links.size(); ++own) {
    proxy_.SetTarget(links[own], etcd_->ClientPort(member.value_or(own)), etcd_->HostOf(member.value_or(own)));
    if (member != own) proxy_.Reset(links[own]);
  }
}

void LocalCluster::Stop(const std::string& node) {
  SetPort(node, 0);
  const std::unique_ptr<ChildProcess> process = std::move(nodes_.at(node).process);
  if (!process) return;
  process->Terminate();
  Await(node + " to stop after SIGTERM", [&process] { return process->Poll().has_value(); });
  if (process->Wait() != 0) ThrowCrashed(node, process->Wait());
}

void LocalCluster::Shutdown() {
  for (const auto& [name, state] : nodes_) Stop(name);
}

void LocalCluster::KillAll() {
  for (auto& [name, state] : nodes_) {
    SetPort(name, 0);
    state.process.reset();
  }
}

void LocalCluster::RestartAcceptingLoss() {
  accepts_loss_ = true;
  if (disk_) disk_->SetFreeBytes(std::nullopt);
  if (etcd_) etcd_->Isolate(std::nullopt);
  for (const std::string& node : options_.members) {
    ResetLinks(node);
    SetFault(node, {});
    if (etcd_) PinToEtcdMember(node, std::nullopt);
    if (nodes_.at(node).disk) DiskOf(node).Inject(disk::Fault::kNone);
    std::filesystem::remove(DataPath(node) + "/store-seen");
  }
  for (const std::string& node : options_.members) Start(node);
}

void LocalCluster::CheckNodes() {
  const bool reads_logs = !options_.is_bare && server::NowMs() > logs_checked_ms_ + kLogCheckMs;
  if (reads_logs) logs_checked_ms_ = server::NowMs();
  for (auto& [name, state] : nodes_) {
    if (const auto exit = state.process ? state.process->Poll() : std::nullopt) ThrowCrashed(name, *exit);
    if (reads_logs && CountLogged(name, "store_rolled_back") > 0) {
      throw CrashedError(name + " found that its store has lost commits; see " + state.log_path);
    }
  }
}

void LocalCluster::Await(const std::string& what, const std::function<bool()>& is_done) {
  const std::int64_t deadline_ms = server::NowMs() + options_.wait_ms_max;
  for (;;) {
    if (!accepts_loss_) CheckNodes();
    if (const std::string log = etcd_ ? etcd_->FindCrash() : ""; !log.empty())
      throw StalledError("etcd ended; see " + log);
    if (is_done()) return;
    if (server::NowMs() > deadline_ms) {
      throw StalledError("waited " + std::to_string(options_.wait_ms_max) + " ms (--wait-ms) for " + what);
    }
    server::SleepMs(kAwaitPollMs);
  }
}

void LocalCluster::ThrowCrashed(const std::string& node, int exit) const {
  throw CrashedError(node + " ended with status " + std::to_string(exit) + "; see " + nodes_.at(node).log_path);
}

}  // namespace kelpie::torture
