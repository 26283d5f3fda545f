#include "impl/rpc/channel.h"

#include <grpcpp/create_channel.h>
#include <grpcpp/security/credentials.h>
#include <grpcpp/security/tls_credentials_options.h>
#include <grpcpp/version_info.h>

#include <string_view>
#include <utility>
#include <vector>

#include "impl/rpc/address.h"
#include "impl/rpc/certificate.h"
#include "impl/rpc/grpc_log.h"

namespace kelpie::rpc {
namespace {

constexpr int kReconnectMs = 200;
constexpr int kResolveAgainMs = 1000;

namespace tls_api = grpc::experimental;

// gRPC verifies the chain, and this class the host, by the rule that a node applies to its own certificate.
class HostVerifier final : public tls_api::ExternalCertificateVerifier {
 public:
  explicit HostVerifier(std::string address) : address_(std::move(address)) {}

  bool Verify(tls_api::TlsCustomVerificationCheckRequest* request, std::function<void(grpc::Status)> /*later*/,
              grpc::Status* status) override {
    const std::string problem =
        CheckCertificateHost({request->peer_cert().data(), request->peer_cert().size()}, address_);
    *status = problem.empty() ? grpc::Status::OK : grpc::Status(grpc::StatusCode::UNAUTHENTICATED, problem);
    return true;
  }
  void Cancel(tls_api::TlsCustomVerificationCheckRequest* /*request*/) override {}

 private:
  std::string address_;
};

// Certificates that gRPC cannot use fail the handshake.
void SetCertificates(const Tls& tls, tls_api::TlsChannelCredentialsOptions& options) {
#if GRPC_CPP_VERSION_MAJOR == 1 && GRPC_CPP_VERSION_MINOR < 83
  std::vector<tls_api::IdentityKeyCertPair> identities;
  if (!tls.certificate.empty()) identities.push_back({tls.key, tls.certificate});
  options.set_certificate_provider(std::make_shared<tls_api::StaticDataCertificateProvider>(tls.authority, identities));
  options.watch_root_certs();
  if (!identities.empty()) options.watch_identity_key_cert_pairs();
#else
  const auto provider = std::make_shared<tls_api::InMemoryCertificateProvider>();
  (void)provider->UpdateRoot(tls.authority);
  options.set_root_certificate_provider(provider);
  if (tls.certificate.empty()) return;
  (void)provider->UpdateIdentityKeyCertPair(
      std::vector{tls_api::IdentityKeyOrSignerCertPair{tls.key, tls.certificate}});
  options.set_identity_certificate_provider(provider);
#endif
}

std::shared_ptr<grpc::ChannelCredentials> CredentialsOf(const std::string& address, const std::optional<Tls>& tls) {
  if (!tls) return grpc::InsecureChannelCredentials();
  tls_api::TlsChannelCredentialsOptions options;
  SetCertificates(*tls, options);
  options.set_verify_server_certs(true);
  options.set_certificate_verifier(tls_api::ExternalCertificateVerifier::Create<HostVerifier>(address));
  options.set_check_call_host(false);
  return tls_api::TlsCredentials(options);
}

std::string TargetOf(const std::string& address) {
  if (HasHostName(address) && HostOf(address) != "localhost") return "dns:///" + address;
  return (address.starts_with('[') ? "ipv6:" : "ipv4:") + Resolve(address).value();
}

}  // namespace

std::string CertificateRefusalIn(std::string_view error) {
  if (error.find("certificate verify failed") != std::string_view::npos) {
    return "the certificate is expired, of another authority, or not for servers";
  }
  const std::size_t begin = error.find("the certificate ");
  return begin == std::string_view::npos ? "" : std::string(error.substr(begin));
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
  arguments.SetInt(GRPC_ARG_DNS_MIN_TIME_BETWEEN_RESOLUTIONS_MS, kResolveAgainMs);
  arguments.SetInt(GRPC_ARG_SERVICE_CONFIG_DISABLE_RESOLUTION, 1);  // a TXT record could turn retries on
  return grpc::CreateCustomChannel(TargetOf(address), CredentialsOf(address, tls), arguments);
}

}  // namespace kelpie::rpc
