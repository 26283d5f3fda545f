#include "impl/torture/torture_run.h"

#include <algorithm>
#include <fstream>
#include <numeric>
#include <ostream>
#include <utility>

#include "impl/server/etcd_records.h"
#include "impl/server/record_files.h"
#include "impl/torture/last_calls.h"

namespace kelpie::torture {
namespace {

constexpr std::uint64_t kAttemptsWithoutEvidenceMax = 20;

std::vector<std::size_t> ShuffledIndices(std::size_t count, sim::Random& random) {
  std::vector<std::size_t> indices(count);
  std::iota(indices.begin(), indices.end(), 0);
  for (std::size_t left = count; left > 1; --left) std::swap(indices[left - 1], indices[random.Below(left)]);
  return indices;
}

void InjectFaults(const TortureOptions& options, LocalCluster& cluster, CallBook& book, Workload& workload,
                  TortureRun& run, std::ostream& progress) {
  const std::int64_t begin_ms = server::NowMs();
  const auto has_time = [&] { return server::NowMs() - begin_ms < options.duration_ms; };
  const auto lacks_evidence = [](const FaultCount& count) { return count.with_evidence == 0; };
  for (const std::string& node : options.cluster.members) cluster.Start(node);
  Nemesis nemesis(cluster, book, run.starts, options.seed);
  const auto await_recovery = [&](const std::string& after) {
    cluster.Await("every actor to commit a call after " + after,
                  [&workload, healed_ns = server::NowNs()] { return workload.HasServedAllSince(healed_ns); });
    nemesis.AwaitHealth();
    run.takeovers = nemesis.takeover_count();
    run.migrations = nemesis.MigrationCount();
  };
  await_recovery("the start");
  sim::Random order = sim::Random(options.seed).Split("order");
  while (has_time() || std::any_of(run.faults.begin(), run.faults.end(), lacks_evidence)) {
    std::vector<std::size_t> round = ShuffledIndices(run.faults.size(), order);
    std::stable_partition(round.begin(), round.end(),
                          [&](std::size_t index) { return options.faults[index].is_early; });
    for (const std::size_t index : round) {
      FaultCount& count = run.faults[index];
      if (!has_time() && !lacks_evidence(count)) continue;
      if (lacks_evidence(count) && count.injected == kAttemptsWithoutEvidenceMax) {
        throw StalledError("the fault " + count.name + " left no evidence in " + std::to_string(count.injected) +
                           " attempts");
      }
      progress << "torture: " << (server::NowMs() - begin_ms) / 1000 << " s: " << count.name << "\n" << std::flush;
      ++count.injected;
      if ((nemesis.*options.faults[index].inject)()) ++count.with_evidence;
      run.backlog = nemesis.backlog_anomaly();
      await_recovery("the fault " + count.name);
    }
  }
  workload.StopLoggedCalls();
  for (const std::string& node : options.cluster.members) cluster.Kill(node);
  if (EtcdCluster* etcd = cluster.etcd()) {
    for (std::size_t member = 0; member < etcd->size(); ++member) etcd->Kill(member);
    etcd->StartAll();
  }
  for (const std::string& node : options.cluster.members) cluster.Start(node);
  for (const std::string& node : options.cluster.members) {
    cluster.Await(node + " to replay its log", [&] { return cluster.CountLogged(node, "wal_replayed") > 0; });
  }
  book.NoteReplayed();
  await_recovery("the restart of all nodes");
  const Unattended::End end = workload.AwaitUnattended(cluster);
  run.unfinished = end.anomaly;
  workload.Stop();
  SettleCalls(cluster, book, end.rows);
  cluster.Shutdown();
}

// Puts them beside the nodes' records, so that the folder can be projected without etcd.
void SaveEtcdCommits(LocalCluster& cluster) {
  const std::string records = cluster.options().folder + "/records";
  cluster.etcd()->Isolate(std::nullopt);
  cluster.etcd()->StartAll();
  cluster.Await("etcd to elect a leader", [&cluster] { return cluster.etcd()->FindLeader().has_value(); });
  const auto commits = server::ReadRecordFiles(records).and_then([&cluster](const auto& files) {
    return server::ReadEtcdCommits(files, cluster.etcd()->Endpoints(), {.tls = cluster.client_tls()});
  });
  if (!commits) throw StalledError(commits.error());
  std::ofstream file(records + "/store.1.rec", std::ios::binary);
  if (!(file << commits->bytes << std::flush)) throw StalledError("cannot write " + records + "/store.1.rec");
}

}  // namespace

TortureRun RunFaults(const TortureOptions& options, std::ostream& progress) {
  TortureRun run;
  for (const Nemesis::Fault& fault : options.faults) run.faults.push_back({fault.name});
  LocalCluster cluster(options.cluster);
  CallBook book;
  Workload workload(cluster, book, sim::Random(options.seed));
  try {
    InjectFaults(options, cluster, book, workload, run, progress);
  } catch (const StalledError& error) {
    run.stall = error.what();
  } catch (const CrashedError& error) {
    run.crash = error.what();
  }
  cluster.KillAll();
  workload.Stop();
  const auto try_step = [&run](const auto& step) {
    try {
      step();
    } catch (const StalledError& error) {
      if (run.stall.empty()) run.stall = error.what();
    }
  };
  const bool has_ended_early = !run.stall.empty() || !run.crash.empty();
  try_step([&] {
    if (cluster.etcd() != nullptr) SaveEtcdCommits(cluster);
    run.has_all_records = true;
  });
  run.tool_programs = ReadToolPrograms(options.cluster.folder);
  if (has_ended_early) try_step([&] { ReadWhatIsLeft(cluster, book); });
  cluster.KillAll();
  run.tool_effects = ReadToolEffects(options.cluster.folder);
  book.CountToolRuns(run.tool_effects);
  book.Save(options.cluster.folder + "/records");
  run.history = book.History();
  run.calls = book.Counts();
  return run;
}

}  // namespace kelpie::torture
