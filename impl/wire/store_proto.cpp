#include "impl/wire/store_proto.h"

namespace kelpie::wire {

void ToProto(const store::OperationId& operation, proto::OperationId& out) {
  out.set_client(operation.client);
  out.set_incarnation(operation.incarnation);
  out.set_number(operation.number);
}

store::OperationId FromProto(const proto::OperationId& operation) {
  return {operation.client(), operation.incarnation(), operation.number()};
}

void ToProto(const std::map<store::Key, std::uint64_t>& versions, ProtoRows& out) {
  for (const auto& [key, version] : versions) {
    proto::Row& row = *out.Add();
    row.set_key(key);
    row.set_version(version);
  }
}

std::map<store::Key, std::uint64_t> VersionsOf(const ProtoRows& rows) {
  std::map<store::Key, std::uint64_t> versions;
  for (const proto::Row& row : rows) versions[row.key()] = row.version();
  return versions;
}

void ToProto(const store::Transaction& transaction, proto::Transaction& out) {
  ToProto(transaction.operation, *out.mutable_operation());
  out.set_label(transaction.label);
  for (const store::Compare& compare : transaction.compares) {
    proto::Row& row = *out.add_compares();
    row.set_key(compare.key);
    row.set_version(compare.version);
  }
  for (const store::Write& write : transaction.writes) {
    proto::Row& row = *out.add_writes();
    row.set_key(write.key);
    if (write.value) row.set_value(*write.value);
  }
}

store::Transaction FromProto(const proto::Transaction& transaction) {
  store::Transaction out{.operation = FromProto(transaction.operation()), .label = transaction.label()};
  for (const proto::Row& row : transaction.compares()) out.compares.push_back({row.key(), row.version()});
  for (const proto::Row& row : transaction.writes()) {
    out.writes.push_back({row.key(), row.has_value() ? std::optional(row.value()) : std::nullopt});
  }
  return out;
}

void ToProto(const store::TransactionReply& reply, proto::TransactionReply& out) {
  ToProto(reply.operation, *out.mutable_operation());
  out.set_outcome(NumberOf(reply.outcome));
  out.set_refusal(NumberOf(reply.refusal));
  out.set_commit_version(reply.commit_version);
  out.mutable_conflicts()->Assign(reply.conflicts.begin(), reply.conflicts.end());
  ToProto(reply.versions, *out.mutable_versions());
}

store::TransactionReply FromProto(const proto::TransactionReply& reply) {
  return {.operation = FromProto(reply.operation()),
          .outcome = EnumOf(reply.outcome(), store::Outcome::kUnknown),
          .refusal = EnumOf(reply.refusal(), store::Refusal::kUnavailable),
          .commit_version = reply.commit_version(),
          .conflicts = {reply.conflicts().begin(), reply.conflicts().end()},
          .versions = VersionsOf(reply.versions())};
}

void ToProto(const Cluster& cluster, proto::Cluster& out) {
  out.set_id(cluster.id);
  out.mutable_members()->Assign(cluster.members.begin(), cluster.members.end());
  out.mutable_actors()->Assign(cluster.actors.begin(), cluster.actors.end());
}

Cluster FromProto(const proto::Cluster& cluster) {
  return {cluster.id(),
          {cluster.members().begin(), cluster.members().end()},
          {cluster.actors().begin(), cluster.actors().end()}};
}

void ToProto(const machines::ClientCall& call, proto::ClientCall& out) {
  out.set_actor(call.actor);
  out.set_client(call.client);
  out.set_sequence(call.sequence);
  out.set_message(call.message);
  out.set_is_logged(call.is_logged);
  out.set_places_actor(call.places_actor);
}

machines::ClientCall FromProto(const proto::ClientCall& call) {
  return {call.actor(), call.client(), call.sequence(), call.message(), call.is_logged(), call.places_actor()};
}

}  // namespace kelpie::wire
