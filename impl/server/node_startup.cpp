#include "impl/server/node_startup.h"

#include <algorithm>
#include <filesystem>
#include <sstream>
#include <utility>

#include "impl/machines/lease/lease_rows.h"
#include "impl/machines/lease/lease_rules.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/migration/migration_rows.h"
#include "impl/machines/node/node_rows.h"
#include "impl/machines/node/node_types.h"
#include "impl/server/actor_list.h"
#include "impl/server/client.h"
#include "impl/server/etcd_records.h"
#include "impl/server/etcd_service.h"
#include "impl/wal/posix_folder.h"
#include "impl/wire/schema.h"

namespace kelpie::server {
namespace {

constexpr std::int64_t kProbeTimeoutMs = 2000;
constexpr std::int64_t kProbePauseMs = 50;
constexpr std::int64_t kRefusedPauseMs = 1000;
constexpr std::int64_t kPeerProbeMs = 500;

wire::Cluster NewCluster(const NodeConfig& config) {
  std::ostringstream id;
  id << 'c' << std::hex << RandomBits();
  wire::Cluster cluster{id.str(), config.members, config.actors};
  if (cluster.members.empty()) cluster.members = {"n1", "n2", "n3"};
  if (config.members.empty() && !config.name.empty() &&
      std::count(cluster.members.begin(), cluster.members.end(), config.name) == 0) {
    cluster.members = {config.name};
  }
  if (cluster.actors.empty()) cluster.actors = DefaultFoundingActors();
  return cluster;
}

StoreKind StoreKindOf(const NodeConfig& config) {
  if (!config.etcd.empty()) return StoreKind::kEtcd;
  return config.join.empty() ? StoreKind::kEmbedded : StoreKind::kRemote;
}

// What is wrong with running these options on an existing directory.
std::string CheckDirectory(const NodeConfig& config, const Identity& identity) {
  if (!config.name.empty() && config.name != identity.node) {
    return config.data + " belongs to the node " + identity.node + ", not to " + config.name +
           "; name another directory with --data";
  }
  if (identity.store == StoreKindOf(config)) return "";
  switch (identity.store) {
    case StoreKind::kEmbedded: return config.data + " holds its cluster's store; start it without --join and --etcd";
    case StoreKind::kRemote: return config.data + " belongs to a node that joined another; start it with --join";
    case StoreKind::kEtcd: break;
  }
  return config.data + " belongs to a cluster on etcd; start it with --etcd";
}

std::string CheckLists(const NodeConfig& config, const Identity& identity) {
  const wire::Cluster& cluster = identity.cluster;
  if (std::string problem = wire::CheckCluster(cluster); !problem.empty()) return problem;
  if ((!config.members.empty() && config.members != cluster.members) ||
      (!config.actors.empty() && config.actors != cluster.actors)) {
    return "the cluster was founded with --members " + JoinNames(cluster.members) + " --actors " +
           JoinNames(cluster.actors) + ", and these lists cannot change; other nodes and actors need not be listed";
  }
  return "";
}

// Asks the store's node, or etcd, until it answers. An empty error: the process shall stop.
class ClusterProbe {
 public:
  // `etcd` is null if the store is a node's.
  ClusterProbe(const NodeConfig& config, etcd::EtcdStore* etcd, const std::function<bool()>& should_stop,
               Conditions& conditions, EventLog& log)
      : config_(config),
        etcd_(etcd),
        should_stop_(should_stop),
        conditions_(conditions),
        log_(log),
        client_(config.tls) {}

  // An etcd that holds no cluster gets `founded`, if there is one.
  tl::expected<wire::Cluster, std::string> FindCluster(const tl::expected<wire::Cluster, std::string>& founded) {
    if (etcd_ != nullptr) {
      const auto initial = founded ? std::optional(DescriptorOf(*founded)) : std::nullopt;
      const auto found = Retry([&] { return etcd_->Attach(initial).map_error(Unavailable); });
      if (!found) return tl::make_unexpected(found.error());
      const std::optional<std::string>& descriptor = *found;
      return descriptor ? ParseDescriptor(*descriptor) : founded;
    }
    const auto description = Retry([this] { return client_.Connect(config_.join, kProbeTimeoutMs); });
    if (!description) return tl::make_unexpected(description.error());
    if (description->store_address.empty() && !description->uses_etcd) return description->cluster;
    return tl::make_unexpected("the node at " + config_.join + " does not have the store; use " +
                               (description->uses_etcd ? "--etcd" : "--join " + description->store_address));
  }

  // The directory's lock says nothing about a process with the same name and another directory. If such a process
  // wrote the session last, this waits until the session has expired, and fails if it is renewed.
  tl::expected<void, std::string> AwaitExpiry(const Identity& identity) {
    const store::Key key = machines::SessionKey(identity.node);
    const auto read = [&] { return Retry([&] { return Read(key); }); };
    const auto first = read();
    if (!first) return tl::make_unexpected(first.error());
    const store::Row& row = first->at(key);
    const auto session = machines::DecodeSession(row);
    const std::uint64_t writer = row.writer.incarnation;
    if (!session || (writer >= identity.first_process && writer <= identity.process)) return {};
    log_.Write("waiting_for_session", {{"ttl_ms", std::to_string(session->ttl_ms)}});
    const std::int64_t expiry_ms = NowMs() + machines::ClaimerMs(session->ttl_ms, config_.rho_per_thousand);
    for (bool has_expired = false; !has_expired;) {
      SleepMs(kProbePauseMs);
      has_expired = NowMs() > expiry_ms;
      const auto again = read();
      if (!again) return tl::make_unexpected(again.error());
      if (again->at(key).version != row.version) {
        return tl::make_unexpected("a node named " + identity.node +
                                   " is running with another data directory; stop it, or choose another --name");
      }
    }
    return {};
  }

  // etcd admits a node whatever its certificate for other nodes is. This waits while no active member can be trusted
  // and one shows a certificate that cannot, as it does if this node was given another authority.
  tl::expected<void, std::string> AwaitTrustedPeer(const Identity& identity) {
    if (etcd_ == nullptr || !config_.tls) return {};
    return Retry([&] { return FindTrustedPeer(identity.node); }).map([](bool) {});
  }

  // A run that is not recorded in full cannot be projected, so a process without --record releases the hold.
  tl::expected<void, std::string> HoldHistory() {
    if (etcd_ == nullptr) return {};
    if (config_.record.empty()) {
      (void)etcd_->SetHistoryHold(false);  // if the hold stays, the condition etcd_not_compacted names it
      return {};
    }
    return Retry([this] { return etcd_->SetHistoryHold(true).map([] { return true; }).map_error(Unavailable); })
        .map([](bool) {});
  }

 private:
  static RequestError Unavailable(const std::string& message) { return {RequestError::kNotSent, message}; }

  // False: no other active member answers.
  RequestResult<bool> FindTrustedPeer(const std::string& self) {
    const auto roster = Read(machines::kRosterKey);
    if (!roster) return tl::make_unexpected(roster.error());
    RequestResult<bool> result = false;
    for (const std::string& node : machines::DecodeRoster(roster->at(machines::kRosterKey))) {
      const auto member = Read(machines::MemberKey(node));
      const auto process = Read(machines::ProcessKey(node));
      if (!member || !process) return tl::make_unexpected(member ? process.error() : member.error());
      if (node == self || !IsHost(machines::DecodeMember(member->at(machines::MemberKey(node))))) continue;
      const auto peer =
          client_.Connect(machines::DecodeProcess(process->at(machines::ProcessKey(node))).address, kPeerProbeMs);
      if (peer) return true;
      if (peer.error().is_certificate_refused) result = tl::make_unexpected(peer.error());
    }
    return result;
  }

  RequestResult<store::Rows> Read(const store::Key& key) {
    if (etcd_ == nullptr) return client_.Read(config_.join, {key}, kProbeTimeoutMs);
    const store::ReadRequest request{{}, {key}};
    const store::ReadReply reply = etcd_->Read(request);
    const std::string problem =
        etcd_->is_detached() ? "it no longer holds the cluster" : wire::CheckReply(request, reply);
    if (!problem.empty()) return tl::make_unexpected(RequestError{RequestError::kRejected, "etcd: " + problem});
    if (reply.outcome != store::Outcome::kOk) return tl::make_unexpected(Unavailable(etcd_->last_error()));
    return reply.rows;
  }

  template <typename Request>
  auto Retry(const Request& request) -> tl::expected<typename decltype(request())::value_type, std::string> {
    for (bool is_first = true; !should_stop_(); is_first = false) {
      auto reply = request();
      if (etcd_ != nullptr) UpdateEtcdConditions(*etcd_, true, conditions_);
      if (reply) return std::move(*reply);
      if (reply.error().kind == RequestError::kRejected) return tl::make_unexpected(reply.error().message);
      if (reply.error().is_certificate_refused) {
        conditions_.Raise(Condition::kCertificateRefused, reply.error().message);
        SleepMs(kRefusedPauseMs);
        continue;
      }
      if (is_first) log_.Write("waiting_for_store", {{"reason", reply.error().message}});
      SleepMs(kProbePauseMs);
    }
    return tl::make_unexpected("");
  }

  const NodeConfig& config_;
  etcd::EtcdStore* etcd_;
  const std::function<bool()>& should_stop_;
  Conditions& conditions_;
  EventLog& log_;
  Client client_;
};

// The cluster that this node founds in an empty etcd, or why it founds none.
tl::expected<wire::Cluster, std::string> ClusterToFound(const NodeConfig& config,
                                                        const std::optional<Identity>& stored) {
  if (stored)
    return tl::make_unexpected(config.data + " belongs to the cluster " + stored->cluster.id +
                               ", and etcd holds none under the prefix " + config.etcd_access.prefix);
  const Identity founder{.node = config.name, .cluster = NewCluster(config)};
  if (std::string problem = CheckLists(config, founder); !problem.empty()) return tl::make_unexpected(problem);
  return founder.cluster;
}

tl::expected<Identity, std::string> FindIdentity(const NodeConfig& config, const std::optional<Identity>& stored,
                                                 etcd::EtcdStore* etcd, const std::function<bool()>& should_stop,
                                                 Conditions& conditions, EventLog& log) {
  if (std::string problem = stored ? CheckDirectory(config, *stored) : ""; !problem.empty()) {
    return tl::make_unexpected(problem);
  }
  Identity identity = stored.value_or(Identity{.node = config.name, .store = StoreKindOf(config)});
  if (identity.store == StoreKind::kEmbedded) {
    if (!stored) identity.cluster = NewCluster(config);
    if (identity.node.empty()) identity.node = identity.cluster.members.front();
    if (std::string problem = CheckLists(config, identity); !problem.empty()) return tl::make_unexpected(problem);
    return identity;
  }
  if (identity.node.empty()) return tl::make_unexpected("a new node that joins a cluster needs --name");
  ClusterProbe probe(config, etcd, should_stop, conditions, log);
  const auto cluster = probe.FindCluster(ClusterToFound(config, stored));
  if (!cluster) return tl::make_unexpected(cluster.error());
  if (!stored) {
    identity.cluster = *cluster;
    // An earlier directory of this node may have been lost, and with it the numbers that it used.
    identity.process = RandomBits() >> 16U;
    identity.first_process = identity.process + 1;
  } else if (identity.cluster != *cluster) {
    return tl::make_unexpected(config.data + " belongs to the cluster " + identity.cluster.id + ", and the store to " +
                               cluster->id);
  }
  if (std::string problem = CheckLists(config, identity); !problem.empty()) return tl::make_unexpected(problem);
  return probe.AwaitExpiry(identity)
      .and_then([&] { return probe.AwaitTrustedPeer(identity); })
      .and_then([&] { return probe.HoldHistory(); })
      .map([&identity] { return identity; });
}

std::string OpenStore(const NodeConfig& config, const wire::RecordStart& start, NodeStartup& startup) {
  const Identity& identity = startup.identity;
  StoreServiceOptions options{startup.directory.store_path(), identity.cluster.id, std::nullopt, config.limits_seed};
  // RocksDB would create an empty store in place of a lost one.
  if (std::error_code error; identity.process > 0 && !std::filesystem::exists(options.path + "/CURRENT", error)) {
    return "the store " + options.path +
           " is missing; bring it back. An older version of it has lost commits, and nodes that saw them will stop "
           "serving";
  }
  if (!config.record.empty()) {
    const auto version = LastRecordedCommit(config.record, identity.process, start);
    if (!version) return version.error();
    options.last_recorded_commit = *version;
  }
  auto store = StoreService::Open(options);
  if (store) {
    startup.store = std::move(*store);
    return "";
  }
  const bool may_be_unrecorded = !config.record.empty() && identity.process > 0;
  return store.error() + (may_be_unrecorded ? "; --record needs the records of all earlier processes" : "");
}

std::string OpenWal(NodeStartup& startup) {
  wal::OpenedFolder opened = wal::OpenFolder(startup.directory.wal_path());
  startup.wal = std::move(opened.folder);
  return startup.wal ? "" : opened.error;
}

std::string OpenGuard(NodeStartup& startup) {
  auto guard = RollbackGuard::Open(startup.directory.seen_path(), startup.identity.node);
  if (!guard) return guard.error();
  startup.guard = std::move(*guard);
  return "";
}

std::string CreateRecords(const NodeConfig& config, wire::RecordStart start, NodeStartup& startup) {
  start.process = startup.identity.process;
  if (startup.store) {
    auto writer = RecordWriter::Create(config.record, startup.identity.process, start);
    if (!writer) return writer.error();
    startup.store_records = std::move(*writer);
  }
  start.node = startup.identity.node;
  start.clock += config.clock.suffix();
  auto writer = RecordWriter::Create(config.record, startup.identity.process, start, config.clock);
  if (!writer) return writer.error();
  startup.records = std::move(*writer);
  return "";
}

}  // namespace

std::int64_t EtcdTimeoutMs(const NodeConfig& config) { return std::min(config.ttl_ms / 2, kProbeTimeoutMs); }

tl::expected<NodeStartup, std::string> PrepareNode(NodeConfig config, const std::function<bool()>& should_stop,
                                                   Conditions& conditions, EventLog& log) {
  const auto clock = config.record.empty() ? std::string() : ClockName();
  if (!clock) return tl::make_unexpected(clock.error());
  auto directory = DataDirectory::Open(config.data);
  if (!directory) return tl::make_unexpected(directory.error());
  if (std::error_code error; directory->has_had_wal() && !std::filesystem::exists(directory->wal_path(), error)) {
    return tl::make_unexpected("the write-ahead log " + directory->wal_path() +
                               " is missing; restore it from a copy, or create the empty folder to start without the "
                               "calls that it had accepted");
  }
  if (config.join.empty() && config.etcd.empty()) {
    const auto join = directory->ReadJoin();
    if (!join) return tl::make_unexpected(join.error());
    config.join = *join;
  }
  std::unique_ptr<etcd::EtcdStore> etcd;
  if (!config.etcd.empty()) {
    etcd = std::make_unique<etcd::EtcdStore>(etcd::EtcdOptions{.endpoints = config.etcd,
                                                               .prefix = config.etcd_access.prefix,
                                                               .timeout_ms = EtcdTimeoutMs(config),
                                                               .tls = config.etcd_access.tls});
  }
  const auto identity = FindIdentity(config, directory->identity(), etcd.get(), should_stop, conditions, log);
  if (!identity) return tl::make_unexpected(identity.error());
  NodeStartup startup{std::move(*directory), *identity, std::nullopt, std::nullopt, nullptr, std::move(etcd)};
  startup.join = config.join;
  wire::RecordStart start{.clock = *clock,
                          .cluster = identity->cluster,
                          .capacity = machines::NodeOptions().capacity,
                          .ttl_ms = config.ttl_ms,
                          .rho_per_thousand = config.rho_per_thousand};
  start.window = machines::NodeOptions().window;
  start.has_digests = true;
  // The store and the log are never without the identity that names their cluster. The identity counts a process only
  // when both exist, so the next process knows that they must.
  std::string problem = startup.directory.identity() ? "" : startup.directory.Save(startup.identity);
  if (problem.empty() && identity->store == StoreKind::kEmbedded) problem = OpenStore(config, start, startup);
  if (problem.empty() && !config.join.empty()) problem = startup.directory.SaveJoin(config.join);
  if (problem.empty()) problem = OpenWal(startup);
  if (problem.empty()) problem = OpenGuard(startup);
  ++startup.identity.process;
  if (problem.empty()) problem = startup.directory.Save(startup.identity);
  if (problem.empty() && !config.record.empty()) problem = CreateRecords(config, start, startup);
  if (!problem.empty()) return tl::make_unexpected(problem);
  return startup;
}

}  // namespace kelpie::server
