// A node's requests to etcd, which block, on threads of their own.
//
//   EtcdService service(std::move(store), options, conditions, log, on_failure);
//   service.Submit({transaction, [](wire::Body reply) { ... }}, size_bytes);
//
// A request that has waited for longer than the timeout is lost, so an outage leaves no backlog. Rows that are not well
// formed are logged and never passed on.
//
// One more thread compacts etcd's history. In each period it discards what is older than the period before, unless any
// cluster has a hold.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <thread>
#include <vector>

#include "impl/etcd/etcd_store.h"
#include "impl/server/conditions.h"
#include "impl/server/event_log.h"
#include "impl/server/store_backend.h"
#include "impl/server/work_queue.h"

namespace kelpie::server {

// Raises or clears the conditions that the store's last requests have shown. One failed request is no outage, so
// that needs `is_silent`: etcd has answered none for some time.
void UpdateEtcdConditions(const etcd::EtcdStore& store, bool is_silent, Conditions& conditions);

struct EtcdServiceOptions {
  std::int64_t timeout_ms = 0;
  std::int64_t history_ms = 0;       // the period of compaction; 0: none
  std::function<bool()> is_primary;  // called from another thread; the primary compacts
  bool compacts_shared = false;      // also if etcd has keys outside the prefix
};

class EtcdService final : public StoreBackend {
 public:
  // Requires: the store is attached, and the conditions and the log outlive the service.
  EtcdService(std::unique_ptr<etcd::EtcdStore> store, EtcdServiceOptions options, Conditions& conditions, EventLog& log,
              StoreFailureHandler on_failure);
  ~EtcdService() override { Stop(); }

  void Submit(StoreRequest request, std::size_t size_bytes) override;
  void Stop() override;
  [[nodiscard]] std::uint64_t seen_version() const override { return store_->seen_version(); }

 private:
  struct Waiting {
    StoreRequest request;
    std::int64_t since_ms = 0;
  };
  void Serve(const StoreRequest& request);
  void CompactPeriodically();
  // Returns what keeps the history from being compacted, or an empty string.
  [[nodiscard]] std::string Compact();

  std::unique_ptr<etcd::EtcdStore> store_;
  EtcdServiceOptions options_;
  Conditions& conditions_;
  EventLog& log_;
  StoreFailureHandler on_failure_;
  WorkQueue<Waiting> waiting_;
  std::int64_t revision_ = 0;              // etcd's newest one in the last round of compaction
  std::atomic<std::int64_t> answered_ms_;  // when etcd last answered a request
  std::atomic<bool> is_stopping_ = false;
  std::vector<std::thread> threads_;
};

}  // namespace kelpie::server
