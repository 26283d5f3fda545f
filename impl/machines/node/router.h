// Sends calls to the owners of their actors, again and again until they have a result or their time is up.
//
//   router.Start(now, call, done);
//   router.Take(now, answer);
//   router.Wake(now);   // at due_ms()
//
// A call goes to the cached owner, or else to this node's own host, which reads the lease and then serves, claims or
// names the owner. A wrong guess costs time only: owners are fenced, and they deduplicate.
// Cost: O(log open calls) an input.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "impl/env/env.h"
#include "impl/machines/node/node_types.h"

namespace kelpie::machines {

class Router {
 public:
  // Returns the address of a node that may be given actors, or an empty string.
  using HostChooser = std::function<std::string(std::uint64_t random)>;

  // Requires: options, outbox and counts outlive the router.
  Router(const NodeOptions& options, Outbox& out, NodeCounts& counts, HostChooser any_host)
      : options_(options),
        timing_(HostOptionsOf(options)),
        out_(out),
        counts_(counts),
        any_host_(std::move(any_host)) {}

  void Start(const env::Moment& now, ClientCall call, CallDone done);
  void Take(const env::Moment& now, const PeerAnswer& answer);
  void Wake(const env::Moment& now);
  // The process at the address may have ended, so no call waits for its answer. Cost: O(open calls + cached owners).
  void Forget(const env::Moment& now, const std::string& address);

  [[nodiscard]] std::int64_t due_ms() const { return agenda_.empty() ? kNeverMs : agenda_.begin()->first; }
  // Of the call that starts next.
  [[nodiscard]] RouteId next_id() const { return {options_.process, last_number_ + 1}; }
  [[nodiscard]] std::size_t size() const { return routes_.size(); }

 private:
  static constexpr std::size_t kOwnersMax = 100'000;  // then the cache is emptied
  static constexpr std::uint64_t kHopsMax = 3;        // redirects in a row; then the call pauses

  struct Route {
    ClientCall call;
    CallDone done;
    std::int64_t deadline_ms = 0;
    std::int64_t due_ms = 0;
    std::uint64_t attempt = 0;
    std::uint64_t hops = 0;
    std::string last;  // where the last attempt went
    std::string next;  // where the call goes after a pause; empty: it waits for an answer
  };
  void Attempt(const env::Moment& now, std::uint64_t number, Route& route, const std::string& address);
  void Schedule(std::uint64_t number, Route& route, std::int64_t at_ms);
  void Finish(std::uint64_t number, CallResult result);

  const NodeOptions& options_;
  MigrationOptions timing_;
  Outbox& out_;
  NodeCounts& counts_;
  HostChooser any_host_;
  std::map<std::uint64_t, Route> routes_;
  std::set<std::pair<std::int64_t, std::uint64_t>> agenda_;
  std::map<std::string, std::string> owners_;  // addresses of other nodes, by actor
  std::uint64_t last_number_ = 0;
};

}  // namespace kelpie::machines
