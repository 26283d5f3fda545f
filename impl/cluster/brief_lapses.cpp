#include "impl/cluster/brief_lapses.h"

#include "impl/machines/lease/lease_rows.h"
#include "impl/store/messages.h"

namespace kelpie::cluster {
namespace {

// Of the confirmations of a session.
constexpr std::int64_t kLapseOfPrimaryPerThousand = 200;
constexpr std::int64_t kLapseOfOtherPerThousand = 30;

}  // namespace

BriefLapses::BriefLapses(Stage& stage, env::Env& env, const machines::NodeOptions& options)
    : stage_(stage),
      env_(env),
      name_("lapse:" + options.node + "/" + std::to_string(options.process) + ":"),
      session_key_(machines::SessionKey(options.node)),
      ttl_ms_(options.ttl_ms),
      random_(stage.random.Split(name_)),
      is_in_run_(stage.random.Split("brief lapses").Chance(500)) {}

bool BriefLapses::IsEnabled() const { return is_in_run_ && stage_.network.faults().store_error_per_thousand > 0; }

void BriefLapses::Observe(const machines::MembershipFact& fact) {
  using Kind = machines::MembershipFactKind;
  if (fact.kind == Kind::kRequest && fact.request.action == machines::MembershipAction::kRenewSession)
    renewal_ = fact.operation;
  if (fact.kind != Kind::kLearnSession || !IsEnabled()) return;
  deadline_ms_ = fact.reading_ms;
  for (Held& held : held_) held.due_ms = 0;
  if (remaining_count_ > 0) {
    --remaining_count_;
  } else if (random_.Chance(fact.term != 0 ? kLapseOfPrimaryPerThousand : kLapseOfOtherPerThousand) &&
             stage_.world.Strikes(name_ + std::to_string(renewal_.number))) {
    remaining_count_ = 2;
  }
}

bool BriefLapses::IsAboutSession(const env::Message& message) const {
  if (const auto* read = dynamic_cast<const store::ReadReplyMessage*>(&message))
    return read->body.rows.contains(session_key_);
  return dynamic_cast<const store::TransactionReplyMessage&>(message).body.operation == renewal_;
}

bool BriefLapses::Holds(const env::MessagePtr& message) {
  if (remaining_count_ == 0 || !IsEnabled()) return false;
  const bool is_read = dynamic_cast<const store::ReadReplyMessage*>(message.get()) != nullptr;
  if (!is_read && dynamic_cast<const store::TransactionReplyMessage*>(message.get()) == nullptr) return false;
  const std::int64_t reading_ms = env_.Now().reading_ms;
  std::int64_t due_ms = deadline_ms_ + ttl_ms_ / 2;  // the return comes first, unless another fault delays it
  if (IsAboutSession(*message)) {
    due_ms = deadline_ms_;
  } else if (is_read && reading_ms < deadline_ms_) {
    due_ms = deadline_ms_ - ttl_ms_ / 20;
  }
  if (due_ms <= reading_ms) return false;
  held_.push_back({message, due_ms});
  return true;
}

std::vector<env::MessagePtr> BriefLapses::TakeDue() {
  if (held_.empty()) return {};
  const std::int64_t reading_ms = env_.Now().reading_ms;
  const auto is_due = [reading_ms](const Held& held) { return held.due_ms <= reading_ms; };
  std::vector<env::MessagePtr> messages;
  for (const Held& held : held_) {
    if (is_due(held)) messages.push_back(held.message);
  }
  std::erase_if(held_, is_due);
  return messages;
}

}  // namespace kelpie::cluster
