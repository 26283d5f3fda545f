#include "impl/wire/envelope.h"

#include <limits>
#include <memory>
#include <utility>

#include "impl/env/check.h"
#include "impl/store/messages.h"
#include "impl/wire/store_proto.h"

namespace kelpie::wire {
namespace {

void EncodeResult(const machines::CallResult& result, proto::CallResult& out) {
  out.set_outcome(NumberOf(result.outcome));
  out.set_reply(result.reply);
  out.set_was_executed(result.was_executed);
  out.set_is_refused(result.is_refused);
}

machines::CallResult DecodeResult(const proto::CallResult& result) {
  return {EnumOf(result.outcome(), machines::CallOutcome::kRejected), result.reply(), result.was_executed(),
          result.is_refused()};
}

struct BodyEncoder {
  proto::Envelope& out;

  void operator()(const store::Transaction& body) const { ToProto(body, *out.mutable_transaction()); }
  void operator()(const store::TransactionReply& body) const { ToProto(body, *out.mutable_transaction_reply()); }
  void operator()(const store::ReadRequest& body) const {
    proto::ReadRequest& read = *out.mutable_read_request();
    ToProto(body.operation, *read.mutable_operation());
    read.mutable_keys()->Assign(body.keys.begin(), body.keys.end());
  }
  void operator()(const store::ReadReply& body) const {
    proto::ReadReply& reply = *out.mutable_read_reply();
    ToProto(body.operation, *reply.mutable_operation());
    reply.set_outcome(NumberOf(body.outcome));
    for (const auto& [key, row] : body.rows) {
      proto::Row& encoded = *reply.add_rows();
      encoded.set_key(key);
      encoded.set_version(row.version);
      if (row.value) encoded.set_value(*row.value);
      ToProto(row.writer, *encoded.mutable_writer());
    }
  }
  void operator()(const machines::MigrationOrder& body) const {
    proto::MigrationOrder& order = *out.mutable_migration_order();
    order.set_actor(body.actor);
    order.set_id(body.id);
    order.set_term(body.term);
    order.set_kind(NumberOf(body.kind));
    order.set_shipped_version(body.shipped_version);
  }
  void operator()(const DescribeRequest&) const { out.mutable_describe_request(); }
  void operator()(const Description& body) const {
    proto::Description& description = *out.mutable_description();
    ToProto(body.cluster, *description.mutable_cluster());
    for (const NodeCondition& condition : body.conditions) {
      proto::NodeCondition& encoded = *description.add_conditions();
      encoded.set_name(condition.name);
      encoded.set_reason(condition.reason);
    }
    description.set_node(body.node);
    description.set_store_address(body.store_address);
    description.set_uses_etcd(body.uses_etcd);
    description.mutable_actor_types()->Add(body.actor_types.begin(), body.actor_types.end());
  }
  void operator()(const MoveRequest& body) const {
    out.mutable_move_request()->set_actor(body.actor);
    out.mutable_move_request()->set_target(body.target);
  }
  void operator()(const DrainRequest& body) const { out.mutable_drain_request()->set_is_undone(body.is_undone); }
  void operator()(const RollbackReport& body) const { out.set_rollback_report(body.evidence); }
  void operator()(const Acknowledgement&) const { out.mutable_acknowledgement(); }
  void operator()(const Rejection& body) const { out.mutable_rejection()->set_reason(body.reason); }
  void operator()(const machines::ClientCall& body) const { ToProto(body, *out.mutable_client_call()); }
  void operator()(const machines::CallResult& body) const { EncodeResult(body, *out.mutable_call_result()); }
  void operator()(const machines::PeerCall& body) const {
    proto::ClientCall& call = *out.mutable_peer_call();
    ToProto(body.call, call);
    call.set_reply_to(body.reply_to);
    call.set_process(body.id.process);
    call.set_number(body.id.number);
    call.set_attempt(body.attempt);
  }
  void operator()(const machines::PeerAnswer& body) const {
    proto::CallResult& answer = *out.mutable_peer_answer();
    EncodeResult(body.result, answer);
    answer.set_owner(body.owner);
    answer.set_process(body.id.process);
    answer.set_number(body.id.number);
    answer.set_attempt(body.attempt);
  }
  void operator()(const machines::MoveInput& body) const {
    out.mutable_peer_move()->set_actor(body.actor);
    out.mutable_peer_move()->set_target(body.target);
  }
};

store::ReadReply ReadReplyOf(const proto::ReadReply& reply) {
  store::ReadReply out{FromProto(reply.operation()), EnumOf(reply.outcome(), store::Outcome::kUnknown), {}};
  for (const proto::Row& row : reply.rows()) {
    out.rows[row.key()] = {row.version(), row.has_value() ? std::optional(row.value()) : std::nullopt,
                           FromProto(row.writer())};
  }
  return out;
}

std::vector<NodeCondition> ConditionsOf(const proto::Description& description) {
  std::vector<NodeCondition> conditions;
  for (const proto::NodeCondition& one : description.conditions()) conditions.push_back({one.name(), one.reason()});
  return conditions;
}

Body DecodeBody(const proto::Envelope& in) {
  switch (in.body_case()) {
    case proto::Envelope::kTransaction: return FromProto(in.transaction());
    case proto::Envelope::kTransactionReply: return FromProto(in.transaction_reply());
    case proto::Envelope::kReadRequest: {
      const proto::ReadRequest& read = in.read_request();
      return store::ReadRequest{FromProto(read.operation()), {read.keys().begin(), read.keys().end()}};
    }
    case proto::Envelope::kReadReply: return ReadReplyOf(in.read_reply());
    case proto::Envelope::kMigrationOrder: {
      const proto::MigrationOrder& order = in.migration_order();
      return machines::MigrationOrder{order.actor(), order.id(), order.term(),
                                      EnumOf(order.kind(), machines::OrderKind::kStart), order.shipped_version()};
    }
    case proto::Envelope::kDescribeRequest: return DescribeRequest{};
    case proto::Envelope::kDescription: {
      const proto::Description& description = in.description();
      return Description{FromProto(description.cluster()),
                         description.node(),
                         description.store_address(),
                         description.uses_etcd(),
                         {description.actor_types().begin(), description.actor_types().end()},
                         ConditionsOf(description)};
    }
    case proto::Envelope::kMoveRequest: return MoveRequest{in.move_request().actor(), in.move_request().target()};
    case proto::Envelope::kDrainRequest: return DrainRequest{in.drain_request().is_undone()};
    case proto::Envelope::kRollbackReport: return RollbackReport{in.rollback_report()};
    case proto::Envelope::kAcknowledgement: return Acknowledgement{};
    case proto::Envelope::kRejection: return Rejection{in.rejection().reason()};
    case proto::Envelope::kClientCall: return FromProto(in.client_call());
    case proto::Envelope::kCallResult: return DecodeResult(in.call_result());
    case proto::Envelope::kPeerCall: {
      const proto::ClientCall& call = in.peer_call();
      return machines::PeerCall{call.reply_to(), {call.process(), call.number()}, call.attempt(), FromProto(call)};
    }
    case proto::Envelope::kPeerAnswer: {
      const proto::CallResult& answer = in.peer_answer();
      return machines::PeerAnswer{
          {answer.process(), answer.number()}, answer.attempt(), DecodeResult(answer), answer.owner()};
    }
    case proto::Envelope::kPeerMove: return machines::MoveInput{in.peer_move().actor(), in.peer_move().target()};
    case proto::Envelope::BODY_NOT_SET: break;
  }
  throw MalformedError("the message is of no known kind");
}

// The bodies that travel as an env::Message.
template <typename... Kinds>
struct MessageKinds {
  static std::optional<Body> Unwrap(const env::Message& message) {
    std::optional<Body> body;
    const auto take = [&body](const auto* typed) {
      if (typed != nullptr) body = typed->body;
    };
    (take(dynamic_cast<const store::MessageOf<Kinds>*>(&message)), ...);
    return body;
  }
  static env::MessagePtr Wrap(Body& body) {
    env::MessagePtr message;
    const auto take = [&message]<typename Kind>(Kind* typed) {
      if (typed != nullptr) message = std::make_shared<store::MessageOf<Kind>>(std::move(*typed));
    };
    (take(std::get_if<Kinds>(&body)), ...);
    return message;
  }
};
using MachineMessages =
    MessageKinds<store::Transaction, store::TransactionReply, store::ReadRequest, store::ReadReply,
                 machines::MigrationOrder, machines::PeerCall, machines::PeerAnswer, machines::MoveInput>;

}  // namespace

std::string Encode(const Envelope& envelope) {
  proto::Envelope out;
  out.set_protocol(kProtocolVersion);
  out.set_cluster(envelope.cluster);
  out.set_request(envelope.request);
  out.set_seen_commit_version(envelope.seen_commit_version);
  std::visit(BodyEncoder{out}, envelope.body);
  return out.SerializeAsString();
}

tl::expected<Envelope, std::string> Decode(std::string_view bytes) {
  proto::Envelope in;
  if (bytes.size() > std::numeric_limits<int>::max() ||
      !in.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) {
    return tl::make_unexpected("the message is not a protobuf envelope");
  }
  if (in.protocol() != kProtocolVersion) {
    return tl::make_unexpected("the message has protocol version " + std::to_string(in.protocol()) +
                               ", and this program speaks version " + std::to_string(kProtocolVersion));
  }
  try {
    return Envelope{in.cluster(), in.request(), DecodeBody(in), in.seen_commit_version()};
  } catch (const MalformedError& error) {
    return tl::make_unexpected(error.what());
  }
}

Body BodyOf(const env::Message& message) {
  std::optional<Body> body = MachineMessages::Unwrap(message);
  IMPL_CHECK(body.has_value(), "a message has no encoding");
  return std::move(*body);
}

env::MessagePtr MessageOf(Body body) { return MachineMessages::Wrap(body); }

env::MessagePtr EncodeAndDecode(const env::Message& message) {
  auto envelope = Decode(Encode({.body = BodyOf(message)}));
  IMPL_CHECK(envelope.has_value(), envelope.error());
  return MessageOf(std::move(envelope->body));
}

}  // namespace kelpie::wire
