#include "impl/server/etcd_service.h"

#include <algorithm>
#include <utility>

#include "impl/server/posix.h"
#include "impl/wire/schema.h"
#include "trace/value/printable.h"

namespace kelpie::server {
namespace {

constexpr int kEtcdThreads = 64;  // requests in flight
constexpr std::int64_t kEtcdIdleMs = 200;
constexpr const char* kSharedAdvice =
    "; give every node --etcd-compact-shared, or --etcd-history-ms 0 and start etcd with --auto-compaction-retention";
constexpr const char* kEtcdFullReason =
    "etcd has reached its quota (database space exceeded) and takes no commit; run etcdctl compact, etcdctl defrag and "
    "etcdctl alarm disarm";

}  // namespace

void UpdateEtcdConditions(const etcd::EtcdStore& store, bool is_silent, Conditions& conditions) {
  const std::string outage = store.outage();
  if (outage.empty() || is_silent) conditions.Set(Condition::kEtcdUnavailable, outage);
  conditions.Set(Condition::kEtcdFull, store.is_full() ? kEtcdFullReason : "");
}

EtcdService::EtcdService(std::unique_ptr<etcd::EtcdStore> store, EtcdServiceOptions options, Conditions& conditions,
                         EventLog& log, StoreFailureHandler on_failure)
    : store_(std::move(store)),
      options_(std::move(options)),
      conditions_(conditions),
      log_(log),
      on_failure_(std::move(on_failure)),
      answered_ms_(NowMs()) {
  if (options_.history_ms > 0) threads_.emplace_back([this] { CompactPeriodically(); });
  for (int i = 0; i < kEtcdThreads; ++i) {
    threads_.emplace_back([this] {
      while (!is_stopping_) {
        const std::optional<Waiting> next = waiting_.TakeOne(kEtcdIdleMs);
        if (next && NowMs() - next->since_ms <= options_.timeout_ms) Serve(next->request);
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
  if (store_->outage().empty()) answered_ms_ = NowMs();
  UpdateEtcdConditions(*store_, NowMs() - answered_ms_ > 2 * options_.timeout_ms, conditions_);
  if (const std::string problem = wire::CheckReply(request.body, reply); !problem.empty()) {
    return log_.Write("bad_reply", {{"address", "etcd"}, {"reason", problem}});
  }
  request.reply(std::move(reply));
}

void EtcdService::CompactPeriodically() {
  for (std::int64_t due_ms = 0; !is_stopping_; SleepMs(std::min(kEtcdIdleMs, options_.history_ms))) {
    if (NowMs() < due_ms || conditions_.Has(Condition::kEtcdUnavailable)) continue;
    const std::string problem = Compact();
    // The first round only learns the revision.
    if (due_ms != 0) conditions_.Set(Condition::kEtcdNotCompacted, problem);
    due_ms = NowMs() + options_.history_ms;
  }
}

std::string EtcdService::Compact() {
  const auto state = store_->ReadHistoryState();
  if (!state) return std::string("cannot read the keys under ") + etcd::kHoldPrefix + ": " + state.error();
  const std::int64_t old_revision = std::exchange(revision_, state->revision);
  if (!state->hold.empty()) {
    return "a recorded run holds etcd's history; after kelpie project, delete the key " + state->hold;
  }
  if (!options_.compacts_shared) {
    const auto foreign = store_->FindForeignKey();
    if (!foreign) return "cannot find out whether etcd has other users: " + foreign.error() + kSharedAdvice;
    if (!foreign->empty()) {
      return "etcd has keys outside " + store_->prefix() + ", such as " + trace::QuotedString(foreign->substr(0, 80)) +
             ", and compaction would discard their history too" + kSharedAdvice;
    }
  }
  // A full etcd renews no session, so the cluster then has no primary.
  if (old_revision == 0 || !(options_.is_primary() || store_->is_full())) return "";
  const auto done = store_->Compact(old_revision);
  if (done) return "";
  if (done.error().find("permission denied") == std::string::npos) return "cannot compact: " + done.error();
  return "this node's user may not compact, which etcd allows only the role root: " + done.error() +
         "; grant it, or give --etcd-history-ms 0 and start etcd with --auto-compaction-retention";
}

}  // namespace kelpie::server
