// The checks that a peer makes of a certificate; the OpenSSL wrapper.
//
//   if (std::string problem = CheckOwnCertificate(tls, "192.0.2.1:7400"); !problem.empty()) ...
//
// Each function returns what is wrong and what to do, or an empty string. Addresses are results of ParseAddress.
#pragma once

#include <string>

#include "impl/rpc/transport.h"

namespace kelpie::rpc {

// The certificate must name the address's host. For `localhost`, the address 127.0.0.1 does as well.
[[nodiscard]] std::string CheckCertificateHost(const std::string& certificate_pem, const std::string& address);

// Would a peer with the same authority accept this process now, both as the server at the address and as a client?
[[nodiscard]] std::string CheckOwnCertificate(const Tls& tls, const std::string& address);

}  // namespace kelpie::rpc
