// The machine that has actors, beside a store that answers at once: what its state remembers of messages, and what
// becomes of a message that it has no room for, and of a failure that it does not know to be counted.
#include "impl/machines/registry/actor_server.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "impl/store/store.h"

namespace kelpie::impl_test::actor_server_test {
namespace {

using machines::AnswerKind;
using machines::AnswerMessage;
using machines::DecodeHandled;
using machines::HandledKey;
using machines::MessageId;

class ActorServerTest : public testing::Test {
 protected:
  // Until it is answered for good, as Caller does it.
  AnswerMessage Call(const MessageId& message) {
    for (int attempt = 0; attempt < 10; ++attempt) {
      answers_.clear();
      Give(machines::ArrivalInput{"n2/1", {"a1", message, 0, 0, ++attempts_}});
      for (int wait = 0; wait < 5 && answers_.empty(); ++wait) {
        now_ms_ += 10;
        Give(machines::TimerInput{});
      }
      if (answers_.empty()) continue;
      const AnswerKind kind = answers_.back().kind;
      if (kind != AnswerKind::kHere && kind != AnswerKind::kGone) return answers_.back();
    }
    return {};
  }
  void Give(const machines::ActorServerInput& input) {
    if (!server_) server_.emplace(options_);
    Give(*server_, input);
  }
  void Give(machines::ActorServer& server, const machines::ActorServerInput& input) {
    const machines::Seat seat{.version = 0, .incarnation = 1, .deadline_ms = 1'000'000'000};
    const machines::RegistryOutputs out = server.Step({now_ms_, 0}, seat, input);
    for (const machines::AddressedMessage& one : out.messages) {
      answers_.push_back(std::get<AnswerMessage>(one.message));
    }
    for (const store::ReadRequest& read : out.reads) Give(server, store_.Read(read));
    for (const store::Transaction& transaction : out.transactions) {
      labels_.push_back(transaction.label);
      const store::TransactionReply reply = store_.Commit(transaction);
      if (transaction.label != unanswered_) Give(server, reply);
    }
  }
  void Wait(std::int64_t ms) {
    for (const std::int64_t until_ms = now_ms_ + ms; now_ms_ < until_ms;) {
      now_ms_ += 10;
      Give(machines::TimerInput{});
    }
  }
  [[nodiscard]] std::string State() const { return store_.RowAt(HandledKey("a1")).value.value_or(""); }
  [[nodiscard]] std::uint64_t Crashes() const {
    return machines::DecodeCount(store_.RowAt(machines::CrashesKey("a1")));
  }

  machines::RegistryOptions options_ = {.node = "n1", .address = "n1/1", .nodes = {"n1"}};  // until the first call
  std::vector<std::string> labels_;                                                         // of the transactions
  std::string unanswered_;  // transactions of this label

 private:
  std::optional<machines::ActorServer> server_;
  store::MemoryStore store_;
  std::vector<AnswerMessage> answers_;
  std::uint64_t attempts_ = 0;
  std::int64_t now_ms_ = 0;
};

TEST_F(ActorServerTest, TheStateStaysSmallHoweverManyMessagesItTakesIn) {
  for (std::uint64_t number = 1; number <= 3000; ++number) {
    const std::string client = "n" + std::to_string(1 + number % 3);
    const AnswerMessage answer = Call({client, number});
    ASSERT_EQ(answer.kind, AnswerKind::kDone) << number;
    ASSERT_EQ(answer.position, number);
  }
  EXPECT_LE(State().size(), 120U) << State();
  EXPECT_EQ(DecodeHandled({1, State(), {}}).count, 3000U);
}

TEST_F(ActorServerTest, WhatIsForgottenIsRefusedAndNotExecutedAgain) {
  for (std::uint64_t number = 2; number <= 5; ++number) {
    EXPECT_EQ(Call({"n2", number}).position, number - 1);
  }
  const std::string before = State();
  EXPECT_EQ(before, "1 token=1 count=4 clients=n2/3/4@3,5@4");
  EXPECT_EQ(Call({"n2", 5}).position, 4U);
  EXPECT_EQ(Call({"n2", 4}).position, 3U);
  EXPECT_EQ(Call({"n2", 3}).kind, AnswerKind::kExpired);
  EXPECT_EQ(Call({"n2", 1}).kind, AnswerKind::kExpired) << "it never was, and nobody knows";
  EXPECT_EQ(State(), before);
  EXPECT_EQ(Call({"n3", 1}).position, 5U) << "clients have their own numbers";
}

// It would be repeated for ever, and refused for ever.
TEST_F(ActorServerTest, AMessageThatTheStateHasNoRoomForIsRefused) {
  options_.state_bytes_max = 45;
  EXPECT_EQ(Call({"n2", 1}).kind, AnswerKind::kDone);
  const std::string before = State();
  labels_.clear();
  EXPECT_EQ(Call({"a-client-with-a-long-name", 1}).kind, AnswerKind::kTooLarge);
  EXPECT_EQ(labels_.front(), "fail_invoke") << "it counts as a failure of the actor";
  EXPECT_EQ(std::count(labels_.begin(), labels_.end(), "commit"), 0);
  EXPECT_EQ(State(), before);
  EXPECT_EQ(Call({"n2", 2}).kind, AnswerKind::kDone) << "others are served";
}

// The row is another's by the time that it is read: the pardon must not hide that the failure had landed.
TEST_F(ActorServerTest, AFailureIsCountedOnceThoughItIsPardonedBeforeItsProcessKnows) {
  options_.crash_limit = 1;
  unanswered_ = "fail_invoke";
  const machines::ArrivalInput call{"n2/1", {.actor = "a1", .message = {"n2", 1}, .failures = 1}};
  Give(call);  // nobody has the actor: it is claimed
  Give(call);
  Wait(50);
  ASSERT_EQ(labels_.back(), "fail_invoke");
  ASSERT_EQ(Crashes(), 1U);
  machines::RegistryOptions others = options_;
  others.node = "n3";
  machines::ActorServer operators(others);
  Give(operators, machines::PardonInput{"a1"});
  ASSERT_EQ(labels_.back(), "pardon");
  ASSERT_EQ(Crashes(), 0U);
  Wait(options_.reply_timeout_ms + 4 * options_.retry_ms);
  EXPECT_EQ(std::count(labels_.begin(), labels_.end(), "fail_invoke"), 1);
  EXPECT_EQ(Crashes(), 0U);
  EXPECT_EQ(labels_.back(), "give_back") << "the process has found out, and goes on";
}

}  // namespace
}  // namespace kelpie::impl_test::actor_server_test
