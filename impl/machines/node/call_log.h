// The write-ahead log in front of the router: a WalMachine, the clients that wait for it, and its submissions.
//
//   log.Request(now, call, done);   // done gets kAccepted after the sync
//   log.TakeDisk(now, result);
//   log.Pursue(now);                // after every input to the node
//
// WalMachine needs the result of an append before any other input, so inputs wait here while one is at the disk. The
// calls of one client to one actor are submitted one at a time, so that later ones do not expire earlier ones.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "impl/machines/node/router.h"
#include "impl/machines/wal/wal_machine.h"

namespace kelpie::machines {

class CallLog {
 public:
  // Requires: all four outlive the log.
  CallLog(const NodeOptions& options, Outbox& out, NodeCounts& counts, Router& router)
      : options_(options), out_(out), counts_(counts), router_(router), machine_(WalOptionsOf(options)) {}

  void Request(const env::Moment& now, const ClientCall& call, CallDone done);
  void TakeDisk(const env::Moment& now, const WalInput& result);
  // Works off waiting inputs and timers.
  void Pursue(const env::Moment& now);
  [[nodiscard]] std::int64_t due_ms() const;
  [[nodiscard]] std::optional<std::size_t> CountUndecided() const { return machine_.CountUndecided(); }

 private:
  struct Client {
    Operation operation;
    std::int64_t deadline_ms = 0;
    CallDone done;
  };
  void Step(const env::Moment& now, const WalInput& input);
  void Reply(const WalReply& reply);
  void SubmitFirst(const env::Moment& now, const std::string& stream);
  void Routed(const Operation& operation, CallOutcome outcome);

  const NodeOptions& options_;
  Outbox& out_;
  NodeCounts& counts_;
  Router& router_;
  WalMachine machine_;
  std::deque<WalInput> inputs_ = {WalStartInput{}};
  bool is_appending_ = false;
  std::int64_t wake_ms_ = kNeverMs;
  std::map<std::uint64_t, Client> clients_;  // in the order of their deadlines
  std::multimap<Operation, std::uint64_t> clients_of_;
  std::uint64_t last_client_ = 0;
  std::set<Operation> submitted_;   // and without a verdict
  std::set<std::string> routed_;    // streams with a call at the router
  std::vector<std::string> ready_;  // streams that may have a call to route
};

}  // namespace kelpie::machines
