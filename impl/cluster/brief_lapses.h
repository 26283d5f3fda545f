// A fault of one simulated process: the store's replies are so late that its session lapses for one round trip.
//
//   if (!lapses.Holds(message)) Deliver(message);
//   for (const env::MessagePtr& late : lapses.TakeDue()) Deliver(late);
//
// The process gets its rows just before its deadline, and acts on them. It hears the outcomes just after its return,
// while it still waits for them. Random delays seldom meet both moments. A second lapse follows the first, because a
// process that has just returned asks for what it has lost.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "impl/cluster/stage.h"
#include "impl/machines/node/node_types.h"

namespace kelpie::cluster {

class BriefLapses {
 public:
  // The fault strikes in half of the runs whose store has errors. Requires: the stage and env outlive this.
  BriefLapses(Stage& stage, env::Env& env, const machines::NodeOptions& options);

  // Requires: it gets every such fact of the process.
  void Observe(const machines::MembershipFact& fact);
  [[nodiscard]] bool Holds(const env::MessagePtr& message);
  [[nodiscard]] std::vector<env::MessagePtr> TakeDue();

 private:
  struct Held {
    env::MessagePtr message;
    std::int64_t due_ms = 0;
  };

  [[nodiscard]] bool IsEnabled() const;
  [[nodiscard]] bool IsAboutSession(const env::Message& message) const;

  Stage& stage_;
  env::Env& env_;
  std::string name_;
  store::Key session_key_;
  std::int64_t ttl_ms_;
  sim::Random random_;
  bool is_in_run_;
  int remaining_count_ = 0;  // of lapses, with the present one
  std::int64_t deadline_ms_ = 0;
  store::OperationId renewal_;
  std::vector<Held> held_;
};

}  // namespace kelpie::cluster
