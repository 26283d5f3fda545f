// What a process that hosts actors does, whoever keeps its session and its term: input, step, record, then send.
//
//   class MigrationNode final : public ActorProcess<machines::ProcessKeeper, machines::MigrationOutputs,
//   MigrationEmitter>
//
// The keeper has the session and the term. The host of actors and the primary ask it, and are told when either is
// another one than before. Each machine has its own transactions, and all have one wake-up.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <string>
#include <utility>

#include "impl/env/check.h"
#include "impl/env/env.h"
#include "impl/machines/migration/actor_host.h"
#include "impl/machines/migration/migration_primary.h"
#include "impl/node/event_writer.h"
#include "impl/store/messages.h"

namespace kelpie::node {

using OrderMessage = store::MessageOf<machines::MigrationOrder>;

template <typename KeeperOutputs>
struct ActorProcessHooks {
  std::function<void(const machines::Served& served)> served;
  std::function<void(const KeeperOutputs& outputs)> keeper_stepped;
  std::function<void(const machines::MigrationOutputs& outputs)> actors_stepped;
};

template <typename Keeper, typename KeeperOutputs, typename Emitter>
class ActorProcess : public env::Process {
 public:
  using Hooks = ActorProcessHooks<KeeperOutputs>;

  void OnWake() final {
    const std::int64_t reading_ms = env_.Now().reading_ms;
    if (reading_ms >= keeper_wake_ms_) WakeKeeper();
    if (reading_ms >= host_wake_ms_) StepHost(machines::LookInput{});
    if (reading_ms >= primary_wake_ms_) StepPrimary(machines::LookInput{});
  }

  void OnMessage(const std::string& from, const env::MessagePtr& message) final {
    if (const auto* order = dynamic_cast<const OrderMessage*>(message.get())) return StepHost(order->body);
    if (const auto* reply = dynamic_cast<const store::TransactionReplyMessage*>(message.get())) {
      emitter_.Heard(reply->body);
      return Give(reply->body);
    }
    const auto* rows = dynamic_cast<const store::ReadReplyMessage*>(message.get());
    IMPL_CHECK(rows != nullptr, "a message of unknown kind from " + from);
    Give(rows->body);
  }

  void Call(const std::string& actor, std::uint64_t call) { StepHost(machines::CallInput{actor, call}); }
  void Move(const std::string& actor, const std::string& target) { StepPrimary(machines::MoveInput{actor, target}); }

 protected:
  // Requires: env and emitter outlive the process.
  ActorProcess(Keeper keeper, const machines::MigrationOptions& options, env::Env& env, Emitter& emitter, Hooks hooks)
      : tag_(options.node, options.process),
        keeper_(std::move(keeper)),
        host_(options),
        primary_(options),
        env_(env),
        emitter_(emitter),
        hooks_(std::move(hooks)) {}

  // The time that the keeper asked for has come.
  virtual void WakeKeeper() = 0;

  template <typename Input>
  void StepKeeper(const Input& input) {
    const env::Moment now = env_.Now();
    KeeperOutputs outputs = keeper_.Step(now, input);
    keeper_wake_ms_ = outputs.wake_at_ms;
    Record(outputs);
    hooks_.keeper_stepped(outputs);
    AskStore(outputs);
    env_.WakeAt(NextWake());
    const std::uint64_t identity = std::exchange(identity_, keeper_.Identity().version);
    if (identity_ != identity) StepHost(machines::StandingInput{});
    const std::uint64_t term = std::exchange(term_, keeper_.TermAt(now.reading_ms));
    if (term_ != term) StepPrimary(machines::StandingInput{});
  }

  [[nodiscard]] const Keeper& keeper() const { return keeper_; }
  [[nodiscard]] const machines::MigrationPrimary& primary() const { return primary_; }
  [[nodiscard]] env::Env& env() { return env_; }

 private:
  void StepHost(const machines::ActorHostInput& input) {
    machines::MigrationOutputs outputs = host_.Step(env_.Now(), keeper_, input);
    host_wake_ms_ = outputs.wake_at_ms;
    Carry(outputs);
  }

  void StepPrimary(const machines::PrimaryInput& input) {
    machines::MigrationOutputs outputs = primary_.Step(env_.Now(), keeper_, input);
    primary_wake_ms_ = outputs.wake_at_ms;
    Carry(outputs);
  }

  void Carry(machines::MigrationOutputs& outputs) {
    Record(outputs);
    hooks_.actors_stepped(outputs);
    for (const machines::Served& served : outputs.served) hooks_.served(served);
    AskStore(outputs);
    for (machines::AddressedOrder& order : outputs.orders) {
      env_.Send(order.address, std::make_shared<OrderMessage>(std::move(order.order)));
    }
    env_.WakeAt(NextWake());
  }

  // To the machine that asked.
  template <typename Reply>
  void Give(const Reply& reply) {
    const std::string& client = reply.operation.client;
    if (client == tag_.first) return StepKeeper(reply);
    client.ends_with(".actors") ? StepHost(reply) : StepPrimary(reply);
  }

  template <typename Outputs>
  void Record(const Outputs& outputs) {
    emitter_.Asks(outputs.transactions);
    for (const auto& fact : outputs.facts) emitter_.Fact(tag_, fact);
  }

  template <typename Outputs>
  void AskStore(Outputs& outputs) {
    for (store::Transaction& transaction : outputs.transactions) {
      env_.Send(env::kStoreEndpoint, std::make_shared<store::TransactionMessage>(std::move(transaction)));
    }
    for (store::ReadRequest& read : outputs.reads) {
      env_.Send(env::kStoreEndpoint, std::make_shared<store::ReadMessage>(std::move(read)));
    }
  }

  [[nodiscard]] std::int64_t NextWake() const { return std::min({keeper_wake_ms_, host_wake_ms_, primary_wake_ms_}); }

  static constexpr std::int64_t kNever = std::numeric_limits<std::int64_t>::max();
  Tag tag_;
  Keeper keeper_;
  machines::ActorHost host_;
  machines::MigrationPrimary primary_;
  env::Env& env_;
  Emitter& emitter_;
  Hooks hooks_;
  std::uint64_t identity_ = 0;  // that the host knows of
  std::uint64_t term_ = 0;      // that the primary knows of
  std::int64_t keeper_wake_ms_ = 0;
  std::int64_t host_wake_ms_ = kNever;
  std::int64_t primary_wake_ms_ = kNever;
};

}  // namespace kelpie::node
