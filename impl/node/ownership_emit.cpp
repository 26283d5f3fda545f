#include "impl/node/ownership_emit.h"

#include <algorithm>
#include <iterator>

#include "impl/machines/lease/lease_rows.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/migration/migration_rows.h"
#include "impl/node/derived_steps.h"
#include "impl/node/lease_terms.h"
#include "impl/node/migration_terms.h"

namespace kelpie::node {

using machines::MembershipFact;
using machines::MembershipFactKind;
using machines::MigrationAction;
using machines::MigrationFact;
using machines::MigrationFactKind;
using trace::Claim;
using trace::Value;

namespace {

Value OwnerTerm(const store::Row& row) {
  const machines::LeaseRow lease = machines::DecodeLease(row).value_or(machines::LeaseRow{});
  return Value::Record({{"holder", NodeTerm(lease.holder.empty() ? kNoHolder : lease.holder)},
                        {"incarnation", Count(lease.incarnation)},
                        {"token", Value::Int(lease.token)}});
}

bool IsStart(MigrationAction action) {
  return action == MigrationAction::kActivateActor || action == MigrationAction::kActivateTarget;
}

// Which one it was the journal shows.
bool IsOfPrimary(MigrationAction action) {
  return action >= MigrationAction::kStartMigration && action <= MigrationAction::kCloseSuperseded;
}

}  // namespace

trace::Header OwnershipHeader(const MigrationNames& names, std::uint64_t capacity, std::int64_t ttl_ms,
                              std::int64_t rho_per_thousand) {
  trace::Header header;
  header.nodes = names.nodes;
  header.nodes.insert(header.nodes.end(), {kStoreTag.first, kWorldTag.first});
  header.specs = {{kOwnershipSpec, ""}, {kMembershipSpec, ""}, {kActivationSpec, ""}};
  header.constants = MigrationConstants(names);
  header.constants.emplace_back("Capacity", Count(capacity));
  for (auto& constant : MembershipConstants(names.nodes, ttl_ms, rho_per_thousand)) {
    if (constant.first != "Nodes") header.constants.push_back(std::move(constant));
  }
  return header;
}

OwnershipEmitter::OwnershipEmitter(MigrationNames names, const WorldView& view, EventSink& sink)
    : names_(std::move(names)),
      view_(view),
      membership_(names_.nodes, view, sink),
      writer_(membership_.writer()),
      placements_(
          names_.nodes, [&view](const store::Key& key) { return view.RowAt(key); }, writer_) {}

Claim OwnershipEmitter::MakeClaim(const char* action, std::vector<std::pair<std::string, Value>> args) const {
  Claim claim = writer_.MakeClaim(action, std::move(args));
  claim.spec = kOwnershipSpec;
  return claim;
}

// Init allows any two disjoint sets of nodes, which are too many to enumerate in a large cluster.
void OwnershipEmitter::Begin() {
  trace::Event event;
  event.kind = trace::EventKind::kInit;
  Claim& claim = event.claims.emplace_back(MakeClaim("", {}));
  AddUpdate(claim, Place("believing"), Value::Set({}));
  AddUpdate(claim, Place("expired"), Value::Set({}));
  writer_.Write(kWorldTag, std::move(event));
}

void OwnershipEmitter::Asks(const std::vector<store::Transaction>& transactions) {
  witness().Asks(transactions);
  asked_.clear();
  for (const store::Transaction& transaction : transactions) asked_[transaction.operation] = transaction.compares;
}

bool OwnershipEmitter::IsLive(const std::string& node) const {
  const auto found = deadlines_.find(node);
  return found != deadlines_.end() && view_.NodeClock(node) / 1000 < found->second;
}

// Versions do not come back: what differs now always will.
bool OwnershipEmitter::CanLand(const UnderWay& under_way) const {
  return std::all_of(under_way.compares.begin(), under_way.compares.end(), [&](const store::Compare& compare) {
    return view_.RowAt(compare.key).version == compare.version;
  });
}

bool OwnershipEmitter::HasStartUnderWay(const std::string& node) const {
  return std::any_of(requests_.begin(), requests_.end(), [&](const auto& entry) {
    const UnderWay& under_way = entry.second;
    return under_way.node == node && under_way.is_believed && IsStart(under_way.request.action) && CanLand(under_way);
  });
}

OwnershipEmitter::Tokens OwnershipEmitter::Unsettled() const {
  Tokens tokens;
  for (const auto& [operation, under_way] : requests_) {
    if (under_way.is_left && CanLand(under_way)) tokens[under_way.request.actor].insert(under_way.request.token);
  }
  return tokens;
}

void OwnershipEmitter::ShowUnsettled(Claim& claim) {
  unsettled_ = Unsettled();
  std::vector<Value::Entry> entries;
  for (const std::string& actor : names_.actors) {
    std::vector<Value> tokens;
    // No entry is added for a settled actor, because CatchUp visits all entries for each record.
    if (const auto found = unsettled_.find(actor); found != unsettled_.end())
      std::ranges::transform(found->second, std::back_inserter(tokens), Value::Int);
    entries.emplace_back(ActorTerm(actor), Value::Set(std::move(tokens)));
  }
  AddUpdate(claim, Place("unsettled"), Value::Map(std::move(entries)));
}

void OwnershipEmitter::End(const std::string& node, const std::string& actor) {
  if (active_.erase({node, actor}) == 0) return;
  for (auto& [operation, under_way] : requests_) {
    const bool is_commit = under_way.request.action == MigrationAction::kWriteState;
    if (is_commit && under_way.node == node && under_way.request.actor == actor) under_way.is_left = true;
  }
}

void OwnershipEmitter::EndAll(const std::string& node) {
  for (const std::string& actor : names_.actors) End(node, actor);
}

void OwnershipEmitter::CatchUp() {
  const Tokens possible = Unsettled();
  for (auto& [actor, tokens] : unsettled_) {
    const auto left = possible.find(actor);
    for (auto token = tokens.begin(); token != tokens.end();) {
      if (left != possible.end() && left->second.contains(*token)) {
        ++token;
        continue;
      }
      writer_.Step(kWorldTag, MakeClaim("LoseWrite", {{"a", ActorTerm(actor)}, {"token", Value::Int(*token)}}));
      token = tokens.erase(token);
    }
  }
  std::set<std::string> believing;
  std::set<std::string> expired;
  for (const std::string& node : names_.nodes) {
    const bool believes = believing_.contains(node) && (IsLive(node) || HasStartUnderWay(node));
    (believes ? believing : expired).insert(node);
  }
  if (believing == believing_ && expired == expired_) return;
  for (const std::string& node : believing_) {
    if (!believing.contains(node)) EndAll(node);
  }
  believing_ = std::move(believing);
  expired_ = std::move(expired);
  Claim claim = MakeClaim("PassTime", {});
  AddUpdate(claim, Place("believing"), NamesTerm({believing_.begin(), believing_.end()}));
  AddUpdate(claim, Place("expired"), NamesTerm({expired_.begin(), expired_.end()}));
  ShowUnsettled(claim);
  writer_.Step(kWorldTag, std::move(claim));
}

void OwnershipEmitter::Fact(const Tag& tag, const MembershipFact& fact) {
  membership_.Fact(tag, fact);
  if (fact.kind != MembershipFactKind::kLearnSession || writer_.IsReplaced(tag)) return;
  const std::string& node = tag.first;
  CatchUp();
  deadlines_[node] = fact.reading_ms;
  if (!IsLive(node) || believing_.contains(node)) return;
  believing_.insert(node);
  expired_.erase(node);
  writer_.Step(tag, MakeClaim("RenewSession", {{"n", NodeTerm(node)}}));
}

void OwnershipEmitter::Fact(const Tag& tag, const MigrationFact& fact) {
  if (fact.kind != MigrationFactKind::kRequest && writer_.IsReplaced(tag)) return;
  CatchUp();
  switch (fact.kind) {
    case MigrationFactKind::kRequest:
      requests_[fact.operation] = {tag.first, fact.request, asked_.at(fact.operation), believing_.contains(tag.first)};
      witness().Call(tag, fact.operation);
      break;
    case MigrationFactKind::kReturn: witness().Return(tag, fact.operation, fact.outcome); break;
    case MigrationFactKind::kHolds: Holds(tag, fact.actor, fact.activation); break;
    case MigrationFactKind::kFenced: Holds(tag, fact.actor, {}); break;
  }
}

void OwnershipEmitter::Holds(const Tag& tag, const std::string& actor, const machines::Activation& activation) {
  const Value node = NodeTerm(tag.first);
  if (!activation.is_active && active_.contains({tag.first, actor})) {
    End(tag.first, actor);
    Claim claim = MakeClaim("EndActivation", {{"n", node}, {"actors", NamesTerm({actor})}});
    ShowUnsettled(claim);
    return writer_.Step(tag, std::move(claim));
  }
  Claim claim = MakeClaim("", {});
  AddUpdate(claim, Place("actor_activation", {node, ActorTerm(actor)}), ActivationTerm(activation));
  writer_.Observe(tag, std::move(claim));
}

void OwnershipEmitter::BeforeDecision(const store::Transaction& transaction) {
  if (requests_.contains(transaction.operation)) return CatchUp();
  membership_.BeforeDecision(transaction);
}

void OwnershipEmitter::Lost(const store::OperationId& operation) {
  if (requests_.erase(operation) == 0) membership_.Lost(operation);
}

void OwnershipEmitter::Opened(const std::string& node) {
  EndAll(node);
  deadlines_.erase(node);
  believing_.erase(node);
  const machines::ProcessRow process = machines::DecodeProcess(view_.RowAt(machines::ProcessKey(node)));
  const bool is_first = opened_.insert(node).second;
  Claim claim = is_first ? MakeClaim("", {}) : MakeClaim("NodeRestart", {{"n", NodeTerm(node)}});
  AddUpdate(claim, Place("incarnation", {NodeTerm(node)}), Count(process.incarnation));
  if (is_first) return writer_.Observe(kStoreTag, std::move(claim));
  AddUpdate(claim, Place("believing"), NamesTerm({believing_.begin(), believing_.end()}));
  ShowUnsettled(claim);
  writer_.Step(kStoreTag, std::move(claim));
}

void OwnershipEmitter::Elected() {
  const bool is_first = !std::exchange(has_elected_, true);
  Claim claim = MakeClaim(is_first ? "" : "ElectPrimary", {});
  AddUpdate(claim, Place("primaryTerm"), Count(machines::DecodeElection(view_.RowAt(machines::kElectionKey)).term));
  is_first ? writer_.Observe(kStoreTag, std::move(claim)) : writer_.Step(kStoreTag, std::move(claim));
}

Claim OwnershipEmitter::StepOf(const UnderWay& under_way) {
  const machines::MigrationRequest& request = under_way.request;
  if (request.action == MigrationAction::kWriteState && under_way.is_left) {
    Claim claim = MakeClaim("LandWrite", {{"a", ActorTerm(request.actor)}, {"token", Value::Int(request.token)}});
    ShowUnsettled(claim);
    return claim;
  }
  if (!IsOfPrimary(request.action)) return MakeClaim(ToString(request.action), ArgumentsOf(under_way.node, request));
  return MakeClaim("StepOfPrimary", {{"a", ActorTerm(request.actor)}, {"term", Count(request.term)}});
}

void OwnershipEmitter::AddRowsAfter(Claim& claim, const UnderWay& under_way,
                                    const store::Transaction& transaction) const {
  const Value actor = ActorTerm(under_way.request.actor);
  for (const store::Write& write : transaction.writes) {
    const store::Row row = view_.RowAt(write.key);
    if (write.key.starts_with("lease/")) AddUpdate(claim, Place("leases", {actor}), OwnerTerm(row));
    if (write.key.starts_with("state/")) AddUpdate(claim, Place("actor_state", {actor}), StateTerm(row));
    if (write.key.starts_with("journal/")) {
      AddUpdate(claim, Place("journal", {actor}), JournalTerm(machines::DecodeJournal(row)));
    }
    if (!write.key.starts_with("activation/")) continue;
    AddUpdate(claim, Place("actor_activation", {NodeTerm(under_way.node), actor}), ActivationTerm(ActivationIn(row)));
  }
}

void OwnershipEmitter::AfterDecision(const store::Transaction& transaction, const store::TransactionReply& reply) {
  const bool is_ok = reply.outcome == store::Outcome::kOk;
  auto found = requests_.extract(transaction.operation);
  if (found.empty()) {
    membership_.AfterDecision(transaction, reply);
    if (is_ok) placements_.ShowMembers(transaction);
    if (is_ok && transaction.label == "OpenSession") Opened(transaction.operation.client);
    if (is_ok && transaction.label == "Drain") ShowHost(transaction.operation.client);
    if (is_ok && transaction.label == "ElectPrimary") Elected();
    return;
  }
  if (!is_ok) return;
  const UnderWay& under_way = found.mapped();
  const std::pair<std::string, std::string> place = {under_way.node, under_way.request.actor};
  const MigrationAction action = under_way.request.action;
  if (action == MigrationAction::kClaimActor) CatchUp();  // what it has made impossible
  Claim claim = StepOf(under_way);
  AddRowsAfter(claim, under_way, transaction);
  if (IsStart(action)) active_.insert(place);
  if (action == MigrationAction::kDeactivateSource) {
    End(place.first, place.second);
    ShowUnsettled(claim);
  }
  if (action == MigrationAction::kReleaseActor) End(place.first, place.second);
  std::vector<Claim> claims = {std::move(claim)};
  const auto lease = machines::DecodeLease(view_.RowAt(machines::LeaseKey(place.second)));
  const bool is_given = action == MigrationAction::kClaimActor || action == MigrationAction::kMoveOwnership;
  if (is_given && lease) claims.push_back(placements_.Given(lease->holder, place.second, transaction));
  if (action == MigrationAction::kReleaseActor) {
    claims.push_back(placements_.GivenBack(place.first, place.second, transaction));
  }
  if (IsStart(action)) {
    if (auto activated = placements_.Activated(place.first, place.second)) claims.push_back(std::move(*activated));
  }
  if (action == MigrationAction::kWriteState) claims.push_back(placements_.Written(place.first, place.second));
  writer_.Step(kStoreTag, std::move(claims));
  if (is_given && lease) ShowHost(lease->holder);
}

void OwnershipEmitter::ShowHost(const std::string& node) {
  if (machines::DecodeMember(view_.RowAt(machines::MemberKey(node))).has_actors) return;
  const bool has_any = std::any_of(names_.actors.begin(), names_.actors.end(), [&](const std::string& actor) {
    const auto lease = machines::DecodeLease(view_.RowAt(machines::LeaseKey(actor)));
    return lease && lease->holder == node;
  });
  if (!has_any) return;
  Claim claim = writer_.MakeClaim("ClaimActors", {{"n", NodeTerm(node)}});
  MarkDerived(claim);
  writer_.Step(kStoreTag, std::move(claim));
}

}  // namespace kelpie::node
