#include "impl/server/node_server.h"

#include <algorithm>
#include <atomic>
#include <memory>
#include <optional>
#include <utility>

#include "impl/rpc/transport.h"
#include "impl/server/etcd_service.h"
#include "impl/server/node_loop.h"
#include "impl/server/peer_links.h"
#include "impl/wire/schema.h"

namespace kelpie::server {
namespace {

node::OwnershipOptions MachineOptions(const NodeConfig& config, const Identity& identity, const std::string& address) {
  machines::MembershipOptions member = machines::MembershipOptionsFor(config.ttl_ms, config.rho_per_thousand);
  member.node = identity.node;
  member.nodes = identity.cluster.members;
  member.process = identity.process;
  member.address = address;
  member.is_host = true;
  member.cluster = identity.cluster.id;
  member.is_founder = identity.store != StoreKind::kRemote;
  member.is_wanted = true;
  member.bug = config.bug;
  const machines::MigrationOptions actors{.node = identity.node,
                                          .address = address,
                                          .process = identity.process,
                                          .actors = identity.cluster.actors,
                                          .reply_timeout_ms = member.reply_timeout_ms,
                                          .poll_ms = config.ttl_ms / 3,
                                          .capacity = identity.cluster.actors.size(),
                                          .bug = config.bug};
  return {member, actors};
}

void CountStoreReply(const wire::Body& body, Metrics& metrics) {
  if (std::holds_alternative<store::ReadReply>(body)) ++metrics.store_reads;
  const auto* reply = std::get_if<store::TransactionReply>(&body);
  if (reply == nullptr) return;
  switch (reply->outcome) {
    case store::Outcome::kOk: ++metrics.store_commits; break;
    case store::Outcome::kFailed: ++metrics.store_refusals; break;
    case store::Outcome::kUnknown: ++metrics.store_unknown; break;
  }
}

class NodeServer {
 public:
  NodeServer(const NodeConfig& config, EventLog& log)
      : config_(config),
        log_(log),
        transport_({[this](rpc::Connection from, const std::string& bytes) { OnMessage(from, bytes); },
                    [this](rpc::Connection connection) { OnClosed(connection); }},
                   config.tls) {
    rpc::OnHandshakeFailure([&log](const std::string& reason) { log.Write("tls_failed", {{"reason", reason}}); });
  }

  // The store's thread uses the transport, which is destroyed first.
  ~NodeServer() {
    if (store_) store_->Stop();
    rpc::OnHandshakeFailure({});
  }

  std::string Run(const std::function<bool()>& should_stop) {
    const auto address = transport_.Listen(config_.listen);
    if (!address) return address.error();
    log_.Write("listening", {{"address", *address}});
    if (!config_.http.empty()) {
      auto http = HttpServer::Start(config_.http,
                                    [this](std::string_view path) { return PageOf(metrics_, path, config_.ttl_ms); });
      if (!http) return http.error();
      http_ = std::move(*http);
      log_.Write("http", {{"address", http_->address()}});
    }
    auto startup = PrepareNode(config_, should_stop, log_);
    if (!startup) return startup.error();
    directory_.emplace(std::move(startup->directory));
    identity_ = startup->identity;
    links_ = std::make_unique<PeerLinks>(identity_.cluster.id, transport_, log_);
    loop_ = std::make_unique<NodeLoop>(
        MachineOptions(config_, identity_, config_.advertise.empty() ? *address : config_.advertise),
        std::move(startup->records), [this](const std::string& to, wire::Body body) { Route(to, std::move(body)); },
        log_, metrics_);
    StartStore(*startup);
    is_ready_ = true;
    log_.Write(
        "started",
        {{"node", identity_.node}, {"cluster", identity_.cluster.id}, {"process", std::to_string(identity_.process)}});
    return loop_->Run(should_stop);
  }

 private:
  void StartStore(NodeStartup& startup) {
    const auto on_failure = [this](const std::string& problem) {
      loop_->PostAlways([this, problem] { loop_->Fail(problem); });
    };
    if (startup.store) {
      startup.store->Start(std::move(startup.store_records), on_failure);
      store_ = std::move(startup.store);
    } else if (startup.etcd) {
      auto service = std::make_unique<EtcdService>(std::move(startup.etcd), EtcdTimeoutMs(config_), log_, on_failure);
      etcd_ = service.get();
      store_ = std::move(service);
    }
  }

  // Of the node's own messages, on the loop's thread.
  void Route(const std::string& to, wire::Body body) {
    if (to != env::kStoreEndpoint) return links_->Send(to, std::move(body));
    if (!store_) return links_->Send(config_.join, std::move(body));
    store_->Submit({std::move(body), [this](wire::Body reply) { Deliver(std::move(reply), 0); }}, 0);
  }

  void Deliver(wire::Body body, std::size_t size_bytes) {
    CountStoreReply(body, metrics_);
    // It is read here, and not by the loop, so that it is certain to precede the time of the step.
    const std::uint64_t seen = etcd_ == nullptr ? 0 : etcd_->seen_version();
    loop_->Post(
        [this, seen, message = wire::MessageOf(std::move(body))] {
          if (seen > recorded_version_) loop_->Record(wire::Seen{recorded_version_ = seen});
          loop_->node().OnMessage("", message);
        },
        size_bytes);
  }

  // On the loop's thread.
  void TakeReply(rpc::Connection from, const tl::expected<wire::Envelope, std::string>& envelope) {
    if (envelope) CountStoreReply(envelope->body, metrics_);
    if (const env::MessagePtr reply = links_->Accept(from, envelope)) loop_->node().OnMessage("", reply);
  }

  // The rest runs on the transport's thread.

  void OnClosed(rpc::Connection connection) {
    if (!connection.is_inbound) loop_->PostAlways([this, connection] { links_->Closed(connection); });
  }

  void OnMessage(rpc::Connection from, const std::string& bytes) {
    if (!is_ready_) return transport_.Close(from);
    auto envelope = wire::Decode(bytes);
    if (!from.is_inbound) {
      return loop_->Post([this, from, reply = std::move(envelope)] { TakeReply(from, reply); }, bytes.size());
    }
    const Origin origin{from, envelope ? envelope->request : 0, bytes.size()};
    std::string problem;
    if (!envelope) {
      problem = envelope.error();
    } else if (envelope->cluster != identity_.cluster.id &&
               !std::holds_alternative<wire::DescribeRequest>(envelope->body)) {
      problem = "the message is of another cluster than " + identity_.cluster.id;
    } else {
      problem = std::visit([&](const auto& body) { return Serve(origin, body); }, envelope->body);
    }
    if (problem.empty()) return;
    ++metrics_.messages_rejected;
    log_.Write("rejected", {{"reason", problem}});
    Reply(origin, wire::Rejection{problem});
    transport_.Close(from);
  }

  struct Origin {
    rpc::Connection connection;
    std::uint64_t request = 0;
    std::size_t size_bytes = 0;
  };

  // From any thread.
  void Reply(const Origin& origin, wire::Body body) {
    transport_.Send(origin.connection, wire::Encode({identity_.cluster.id, origin.request, std::move(body)}));
  }

  static std::string CheckListed(const std::string& name, const std::vector<std::string>& names, const char* kind) {
    if (std::string problem = wire::CheckName(name); !problem.empty()) return problem;
    if (std::find(names.begin(), names.end(), name) != names.end()) return "";
    return std::string("the cluster has no ") + kind + " " + name;
  }

  [[nodiscard]] std::string CheckActor(const std::string& actor) const {
    return CheckListed(actor, identity_.cluster.actors, "actor");
  }

  // Each Serve returns why it rejects the request, or an empty string.

  template <typename Other>
  std::string Serve(const Origin&, const Other&) {
    return "the message is a reply, and no request was sent on this connection";
  }

  std::string ServeByStore(const Origin& origin, wire::Body request) {
    if (!store_) return "the node " + identity_.node + " does not have the store";
    store_->Submit({std::move(request), [this, origin](wire::Body reply) { Reply(origin, std::move(reply)); }},
                   origin.size_bytes);
    return "";
  }

  std::string Serve(const Origin& origin, const store::Transaction& transaction) {
    if (etcd_ != nullptr) return "the cluster is on etcd, and each node commits there itself";
    const std::string problem = wire::CheckTransaction(transaction);
    return problem.empty() ? ServeByStore(origin, transaction) : problem;
  }

  std::string Serve(const Origin& origin, const store::ReadRequest& read) { return ServeByStore(origin, read); }

  std::string Serve(const Origin& origin, const machines::MigrationOrder& order) {
    std::string problem = CheckActor(order.actor);
    if (problem.empty()) Deliver(order, origin.size_bytes);
    return problem;
  }

  std::string Serve(const Origin& origin, const wire::DescribeRequest&) {
    Reply(origin, wire::Description{identity_.cluster, identity_.node, config_.join, etcd_ != nullptr});
    return "";
  }

  std::string Serve(const Origin& origin, const wire::CallRequest& call) {
    if (std::string problem = CheckActor(call.actor); !problem.empty()) return problem;
    const auto reply = [this, origin](wire::CallReply outcome) { Reply(origin, outcome); };
    loop_->Post([this, call, reply] { loop_->Call(call.actor, reply); }, origin.size_bytes);
    return "";
  }

  std::string Serve(const Origin& origin, const wire::MoveRequest& move) {
    std::string problem = CheckActor(move.actor);
    if (problem.empty()) problem = CheckListed(move.target, identity_.cluster.members, "member");
    if (problem.empty()) Acknowledge(origin, [this, move] { loop_->node().Move(move.actor, move.target); });
    return problem;
  }

  std::string Serve(const Origin& origin, const wire::DrainRequest& drain) {
    Acknowledge(origin, [this, drain] { loop_->node().Wish(drain.is_undone); });
    return "";
  }

  void Acknowledge(const Origin& origin, NodeLoop::Task task) {
    loop_->Post(
        [this, origin, task = std::move(task)] {
          task();
          Reply(origin, wire::Acknowledgement{});
        },
        origin.size_bytes);
  }

  const NodeConfig& config_;
  EventLog& log_;
  Metrics metrics_;
  std::unique_ptr<HttpServer> http_;
  std::optional<DataDirectory> directory_;  // stays locked until the store is closed
  Identity identity_;
  std::unique_ptr<NodeLoop> loop_;
  std::unique_ptr<PeerLinks> links_;
  std::unique_ptr<StoreBackend> store_;  // null: another node has the store
  const EtcdService* etcd_ = nullptr;    // store_, if that is etcd
  std::uint64_t recorded_version_ = 0;   // of the last wire::Seen; the loop's
  std::atomic<bool> is_ready_ = false;   // the members above are set
  rpc::Transport transport_;             // last, because its handlers use the others
};

}  // namespace

std::string RunNodeServer(const NodeConfig& config, const std::function<bool()>& should_stop, EventLog& log) {
  return NodeServer(config, log).Run(should_stop);
}

}  // namespace kelpie::server
