// The node's own call, accept, renewal and recovery: node::Node with its RocksDB store and its write-ahead log, as in
// `kelpie node`. One thread delivers the messages under a clock of its own, so the instruction counts repeat.
#include <benchmark/benchmark.h>

#include <algorithm>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "bench/support.h"
#include "impl/node/log_worker.h"
#include "impl/node/node.h"
#include "impl/rocks/rocks_store.h"
#include "impl/store/messages.h"
#include "impl/wal/posix_folder.h"

namespace kelpie::bench {
namespace {

using machines::CallOutcome;

class SteppedNode final : private env::Env {
 public:
  // Returns once each of the actors is active.
  explicit SteppedNode(std::uint64_t actor_count)
      : actor_count_(actor_count),
        store_(store::RocksStore::Open({.path = folder_.Path("store"), .cluster = "bench"}).store),
        wal_(wal::OpenFolder(folder_.Path("wal")).folder) {
    Require(store_ != nullptr && wal_ != nullptr, "the store or the log does not open");
    options_.node = options_.address = "n1";
    options_.cluster = "bench";
    options_.is_founder = true;
    options_.process = 0;
    Restart();
    RunUntil([this] { return node_->Ask().is_serving; });
    while (call_count_ < actor_count) Call(CallOutcome::kCommitted);
  }

  // Calls the next actor in turn, and returns when the call has that outcome.
  void Call(CallOutcome wanted) {
    const std::uint64_t number = call_count_++;
    std::optional<CallOutcome> outcome;
    node_->Call({.actor = "a" + std::to_string(number % actor_count_),
                 .client = "c",
                 .sequence = number / actor_count_ + 1,
                 .message = "add",
                 .is_logged = wanted == CallOutcome::kAccepted},
                [&outcome](const machines::CallResult& result) { outcome = result.outcome; });
    RunUntil([&outcome] { return outcome.has_value(); });
    Require(outcome == wanted, "a call has another outcome");
  }

  // Lets time pass until the node has committed again. An idle node commits only its session.
  void AwaitCommit() {
    RunUntil([this, before = store_->commit_version()] { return store_->commit_version() > before; });
    Require(node_->Ask().is_serving, "the session has lapsed");
  }

  // The process dies without closing its log, and the next one starts.
  void Restart() {
    ++options_.process;
    inputs_.clear();
    log_.emplace(options_, *wal_, options_.cluster);
    node::NodeHooks hooks;
    hooks.disk = [this](machines::DiskCommand command) {
      inputs_.emplace_back([this, held = std::move(command)] { node_->OnDisk(log_->Execute(held)); });
    };
    node_.emplace(options_, static_cast<env::Env&>(*this), std::move(hooks));
    node_->OnStart();
  }

  void AwaitEmptyLog() {
    RunUntil([this] { return node_->undecided_in_log() == std::size_t{0}; });
  }

  void set_store_reachable(bool is_reachable) { is_store_reachable_ = is_reachable; }
  [[nodiscard]] const machines::NodeCounts& counts() const { return node_->counts(); }

 private:
  env::Moment Now() override { return {now_ms_, numbers_.Below(UINT64_MAX)}; }
  void WakeAt(std::int64_t reading_ms) override { wake_ms_ = reading_ms; }

  void Send(const std::string& to, env::MessagePtr message) override {
    Require(to == env::kStoreEndpoint, "a single node has sent to a peer");
    if (!is_store_reachable_) return;
    inputs_.emplace_back([this, held = std::move(message)] { node_->OnMessage(env::kStoreEndpoint, Answer(*held)); });
  }

  env::MessagePtr Answer(const env::Message& request) {
    if (const auto* read = dynamic_cast<const store::ReadMessage*>(&request))
      return std::make_shared<store::ReadReplyMessage>(store_->Read(read->body));
    const auto& transaction = dynamic_cast<const store::TransactionMessage&>(request);
    return std::make_shared<store::TransactionReplyMessage>(store_->Commit(transaction.body));
  }

  // Time passes only when no input waits.
  void RunUntil(const std::function<bool()>& is_done) {
    constexpr int kWakesMax = 100'000;
    for (int wake_count = 0; wake_count < kWakesMax; ++wake_count) {
      for (; !inputs_.empty(); inputs_.pop_front()) inputs_.front()();
      if (is_done()) return;
      now_ms_ = std::max(now_ms_, wake_ms_);
      node_->OnWake();
    }
    Require(false, "the node makes no progress");
  }

  std::uint64_t actor_count_;
  Folder folder_;
  std::unique_ptr<store::RocksStore> store_;
  std::unique_ptr<env::Folder> wal_;
  machines::NodeOptions options_;
  std::optional<node::LogWorker> log_;
  std::optional<node::Node> node_;
  std::deque<std::function<void()>> inputs_;
  Numbers numbers_{1};
  std::int64_t now_ms_ = 0;
  std::int64_t wake_ms_ = 0;
  std::uint64_t call_count_ = 0;
  bool is_store_reachable_ = true;
};

// From the call of an active actor to the reply after its commit.
void Call(benchmark::State& state, std::uint64_t actor_count) {
  SteppedNode node(actor_count);
  for (auto _ : state) node.Call(CallOutcome::kCommitted);
}

// From a call to `accepted`, after the sync of the log. The store is cut off, so that no commit is counted.
void Accept(benchmark::State& state, std::uint64_t actor_count) {
  SteppedNode node(actor_count);
  node.set_store_reachable(false);
  for (auto _ : state) node.Call(CallOutcome::kAccepted);
}

// From one renewal of the session to the next, with the reads of the store in between.
void Renew(benchmark::State& state, std::uint64_t actor_count) {
  SteppedNode node(actor_count);
  for (auto _ : state) node.AwaitCommit();
}

// From the start of a process until it has executed what its predecessor accepted: one call for each iteration.
void Recover(benchmark::State& state, std::uint64_t actor_count) {
  const auto call_count = static_cast<std::uint64_t>(state.max_iterations);
  SteppedNode node(actor_count);
  node.set_store_reachable(false);
  for (std::uint64_t i = 0; i < call_count; ++i) node.Call(CallOutcome::kAccepted);
  node.set_store_reachable(true);
  while (state.KeepRunningBatch(state.max_iterations)) {
    node.Restart();
    node.AwaitEmptyLog();
  }
  Require(node.counts().executed >= call_count, "an accepted call was not executed");
}

BENCHMARK_CAPTURE(Call, tiny, 2)->Iterations(2);
BENCHMARK_CAPTURE(Call, 64_actors, 64)->Iterations(256);
BENCHMARK_CAPTURE(Accept, tiny, 2)->Iterations(2);
BENCHMARK_CAPTURE(Accept, 64_actors, 64)->Iterations(256);
BENCHMARK_CAPTURE(Renew, tiny, 2)->Iterations(2);
BENCHMARK_CAPTURE(Renew, 64_actors, 64)->Iterations(100);
BENCHMARK_CAPTURE(Recover, tiny, 2)->Iterations(2);
BENCHMARK_CAPTURE(Recover, 64_actors, 64)->Iterations(256);

}  // namespace
}  // namespace kelpie::bench

BENCHMARK_MAIN();
