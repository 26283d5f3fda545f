#include "impl/node/node.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "impl/actors/execute.h"
#include "impl/env/check.h"
#include "impl/machines/node/node_rows.h"
#include "impl/store/messages.h"

namespace kelpie::node {
namespace {

template <typename Body>
const Body* BodyAs(const env::Message& message) {
  const auto* typed = dynamic_cast<const store::MessageOf<Body>*>(&message);
  return typed == nullptr ? nullptr : &typed->body;
}

}  // namespace

Node::Node(const machines::NodeOptions& options, env::Env& env, NodeHooks hooks)
    : options_(options),
      env_(env),
      hooks_(std::move(hooks)),
      member_(MemberOptionsOf(options_)),
      roster_(options_, outbox_),
      host_(options_, outbox_, counts_),
      scan_(options_, outbox_),
      router_(options_, outbox_, counts_, [this](std::uint64_t random) { return AnyHost(random); }),
      resume_(options_, outbox_, router_),
      primary_(options_, resume_),
      log_(options_, outbox_, counts_, router_) {
  options_.has_digests = static_cast<bool>(hooks_.record);
  member_.SetNodes(roster_.names());
}

template <typename Body>
void Node::Record(Body&& body) {
  if (hooks_.record) hooks_.record(std::forward<Body>(body));
}

template <typename Body>
void Node::Send(const std::string& address, Body body) {
  if (address.empty()) return;
  env::MessagePtr message = std::make_shared<store::MessageOf<Body>>(std::move(body));
  address == options_.address ? to_self_.push_back(std::move(message)) : env_.Send(address, std::move(message));
}

template <typename Outputs>
void Node::RecordAndAsk(Outputs& outputs) {
  if (hooks_.record && !outputs.transactions.empty()) Record(wire::Requests{outputs.transactions});
  for (auto& fact : outputs.facts) Record(std::move(fact));
  for (store::Transaction& transaction : outputs.transactions) Send(env::kStoreEndpoint, std::move(transaction));
  for (store::ReadRequest& read : outputs.reads) Send(env::kStoreEndpoint, std::move(read));
}

void Node::OnStart() { OnWake(); }

void Node::OnWake() {
  const env::Moment now = env_.Now();
  if (now.reading_ms >= member_wake_ms_) StepMember(machines::MemberLookInput{});
  if (now.reading_ms >= host_wake_ms_) StepHost(machines::LookInput{});
  if (now.reading_ms >= primary_wake_ms_) StepPrimary(machines::LookInput{});
  router_.Wake(now);
  Flush();
}

void Node::OnMessage(const std::string&, const env::MessagePtr& message) {
  Receive(*message);
  Flush();
}

void Node::OnDisk(const machines::WalInput& result) {
  log_.TakeDisk(env_.Now(), result);
  Flush();
}

void Node::OnTool(const machines::ToolReply& reply) {
  if (hooks_.record && !reply.has_failed && !reply.is_absent) {
    Record(machines::CallFact{
        .kind = machines::CallFactKind::kToolReply,
        .actor = reply.actor,
        .reply = machines::TraceDigestOf(std::string_view(reply.value).substr(0, actors::kMessageBytesMax)),
        .tool_call = reply.call});
  }
  StepHost(reply);
  Flush();
}

void Node::OnDisconnect(const std::string& address) {
  router_.Forget(env_.Now(), address);
  Flush();
}

void Node::Call(machines::ClientCall call, machines::CallDone done) {
  const actors::ActorType* type = options_.types->TypeOf(call.actor);
  if (type == nullptr) return done({machines::CallOutcome::kRejected, ""});
  const bool is_read_only = type->IsReadOnly(call.message);
  if (!is_read_only && (call.client.empty() || call.sequence == 0)) return done({machines::CallOutcome::kRejected, ""});
  if (hooks_.record) done = WithRecord(call, is_read_only, std::move(done));
  if (call.is_logged && !is_read_only) {
    log_.Request(env_.Now(), call, std::move(done));
  } else {
    router_.Start(env_.Now(), std::move(call), std::move(done));
  }
  Flush();
}

machines::CallDone Node::WithRecord(const machines::ClientCall& call, bool is_read_only, machines::CallDone done) {
  machines::CallFact fact{.kind = machines::CallFactKind::kReply, .actor = call.actor};
  if (is_read_only) {
    fact.operation = machines::ReadIdOf(options_.address, router_.next_id());
  } else {
    fact.call = {machines::StreamOf(call), call.sequence, ""};
  }
  fact.call.data = machines::DigestOf(call.message);
  return [this, fact = std::move(fact), done = std::move(done)](const machines::CallResult& result) mutable {
    using machines::CallOutcome;
    const bool is_accepted = result.outcome == CallOutcome::kAccepted;
    if (is_accepted || result.outcome == CallOutcome::kCommitted || result.outcome == CallOutcome::kMismatch) {
      fact.verdict = is_accepted ? machines::Verdict::kAccepted : machines::VerdictOf(result.outcome);
      fact.reply = machines::TraceDigestOf(result.reply);
      hooks_.record(std::move(fact));
    }
    done(result);
  };
}

void Node::Move(const std::string& actor, const std::string& target) {
  outbox_.moves.push_back({actor, target});
  Flush();
}

void Node::Wish(bool is_wanted) {
  StepMember(machines::MemberWishInput{is_wanted});
  Flush();
}

void Node::HandOver() {
  member_.Hurry();
  Wish(false);
}

void Node::Resign() {
  StepMember(machines::ResignInput{});
  Flush();
}

machines::MembershipStatus Node::Ask() {
  machines::MembershipStatus status = member_.StatusAt(env_.Now().reading_ms);
  if (roster_.is_excluded()) {
    status.refusal = "the cluster has had " + std::to_string(machines::kNodeNamesMax) +
                     " node names, which is the limit; use the name of a node that is gone";
  }
  return status;
}

void Node::Receive(const env::Message& message) {
  if (const auto* call = BodyAs<machines::PeerCall>(message)) return StepHost(*call);
  if (const auto* answer = BodyAs<machines::PeerAnswer>(message)) return router_.Take(env_.Now(), *answer);
  if (const auto* order = BodyAs<machines::MigrationOrder>(message)) return StepHost(*order);
  if (const auto* move = BodyAs<machines::MoveInput>(message)) return StepPrimary(*move);
  const auto* rows = BodyAs<store::ReadReply>(message);
  const auto* reply = BodyAs<store::TransactionReply>(message);
  IMPL_CHECK(rows != nullptr || reply != nullptr, "a message of unknown kind");
  if (reply != nullptr) {
    Record(*reply);
    return reply->operation.client.ends_with(".roster") ? roster_.Take(*reply) : TakeReply(*reply);
  }
  const std::string& client = rows->operation.client;
  if (client.ends_with(".scan")) return scan_.Take(env_.Now().reading_ms, *rows);
  if (client.ends_with(".resume")) return resume_.Take(env_.Now(), *rows);
  if (!client.ends_with(".roster")) return TakeReply(*rows);
  resume_.TakeProcesses(rows->rows);
  if (roster_.Take(env_.Now().reading_ms, *rows, member_.view())) member_.SetNodes(roster_.names());
}

template <typename Reply>
void Node::TakeReply(const Reply& reply) {
  const std::string& client = reply.operation.client;
  if (client == options_.node) return StepMember(reply);
  client.ends_with(".actors") ? StepHost(reply) : StepPrimary(reply);
}

void Node::StepMember(const machines::MembershipInput& input) {
  const env::Moment now = env_.Now();
  machines::MembershipOutputs outputs = member_.Step(now, input);
  member_wake_ms_ = outputs.wake_at_ms;
  if (!outputs.cluster.empty() && hooks_.adopted) hooks_.adopted(outputs.cluster);
  RecordAndAsk(outputs);
  const std::uint64_t identity = std::exchange(identity_, member_.Identity().version);
  if (identity_ != identity) StepHost(machines::StandingInput{});
  const std::uint64_t term = std::exchange(term_, member_.TermAt(now.reading_ms));
  resume_.SetOffice(term_, member_.view());
  if (term_ != term) StepPrimary(machines::StandingInput{});
}

void Node::StepHost(const machines::OnDemandInput& input) {
  machines::MigrationOutputs outputs = host_.Step(env_.Now(), member_, input);
  host_wake_ms_ = outputs.wake_at_ms;
  // The steps of a commit are recorded before it can take effect.
  for (machines::CallFact& fact : outbox_.actor_facts) Record(std::move(fact));
  outbox_.actor_facts.clear();
  Carry(outputs);
}

void Node::StepPrimary(const machines::PrimaryInput& input) {
  machines::MigrationOutputs outputs = primary_.Step(env_.Now(), member_, input);
  primary_wake_ms_ = outputs.wake_at_ms;
  Carry(outputs);
}

void Node::Carry(machines::MigrationOutputs& outputs) {
  RecordAndAsk(outputs);
  for (machines::AddressedOrder& order : outputs.orders) Send(order.address, std::move(order.order));
}

void Node::Flush() {
  for (bool is_busy = true; is_busy;) {
    const env::Moment now = env_.Now();
    roster_.Pursue(now.reading_ms, has_session());
    scan_.Pursue(now.reading_ms, member_.is_leaving());
    resume_.Pursue(now);
    log_.Pursue(now);
    is_busy = FlushOutbox();
    for (const env::MessagePtr& message : std::exchange(to_self_, {})) {
      Receive(*message);
      is_busy = true;
    }
  }
  env_.WakeAt(std::min({member_wake_ms_, host_wake_ms_, primary_wake_ms_, roster_.due_ms(), scan_.due_ms(),
                        resume_.due_ms(), router_.due_ms(), log_.due_ms()}));
}

bool Node::FlushOutbox() {
  machines::Outbox out = std::exchange(outbox_, {});
  // The report precedes the log's fact that the call is settled.
  for (const machines::DroppedCall& dropped : out.dropped) {
    Record(machines::WalFact{.kind = machines::WalFactKind::kDrop, .operation = LogOperationOf(dropped.call)});
    if (hooks_.dropped) hooks_.dropped(dropped);
  }
  for (const machines::WalFact& fact : out.log_facts) Record(fact);
  RecordAndAsk(out);
  for (auto& [address, call] : out.calls) Send(address, std::move(call));
  for (auto& [address, answer] : out.answers) Send(address, std::move(answer));
  for (machines::MoveInput& move : out.moves)
    Send(term_ != 0 ? options_.address : roster_.PrimaryAddress(), std::move(move));
  counts_.tool_requests += out.tools.size();
  for (machines::ToolRequest& request : out.tools) hooks_.tool(std::move(request));
  for (machines::DiskCommand& command : out.disk) hooks_.disk(std::move(command));
  for (const auto& [done, result] : out.results) done(result);
  for (const std::string& actor : out.inspections) StepHost(machines::InspectInput{actor});
  return !out.results.empty() || !out.inspections.empty();
}

std::string Node::AnyHost(std::uint64_t random) const {
  const std::vector<std::string>& hosts = member_.Hosts();
  return hosts.empty() ? "" : roster_.AddressOf(hosts[random % hosts.size()]);
}

}  // namespace kelpie::node
