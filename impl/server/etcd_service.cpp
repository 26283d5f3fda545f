#include "impl/server/etcd_service.h"

#include <utility>

#include "impl/server/posix.h"
#include "impl/wire/schema.h"

namespace kelpie::server {
namespace {

constexpr int kEtcdThreads = 64;  // requests in flight
constexpr std::int64_t kEtcdIdleMs = 200;

}  // namespace

EtcdService::EtcdService(std::unique_ptr<etcd::EtcdStore> store, std::int64_t timeout_ms, EventLog& log,
                         StoreFailureHandler on_failure)
    : store_(std::move(store)), timeout_ms_(timeout_ms), log_(log), on_failure_(std::move(on_failure)) {
  for (int i = 0; i < kEtcdThreads; ++i) {
    threads_.emplace_back([this] {
      while (!is_stopping_) {
        const std::optional<Waiting> next = waiting_.TakeOne(kEtcdIdleMs);
        if (next && NowMs() - next->since_ms <= timeout_ms_) Serve(next->request);
      }
    });
  }
}

void EtcdService::Submit(StoreRequest request, std::size_t size_bytes) {
  (void)waiting_.Push({std::move(request), NowMs()}, size_bytes);
}

void EtcdService::Stop() {
  is_stopping_ = true;
  for (std::thread& thread : std::exchange(threads_, {})) thread.join();
}

void EtcdService::Serve(const StoreRequest& request) {
  const auto* read = std::get_if<store::ReadRequest>(&request.body);
  wire::Body reply = read != nullptr ? wire::Body(store_->Read(*read))
                                     : wire::Body(store_->Commit(std::get<store::Transaction>(request.body)));
  if (store_->is_detached()) return on_failure_("etcd no longer holds this node's cluster");
  const std::string error = store_->last_error();
  if (is_available_.exchange(error.empty()) != error.empty()) {
    error.empty() ? log_.Write("etcd_available") : log_.Write("etcd_unavailable", {{"reason", error}});
  }
  if (const std::string problem = wire::CheckReply(request.body, reply); !problem.empty()) {
    return log_.Write("bad_reply", {{"address", "etcd"}, {"reason", problem}});
  }
  request.reply(std::move(reply));
}

}  // namespace kelpie::server
