#include <unistd.h>

#include <atomic>
#include <csignal>
#include <filesystem>
#include <ostream>

#include "impl/main/exit_codes.h"
#include "impl/main/system.h"
#include "impl/rpc/address.h"
#include "impl/server/node_server.h"
#include "impl/server/tls_options.h"
#include "impl/server/verbs.h"
#include "impl/wire/schema.h"
#include "trace/options/command.h"

namespace kelpie::server {
namespace {

std::atomic<bool> has_stop_signal = false;
std::atomic<bool> has_hand_over_signal = false;

// Puts the addresses into their canonical form. Returns what is wrong with them, or an empty string.
std::string ParseAddresses(NodeConfig& config) {
  for (std::string* text : {&config.listen, &config.advertise, &config.join}) {
    const bool is_own = text == &config.listen;
    if (text->empty() && !is_own) continue;
    const auto address = rpc::ParseAddress(*text, config.tls.has_value());
    if (!address) return address.error();
    if (!is_own && (address->ends_with(":0") || rpc::IsWildcard(*address))) return "nobody can connect to " + *address;
    *text = *address;
  }
  const bool is_unreachable = rpc::IsWildcard(config.listen) && config.advertise.empty();
  return is_unreachable ? "a node that listens on all interfaces needs --advertise" : "";
}

std::string CheckHttpAddress(const std::string& text) {
  const auto address = rpc::ParseAddress(text, true);
  if (!address) return address.error();
  return rpc::ParseAddress(text, false) ? "" : "HTTP is served without TLS, so it must have a loopback address";
}

}  // namespace

tl::expected<machines::Bug, std::string> FindNodeBug(const std::string& name) {
  if (name.empty()) return machines::Bug::kNone;
  const machines::BugInfo* info = machines::FindBug(name);
  if (info == nullptr)
    return tl::make_unexpected("no planted bug '" + name + "'; kelpie simulate --list-bugs lists them");
  if (cluster::HasBug("node", *info)) return info->bug;
  return tl::make_unexpected(name + " is planted in a system that runs only in the simulator");
}

std::string CheckEtcdEndpoint(const std::string& text) {
  const auto address = rpc::ParseAddress(text, true);
  return address ? "" : address.error();
}

int RunNode(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  return RunNodeWith(actors::SampleTypes(), argc, argv, out, err);
}

int RunNodeWith(const actors::Registry& types, int argc, const char* const* argv, std::ostream& out,
                std::ostream& err) {
  NodeConfig config;
  config.types = &types;
  std::string bug;
  TlsOptions tls_options;
  EtcdFlags etcd_flags;
  const auto check_name = [](const std::string& name) { return wire::CheckName(name); };
  trace::options::Command command(
      "kelpie node",
      "Runs one node of the reference system until SIGINT or SIGTERM. After SIGTERM it first hands its actors over. "
      "A new node without --join and --etcd holds the cluster's store. It logs JSON lines to standard error.");
  command.Add("--data", config.data, "the node's data directory").ValueName("DIR").ShowDefault();
  command.Add("--name", config.name, "the node's name (default: that in the data directory, or the first member)")
      .ValueName("NAME")
      .Check(check_name);
  command.Add("--listen", config.listen, "HOST:PORT, without TLS a loopback address; port 0 picks a free port")
      .ValueName("ADDRESS")
      .ShowDefault();
  command.Add("--advertise", config.advertise, "where peers and clients reach this node (default: where it listens)")
      .ValueName("ADDRESS");
  command.Add("--http", config.http, "serve /health and /metrics at this loopback address")
      .ValueName("ADDRESS")
      .Check(CheckHttpAddress);
  command
      .Add("--join", config.join,
           "join the cluster whose store is at the node with this address (default: as last time)")
      .ValueName("ADDRESS");
  command.Add("--etcd", config.etcd, "join or found the cluster whose store is the etcd at these addresses")
      .ValueName("LIST")
      .CommaSeparated()
      .Excludes("--join")
      .Check(CheckEtcdEndpoint);
  etcd_flags.AddTo(command);
  command.Add("--etcd-history-ms", config.etcd_history_ms, "compact etcd's history that is older than this; 0: never")
      .Range(0, 86'400'000)
      .ShowDefault()
      .Needs("--etcd");
  command
      .AddFlag("--etcd-compact-shared", config.compacts_shared_etcd,
               "also compact an etcd that has keys outside the prefix, whose users then lose their history too")
      .Needs("--etcd");
  command
      .Add("--members", config.members,
           "nodes that status lists before they join; any other may join too (default: n1,n2,n3)")
      .ValueName("LIST")
      .CommaSeparated()
      .Check(check_name);
  command.Add("--actors", config.actors, "counters that status lists before their first call")
      .ValueName("LIST")
      .CommaSeparated()
      .Check(check_name);
  command.Add("--tools", config.tools, "the program that carries out the tool calls of actors")
      .ValueName("FILE")
      .Check([](const std::string& path) {
        std::error_code error;
        const bool is_program = std::filesystem::is_regular_file(path, error) && access(path.c_str(), X_OK) == 0;
        return is_program ? "" : path + " is not an executable file";
      });
  command.Add("--tool-timeout-ms", config.tool_timeout_ms, "a tool call that takes longer has an unknown outcome")
      .Range(10, wire::kTtlMsMax)
      .ShowDefault();
  command.Add("--ttl-ms", config.ttl_ms, "the time to live of the node's session")
      .Range(100, wire::kTtlMsMax)
      .ShowDefault();
  command.Add("--rho", config.rho_per_thousand, "the bound on the error of clock rates, per thousand")
      .Range(0, 500)
      .ShowDefault();
  tls_options.AddTo(command);
  command.Add("--record", config.record, "write raw records to this folder, for kelpie project").ValueName("DIR");
  command.Add("--bug", bug, "plant a bug, to see it caught").ValueName("NAME").Check([](const std::string& name) {
    const auto found = FindNodeBug(name);
    return found ? "" : found.error();
  });
  command.Add("--clock-offset-ms", config.clock.offset_ms, "for tests: add this to the node's clock")
      .Range(0, 1'000'000'000'000);
  command.Add("--clock-drift-ppm", config.clock.drift_ppm, "for tests: let the node's clock gain so many millionths")
      .Range(-500'000, 500'000);
  command.Add("--limits-seed", config.limits_seed, "for tests: draw small limits and caches from this seed; 0: none");
  command.SetShortHelp({"--data", "--name", "--listen", "--advertise", "--http", "--join", "--etcd", "--tls-ca",
                        "--tls-cert", "--tls-key", "--record"});
  command.SetExamples(
      {{"kelpie node", "Starts a cluster of one node."},
       {"kelpie node --name n2 --data n2 --listen 127.0.0.1:7402 --join 127.0.0.1:7400", "Adds a second node."}});
  if (const auto exit = command.Parse(argc, argv, out, err)) return *exit;
  config.bug = FindNodeBug(bug).value();
  const auto tls = tls_options.Load();
  config.tls = tls.value_or(std::nullopt);
  const auto etcd_access = etcd_flags.Load(config.etcd);
  config.etcd_access = etcd_access.value_or(EtcdAccess());
  std::string bad_input = tls ? ParseAddresses(config) : tls.error();
  if (!etcd_access) bad_input = etcd_access.error();
  if (!bad_input.empty()) {
    err << "node: " << bad_input << "\n";
    return cluster::kExitBadInput;
  }

  std::signal(SIGINT, [](int) { has_stop_signal = true; });
  std::signal(SIGTERM, [](int) { has_hand_over_signal = true; });
  EventLog log(err);
  const std::string problem = RunNodeServer(
      config, [] { return has_stop_signal.load(); }, log, [] { return has_hand_over_signal.load(); });
  if (!problem.empty()) {
    log.Write("failed", {{"reason", problem}});
    return cluster::kExitBadInput;
  }
  log.Write("stopped");
  return cluster::kExitOk;
}

}  // namespace kelpie::server
