// Parses a client's request. On its own, protobuf would report invalid UTF-8 in the node's log.
//
//   if (!ParseQuietly(bytes, request)) return "the request is not a CallRequest";
#pragma once

#include <google/protobuf/message_lite.h>
#include <google/protobuf/stubs/common.h>

#include <string>

namespace kelpie::service {

[[nodiscard]] inline bool ParseQuietly(const std::string& bytes, google::protobuf::MessageLite& message) {
#if GOOGLE_PROTOBUF_VERSION < 4022000  // later versions log through Abseil, whose log impl/rpc filters
  const google::protobuf::LogSilencer silencer;
#endif
  return message.ParseFromString(bytes);
}

}  // namespace kelpie::service
