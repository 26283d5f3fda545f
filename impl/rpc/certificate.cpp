#include "impl/rpc/certificate.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <memory>
#include <vector>

#include "impl/rpc/address.h"

namespace kelpie::rpc {
namespace {

template <typename Object>
using Owned = std::unique_ptr<Object, void (*)(Object*)>;

std::vector<Owned<X509>> ParseCertificates(const std::string& pem) {
  const Owned<BIO> text(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), BIO_vfree);
  std::vector<Owned<X509>> certificates;
  while (X509* next = PEM_read_bio_X509(text.get(), nullptr, nullptr, nullptr))
    certificates.emplace_back(next, X509_free);
  ERR_clear_error();  // the end of the text is an error, which gRPC would find on this thread
  return certificates;
}

// Returns OpenSSL's verdict. Requires: the chain is not empty.
int VerifyChain(const std::vector<Owned<X509>>& chain, const std::string& authority_pem, int purpose) {
  const Owned<X509_STORE> trusted(X509_STORE_new(), X509_STORE_free);
  for (const Owned<X509>& root : ParseCertificates(authority_pem)) X509_STORE_add_cert(trusted.get(), root.get());
  const Owned<STACK_OF(X509)> presented(sk_X509_new_null(), [](STACK_OF(X509) * stack) { sk_X509_free(stack); });
  for (const Owned<X509>& certificate : chain) sk_X509_push(presented.get(), certificate.get());
  const Owned<X509_STORE_CTX> context(X509_STORE_CTX_new(), X509_STORE_CTX_free);
  if (X509_STORE_CTX_init(context.get(), trusted.get(), chain.front().get(), presented.get()) != 1) {
    return X509_V_ERR_OUT_OF_MEM;
  }
  X509_STORE_CTX_set_purpose(context.get(), purpose);
  const int verdict = X509_verify_cert(context.get()) == 1 ? X509_V_OK : X509_STORE_CTX_get_error(context.get());
  ERR_clear_error();
  return verdict;
}

}  // namespace

std::string CheckCertificateHost(const std::string& certificate_pem, const std::string& address) {
  const std::vector<Owned<X509>> chain = ParseCertificates(certificate_pem);
  if (chain.empty()) return "the certificate cannot be parsed";
  X509* certificate = chain.front().get();
  const std::string host = HostOf(address);
  const auto has_ip = [certificate](const char* ip) { return X509_check_ip_asc(certificate, ip, 0) == 1; };
  const bool is_name = HasHostName(address);
  const bool is_named = is_name ? X509_check_host(certificate, host.data(), host.size(),
                                                  X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS, nullptr) == 1
                                : has_ip(host.c_str());
  if (is_named || (host == "localhost" && has_ip("127.0.0.1"))) return "";
  return std::string("the certificate lacks the subject alternative name ") + (is_name ? "DNS:" : "IP:") + host;
}

std::string CheckOwnCertificate(const Tls& tls, const std::string& address) {
  const std::vector<Owned<X509>> chain = ParseCertificates(tls.certificate);
  if (chain.empty()) return "the certificate cannot be parsed";
  for (const int purpose : {X509_PURPOSE_SSL_SERVER, X509_PURPOSE_SSL_CLIENT}) {
    const int verdict = VerifyChain(chain, tls.authority, purpose);
    if (verdict == X509_V_ERR_INVALID_PURPOSE) return "the certificate must allow both serverAuth and clientAuth";
    if (verdict != X509_V_OK) {
      return std::string("the authority does not validate the certificate: ") + X509_verify_cert_error_string(verdict);
    }
  }
  return CheckCertificateHost(tls.certificate, address);
}

}  // namespace kelpie::rpc
