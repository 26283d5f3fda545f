#include "impl/rpc/address.h"

#include <arpa/inet.h>
#include <netdb.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <cstdint>

namespace kelpie::rpc {
namespace {

constexpr std::size_t kHostNameBytesMax = 120;  // with its port, an address must fit the messages between nodes

// Empty: the text is no host name. The last label starts with a letter, because a resolver reads 127.1 and 0x7f as
// addresses.
std::string CanonicalName(std::string_view text) {
  std::string name(text);
  std::transform(name.begin(), name.end(), name.begin(), [](unsigned char c) { return std::tolower(c); });
  const std::string last = name.substr(name.rfind('.') + 1);
  const bool is_name = name.size() <= kHostNameBytesMax && !last.empty() && last.front() >= 'a' &&
                       !name.starts_with('.') && name.find("..") == std::string::npos &&
                       name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.") == std::string::npos;
  return is_name ? name : "";
}

// Empty: the text is no IP address.
std::string CanonicalIp(std::string_view text) {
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
  std::string host = CanonicalIp(text.substr(0, colon));
  const bool is_loopback = host.starts_with("127.") || host == "[::1]";
  if (host.empty()) host = CanonicalName(text.substr(0, colon));
  std::uint16_t port = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), port);
  if (error != std::errc() || end != digits.data() + digits.size() || host.empty()) {
    return tl::make_unexpected(quoted + " is not an address; write HOST:PORT, such as 127.0.0.1:7400");
  }
  if (!has_tls && host == "localhost") return "127.0.0.1:" + std::to_string(port);
  if (!has_tls && !is_loopback) {
    return tl::make_unexpected(quoted + " is not a loopback address; any other needs mutual TLS");
  }
  return host + ":" + std::to_string(port);
}

std::string HostOf(std::string_view address) {
  const std::string_view host = address.substr(0, address.rfind(':'));
  return std::string(host.starts_with('[') ? host.substr(1, host.size() - 2) : host);
}

bool HasHostName(std::string_view address) { return CanonicalIp(address.substr(0, address.rfind(':'))).empty(); }

tl::expected<std::string, std::string> Resolve(const std::string& address) {
  if (!HasHostName(address)) return address;
  const std::string host = HostOf(address);
  const std::string port = address.substr(address.rfind(':'));
  if (host == "localhost") return "127.0.0.1" + port;
  addrinfo* found = nullptr;
  std::array<char, NI_MAXHOST> ip{};
  int error = getaddrinfo(host.c_str(), nullptr, nullptr, &found);
  if (error == 0) {
    error = getnameinfo(found->ai_addr, found->ai_addrlen, ip.data(), ip.size(), nullptr, 0, NI_NUMERICHOST);
    freeaddrinfo(found);
  }
  if (error != 0) return tl::make_unexpected("cannot resolve " + host + ": " + gai_strerror(error));
  const std::string numeric = ip.data();
  return (numeric.find(':') == std::string::npos ? numeric : "[" + numeric + "]") + port;
}

}  // namespace kelpie::rpc
