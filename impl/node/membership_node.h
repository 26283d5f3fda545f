// One process that is, or wants to be, a member of the cluster: input, step, record, then send.
//
//   MembershipNode node(options, env, emitter, stepped);
//   node.Wish(true);  node.Resign();  node.Ask();
#pragma once

#include <functional>

#include "impl/env/env.h"
#include "impl/machines/membership/member_machine.h"
#include "impl/node/membership_emit.h"

namespace kelpie::node {

class MembershipNode final : public env::Process {
 public:
  using Hook = std::function<void(const machines::MembershipOutputs& outputs)>;

  // Requires: env and emitter outlive the node.
  MembershipNode(const machines::MembershipOptions& options, env::Env& env, MembershipEmitter& emitter, Hook stepped);

  void OnStart() override { Step(machines::MemberLookInput{}); }
  void OnWake() override { Step(machines::MemberLookInput{}); }
  void OnMessage(const std::string& from, const env::MessagePtr& message) override;

  void Wish(bool is_wanted) { Step(machines::MemberWishInput{is_wanted}); }
  void Resign() { Step(machines::ResignInput{}); }
  [[nodiscard]] machines::MembershipStatus Ask() { return machine_.StatusAt(env_.Now().reading_ms); }
  [[nodiscard]] bool has_session() const { return machine_.incarnation() != 0; }

 private:
  void Step(const machines::MembershipInput& input);

  Tag tag_;
  machines::MemberMachine machine_;
  env::Env& env_;
  MembershipEmitter& emitter_;
  Hook stepped_;
};

}  // namespace kelpie::node
