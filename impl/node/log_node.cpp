#include "impl/node/log_node.h"

#include <memory>
#include <utility>

#include "impl/env/check.h"

namespace kelpie::node {

using machines::DiskCommand;
using machines::DiskCommandKind;
using machines::Operation;

namespace {

// Operations of real clients have a body, which is what a crash tears; nobody reads it here.
constexpr std::size_t kBodyBytes = 64;

}  // namespace

LogNode::LogNode(Tag tag, std::string owner_endpoint, machines::WalOptions options, env::Env& env, env::Folder& folder,
                 wal::LogOptions log_options, LogEmitter& emitter, LogNodeHooks hooks)
    : tag_(std::move(tag)),
      owner_endpoint_(std::move(owner_endpoint)),
      machine_(options),
      env_(env),
      worker_(folder, std::move(log_options), machine_.Policy(), " " + std::string(kBodyBytes, '.')),
      emitter_(emitter),
      hooks_(std::move(hooks)) {}

void LogNode::Step(const machines::WalInput& input) {
  if (is_out_of_service_) return;
  machines::WalOutputs outputs = machine_.Step(env_.Now(), input);
  for (const machines::WalFact& fact : outputs.facts) emitter_.Fact(tag_, fact);
  if (hooks_.stepped) hooks_.stepped(outputs);
  for (const machines::WalReply& reply : outputs.replies) hooks_.reply(reply);
  for (const Operation& operation : outputs.submissions) {
    emitter_.SubmissionLeaves(operation);
    env_.Send(owner_endpoint_, std::make_shared<SubmissionMessage>(operation));
  }
  env_.WakeAt(outputs.wake_at_ms);
  for (DiskCommand& command : outputs.commands) {
    if (command.kind == DiskCommandKind::kAppend) {
      Step(worker_.Execute(command));
      continue;
    }
    IMPL_CHECK(!waiting_, "two commands wait for the disk");
    waiting_ = std::move(command);
    hooks_.waits_for_disk();
  }
}

void LogNode::DiskDone() {
  if (!waiting_) return;
  const DiskCommand command = *std::exchange(waiting_, std::nullopt);
  const machines::WalInput result = worker_.Execute(command);
  const bool is_refused = command.kind != DiskCommandKind::kSync && !worker_.opening().ok();
  if (is_refused && !IsToBeTriedAgain(worker_.opening())) return;
  if (command.kind == DiskCommandKind::kBegin && !is_refused) openings_failed_ = 0;
  Step(result);
}

bool LogNode::IsToBeTriedAgain(const wal::Status& refused) {
  if (refused.trouble == wal::Trouble::kNoSpace) return true;  // until somebody makes room
  if (refused.trouble == wal::Trouble::kFile && ++openings_failed_ < kOpeningsMax) return true;
  is_out_of_service_ = true;
  hooks_.out_of_service(refused.text);
  return false;
}

void LogNode::OnMessage(const std::string& from, const env::MessagePtr& message) {
  const auto* answer = dynamic_cast<const AnswerMessage*>(message.get());
  IMPL_CHECK(answer != nullptr, "a message of unknown kind from " + from);
  Step(machines::AnswerInput{answer->body.operation, answer->body.verdict});
  emitter_.AnswerEnded(answer->body);
}

void OwnerNode::Step(const machines::OwnerInput& input, const std::string& from) {
  if (!from.empty()) asker_ = from;
  machines::OwnerOutputs outputs = machine_.Step(env_.Now(), input);
  if (stepped_) stepped_(outputs);
  for (const store::OperationId& operation : outputs.given_up) Returned(operation, store::Outcome::kUnknown);
  emitter_.witness().Asks(outputs.transactions);
  for (const store::Transaction& transaction : outputs.transactions) {
    called_.insert(transaction.operation);
    emitter_.witness().Call(kOwnerTag, transaction.operation);
  }
  for (const machines::OwnerAnswer& answer : outputs.answers) {
    emitter_.Answered(answer);
    env_.Send(asker_, std::make_shared<AnswerMessage>(answer));
  }
  for (store::Transaction& transaction : outputs.transactions) {
    env_.Send(env::kStoreEndpoint, std::make_shared<store::TransactionMessage>(std::move(transaction)));
  }
  for (store::ReadRequest& read : outputs.reads) {
    env_.Send(env::kStoreEndpoint, std::make_shared<store::ReadMessage>(std::move(read)));
  }
  env_.WakeAt(outputs.wake_at_ms);
}

// A reply to what was given up tells nobody anything.
void OwnerNode::Returned(const store::OperationId& operation, store::Outcome outcome) {
  if (called_.erase(operation) > 0) emitter_.witness().Return(kOwnerTag, operation, outcome);
}

void OwnerNode::OnMessage(const std::string& from, const env::MessagePtr& message) {
  if (const auto* submission = dynamic_cast<const SubmissionMessage*>(message.get())) {
    Step(machines::SubmissionInput{submission->body}, from);
    return emitter_.SubmissionEnded(submission->body);
  }
  if (const auto* reply = dynamic_cast<const store::TransactionReplyMessage*>(message.get())) {
    emitter_.witness().Heard(reply->body);
    Returned(reply->body.operation, reply->body.outcome);
    return Step(reply->body, "");
  }
  const auto* rows = dynamic_cast<const store::ReadReplyMessage*>(message.get());
  IMPL_CHECK(rows != nullptr, "a message of unknown kind from " + from);
  Step(rows->body, "");
}

}  // namespace kelpie::node
