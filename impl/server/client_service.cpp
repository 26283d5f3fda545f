#include "impl/server/client_service.h"

#include <utility>

#include "impl/server/actor_list.h"
#include "impl/server/cluster_client.h"
#include "impl/server/condition_query.h"
#include "impl/server/posix.h"
#include "impl/service/call_service.h"
#include "impl/service/quiet_parse.h"
#include "impl/wire/schema.h"
#include "node_service.pb.h"

namespace kelpie::server {
namespace {

namespace api = node::v1;

constexpr std::int64_t kStatusMs = 2000;
constexpr std::int64_t kStatusIdleMs = 60'000;
constexpr std::size_t kListedStateBytesMax = 3U << 20U;  // by default a client of gRPC takes 4 MiB

std::string CheckServedActor(const std::string& actor, const actors::Registry& types) {
  const std::string problem = wire::CheckActorName(actor);
  return problem.empty() ? actors::CheckType(actor, types.names()) : problem;
}

api::MemberState ApiStateOf(machines::MemberState state) {
  switch (state) {
    case machines::MemberState::kLeft: break;
    case machines::MemberState::kJoining: return api::MEMBER_STATE_JOINING;
    case machines::MemberState::kAdmitted: return api::MEMBER_STATE_ADMITTED;
    case machines::MemberState::kActive: return api::MEMBER_STATE_ACTIVE;
    case machines::MemberState::kLeaving: return api::MEMBER_STATE_LEAVING;
    case machines::MemberState::kFailed: return api::MEMBER_STATE_FAILED;
  }
  return api::MEMBER_STATE_LEFT;
}

ClusterStatus WithinOneMessage(ClusterStatus status) {
  std::size_t size_bytes = 0;
  for (std::size_t count = 0; count < status.actors.size(); ++count) {
    size_bytes += status.actors[count].state.size();
    if (size_bytes <= kListedStateBytesMax) continue;
    status.actors.resize(count);
    status.is_truncated = true;
  }
  return status;
}

std::string StatusReplyOf(const ClusterStatus& status, const actors::Registry& types,
                          const std::vector<ReportedCondition>& conditions) {
  api::StatusReply reply;
  reply.set_cluster(status.id);
  reply.set_actors_truncated(status.is_truncated);
  reply.set_view(status.view);
  reply.set_primary(status.primary.holder);
  reply.set_term(status.primary.term);
  for (const MemberStatus& member : status.members) {
    api::Member& out = *reply.add_members();
    out.set_name(member.name);
    out.set_state(ApiStateOf(member.row.state));
    out.set_address(member.address);
  }
  for (const ActorStatus& actor : status.actors) {
    api::Actor& out = *reply.add_actors();
    out.set_name(actor.name);
    out.set_owner(actor.owner);
    out.set_state(actor.state);
    if (IsOpen(actor.migration)) out.set_moving_to(actor.migration.target);
  }
  for (const std::string& name : types.names()) reply.add_actor_types(name);
  for (const ReportedCondition& one : conditions) {
    api::Condition& out = *reply.add_conditions();
    out.set_node(one.node);
    out.set_name(one.condition.name);
    out.set_reason(one.condition.reason);
  }
  return reply.SerializeAsString();
}

}  // namespace

ClientService::~ClientService() {
  is_running_ = false;
  jobs_.PushAlways(std::nullopt);
  if (thread_.joinable()) thread_.join();
}

rpc::UnaryMethods ClientService::Methods() {
  const auto once_started = [this](auto method) {
    return [this, method](const std::string& bytes, const rpc::UnaryAnswer& answer) {
      is_running_ ? (this->*method)(bytes, answer) : answer({rpc::Code::kUnavailable, "the node is starting"});
    };
  };
  return {{service::kCallMethod, once_started(&ClientService::Call)},
          {"/kelpie.node.v1.Node/Status", once_started(&ClientService::Status)}};
}

void ClientService::Start(const std::string& address, Submit submit) {
  submit_ = std::move(submit);
  is_running_ = true;
  thread_ = std::thread([this, address] { ReadStatuses(address); });
}

void ClientService::Call(const std::string& bytes, const rpc::UnaryAnswer& answer) {
  const auto submit = [this, &bytes](machines::ClientCall call, machines::CallDone done) {
    submit_(std::move(call), std::move(done), bytes.size());
  };
  service::ServeCall(bytes, types_, WallClockMs(), submit, [answer](service::Response response) {
    answer({static_cast<rpc::Code>(response.code), std::move(response.bytes)});
  });
}

void ClientService::Status(const std::string& bytes, const rpc::UnaryAnswer& answer) {
  const auto refuse = [&answer](std::string problem) { answer({rpc::Code::kInvalidArgument, std::move(problem)}); };
  api::StatusRequest request;
  if (!service::ParseQuietly(bytes, request)) return refuse("the request is not a StatusRequest");
  std::vector<std::string> actors(request.actors().begin(), request.actors().end());
  if (actors.size() > wire::kActorsMax) return refuse("the limit is " + std::to_string(wire::kActorsMax) + " actors");
  for (const std::string& actor : actors) {
    if (std::string problem = CheckServedActor(actor, types_); !problem.empty()) return refuse(std::move(problem));
  }
  (void)jobs_.Push(StatusJob{std::move(actors), NowMs() + kStatusMs, answer}, bytes.size());
}

void ClientService::ReadStatuses(const std::string& address) {
  std::optional<ClusterClient> client;  // a node that is never asked opens no connection
  while (is_running_) {
    const std::optional<StatusJob> job = jobs_.TakeOne(kStatusIdleMs).value_or(std::nullopt);
    if (!job) continue;
    if (!client) client.emplace(address, tls_);
    const auto cluster = client->Open(job->deadline_ms);
    const auto status = cluster.and_then([&](const wire::Cluster&) {
      return job->actors.empty() ? StatusOfAll(*client, job->deadline_ms).map(WithinOneMessage)
                                 : client->Status(job->actors, job->deadline_ms);
    });
    if (status) {
      const auto conditions = QueryConditions(address, status->members, status->id, tls_);
      job->answer({rpc::Code::kOk, StatusReplyOf(*status, types_, conditions)});
    } else {
      const auto conditions = QueryConditions(address, {}, cluster ? cluster->id : "", tls_);
      job->answer({rpc::Code::kUnavailable, WithConditions(status.error().message, conditions)});
    }
  }
}

}  // namespace kelpie::server
