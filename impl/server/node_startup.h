// What a process does before it runs its node: it finds out who it is, and opens its files.
//
//   auto startup = PrepareNode(config, should_stop, conditions, log);
//
// Nothing is written until the options, the data directory and the cluster are known to belong together.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "impl/actors/registry.h"
#include "impl/env/files.h"
#include "impl/etcd/etcd_store.h"
#include "impl/machines/bugs.h"
#include "impl/rpc/transport.h"
#include "impl/server/conditions.h"
#include "impl/server/data_directory.h"
#include "impl/server/etcd_flags.h"
#include "impl/server/event_log.h"
#include "impl/server/record_files.h"
#include "impl/server/rollback_guard.h"
#include "impl/server/store_service.h"

namespace kelpie::server {

inline constexpr const char* kDefaultAddress = "127.0.0.1:7400";

struct NodeConfig {
  std::string data = "kelpie-data";
  std::string name;  // empty: that of the data directory, or n1
  std::string listen = kDefaultAddress;
  std::string advertise;          // empty: where it listens
  std::string http;               // of health and metrics; empty: none
  std::string join;               // of the store's node; empty: that of the data directory, if any
  std::vector<std::string> etcd;  // endpoints; with neither these nor `join`, this node has the store
  EtcdAccess etcd_access;
  std::int64_t etcd_history_ms = 30'000;  // the period of compaction; 0: none
  bool compacts_shared_etcd = false;
  std::vector<std::string> members;  // listed at the founding; empty: those of the cluster, or the default
  std::vector<std::string> actors;   // likewise
  std::string tools;                 // the program that carries out tool calls; empty: none
  std::int64_t tool_timeout_ms = 5000;
  std::int64_t ttl_ms = 2000;
  std::int64_t rho_per_thousand = 10;
  std::string record;  // empty: nothing is recorded
  NodeClock clock;
  std::uint64_t limits_seed = 0;  // see small_limits.h
  std::optional<rpc::Tls> tls;
  machines::Bug bug = machines::Bug::kNone;
  const actors::Registry* types = &actors::SampleTypes();
};

struct NodeStartup {
  DataDirectory directory;
  Identity identity;                    // with this process's number
  std::optional<RecordWriter> records;  // of the node
  std::optional<RecordWriter> store_records;
  std::unique_ptr<StoreService> store;    // if this node has it; not started
  std::unique_ptr<etcd::EtcdStore> etcd;  // if the cluster is on etcd; attached
  std::unique_ptr<env::Folder> wal = nullptr;
  std::optional<RollbackGuard> guard = std::nullopt;
  std::string join = {};  // that of the options, or else that of the directory
};

// How long one request to etcd may take.
[[nodiscard]] std::int64_t EtcdTimeoutMs(const NodeConfig& config);

// A node without a store of its own waits here until the store answers. An empty error: `should_stop` became true
// meanwhile.
[[nodiscard]] tl::expected<NodeStartup, std::string> PrepareNode(NodeConfig config,
                                                                 const std::function<bool()>& should_stop,
                                                                 Conditions& conditions, EventLog& log);

}  // namespace kelpie::server
