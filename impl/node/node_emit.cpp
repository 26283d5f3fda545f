#include "impl/node/node_emit.h"

#include "impl/node/lease_terms.h"

namespace kelpie::node {

void NodeRunNames::Add(const std::string& node, const wire::RecordBody& record) {
  if (const auto* start = std::get_if<wire::RecordStart>(&record)) {
    if (start->node.empty()) return;
    nodes.insert(start->node);
    has_digests = has_digests && start->has_digests;
  } else if (const auto* member = std::get_if<machines::MembershipFact>(&record)) {
    has_request = has_request || member->kind == machines::MembershipFactKind::kRequest;
    has_session = has_session || member->kind == machines::MembershipFactKind::kLearnSession;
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
  header.constants.emplace_back("NodeRecords", trace::Value::Bool(true));
  if (has_digests) header.specs.push_back({kNodeCallsSpec, ""});
  if (has_digests && has_request) header.specs.push_back({kNodeFencesSpec, ""});
  if (has_digests && has_session) header.specs.push_back({kNodeRulesSpec, ""});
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

NodeEmitter::NodeEmitter(const std::vector<std::string>& nodes, const NodeRunNames& names, const WorldView& view,
                         EventWriter& writer)
    : names_(names),
      leases_(nodes, view, writer),
      logs_(names.calls, names.log_clients, writer),
      agents_(names.agents, writer) {
  if (!names.has_digests) return;
  calls_.emplace(view, writer);
  fences_.emplace(writer);
  if (names.has_session) rules_.emplace(view, writer);
}

void NodeEmitter::Fact(const Tag& tag, const machines::MembershipFact& fact) {
  leases_.Fact(tag, fact);
  if (rules_) rules_->Fact(tag, fact);
}

void NodeEmitter::Request(const Tag& tag, const machines::MembershipFact& fact, const store::Transaction& transaction,
                          bool commits) {
  if (fences_) fences_->Request(tag, "", transaction);
  leases_.Request(tag, fact.request, transaction, commits);
  if (rules_) rules_->Fact(tag, fact);
}

void NodeEmitter::Request(const Tag& tag, const machines::MigrationFact& fact, const store::Transaction& transaction,
                          bool commits) {
  if (fences_) fences_->Request(tag, fact.request.actor, transaction);
  leases_.Request(tag, fact.request, transaction, commits);
  if (rules_) rules_->Request(tag, fact.request);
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
  if (rules_) rules_->Fact(tag, fact);
  if (fact.kind == Kind::kTypeResult || fact.kind == Kind::kAbandonTool) return;
  if (fact.kind <= Kind::kAdopt) return commits_[fact.operation].steps.push_back(fact);
  if (fact.kind == Kind::kAnswer) return logs_.Answered(tag, fact);
  if (fact.verdict == machines::Verdict::kAccepted) return logs_.Accepted(tag, fact);
  if (fact.kind == Kind::kRead) leases_.Read(tag, fact.actor);
  if (fact.kind != Kind::kRead && fact.kind < Kind::kReceiveRead) return agents_.Fact(tag, fact);
  if (calls_) calls_->Fact(tag, fact);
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
  if (calls_ && commit.request.action == machines::MigrationAction::kWriteState) {
    calls_->Committed(commit.request.actor, commit.steps);
  }
  agents_.Committed(commit.node, commit.steps);
  if (rules_ && names_.agents.contains(commit.request.actor)) rules_->Committed(commit.node, commit.request);
}

}  // namespace kelpie::node
