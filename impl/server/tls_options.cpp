#include "impl/server/tls_options.h"

#include "impl/server/posix.h"

namespace kelpie::server {
namespace {

tl::expected<std::string, std::string> ReadPem(const std::string& path, const std::string& kind) {
  auto text = ReadWholeFile(path);
  if (!text || text->find(kind + "-----") != std::string::npos) return text;
  return tl::make_unexpected(path + " has no " + kind + " in the PEM format");
}

}  // namespace

void TlsOptions::AddTo(trace::options::Command& command) {
  command.Add(stem_ + "-ca", authority_path_, purpose_ + ", and trust the certificates that this authority signed")
      .ValueName("FILE");
  command.Add(stem_ + "-cert", certificate_path_, "this process's certificate").ValueName("FILE");
  command.Add(stem_ + "-key", key_path_, "the certificate's private key").ValueName("FILE");
  command_ = command;
}

tl::expected<std::optional<rpc::Tls>, std::string> TlsOptions::Load() const {
  // An option with an empty value, as from an unset shell variable, must not turn TLS off.
  int given = 0;
  for (const char* option : {"-ca", "-cert", "-key"}) given += command_ && command_->IsGiven(stem_ + option);
  if (given == 0) return std::nullopt;
  const bool is_anonymous = !needs_certificate_ && given == 1 && command_ && command_->IsGiven(stem_ + "-ca");
  if (given != 3 && !is_anonymous) {
    return tl::make_unexpected("mutual TLS needs all of " + stem_ + "-ca, " + stem_ + "-cert and " + stem_ + "-key");
  }
  const auto authority = ReadPem(authority_path_, "CERTIFICATE");
  if (!authority) return tl::make_unexpected(authority.error());
  if (is_anonymous) return rpc::Tls{*authority, "", ""};
  const auto certificate = ReadPem(certificate_path_, "CERTIFICATE");
  if (!certificate) return tl::make_unexpected(certificate.error());
  const auto key = ReadPem(key_path_, "PRIVATE KEY");
  if (!key) return tl::make_unexpected(key.error());
  return rpc::Tls{*authority, *certificate, *key};
}

}  // namespace kelpie::server
