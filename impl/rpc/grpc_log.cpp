#include "impl/rpc/grpc_log.h"

#include <grpc/support/log.h>
#include <grpcpp/version_info.h>

// gRPC logs through Abseil from version 1.65 on, and protobuf from version 22 on.
#if __has_include(<absl/log/log_sink.h>)
#include <absl/log/globals.h>
#include <absl/log/initialize.h>
#include <absl/log/log_sink.h>
#include <absl/log/log_sink_registry.h>
#endif

#include <mutex>
#include <string>
#include <string_view>
#include <utility>

#include "impl/rpc/transport.h"

namespace kelpie::rpc {
namespace {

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
void FilterLogLine(std::string_view line) {
  if (!line.starts_with("Handshake failed")) return;
  HandshakeListener& listener = TheHandshakeListener();
  const std::lock_guard lock(listener.mutex);
  if (listener.handler) listener.handler(std::string(line));
}

#if __has_include(<absl/log/log_sink.h>)
class FilterSink final : public absl::LogSink {
 public:
  void Send(const absl::LogEntry& entry) override {
    FilterLogLine({entry.text_message().data(), entry.text_message().size()});
  }
};
#endif

void InstallLogFilters() {
#if __has_include(<absl/log/log_sink.h>)
  absl::InitializeLog();
  absl::SetStderrThreshold(absl::LogSeverityAtLeast::kFatal);
  static auto* const sink = new FilterSink();
  absl::AddLogSink(sink);
#endif
#if GRPC_CPP_VERSION_MAJOR == 1 && GRPC_CPP_VERSION_MINOR < 65
  gpr_set_log_function([](gpr_log_func_args* line) { FilterLogLine(line->message); });
  gpr_set_log_verbosity(GPR_LOG_SEVERITY_INFO);
#endif
}

}  // namespace

void OnHandshakeFailure(std::function<void(const std::string&)> handler) {
  HandshakeListener& listener = TheHandshakeListener();
  const std::lock_guard lock(listener.mutex);
  listener.handler = std::move(handler);
}

void FilterGrpcLog() {
  static std::once_flag is_filtered;
  std::call_once(is_filtered, InstallLogFilters);
}

}  // namespace kelpie::rpc
