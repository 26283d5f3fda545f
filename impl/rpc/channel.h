// gRPC channels. Private to this library.
#pragma once

#include <grpcpp/channel.h>

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "impl/rpc/transport.h"

namespace kelpie::rpc {

inline constexpr int kKeepaliveMs = 15'000;  // a connection breaks when a ping after so long is unanswered for so long

// Why this side refused the certificate of a server, given the message of a failed call. Empty: it did not.
[[nodiscard]] std::string CertificateRefusalIn(std::string_view error);

// It never sends a request twice. Requires: ParseAddress returned the address.
[[nodiscard]] std::shared_ptr<grpc::Channel> ChannelTo(const std::string& address, const std::optional<Tls>& tls,
                                                       std::size_t message_bytes_max);

}  // namespace kelpie::rpc
