#include "impl/rpc/channel.h"

#include <grpc/support/log.h>
#include <grpcpp/create_channel.h>
#include <grpcpp/security/credentials.h>

#include <mutex>
#include <string_view>
#include <utility>

namespace kelpie::rpc {
namespace {

constexpr int kReconnectMs = 200;

struct HandshakeListener {
  std::mutex mutex;
  std::function<void(const std::string&)> handler;
};

// It is never destroyed, because gRPC's threads may log while the process exits.
HandshakeListener& TheHandshakeListener() {
  static auto* const listener = new HandshakeListener();
  return *listener;
}

// gRPC reports a failed handshake only in its log. The callers report all other failures in their own words.
void FilterLogLine(gpr_log_func_args* line) {
  if (!std::string_view(line->message).starts_with("Handshake failed")) return;
  HandshakeListener& listener = TheHandshakeListener();
  const std::lock_guard lock(listener.mutex);
  if (listener.handler) listener.handler(line->message);
}

}  // namespace

void OnHandshakeFailure(std::function<void(const std::string&)> handler) {
  HandshakeListener& listener = TheHandshakeListener();
  const std::lock_guard lock(listener.mutex);
  listener.handler = std::move(handler);
}

void FilterGrpcLog() {
  static std::once_flag is_filtered;
  std::call_once(is_filtered, [] {
    gpr_set_log_function(FilterLogLine);
    gpr_set_log_verbosity(GPR_LOG_SEVERITY_INFO);
  });
}

std::shared_ptr<grpc::Channel> ChannelTo(const std::string& address, const std::optional<Tls>& tls,
                                         std::size_t message_bytes_max) {
  FilterGrpcLog();
  grpc::ChannelArguments arguments;
  arguments.SetInt(GRPC_ARG_ENABLE_RETRIES, 0);  // the protocols assume that no request reaches the store twice
  arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
  arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);  // a new connection does not wait for an old back-off
  arguments.SetInt(GRPC_ARG_INITIAL_RECONNECT_BACKOFF_MS, kReconnectMs);
  arguments.SetInt(GRPC_ARG_MAX_RECONNECT_BACKOFF_MS, kReconnectMs);
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, kKeepaliveMs);
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, kKeepaliveMs);
  arguments.SetMaxReceiveMessageSize(static_cast<int>(message_bytes_max));
  return grpc::CreateCustomChannel(
      (address.starts_with('[') ? "ipv6:" : "ipv4:") + address,
      tls ? grpc::SslCredentials({tls->authority, tls->key, tls->certificate}) : grpc::InsecureChannelCredentials(),
      arguments);
}

}  // namespace kelpie::rpc
