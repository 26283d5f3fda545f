// The faults of a torture run.
//
//   Nemesis nemesis(cluster, book, starts, seed);
//   for (const Fault& fault : Nemesis::Faults(options)) has_evidence = (nemesis.*fault.inject)();
//
// Each function injects one fault into a healthy cluster, heals it, and returns whether it left evidence: a signal that
// the kernel confirmed, bytes that the proxy held, packets that nftables dropped, changes that a disk undid, or rows of
// the store that changed. It throws what LocalCluster::Await throws.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "impl/server/cluster_client.h"
#include "impl/sim/random.h"
#include "impl/torture/backlog.h"
#include "impl/torture/local_cluster.h"
#include "impl/torture/start_probes.h"

namespace kelpie::torture {

class Nemesis {
 public:
  struct Fault {
    const char* name;
    bool (Nemesis::*inject)();
    // It begins each round. After a partial loss, a node that does not sync may only refuse to start, which violates no
    // specification. So the total losses come first.
    bool is_early = false;
  };
  [[nodiscard]] static std::vector<Fault> Faults(const LocalClusterOptions& options);

  // Requires: the cluster has two members or more, and it, the book and the starts outlive the nemesis.
  Nemesis(LocalCluster& cluster, CallBook& book, std::vector<ProbedStart>& starts, std::uint64_t seed);

  // Waits until every node is an active member and there is a primary.
  void AwaitHealth();
  // Actors that another node claimed while their owner was dead, paused or cut off.
  [[nodiscard]] std::uint64_t takeover_count() const { return takeover_count_; }
  // Of all actors, as the store last showed them.
  [[nodiscard]] std::uint64_t MigrationCount() const;
  // How a drained backlog differed from the accepted calls. Empty: none did.
  [[nodiscard]] const std::string& backlog_anomaly() const { return backlog_.anomaly(); }

 private:
  bool KillOwner();
  bool KillPrimary();
  bool RestartAtOnce();
  bool Terminate();
  bool KillWithBacklog();
  bool AcceptInOutage();
  bool KillStore();
  bool FillDisk();
  bool FillWal();
  bool CutPower();
  bool CutPowerOfStore();
  bool CutPowerOfAll();
  bool FailWalWrite();
  bool FailWalSync();
  bool RefuseWalSpace();
  bool LoseWal();
  bool LoseStoreFiles();
  bool StartOnBadData();
  bool RaceClaims();
  bool ForgetClient();
  bool FailStoreWrite();
  bool FailStoreSync();
  bool ReadFromLaggingMember();
  bool KillEtcdLeader();
  bool LoseQuorum();
  bool KillInMigration();
  bool PauseOwner();
  bool PausePrimary();
  bool PauseBriefly();
  bool CutOwner();
  bool CutBriefly();
  bool OutlastCallTimeout();
  bool DelayLinks();
  bool ResetLinks();
  bool DrainAndRejoin();
  bool Partition() { return SplitHosts(true); }
  bool PartitionOneWay() { return SplitHosts(false); }
  bool IsolateEtcdLeader();

  bool SplitHosts(bool is_two_way);
  bool KillUntilTakeover(const std::string& victim);
  bool PauseUntilTakeover(const std::string& victim);
  // Cuts a node off, and lets its log accept some calls. Returns the node.
  [[nodiscard]] std::string PrepareBacklog();
  // Returns an owner that was restarted with the production limits, and whose log accepts calls.
  std::string PrepareFullSizeWal();
  // Holds the node's syncs, and waits until it is in one or has accepted a call without one.
  void HoldSyncs(const std::string& node);
  // Kills the node, and undoes what it has not synced. Each unsynced change survives with this probability. Returns the
  // number of undone changes.
  std::uint64_t Unplug(const std::string& node, std::int64_t survival_per_thousand);
  // Unplugs the nodes at once, and starts them again. Returns whether a change was undone.
  bool LosePower(const std::vector<std::string>& nodes, std::int64_t survival_per_thousand);
  service::Outcome CallFiller(const std::string& node, std::size_t size_bytes);
  void AwaitWalSpace(const std::string& node);
  void LeaveAndRejoin(const std::string& node);

  // Polls the store, and leaves the status that was accepted in status_.
  void AwaitStatus(const std::string& what, const std::function<bool()>& is_done);
  // Each returns a node other than the first, which owns an actor by then.
  [[nodiscard]] std::string PrepareVictim();
  [[nodiscard]] std::string PreparePrimary();
  [[nodiscard]] std::string GiveActorTo(std::string node);
  void Move(const std::string& actor, const std::string& node);
  // Waits until other nodes have the victim's actors, and its office if it was the primary.
  void AwaitTakeover(const std::string& victim);
  // Requires: the quiet counter's owner is out of reach. A stale read at that owner then shows in the history.
  void WriteQuietCounterElsewhere();
  // Makes one attempt. The next one repeats the call until it commits.
  bool WriteQuietCounter(const std::string& node);
  [[nodiscard]] std::size_t AwaitEtcdLeader();
  // Lets the time pass while actors are asked to move.
  void MoveActorsFor(std::int64_t ms);
  [[nodiscard]] LinkFault DrawCut();
  [[nodiscard]] std::int64_t DrawMs(std::int64_t ttl_percent_min, std::int64_t ttl_percent_max);
  [[nodiscard]] const std::string& DrawFrom(std::span<const std::string> names);
  [[nodiscard]] std::int64_t SoonMs() const;

  LocalCluster& cluster_;
  CallBook& book_;
  std::vector<ProbedStart>& starts_;
  const LocalClusterOptions& options_;
  sim::Random random_;  // how often a fault draws from it depends on timing
  std::uint64_t outage_call_count_;
  server::ClusterClient client_;
  server::ClusterStatus status_;
  std::uint64_t takeover_count_ = 0;
  std::uint64_t filler_count_ = 0;
  std::uint64_t fresh_count_ = 0;
  std::uint64_t deposit_count_ = 0;
  std::uint64_t probe_count_ = 0;
  std::uint64_t race_count_ = 0;
  std::uint64_t late_count_ = 0;
  std::uint64_t refused_count_ = 0;
  std::uint64_t quiet_count_ = 0;
  Caller caller_;
  Backlog backlog_;
};

}  // namespace kelpie::torture
