#include "impl/server/cluster_client.h"

#include <algorithm>

#include "impl/machines/node/node_rows.h"
#include "impl/server/posix.h"

namespace kelpie::server {
namespace {

constexpr std::int64_t kAttemptMs = 2000;  // a node that is silent for longer may have been replaced
constexpr std::int64_t kAttemptPauseMs = 25;
constexpr std::size_t kStatusKeysPerRead = 60;  // those of 12 actors, whose largest states fit into one message

std::int64_t AttemptMs(std::int64_t deadline_ms) { return std::min(kAttemptMs, deadline_ms - NowMs()); }

auto NotYet(std::string message) {
  return tl::make_unexpected(RequestError{RequestError::kNotSent, std::move(message)});
}

// Repeats an attempt that has no effect when it fails, or that does no harm when it is repeated.
template <typename Attempt>
auto Repeat(std::int64_t deadline_ms, const Attempt& attempt) {
  auto result = attempt();
  while (!result && result.error().kind != RequestError::kRejected && NowMs() + kAttemptPauseMs < deadline_ms) {
    SleepMs(kAttemptPauseMs);
    auto next = attempt();
    // An attempt that the deadline cut short says less than the one before.
    if (next || NowMs() < deadline_ms) result = std::move(next);
  }
  return result;
}

void AddKeysOf(const std::string& actor, std::vector<store::Key>& keys) {
  keys.insert(keys.end(), {machines::LeaseKey(actor), machines::ActivationKey(actor), machines::StateKey(actor),
                           machines::JournalKey(actor), machines::DataKey(actor)});
}

ActorStatus ActorStatusIn(const store::Rows& rows, const std::string& actor) {
  const machines::LeaseRow lease =
      machines::DecodeLease(rows.at(machines::LeaseKey(actor))).value_or(machines::LeaseRow{});
  const auto activation = machines::DecodeActivation(rows.at(machines::ActivationKey(actor)));
  machines::DataRow data = machines::DataOf(rows, actor);
  return {.name = actor,
          .owner = lease.holder,
          .is_active = activation && activation->node == lease.holder && activation->token == lease.token,
          .state = std::move(data.state),
          .migration = machines::DecodeJournal(rows.at(machines::JournalKey(actor))),
          .awaits_tool = data.open.has_value()};
}

}  // namespace

service::Reply ReplyOf(const RequestError& error) {
  switch (error.kind) {
    case RequestError::kNotSent: return {service::Outcome::kRefused, error.message};
    case RequestError::kRejected: return {service::Outcome::kInvalid, error.message};
    case RequestError::kUnknown: break;
  }
  return {service::Outcome::kUnknown, error.message};
}

std::int64_t ClusterClient::TurnMs(std::int64_t deadline_ms) const {
  return std::min(kAttemptMs, (deadline_ms - NowMs()) / static_cast<std::int64_t>(nodes_.size()));
}

RequestResult<wire::Description> ClusterClient::Enter(std::int64_t deadline_ms) {
  auto description = nodes_.Connect(client_, deadline_ms - NowMs());
  if (description) store_address_ = description->store_address.empty() ? nodes_.current() : description->store_address;
  return description;
}

void ClusterClient::TurnToNextNode() {
  if (nodes_.size() == 1) return;
  nodes_.Advance();
  store_address_.clear();
}

RequestResult<wire::Cluster> ClusterClient::Open(std::int64_t deadline_ms) {
  const auto description = Repeat(deadline_ms, [&, turn_ms = TurnMs(deadline_ms)] {
    auto entered = Enter(std::min(deadline_ms, NowMs() + turn_ms));
    if (!entered) TurnToNextNode();
    return entered;
  });
  if (!description) return tl::make_unexpected(description.error());
  cluster_ = description->cluster;
  // A node that does not list its types has the samples.
  actor_types_ = description->actor_types.empty() ? actors::SampleTypes().names() : description->actor_types;
  return cluster_;
}

RequestResult<store::Rows> ClusterClient::ReadOnce(std::vector<store::Key> keys, std::int64_t deadline_ms) {
  if (store_address_.empty()) {
    if (const auto entered = Enter(deadline_ms); !entered) return tl::make_unexpected(entered.error());
  }
  return client_.Read(store_address_, std::move(keys), deadline_ms - NowMs());
}

RequestResult<store::Rows> ClusterClient::Read(const std::vector<store::Key>& keys, std::int64_t deadline_ms,
                                               std::size_t group_size) {
  store::Rows rows;
  for (auto first = keys.begin(); first != keys.end();) {
    const auto last = first + std::min(static_cast<std::ptrdiff_t>(group_size), keys.end() - first);
    auto group = Repeat(deadline_ms, [&, turn_ms = TurnMs(deadline_ms)] {
      auto read = ReadOnce({first, last}, std::min(deadline_ms, NowMs() + turn_ms));
      if (!read) TurnToNextNode();
      return read;
    });
    if (!group && group.error().kind == RequestError::kRejected) return tl::make_unexpected(group.error());
    if (!group) return NotYet("the store is not available: " + group.error().message);
    rows.merge(*group);
    first = last;
  }
  return rows;
}

RequestResult<std::vector<std::string>> ClusterClient::Members(std::int64_t deadline_ms) {
  return Read({machines::kRosterKey}, deadline_ms).map([this](const store::Rows& rows) {
    std::vector<std::string> members = cluster_.members;
    for (const std::string& node : machines::DecodeRoster(rows.at(machines::kRosterKey))) {
      if (std::find(members.begin(), members.end(), node) == members.end()) members.push_back(node);
    }
    return members;
  });
}

RequestResult<ClusterStatus> ClusterClient::Status(const std::vector<std::string>& actors, std::int64_t deadline_ms) {
  const auto members = Members(deadline_ms);
  if (!members) return tl::make_unexpected(members.error());
  std::vector<store::Key> keys;
  for (const std::string& actor : actors) AddKeysOf(actor, keys);
  keys.insert(keys.end(), {machines::kElectionKey, machines::kViewKey});
  for (const std::string& node : *members) {
    keys.insert(keys.end(), {machines::MemberKey(node), machines::ProcessKey(node)});
  }
  return Read(keys, deadline_ms, kStatusKeysPerRead).map([&](const store::Rows& rows) {
    ClusterStatus status{.id = cluster_.id,
                         .primary = machines::DecodeElection(rows.at(machines::kElectionKey)),
                         .view = machines::DecodeView(rows.at(machines::kViewKey)).view.number};
    for (const std::string& node : *members) {
      status.members.push_back({node, machines::DecodeMember(rows.at(machines::MemberKey(node))),
                                machines::DecodeProcess(rows.at(machines::ProcessKey(node))).address});
    }
    for (const std::string& actor : actors) status.actors.push_back(ActorStatusIn(rows, actor));
    return status;
  });
}

RequestResult<ActorStatus> ClusterClient::StatusOf(const std::string& actor, std::int64_t deadline_ms) {
  std::vector<store::Key> keys;
  AddKeysOf(actor, keys);
  return Read(keys, deadline_ms).map([&actor](const store::Rows& rows) { return ActorStatusIn(rows, actor); });
}

RequestResult<std::string> ClusterClient::Reach(const std::string& node, std::int64_t deadline_ms) {
  const auto rows = Read({machines::ProcessKey(node)}, deadline_ms);
  if (!rows) return tl::make_unexpected(rows.error());
  const std::string address = machines::DecodeProcess(rows->at(machines::ProcessKey(node))).address;
  if (address.empty()) return NotYet(node + " has never run");
  // Another server may have the port of a node that died.
  const auto description = client_.Connect(address, AttemptMs(deadline_ms));
  if (!description || description->node != node) return NotYet(node + " does not answer at " + address);
  return address;
}

RequestResult<void> ClusterClient::Tell(const std::string& node, const wire::Body& request, std::int64_t deadline_ms) {
  const auto address = Reach(node, deadline_ms);
  if (!address) return tl::make_unexpected(address.error());
  const auto reply = client_.Ask<wire::Acknowledgement>(*address, request, AttemptMs(deadline_ms));
  if (!reply) return tl::make_unexpected(reply.error());
  return {};
}

service::Reply ClusterClient::Attempt(const machines::ClientCall& call, std::int64_t deadline_ms) {
  if (const auto entered = Enter(deadline_ms); !entered) return ReplyOf(entered.error());
  const auto result = client_.Ask<machines::CallResult>(nodes_.current(), call, deadline_ms - NowMs());
  if (!result) return ReplyOf(result.error());
  service::Reply reply = service::ReplyOf(*result);
  if (reply.outcome == service::Outcome::kUnknown) reply.text = "no owner of " + call.actor + " answered in time";
  return reply;
}

service::Reply ClusterClient::Call(const machines::ClientCall& call, std::int64_t deadline_ms) {
  service::CallRetries retries;
  // With no other node to turn to, the client waits for the answer of its only one.
  const auto end_of_turn_ms = [&, turn_ms = TurnMs(deadline_ms)] {
    return nodes_.size() == 1 ? deadline_ms : std::min(deadline_ms, NowMs() + turn_ms);
  };
  service::Reply attempt = Attempt(call, end_of_turn_ms());
  while (retries.ShouldRepeat(attempt) && NowMs() + kAttemptPauseMs < deadline_ms) {
    SleepMs(kAttemptPauseMs);
    TurnToNextNode();
    attempt = Attempt(call, end_of_turn_ms());
    // The reason of an attempt that the deadline cut short says less than the one before.
    const bool has_failed =
        attempt.outcome == service::Outcome::kUnknown || attempt.outcome == service::Outcome::kRefused;
    if (has_failed && NowMs() >= deadline_ms) attempt.text = retries.reply().text;
  }
  return retries.reply();
}

RequestResult<void> ClusterClient::RequestMove(const std::string& actor, const std::string& target,
                                               std::int64_t deadline_ms) {
  const auto rows = Read({machines::kElectionKey, machines::MemberKey(target)}, deadline_ms);
  if (!rows) return tl::make_unexpected(rows.error());
  if (!IsHost(machines::DecodeMember(rows->at(machines::MemberKey(target))))) {
    return NotYet(target + " is not an active member");
  }
  const std::string primary = machines::DecodeElection(rows->at(machines::kElectionKey)).holder;
  if (primary.empty()) return NotYet("the cluster has no primary");
  return Tell(primary, wire::MoveRequest{actor, target}, deadline_ms);
}

void ClusterClient::Place(const std::string& actor, std::int64_t deadline_ms) {
  const machines::ClientCall ping{.actor = actor, .message = actors::Bytes(actors::kPing), .places_actor = true};
  if (Attempt(ping, NowMs() + TurnMs(deadline_ms)).outcome != service::Outcome::kCommitted) TurnToNextNode();
}

RequestResult<void> ClusterClient::Move(const std::string& actor, const std::string& target, std::int64_t deadline_ms) {
  return Repeat(deadline_ms, [&]() -> RequestResult<void> {
    const auto status = StatusOf(actor, deadline_ms);
    if (!status) return tl::make_unexpected(status.error());
    if (IsOpen(status->migration)) return NotYet("a migration of " + actor + " is in progress");
    if (status->owner == target && status->is_active) return {};
    // Only an actor that has a live owner can migrate, and a call gives it one.
    Place(actor, deadline_ms);
    if (auto asked = RequestMove(actor, target, deadline_ms); !asked) return asked;
    return NotYet(actor + " is not yet active on " + target);
  });
}

RequestResult<void> ClusterClient::Drain(const std::string& node, bool is_undone, std::int64_t deadline_ms) {
  return Repeat(deadline_ms, [&]() -> RequestResult<void> {
    // Asked each time, because a restarted node has forgotten it.
    if (auto asked = Tell(node, wire::DrainRequest{is_undone}, deadline_ms); !asked) return asked;
    const auto rows = Read({machines::MemberKey(node)}, deadline_ms);
    if (!rows) return tl::make_unexpected(rows.error());
    const machines::MemberRow row = machines::DecodeMember(rows->at(machines::MemberKey(node)));
    const bool is_out = row.state == machines::MemberState::kLeft || row.state == machines::MemberState::kFailed;
    if (is_undone ? IsHost(row) : is_out) return {};
    const bool may_be_last = !is_undone && row.state == machines::MemberState::kActive;
    return NotYet(node + " is " + ToString(row.state) + (may_be_last ? "; the last active member cannot leave" : ""));
  });
}

}  // namespace kelpie::server
