// `check --checkpoint` and `--resume`: a check that was interrupted says what an uninterrupted one says.
#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"

#include <csignal>
#include <thread>

namespace kelpie::cli::checkpoint_test {
namespace {

using nlohmann::json;

// Accounts that are paid into and from; a fee is taken that nobody reports, and what an event does not say is searched
// for. So there are several candidates, hidden steps, and places with writers of their own.
constexpr const char* kBank = R"(---- MODULE Bank ----
EXTENDS Integers
CONSTANT Owners
VARIABLES balance, fees, last
Init == balance = [o \in Owners |-> 0] /\ fees = 0 /\ last = <<>>
PayIn(o, n) == balance' = [balance EXCEPT ![o] = @ + n] /\ last' = <<o, n>> /\ UNCHANGED fees
Draw(o, n) == n <= balance[o] /\ balance' = [balance EXCEPT ![o] = @ - n] /\ last' = <<o, -n>> /\ UNCHANGED fees
Fee == fees' = fees + 1 /\ UNCHANGED <<balance, last>>
Next == Fee \/ \E o \in Owners, n \in 1..3 : PayIn(o, n) \/ Draw(o, n)
Spec == Init /\ [][Next]_<<balance, fees, last>>
Solvent == fees > 1000 => \A o \in Owners : balance[o] >= 0
====
)";

class CheckpointTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Bank.tla", kBank);
    Write("Bank.cfg", "CONSTANT Owners = {ann, bob}\nSPECIFICATION Spec\nINVARIANT Solvent\nCHECK_DEADLOCK FALSE\n");
  }
  // Event i of a run that conforms: ann pays in and draws, bob pays in, and each fourth event looks at what nobody
  // said.
  static std::string Event(int i) {
    switch (i % 4) {
      case 0: return R"({"action":"PayIn","args":{"o":"ann","n":2}})";
      case 1: return R"({"action":"PayIn","args":{"o":"bob"}})";
      case 2: return R"({"action":"Draw","args":{"o":"ann","n":1}})";
      default: break;
    }
    const std::string turn = std::to_string(i / 4 + 1);
    return R"({"kind":"observe","updates":[{"path":["fees"],"value":)" + turn +
           R"(},{"path":["balance","bob"],"value":)" + std::to_string(2 * (i / 4 + 1)) + "}]}";
  }
  static std::string Events(int from, int to) {
    std::string text;
    for (int i = from; i < to; ++i) text += Event(i) + "\n";
    return text;
  }
  VerbRun Run(const std::vector<std::string>& more) {
    std::vector<std::string> args = {Path("run.jsonl"), "--spec", Path("Bank.tla"), "--hidden", "Fee"};
    args.insert(args.end(), more.begin(), more.end());
    return Check(args);
  }
  // What is to be the same, however it was come to.
  static json Report(const VerbRun& run) {
    json report = run.json();
    report.erase("seconds");
    for (json& check : report["checks"]) check.erase("seconds");
    return report;
  }
  // A checkpoint of the first events of the run.
  void CheckBeginning(int count) {
    Write("run.jsonl", Events(0, count));
    const VerbRun run = Run({"--checkpoint", Path("at"), "--checkpoint-every", "0"});
    ASSERT_EQ(run.exit, 0) << run.out << run.err;
    ASSERT_TRUE(std::filesystem::exists(Path("at")));
  }
};

TEST_F(CheckpointTest, GoingOnSaysWhatAnUninterruptedCheckSays) {
  const std::string refused = R"({"action":"Draw","args":{"o":"ann","n":3},"reads":{"fees":7}})"
                              "\n";
  for (const std::string& rest :
       {Events(40, 61), Events(40, 43) + refused + Events(43, 50), Events(40, 55) + refused}) {
    CheckBeginning(40);
    Write("run.jsonl", Events(0, 40) + rest);
    const VerbRun whole = Run({"--json"});
    const VerbRun resumed = Run({"--json", "--resume", Path("at")});
    EXPECT_EQ(whole.exit, rest == Events(40, 61) ? 0 : 1) << whole.out;
    EXPECT_EQ(Report(whole), Report(resumed));
    EXPECT_EQ(whole.exit, resumed.exit);
  }
}

TEST_F(CheckpointTest, AnErrorThatWasToldIsNotToldAgain) {
  const std::string spec = Write("Queue.tla", R"(---- MODULE Queue ----
EXTENDS Naturals, Sequences
VARIABLES n, queue
Init == n = 0 /\ queue = <<>>
Add == n' = n + 1 /\ (queue' = queue \/ (n % 20 = 3 /\ queue' = Head(queue)))
Next == Add
====
)");
  Write("Queue.cfg", "INIT Init\nNEXT Next\n");
  std::string events;
  for (int n = 1; n <= 30; ++n) {
    events += R"({"action":"Add","updates":{"n":)" + std::to_string(n) + "}}\n";
    if (n != 20) continue;
    const std::string half = Write("run.jsonl", events);
    ASSERT_EQ(Check({half, "--spec", spec, "--checkpoint", Path("at"), "--checkpoint-every", "0"}).exit, 0);
  }
  const std::string run = Write("run.jsonl", events);
  const VerbRun whole = Check({run, "--spec", spec, "--json"});
  EXPECT_EQ(whole.json()["diagnostics"].size(), 1U) << whole.out;
  EXPECT_EQ(Report(Check({run, "--spec", spec, "--json", "--resume", Path("at")})), Report(whole));
}

TEST_F(CheckpointTest, WhatWasCheckedIsNotCheckedAgain) {
  CheckBeginning(40);
  std::ifstream in(Path("at"));
  json file = json::parse(in);
  EXPECT_GE(file["events"], 20);
  file["specs"][0]["known"]["coverage"]["Draw"] = 1'000'000;
  for (json& counts : file["specs"][0]["known"]["coverage_by_candidate"]) counts["Draw"] = 1'000'000;
  Write("at", file.dump());
  EXPECT_GT(Run({"--json", "--resume", Path("at")}).json()["coverage"]["Draw"], 1'000'000);
}

TEST_F(CheckpointTest, AnInterruptedCheckCanBeGoneOnWith) {
  constexpr int kEvents = 20'000;  // a checkpoint every few events: long enough for any signal
  Write("run.jsonl", Events(0, kEvents));
  std::thread interrupter([&] {
    while (!std::filesystem::exists(Path("at"))) std::this_thread::yield();
    (void)std::raise(SIGINT);
  });
  const VerbRun run = Run({"--json", "--checkpoint", Path("at"), "--checkpoint-every", "0"});
  interrupter.join();
  EXPECT_EQ(run.exit, 2) << run.out;
  EXPECT_EQ(run.json()["limit"]["name"], "interrupted");
  EXPECT_EQ(run.json()["limit"]["option"], "--resume " + Path("at"));
  EXPECT_LT(run.json()["events"], kEvents);
  EXPECT_EQ(Report(Run({"--json", "--resume", Path("at")})), Report(Run({"--json"})));
}

TEST_F(CheckpointTest, ItIsOfOneTrace) {
  CheckBeginning(40);
  std::string changed = Events(0, 50);
  changed.replace(changed.find("\"n\":2"), 5, "\"n\":3");
  Write("run.jsonl", changed);
  const VerbRun other = Run({"--json", "--resume", Path("at")});
  EXPECT_EQ(other.exit, 3) << other.out;
  EXPECT_EQ(other.json()["diagnostics"][0]["code"], "checkpoint-differs");
  Write("run.jsonl", Events(0, 12));
  const VerbRun shorter = Run({"--resume", Path("at")});
  EXPECT_EQ(shorter.exit, 3) << shorter.out;
  EXPECT_THAT(shorter.out, Mentions("trace is shorter")) << shorter.out;
}

TEST_F(CheckpointTest, ItIsOfOneSpecificationModelAndSearch) {
  CheckBeginning(40);
  const auto refuses = [&](const std::string& what, const std::vector<std::string>& more = {}) {
    std::vector<std::string> args = {"--resume", Path("at")};
    args.insert(args.end(), more.begin(), more.end());
    const VerbRun run = Run(args);
    EXPECT_EQ(run.exit, 3) << what << run.out;
    EXPECT_NE(run.out.find(what), std::string::npos) << run.out;
  };
  refuses("options have changed", {"--hidden", "Draw"});
  Write("Bank.cfg", "CONSTANT Owners = {ann, bob}\nSPECIFICATION Spec\nCHECK_DEADLOCK FALSE\n");
  refuses("the model of Bank has changed");
  SetUp();
  CheckBeginning(40);
  Write("Bank.tla", std::string(kBank) + "\n");
  refuses("the text of Bank has changed");
}

TEST_F(CheckpointTest, WhatIsNoCheckpointIsRefused) {
  CheckBeginning(40);
  std::ifstream in(Path("at"));
  const std::string text{std::istreambuf_iterator<char>(in), {}};
  for (const std::string& bad : {std::string(), std::string("[]"), text.substr(0, text.size() / 2),
                                 std::string(R"({"format":"kelpie.checkpoint/1"})")}) {
    Write("bad", bad);
    const VerbRun run = Run({"--json", "--resume", Path("bad")});
    EXPECT_EQ(run.exit, 3) << bad;
    EXPECT_EQ(run.json()["diagnostics"][0]["code"], "checkpoint-unreadable");
  }
  json file = json::parse(text);
  file["specs"][0]["known"]["frontier"][0][1] = 1'000'000;  // a hidden step that is not there
  Write("bad", file.dump());
  EXPECT_EQ(Run({"--resume", Path("bad")}).exit, 3);
  EXPECT_EQ(Run({"--resume", Path("nowhere")}).exit, 3);
}

TEST_F(CheckpointTest, WhatItDoesNotHoldIsSaidAtOnce) {
  Write("run.jsonl", Events(0, 40));
  for (const char* option : {"--coverage", "--sensitivity", "--depth-first"}) {
    const VerbRun run = Run({"--json", "--checkpoint", Path("at"), option});
    EXPECT_EQ(run.exit, 3) << option;
    EXPECT_EQ(run.json()["diagnostics"][0]["found"], option);
  }
  EXPECT_EQ(Run({"--checkpoint", Path("no/folder/at")}).exit, 3);
  EXPECT_EQ(Run({Path("run.jsonl"), "--checkpoint", Path("at")}).exit, 3);  // two traces
  EXPECT_FALSE(std::filesystem::exists(Path("at")));
}

}  // namespace
}  // namespace kelpie::cli::checkpoint_test
