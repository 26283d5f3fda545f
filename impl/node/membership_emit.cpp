#include "impl/node/membership_emit.h"

#include <optional>
#include <set>

#include "impl/env/check.h"
#include "impl/machines/lease/lease_rows.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/node/lease_terms.h"

namespace kelpie::node {

using machines::MembershipAction;
using machines::MembershipFact;
using machines::MembershipFactKind;
using machines::MembershipRequest;
using trace::Claim;
using trace::UpdateOp;
using trace::Value;

namespace {

constexpr const char* kNoPrimary = "NoPrimary";

Value MembersTerm(const std::set<std::string>& members) { return NamesTerm({members.begin(), members.end()}); }

bool IsAboutSession(MembershipAction action) {
  return action == MembershipAction::kOpenSession || action == MembershipAction::kRenewSession;
}

const char* ChangeOf(MembershipAction action) {
  if (action == MembershipAction::kAdmitNode) return "admit";
  return action == MembershipAction::kMarkNodeFailed ? "evict" : "remove";
}

Value CommandTerm(const std::string& node, const MembershipRequest& request) {
  return Value::Record({{"node", NodeTerm(node)},
                        {"sentAt", Value::Int(request.sent_at_ms)},
                        {"term", Count(request.term)},
                        {"number", Count(request.from)},
                        {"change", Value::String(ChangeOf(request.action))},
                        {"subject", NodeTerm(request.subject)},
                        {"version", Count(request.version)},
                        {"members", MembersTerm(request.members)}});
}

Value ElectionTerm(const store::Row& row) {
  const machines::ElectionRow election = machines::DecodeElection(row);
  return Value::Record({{"holder", NodeTerm(election.holder.empty() ? kNoPrimary : election.holder)},
                        {"incarnation", Count(election.incarnation)},
                        {"term", Count(election.term)}});
}

}  // namespace

std::vector<std::pair<std::string, Value>> MembershipConstants(const std::vector<std::string>& nodes,
                                                               std::int64_t ttl_ms, std::int64_t rho_per_thousand) {
  return {{"Nodes", NamesTerm(nodes)},
          {"NoPrimary", NodeTerm(kNoPrimary)},
          {"TtlMs", Value::Int(ttl_ms)},
          {"RhoPerThousand", Value::Int(rho_per_thousand)}};
}

// One step for all the time that passed unseen since the last one.
void MembershipEmitter::AdvanceClock() {
  if (view_.TrueMs() == clock_ms_) return;
  clock_ms_ = view_.TrueMs();
  writer_.Step(kWorldTag, ClockClaim(writer_, view_, nodes_));
}

void MembershipEmitter::Step(const Tag& tag, Claim claim) {
  AdvanceClock();
  writer_.Step(tag, std::move(claim));
}

void MembershipEmitter::Fact(const Tag& tag, const MembershipFact& fact) {
  // The memory of a replaced process is in no variable. Whatever the store accepts from it is a step, and is checked.
  if (fact.kind != MembershipFactKind::kRequest && writer_.IsReplaced(tag)) return;
  const Value node = NodeTerm(tag.first);
  const auto make = [&](const char* action) { return writer_.MakeClaim(action, {{"n", node}}); };
  const auto show_term = [&](Claim& claim) { AddUpdate(claim, Place("primaryTerm", {node}), Count(fact.term)); };
  switch (fact.kind) {
    case MembershipFactKind::kRequest: return Request(tag, fact);
    case MembershipFactKind::kReturn: return witness_.Return(tag, fact.operation, fact.outcome);
    case MembershipFactKind::kObserveSession: {
      const Value peer = NodeTerm(fact.peer);
      Claim claim = writer_.MakeClaim("ObserveSession", {{"n", node}, {"m", peer}, {"version", Count(fact.version)}});
      AddUpdate(claim, Place("observed", {node, peer}),
                Value::Record({{"version", Count(fact.version)}, {"at", Value::Int(fact.reading_ms)}}));
      return Step(tag, std::move(claim));
    }
    case MembershipFactKind::kLearnSession: {
      Claim claim = make("LearnSession");
      AddUpdate(claim, Place("deadline", {node}), Value::Int(fact.reading_ms));
      show_term(claim);
      return Step(tag, std::move(claim));
    }
    case MembershipFactKind::kLearnElected:
    case MembershipFactKind::kStepDown: {
      Claim claim = make(fact.kind == MembershipFactKind::kStepDown ? "PrimaryStepDown" : "LearnElected");
      show_term(claim);
      return Step(tag, std::move(claim));
    }
    case MembershipFactKind::kReadView: {
      Claim claim = writer_.MakeClaim("ReadView", {{"n", node}, {"number", Count(fact.view.number)}});
      AddUpdate(claim, Place("membershipView", {node}),
                Value::Record({{"number", Count(fact.view.number)}, {"members", MembersTerm(fact.view.members)}}));
      return Step(tag, std::move(claim));
    }
  }
}

void MembershipEmitter::Request(const Tag& tag, const MembershipFact& fact) {
  const MembershipRequest& request = fact.request;
  requests_[fact.operation] = {tag.first, request};
  witness_.Call(tag, fact.operation);
  if (writer_.IsReplaced(tag)) return;
  const Value node = NodeTerm(tag.first);
  if (request.action == MembershipAction::kElectPrimary) {
    return Step(tag, writer_.MakeClaim("AskToLead", {{"n", node}}));
  }
  if (request.action == MembershipAction::kNodeLeave) {
    return Step(tag, writer_.MakeClaim("AskToLeave", {{"n", node}, {"heir", NodeTerm(request.subject)}}));
  }
  if (!IsCommand(request.action)) return;
  const char* action = request.action == MembershipAction::kAdmitNode        ? "RequestAdmission"
                       : request.action == MembershipAction::kMarkNodeFailed ? "RequestEviction"
                                                                             : "RequestRemoval";
  Claim claim = writer_.MakeClaim(action, {{"p", node}, {"n", NodeTerm(request.subject)}});
  AddUpdate(claim, Place("commands"), CommandTerm(tag.first, request), UpdateOp::kAdd);
  Step(tag, std::move(claim));
}

// A command that takes no effect any more leaves the spec's set.
void MembershipEmitter::Drop(const Tag& tag, const UnderWay& under_way) {
  if (!IsCommand(under_way.request.action)) return;
  const Value command = CommandTerm(under_way.node, under_way.request);
  Claim claim = writer_.MakeClaim("DropMessage", {{"command", command}});
  AddUpdate(claim, Place("commands"), command, UpdateOp::kRemove);
  Step(tag, std::move(claim));
}

void MembershipEmitter::Lost(const store::OperationId& operation) {
  const auto found = requests_.find(operation);
  if (found == requests_.end()) return;
  Drop(kWorldTag, found->second);
  requests_.erase(found);
}

void MembershipEmitter::BeforeDecision(const store::Transaction& transaction) {
  before_.clear();
  const UnderWay& under_way = requests_.at(transaction.operation);
  if (IsAboutSession(under_way.request.action)) return;
  const std::string& subject = IsCommand(under_way.request.action) ? under_way.request.subject : under_way.node;
  const machines::MemberRow member = machines::DecodeMember(view_.RowAt(machines::MemberKey(subject)));
  before_ = {{Place("nodeState", {NodeTerm(subject)}), Value::String(ToString(member.state))},
             {Place("hosting", {NodeTerm(subject)}), Value::Bool(member.has_actors)},
             {Place("primary"), ElectionTerm(view_.RowAt(machines::kElectionKey))}};
}

// Arguments as the transaction carries them.
Claim MembershipEmitter::ClaimOf(const UnderWay& under_way) const {
  const MembershipRequest& request = under_way.request;
  const bool is_command = IsCommand(request.action);
  std::vector<std::pair<std::string, Value>> args = {{"n", NodeTerm(is_command ? request.subject : under_way.node)}};
  if (is_command) args.emplace_back("command", CommandTerm(under_way.node, request));
  if (IsAboutSession(request.action)) args.emplace_back("sentAt", Value::Int(request.sent_at_ms));
  return writer_.MakeClaim(ToString(request.action), std::move(args));
}

void MembershipEmitter::AddRowsAfter(Claim& claim, const UnderWay& under_way,
                                     const store::Transaction& transaction) const {
  for (const store::Write& write : transaction.writes) {
    const store::Row row = view_.RowAt(write.key);
    if (write.key == machines::SessionKey(under_way.node)) {
      const auto session = machines::DecodeSession(row);
      AddUpdate(claim, Place("sessions", {NodeTerm(under_way.node)}),
                Value::Record({{"incarnation", Count(session ? session->incarnation : 0)},
                               {"version", Count(row.version)},
                               {"sentAt", Value::Int(under_way.request.sent_at_ms)}}));
    } else if (write.key == machines::kElectionKey) {
      AddUpdate(claim, Place("primary"), ElectionTerm(row));
    } else if (write.key == machines::kViewKey) {
      const machines::ViewRow view = machines::DecodeView(row);
      AddUpdate(claim, Place("views"),
                Value::Record({{"members", MembersTerm(view.view.members)}, {"term", Count(view.term)}}),
                UpdateOp::kAppend);
    } else if (write.key.starts_with("member/")) {
      const Value node = NodeTerm(write.key.substr(write.key.find('/') + 1));
      const machines::MemberRow member = machines::DecodeMember(row);
      AddUpdate(claim, Place("nodeState", {node}), Value::String(ToString(member.state)));
      AddUpdate(claim, Place("hosting", {node}), Value::Bool(member.has_actors));
    }
  }
}

void MembershipEmitter::AfterDecision(const store::Transaction& transaction, const store::TransactionReply& reply) {
  const auto found = requests_.find(transaction.operation);
  IMPL_CHECK(found != requests_.end(), "nobody asked for " + ToString(transaction.operation));
  const UnderWay under_way = found->second;
  requests_.erase(found);
  if (reply.outcome != store::Outcome::kOk) return Drop(kStoreTag, under_way);
  Claim claim = ClaimOf(under_way);
  claim.reads = std::move(before_);
  AddRowsAfter(claim, under_way, transaction);
  if (IsCommand(under_way.request.action)) {
    AddUpdate(claim, Place("commands"), CommandTerm(under_way.node, under_way.request), UpdateOp::kRemove);
  }
  Step(kStoreTag, std::move(claim));
}

}  // namespace kelpie::node
