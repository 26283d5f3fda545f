#include "impl/drive/manual_world.h"

#include <algorithm>
#include <utility>

#include "impl/drive/fields.h"
#include "impl/store/messages.h"

namespace kelpie::drive {
namespace {

// Messages take no time, so a faulty process that sends a transaction after each reply would never reach the deadline.
constexpr int kRoundsMax = 1000;

}  // namespace

void ManualHost::Start(std::unique_ptr<env::Process> process) {
  Kill();
  ++incarnation_;
  process_ = std::move(process);
  has_started_ = false;
}

void ManualHost::Kill() {
  process_.reset();
  for (const env::MessagePtr& message : std::exchange(inbox_, {})) world_.ReportLost(message);
}

env::Moment ManualHost::Now() { return {.reading_ms = world_.TrueMs() * rate_per_thousand_ / 1000}; }

void ManualHost::Send(const std::string& /*to*/, env::MessagePtr message) { world_.Accept(*this, std::move(message)); }

ManualWorld::ManualWorld(const std::vector<std::string>& hosts, std::int64_t rho_per_thousand, ManualWorldHooks hooks)
    : hooks_(std::move(hooks)) {
  for (const std::string& name : hosts) {
    hosts_.try_emplace(name, *this, name, 1000 + rho_per_thousand);
    rho_per_thousand = -rho_per_thousand;
  }
}

ManualHost& ManualWorld::Host(const std::string& name) {
  const auto found = hosts_.find(name);
  if (found == hosts_.end()) throw BadRequest("there is no node " + name);
  return found->second;
}

std::int64_t ManualWorld::NodeClock(const std::string& node) const {
  return now_ms_ * hosts_.at(node).rate_per_thousand_;
}

void ManualWorld::Accept(ManualHost& sender, env::MessagePtr message) {
  if (const auto* read = dynamic_cast<const store::ReadMessage*>(message.get())) {
    sender.Post(std::make_shared<store::ReadReplyMessage>(store_.Read(read->body)));
  } else if (const auto* transaction = dynamic_cast<const store::TransactionMessage*>(message.get())) {
    in_flight_.push_back(transaction->body);
  } else {
    mail_.push_back(std::move(message));
  }
}

void ManualWorld::Run(ManualHost& host, std::int64_t ms, const std::function<bool()>& is_done) {
  const std::int64_t deadline_ms = now_ms_ + ms;
  const std::size_t delayed = in_flight_.size();
  for (int round = 0; round < kRoundsMax && host.is_alive() && !is_done(); ++round) {
    if (!std::exchange(host.has_started_, true)) {
      host.process_->OnStart();
    } else if (!host.inbox_.empty()) {
      const env::MessagePtr message = std::move(host.inbox_.front());
      host.inbox_.pop_front();
      host.process_->OnMessage("world", message);
    } else if (in_flight_.size() > delayed) {
      Commit(delayed);
    } else if (!Wake(host, deadline_ms)) {
      return;
    }
  }
}

bool ManualWorld::Wake(ManualHost& host, std::int64_t deadline_ms) {
  const std::int64_t rate = host.rate_per_thousand_;
  if (host.wake_at_ms_ > deadline_ms * rate / 1000) return false;
  now_ms_ = std::max(now_ms_, (host.wake_at_ms_ * 1000 + rate - 1) / rate);
  host.process_->OnWake();
  return true;
}

void ManualWorld::Commit(std::size_t index) {
  const store::Transaction transaction = std::move(in_flight_[index]);
  in_flight_.erase(in_flight_.begin() + static_cast<std::ptrdiff_t>(index));
  hooks_.before_decision(transaction);
  store::TransactionReply reply = store_.Commit(transaction);
  hooks_.after_decision(transaction, reply);
  ManualHost& sender = hosts_.at(transaction.operation.client);
  if (sender.is_alive() && sender.incarnation_ == transaction.operation.incarnation) {
    sender.Post(std::make_shared<store::TransactionReplyMessage>(std::move(reply)));
  } else {
    hooks_.lost(transaction.operation);
  }
}

bool ManualWorld::CommitInFlight(const TransactionFilter& filter) {
  const auto found = std::ranges::find_if(in_flight_, filter);
  if (found == in_flight_.end()) return false;
  Commit(static_cast<std::size_t>(found - in_flight_.begin()));
  return true;
}

bool ManualWorld::LoseInFlight(const TransactionFilter& filter) {
  const auto found = std::ranges::find_if(in_flight_, filter);
  if (found == in_flight_.end()) return false;
  hooks_.lost(found->operation);
  in_flight_.erase(found);
  return true;
}

void ManualWorld::LoseReply(ManualHost& host) {
  const auto found = std::ranges::find_if(host.inbox_, [](const env::MessagePtr& message) {
    return dynamic_cast<const store::TransactionReplyMessage*>(message.get()) != nullptr;
  });
  if (found == host.inbox_.end()) return;
  ReportLost(*found);
  host.inbox_.erase(found);
}

void ManualWorld::ReportLost(const env::MessagePtr& message) const {
  const auto* reply = dynamic_cast<const store::TransactionReplyMessage*>(message.get());
  if (reply != nullptr) hooks_.lost(reply->body.operation);
}

}  // namespace kelpie::drive
