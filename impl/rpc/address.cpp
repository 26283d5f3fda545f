#include "impl/rpc/address.h"

#include <arpa/inet.h>

#include <array>
#include <charconv>
#include <cstdint>

namespace kelpie::rpc {
namespace {

// Empty: the text is no IP address.
std::string CanonicalHost(std::string_view text) {
  if (text == "localhost") return "127.0.0.1";
  const bool is_ipv6 = text.size() > 2 && text.starts_with('[') && text.ends_with(']');
  const int family = is_ipv6 ? AF_INET6 : AF_INET;
  const std::string bare(is_ipv6 ? text.substr(1, text.size() - 2) : text);
  in6_addr binary{};
  std::array<char, INET6_ADDRSTRLEN> host{};
  if (bare.find('\0') != std::string::npos || inet_pton(family, bare.c_str(), &binary) != 1) return "";
  inet_ntop(family, &binary, host.data(), INET6_ADDRSTRLEN);
  return is_ipv6 ? "[" + std::string(host.data()) + "]" : host.data();
}

}  // namespace

tl::expected<std::string, std::string> ParseAddress(std::string_view text, bool has_tls) {
  const std::string quoted = "'" + std::string(text) + "'";
  const std::size_t colon = text.rfind(':');
  const std::string_view digits = colon == std::string_view::npos ? "" : text.substr(colon + 1);
  const std::string host = CanonicalHost(text.substr(0, colon));
  std::uint16_t port = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), port);
  if (error != std::errc() || end != digits.data() + digits.size() || host.empty()) {
    return tl::make_unexpected(quoted + " is not an address; write IP:PORT, such as 127.0.0.1:7400");
  }
  if (!has_tls && !host.starts_with("127.") && host != "[::1]") {
    return tl::make_unexpected(quoted + " is not a loopback address; any other needs mutual TLS");
  }
  return host + ":" + std::to_string(port);
}

}  // namespace kelpie::rpc
