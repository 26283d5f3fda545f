// The addresses that a node or a client may use.
//
//   ParseAddress("localhost:7400", false)   // "127.0.0.1:7400"
//   ParseAddress("0.0.0.0:7400", false)     // an error
//
// Without mutual TLS only the loopback interface is allowed. A host name needs it too, because the name
// may resolve to any address. `localhost` is never resolved, and always means 127.0.0.1.
#pragma once

#include <string>
#include <string_view>
#include <tl/expected.hpp>

namespace kelpie::rpc {

// Accepts IPV4:PORT, [IPV6]:PORT and NAME:PORT, and returns the canonical form. It resolves no name.
[[nodiscard]] tl::expected<std::string, std::string> ParseAddress(std::string_view text, bool has_tls);

// Of a parsed address: the host without brackets, and whether it is a name.
[[nodiscard]] std::string HostOf(std::string_view address);
[[nodiscard]] bool HasHostName(std::string_view address);
// Of a parsed address: the same with the first IP address of its host. It blocks.
[[nodiscard]] tl::expected<std::string, std::string> Resolve(const std::string& address);

// Of a parsed address: it stands for all interfaces, so a node can listen on it but nobody can connect to it.
[[nodiscard]] inline bool IsWildcard(std::string_view address) {
  return address.starts_with("0.0.0.0:") || address.starts_with("[::]:");
}

}  // namespace kelpie::rpc
