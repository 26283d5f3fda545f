// The method Call of node_service.proto, without its transport.
//
//   ServeCall(bytes, types, wall_ms, submit, answer);                // in a node
//   const Reply reply = DecodeResponse(Send(EncodeRequest(call)));   // in a client
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "impl/actors/registry.h"
#include "impl/machines/node/node_types.h"
#include "impl/service/reply.h"

namespace kelpie::service {

inline constexpr const char* kCallMethod = "/kelpie.node.v1.Node/Call";
// An actor that forgets a client refuses all older ones, so one from the future would shut out those of the present.
inline constexpr std::uint64_t kClientAheadMsMax = 60'000;

struct Response {
  // Those of gRPC's status codes that have a meaning here.
  static constexpr std::uint8_t kOk = 0;
  static constexpr std::uint8_t kInvalidArgument = 3;
  static constexpr std::uint8_t kResourceExhausted = 8;

  std::uint8_t code = kOk;
  std::string bytes;  // a CallReply, or the message of an error
};

// Returns why a node does not take this call from a client, or an empty string. `wall_ms` counts from 1970.
[[nodiscard]] std::string CheckClientCall(const machines::ClientCall& call, std::uint64_t wall_ms);

using Submit = std::function<void(machines::ClientCall call, machines::CallDone done)>;
// Answers at once if the request is malformed, and otherwise when `submit` calls `done`.
void ServeCall(const std::string& request, const actors::Registry& types, std::uint64_t wall_ms, const Submit& submit,
               std::function<void(Response response)> answer);

[[nodiscard]] std::string EncodeRequest(const machines::ClientCall& call);
// Reads a response as node_service.proto tells a client to.
[[nodiscard]] Reply DecodeResponse(const Response& response);

}  // namespace kelpie::service
