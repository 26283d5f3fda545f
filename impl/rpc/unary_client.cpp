#include "impl/rpc/unary_client.h"

#include <grpcpp/generic/generic_stub.h>

#include "impl/rpc/address.h"
#include "impl/rpc/channel.h"

namespace kelpie::rpc {
namespace {

constexpr std::size_t kUnaryReplyBytesMax = std::size_t{64} << 20U;
constexpr std::int64_t kConnectWaitMs = 50;

gpr_timespec DeadlineIn(std::int64_t ms) {
  return gpr_time_add(gpr_now(GPR_CLOCK_MONOTONIC), gpr_time_from_millis(ms, GPR_TIMESPAN));
}

}  // namespace

UnaryClient::UnaryClient(const std::string& address, const std::optional<Tls>& tls)
    : address_(address), channel_(ParseAddress(address, tls.has_value()).map([&tls](const std::string& parsed) {
        return ChannelTo(parsed, tls, kUnaryReplyBytesMax);
      })) {}

tl::expected<std::string, std::string> UnaryClient::Call(const std::string& method, const std::string& request,
                                                         std::int64_t timeout_ms) const {
  UnaryResult result = CallForStatus(method, request, timeout_ms);
  if (result.code != Code::kOk) return tl::make_unexpected(std::move(result.bytes));
  return std::move(result.bytes);
}

UnaryResult UnaryClient::CallForStatus(const std::string& method, const std::string& request,
                                       std::int64_t timeout_ms) const {
  if (!channel_) return {Code::kUnavailable, channel_.error()};
  // A call on a broken channel fails without polling, and gRPC itself would reconnect only every five seconds.
  if ((*channel_)->GetState(true) != GRPC_CHANNEL_READY) (*channel_)->WaitForConnected(DeadlineIn(kConnectWaitMs));
  grpc::CompletionQueue queue;
  grpc::ClientContext context;
  context.set_deadline(DeadlineIn(timeout_ms));
  grpc::Slice bytes(request);
  grpc::ByteBuffer reply;
  grpc::Status status;
  const auto call =
      grpc::GenericStub(*channel_).PrepareUnaryCall(&context, method, grpc::ByteBuffer(&bytes, 1), &queue);
  call->StartCall();
  call->Finish(&reply, &status, &queue);
  queue.Shutdown();
  void* tag = nullptr;
  for (bool is_ok = false; queue.Next(&tag, &is_ok);) {
  }
  if (status.ok()) status = reply.DumpToSingleSlice(&bytes);
  if (status.ok()) return {Code::kOk, std::string(bytes.begin(), bytes.end())};
  const std::string refusal = CertificateRefusalIn(status.error_message());
  return {static_cast<Code>(status.error_code()),
          address_ + ": " + (refusal.empty() ? status.error_message() : refusal)};
}

}  // namespace kelpie::rpc
