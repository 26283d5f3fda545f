// Real nodes, each figure next to its bare baseline in the same run. The counter `ratio` compares the two.
#include <benchmark/benchmark.h>
#include <rocksdb/db.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iostream>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "bench/support.h"
#include "impl/etcd/etcd_store.h"
#include "impl/rocks/open_database.h"
#include "impl/server/cluster_client.h"
#include "impl/server/verbs.h"
#include "impl/service/client_recorder.h"
#include "impl/torture/local_cluster.h"

namespace kelpie {
namespace {

using server::NowMs;
using server::NowNs;

constexpr std::int64_t kHangMs = 900'000;
constexpr std::size_t kWriters = 64;

std::filesystem::path OwnProgram() { return std::filesystem::read_symlink("/proc/self/exe"); }

double SecondsSince(std::int64_t begin_ns) { return static_cast<double>(NowNs() - begin_ns) / 1e9; }

class BenchCluster {
 public:
  BenchCluster(const std::vector<std::string>& members, bool uses_etcd, std::int64_t ttl_ms, bool records = false)
      : cluster_({.program = OwnProgram().parent_path() / "kelpie-node",
                  .folder = folder_.Path("run"),
                  .members = members,
                  .actors = {},
                  .uses_etcd = uses_etcd,
                  .ttl_ms = ttl_ms,
                  .wait_ms_max = kHangMs,
                  .is_bare = !records}) {
    for (const std::string& node : members) {
      cluster_.Start(node);
      cluster_.Await(node + " to serve", [&] { return cluster_.CountLogged(node, "serving") > 0; });
    }
    id_ = server::ClusterClient(cluster_.ClientAddress(members.front())).Open(NowMs() + kHangMs).value().id;
  }

  [[nodiscard]] torture::LocalCluster* operator->() { return &cluster_; }
  [[nodiscard]] const std::string& id() const { return id_; }

 private:
  bench::Folder folder_;
  torture::LocalCluster cluster_;
  std::string id_;
};

struct NextRequest {
  std::string bytes;
  bool is_retry = false;  // the reply does not count
};

// Keeps `in_flight` requests open on one connection. `next` gets a reply, or an empty string at the start. Returns the
// seconds until `count` replies have come.
double Pipeline(const std::string& address, std::size_t in_flight, std::size_t count,
                const std::function<NextRequest(const std::string& reply)>& next) {
  std::atomic<std::size_t> replies = 0;
  std::atomic<std::int64_t> end_ns = 0;
  std::vector<std::string> first;
  while (first.size() < std::min(in_flight, count)) first.push_back(next("").bytes);
  const auto on_reply = [&](rpc::Transport& transport, rpc::Connection connection, const std::string& reply) {
    NextRequest request = next(reply);
    if (request.is_retry || replies + in_flight < count) transport.Send(connection, std::move(request.bytes));
    if (!request.is_retry && ++replies == count) end_ns = NowNs();
  };
  rpc::Transport transport({[&](rpc::Connection from, const std::string& reply) { on_reply(transport, from, reply); },
                            [](rpc::Connection) {}});
  const rpc::Connection connection = transport.Connect(address).value();
  const std::int64_t begin_ns = NowNs();
  for (std::string& request : first) transport.Send(connection, std::move(request));
  for (; end_ns == 0; server::SleepMs(5))
    bench::Require(SecondsSince(begin_ns) * 1000 < kHangMs, "replies are missing");
  return static_cast<double>(end_ns - begin_ns) / 1e9;
}

// Commits `count` calls. A reply's actor is called again, unless `is_each_new` is set.
double CallActors(BenchCluster& cluster, const std::string& node, const std::string& message, std::size_t in_flight,
                  std::size_t count, bool is_each_new = false) {
  static std::size_t runs = 0;
  const std::string client = "c" + std::to_string(++runs);
  std::vector<std::uint64_t> sequences;
  return Pipeline(cluster->ClientAddress(node), in_flight, count, [&](const std::string& reply) {
    std::size_t actor = sequences.size();
    bool is_retry = false;
    if (!reply.empty()) {
      const wire::Envelope envelope = wire::Decode(reply).value();
      const machines::CallOutcome outcome = std::get<machines::CallResult>(envelope.body).outcome;
      is_retry = outcome == machines::CallOutcome::kUnknown;
      bench::Require(is_retry || outcome == machines::CallOutcome::kCommitted, "a call was refused");
      if (is_retry || !is_each_new) actor = envelope.request;
    }
    if (actor == sequences.size()) sequences.push_back(0);
    if (!is_retry) ++sequences[actor];
    const machines::ClientCall call{"a" + std::to_string(actor), client, sequences[actor], message, false, true};
    return NextRequest{wire::Encode({cluster.id(), actor, call}), is_retry};
  });
}

// Runs `count` writes on kWriters threads, and returns the seconds.
double WriteBare(std::size_t count, const std::function<bool(const std::string& key, std::uint64_t number)>& write) {
  const std::int64_t begin_ns = NowNs();
  std::vector<std::thread> threads;
  for (std::size_t writer = 0; writer < kWriters; ++writer) {
    threads.emplace_back([&, key = "state/b" + std::to_string(writer)] {
      for (std::uint64_t n = 1; n <= count / kWriters; ++n) bench::Require(write(key, n), "a bare write failed");
    });
  }
  for (std::thread& thread : threads) thread.join();
  return SecondsSince(begin_ns);
}

double WriteBareRocksDb(std::size_t count) {
  const bench::Folder folder;
  rocksdb::Options options;
  options.create_if_missing = true;
  std::unique_ptr<rocksdb::DB> db;
  bench::Require(store::OpenDatabase(options, folder.Path("db"), db).ok(), "RocksDB does not open");
  rocksdb::WriteOptions synced;
  synced.sync = true;
  return WriteBare(
      count, [&](const std::string& key, std::uint64_t n) { return db->Put(synced, key, std::to_string(n)).ok(); });
}

// One comparison and one row, through the adapter and without a node.
double WriteBareEtcd(const std::vector<std::string>& endpoints, std::size_t count) {
  etcd::EtcdStore store({.endpoints = endpoints, .prefix = "bare/", .timeout_ms = kHangMs});
  bench::Require(store.Attach("bare").has_value(), "etcd does not answer");
  return WriteBare(count, [&](const std::string& key, std::uint64_t n) {
    return store.Commit({{"bare", 1, n}, "write", {{key, n - 1}}, {{key, "1"}}}).outcome == store::Outcome::kOk;
  });
}

void ReportRates(benchmark::State& state, std::size_t count, double seconds, double bare_seconds) {
  state.SetIterationTime(seconds);
  state.SetItemsProcessed(static_cast<std::int64_t>(count));
  state.counters["bare_per_second"] = static_cast<double>(count) / bare_seconds;
  state.counters["ratio"] = bare_seconds / seconds;
}

void CommitCalls(benchmark::State& state, bool uses_etcd, std::size_t count) {
  for (auto _ : state) {
    BenchCluster cluster({"n1"}, uses_etcd, 20'000);
    CallActors(cluster, "n1", "get", kWriters, kWriters);
    const double seconds = CallActors(cluster, "n1", "add", kWriters, count);
    ReportRates(state, count, seconds,
                uses_etcd ? WriteBareEtcd(cluster->etcd()->Endpoints(), count) : WriteBareRocksDb(count));
  }
}

// The other process of the baseline. It prints its address, and runs until it is killed.
void ServeEcho() {
  rpc::Transport transport({[&](rpc::Connection from, std::string bytes) { transport.Send(from, std::move(bytes)); },
                            [](rpc::Connection) {}});
  std::cout << transport.Listen("127.0.0.1:0").value() << std::endl;
  for (;;) pause();
}

void ReadCalls(benchmark::State& state, std::size_t in_flight, std::size_t count) {
  for (auto _ : state) {
    BenchCluster cluster({"n1"}, false, 20'000);
    CallActors(cluster, "n1", "get", in_flight, in_flight);
    const double seconds = CallActors(cluster, "n1", "get", in_flight, count);
    const bench::Folder folder;
    const torture::ChildProcess echo({OwnProgram(), "--echo"}, folder.Path("address"));
    std::string address;
    cluster->Await("the echo server", [&] {
      address = server::ReadWholeFile(folder.Path("address")).value_or("");
      return address.ends_with('\n');
    });
    address.pop_back();
    ReportRates(state, count, seconds,
                Pipeline(address, in_flight, count, [](const std::string&) { return NextRequest{"x"}; }));
  }
}

// What each node does several times a second: it reads one row of every node. The items are rows.
void ReadRows(benchmark::State& state, std::size_t count) {
  for (auto _ : state) {
    BenchCluster cluster({"n1"}, false, 20'000);
    CallActors(cluster, "n1", "get", kWriters, kWriters);
    store::ReadRequest read;
    while (read.keys.size() < kWriters) read.keys.push_back(machines::LeaseKey("a" + std::to_string(read.keys.size())));
    const auto next = [request = wire::Encode({cluster.id(), 1, read})](const std::string& reply) {
      bench::Require(reply.empty() || reply.find("holder=n1") != std::string::npos, "a read found no lease");
      return NextRequest{request};
    };
    state.SetIterationTime(Pipeline(cluster->ClientAddress("n1"), 16, count, next));
    state.SetItemsProcessed(static_cast<std::int64_t>(count * kWriters));
  }
}

struct ProcessUsage {
  double cpu_ns = 0;
  double resident_bytes = 0;
};

ProcessUsage UsageOf(int pid) {
  ProcessUsage usage;
  clockid_t clock = 0;
  timespec time{};
  bench::Require(clock_getcpuclockid(pid, &clock) == 0 && clock_gettime(clock, &time) == 0, "no CPU clock");
  usage.cpu_ns = static_cast<double>(time.tv_sec) * 1e9 + static_cast<double>(time.tv_nsec);
  double size_pages = 0;
  std::ifstream("/proc/" + std::to_string(pid) + "/statm") >> size_pages >> usage.resident_bytes;
  usage.resident_bytes *= static_cast<double>(sysconf(_SC_PAGESIZE));
  return usage;
}

// The actors are on n2, whose memory does not hold the store. The ratio is that of idle CPU time, many actors to 100.
void IdleActors(benchmark::State& state, std::size_t actors, std::int64_t idle_ms) {
  constexpr std::size_t kFew = 100;
  for (auto _ : state) {
    BenchCluster cluster({"n1", "n2"}, false, 4000);
    const auto idle = [&] {
      server::SleepMs(idle_ms / 2);  // the actors that were called last still have timers
      const ProcessUsage before = UsageOf(cluster->ProcessOf("n2").pid());
      server::SleepMs(idle_ms);
      ProcessUsage usage = UsageOf(cluster->ProcessOf("n2").pid());
      usage.cpu_ns -= before.cpu_ns;
      return usage;
    };
    CallActors(cluster, "n2", "add", 8, kFew, true);
    const ProcessUsage few = idle();
    const double seconds = CallActors(cluster, "n2", "add", 8, actors, true);
    const ProcessUsage many = idle();
    state.SetIterationTime(seconds);
    state.SetItemsProcessed(static_cast<std::int64_t>(actors));
    state.counters["idle_cpu_percent"] = many.cpu_ns / 1e4 / static_cast<double>(idle_ms);
    state.counters["ratio"] = many.cpu_ns / few.cpu_ns;
    state.counters["bytes_per_actor"] = (many.resident_bytes - few.resident_bytes) / static_cast<double>(actors - kFew);
  }
}

// Kills the owner of all actors, and calls each of them at once. The ratio is the 99th percentile to 1.1 TTL + 2 s.
void TakeOver(benchmark::State& state, std::size_t actors) {
  constexpr std::int64_t kTtlMs = 2000;
  for (auto _ : state) {
    BenchCluster cluster({"n1", "n2", "n3"}, false, kTtlMs);
    CallActors(cluster, "n2", "get", 8, actors, true);
    const std::int64_t kill_ns = NowNs();
    bench::Require(cluster->Kill("n2"), "the node did not die");
    std::vector<double> seconds(actors);
    std::vector<std::thread> threads;
    for (std::size_t actor = 0; actor < actors; ++actor) {
      threads.emplace_back([&, actor, address = cluster->ClientAddress(actor % 2 == 0 ? "n1" : "n3")] {
        const auto result =
            server::ClusterClient(address).Call({"a" + std::to_string(actor), "c", 1, "add"}, NowMs() + kHangMs);
        bench::Require(result.outcome == service::Outcome::kCommitted && result.text == "1",
                       "a call after the kill did not commit");
        seconds[actor] = SecondsSince(kill_ns);
      });
    }
    for (std::thread& thread : threads) thread.join();
    std::sort(seconds.begin(), seconds.end());
    const double percentile_99 = seconds[(actors * 99 + 99) / 100 - 1];
    state.SetIterationTime(percentile_99);
    state.counters["ratio"] = percentile_99 / (1.1 * kTtlMs / 1000 + 2);
  }
}

// Runs a program of this build, which must succeed. Returns its CPU seconds.
double RunProgram(const std::string& folder, std::vector<std::string> command) {
  const auto children_seconds = [] {
    rusage usage{};
    getrusage(RUSAGE_CHILDREN, &usage);
    return static_cast<double>(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) +
           static_cast<double>(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e6;
  };
  const double before = children_seconds();
  command.front() = OwnProgram().parent_path() / command.front();
  static std::size_t runs = 0;
  torture::ChildProcess process(command, folder + "/output" + std::to_string(++runs) + ".txt");
  bench::Require(process.Wait() == 0, command.front() + " has failed");
  return children_seconds() - before;
}

// In CPU seconds.
struct CheckCost {
  double node = 0;
  double project = 0;
  double check = 0;
};

// Records the calls of one node, projects the records, and checks the trace.
CheckCost CostOfCheck(std::size_t count, bool is_each_new, const std::vector<std::string>& check_options) {
  BenchCluster cluster({"n1"}, false, 20'000, true);
  CallActors(cluster, "n1", "add", kWriters, count, is_each_new);
  CheckCost cost{.node = UsageOf(cluster->ProcessOf("n1").pid()).cpu_ns / 1e9};
  cluster->Stop("n1");
  const std::string folder = cluster->options().folder;
  const std::string trace = folder + "/trace";
  cost.project = RunProgram(folder, {"kelpie-node", "project", folder + "/records", "--format=ktrace", "--out", trace});
  std::vector<std::string> check = {"kelpie-checker", "check", trace};
  check.insert(check.end(), check_options.begin(), check_options.end());
  cost.check = RunProgram(folder, check);
  return cost;
}

// The ratio is the CPU time of `project` and of `check` with all specifications, to that of the node.
void CheckCalls(benchmark::State& state, std::size_t count) {
  for (auto _ : state) {
    const CheckCost cost = CostOfCheck(count, false, {});
    state.SetIterationTime(cost.project + cost.check);
    state.counters["node_seconds"] = cost.node;
    state.counters["project_seconds"] = cost.project;
    state.counters["ratio"] = (cost.project + cost.check) / cost.node;
  }
}

// Each actor is called once. The ratio is the CPU time of the check with four times the actors, to that with `actors`.
void CheckActors(benchmark::State& state, std::size_t actors) {
  for (auto _ : state) {
    const double few = CostOfCheck(actors, true, {"--spec", "KelpieSingleActivation"}).check;
    const double many = CostOfCheck(4 * actors, true, {"--spec", "KelpieSingleActivation"}).check;
    state.SetIterationTime(many);
    state.counters["ratio"] = many / few;
  }
}

// Has the second node accept `count` calls in rounds, and waits after each until they are executed. With `has_outage`
// the store is down while it accepts. Returns the CPU seconds for each event of the check with all specifications.
double CostOfLoggedCalls(std::size_t count, std::size_t round_size, bool has_outage) {
  constexpr std::size_t kActors = 20;
  BenchCluster cluster({"n1", "n2"}, false, 6000, true);
  const std::string address = cluster->ClientAddress("n2");
  server::ClusterClient reader(address);
  for (std::size_t done = 0; done < count; done += round_size) {
    bench::Require(!has_outage || cluster->Kill("n1"), "the node did not die");
    std::size_t next = done;
    Pipeline(address, kActors, round_size, [&](const std::string& reply) {
      const std::optional<wire::Envelope> answer = reply.empty() ? std::nullopt : std::optional(*wire::Decode(reply));
      const bool is_retry =
          answer && std::get<machines::CallResult>(answer->body).outcome != machines::CallOutcome::kAccepted;
      const std::size_t index = is_retry ? answer->request : next++;
      const machines::ClientCall call{"a" + std::to_string(index % kActors), "c", 1 + index / kActors, "add", true};
      return NextRequest{wire::Encode({cluster.id(), index, call}), is_retry};
    });
    if (has_outage) cluster->Start("n1");
    for (std::size_t actor = 0; actor < kActors; ++actor) {
      cluster->Await("the backlog to drain", [&] {
        return reader.Call(service::ReadOf("a" + std::to_string(actor)), NowMs() + kHangMs).text ==
               std::to_string((done + round_size) / kActors);
      });
    }
  }
  cluster->Stop("n2");
  cluster->Stop("n1");
  const std::string folder = cluster->options().folder;
  const auto events =
      server::ProjectRecords({.records = folder + "/records", .out = folder + "/trace", .is_json_lines = false});
  bench::Require(events.has_value(), "the records give no trace");
  return RunProgram(folder, {"kelpie-checker", "check", folder + "/trace", "--jobs=1"}) / static_cast<double>(*events);
}

// The ratio is the cost of an event with a backlog of `count` calls, to that with backlogs of at most 200.
void CheckBacklog(benchmark::State& state, std::size_t count) {
  for (auto _ : state) {
    const double without = CostOfLoggedCalls(count, 200, false);
    const double with = CostOfLoggedCalls(count, count, true);
    state.SetIterationTime(with);
    state.counters["ratio"] = with / without;
  }
}

// The ratio is the CPU time of checking a simulated run with `--guards both`, to that with the evaluator alone.
void CheckGuards(benchmark::State& state, std::size_t steps) {
  const bench::Folder folder;
  const std::string run = folder.Path("run");
  RunProgram(folder.Path(""), {"kelpie-simulate", "--system=node", "--seed=9", "--format=ktrace", "--out", run,
                               "--steps", std::to_string(steps)});
  std::vector<std::string> check = {"kelpie-checker", "check", run, "--jobs=1"};
  for (const char* spec : {"KelpieLease", "KelpieClusterMembership", "KelpieWAL"})
    check.insert(check.end(), {"--spec", spec});
  std::vector<std::string> both = check;
  both.emplace_back("--guards=both");
  double evaluator_seconds = 0;
  double both_seconds = 0;
  for (auto _ : state) {
    evaluator_seconds += RunProgram(folder.Path(""), check);
    const double seconds = RunProgram(folder.Path(""), both);
    state.SetIterationTime(seconds);
    both_seconds += seconds;
  }
  state.counters["ratio"] = both_seconds / evaluator_seconds;
}

void Once(benchmark::internal::Benchmark* benchmark) {
  benchmark->Iterations(1)->UseManualTime()->Unit(benchmark::kMillisecond);
}

BENCHMARK_CAPTURE(CommitCalls, tiny, false, 128)->Apply(Once);
BENCHMARK_CAPTURE(CommitCalls, rocksdb, false, 64'000)->Apply(Once);
BENCHMARK_CAPTURE(CommitCalls, etcd, true, 6400)->Apply(Once);
BENCHMARK_CAPTURE(ReadCalls, tiny, 1, 10)->Apply(Once);
BENCHMARK_CAPTURE(ReadCalls, one_at_a_time, 1, 20'000)->Apply(Once);
BENCHMARK_CAPTURE(ReadCalls, 64_at_a_time, 64, 100'000)->Apply(Once);
BENCHMARK_CAPTURE(ReadRows, tiny, 4)->Apply(Once);
BENCHMARK_CAPTURE(ReadRows, of_64, 10'000)->Apply(Once);
BENCHMARK_CAPTURE(IdleActors, tiny, 110, 200)->Apply(Once);
BENCHMARK_CAPTURE(IdleActors, 10000, 10'000, 4000)->Apply(Once);
BENCHMARK_CAPTURE(IdleActors, 100000, 100'000, 8000)->Apply(Once);
BENCHMARK_CAPTURE(TakeOver, tiny, 2)->Apply(Once);
BENCHMARK_CAPTURE(TakeOver, 100_actors, 100)->Apply(Once);
BENCHMARK_CAPTURE(CheckCalls, tiny, 128)->Apply(Once);
BENCHMARK_CAPTURE(CheckCalls, 64_actors, 16'000)->Apply(Once);
BENCHMARK_CAPTURE(CheckActors, tiny, 64)->Apply(Once);
BENCHMARK_CAPTURE(CheckActors, 1000, 1000)->Apply(Once);
BENCHMARK_CAPTURE(CheckBacklog, tiny, 200)->Apply(Once);
BENCHMARK_CAPTURE(CheckBacklog, 20000, 20'000)->Apply(Once);
BENCHMARK_CAPTURE(CheckGuards, tiny, 200)->Apply(Once);
BENCHMARK_CAPTURE(CheckGuards, 4000, 4000)->Apply(Once);
BENCHMARK_CAPTURE(CheckGuards, 40000, 40'000)->Apply(Once);

}  // namespace
}  // namespace kelpie

int main(int argc, char** argv) {
  if (argc == 2 && argv[1] == std::string("--echo")) kelpie::ServeEcho();
  benchmark::Initialize(&argc, argv);
  if (benchmark::ReportUnrecognizedArguments(argc, argv)) return 1;
  benchmark::RunSpecifiedBenchmarks();
  benchmark::Shutdown();
}
