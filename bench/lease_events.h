// Events of the lease protocol (tla/specs/KelpieLease.tla) for any number of actors, each of which changes one entry.
//
//   LeaseEvents events(100'000);
//   refine::Checker checker(program, events.header(), constants, {}, {});
//   checker.Feed(events.Next(), where);
//
// Some actors at a time are leased, written and released, step by step in turn, so that as many requests are under way.
// The clock stands still: sessions are opened at the beginning and live for ever. All that an event changes is
// observed. The same events everywhere; the first kOpeningCount of them open the sessions.
#pragma once

#include <array>
#include <string>
#include <utility>
#include <vector>

#include "bench/loading.h"
#include "trace/value/event.h"

namespace kelpie::bench {

class LeaseEvents {
 public:
  static constexpr std::size_t kNodeCount = 5;
  static constexpr std::size_t kUnderWay = 20;
  static constexpr std::size_t kOpeningCount = 3 * kNodeCount;

  // The specification as traces are judged by it, or one that extends it.
  [[nodiscard]] static std::shared_ptr<const program::Program> Specification(const std::string& name = "KelpieLease") {
    return Load("tla/specs/" + name, {"Nodes", "Actors", "TtlMs", "RhoPerThousand"}, ".trace.cfg");
  }

  // Requires: a multiple of kUnderWay.
  explicit LeaseEvents(std::size_t actor_count) : counters_(actor_count), versions_(actor_count) {
    for (std::size_t i = 0; i < kUnderWay; ++i) lanes_[i] = {i % kNodeCount, i, 0};
  }

  [[nodiscard]] trace::Header header() const {
    std::vector<trace::Value> nodes;
    std::vector<trace::Value> actors;
    for (std::size_t i = 0; i < kNodeCount; ++i) nodes.push_back(Node(i));
    for (std::size_t i = 0; i < counters_.size(); ++i) actors.push_back(Actor(i));
    trace::Header header;
    header.specs.push_back({.name = "KelpieLease"});
    header.constants = {{"Nodes", trace::Value::Set(std::move(nodes))},
                        {"Actors", trace::Value::Set(std::move(actors))},
                        {"TtlMs", trace::Value::Int(1000)},
                        {"RhoPerThousand", trace::Value::Int(50)}};
    return header;
  }

  [[nodiscard]] trace::Event Next() {
    const std::size_t number = count_++;
    trace::Event event;
    event.id = {"all", 1, number + 1};
    event.claims.push_back(number < kOpeningCount ? OpenSession(number / 3, number % 3) : NextOf(number % kUnderWay));
    return event;
  }

 private:
  using Value = trace::Value;
  using Path = std::vector<Value>;
  struct Lane {
    std::size_t node = 0;
    std::size_t actor = 0;
    std::size_t phase = 0;
  };

  static Value Node(std::size_t i) { return Value::Model("n" + std::to_string(i + 1)); }
  static Value Actor(std::size_t i) { return Value::Model("a" + std::to_string(i + 1)); }
  static Value Number(std::uint64_t number) { return Value::Int(static_cast<std::int64_t>(number)); }
  static trace::Update Set(std::string variable, Path path, Value value) {
    return {{std::move(variable), std::move(path)}, trace::UpdateOp::kSet, std::move(value)};
  }

  static Value Request(const char* kind, const char* status, std::size_t node, std::vector<Value::Field> more) {
    more.insert(more.end(), {{"kind", Value::String(kind)},
                             {"status", Value::String(status)},
                             {"node", Node(node)},
                             {"incarnation", Number(1)},
                             {"sentAt", Number(0)}});
    return Value::Record(std::move(more));
  }
  static trace::Update Add(Value request) { return {{"requests", {}}, trace::UpdateOp::kAdd, std::move(request)}; }
  static trace::Update Remove(Value request) {
    return {{"requests", {}}, trace::UpdateOp::kRemove, std::move(request)};
  }

  static trace::Claim Act(const char* action, std::vector<Value::Field> args, std::vector<trace::Update> updates) {
    trace::Claim claim;
    claim.spec = "KelpieLease";
    claim.action = action;
    claim.args.named = std::move(args);
    claim.updates = std::move(updates);
    return claim;
  }

  static trace::Claim OpenSession(std::size_t node, std::size_t phase) {
    const auto request = [&](const char* status) { return Request("session", status, node, {{"version", Number(0)}}); };
    if (phase == 0) {
      return Act("RequestSession", {{"n", Node(node)}, {"version", Number(0)}}, {Add(request("sent"))});
    }
    if (phase == 1) {
      const Value row = Value::Record({{"incarnation", Number(1)}, {"version", Number(1)}});
      return Act("OpenSession", {{"n", Node(node)}, {"request", request("sent")}},
                 {Set("sessions", {Node(node)}, row), Remove(request("sent")), Add(request("done"))});
    }
    return Act("LearnSession", {{"n", Node(node)}, {"request", request("done")}},
               {Set("nodeBeliefs", {Node(node), Value::String("session")}, Number(1)), Remove(request("done"))});
  }

  trace::Claim NextOf(std::size_t index) {
    Lane& lane = lanes_[index];
    const std::size_t phase = lane.phase++;
    const std::size_t a = lane.actor;
    const std::uint64_t token = counters_[a];
    const std::vector<Value::Field> who = {{"n", Node(lane.node)}, {"a", Actor(a)}};
    const auto with = [&](const char* name, Value value) {
      std::vector<Value::Field> args = who;
      args.emplace_back(name, std::move(value));
      return args;
    };
    const auto request = [&](const char* kind, const char* status, std::uint64_t of) {
      std::vector<Value::Field> more = {{"actor", Actor(a)}, {"token", Number(of)}};
      if (std::string(kind) == "acquire") {
        more.insert(more.end(), {{"holder", Value::Model("NoHolder")}, {"version", Number(0)}});
      }
      return Request(kind, status, lane.node, std::move(more));
    };
    const Path belief = {Node(lane.node), Value::String("tokens"), Actor(a)};
    switch (phase) {
      case 0: {
        std::vector<Value::Field> args = with("token", Number(token));
        args.emplace_back("holder", Value::Model("NoHolder"));
        return Act("RequestLease", std::move(args), {Add(request("acquire", "sent", token))});
      }
      case 1: {
        counters_[a] = token + 1;
        const Value row =
            Value::Record({{"holder", Node(lane.node)}, {"incarnation", Number(1)}, {"token", Number(token + 1)}});
        return Act("AcquireLease", with("request", request("acquire", "sent", token)),
                   {Set("leases", {Actor(a)}, row), Set("fencingTokens", {Actor(a)}, Number(token + 1)),
                    Remove(request("acquire", "sent", token)), Add(request("acquire", "done", token))});
      }
      case 2:
        return Act("LearnLease", with("request", request("acquire", "done", token - 1)),
                   {Set("nodeBeliefs", belief, Number(token)), Remove(request("acquire", "done", token - 1))});
      case 3: return Act("RequestWrite", who, {Add(request("write", "sent", token))});
      case 4: {
        const Value row = Value::Record({{"token", Number(token)}, {"version", Number(++versions_[a])}});
        std::vector<Value::Field> args = with("request", request("write", "sent", token));
        args.emplace_back("token", Number(token));
        return Act("CommitWrite", std::move(args),
                   {Set("writes", {Actor(a)}, row), Remove(request("write", "sent", token)),
                    Add(request("write", "done", token))});
      }
      case 5: return Drop(lane.node, request("write", "done", token));
      case 6:
        return Act("RequestRelease", who,
                   {Set("nodeBeliefs", belief, Number(0)), Add(request("release", "sent", token))});
      case 7: {
        const Value row =
            Value::Record({{"holder", Value::Model("NoHolder")}, {"incarnation", Number(0)}, {"token", Number(0)}});
        return Act("ReleaseLease", with("request", request("release", "sent", token)),
                   {Set("leases", {Actor(a)}, row), Remove(request("release", "sent", token)),
                    Add(request("release", "done", token))});
      }
      default: break;
    }
    trace::Claim last = Drop(lane.node, request("release", "done", token));
    // Actors that others have under way are of other remainders.
    lane = {(lane.node + 1) % kNodeCount, index + kUnderWay * numbers_.Below(counters_.size() / kUnderWay), 0};
    return last;
  }

  static trace::Claim Drop(std::size_t node, const Value& request) {
    return Act("DropMessage", {{"n", Node(node)}, {"request", request}}, {Remove(request)});
  }

  std::size_t count_ = 0;
  std::array<Lane, kUnderWay> lanes_;
  std::vector<std::uint64_t> counters_;  // fencingTokens
  std::vector<std::uint64_t> versions_;  // of accepted writes
  Numbers numbers_{11};
};

// As if one argument had not been logged: of each action now this one, now that.
inline void LeaveArgument(trace::Event& event) {
  auto& arguments = event.claims.front().args.named;
  arguments.erase(arguments.begin() + static_cast<std::ptrdiff_t>(event.id.seq % arguments.size()));
}

}  // namespace kelpie::bench
