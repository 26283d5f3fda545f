#include "impl/server/node_loop.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "impl/server/data_directory.h"

namespace kelpie::server {
namespace {

constexpr std::int64_t kLoopIdleMs = 100;  // a request to stop is noticed within this time

}  // namespace

NodeLoop::NodeLoop(const node::OwnershipOptions& options, std::optional<RecordWriter> records, Sender send,
                   EventLog& log, Metrics& metrics)
    : records_(std::move(records)),
      send_(std::move(send)),
      log_(log),
      metrics_(metrics),
      random_(RandomBits()),
      recorder_([this](wire::RecordBody record) { Record(std::move(record)); }),
      node_(options, *this, recorder_, MakeHooks()) {}

node::OwnershipNode::Hooks NodeLoop::MakeHooks() {
  node::OwnershipNode::Hooks hooks;
  hooks.served = [this](const machines::Served& served) {
    auto call = calls_.extract(served.call);
    if (call.empty()) return;
    if (served.is_committed) ++metrics_.calls_committed;
    outputs_.emplace_back([reply = std::move(call.mapped()), served] { reply({served.is_committed, served.version}); });
  };
  hooks.keeper_stepped = [](const machines::MembershipOutputs&) {};
  hooks.actors_stepped = [](const machines::MigrationOutputs&) {};
  return hooks;
}

void NodeLoop::Record(wire::RecordBody record) {
  if (records_) records_->Append(now_ns_, std::move(record));
}

void NodeLoop::Call(const std::string& actor, std::function<void(wire::CallReply)> reply) {
  ++metrics_.calls;
  calls_.emplace(++last_call_, std::move(reply));
  if (calls_.size() > 2 * kQueueItemsMax) calls_.erase(calls_.begin());  // those with an unknown outcome accumulate
  node_.Call(actor, last_call_);
}

void NodeLoop::Send(const std::string& to, env::MessagePtr message) {
  outputs_.emplace_back([this, to, message = std::move(message)] { send_(to, wire::BodyOf(*message)); });
}

std::string NodeLoop::Run(const std::function<bool()>& should_stop) {
  Step([this] { node_.OnStart(); });
  for (;;) {
    ReleaseOutputs();
    PublishStatus();
    if (!problem_.empty() || should_stop()) return problem_;
    for (const Task& task : tasks_.TakeAll(std::clamp<std::int64_t>(wake_ms_ - NowMs(), 0, kLoopIdleMs))) Step(task);
    if (NowMs() >= wake_ms_) {
      wake_ms_ = std::numeric_limits<std::int64_t>::max();
      Step([this] { node_.OnWake(); });
    }
  }
}

void NodeLoop::Step(const Task& task) {
  now_ns_ = NowNs();
  task();
}

void NodeLoop::ReleaseOutputs() {
  if (problem_.empty() && records_) problem_ = records_->Flush();
  if (!problem_.empty()) return;
  for (const Task& output : std::exchange(outputs_, {})) output();
}

void NodeLoop::PublishStatus() {
  machines::MembershipStatus status = node_.Ask();
  if (status.view != status_.view) {
    log_.Write("view", {{"number", std::to_string(status.view.number)},
                        {"members", JoinNames({status.view.members.begin(), status.view.members.end()})}});
  }
  if (status.term != status_.term) {
    log_.Write(status.term != 0 ? "primary" : "not_primary",
               {{"term", std::to_string(status.term != 0 ? status.term : status_.term)}});
  }
  if (status.is_serving != status_.is_serving) log_.Write(status.is_serving ? "serving" : "not_serving");
  if (!status.refusal.empty()) problem_ = status.refusal;
  metrics_.serving = status.is_serving ? 1 : 0;
  metrics_.primary = status.term != 0 ? 1 : 0;
  metrics_.view_number = status.view.number;
  metrics_.view_members = status.view.members.size();
  metrics_.stepped_ms = NowMs();
  status_ = std::move(status);
}

}  // namespace kelpie::server
