// Drives node::LeaseNode against KelpieLease.
#include <algorithm>

#include "impl/drive/manual_world.h"
#include "impl/drive/target.h"
#include "impl/machines/lease/lease_rows.h"
#include "impl/node/lease_node.h"

namespace kelpie::drive {
namespace {

class LeaseTarget final : public Target {
 public:
  LeaseTarget(const Fields& constants, machines::Bug bug, StepRecorder& steps)
      : names_{constants.Names("Nodes"), constants.Names("Actors"), constants.Integer("TtlMs", 50, 3'600'000),
               constants.Integer("RhoPerThousand", 0, 500)},
        bug_(bug),
        steps_(steps),
        world_(names_.nodes, names_.rho_per_thousand, Hooks()),
        emitter_(names_, world_, steps) {
    for (const std::string& node : names_.nodes) Start(world_.Host(node));
  }

  void Apply(const std::string& action, const Fields& args) override {
    ManualHost& host = world_.Host(args.Name("n"));
    const std::string actor = args.Has("a") ? args.Name("a") : names_.actors.front();
    if (!std::ranges::binary_search(names_.actors, actor)) throw BadRequest("there is no actor " + actor);
    if (ApplyToNetwork(action, host, actor)) return;
    if (host.is_alive()) {
      ApplyToProcess(action, host, actor);
    } else if (action == "NodeRestart") {
      emitter_.Restart(host.name(), host.next_incarnation());
      Start(host);
    }
  }

 private:
  ManualWorldHooks Hooks() {
    return {[this](const auto& transaction) { emitter_.BeforeDecision(transaction); },
            [this](const auto& transaction, const auto& reply) { emitter_.AfterDecision(transaction, reply); },
            [this](const auto& operation) { emitter_.Lost(operation); }};
  }

  void Start(ManualHost& host) {
    std::vector<std::string> peers = names_.nodes;
    std::erase(peers, host.name());
    machines::LeaseOptions options =
        machines::LeaseOptionsFor(host.name(), std::move(peers), names_.ttl_ms, names_.rho_per_thousand);
    options.incarnation = host.next_incarnation();
    options.bug = bug_;
    host.Start(std::make_unique<node::LeaseNode>(std::move(options), host, emitter_, node::LeaseNodeHooks{}));
  }

  // False: the action is not about a message in flight.
  bool ApplyToNetwork(const std::string& action, ManualHost& host, const std::string& actor) {
    const auto is_own = [&](const store::Transaction& one) { return one.operation.client == host.name(); };
    const auto commit = [&](const char* label, const store::Key& key) {
      world_.CommitInFlight([&](const store::Transaction& one) {
        return is_own(one) && one.label == label && one.writes.front().key == key;
      });
    };
    if (action == "OpenSession") {
      commit("open", machines::SessionKey(host.name()));
    } else if (action == "RenewSession") {
      commit("renew", machines::SessionKey(host.name()));
    } else if (action == "AcquireLease") {
      commit("acquire", machines::LeaseKey(actor));
    } else if (action == "ReleaseLease") {
      commit("release", machines::LeaseKey(actor));
    } else if (action == "CommitWrite") {
      commit("write", machines::StateKey(actor));
    } else if (action == "RefuseRequest") {
      world_.CommitInFlight(is_own);
    } else if (action == "DropMessage") {
      if (!world_.LoseInFlight(is_own)) world_.LoseReply(host);
    } else {
      return false;
    }
    return true;
  }

  void ApplyToProcess(const std::string& action, ManualHost& host, const std::string& actor) {
    auto& process = host.As<node::LeaseNode>();
    if (action == "NodeCrash") {
      emitter_.Crash(host.name());
      host.Kill();
    } else if (action == "RequestWrite") {
      world_.Advance(1);  // a process sends one request for an actor in a millisecond
      process.Invoke(actor);
    } else {
      if (action == "RequestLease") process.Want(actor);
      if (action == "RequestRelease") process.Unwant(actor);
      // That is long enough to take a lease over from a silent node.
      world_.Run(host, 2 * names_.ttl_ms, [&] { return steps_.Has(action); });
    }
  }

  node::LeaseWorldNames names_;
  machines::Bug bug_;
  StepRecorder& steps_;
  ManualWorld world_;
  node::Emitter emitter_;
};

}  // namespace

TargetKind LeaseKind() {
  return {node::kLeaseSpec,
          {{"RequestSession", {"n"}},
           {"OpenSession", {"n"}},
           {"RenewSession", {"n"}},
           {"LearnSession", {"n"}},
           {"ObserveSession", {"n"}},
           {"RequestLease", {"n", "a"}},
           {"AcquireLease", {"n", "a"}},
           {"LearnLease", {"n", "a"}},
           {"RequestWrite", {"n", "a"}, true},
           {"CommitWrite", {"n", "a"}},
           {"LearnFenced", {"n", "a"}},
           {"RequestRelease", {"n", "a"}},
           {"ReleaseLease", {"n", "a"}},
           {"RefuseRequest", {"n"}},
           {"DropMessage", {"n"}},
           {"NodeCrash", {"n"}},
           {"NodeRestart", {"n"}}},
          [](const Fields& constants, machines::Bug bug, StepRecorder& steps) -> std::unique_ptr<Target> {
            return std::make_unique<LeaseTarget>(constants, bug, steps);
          }};
}

}  // namespace kelpie::drive
