// A node's requests to etcd, which block, on threads of their own.
//
//   EtcdService service(std::move(store), timeout_ms, log, on_failure);
//   service.Submit({transaction, [](wire::Body reply) { ... }}, size_bytes);
//
// A request that has waited for longer than the timeout is lost, so an outage leaves no backlog. Rows that are not well
// formed are logged and never passed on.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <thread>
#include <vector>

#include "impl/etcd/etcd_store.h"
#include "impl/server/event_log.h"
#include "impl/server/store_backend.h"
#include "impl/server/work_queue.h"

namespace kelpie::server {

class EtcdService final : public StoreBackend {
 public:
  // Requires: the store is attached, and the log outlives the service.
  EtcdService(std::unique_ptr<etcd::EtcdStore> store, std::int64_t timeout_ms, EventLog& log,
              StoreFailureHandler on_failure);
  ~EtcdService() override { Stop(); }

  void Submit(StoreRequest request, std::size_t size_bytes) override;
  void Stop() override;
  // No reply so far has shown a later commit, and this one has happened.
  [[nodiscard]] std::uint64_t seen_version() const { return store_->seen_version(); }

 private:
  struct Waiting {
    StoreRequest request;
    std::int64_t since_ms = 0;
  };
  void Serve(const StoreRequest& request);

  std::unique_ptr<etcd::EtcdStore> store_;
  std::int64_t timeout_ms_;
  EventLog& log_;
  StoreFailureHandler on_failure_;
  WorkQueue<Waiting> waiting_;
  std::atomic<bool> is_available_ = true;
  std::atomic<bool> is_stopping_ = false;
  std::vector<std::thread> threads_;
};

}  // namespace kelpie::server
