// The embedded store as a service, on a thread of its own, so that a slow disk does not stall the node.
//
//   auto service = StoreService::Open({.path = "data/store", .cluster = id});
//   (*service)->Start(std::move(records), on_failure);
//   (*service)->Submit({transaction, [](wire::Body reply) { ... }}, size_bytes);
//
// The thread takes all waiting requests, answers the reads, and commits the transactions with one sync. It records a
// transaction before the store sees it, and a commit before any reply or read shows it.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <tl/expected.hpp>
#include <vector>

#include "impl/rocks/rocks_store.h"
#include "impl/server/record_files.h"
#include "impl/server/store_backend.h"
#include "impl/server/work_queue.h"

namespace kelpie::server {

struct StoreServiceOptions {
  std::string path;
  std::string cluster;
  std::optional<std::uint64_t> last_recorded_commit;  // none: nothing is recorded
  std::uint64_t limits_seed = 0;                      // see small_limits.h
};

class StoreService final : public StoreBackend {
 public:
  [[nodiscard]] static tl::expected<std::unique_ptr<StoreService>, std::string> Open(
      const StoreServiceOptions& options);
  ~StoreService() override;

  // `on_failure` is called by the service's thread, at most once; the service then answers nothing more.
  // Requires: `records` is present if and only if last_recorded_commit was.
  void Start(std::optional<RecordWriter> records, StoreFailureHandler on_failure);
  void Submit(StoreRequest request, std::size_t size_bytes) override {
    (void)requests_.Push(std::move(request), size_bytes);
  }
  void Stop() override;
  [[nodiscard]] std::uint64_t seen_version() const override { return recorded_version_; }
  // See OpenedStore::torn_bytes.
  [[nodiscard]] std::uint64_t torn_bytes() const { return torn_bytes_; }

 private:
  StoreService() = default;
  // Each returns what went wrong, or an empty string.
  [[nodiscard]] std::string Serve(std::vector<StoreRequest> requests);
  [[nodiscard]] std::string RecordCommits();

  std::vector<store::CommitRecord> unrecorded_;  // the store's thread appends while this one waits for it
  std::unique_ptr<store::RocksStore> store_;
  std::optional<RecordWriter> records_;
  std::uint64_t commits_kept_max_ = 10'000;  // the store keeps its account of so many that are recorded already
  std::uint64_t forgotten_version_ = 0;
  std::atomic<std::uint64_t> recorded_version_ = 0;
  std::uint64_t torn_bytes_ = 0;
  WorkQueue<StoreRequest> requests_;
  std::atomic<bool> is_stopping_ = false;
  std::thread thread_;
};

}  // namespace kelpie::server
