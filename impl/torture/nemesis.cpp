#include "impl/torture/nemesis.h"

#include <algorithm>
#include <future>
#include <vector>

#include "impl/torture/call_patterns.h"
#include "impl/torture/lost_files.h"
#include "impl/torture/termination.h"
#include "impl/torture/workload.h"

namespace kelpie::torture {

using server::ActorStatus;
using server::NowMs;
using server::SleepMs;

namespace {

// Only the nemesis calls this counter, so its owner has no commit in flight that would stop it from answering a read.
constexpr const char* kQuietCounter = "quiet";
constexpr std::int64_t kNothingSurvives = 0;
constexpr std::int64_t kSomeSurvive = 300;
constexpr std::int64_t kAllSurvives = 1000;
constexpr std::size_t kFillerBytes = 4096;

}  // namespace

std::vector<Nemesis::Fault> Nemesis::Faults(const LocalClusterOptions& options) {
  std::vector<Fault> faults = {{"kill", &Nemesis::KillOwner},
                               {"kill_primary", &Nemesis::KillPrimary},
                               {"restart", &Nemesis::RestartAtOnce},
                               {"terminate", &Nemesis::Terminate},
                               {"kill_in_migration", &Nemesis::KillInMigration},
                               {"pause", &Nemesis::PauseOwner},
                               {"pause_primary", &Nemesis::PausePrimary},
                               {"short_pause", &Nemesis::PauseBriefly},
                               {"cut", &Nemesis::CutOwner},
                               {"short_cut", &Nemesis::CutBriefly},
                               {"long_cut", &Nemesis::OutlastCallTimeout},
                               {"delay", &Nemesis::DelayLinks},
                               {"reset", &Nemesis::ResetLinks},
                               {"drain", &Nemesis::DrainAndRejoin},
                               {"rival_claims", &Nemesis::RaceClaims},
                               {"forgotten_client", &Nemesis::ForgetClient},
                               {"full_wal", &Nemesis::FillWal},
                               {"kill_with_backlog", &Nemesis::KillWithBacklog},
                               {"outage_with_backlog", &Nemesis::AcceptInOutage},
                               {"power_loss", &Nemesis::CutPower, true},
                               {"power_loss_all", &Nemesis::CutPowerOfAll},
                               {"failed_wal_write", &Nemesis::FailWalWrite},
                               {"failed_wal_sync", &Nemesis::FailWalSync},
                               {"no_space_for_wal", &Nemesis::RefuseWalSpace},
                               {"lost_wal", &Nemesis::LoseWal}};
  if (options.uses_namespaces) {
    std::erase_if(faults, [](const Fault& fault) { return fault.inject == &Nemesis::ResetLinks; });
    faults.push_back({"partition", &Nemesis::Partition});
    faults.push_back({"one_way_partition", &Nemesis::PartitionOneWay});
    if (options.uses_etcd) faults.push_back({"isolate_etcd_leader", &Nemesis::IsolateEtcdLeader});
  }
  if (options.uses_etcd) {
    faults.push_back({"kill_etcd_leader", &Nemesis::KillEtcdLeader});
    faults.push_back({"lose_quorum", &Nemesis::LoseQuorum});
    faults.push_back({"lagging_etcd_member", &Nemesis::ReadFromLaggingMember});
  } else {
    faults.push_back({"kill_store", &Nemesis::KillStore});
    faults.push_back({"full_disk", &Nemesis::FillDisk});
    faults.push_back({"power_loss_store", &Nemesis::CutPowerOfStore, true});
    faults.push_back({"failed_store_write", &Nemesis::FailStoreWrite});
    faults.push_back({"failed_store_sync", &Nemesis::FailStoreSync});
    faults.push_back({"lost_store_files", &Nemesis::LoseStoreFiles});
    if (!options.uses_namespaces) faults.push_back({"bad_data", &Nemesis::StartOnBadData});
  }
  return faults;
}

Nemesis::Nemesis(LocalCluster& cluster, CallBook& book, std::vector<ProbedStart>& starts, std::uint64_t seed)
    : cluster_(cluster),
      book_(book),
      starts_(starts),
      options_(cluster.options()),
      random_(sim::Random(seed).Split("faults")),
      // The long backlog takes more time to run and to check than all other faults together.
      outage_call_count_(seed % 4 == 1 ? 8000 : 1200),
      client_(cluster.ClientAddress(options_.members.front()), cluster.client_tls()),
      caller_(cluster, book, Caller::kAlternating, options_.ttl_ms / 2),
      backlog_(cluster, book) {
  cluster_.Await("the first node to answer", [this] { return client_.Open(SoonMs()).has_value(); });
}

bool Nemesis::KillOwner() { return KillUntilTakeover(PrepareVictim()); }

bool Nemesis::KillPrimary() {
  const std::string victim = PreparePrimary();
  const bool is_primary = status_.primary.holder == victim;
  return KillUntilTakeover(victim) && is_primary;
}

bool Nemesis::KillUntilTakeover(const std::string& victim) {
  const bool has_died = cluster_.Kill(victim);
  AwaitTakeover(victim);
  cluster_.Start(victim);
  return has_died;
}

bool Nemesis::Terminate() { return TerminateOwner(cluster_, book_, client_, PreparePrimary()); }

bool Nemesis::RestartAtOnce() {
  const std::string victim = PrepareVictim();
  const bool has_died = cluster_.Kill(victim);
  cluster_.Start(victim);
  return has_died;
}

// The victim owns the account, so it neither commits nor forwards what it accepts while its session lasts.
bool Nemesis::KillWithBacklog() {
  const std::string victim = PrepareVictim();
  Move(kLoggedAccount, victim);
  cluster_.SetFault(victim, {.holds_requests = true, .holds_replies = true});
  const machines::ClientCall call{kLoggedAccount, "nemesis", ++deposit_count_, "deposit 1", true};
  cluster_.Await(victim + " to accept a call",
                 [&] { return caller_.Call(victim, call).outcome == service::Outcome::kAccepted; });
  const bool has_died = KillDuringCall(cluster_, book_, victim, "nemesis" + std::to_string(++refused_count_));
  cluster_.ResetLinks(victim);
  cluster_.SetFault(victim, {});
  cluster_.Start(victim);
  return has_died;
}

// With small segments and frequent cleanups, so many calls would take minutes.
bool Nemesis::AcceptInOutage() {
  const std::string victim = DrawFrom(std::span(options_.members).subspan(1));
  cluster_.Kill(victim);
  cluster_.StartWithProductionLimits(victim);
  Move(DrawFrom(options_.actors), victim);
  cluster_.Await(victim + " to serve", [&] { return cluster_.CountLogged(victim, "serving") > 0; });
  cluster_.SetFault(victim, {.holds_requests = true, .holds_replies = true});
  backlog_.AcceptConcurrently(victim, outage_call_count_);
  cluster_.Stop(victim);
  const bool was_cut_off = cluster_.SetFault(victim, {}) > 0;
  cluster_.StartWithProductionLimits(victim);
  backlog_.Verify(victim);
  return was_cut_off;
}

std::string Nemesis::PrepareBacklog() {
  std::string victim = PrepareVictim();
  cluster_.SetFault(victim, {.holds_requests = true, .holds_replies = true});
  backlog_.Accept(victim, 2 + random_.Below(8));
  return victim;
}

void Nemesis::HoldSyncs(const std::string& node) {
  disk::FaultyDisk& disk = cluster_.DiskOf(node);
  disk.Inject(disk::Fault::kHeldSyncs);
  cluster_.Await(node + " to sync", [&] { return backlog_.Offer(node) || disk.hit_count() > 0; });
}

std::uint64_t Nemesis::Unplug(const std::string& node, std::int64_t survival_per_thousand) {
  cluster_.Kill(node);
  const std::uint64_t count = cluster_.DiskOf(node).LosePower([&] { return random_.Chance(survival_per_thousand); });
  cluster_.ResetLinks(node);  // the proxy must not deliver what the disk has lost
  cluster_.SetFault(node, {});
  return count;
}

bool Nemesis::LosePower(const std::vector<std::string>& nodes, std::int64_t survival_per_thousand) {
  for (const std::string& node : nodes) cluster_.Kill(node);
  std::uint64_t undone_count = 0;
  for (const std::string& node : nodes) undone_count += Unplug(node, survival_per_thousand);
  for (const std::string& node : nodes) cluster_.Start(node);
  for (const std::string& node : nodes) backlog_.AwaitReplay(node);
  backlog_.Verify(nodes.back());
  return undone_count > 0;
}

bool Nemesis::CutPower() {
  const std::string victim = PrepareBacklog();
  HoldSyncs(victim);
  return LosePower({victim}, kNothingSurvives);
}

bool Nemesis::CutPowerOfStore() {
  const std::string& victim = options_.members.front();
  WriteQuietCounterElsewhere();
  disk::FaultyDisk& disk = cluster_.DiskOf(victim);
  disk.Inject(disk::Fault::kHeldSyncs, "store");
  // A store that replies before its sync, or never syncs, commits this call.
  cluster_.Await(victim + " to sync its store", [&] { return WriteQuietCounter(victim) || disk.hit_count() > 0; });
  return LosePower({victim}, kNothingSurvives);
}

bool Nemesis::CutPowerOfAll() {
  const std::string victim = PrepareBacklog();
  for (const std::string& node : options_.members) cluster_.DiskOf(node).Inject(disk::Fault::kHeldSyncs);
  HoldSyncs(victim);
  return LosePower(options_.members, kSomeSurvive);
}

bool Nemesis::FailWalWrite() {
  const std::string victim = PrepareBacklog();
  disk::FaultyDisk& disk = cluster_.DiskOf(victim);
  bool has_hit = true;
  for (const disk::Fault fault : {disk::Fault::kFailedWrite, disk::Fault::kShortWrites}) {
    disk.Inject(fault, "wal");
    backlog_.Accept(victim, 2);
    has_hit = has_hit && disk.hit_count() > 0;
  }
  LosePower({victim}, kSomeSurvive);
  return has_hit;
}

// Some syncs of the log's recovery fail too.
bool Nemesis::FailWalSync() {
  const std::string victim = PrepareBacklog();
  disk::FaultyDisk& disk = cluster_.DiskOf(victim);
  disk.Inject(disk::Fault::kFailedSyncs, "wal", 1 + 2 * random_.Below(16));
  backlog_.Accept(victim, 2);
  const bool has_hit = disk.hit_count() > 0;
  LosePower({victim}, kNothingSurvives);
  return has_hit;
}

// The refused calls are not repeated before the end of the run, where a reply would reveal an earlier effect.
bool Nemesis::RefuseWalSpace() {
  const std::string victim = PrepareFullSizeWal();  // a small group of appends often ends where the space does
  disk::FaultyDisk& disk = cluster_.DiskOf(victim);
  ExhaustSpaceInGroup(cluster_, book_, victim, "grouped" + std::to_string(++refused_count_));
  cluster_.Await("the log of " + victim + " to refuse a call", [&] {
    return CallFiller(victim, kFillerBytes) == service::Outcome::kRefused && disk.hit_count() > 0;
  });
  for (const Caller::Route route : {Caller::kService, Caller::kCommand}) {
    const machines::ClientCall call{"refused", "nemesis" + std::to_string(++refused_count_), 1, "add", true};
    Caller(cluster_, book_, route, options_.ttl_ms / 4).Call(victim, call, false);
  }
  disk.Inject(disk::Fault::kNone);
  AwaitWalSpace(victim);
  return true;
}

// A node that starts without its log has lost the accepted calls, and the end of the run shows that.
bool Nemesis::LoseWal() {
  const std::string victim = PrepareBacklog();
  Unplug(victim, kAllSurvives);
  if (RefusesWithoutWal(cluster_, victim)) cluster_.Start(victim);
  backlog_.Verify(victim);
  return true;
}

bool Nemesis::LoseStoreFiles() {
  const std::string& victim = options_.members.front();
  const StoreLog log = NewestStoreLog(cluster_.DataPath(victim));
  WriteQuietCounterElsewhere();  // the store has then acknowledged all that the log had
  Unplug(victim, kAllSurvives);
  const bool is_newest = log.size_bytes > 0 && NewestStoreLog(cluster_.DataPath(victim)).path == log.path;
  if (is_newest) RequireRefusalsWithoutStoreFiles(cluster_, victim, log, random_);
  cluster_.Start(victim);
  return is_newest;
}

bool Nemesis::StartOnBadData() {
  return ProbeStarts(cluster_, options_.folder + "/probes/" + std::to_string(++probe_count_), starts_);
}

bool Nemesis::RaceClaims() { return RaceForNewActors(cluster_, book_, "raced" + std::to_string(++race_count_)); }

bool Nemesis::ForgetClient() { return RepeatForgottenCall(cluster_, book_); }

bool Nemesis::FailStoreWrite() {
  const std::string& victim = options_.members.front();
  disk::FaultyDisk& disk = cluster_.DiskOf(victim);
  disk.Inject(disk::Fault::kShortWrites, "store");
  WriteQuietCounterElsewhere();
  disk.Inject(disk::Fault::kFailedWrite, "store");
  const bool has_failed = cluster_.AwaitDiskFailure(victim);
  cluster_.Start(victim);
  return has_failed;
}

// The next process may still read what the sync has lost, and must not rely on it after a power loss. So the
// transactions of the first failed sync take effect, and those of the second do not: neither may get a definite answer.
bool Nemesis::FailStoreSync() {
  const std::string& victim = options_.members.front();
  const auto fail_sync = [&] {
    cluster_.DiskOf(victim).Inject(disk::Fault::kFailedSyncs, "store");
    return cluster_.AwaitDiskFailure(victim);
  };
  bool has_failed = fail_sync();
  if (has_failed) {
    cluster_.Start(victim);
    WriteQuietCounterElsewhere();
    has_failed = fail_sync();
  }
  LosePower({victim}, kSomeSurvive);
  return has_failed;
}

// Any node answers a read of an actor that never had an owner from the store's rows alone. So new counters are written
// through the leader, and read at a node that reaches only a member which is cut off from it.
bool Nemesis::ReadFromLaggingMember() {
  EtcdCluster& etcd = *cluster_.etcd();
  const std::size_t leader = AwaitEtcdLeader();
  const std::size_t lagging = (leader + 1 + random_.Below(etcd.size() - 1)) % etcd.size();
  const std::string victim = DrawFrom(std::span(options_.members).subspan(1));
  for (const std::string& node : options_.members) cluster_.PinToEtcdMember(node, node == victim ? lagging : leader);
  const auto serves = [&](const std::string& node) { return caller_.Commits(node, ReadOf("fresh0")); };
  cluster_.Await("the nodes to reach etcd again", [&] { return serves(options_.members.front()) && serves(victim); });
  etcd.Isolate(lagging);
  bool has_missed_commit = false;
  for (int count = 0; count < 2; ++count) {
    const std::string counter = "fresh" + std::to_string(++fresh_count_);
    if (!caller_.Commits(options_.members.front(), {counter, "nemesis", 1, "add"})) continue;
    has_missed_commit = true;
    caller_.Commits(victim, ReadOf(counter));
  }
  const bool was_cut_off = etcd.Isolate(std::nullopt) > 0;
  for (const std::string& node : options_.members) cluster_.PinToEtcdMember(node, std::nullopt);
  return has_missed_commit && was_cut_off;
}

bool Nemesis::KillStore() {
  MoveActorsFor(DrawMs(5, 30));
  const bool has_died = cluster_.Kill(options_.members.front());
  SleepMs(DrawMs(0, 150));
  cluster_.Start(options_.members.front());
  return has_died;
}

bool Nemesis::FillDisk() {
  const std::string& victim = options_.members.front();
  MoveActorsFor(DrawMs(5, 30));
  const bool has_failed = cluster_.FillDisk(victim, 4096 + random_.Below(32768));
  SleepMs(DrawMs(0, 150));
  cluster_.Start(victim);
  return has_failed;
}

std::string Nemesis::PrepareFullSizeWal() {
  const std::string victim = DrawFrom(std::span(options_.members).subspan(1));
  cluster_.Kill(victim);
  cluster_.StartWithProductionLimits(victim);
  AwaitWalSpace(victim);
  return GiveActorTo(victim);
}

bool Nemesis::FillWal() {
  const std::string victim = PrepareFullSizeWal();  // a small segment never reaches the limit
  const std::size_t failures = cluster_.CountLogged(victim, "wal_unavailable");
  if (!cluster_.LimitFiles(victim, 8192 + random_.Below(8192))) return false;
  cluster_.Await("the log of " + victim + " to fail", [&] {
    CallFiller(victim, kFillerBytes);
    return cluster_.CountLogged(victim, "wal_unavailable") > failures;
  });
  SleepMs(DrawMs(10, 50));
  const bool is_lifted = cluster_.ProcessOf(victim).LimitFileSize(std::nullopt);
  AwaitWalSpace(victim);
  return is_lifted;
}

// The counter rejects a message that is not empty, so it only fills the log.
service::Outcome Nemesis::CallFiller(const std::string& node, std::size_t size_bytes) {
  return caller_.Call(node, {"filler", "nemesis", ++filler_count_, std::string(size_bytes, 'x'), true}).outcome;
}

void Nemesis::AwaitWalSpace(const std::string& node) {
  cluster_.Await("the log of " + node + " to accept a call",
                 [&] { return CallFiller(node, 0) == service::Outcome::kAccepted; });
}

bool Nemesis::KillEtcdLeader() {
  EtcdCluster& etcd = *cluster_.etcd();
  MoveActorsFor(DrawMs(5, 30));
  const bool has_died = etcd.Kill(AwaitEtcdLeader());
  (void)AwaitEtcdLeader();
  MoveActorsFor(DrawMs(20, 100));
  etcd.StartAll();
  return has_died;
}

bool Nemesis::LoseQuorum() {
  EtcdCluster& etcd = *cluster_.etcd();
  MoveActorsFor(DrawMs(5, 30));
  const std::size_t survivor = random_.Below(etcd.size());
  bool have_died = true;
  for (std::size_t member = 0; member < etcd.size(); ++member) {
    if (member != survivor) have_died = etcd.Kill(member) && have_died;
  }
  const bool is_unavailable = !client_.Status(options_.actors, SoonMs());
  etcd.StartAll();
  return have_died && is_unavailable;
}

std::size_t Nemesis::AwaitEtcdLeader() {
  std::optional<std::size_t> leader;
  cluster_.Await("etcd to elect a leader", [&] {
    leader = cluster_.etcd()->FindLeader();
    return leader.has_value();
  });
  return leader.value_or(0);
}

bool Nemesis::KillInMigration() {
  const std::string victim = random_.Chance(500) ? PreparePrimary() : PrepareVictim();
  const std::size_t index = random_.Below(options_.actors.size());
  const ActorStatus before = status_.actors[index];
  const std::string& target = before.owner == victim ? options_.members.front() : victim;
  // A slow victim widens the phases that wait for it.
  cluster_.SetFault(victim, {.delay_ms = DrawMs(0, 5)});
  AwaitStatus("a migration of " + before.name + " to start", [&] {
    const ActorStatus& actor = status_.actors[index];
    if (actor.migration.id != before.migration.id || actor.owner == target) return true;
    (void)client_.RequestMove(actor.name, target, SoonMs());
    return false;
  });
  SleepMs(DrawMs(0, 10));
  const bool has_died = cluster_.Kill(victim);
  cluster_.SetFault(victim, {});
  AwaitStatus("the store to answer", [] { return true; });
  const machines::JournalRow journal = status_.actors[index].migration;
  SleepMs(DrawMs(0, 150));
  cluster_.Start(victim);
  return has_died && IsOpen(journal) && (journal.source == victim || journal.target == victim);
}

bool Nemesis::PauseOwner() { return PauseUntilTakeover(PrepareVictim()); }

bool Nemesis::PausePrimary() {
  const std::string victim = PreparePrimary();
  const bool is_primary = status_.primary.holder == victim;
  return PauseUntilTakeover(victim) && is_primary;
}

bool Nemesis::PauseUntilTakeover(const std::string& victim) {
  Move(kQuietCounter, victim);
  const bool has_stopped = cluster_.ProcessOf(victim).Pause();
  AwaitTakeover(victim);
  WriteQuietCounterElsewhere();
  SleepMs(DrawMs(0, 50));
  const bool has_resumed = cluster_.ProcessOf(victim).Resume();
  caller_.Call(victim, ReadOf(kQuietCounter));
  return has_stopped && has_resumed;
}

bool Nemesis::PauseBriefly() {
  MoveActorsFor(DrawMs(5, 30));
  ChildProcess& process = cluster_.ProcessOf(DrawFrom(options_.members));
  const bool has_stopped = process.Pause();
  SleepMs(DrawMs(50, 130));
  return process.Resume() && has_stopped;
}

// A migration can take the victim's actors first. The cut has then shown no takeover, and is repeated.
bool Nemesis::CutOwner() {
  const std::uint64_t takeovers_before = takeover_count_;
  const std::string victim = PrepareVictim();
  Move(kQuietCounter, victim);
  cluster_.SetFault(victim, DrawCut());
  AwaitTakeover(victim);
  WriteQuietCounterElsewhere();
  caller_.Call(victim, ReadOf(kQuietCounter));
  MoveActorsFor(DrawMs(0, 80));
  return cluster_.SetFault(victim, {}) > 0 && takeover_count_ > takeovers_before;
}

bool Nemesis::CutBriefly() {
  const std::string victim = PrepareVictim();
  cluster_.SetFault(victim, DrawCut());
  MoveActorsFor(DrawMs(50, 130));
  return cluster_.SetFault(victim, {}) > 0;
}

// The node itself gives up on two calls: one that it cannot route, and one whose sync does not end. The second one is
// executed afterwards.
bool Nemesis::OutlastCallTimeout() {
  const std::string victim = PrepareVictim();
  cluster_.SetFault(victim, {.holds_requests = true, .holds_replies = true});
  disk::FaultyDisk& disk = cluster_.DiskOf(victim);
  disk.Inject(disk::Fault::kHeldSyncs, "wal");
  const auto start = [&](bool is_logged) {
    return std::async(
        std::launch::async, [&, call = machines::ClientCall{"late", "nemesis", ++late_count_, "add", is_logged}] {
          Caller(cluster_, book_, Caller::kService, machines::NodeOptions().call_timeout_ms + options_.ttl_ms)
              .Call(victim, call);
        });
  };
  for (const std::future<void>& call : {start(false), start(true)}) call.wait();
  disk.Inject(disk::Fault::kNone);
  return cluster_.SetFault(victim, {}) > 0 && disk.hit_count() > 0;
}

bool Nemesis::DelayLinks() {
  const std::string victim = PrepareVictim();
  cluster_.SetFault(victim, {.delay_ms = DrawMs(2, 25)});
  MoveActorsFor(DrawMs(100, 200));
  return cluster_.SetFault(victim, {}) > 0;
}

bool Nemesis::ResetLinks() {
  std::uint64_t count = 0;
  for (int round = 0; round < 5; ++round) {
    MoveActorsFor(DrawMs(5, 25));
    for (const std::string& node : options_.members) count += cluster_.ResetLinks(node);
  }
  return count > 0;
}

bool Nemesis::SplitHosts(bool is_two_way) {
  Namespaces& network = *cluster_.namespaces();
  MoveActorsFor(DrawMs(5, 30));
  std::vector<std::string> left = network.names();
  std::vector<std::string> right;
  for (std::uint64_t count = 1 + random_.Below(left.size() - 1); count > 0; --count) {
    std::swap(left[random_.Below(left.size())], left.back());
    right.push_back(std::move(left.back()));
    left.pop_back();
  }
  std::vector<PacketLoss> losses = {{left, right}};
  if (is_two_way) losses.push_back({right, left});
  network.Drop(losses);
  MoveActorsFor(DrawMs(150, 300));
  return network.Drop({}) > 0;
}

// Nodes still reach the old leader, which must neither commit nor answer a read from its stale copy.
bool Nemesis::IsolateEtcdLeader() {
  EtcdCluster& etcd = *cluster_.etcd();
  const std::size_t leader = AwaitEtcdLeader();
  etcd.Isolate(leader);
  cluster_.Await("etcd to elect another leader", [&] { return etcd.FindLeader().value_or(leader) != leader; });
  MoveActorsFor(DrawMs(50, 150));
  return etcd.Isolate(std::nullopt) > 0;
}

bool Nemesis::DrainAndRejoin() {
  LeaveAndRejoin(DrawFrom(options_.members));
  return true;
}

void Nemesis::LeaveAndRejoin(const std::string& node) {
  cluster_.Await(node + " to leave", [&] { return client_.Drain(node, false, SoonMs()).has_value(); });
  cluster_.Await(node + " to join again", [&] { return client_.Drain(node, true, SoonMs()).has_value(); });
}

void Nemesis::AwaitHealth() {
  AwaitStatus("all nodes to be active members, and one the primary", [this] {
    return !status_.primary.holder.empty() && status_.members.size() == options_.members.size() &&
           std::all_of(status_.members.begin(), status_.members.end(),
                       [](const server::MemberStatus& member) { return IsHost(member.row); });
  });
}

std::uint64_t Nemesis::MigrationCount() const {
  std::uint64_t count = 0;
  for (const ActorStatus& actor : status_.actors) count += actor.migration.id;
  return count;
}

void Nemesis::AwaitStatus(const std::string& what, const std::function<bool()>& is_done) {
  cluster_.Await(what, [&] {
    auto status = client_.Status(options_.actors, SoonMs());
    if (!status) return false;
    status_ = std::move(*status);
    return is_done();
  });
}

std::string Nemesis::PrepareVictim() { return GiveActorTo(DrawFrom(std::span(options_.members).subspan(1))); }

std::string Nemesis::PreparePrimary() {
  const std::string& first = options_.members.front();
  if (status_.primary.holder == first) {
    LeaveAndRejoin(first);
    AwaitHealth();
  }
  return status_.primary.holder == first ? PrepareVictim() : GiveActorTo(status_.primary.holder);
}

std::string Nemesis::GiveActorTo(std::string node) {
  Move(DrawFrom(options_.actors), node);
  return node;
}

void Nemesis::Move(const std::string& actor, const std::string& node) {
  cluster_.Await(actor + " to move to " + node, [&] { return client_.Move(actor, node, SoonMs()).has_value(); });
  AwaitStatus("the store to answer", [] { return true; });
}

void Nemesis::AwaitTakeover(const std::string& victim) {
  const std::vector<ActorStatus> before = status_.actors;
  AwaitStatus("the actors of " + victim + " to be taken over", [&] {
    return status_.primary.holder != victim &&
           std::none_of(status_.actors.begin(), status_.actors.end(),
                        [&victim](const ActorStatus& actor) { return actor.owner == victim; });
  });
  for (std::size_t i = 0; i < before.size(); ++i) {
    const bool has_migrated = IsOpen(before[i].migration) || before[i].migration.id != status_.actors[i].migration.id;
    if (before[i].owner == victim && !has_migrated) ++takeover_count_;
  }
}

void Nemesis::WriteQuietCounterElsewhere() {
  cluster_.Await("the quiet counter to commit a call", [&] { return WriteQuietCounter(options_.members.front()); });
}

bool Nemesis::WriteQuietCounter(const std::string& node) {
  const bool is_committed = caller_.Commits(node, {kQuietCounter, "nemesis", quiet_count_ + 1, "add"});
  if (is_committed) ++quiet_count_;
  return is_committed;
}

void Nemesis::MoveActorsFor(std::int64_t ms) {
  const std::int64_t end_ms = NowMs() + ms;
  while (NowMs() < end_ms) {
    const std::string& actor = DrawFrom(options_.actors);
    (void)client_.RequestMove(actor, DrawFrom(options_.members), end_ms);
    SleepMs(std::min(DrawMs(5, 30), end_ms - NowMs()));
  }
}

LinkFault Nemesis::DrawCut() {
  const std::uint64_t directions = random_.Below(3);
  return {.holds_requests = directions != 0, .holds_replies = directions != 1};
}

std::int64_t Nemesis::DrawMs(std::int64_t ttl_percent_min, std::int64_t ttl_percent_max) {
  return random_.Between(options_.ttl_ms * ttl_percent_min / 100, options_.ttl_ms * ttl_percent_max / 100);
}

const std::string& Nemesis::DrawFrom(std::span<const std::string> names) { return names[random_.Below(names.size())]; }

std::int64_t Nemesis::SoonMs() const { return NowMs() + 2 * options_.ttl_ms; }

}  // namespace kelpie::torture
