// The sample actor types, and the rules that Execute enforces on any type.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "impl/actors/execute.h"
#include "impl/actors/registry.h"

namespace kelpie::actors_test::actors_test {
namespace {

using actors::Step;
using actors::ToolIntent;
using actors::ToolOutcome;
using testing::StartsWith;

class OneActor {
 public:
  explicit OneActor(const std::string& name) : type_(*actors::SampleTypes().TypeOf(name)) {}

  std::string Call(const std::string& message) {
    step_ = actors::Execute(type_, step_.state, message);
    return step_.reply;
  }
  void Resume(ToolOutcome outcome) { step_ = actors::Resume(type_, step_.state, {outcome, ""}); }
  [[nodiscard]] const Step& step() const { return step_; }

 private:
  const actors::ActorType& type_;
  Step step_;
};

TEST(ActorsTest, TheNameSelectsTheType) {
  const actors::Registry& types = actors::SampleTypes();
  EXPECT_EQ(types.TypeOf("a1"), types.TypeOf("counter:x"));
  EXPECT_NE(types.TypeOf("a1"), types.TypeOf("account:x"));
  EXPECT_EQ(types.TypeOf("acount:x"), nullptr);
  EXPECT_THAT(types.names(), testing::ElementsAre("account", "agent", "counter"));
}

TEST(ActorsTest, ACounterCounts) {
  OneActor counter("a1");
  EXPECT_EQ(counter.Call("get"), "0");
  EXPECT_EQ(counter.Call(""), "1");
  EXPECT_THAT(counter.Call("subtract"), StartsWith("error: a counter takes"));
  EXPECT_EQ(counter.Call("add"), "2");
}

TEST(ActorsTest, AnAccountIsNeverOverdrawn) {
  OneActor account("account:a");
  EXPECT_EQ(account.Call("deposit 10"), "ok entry=1 balance=10");
  EXPECT_EQ(account.Call("withdraw 11"), "declined entry=1 balance=10");
  EXPECT_EQ(account.Call("deposit 18446744073709551606"), "declined entry=1 balance=10");
  for (const char* bad : {"", "deposit", "deposit -1", "deposit 1x", "deposit 1 2", "deposit 18446744073709551616"}) {
    EXPECT_THAT(account.Call(bad), StartsWith("error: ")) << bad;
  }
  EXPECT_EQ(account.Call("withdraw 10"), "ok entry=2 balance=0");
  EXPECT_EQ(account.Call("balance"), "ok entry=2 balance=0");
}

TEST(ActorsTest, AnAgentStopsAtACallThatIsNotDone) {
  OneActor agent("agent:a");
  EXPECT_THAT(agent.Call("run search=x print=y"), StartsWith("error: the tools are"));
  EXPECT_EQ(agent.Call("run search=tea email=a=b order=tea"), "task=1");
  EXPECT_EQ(agent.step().intent, (ToolIntent{"search", "tea"}));
  agent.Resume(ToolOutcome::kDone);
  EXPECT_EQ(agent.step().intent, (ToolIntent{"email", "a=b"}));
  EXPECT_EQ(agent.Call("status"), "task=1 running search=done");
  agent.Resume(ToolOutcome::kUnknown);
  EXPECT_FALSE(agent.step().intent.has_value());
  EXPECT_EQ(agent.Call("status"), "task=1 idle search=done email=unknown");
  EXPECT_EQ(agent.Call("run order=tea"), "task=2");
}

class RuleBreaker : public actors::ActorType {
 public:
  [[nodiscard]] bool IsQuery(std::string_view message) const override { return message == "read"; }
  [[nodiscard]] Step Receive(std::string_view /*state*/, std::string_view message) const override {
    if (message == "throw") throw 1;
    if (message == "state") return {.state = std::string(actors::kStateBytesMax + 1, 'x')};
    if (message == "reply") return {.reply = std::string(actors::kMessageBytesMax + 1, 'x')};
    if (message == "tool") return {.intent = ToolIntent{"undeclared", ""}};
    return {.state = "changed"};
  }
};

TEST(ActorsTest, AStepThatBreaksARuleChangesNothing) {
  const RuleBreaker type;
  EXPECT_EQ(actors::Execute(type, "old", "write").state, "changed");
  EXPECT_TRUE(type.IsReadOnly("ping"));
  EXPECT_EQ(actors::Execute(type, "old", "ping"), (Step{"old", "pong"}));
  const std::string too_long(actors::kMessageBytesMax + 1, 'x');
  for (const char* message : {"read", "throw", "state", "reply", "tool", too_long.c_str()}) {
    const Step step = actors::Execute(type, "old", message);
    EXPECT_THAT(step.reply, StartsWith("error: "));
    EXPECT_EQ(step, (Step{"old", step.reply}));
  }
}

}  // namespace
}  // namespace kelpie::actors_test::actors_test
