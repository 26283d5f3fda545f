// An ActorHost without a list of actors. It reads an actor's rows when a call, an order or a drain concerns the actor,
// claims it when it is called, and commits what its ActorRuntime computes. A read-only call does not claim an actor
// that has never had an owner.
//
//   OnDemandHost host(options, outbox, counts);
//   MigrationOutputs out = host.Step(now, standing, PeerCall{...});
//
// An actor with nothing to do for poll_ms is put to sleep: it keeps its activation, and has no rows and no timer.
// Grants and releases all write load/<node>, so they take turns instead of conflicting. Cost: O(log actors) an input,
// and O(actors) when the process's identity changes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "impl/machines/migration/actor_host.h"
#include "impl/machines/node/actor_runtime.h"

namespace kelpie::machines {

// The host shall read the actor's rows and act on them.
struct InspectInput {
  std::string actor;
};

using OnDemandInput = std::variant<StandingInput, LookInput, InspectInput, PeerCall, ToolReply, MigrationOrder,
                                   store::TransactionReply, store::ReadReply>;

class OnDemandHost final : private ActorHost {
 public:
  // Requires: all three outlive the host.
  OnDemandHost(const NodeOptions& options, Outbox& out, NodeCounts& counts)
      : ActorHost(HostOptionsOf(options)),
        out_(out),
        runtime_(options, out, counts),
        tool_timeout_ms_(options.tool_timeout_ms) {}

  MigrationOutputs Step(const env::Moment& now, const Standing& standing, const OnDemandInput& input);
  [[nodiscard]] std::size_t CountActive() const;

 private:
  using ActorHost::Take;
  void Take(Context& c, const StandingInput& input);
  void Take(Context& c, const LookInput& input);
  void Take(Context& c, const InspectInput& input);
  void Take(Context& c, const PeerCall& call);
  void Take(Context& c, const ToolReply& reply);
  void Take(Context& c, const MigrationOrder& order);

  void Look(Context& c, const std::string& actor, Work& work) override;
  void Decide(Context& c, const std::string& actor, Work& work) override;
  void Accepted(Context& c, const std::string& actor, Work& work, const store::TransactionReply& reply) override;

  // The actor has new work.
  void Wake(Context& c, const std::string& actor, Work& work);
  void Sleep(const std::string& actor, Work& work);
  void Place(Context& c, const std::string& actor, Work& work, const View& view);
  void Serve(Context& c, const std::string& actor, Work& work);
  // The node is leaving, and keeps the actor until its tool call has a result.
  [[nodiscard]] bool DelaysRelease(const Context& c, const std::string& actor, const Work& work);
  void ReleaseActive(Context& c, const std::string& actor, Work& work, const View& view);
  // False: another grant or release is in flight, and the actor waits for its turn.
  bool TakesTurn(const std::string& actor);
  void BeganCounting(Context& c, const std::string& actor, const Work& work);
  void ExchangeShared(store::Rows& rows);
  [[nodiscard]] bool MayServe(const Context& c) const;

  Outbox& out_;
  ActorRuntime runtime_;
  std::int64_t tool_timeout_ms_;
  std::int64_t tools_until_ms_ = kNeverMs;                   // a leaving node starts no tool after it
  std::map<std::string, std::vector<store::Write>> writes_;  // of each actor's last commit of state or load
  std::set<std::string> inspected_;                          // actors that must be read again before they go on
  store::Rows shared_;                                       // the newest known load/ and process/ rows
  std::uint64_t counting_ = 0;                               // the number of the last grant or release
  std::deque<std::string> queue_;                            // actors that wait for their turn
  std::set<std::string> queued_;                             // the same
};

}  // namespace kelpie::machines
