// KelpieClients on written histories: each promise has one that keeps it, and one that breaks it at the named conjunct.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <string>

#include "impl/main/run_directory.h"
#include "impl/node/projector.h"
#include "impl/service/client_recorder.h"
#include "tests/support/places.h"
#include "tests/support/temp_dir.h"

namespace kelpie::clients_spec_test {
namespace {

using machines::ClientCall;
using service::Outcome;
using testing::HasSubstr;

ClientCall Add(const std::string& client, std::uint64_t sequence = 1) { return {"a1", client, sequence, "add", true}; }
ClientCall Get() { return {"a1", "reader", 0, "get"}; }
ClientCall Account(const std::string& client, const std::string& message) {
  return {"account:x", client, 1, message, true};
}

class ClientsSpecTest : public testing::Test {
 protected:
  void Call(const ClientCall& call, Outcome outcome, const std::string& text = "") {
    recorder_.Return(recorder_.Send(call), {outcome, text});
  }
  void Commit(const ClientCall& call, const std::string& reply) { Call(call, Outcome::kCommitted, reply); }
  void Settle(const std::string& actor = "a1") { recorder_.Settle(actor, {}, Outcome::kCommitted); }

  // Checks the history so far, and returns the report.
  std::string Check(int expected_exit) {
    const test::TempDir folder;
    const auto projector = node::Projector::Open({{"clients", bytes_}});
    cluster::RunDirectory directory({.path = folder.File("run")}, projector.value().header());
    EXPECT_EQ(directory.Open(), "");
    EXPECT_TRUE(projector->Project(directory).has_value());
    EXPECT_EQ(directory.Publish(R"({"format":"kelpie.project/1"})"), "");
    const std::string command =
        "cd '" + folder.path() + "' && '" + kBinaryDir + "/bin/kelpie-checker' check run --repairs 0 >output 2>&1";
    const int status = std::system(command.c_str());
    std::ifstream file(folder.File("output"));
    std::string output(std::istreambuf_iterator<char>(file), {});
    EXPECT_EQ(WEXITSTATUS(status), expected_exit) << output;
    return output;
  }
  void ExpectConforms() { EXPECT_THAT(Check(0), testing::Not(HasSubstr("warning"))); }
  std::string ExpectViolates(const std::string& conjunct) {
    std::string output = Check(1);
    EXPECT_THAT(output, HasSubstr(conjunct));
    return output;
  }

  std::string bytes_;
  service::ClientRecorder recorder_{{"test", 2}, [this](const wire::RecordBody& body) {
                                      wire::AppendRecord({static_cast<std::int64_t>(bytes_.size()), body}, bytes_);
                                    }};
};

TEST_F(ClientsSpecTest, ALostUpdateNamesBothCalls) {
  const std::uint64_t ann = recorder_.Send(Add("ann"));
  const std::uint64_t bob = recorder_.Send(Add("bob"));
  recorder_.Return(ann, {Outcome::kCommitted, "1"});
  recorder_.Return(bob, {Outcome::kCommitted, "1"});
  const std::string report = ExpectViolates("IsOnlyCause(call, effect)");
  EXPECT_THAT(report, HasSubstr(R"(Commit(a = "a1", c = "bob", key = 1)"));
  EXPECT_THAT(report, HasSubstr(R"(<<"a1", "ann", 1>>)"));
}

TEST_F(ClientsSpecTest, OverlappingCallsMayReturnInAnyOrder) {
  const std::uint64_t ann = recorder_.Send(Add("ann"));
  const std::uint64_t read = recorder_.Send(Get());
  Commit(Add("bob"), "2");
  recorder_.Return(read, {Outcome::kCommitted, "0"});
  recorder_.Return(ann, {Outcome::kCommitted, "1"});
  ExpectConforms();
}

TEST_F(ClientsSpecTest, AStaleReadNamesTheEarlierCall) {
  Commit(Add("ann"), "1");
  Commit(Get(), "0");
  EXPECT_THAT(ExpectViolates("> IsNotStale"), testing::ContainsRegex(R"(shown\[.*"ann", 1>>.* set by event 2 )"));
}

TEST_F(ClientsSpecTest, AReadCannotShowALaterCall) {
  Commit(Get(), "1");
  Commit(Add("ann"), "1");
  EXPECT_THAT(ExpectViolates("Follows("), HasSubstr(R"(<<"a1", "reader", 0>>)"));
}

TEST_F(ClientsSpecTest, ARepeatGetsTheFirstReply) {
  Commit(Add("ann"), "1");
  Commit(Add("ann"), "1");
  ExpectConforms();
  Commit(Add("ann"), "2");
  ExpectViolates("> reply = results[");
}

TEST_F(ClientsSpecTest, AnUnknownCallHasAtMostOneEffect) {
  Call(Add("ann"), Outcome::kUnknown);
  Commit(Get(), "0");
  Commit(Get(), "1");
  ExpectConforms();
  Commit(Get(), "2");
  ExpectViolates("EachEffectHasACall");
}

TEST_F(ClientsSpecTest, AnUnknownCallExplainsNoEarlierEffect) {
  Commit(Get(), "1");
  Call(Add("ann"), Outcome::kUnknown);
  ExpectViolates("EachEffectHasACall");
}

TEST_F(ClientsSpecTest, ARefusedCallHasNoEffect) {
  Call(Add("ann"), Outcome::kRefused);
  Commit(Get(), "1");
  EXPECT_THAT(ExpectViolates("refusedCalls = {}"), HasSubstr(R"({<<"a1", "ann", 1>>})"));
}

TEST_F(ClientsSpecTest, ARepeatRevealsTheEffectOfARefusedCall) {
  Call(Add("ann"), Outcome::kRefused);
  Call(Add("bob"), Outcome::kUnknown);
  Commit(Get(), "1");
  ExpectConforms();
  Commit(Add("ann"), "1");
  EXPECT_THAT(ExpectViolates("> IsNoEffectOfRefusal"), HasSubstr(R"(Refuse(a = "a1", c = "ann", key = 1)"));
}

TEST_F(ClientsSpecTest, ARequestThatCausedTheEffectIsNotRefusedLater) {
  const std::uint64_t first = recorder_.Send(Add("ann"));
  Commit(Get(), "1");
  Commit(Add("ann"), "1");
  ExpectConforms();
  recorder_.Return(first, {Outcome::kRefused});
  ExpectViolates("Follows(");
}

TEST_F(ClientsSpecTest, AnAcceptedCallIsExecutedBeforeTheRunHasSettled) {
  Call(Add("ann"), Outcome::kAccepted);
  Commit(Get(), "0");
  ExpectConforms();
  Settle();
  EXPECT_THAT(ExpectViolates("EachAcceptedCallHasAnEffect"), HasSubstr(R"({<<"a1", "ann", 1>>})"));
  Commit(Add("ann"), "1");
  ExpectViolates("> IsInTime");
}

TEST_F(ClientsSpecTest, OnlyACallThatMayBeForgottenExpiresOrIsDropped) {
  Call(Add("ann@5"), Outcome::kAccepted);
  recorder_.Drop(Add("ann@5"));
  Commit(Add("bob", 3), "1");
  Call(Add("bob", 1), Outcome::kExpired);
  Settle();
  ExpectConforms();
  Call(Add("bob", 2), Outcome::kExpired);
  ExpectViolates("> MayBeForgotten");
}

TEST_F(ClientsSpecTest, AMismatchNeedsAnotherMessageAndIsFinal) {
  Call(Account("ann", "deposit 1"), Outcome::kUnknown);
  Call(Account("ann", "deposit 2"), Outcome::kMismatch);
  ExpectConforms();
  Commit(Account("ann", "deposit 2"), "ok entry=1 balance=2");
  ExpectViolates("\\notin excluded");
}

TEST_F(ClientsSpecTest, AnOnlyMessageIsNoMismatch) {
  Call(Add("ann"), Outcome::kMismatch);
  ExpectViolates("# same");
}

TEST_F(ClientsSpecTest, AnAccountAddsUp) {
  Commit(Account("ann", "deposit 5"), "ok entry=1 balance=5");
  Commit(Account("bob", "withdraw 6"), "declined entry=1 balance=5");
  Call(Account("cy", std::string("\0\xff", 2)), Outcome::kRejected);
  ExpectConforms();
  Commit(Account("dan", "withdraw 2"), "ok entry=2 balance=4");
  ExpectViolates("AgreesOnBalance");
}

TEST_F(ClientsSpecTest, ACallWithoutAReplyAddsUpToo) {
  Call(Account("ann", "deposit 5"), Outcome::kAccepted);
  Commit({"account:x", "", 0, "balance"}, "ok entry=1 balance=4");
  Settle("account:x");
  ExpectViolates("> unclaimedMoney >=");
}

TEST_F(ClientsSpecTest, AReplyOfAnotherFormIsAViolation) {
  Commit(Add("ann"), "1 ");
  ExpectViolates("> IsRightReply");
}

TEST_F(ClientsSpecTest, NoWorkIsLeftAtTheEnd) {
  recorder_.Settle("a1", {.is_moving = true}, Outcome::kCommitted);
  ExpectViolates("> ~isMoving");
}

class AgentSpecTest : public ClientsSpecTest {
 protected:
  AgentSpecTest() { Commit({kAgent, "ann", 1, "run search=s order=o email=e"}, "task=1"); }

  void Status(const std::string& reply) { Commit(service::ReadOf(kAgent), reply); }
  void Ran(std::uint64_t tool_call, const std::string& step, std::uint64_t runs = 1, std::uint64_t absences = 0) {
    recorder_.CountToolRuns(kAgent, tool_call, step, runs, absences);
  }

  static constexpr const char* kAgent = "agent:a";
};

TEST_F(AgentSpecTest, ATaskGoesThroughItsPlan) {
  Status("task=1 running");
  Status("task=1 running search=done");
  Status("task=1 idle search=done order=done email=unknown");
  Call({kAgent, "bob", 1, "run email=e"}, Outcome::kUnknown);
  Status("task=2 idle email=done");
  Ran(1, "search=s", 5);
  Ran(2, "order=o", 2, 1);
  Ran(3, "email=e");
  Ran(4, "email=e");
  ExpectConforms();
  Ran(5, "email=e");
  ExpectViolates("> Cardinality(numbers) <=");
}

TEST_F(AgentSpecTest, AToolRunsAsOftenAsItsClassAllows) {
  Ran(1, "search=s");
  Ran(2, "order=o");
  Ran(3, "email=e", 2, 1);
  ExpectViolates("runs <= 1");
}

TEST_F(AgentSpecTest, AnAgentStopsAfterAnUnknownStep) {
  Status("task=1 idle search=unknown order=unknown");
  ExpectViolates("> StopsAtFirstFailure");
}

TEST_F(AgentSpecTest, AnAgentDoesNotRunOnAfterAFailedStep) {
  Status("task=1 running search=failed");
  ExpectViolates("> StopsAtFirstFailure");
}

TEST_F(AgentSpecTest, NoToolRunsAfterTheTaskHasStopped) {
  Status("task=1 idle search=unknown");
  Ran(1, "search=s");
  ExpectConforms();
  Ran(2, "order=o");
  ExpectViolates("> Cardinality(numbers) <=");
}

TEST_F(AgentSpecTest, NoToolRunsBeforeTheOneOfTheStepBefore) {
  Ran(2, "order=o");
  ExpectViolates("> Cardinality(numbers) <=");
}

TEST_F(AgentSpecTest, AToolGetsTheArgumentOfThePlan) {
  Ran(1, "search=o");
  ExpectViolates("\\in DOMAIN planned");
}

TEST_F(AgentSpecTest, EachStepHasItsOwnCallNumber) {
  Ran(1, "search=s");
  Ran(1, "order=o");
  ExpectViolates("> toolCall >");
}

TEST_F(AgentSpecTest, AStatusNeverGoesBack) {
  const std::uint64_t early = recorder_.Send(service::ReadOf(kAgent));
  Status("task=1 running search=done");
  recorder_.Return(early, {Outcome::kCommitted, "task=1 running"});
  Ran(1, "search=s");
  ExpectConforms();
  Status("task=1 running");
  ExpectViolates("stepsSeen");
}

TEST_F(AgentSpecTest, AnOutcomeIsFinal) {
  Status("task=1 idle search=unknown");
  Status("task=1 running search=done");
  ExpectViolates("> MayPrecede");
}

TEST_F(AgentSpecTest, ATaskDoesNotEndBeforeItsPlan) {
  Status("task=1 idle search=done");
  Ran(1, "search=s");
  ExpectViolates("because FollowsPlan");
}

TEST_F(AgentSpecTest, ADoneStepHasRun) {
  Status("task=1 running search=done");
  ExpectViolates("HasRun(a, plan[i])");
}

TEST_F(AgentSpecTest, AFailedStepHasNotRun) {
  Status("task=1 idle search=failed");
  ExpectConforms();
  Ran(1, "search=s");
  ExpectViolates("AgreesWithTools");
}

TEST_F(AgentSpecTest, AStatusOfAnotherFormIsAViolation) {
  Status("task=1 running search=later");
  ExpectViolates(R"(reply.kind = "ok")");
}

TEST(CallRetriesTest, AnAttemptThatMayHaveAnEffectMakesLaterRefusalsUnknown) {
  for (const Outcome outcome : {Outcome::kRefused, Outcome::kConflict, Outcome::kInvalid}) {
    service::CallRetries retries;
    (void)retries.ShouldRepeat({outcome});
    EXPECT_EQ(retries.reply().outcome, outcome);
    EXPECT_TRUE(retries.ShouldRepeat({Outcome::kUnknown}));
    EXPECT_EQ(retries.ShouldRepeat({outcome}), outcome == Outcome::kRefused);
    EXPECT_EQ(retries.reply().outcome, Outcome::kUnknown);
  }
}

}  // namespace
}  // namespace kelpie::clients_spec_test
