// The options of mutual TLS, which a node and its clients share.
//
//   TlsOptions options;
//   options.AddTo(command);
//   const auto tls = options.Load();   // after command.Parse
#pragma once

#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <utility>

#include "impl/rpc/transport.h"
#include "trace/options/command.h"

namespace kelpie::server {

class TlsOptions {
 public:
  // The options are STEM-ca, STEM-cert and STEM-key. `purpose` begins the help of the first.
  // Without `needs_certificate`, the first may stand alone.
  explicit TlsOptions(std::string stem = "--tls", std::string purpose = "use mutual TLS", bool needs_certificate = true)
      : stem_(std::move(stem)), purpose_(std::move(purpose)), needs_certificate_(needs_certificate) {}

  // Requires: this outlives the command's Parse.
  void AddTo(trace::options::Command& command);
  // None: no option was given. It is an error to give only some.
  [[nodiscard]] tl::expected<std::optional<rpc::Tls>, std::string> Load() const;

 private:
  std::string stem_;
  std::string purpose_;
  bool needs_certificate_;
  std::optional<trace::options::Command> command_;
  std::string authority_path_;
  std::string certificate_path_;
  std::string key_path_;
};

}  // namespace kelpie::server
