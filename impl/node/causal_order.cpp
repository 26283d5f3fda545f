#include "impl/node/causal_order.h"

#include <algorithm>
#include <utility>

#include "impl/machines/lease/lease_rows.h"
#include "impl/machines/lease/lease_rules.h"

namespace kelpie::node {
namespace {

std::int64_t ReadingOfRecord(const wire::Record& record) { return record.time_ns / 1'000'000; }

// The request that the record announces; null if it is none.
const store::OperationId* RequestOfRecord(const wire::RecordBody& body) {
  if (const auto* fact = std::get_if<machines::MembershipFact>(&body))
    return fact->kind == machines::MembershipFactKind::kRequest ? &fact->operation : nullptr;
  if (const auto* fact = std::get_if<machines::MigrationFact>(&body))
    return fact->kind == machines::MigrationFactKind::kRequest ? &fact->operation : nullptr;
  const auto* fact = std::get_if<machines::CallFact>(&body);
  return fact != nullptr && fact->kind == machines::CallFactKind::kRosterRequest ? &fact->operation : nullptr;
}

// The same for an owner's answer and for a reply that may rest on it: a call, or a read with the digest of its reply.
auto AnswerKeyOf(const machines::CallFact& fact) {
  using Key = std::tuple<std::string, std::uint64_t, std::uint64_t, std::uint64_t>;
  if (!fact.call.client.empty()) return Key{fact.call.client, fact.call.key, 0, 0};
  return Key{fact.operation.client, fact.operation.incarnation, fact.operation.number, fact.reply};
}

// Null if the record is none.
const machines::CallFact* AnswerOfRecord(const wire::RecordBody& body) {
  using Kind = machines::CallFactKind;
  const auto* fact = std::get_if<machines::CallFact>(&body);
  if (fact == nullptr) return nullptr;
  return fact->kind == Kind::kAnswer || fact->kind == Kind::kRead || fact->kind == Kind::kReadWithoutOwner ? fact
                                                                                                           : nullptr;
}

}  // namespace

CausalOrder::CausalOrder(const SessionTtls& ttls, std::int64_t rho_per_thousand,
                         const std::set<store::OperationId>& committed, std::vector<Source> sources)
    : committed_(committed), ttls_(ttls), rho_per_thousand_(rho_per_thousand) {
  for (std::size_t index = 0; index < sources.size(); ++index) {
    Source& source = sources[index];
    clock_names_.push_back(source.clock);
    if (!source.node.empty() && clocks_ms_.emplace(source.node, 0).second) nodes_[source.node].clock = source.clock;
    std::deque<Item>& items = source.node.empty() ? of_store_ : nodes_[source.node].items;
    for (wire::Record& record : source.records) {
      if (const auto* answer = AnswerOfRecord(record.body)) untaken_answers_.insert(AnswerKeyOf(*answer));
      items.push_back({index, std::move(record)});
    }
  }
}

std::optional<CausalOrder::Item> CausalOrder::Next() {
  const std::string* waiting = nullptr;
  const std::string* unfinished = nullptr;
  for (const auto& [name, node] : nodes_) {
    if (node.items.empty()) continue;
    unfinished = &name;
    if (!HasCauses(node)) continue;
    if (const std::optional<Readings> readings = ReadingsAfter(name)) return TakeOfNode(name, *readings);
    waiting = &name;
  }
  if (!of_store_.empty() && (waiting == nullptr || IsCommitRequested())) return TakeOfStore();
  if (unfinished == nullptr) return std::nullopt;
  // A wait that ends too early means that a clock broke its bound. The trace then shows what that did.
  const std::string& name = waiting != nullptr ? *waiting : *unfinished;
  return TakeOfNode(name, {{name, NextReading(nodes_.at(name)).value_or(0)}});
}

std::optional<std::int64_t> CausalOrder::NextReading(const Node& node) const {
  if (node.items.empty() || clock_names_[node.items.front().source] != node.clock) return std::nullopt;
  return ReadingOfRecord(node.items.front().record) + node.shift_ms;
}

bool CausalOrder::HasCauses(const Node& node) const {
  const wire::RecordBody& body = node.items.front().record.body;
  if (const auto* fact = std::get_if<machines::CallFact>(&body))
    return fact->kind != machines::CallFactKind::kReply || fact->verdict == machines::Verdict::kAccepted ||
           !untaken_answers_.contains(AnswerKeyOf(*fact));
  const auto* seen = std::get_if<wire::Seen>(&body);
  return seen == nullptr || seen->commit_version <= commit_version_;
}

bool CausalOrder::IsCommitRequested() const {
  const auto* commit = std::get_if<store::CommitRecord>(&of_store_.front().record.body);
  return commit == nullptr || requested_.contains(commit->operation);
}

std::optional<CausalOrder::Readings> CausalOrder::ReadingsAfter(const std::string& name) const {
  Readings readings = {{name, std::max(clocks_ms_.at(name), NextReading(nodes_.at(name)).value_or(0))}};
  for (std::vector<std::string> open = {name}; !open.empty();) {
    const std::string observer = std::move(open.back());
    open.pop_back();
    for (const auto& [peer, wait] : nodes_.at(observer).waits) {
      const auto holder = nodes_.find(peer);
      if (holder == nodes_.end() || readings.at(observer) < wait.at_ms) continue;
      const Session& session = holder->second.session;
      const auto raised = readings.find(peer);
      const std::int64_t reading_ms = raised != readings.end() ? raised->second : clocks_ms_.at(peer);
      if (wait.version != session.version || reading_ms >= session.at_ms) continue;
      if (NextReading(holder->second).value_or(session.at_ms) < session.at_ms) return std::nullopt;
      readings[peer] = session.at_ms;
      open.push_back(peer);
    }
  }
  return readings;
}

CausalOrder::Item CausalOrder::TakeOfNode(const std::string& name, const Readings& readings) {
  bool has_ticked = false;
  for (const auto& [other, reading_ms] : readings) {
    if (reading_ms <= clocks_ms_.at(other)) continue;
    clocks_ms_.at(other) = reading_ms;
    has_ticked = true;
  }
  tick_count_ += has_ticked ? 1 : 0;
  Node& node = nodes_.at(name);
  Item item = std::move(node.items.front());
  node.items.pop_front();
  // Until a process on a new clock asks for its session, the node's clock stands still.
  const std::string& clock = clock_names_[item.source];
  if (clock != node.clock) node.shift_ms = clocks_ms_.at(name) - ReadingOfRecord(item.record);
  if (const auto* answer = AnswerOfRecord(item.record.body)) untaken_answers_.erase(AnswerKeyOf(*answer));
  const store::OperationId* request = RequestOfRecord(item.record.body);
  if (request != nullptr && committed_.contains(*request)) requested_.insert(*request);
  if (auto* fact = std::get_if<machines::MembershipFact>(&item.record.body)) NoteFact(name, *fact);
  if (request != nullptr && sent_at_ms_.contains(*request)) node.clock = clock;
  return item;
}

void CausalOrder::NoteFact(const std::string& name, machines::MembershipFact& fact) {
  using Action = machines::MembershipAction;
  Node& node = nodes_.at(name);
  fact.reading_ms += node.shift_ms;
  fact.request.sent_at_ms += node.shift_ms;
  if (fact.kind == machines::MembershipFactKind::kObserveSession) {
    const std::int64_t wait_ms = machines::ClaimerMs(ttls_.At(fact.peer, fact.version), rho_per_thousand_);
    node.waits[fact.peer] = {fact.version, fact.reading_ms + wait_ms + 1};
  }
  if (fact.kind != machines::MembershipFactKind::kRequest || !committed_.contains(fact.operation)) return;
  if (fact.request.action == Action::kOpenSession) node.waits.clear();
  if (fact.request.action == Action::kOpenSession || fact.request.action == Action::kRenewSession)
    sent_at_ms_[fact.operation] = fact.request.sent_at_ms;
}

CausalOrder::Item CausalOrder::TakeOfStore() {
  Item item = std::move(of_store_.front());
  of_store_.pop_front();
  const auto* commit = std::get_if<store::CommitRecord>(&item.record.body);
  if (commit == nullptr) return item;
  commit_version_ = commit->commit_version;
  requested_.erase(commit->operation);
  const auto sent_at = sent_at_ms_.extract(commit->operation);
  const auto node = nodes_.find(commit->operation.client);
  if (sent_at.empty() || node == nodes_.end()) return item;
  const auto version = commit->versions.find(machines::SessionKey(node->first));
  if (version == commit->versions.end()) return item;
  const std::int64_t life_ms = machines::HolderMs(ttls_.At(node->first, version->second), rho_per_thousand_);
  node->second.session = {version->second, sent_at.mapped() + life_ms};
  return item;
}

}  // namespace kelpie::node
