// Reports a node's trouble with TLS: its own certificate, and the handshakes that fail.
//
//   CertificateWatch watch(tls, "192.0.2.1:7400", conditions, log);
//   if (!watch.IsAccepted()) ...
//
// A process has at most one at a time. One thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "impl/rpc/transport.h"
#include "impl/server/conditions.h"
#include "impl/server/event_log.h"

namespace kelpie::server {

class CertificateWatch {
 public:
  // Raises kCertificateRefused if peers will refuse the certificate at this address. Requires: the arguments that are
  // references outlive the watch.
  CertificateWatch(const std::optional<rpc::Tls>& tls, std::string address, Conditions& conditions, EventLog& log);
  ~CertificateWatch();
  CertificateWatch(const CertificateWatch&) = delete;
  CertificateWatch& operator=(const CertificateWatch&) = delete;

  // Whether peers accept the certificate; true without TLS. It expires or becomes valid with time, so this checks it
  // again every few seconds, and raises or clears the condition.
  [[nodiscard]] bool IsAccepted();

 private:
  void Check();

  const std::optional<rpc::Tls>& tls_;
  std::string address_;
  Conditions& conditions_;
  std::int64_t due_ms_ = 0;
  bool is_accepted_ = true;
};

}  // namespace kelpie::server
