// Drives node::MembershipNode against KelpieClusterMembership.
#include <algorithm>

#include "impl/drive/manual_world.h"
#include "impl/drive/target.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/node/membership_node.h"

namespace kelpie::drive {
namespace {

bool IsCommandLabel(const std::string& label) {
  return label == "AdmitNode" || label == "NodeLeaveComplete" || label == "MarkNodeFailed";
}

class MembershipTarget final : public Target {
 public:
  MembershipTarget(const Fields& constants, machines::Bug bug, StepRecorder& steps)
      : nodes_(constants.Names("Nodes")),
        ttl_ms_(constants.Integer("TtlMs", 50, 3'600'000)),
        rho_per_thousand_(constants.Integer("RhoPerThousand", 0, 500)),
        bug_(bug),
        steps_(steps),
        world_(nodes_, rho_per_thousand_, Hooks()),
        emitter_(nodes_, world_, steps) {
    for (const std::string& node : nodes_) Start(world_.Host(node));
  }

  void Apply(const std::string& action, const Fields& args) override {
    if (action == "DropMessage") {
      world_.LoseInFlight([](const store::Transaction& one) { return IsCommandLabel(one.label); });
      return;
    }
    ManualHost& host = world_.Host(args.Name(args.Has("p") ? "p" : "n"));
    // The label of a transaction is its action. The node of a command is its subject, and not its sender.
    const bool is_delivered = world_.CommitInFlight([&](const store::Transaction& one) {
      if (one.label != action) return false;
      return IsCommandLabel(action) ? one.writes.back().key == machines::MemberKey(host.name())
                                    : one.operation.client == host.name();
    });
    if (is_delivered || IsCommandLabel(action)) return;
    if (action == "OpenSession") Start(host);
    auto& process = host.As<node::MembershipNode>();
    if (action == "NodeJoin") process.Wish(true);
    if (action == "AskToLeave" || action == "NodeLeave") process.Wish(false);
    if (action == "PrimaryStepDown") process.Resign();
    // A candidate may have to wait for a silent primary. Other runs are short, so that paused nodes keep their
    // sessions.
    world_.Run(host, action == "AskToLead" ? 2 * ttl_ms_ : 2 * ttl_ms_ / 5, [&] { return steps_.Has(action); });
  }

 private:
  ManualWorldHooks Hooks() {
    return {[this](const auto& transaction) { emitter_.BeforeDecision(transaction); },
            [this](const auto& transaction, const auto& reply) { emitter_.AfterDecision(transaction, reply); },
            [this](const auto& operation) { emitter_.Lost(operation); }};
  }

  void Start(ManualHost& host) {
    machines::MembershipOptions options = machines::MembershipOptionsFor(ttl_ms_, rho_per_thousand_);
    options.node = host.name();
    options.nodes = nodes_;
    options.process = host.next_incarnation();
    options.is_founder = host.name() == nodes_.front();
    if (options.is_founder) options.cluster = "c1";
    options.is_wanted = true;
    options.bug = bug_;
    host.Start(std::make_unique<node::MembershipNode>(options, host, emitter_, nullptr));
  }

  std::vector<std::string> nodes_;
  std::int64_t ttl_ms_;
  std::int64_t rho_per_thousand_;
  machines::Bug bug_;
  StepRecorder& steps_;
  ManualWorld world_;
  node::MembershipEmitter emitter_;
};

}  // namespace

TargetKind MembershipKind() {
  return {node::kMembershipSpec,
          {{"OpenSession", {"n"}},
           {"RenewSession", {"n"}},
           {"LearnSession", {"n"}},
           {"ObserveSession", {"n"}},
           {"AskToLead", {"n"}},
           {"ElectPrimary", {"n"}, true},
           {"LearnElected", {"n"}},
           {"PrimaryStepDown", {"n"}},
           {"FreePrimary", {"n"}, true},
           {"RequestAdmission", {"p"}},
           {"RequestRemoval", {"p"}},
           {"RequestEviction", {"p"}},
           {"AdmitNode", {"n"}, true},
           {"NodeLeaveComplete", {"n"}, true},
           {"MarkNodeFailed", {"n"}, true},
           {"DropMessage", {}},
           {"Bootstrap", {"n"}},
           {"NodeJoin", {"n"}},
           {"ReadView", {"n"}},
           {"NodeJoinComplete", {"n"}},
           {"AskToLeave", {"n"}},
           {"NodeLeave", {"n"}, true},
           {"ClaimActors", {"n"}},
           {"Drain", {"n"}}},
          [](const Fields& constants, machines::Bug bug, StepRecorder& steps) -> std::unique_ptr<Target> {
            return std::make_unique<MembershipTarget>(constants, bug, steps);
          }};
}

}  // namespace kelpie::drive
