// One process that is a member, hosts actors and may be the primary: all protocols of ownership under one session.
//
//   OwnershipNode node({member_options, actor_options}, env, observer, hooks);
//   node.Wish(true);  node.Call("a1", 17);  node.Move("a1", "n2");  node.Resign();  node.Ask();
#pragma once

#include <utility>

#include "impl/machines/membership/member_machine.h"
#include "impl/node/actor_process.h"
#include "impl/node/ownership_observer.h"

namespace kelpie::node {

struct OwnershipOptions {
  machines::MembershipOptions member;
  machines::MigrationOptions actors;
};

class OwnershipNode final
    : public ActorProcess<machines::MemberMachine, machines::MembershipOutputs, OwnershipObserver> {
 public:
  // Requires: env and observer outlive the node.
  OwnershipNode(const OwnershipOptions& options, env::Env& env, OwnershipObserver& observer, Hooks hooks)
      : ActorProcess(machines::MemberMachine(options.member), options.actors, env, observer, std::move(hooks)) {}

  void OnStart() override { WakeKeeper(); }

  void Wish(bool is_wanted) { StepKeeper(machines::MemberWishInput{is_wanted}); }
  void Resign() { StepKeeper(machines::ResignInput{}); }
  [[nodiscard]] machines::MembershipStatus Ask() { return keeper().StatusAt(env().Now().reading_ms); }
  [[nodiscard]] bool has_session() const { return keeper().incarnation() != 0; }

 private:
  void WakeKeeper() override { StepKeeper(machines::MemberLookInput{}); }
};

}  // namespace kelpie::node
