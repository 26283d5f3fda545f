// Conversions between wire.proto and the structures that both envelopes and records hold. Private to this library.
#pragma once

#include <cstdint>
#include <map>
#include <stdexcept>
#include <string>

#include "impl/store/transaction.h"
#include "impl/wire/envelope.h"
#include "wire.pb.h"

namespace kelpie::wire {

// Thrown by the conversions from protobuf, and caught before it leaves the library.
struct MalformedError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

template <typename Enum>
[[nodiscard]] Enum EnumOf(std::uint32_t number, Enum last) {
  if (number > static_cast<std::uint32_t>(last)) {
    throw MalformedError("an enumeration has the unknown value " + std::to_string(number));
  }
  return static_cast<Enum>(number);
}

template <typename Enum>
[[nodiscard]] std::uint32_t NumberOf(Enum value) {
  return static_cast<std::uint32_t>(value);
}

using ProtoRows = google::protobuf::RepeatedPtrField<proto::Row>;

void ToProto(const store::OperationId& operation, proto::OperationId& out);
void ToProto(const std::map<store::Key, std::uint64_t>& versions, ProtoRows& out);
void ToProto(const store::Transaction& transaction, proto::Transaction& out);
void ToProto(const store::TransactionReply& reply, proto::TransactionReply& out);
void ToProto(const Cluster& cluster, proto::Cluster& out);
void ToProto(const machines::ClientCall& call, proto::ClientCall& out);

[[nodiscard]] store::OperationId FromProto(const proto::OperationId& operation);
[[nodiscard]] std::map<store::Key, std::uint64_t> VersionsOf(const ProtoRows& rows);
[[nodiscard]] store::Transaction FromProto(const proto::Transaction& transaction);
[[nodiscard]] store::TransactionReply FromProto(const proto::TransactionReply& reply);
[[nodiscard]] Cluster FromProto(const proto::Cluster& cluster);
[[nodiscard]] machines::ClientCall FromProto(const proto::ClientCall& call);

}  // namespace kelpie::wire
