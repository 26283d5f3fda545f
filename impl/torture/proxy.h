// A TCP proxy on the loopback interface, whose links can be cut, slowed down and reset.
//
//   Proxy proxy;
//   const Proxy::Link link = proxy.AddLink();   // clients connect to proxy.AddressOf(link)
//   proxy.SetTarget(link, port);
//   proxy.SetFault(link, {.holds_requests = true});
//
// A cut loses no bytes. Like a real network under TCP, it delivers them when it heals, so requests arrive late. The
// proxy has one thread of its own, and any thread may call it. A failed system call throws std::system_error.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <list>
#include <mutex>
#include <string>
#include <thread>

#include "impl/server/posix.h"

namespace kelpie::torture {

struct LinkFault {
  bool holds_requests = false;  // the bytes from whoever connected
  bool holds_replies = false;
  std::int64_t delay_ms = 0;  // in each direction
  std::string greeting = {};  // it holds only the connections whose first bytes contain this text
};

struct Listener {
  server::Descriptor socket{-1};
  std::uint16_t port = 0;
};
// Requires: the host is an IPv4 address.
[[nodiscard]] Listener ListenOnFreePort(const std::string& host);

class Proxy {
 public:
  using Link = std::size_t;

  Proxy();
  ~Proxy();

  [[nodiscard]] Link AddLink();
  [[nodiscard]] std::string AddressOf(Link link) const;
  // For new connections. With port 0 they are closed at once.
  void SetTarget(Link link, std::uint16_t port, const std::string& host = "127.0.0.1");
  // Returns the number of bytes that the previous fault held back or delayed.
  std::uint64_t SetFault(Link link, const LinkFault& fault);
  // Closes the link's connections, drops what they hold, and returns their number.
  std::uint64_t Reset(Link link);

 private:
  struct Chunk {
    std::int64_t due_ms = 0;
    std::string bytes;
  };
  // One socket, and the bytes that were read from it.
  struct Side {
    server::Descriptor socket{-1};
    std::deque<Chunk> chunks;
    std::size_t size_bytes = 0;
    bool has_ended = false;
  };
  struct Connection {
    Link link = 0;
    Side client;
    Side target;
    bool is_broken = false;
    std::string greeting = {};  // the first bytes from the client
  };
  struct LinkState {
    Listener listener;
    std::string target_host;
    std::uint16_t target_port = 0;
    LinkFault fault;
    std::uint64_t affected_bytes = 0;
  };

  void Poll();
  void Accept(Link link);
  static void Read(Side& side, LinkState& link, bool is_held);
  // False: the connection is over.
  [[nodiscard]] static bool Forward(Side& from, const Side& to);

  mutable std::mutex mutex_;
  std::deque<LinkState> links_;
  std::list<Connection> connections_;  // only the proxy's thread adds and removes them
  std::atomic<bool> is_stopping_ = false;
  std::thread thread_;
};

}  // namespace kelpie::torture
