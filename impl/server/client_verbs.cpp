#include <algorithm>
#include <iomanip>
#include <optional>
#include <ostream>

#include "impl/main/exit_codes.h"
#include "impl/server/cluster_client.h"
#include "impl/server/node_startup.h"
#include "impl/server/tls_options.h"
#include "impl/server/verbs.h"
#include "trace/file/json_write.h"
#include "trace/options/command.h"

namespace kelpie::server {
namespace {

using trace::file::JsonString;

// What the verbs of a client share: the options, the connection and the report of the outcome.
class ClientVerb {
 public:
  ClientVerb(const std::string& name, const std::string& description, std::ostream& out, std::ostream& err)
      : name_(name), command_("kelpie " + name, description), out_(out), err_(err) {}

  [[nodiscard]] trace::options::Command& command() { return command_; }
  [[nodiscard]] ClusterClient& client() { return *client_; }
  [[nodiscard]] std::int64_t deadline_ms() const { return deadline_ms_; }
  [[nodiscard]] bool json() const { return json_; }

  // Returns an exit code if the verb cannot go on. The actor and the member, if given, must be the cluster's.
  [[nodiscard]] std::optional<int> Start(int argc, const char* const* argv, const std::string* actor,
                                         const std::string* member) {
    command_.Add("--node", address_, "the address of any node of the cluster").ValueName("ADDRESS").ShowDefault();
    command_.Add("--timeout-ms", timeout_ms_, "give up after this time").Range(100, 86'400'000).ShowDefault();
    command_.AddFlag("--json", json_, "print the result as one JSON object");
    tls_options_.AddTo(command_);
    if (const auto exit = command_.Parse(argc, argv, out_, err_)) return exit;
    const auto tls = tls_options_.Load();
    if (!tls) return BadInput(tls.error());
    deadline_ms_ = NowMs() + timeout_ms_;
    client_ = std::make_unique<ClusterClient>(address_, *tls);
    const auto cluster = client_->Open(deadline_ms_);
    if (!cluster) {
      const bool is_silent = cluster.error().kind == RequestError::kNotSent;
      return BadInput(cluster.error().message + (is_silent ? ", or it does not accept these TLS options" : ""));
    }
    if (!IsListed(actor, cluster->actors)) return BadInput("the cluster has no actor " + *actor);
    if (!IsListed(member, cluster->members)) return BadInput("the cluster has no member " + *member);
    return std::nullopt;
  }

  [[nodiscard]] int Succeed(const std::string& outcome, const std::string& text, const std::string& fields = "") {
    out_ << (json_ ? JsonOf(outcome, fields) : text) << "\n";
    return cluster::kExitOk;
  }

  [[nodiscard]] int Fail(int exit, const std::string& outcome, const std::string& summary, const RequestError& error) {
    if (error.kind == RequestError::kRejected) return BadInput(error.message);
    if (json_) out_ << JsonOf(outcome, R"(,"reason":)" + JsonString(error.message)) << "\n";
    err_ << name_ << ": " << summary << ": " << error.message << "\n";
    return exit;
  }

  [[nodiscard]] int BadInput(const std::string& problem) {
    err_ << name_ << ": " << problem << "\n";
    return cluster::kExitBadInput;
  }

 private:
  static bool IsListed(const std::string* name, const std::vector<std::string>& names) {
    return name == nullptr || std::find(names.begin(), names.end(), *name) != names.end();
  }

  [[nodiscard]] std::string JsonOf(const std::string& outcome, const std::string& fields) const {
    return R"({"format":"kelpie.)" + name_ + R"(/1","outcome":")" + outcome + "\"" + fields + "}";
  }

  std::string name_;
  trace::options::Command command_;
  std::ostream& out_;
  std::ostream& err_;
  std::string address_ = kDefaultAddress;
  std::int64_t timeout_ms_ = 10'000;
  bool json_ = false;
  TlsOptions tls_options_;
  std::int64_t deadline_ms_ = 0;
  std::unique_ptr<ClusterClient> client_;
};

std::string JsonOrNull(const std::string& text) { return text.empty() ? "null" : JsonString(text); }

std::string MigrationTarget(const ActorStatus& actor) { return IsOpen(actor.migration) ? actor.migration.target : ""; }

void PrintStatusJson(const ClusterStatus& status, std::ostream& out) {
  out << R"({"format":"kelpie.status/1","cluster":)" << JsonString(status.id) << R"(,"view":)" << status.view
      << R"(,"primary":)" << JsonOrNull(status.primary.holder) << R"(,"term":)" << status.primary.term
      << R"(,"members":[)";
  for (const MemberStatus& member : status.members) {
    out << (&member == status.members.data() ? "" : ",") << R"({"name":)" << JsonString(member.name) << R"(,"state":)"
        << JsonString(ToString(member.row.state)) << R"(,"address":)" << JsonOrNull(member.address) << "}";
  }
  out << R"(],"actors":[)";
  for (const ActorStatus& actor : status.actors) {
    out << (&actor == status.actors.data() ? "" : ",") << R"({"name":)" << JsonString(actor.name) << R"(,"owner":)"
        << JsonOrNull(actor.owner) << R"(,"count":)" << actor.count << R"(,"moving_to":)"
        << JsonOrNull(MigrationTarget(actor)) << "}";
  }
  out << "]}\n";
}

void PrintStatus(const ClusterStatus& status, std::ostream& out) {
  const auto cell = [&out](const std::string& text) { out << std::left << std::setw(10) << text << ' '; };
  const auto or_dash = [](const std::string& text) { return text.empty() ? "-" : text; };
  out << "cluster " << status.id << ", view " << status.view << ", primary " << or_dash(status.primary.holder)
      << " in term " << status.primary.term << "\n\nmember     state      address\n";
  for (const MemberStatus& member : status.members) {
    cell(member.name);
    cell(ToString(member.row.state));
    out << or_dash(member.address) << "\n";
  }
  out << "\nactor      owner      count\n";
  for (const ActorStatus& actor : status.actors) {
    cell(actor.name);
    cell(or_dash(actor.owner));
    out << actor.count << (IsOpen(actor.migration) ? "  moving to " : "") << MigrationTarget(actor) << "\n";
  }
}

}  // namespace

int RunCall(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  std::string actor;
  ClientVerb verb("call",
                  "Adds one to an actor's count, and prints the new count. Exit code: 0 committed, 1 not executed, 2 "
                  "unknown outcome, 3 bad input or no node.",
                  out, err);
  verb.command().Add("actor", actor, "the actor's name").Required();
  if (const auto exit = verb.Start(argc, argv, &actor, nullptr)) return *exit;
  const auto count = verb.client().Call(actor, verb.deadline_ms());
  if (count) return verb.Succeed("committed", std::to_string(*count), R"(,"count":)" + std::to_string(*count));
  if (count.error().kind == RequestError::kUnknown) {
    return verb.Fail(kExitInconclusive, "unknown", "the call may or may not be executed", count.error());
  }
  return verb.Fail(kExitFailed, "not_executed", "the call was not executed", count.error());
}

int RunStatus(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  ClientVerb verb("status", "Prints the members and actors of a cluster, as its store has them.", out, err);
  if (const auto exit = verb.Start(argc, argv, nullptr, nullptr)) return *exit;
  const auto status = verb.client().Status(verb.deadline_ms());
  if (!status) return verb.BadInput(status.error().message);
  (verb.json() ? PrintStatusJson : PrintStatus)(*status, out);
  return cluster::kExitOk;
}

int RunMove(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  std::string actor;
  std::string target;
  ClientVerb verb("move",
                  "Migrates an actor, and waits until it is active on the target. Exit code: 0 done, 2 not done in "
                  "time, 3 bad input or no node.",
                  out, err);
  verb.command().Add("actor", actor, "the actor's name").Required();
  verb.command().Add("target", target, "the name of the node that shall own it").Required();
  if (const auto exit = verb.Start(argc, argv, &actor, &target)) return *exit;
  const auto moved = verb.client().Move(actor, target, verb.deadline_ms());
  if (!moved) return verb.Fail(kExitInconclusive, "unfinished", "the move has not finished", moved.error());
  return verb.Succeed("done", actor + " is active on " + target);
}

int RunDrain(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  std::string member;
  bool is_undone = false;
  ClientVerb verb("drain",
                  "Moves all actors off a node, and waits until it has left the cluster. Its process goes on. Exit "
                  "code: 0 done, 2 not done in time, 3 bad input or no node.",
                  out, err);
  verb.command().Add("member", member, "the node's name").Required();
  verb.command().AddFlag("--undo", is_undone, "let the node join again");
  if (const auto exit = verb.Start(argc, argv, nullptr, &member)) return *exit;
  const auto drained = verb.client().Drain(member, is_undone, verb.deadline_ms());
  if (!drained) return verb.Fail(kExitInconclusive, "unfinished", "the change has not finished", drained.error());
  return verb.Succeed("done", member + (is_undone ? " is active" : " has left"));
}

}  // namespace kelpie::server
