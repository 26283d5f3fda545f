#include "impl/node/projector.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "impl/node/causal_order.h"
#include "impl/node/client_replay.h"
#include "impl/node/clock_rates.h"
#include "impl/node/derived_steps.h"
#include "impl/node/ownership_emit.h"
#include "impl/wire/schema.h"

namespace kelpie::node {
namespace {

constexpr std::int64_t kNsPerMs = 1'000'000;

constexpr const char* kTimeGoesBack = "the time of a record is earlier than that of the one before";
constexpr const char* kUnordered =
    "the file was written on another machine or after another boot than the others, and some are of a release that "
    "recorded no causes; record the run again";
constexpr const char* kMisplacedRecord = "the file has a record that its kind of process does not write";

std::string LacksTransaction(const store::OperationId& operation) {
  return "the request " + store::ToString(operation) + " has no transaction";
}

std::string LacksCommit(std::uint64_t version) {
  return "the store's records lack commit " + std::to_string(version) + ", which this process heard of";
}

std::vector<std::string> WithFound(std::vector<std::string> listed, std::set<std::string> found) {
  for (const std::string& name : listed) found.erase(name);
  listed.insert(listed.end(), found.begin(), found.end());
  return listed;
}

// What keeps two files from being parts of one run; empty: nothing.
std::string DifferenceOf(const wire::RecordStart& first, const wire::RecordStart& other) {
  if (first.cluster != other.cluster || first.capacity != other.capacity) return "is of another cluster than";
  if (first.window != other.window) return "is of another kind of node, or has another window of results, than";
  if (first.rho_per_thousand != other.rho_per_thousand) {
    return "has another clock bound (--rho), of which the specifications have one, than";
  }
  return "";
}

// Removes the time, which only counts the ticks of the nodes' clocks.
class TimelessSink final : public EventSink {
 public:
  explicit TimelessSink(EventSink& sink) : sink_(sink) {}
  void Write(const trace::Event& event) override {
    trace::Event timeless = event;
    timeless.true_ns.reset();
    sink_.Write(timeless);
  }

 private:
  EventSink& sink_;
};

struct ReplayedTime final : TrueTime {
  [[nodiscard]] std::int64_t TrueMs() const override { return time_ns / kNsPerMs; }
  std::int64_t time_ns = 0;
};

// What the next facts of a process refer to. Without a common clock, records of other processes may come in between.
struct OpenStep {
  store::TransactionReply reply;                               // the last one
  std::map<store::OperationId, store::Transaction> announced;  // by the last Requests, and still without their fact
};

// The world as far as the records have been replayed. Each Apply returns what is wrong with its record.
class Replay final : private WorldView {
 public:
  Replay(const wire::RecordStart& run, const MigrationNames& names, const NodeRunNames& found,
         const std::set<store::OperationId>& committed, EventSink& sink)
      : cluster_(run.cluster), committed_(committed), emitter_(names, *this, sink) {
    emitter_.Begin();
    if (run.window != 0) whole_.emplace(names.nodes, found, static_cast<const WorldView&>(*this), emitter_.writer());
  }

  [[nodiscard]] std::string Apply(const Tag& process, const wire::Record& record) {
    true_ms_ = record.time_ns / kNsPerMs;
    process_ = process;
    return std::visit([this](const auto& body) { return this->Apply(body); }, record.body);
  }

  void SetClocks(const std::map<std::string, std::int64_t>& readings_ms) {
    has_own_clocks_ = true;
    for (const auto& [node, reading_ms] : readings_ms) clocks_us_[node] = reading_ms * 1000;
  }

  // For events that are no step of a node.
  void SetTime(std::int64_t time_ns) { true_ms_ = std::max(true_ms_, time_ns / kNsPerMs); }
  [[nodiscard]] EventWriter& writer() { return emitter_.writer(); }

 private:
  [[nodiscard]] std::int64_t TrueMs() const override { return true_ms_; }
  [[nodiscard]] std::int64_t NodeClock(const std::string& node) const override {
    const auto found = clocks_us_.find(node);
    if (found != clocks_us_.end()) return found->second;
    return has_own_clocks_ ? 0 : true_ms_ * 1000;
  }
  [[nodiscard]] store::Row RowAt(const store::Key& key) const override {
    const auto found = rows_.find(key);
    return found == rows_.end() ? store::Row{} : found->second;
  }

  static std::string Apply(const wire::RecordStart&) { return ""; }
  static std::string Apply(const wire::ClientStart&) { return kMisplacedRecord; }
  static std::string Apply(const wire::ClientFact&) { return kMisplacedRecord; }

  [[nodiscard]] std::string Apply(const wire::Seen& seen) const {
    if (seen.commit_version <= commit_version_) return "";
    if (!committed_.empty()) return LacksCommit(seen.commit_version);
    return "the records lack commit " + std::to_string(seen.commit_version) +
           "; add the store's records or, if it is in etcd, name it with --etcd";
  }

  std::string Apply(const wire::Clocks& clocks) {
    if (clocks.readings_us.size() != cluster_.members.size()) return "a record does not have a clock for each member";
    for (std::size_t i = 0; i < cluster_.members.size(); ++i) clocks_us_[cluster_.members[i]] = clocks.readings_us[i];
    return "";
  }

  std::string Apply(const wire::Requests& requests) {
    auto& announced = steps_[process_].announced;
    announced.clear();
    for (const store::Transaction& transaction : requests.transactions) {
      if (std::string problem = wire::CheckTransaction(transaction); whole_ && !problem.empty()) return problem;
      announced[transaction.operation] = transaction;
    }
    return "";
  }

  std::string Apply(const store::TransactionReply& reply) {
    // The trace would show a violation, although only the end of the store's records may be missing.
    if (reply.outcome == store::Outcome::kOk && reply.commit_version > commit_version_) {
      return LacksCommit(reply.commit_version);
    }
    steps_[process_].reply = reply;
    return "";
  }

  // Hands the emitter the transaction of a request. None: the process has announced no such transaction.
  std::optional<store::Transaction> TakeAnnounced(const store::OperationId& operation) {
    auto announced = steps_[process_].announced.extract(operation);
    if (announced.empty()) return std::nullopt;
    emitter_.Asks({announced.mapped()});
    return std::move(announced.mapped());
  }

  std::string Apply(const machines::MembershipFact& fact) { return ApplyFact(fact); }
  std::string Apply(const machines::MigrationFact& fact) { return ApplyFact(fact); }

  std::string Apply(const machines::WalFact& fact) {
    if (!whole_ || process_.first.empty()) return kMisplacedRecord;
    whole_->Fact(process_, fact);
    return "";
  }

  // The roster is in no specification but the store's own.
  std::string Apply(const machines::CallFact& fact) {
    if (!whole_ || process_.first.empty()) return kMisplacedRecord;
    if (fact.kind == machines::CallFactKind::kRosterRequest) {
      if (!TakeAnnounced(fact.operation)) return LacksTransaction(fact.operation);
      emitter_.witness().Call(process_, fact.operation);
      if (committed_.contains(fact.operation)) in_flight_.emplace(fact.operation, false);
    } else if (fact.kind == machines::CallFactKind::kRosterReturn) {
      emitter_.Heard(steps_[process_].reply);
      emitter_.witness().Return(process_, fact.operation, fact.outcome);
    } else {
      whole_->Fact(process_, fact);
    }
    return "";
  }

  template <typename Fact>
  std::string ApplyFact(const Fact& fact) {
    if (process_.first.empty()) return "the file of the store has a record of a node";
    if (fact.kind != decltype(fact.kind)::kRequest) {
      emitter_.Heard(steps_[process_].reply);
      emitter_.Fact(process_, fact);
      if (whole_) whole_->Fact(process_, fact);
      return "";
    }
    const std::optional<store::Transaction> announced = TakeAnnounced(fact.operation);
    if (!announced) return LacksTransaction(fact.operation);
    emitter_.Fact(process_, fact);
    const bool commits = committed_.contains(fact.operation);
    if (whole_) whole_->Request(process_, fact, *announced, commits);
    // The store's records show that the others never commit. When they were lost or rejected makes no difference.
    if (commits) {
      in_flight_.emplace(fact.operation, true);
    } else {
      emitter_.Lost(fact.operation);
    }
    return "";
  }

  std::string Apply(const wire::Received& received) {
    const store::Transaction& transaction = received.transaction;
    if (!committed_.contains(transaction.operation)) return "";
    received_[transaction.operation] = transaction;
    return wire::CheckTransaction(transaction);
  }

  std::string Apply(const store::CommitRecord& commit) {
    const std::string name = "commit " + std::to_string(commit.commit_version);
    if (commit.commit_version != commit_version_ + 1) {
      return name + " follows commit " + std::to_string(commit_version_) +
             "; the records must begin with the cluster's first start and have no gap";
    }
    const auto received = received_.extract(commit.operation);
    if (received.empty()) return name + " has no transaction";
    const auto requested = in_flight_.extract(commit.operation);
    if (requested.empty()) {
      return "no process recorded the request " + store::ToString(commit.operation) + " of " + name +
             "; every node must record into this folder";
    }
    const store::Transaction& transaction = received.mapped();
    const bool is_step = requested.mapped();
    if (is_step) emitter_.BeforeDecision(transaction);
    for (const store::Write& write : transaction.writes) {
      const auto version = commit.versions.find(write.key);
      if (version == commit.versions.end()) return name + " lacks the version of a row that it wrote";
      rows_[write.key] = {version->second, write.value, commit.operation};
    }
    commit_version_ = commit.commit_version;
    emitter_.witness().Committed(commit);
    if (is_step) emitter_.AfterDecision(transaction, {.operation = commit.operation, .outcome = store::Outcome::kOk});
    if (whole_) whole_->Committed(transaction);
    return "";
  }

  const wire::Cluster& cluster_;
  const std::set<store::OperationId>& committed_;
  std::int64_t true_ms_ = 0;
  bool has_own_clocks_ = false;
  Tag process_;  // of the record that is being applied
  std::map<std::string, std::int64_t> clocks_us_;
  store::Rows rows_;
  std::uint64_t commit_version_ = 0;
  std::map<Tag, OpenStep> steps_;
  std::map<store::OperationId, bool> in_flight_;  // true: its commit is a step of a protocol
  std::map<store::OperationId, store::Transaction> received_;
  OwnershipEmitter emitter_;
  std::optional<NodeEmitter> whole_;  // none: the processes are OwnershipNodes
};

}  // namespace

tl::expected<Projector, std::string> Projector::Open(std::vector<RecordFile> files) {
  Projector projector;
  for (RecordFile& file : files) {
    const std::string place = file.name + ": ";
    if (const std::string problem = projector.Add(std::move(file)); !problem.empty()) {
      return tl::make_unexpected(place + problem);
    }
  }
  if (projector.sources_.empty() && !projector.clients_) return tl::make_unexpected("there are no records");
  std::stable_sort(projector.sources_.begin(), projector.sources_.end(),
                   [&projector](const Source& a, const Source& b) {
                     return projector.has_several_clocks_ ? a.number < b.number : a.start_ns < b.start_ns;
                   });
  projector.ttls_.Finish();
  std::map<std::string, std::uint64_t> processes;
  for (Source& source : projector.sources_) source.process.second = ++processes[source.process.first];
  if (projector.has_several_clocks_) projector.clock_breach_ = projector.FindClockBreach();
  return projector;
}

std::string Projector::Add(RecordFile file) {
  wire::RecordReader reader(file.bytes);
  const auto first = reader.Next();
  if (!first) return first.error();
  if (!first->has_value()) return "";  // its process died before it did anything
  if (const auto* clients = std::get_if<wire::ClientStart>(&(*first)->body)) {
    if (clients_) return "the clients of a run share one file, and there is also " + clients_file_.name;
    clients_ = *clients;
    clients_file_ = std::move(file);
    return "";
  }
  const auto* start = std::get_if<wire::RecordStart>(&(*first)->body);
  if (start == nullptr) return "the first record is missing";
  if (std::string problem = wire::CheckCluster(start->cluster); !problem.empty()) return problem;
  if (sources_.empty()) {
    run_ = *start;
  } else if (const std::string difference = DifferenceOf(run_, *start); !difference.empty()) {
    return "the file " + difference + " " + sources_.front().file.name;
  }
  has_several_clocks_ = has_several_clocks_ || start->clock != run_.clock;
  has_unnumbered_file_ = has_unnumbered_file_ || start->process == 0;
  if (has_several_clocks_ && has_unnumbered_file_) return kUnordered;
  found_.Add(start->node, *start);
  ttls_.Add(*start, (*first)->body);
  while (true) {
    const auto record = reader.Next();
    if (!record) return record.error();
    if (!record->has_value()) break;
    if (const auto* commit = std::get_if<store::CommitRecord>(&(*record)->body)) committed_.insert(commit->operation);
    if (start->node.empty() || start->window != 0) found_.Add(start->node, (*record)->body);
    ttls_.Add(*start, (*record)->body);
  }
  sources_.push_back({std::move(file), (*first)->time_ns, {start->node, 0}, start->process, start->clock});
  return "";
}

std::string Projector::FindClockBreach() const {
  ClockRates rates(run_.rho_per_thousand);
  for (const Source& source : sources_) {
    wire::RecordReader reader(source.file.bytes);
    // Project reports a damaged record.
    while (const std::optional<wire::Record> record = reader.Next().value_or(std::nullopt))
      rates.Add(source.process.first, source.clock, *record);
  }
  return rates.FindBreach();
}

MigrationNames Projector::Names() const {
  return {WithFound(run_.cluster.members, found_.nodes), WithFound(run_.cluster.actors, found_.actors)};
}

trace::Header Projector::header() const {
  trace::Header header = sources_.empty() ? trace::Header() : HeaderOfNodes();
  if (clients_) AddClients(*clients_, header);
  return header;
}

trace::Header Projector::HeaderOfNodes() const {
  trace::Header header = OwnershipHeader(Names(), run_.capacity, run_.ttl_ms, run_.rho_per_thousand);
  ttls_.SetConstants(Names().nodes, header);
  if (run_.window != 0) found_.Extend(header, run_.window);
  if (has_several_clocks_) header.constants.emplace_back("OwnClocks", trace::Value::Bool(true));
  if (!clock_breach_.empty()) header.constants.emplace_back("ClocksBeyondRho", trace::Value::Bool(true));
  header.run = run_.cluster.id;
  header.nodes.push_back(kCommitsTag.first);
  header.specs.push_back({kStoreWitnessSpec, ""});
  return header;
}

tl::expected<std::uint64_t, std::string> Projector::Project(EventSink& sink) const {
  if (sources_.empty()) {
    ReplayedTime time;
    EventWriter writer(kClientsSpec, time, sink);
    ClientReplay clients(clients_file_.bytes, writer, [&time](std::int64_t time_ns) { time.time_ns = time_ns; });
    return Finish(clients, writer);
  }
  DerivedStepMarker marker(sink);
  return has_several_clocks_ ? ProjectByCauses(marker) : ProjectByTime(marker);
}

tl::expected<std::uint64_t, std::string> Projector::Finish(ClientReplay& clients, const EventWriter& writer) const {
  if (const std::string problem = clients.Finish(); !problem.empty()) {
    return tl::make_unexpected(clients_file_.name + ": " + problem);
  }
  return writer.events();
}

tl::expected<std::uint64_t, std::string> Projector::ProjectByCauses(EventSink& sink) const {
  std::vector<CausalOrder::Source> all;
  for (const Source& source : sources_) {
    std::vector<wire::Record>& records =
        all.emplace_back(CausalOrder::Source{source.process.first, source.clock, {}}).records;
    for (wire::RecordReader reader(source.file.bytes);;) {
      auto record = reader.Next();
      if (!record) return tl::make_unexpected(source.file.name + ": " + record.error());
      std::optional<wire::Record>& next = *record;
      if (!next) break;
      if (!source.process.first.empty() && !records.empty() && next->time_ns < records.back().time_ns)
        return tl::make_unexpected(source.file.name + ": " + kTimeGoesBack);
      if (!std::holds_alternative<wire::RecordStart>(next->body)) records.push_back(std::move(*next));
    }
  }
  CausalOrder order(ttls_, run_.rho_per_thousand, committed_, std::move(all));
  TimelessSink timeless(sink);
  Replay replay(run_, Names(), found_, committed_, timeless);
  while (std::optional<CausalOrder::Item> item = order.Next()) {
    const Source& source = sources_[item->source];
    replay.SetClocks(order.clocks_ms());
    item->record.time_ns = order.tick_count() * kNsPerMs;
    if (const std::string problem = replay.Apply(source.process, item->record); !problem.empty())
      return tl::make_unexpected(source.file.name + ": " + problem);
  }
  ClientReplay clients(clients_file_.bytes, replay.writer(), {});
  return Finish(clients, replay.writer());
}

tl::expected<std::uint64_t, std::string> Projector::ProjectByTime(EventSink& sink) const {
  std::vector<wire::RecordReader> readers;
  // The next record of each source. The records of one step have one time, so the index keeps them together.
  std::map<std::pair<std::int64_t, std::size_t>, wire::Record> next;
  const auto advance = [&](std::size_t index, std::int64_t from_ns) -> std::string {
    auto record = readers[index].Next();
    if (!record) return record.error();
    if (!record->has_value()) return "";
    const std::int64_t time_ns = (*record)->time_ns;
    if (time_ns < from_ns) return kTimeGoesBack;
    next.emplace(std::pair(time_ns, index), std::move(**record));
    return "";
  };
  for (std::size_t index = 0; index < sources_.size(); ++index) {
    readers.emplace_back(sources_[index].file.bytes);
    if (const std::string problem = advance(index, 0); !problem.empty()) {
      return tl::make_unexpected(sources_[index].file.name + ": " + problem);
    }
  }
  Replay replay(run_, Names(), found_, committed_, sink);
  // Clients with another clock come after all nodes.
  const bool shares_clock = clients_ && clients_->clock == run_.clock;
  ClientReplay clients(clients_file_.bytes, replay.writer(), [&replay, shares_clock](std::int64_t time_ns) {
    if (shares_clock) replay.SetTime(time_ns);
  });
  while (!next.empty()) {
    const auto first = next.extract(next.begin());
    const auto [time_ns, index] = first.key();
    if (const std::string problem = shares_clock ? clients.ReplayUntil(time_ns) : ""; !problem.empty()) {
      return tl::make_unexpected(clients_file_.name + ": " + problem);
    }
    std::string problem = replay.Apply(sources_[index].process, first.mapped());
    if (problem.empty()) problem = advance(index, time_ns);
    if (!problem.empty()) return tl::make_unexpected(sources_[index].file.name + ": " + problem);
  }
  return Finish(clients, replay.writer());
}

}  // namespace kelpie::node
