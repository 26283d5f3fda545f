#include "impl/server/node_server.h"

#include <algorithm>
#include <atomic>
#include <memory>
#include <optional>
#include <utility>

#include "impl/rpc/transport.h"
#include "impl/server/certificate_watch.h"
#include "impl/server/client.h"
#include "impl/server/client_service.h"
#include "impl/server/etcd_service.h"
#include "impl/server/hand_over.h"
#include "impl/server/log_service.h"
#include "impl/server/node_loop.h"
#include "impl/server/peer_links.h"
#include "impl/server/small_limits.h"
#include "impl/server/tool_runner.h"
#include "impl/service/call_service.h"
#include "impl/wire/schema.h"

namespace kelpie::server {
namespace {

constexpr std::int64_t kStallMsMin = 1000;  // an idle loop runs only ten times a second
constexpr std::int64_t kReportMs = 200;
constexpr std::size_t kEvidenceBytesMax = 256;

machines::NodeOptions MachineOptions(const NodeConfig& config, const Identity& identity, const std::string& address) {
  machines::NodeOptions options;
  options.node = identity.node;
  options.address = address;
  options.process = identity.process;
  options.cluster = identity.cluster.id;
  options.is_founder = identity.store != StoreKind::kRemote;
  options.founding_nodes = identity.cluster.members;
  options.founding_actors = identity.cluster.actors;
  options.ttl_ms = config.ttl_ms;
  options.rho_per_thousand = config.rho_per_thousand;
  options.tool_timeout_ms = config.tool_timeout_ms;
  options.tool_grace_ms = kToolGraceMs;
  options.bug = config.bug;
  options.types = config.types;
  LowerLimits(config.limits_seed, options);
  return options;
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
        service_(*config.types, config.tls),
        transport_({[this](rpc::Connection from, const std::string& bytes) { OnMessage(from, bytes); },
                    [this](rpc::Connection connection) { OnClosed(connection); }, service_.Methods()},
                   config.tls) {}

  // The store's thread uses the transport, which is destroyed first.
  ~NodeServer() {
    if (store_) store_->Stop();
  }

  std::string Run(const std::function<bool()>& should_stop, const std::function<bool()>& should_hand_over) {
    const std::function<bool()> should_end = [&] { return should_stop() || should_hand_over(); };
    const auto address = transport_.Listen(config_.listen);
    if (!address) return address.error();
    log_.Write("listening", {{"address", *address}});
    if (!config_.http.empty()) {
      auto http = HttpServer::Start(config_.http, [this](std::string_view path) {
        return PageOf(metrics_, conditions_, path, std::max(config_.ttl_ms, kStallMsMin));
      });
      if (!http) return http.error();
      http_ = std::move(*http);
      log_.Write("http", {{"address", http_->address()}});
    }
    CertificateWatch certificate(config_.tls, config_.advertise.empty() ? *address : config_.advertise, conditions_,
                                 log_);
    auto startup = PrepareNode(config_, should_end, conditions_, log_);
    if (!startup) return startup.error();
    directory_.emplace(std::move(startup->directory));
    identity_ = startup->identity;
    join_ = startup->join;
    guard_ = std::move(startup->guard);
    links_ = std::make_unique<PeerLinks>(identity_.cluster.id, transport_, log_);
    const machines::NodeOptions options =
        MachineOptions(config_, identity_, config_.advertise.empty() ? *address : config_.advertise);
    NodeOutputs outputs{[this](const std::string& to, wire::Body body) { Route(to, std::move(body)); },
                        [this](machines::DiskCommand command) { wal_->Submit(std::move(command)); },
                        [this](machines::ToolRequest request) { RunTool(std::move(request)); }};
    loop_ = std::make_unique<NodeLoop>(options, std::move(startup->records), std::move(outputs), log_, metrics_,
                                       config_.clock);
    StartServices(*startup, options);
    is_ready_ = true;
    service_.Start(options.address, [this](machines::ClientCall call, machines::CallDone done, std::size_t size_bytes) {
      loop_->RunOrPost([this, held = std::move(call), reply = std::move(done)] { loop_->Call(held, reply); },
                       size_bytes);
    });
    log_.Write(
        "started",
        {{"node", identity_.node}, {"cluster", identity_.cluster.id}, {"process", std::to_string(identity_.process)}});
    std::string problem = guard_->rollback().empty() ? RunLoop(certificate, should_stop, should_hand_over) : "";
    if (guard_->rollback().empty()) return problem;
    ReportRollback(should_end);
    return "";
  }

 private:
  // A node that peers cannot reach must get no actors, so it stays out. The store's node must found the cluster.
  std::string RunLoop(CertificateWatch& certificate, const std::function<bool()>& should_stop,
                      const std::function<bool()>& should_hand_over) {
    const auto wish = [this](bool is_wanted) {
      loop_->PostAlways([this, is_wanted] { loop_->node().Wish(is_wanted); });
    };
    bool stays_out = !certificate.IsAccepted() && identity_.store != StoreKind::kEmbedded;
    if (stays_out) wish(false);
    return loop_->Run([&] {
      if (certificate.IsAccepted() && std::exchange(stays_out, false)) wish(true);
      return should_stop() || (should_hand_over() && PursueHandOver());
    });
  }

  // True: the process may end. Nobody can serve the actors of the store's node while it is down, and its next process
  // frees them at once.
  bool PursueHandOver() {
    if (identity_.store == StoreKind::kEmbedded) return true;
    if (!hand_over_) hand_over_.emplace(config_, *loop_, log_);
    return hand_over_->HasEnded();
  }

  void RunTool(machines::ToolRequest request) {
    if (config_.tools.empty()) {
      conditions_.Raise(Condition::kNoTools,
                        "the node was started without --tools, so the tool calls of its actors get no answer");
    }
    tools_->Submit(std::move(request));
  }

  // The loop has ended. The process stays, so that `status` and /health name the condition. The store's node may have
  // been restored together with the store, and then learns of the rollback only from here.
  void ReportRollback(const std::function<bool()>& should_stop) {
    metrics_.serving = 0;
    metrics_.primary = 0;
    conditions_.Raise(Condition::kStoreRolledBack,
                      guard_->rollback() +
                          "; stop all nodes, bring the newest store back or accept the loss, and remove " +
                          "the file store-seen from every data directory");
    for (Client client(config_.tls); !should_stop(); SleepMs(kReportMs)) {
      loop_->DiscardTasks();
      if (join_.empty()) continue;
      const auto holder = client.Connect(join_, kStallMsMin);
      if (!holder || holder->cluster.id != identity_.cluster.id) continue;
      (void)client.Ask<wire::Acknowledgement>(join_, wire::RollbackReport{guard_->rollback()}, kStallMsMin);
    }
  }

  // On the loop's thread. After a rollback nothing leaves the node any more.
  bool Accepts(const wire::Body& reply) {
    if (guard_->Accepts(reply)) return true;
    loop_->Fail(guard_->rollback());
    return false;
  }

  void StartServices(NodeStartup& startup, const machines::NodeOptions& options) {
    const auto on_failure = [this](const std::string& problem) {
      loop_->PostAlways([this, problem] { loop_->Fail(problem); });
    };
    const auto on_disk = [this](machines::WalInput result) {
      loop_->PostAlways([this, held = std::move(result)] { loop_->node().OnDisk(held); });
    };
    const auto on_damage = [on_failure, path = directory_->wal_path()](const std::string& problem) {
      on_failure("the write-ahead log " + path + " cannot be opened: " + problem);
    };
    wal_ = std::make_unique<LogService>(std::move(startup.wal), options, LogService::Handlers{on_disk, on_damage},
                                        conditions_, log_, config_.limits_seed);
    const auto on_tool = [this](machines::ToolReply reply) {
      loop_->PostAlways([this, held = std::move(reply)] { loop_->node().OnTool(held); });
    };
    tools_ = std::make_unique<ToolRunner>(config_.tools, options.tools_max, on_tool, log_);
    if (startup.store) {
      if (startup.store->torn_bytes() > 0) {
        log_.Write("store_write_discarded", {{"bytes", std::to_string(startup.store->torn_bytes())}});
      }
      startup.store->Start(std::move(startup.store_records), on_failure);
      store_ = std::move(startup.store);
    } else if (startup.etcd) {
      EtcdServiceOptions timing{EtcdTimeoutMs(config_), config_.etcd_history_ms,
                                [this] { return metrics_.primary != 0; }, config_.compacts_shared_etcd};
      auto service =
          std::make_unique<EtcdService>(std::move(startup.etcd), std::move(timing), conditions_, log_, on_failure);
      etcd_ = service.get();
      store_ = std::move(service);
    }
  }

  // Of the node's own messages, on the loop's thread.
  void Route(const std::string& to, wire::Body body) {
    if (to != env::kStoreEndpoint) return links_->Send(to, std::move(body), seen_version_);
    guard_->NoteRequest(body);
    if (!store_) return links_->Send(join_, std::move(body));
    store_->Submit(
        {std::move(body), [this](wire::Body reply) { Deliver(std::move(reply), store_->seen_version(), 0); }}, 0);
  }

  // On the loop's thread, before the node gets the message.
  void NoteSeen(std::uint64_t version) {
    if (version > seen_version_) loop_->Record(wire::Seen{seen_version_ = version});
  }

  // The caller reads `seen`, and not the loop, so that the commit is certain to precede the time of the step.
  void Deliver(wire::Body body, std::uint64_t seen, std::size_t size_bytes) {
    CountStoreReply(body, metrics_);
    loop_->Post(
        [this, seen, body = std::move(body)]() mutable {
          if (!Accepts(body)) return;
          NoteSeen(seen);
          loop_->node().OnMessage("", wire::MessageOf(std::move(body)));
        },
        size_bytes);
  }

  // On the loop's thread.
  void TakeReply(rpc::Connection from, const tl::expected<wire::Envelope, std::string>& envelope) {
    if (envelope) CountStoreReply(envelope->body, metrics_);
    std::optional<wire::Body> reply = links_->Accept(from, envelope);
    if (!reply || !Accepts(*reply)) return;
    NoteSeen(envelope->seen_commit_version);
    loop_->node().OnMessage("", wire::MessageOf(std::move(*reply)));
  }

  // On the loop's thread.
  void TakeClosed(rpc::Connection connection) {
    const std::string address = links_->Closed(connection);
    if (address.empty()) return;
    loop_->node().OnDisconnect(address);
    if (hand_over_ && address == join_) hand_over_->GiveUp("the store's node does not answer at " + address);
  }

  // The rest runs on the transport's thread.

  void OnClosed(rpc::Connection connection) {
    if (!connection.is_inbound) loop_->PostAlways([this, connection] { TakeClosed(connection); });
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
    } else if (IsOneWay(envelope->body)) {
      problem = wire::CheckPeerMessage(envelope->body);
      if (problem.empty()) Deliver(std::move(envelope->body), envelope->seen_commit_version, bytes.size());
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
  void Reply(const Origin& origin, wire::Body body, std::uint64_t seen = 0) {
    transport_.Send(origin.connection, wire::Encode({identity_.cluster.id, origin.request, std::move(body), seen}));
  }

  // Each Serve returns why it rejects the request, or an empty string.

  template <typename Other>
  std::string Serve(const Origin&, const Other&) {
    return "the message is a reply, and no request was sent on this connection";
  }

  std::string ServeByStore(const Origin& origin, wire::Body request) {
    if (!store_) return "the node " + identity_.node + " does not have the store";
    store_->Submit({std::move(request),
                    [this, origin](wire::Body reply) { Reply(origin, std::move(reply), store_->seen_version()); }},
                   origin.size_bytes);
    return "";
  }

  std::string Serve(const Origin& origin, const store::Transaction& transaction) {
    if (etcd_ != nullptr) return "the cluster is on etcd, and each node commits there itself";
    if (conditions_.Has(Condition::kStoreRolledBack)) return "";  // it is lost
    const std::string problem = wire::CheckTransaction(transaction);
    return problem.empty() ? ServeByStore(origin, transaction) : problem;
  }

  std::string Serve(const Origin& origin, const store::ReadRequest& read) { return ServeByStore(origin, read); }

  std::string Serve(const Origin& origin, const wire::DescribeRequest&) {
    Reply(origin, wire::Description{identity_.cluster, identity_.node, join_, etcd_ != nullptr, config_.types->names(),
                                    conditions_.List()});
    return "";
  }

  std::string Serve(const Origin& origin, const machines::ClientCall& call) {
    if (std::string problem = service::CheckClientCall(call, WallClockMs()); !problem.empty()) return problem;
    const auto reply = [this, origin](const machines::CallResult& result) { Reply(origin, result); };
    loop_->RunOrPost([this, call, reply] { loop_->Call(call, reply); }, origin.size_bytes);
    return "";
  }

  std::string Serve(const Origin& origin, const wire::MoveRequest& move) {
    std::string problem = wire::CheckActorName(move.actor);
    if (problem.empty()) problem = wire::CheckName(move.target);
    if (problem.empty()) Acknowledge(origin, [this, move] { loop_->node().Move(move.actor, move.target); });
    return problem;
  }

  std::string Serve(const Origin& origin, const wire::DrainRequest& drain) {
    Acknowledge(origin, [this, drain] { loop_->node().Wish(drain.is_undone); });
    return "";
  }

  std::string Serve(const Origin& origin, const wire::RollbackReport& report) {
    const bool is_line =
        std::all_of(report.evidence.begin(), report.evidence.end(), [](char c) { return c >= ' ' && c <= '~'; });
    if (!is_line || report.evidence.empty() || report.evidence.size() > kEvidenceBytesMax)
      return "the report is malformed";
    if (conditions_.Has(Condition::kStoreRolledBack)) {
      Reply(origin, wire::Acknowledgement{});
      return "";
    }
    Acknowledge(origin, [this, report] {
      guard_->NoteRollback(report.evidence);
      loop_->Fail(guard_->rollback());
    });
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
  Conditions conditions_{log_};
  std::unique_ptr<HttpServer> http_;
  std::optional<DataDirectory> directory_;  // stays locked until the store is closed
  Identity identity_;
  std::string join_;                    // of the store's node; empty: this node reaches the store itself
  std::optional<RollbackGuard> guard_;  // the loop's
  std::unique_ptr<NodeLoop> loop_;
  std::optional<HandOver> hand_over_;  // the loop's
  std::unique_ptr<PeerLinks> links_;
  std::unique_ptr<LogService> wal_;
  std::unique_ptr<ToolRunner> tools_;
  std::unique_ptr<StoreBackend> store_;  // null: another node has the store
  const EtcdService* etcd_ = nullptr;    // store_, if that is etcd
  std::uint64_t seen_version_ = 0;       // of the last wire::Seen; the loop's
  std::atomic<bool> is_ready_ = false;   // the members above are set
  ClientService service_;
  rpc::Transport transport_;  // last, because its handlers use the others
};

}  // namespace

std::string RunNodeServer(const NodeConfig& config, const std::function<bool()>& should_stop, EventLog& log,
                          const std::function<bool()>& should_hand_over) {
  return NodeServer(config, log).Run(should_stop, should_hand_over);
}

}  // namespace kelpie::server
