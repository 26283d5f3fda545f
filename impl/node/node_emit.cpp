#include "impl/node/node_emit.h"

#include "impl/node/lease_terms.h"

namespace kelpie::node {

void NodeRunNames::Add(const std::string& node, const wire::RecordBody& record) {
  if (const auto* start = std::get_if<wire::RecordStart>(&record)) {
    if (!start->node.empty()) nodes.insert(start->node);
  } else if (const auto* migration = std::get_if<machines::MigrationFact>(&record)) {
    if (!migration->request.actor.empty()) actors.insert(migration->request.actor);
  } else if (const auto* log = std::get_if<machines::WalFact>(&record)) {
    has_log = has_log || log->kind == machines::WalFactKind::kScan;
    calls.Add(*log);
    if (log->kind == machines::WalFactKind::kScan) log_clients.try_emplace(node);
    if (!log->operation.client.empty()) log_clients[node].insert(log->operation.client);
    for (const machines::Operation& logged : log->log) log_clients[node].insert(logged.client);
  } else if (const auto* call = std::get_if<machines::CallFact>(&record)) {
    if (call->kind == machines::CallFactKind::kIntend) agents.insert(call->actor);
    if (call->call.client.empty()) return;
    has_log = true;
    calls.Add(call->call);
  }
}

void NodeRunNames::Extend(trace::Header& header, std::uint64_t window) const {
  header.specs.insert(header.specs.end(), {{kNodeLeasesSpec, ""}, {kLeaseSpec, ""}});
  header.constants.emplace_back("Migrating", trace::Value::Bool(true));
  if (has_log) {
    header.specs.push_back({kNodeLogsSpec, ""});
    for (auto& constant : calls.Constants(window)) header.constants.push_back(std::move(constant));
  }
  for (const auto& [node, clients] : log_clients) header.specs.push_back({LogInstanceName(node), ""});
  if (!log_clients.empty()) header.constants.emplace_back("SharedOwner", trace::Value::Bool(true));
  if (agents.empty()) return;
  header.specs.push_back({kNodeAgentsSpec, ""});
  header.constants.emplace_back("Agents", NamesTerm({agents.begin(), agents.end()}));
}

void NodeEmitter::Request(const Tag& tag, const machines::MembershipFact& fact, const store::Transaction& transaction,
                          bool commits) {
  leases_.Request(tag, fact.request, transaction, commits);
}

void NodeEmitter::Request(const Tag& tag, const machines::MigrationFact& fact, const store::Transaction& transaction,
                          bool commits) {
  leases_.Request(tag, fact.request, transaction, commits);
  if (!commits) {
    commits_.erase(fact.operation);
    return;
  }
  Commit& commit = commits_[fact.operation];
  commit.node = tag.first;
  commit.request = fact.request;
}

void NodeEmitter::Fact(const Tag& tag, const machines::CallFact& fact) {
  using Kind = machines::CallFactKind;
  if (fact.kind <= Kind::kAdopt) return commits_[fact.operation].steps.push_back(fact);
  if (fact.kind == Kind::kAnswer) return logs_.Answered(tag, fact);
  if (fact.kind == Kind::kRead) return leases_.Read(tag, fact.actor);
  agents_.Fact(tag, fact);
}

void NodeEmitter::Committed(const store::Transaction& transaction) {
  leases_.Committed(transaction);
  const auto found = commits_.extract(transaction.operation);
  if (found.empty()) return;
  const Commit& commit = found.mapped();
  if (commit.request.action == machines::MigrationAction::kActivateActor ||
      commit.request.action == machines::MigrationAction::kActivateTarget) {
    agents_.Activated(commit.node, commit.request.actor);
  }
  logs_.Executed(commit.steps, transaction);
  agents_.Committed(commit.node, commit.steps);
}

}  // namespace kelpie::node
