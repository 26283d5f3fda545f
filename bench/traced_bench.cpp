// What tracing costs a process that does something: renewals of leases through the embedded store, with and without the
// events that tell of them, in turn.
#include <benchmark/benchmark.h>
#include <time.h>

#include <atomic>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "bench/all_threads.h"
#include "bench/suite.h"
#include "bench/support.h"
#include "impl/rocks/rocks_store.h"
#include "trace/record/live_recorder.h"

namespace kelpie::bench::traced_bench {
namespace {

template <typename T>
T Opened(trace::Result<T> result) {
  Require(result.ok(), result.ok() ? "" : result.error().Render());
  return std::move(*std::move(result));
}

double ThreadSeconds() {
  timespec now{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
  return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) * 1e-9;
}

struct Cost {
  double wall = 0;
  double emitting = 0;  // processor time of the threads that renew
};

// Each caller has a session of its own and renews it `each` times: a call, the step, and the return.
Cost Renew(bool is_traced, int callers, std::uint64_t each) {
  namespace record = trace::record;
  const Folder folder;
  store::OpenedStore opened = store::RocksStore::Open({.path = folder.Path("store"), .sync = false});
  Require(opened.store != nullptr, opened.error);
  std::optional<record::LiveRecorder> recorder;
  if (is_traced) recorder = Opened(record::LiveRecorder::Open({.directory = folder.Path("run")}));
  std::atomic<std::uint64_t> refused = 0;
  std::atomic<double> emitting = 0;
  const auto renew = [&](int caller) {
    const std::string name = "n" + std::to_string(caller);
    std::optional<record::Stream> stream;
    std::optional<record::Emitter> emitter;
    std::optional<record::Action> call;
    std::optional<record::Action> renewal;
    std::optional<record::Variable> sessions;
    if (recorder) {
      stream = Opened(recorder->OpenStream(name, 1));
      emitter = Opened(recorder->NewEmitter());
      call = Opened(recorder->DefineAction("Lease", "Commit", {"operation"}));
      renewal = Opened(recorder->DefineAction("Lease", "RenewSession", {"n"}));
      sessions = Opened(recorder->DefineVariable("sessions"));
    }
    const double begin = ThreadSeconds();
    const std::string key = "session/" + name;
    for (std::uint64_t n = 1; n <= each; ++n) {
      const auto number = static_cast<std::int64_t>(n);
      if (emitter) emitter->Step(*stream, *call).Arg(number).Commit();
      const store::Transaction renewing{{name, 1, n}, "renew", {{key, n - 1}}, {{key, "ttl=10000"}}};
      if (opened.store->Commit(renewing).outcome != store::Outcome::kOk) ++refused;
      if (emitter) emitter->Step(*stream, *renewal).Arg(name).Set(*sessions, {name, "expires"}, number).Commit();
      if (emitter) emitter->Step(*stream, *call).Arg(number).Commit();
    }
    emitting.fetch_add(ThreadSeconds() - begin);
  };
  const auto begin = std::chrono::steady_clock::now();
  std::vector<std::thread> threads;
  for (int caller = 0; caller < callers; ++caller) threads.emplace_back(renew, caller);
  for (std::thread& thread : threads) thread.join();
  if (recorder) Require(recorder->Close().ok(), "the recorder cannot be closed");
  const std::chrono::duration<double> wall = std::chrono::steady_clock::now() - begin;
  Require(refused == 0, "a renewal was not committed");
  return {wall.count(), emitting};
}

void TracedRenewals(benchmark::State& state, int callers, std::uint64_t each) {
  Cost with;
  Cost without;
  const auto add = [](Cost& sum, const Cost& one) {
    sum.wall += one.wall;
    sum.emitting += one.emitting;
  };
  for (auto _ : state) {
    add(without, Renew(false, callers, each));
    add(with, Renew(true, callers, each));
  }
  state.SetItemsProcessed(state.iterations() * callers * static_cast<std::int64_t>(each) * 2);
  state.counters["emitting_thread"] = with.emitting / without.emitting;
  state.counters["throughput"] = without.wall / with.wall;
}

void Register() {
  BENCHMARK_CAPTURE(TracedRenewals, tiny, 2, 10)->Apply(OfAllThreads);
  BENCHMARK_CAPTURE(TracedRenewals, 1_caller, 1, 20'000)->Apply(OfAllThreads);
  BENCHMARK_CAPTURE(TracedRenewals, 16_callers, 16, 4'000)->Apply(OfAllThreads);
}
const Suite kSuite("traced_bench", Register);

}  // namespace
}  // namespace kelpie::bench::traced_bench
