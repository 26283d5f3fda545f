// The addresses that a node or a client may use.
//
//   ParseAddress("localhost:7400", false)   // "127.0.0.1:7400"
//   ParseAddress("0.0.0.0:7400", false)     // an error
//
// Without mutual TLS only the loopback interface is allowed. No name is ever resolved.
#pragma once

#include <string>
#include <string_view>
#include <tl/expected.hpp>

namespace kelpie::rpc {

// Accepts IPV4:PORT, [IPV6]:PORT and localhost:PORT, and returns the canonical numeric form.
[[nodiscard]] tl::expected<std::string, std::string> ParseAddress(std::string_view text, bool has_tls);

// Of a parsed address: it stands for all interfaces, so a node can listen on it but nobody can connect to it.
[[nodiscard]] inline bool IsWildcard(std::string_view address) {
  return address.starts_with("0.0.0.0:") || address.starts_with("[::]:");
}

}  // namespace kelpie::rpc
