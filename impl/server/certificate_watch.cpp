#include "impl/server/certificate_watch.h"

#include <map>
#include <utility>

#include "impl/rpc/certificate.h"
#include "impl/server/posix.h"

namespace kelpie::server {
namespace {

constexpr std::int64_t kCertificateCheckMs = 5000;
constexpr std::int64_t kHandshakeQuietMs = 1000;  // a peer that is refused tries again many times a second

}  // namespace

CertificateWatch::CertificateWatch(const std::optional<rpc::Tls>& tls, std::string address, Conditions& conditions,
                                   EventLog& log)
    : tls_(tls), address_(std::move(address)), conditions_(conditions) {
  if (!tls_) return;
  Check();
  rpc::OnHandshakeFailure(
      [&log, quiet_until_ms = std::map<std::string, std::int64_t>()](const std::string& reason) mutable {
        std::erase_if(quiet_until_ms, [now_ms = NowMs()](const auto& entry) { return entry.second <= now_ms; });
        if (quiet_until_ms.try_emplace(reason, NowMs() + kHandshakeQuietMs).second)
          log.Write("tls_failed", {{"reason", reason}});
      });
}

CertificateWatch::~CertificateWatch() {
  if (tls_) rpc::OnHandshakeFailure({});
}

bool CertificateWatch::IsAccepted() {
  if (tls_ && NowMs() >= due_ms_) Check();
  return is_accepted_;
}

void CertificateWatch::Check() {
  due_ms_ = NowMs() + kCertificateCheckMs;
  const std::string problem = tls_ ? rpc::CheckOwnCertificate(*tls_, address_) : "";
  is_accepted_ = problem.empty();
  conditions_.Set(
      Condition::kCertificateRefused,
      is_accepted_ ? "" : "peers will refuse this node: " + problem + "; restart it with another --tls-cert");
}

}  // namespace kelpie::server
