#include "impl/torture/proxy.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <system_error>
#include <utility>
#include <vector>

namespace kelpie::torture {
namespace {

constexpr std::size_t kHeldBytesMax = std::size_t{4} << 20U;  // of one direction; then the sender has to wait
constexpr int kProxyTickMs = 5;

server::Descriptor NewSocket() {
  return server::Descriptor(socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
}

sockaddr_in SocketAddress(const std::string& host, std::uint16_t port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = inet_addr(host.c_str());
  return address;
}

void SendAtOnce(const server::Descriptor& socket) {
  const int on = 1;
  setsockopt(socket.get(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
}

bool MayRetry() { return errno == EAGAIN || errno == EINTR; }

}  // namespace

Proxy::Proxy()
    : thread_([this] {
        while (!is_stopping_) Poll();
      }) {}

Proxy::~Proxy() {
  is_stopping_ = true;
  thread_.join();
}

Listener ListenOnFreePort(const std::string& host) {
  server::Descriptor listener = NewSocket();
  sockaddr_in address = SocketAddress(host, 0);
  auto* generic = reinterpret_cast<sockaddr*>(&address);
  socklen_t size = sizeof address;
  if (bind(listener.get(), generic, size) != 0 || listen(listener.get(), SOMAXCONN) != 0 ||
      getsockname(listener.get(), generic, &size) != 0) {
    throw std::system_error(errno, std::generic_category(), "cannot listen on " + host);
  }
  return {std::move(listener), ntohs(address.sin_port)};
}

Proxy::Link Proxy::AddLink() {
  Listener listener = ListenOnFreePort("127.0.0.1");
  const std::lock_guard lock(mutex_);
  links_.push_back({.listener = std::move(listener)});
  return links_.size() - 1;
}

std::string Proxy::AddressOf(Link link) const {
  const std::lock_guard lock(mutex_);
  return "127.0.0.1:" + std::to_string(links_[link].listener.port);
}

void Proxy::SetTarget(Link link, std::uint16_t port, const std::string& host) {
  const std::lock_guard lock(mutex_);
  links_[link].target_host = host;
  links_[link].target_port = port;
}

std::uint64_t Proxy::SetFault(Link link, const LinkFault& fault) {
  const std::lock_guard lock(mutex_);
  links_[link].fault = fault;
  return std::exchange(links_[link].affected_bytes, 0);
}

std::uint64_t Proxy::Reset(Link link) {
  const std::lock_guard lock(mutex_);
  std::uint64_t count = 0;
  for (Connection& connection : connections_) {
    if (connection.link == link && !std::exchange(connection.is_broken, true)) ++count;
  }
  return count;
}

void Proxy::Poll() {
  std::vector<pollfd> sockets;
  std::unique_lock lock(mutex_);
  for (const Connection& connection : connections_) {
    for (const Side* side : {&connection.client, &connection.target}) {
      const bool may_read = !side->has_ended && side->size_bytes < kHeldBytesMax;
      sockets.push_back({may_read ? side->socket.get() : -1, POLLIN, 0});
    }
  }
  for (const LinkState& link : links_) sockets.push_back({link.listener.socket.get(), POLLIN, 0});
  lock.unlock();
  poll(sockets.data(), sockets.size(), kProxyTickMs);
  lock.lock();
  auto polled = sockets.begin();
  for (Connection& connection : connections_) {
    LinkState& link = links_[connection.link];
    const auto holds = [&](bool is_cut) {
      return is_cut && connection.greeting.find(link.fault.greeting) != std::string::npos;
    };
    if ((polled++)->revents != 0) Read(connection.client, link, holds(link.fault.holds_requests));
    if (connection.greeting.empty() && !connection.client.chunks.empty()) {
      connection.greeting = connection.client.chunks.front().bytes;
    }
    if ((polled++)->revents != 0) Read(connection.target, link, holds(link.fault.holds_replies));
    connection.is_broken = connection.is_broken ||
                           (!holds(link.fault.holds_requests) && !Forward(connection.client, connection.target)) ||
                           (!holds(link.fault.holds_replies) && !Forward(connection.target, connection.client));
  }
  connections_.remove_if([](const Connection& connection) { return connection.is_broken; });
  for (Link link = 0; polled != sockets.end(); ++link, ++polled) {
    if (polled->revents != 0) Accept(link);
  }
}

void Proxy::Accept(Link link) {
  server::Descriptor client(
      accept4(links_[link].listener.socket.get(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC));
  if (client.get() < 0 || links_[link].target_port == 0) return;
  server::Descriptor target = NewSocket();
  const sockaddr_in address = SocketAddress(links_[link].target_host, links_[link].target_port);
  if (connect(target.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 && errno != EINPROGRESS) {
    return;
  }
  SendAtOnce(client);
  SendAtOnce(target);
  connections_.push_back({link, {std::move(client)}, {std::move(target)}});
}

void Proxy::Read(Side& side, LinkState& link, bool is_held) {
  std::array<char, 16384> buffer{};
  const ssize_t count = recv(side.socket.get(), buffer.data(), buffer.size(), 0);
  if (count <= 0) {
    side.has_ended = count == 0 || !MayRetry();
    return;
  }
  const auto size = static_cast<std::size_t>(count);
  side.chunks.push_back({server::NowMs() + link.fault.delay_ms, std::string(buffer.data(), size)});
  side.size_bytes += size;
  if (is_held || link.fault.delay_ms > 0) link.affected_bytes += size;
}

bool Proxy::Forward(Side& from, const Side& to) {
  while (!from.chunks.empty() && from.chunks.front().due_ms <= server::NowMs()) {
    std::string& bytes = from.chunks.front().bytes;
    const ssize_t count = send(to.socket.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (count < 0) return MayRetry();
    bytes.erase(0, static_cast<std::size_t>(count));
    from.size_bytes -= static_cast<std::size_t>(count);
    if (bytes.empty()) from.chunks.pop_front();
  }
  return !from.has_ended || !from.chunks.empty();
}

}  // namespace kelpie::torture
