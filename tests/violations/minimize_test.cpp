// --minimize of check: a small trace that is refused for the reason of the large one.
#include "tests/support/stock_fixture.h"

namespace kelpie::cli::minimize_test {
namespace {

using nlohmann::json;

class Minimize : public StockTest {};

TEST_F(Minimize, LeavesWhatTheReasonNeeds) {
  std::string lines = R"({"action":"Sell","args":{"i":"apple","q":2},"updates":{"sold":{"#set":["apple"]}}})"
                      "\n";
  for (int i = 0; i < 20; ++i) {
    lines += R"({"action":"Sell","args":{"i":"pear","q":1}})"
             "\n"
             R"({"action":"Return","args":{"i":"pear"}})"
             "\n";
  }
  const std::string trace = Trace("long.jsonl", lines + sell_);
  const VerbRun run = Check({trace, "--minimize", Path("small")});
  EXPECT_EQ(run.exit, 1);
  EXPECT_NE(run.err.find("minimized: 2 of 42 events, 1 observed places and 0 arguments left out"), std::string::npos)
      << run.err;
  const json whole = Check({trace, "--json"}).json();
  const json small = Check({Path("small"), "--spec", Path("Stock.tla"), "--json"}).json();
  EXPECT_EQ(small["failed_at"], 2);
  EXPECT_EQ(small["check"], whole["check"]);
  EXPECT_EQ(small["explanations"][0]["action"], whole["explanations"][0]["action"]);
}

TEST_F(Minimize, KeepsCausesThroughEventsThatAreGone) {
  const auto event = [](const std::string& node, int seq, const std::string& item, const std::string& cause) {
    return R"({"node":")" + node + R"(","incarnation":1,"seq":)" + std::to_string(seq) +
           R"(,"action":"Sell","args":{"i":")" + item + R"(","q":2})" +
           (cause.empty() ? "" : R"(,"causes":[[")" + cause + R"(",1,1]])") + "}\n";
  };
  const std::string trace =
      Trace("nodes.jsonl",
            event("a", 1, "apple", "") + event("b", 1, "pear", "a") +
                R"({"node":"c","incarnation":1,"seq":1,"action":"Return","args":{"i":"pear"},"causes":[["b",1,1]]})"
                "\n" +
                event("c", 2, "apple", ""));
  const VerbRun run = Check({trace, "--minimize", Path("small")});
  EXPECT_EQ(run.exit, 1);
  EXPECT_NE(run.err.find("minimized: 2 of 4 events"), std::string::npos) << run.err;
  const std::vector<std::string> lines = Lines("small/c.1.jsonl");
  ASSERT_EQ(lines.size(), 2U);
  EXPECT_EQ(json::parse(lines[1])["causes"], json::parse(R"([["a",1,1]])"));
}

// Each ticket has the next number: as long as bob's is said, all that were drawn before it are needed.
TEST_F(Minimize, LeavesOutWhatOnlyNumbersNeed) {
  Write("Tickets.cfg", "INIT Init\nNEXT Next\n");
  const std::string spec = Write("Tickets.tla", R"(---- MODULE Tickets ----
EXTENDS Naturals
VARIABLES next, has, came
vars == <<next, has, came>>
People == {"ann", "bob"}
Init == next = 1 /\ has = [o \in People |-> 0] /\ came = {}
Draw(o, n) == n = next /\ next' = n + 1 /\ has' = [has EXCEPT ![o] = n] /\ came' = came \cup {o}
Give(o) == has[o] # 0 /\ has' = [has EXCEPT ![o] = 0] /\ UNCHANGED <<next, came>>
Next == \E o \in People : Give(o) \/ \E n \in 1..100 : Draw(o, n)
====
)");
  const auto event = [](const std::string& action, const std::string& args) {
    return R"({"action":")" + action + R"(","args":{)" + args + "}}\n";
  };
  std::string lines;
  for (int n = 1; n < 20; ++n) lines += event("Draw", R"("o":"ann","n":)" + std::to_string(n));
  lines += event("Draw", R"("o":"bob","n":20)") + event("Give", R"("o":"bob")");
  const std::string refused = R"({"action":"Give","args":{"o":"bob"},"reads":[{"path":["came"],"value":{"#set":[)";
  const std::string trace = Write("tickets.jsonl", lines + refused + R"("ann","bob"]}}]})" + "\n");
  const VerbRun run = Check({trace, "--spec", spec, "--minimize", Path("small")});
  EXPECT_EQ(run.exit, 1) << run.out;
  EXPECT_NE(run.err.find("minimized: "), std::string::npos) << run.err;
  const json small = Check({Path("small"), "--spec", spec, "--json"}).json();
  EXPECT_EQ(small["verdict"], "violates");
  EXPECT_LE(small["events"], 4) << run.err;
  EXPECT_EQ(small["explanations"][0]["action"], "Give");
}

// Only what it wrote itself may be written over.
TEST_F(Minimize, LeavesWhatIsNotItsOwn) {
  const std::string trace = Trace("run/n1.jsonl", sell_ + sell_);
  Write("run/notes.txt", "by hand");
  const std::vector<std::string> before = Lines("run/n1.jsonl");
  for (const std::string& folder : {Path("run"), Path("run/"), Path("."), Path("run/../run")}) {
    for (const std::string& read : {trace, Path("run")}) {
      const VerbRun run = Check({read, "--minimize", folder});
      EXPECT_EQ(run.exit, 3) << folder;
      EXPECT_NE(run.err.find("--minimize"), std::string::npos) << run.err;
      EXPECT_EQ(run.out, "") << "said before the work";
    }
  }
  EXPECT_EQ(Check({trace, "--minimize", Path("Stock.tla")}).exit, 3);
  EXPECT_EQ(Lines("run/n1.jsonl"), before);
  EXPECT_EQ(Lines("run/notes.txt").size(), 1U);
  // A result is replaced by the next one, unless that is made of it, or somebody put something there.
  EXPECT_EQ(Check({trace, "--spec", Path("Stock.tla"), "--minimize", Path("small")}).exit, 1);
  EXPECT_EQ(Check({trace, "--spec", Path("Stock.tla"), "--minimize", Path("small")}).exit, 1);
  EXPECT_EQ(Check({Path("small"), "--spec", Path("Stock.tla"), "--minimize", Path("small")}).exit, 3);
  Write("small/other.jsonl", "{}\n");
  EXPECT_EQ(Check({trace, "--spec", Path("Stock.tla"), "--minimize", Path("small")}).exit, 3);
  EXPECT_EQ(Lines("small/other.jsonl").size(), 1U);
  std::size_t entries = 0;
  for (const auto& entry : std::filesystem::directory_iterator(folder_)) entries += entry.exists() ? 1 : 0;
  EXPECT_EQ(entries, 4U) << "nothing is left beside: the specification, its model, run and small";
}

// Of three tills one is wrong. The smaller trace must not be refused for the others.
TEST_F(Minimize, KeepsThePlaceThatIsWrong) {
  Write("Tills.cfg", "INIT Init\nNEXT Next\n");
  const std::string spec = Write("Tills.tla", R"(---- MODULE Tills ----
EXTENDS Naturals
VARIABLE till
Who == {"ann", "bob", "cy"}
Init == till = [w \in Who |-> 0]
Add(w, n) == till' = [till EXCEPT ![w] = @ + n]
Next == \E w \in Who, n \in 1..5 : Add(w, n)
====
)");
  const std::string trace = Write("tills.jsonl", R"({"action":"Add","args":{"w":"ann","n":5}}
{"action":"Add","args":{"w":"bob","n":5}}
{"kind":"observe","updates":{"till":{"ann":5,"bob":5,"cy":1}}}
)");
  const VerbRun run = Check({trace, "--spec", spec, "--minimize", Path("small")});
  EXPECT_NE(run.err.find("minimized: 3 of 3 events"), std::string::npos) << run.err;
  const json small = Check({Path("small"), "--spec", spec, "--json"}).json();
  EXPECT_EQ(small["explanations"][0]["found"], json::parse(R"({"till.cy":1})"));
}

// A chain of hand-overs among many others: what is needed is found from the end, and doing it again finds no less.
TEST_F(Minimize, ASecondTimeFindsNothingMore) {
  Write("Relay.cfg", "INIT Init\nNEXT Next\n");
  const std::string spec = Write("Relay.tla", R"(---- MODULE Relay ----
EXTENDS Naturals
VARIABLES at, clock
Init == at = [t \in 1..4 |-> 0] /\ clock = 0
Tick(n) == clock' = clock + n /\ UNCHANGED at
Pass(t, from, to) == at[t] = from /\ at' = [at EXCEPT ![t] = to] /\ UNCHANGED clock
Next == (\E t \in 1..4, from, to \in 0..50 : Pass(t, from, to)) \/ \E n \in 1..3 : Tick(n)
====
)");
  std::string lines;
  for (int i = 0; i < 50; ++i) {
    for (int t = 1; t <= 4; ++t) {
      lines += R"({"action":"Pass","args":{"t":)" + std::to_string(t) + R"(,"from":)" + std::to_string(i) +
               R"(,"to":)" + std::to_string(i + 1) + "}}\n" + R"({"action":"Tick","args":{"n":1}})" + "\n";
    }
  }
  const std::string trace = Write("relay.jsonl", lines + R"({"action":"Pass","args":{"t":2,"from":49,"to":3}})" + "\n");
  const VerbRun once = Check({trace, "--spec", spec, "--minimize", Path("small"), "--minimize-tries", "400"});
  const json small = Check({Path("small"), "--spec", spec, "--json"}).json();
  EXPECT_EQ(small["explanations"][0]["action"], "Pass");
  EXPECT_LE(small["events"], 2) << once.err;
  const VerbRun again = Check({Path("small"), "--spec", spec, "--minimize", Path("smaller")});
  EXPECT_EQ(Check({Path("smaller"), "--spec", spec, "--json"}).json()["events"], small["events"]) << again.err;
}

// Operations that take time: no one order says that they are wrong.
TEST_F(Minimize, HistoriesGetSmallerToo) {
  const std::string folder = std::string(kSourceDir) + "/docs/histories/";
  std::string lines;
  for (const char* who : {"cy", "dan"}) {
    const std::string call =
        R"({"kind":"call","operation":")" + std::string(who) + R"(","claims":[{"action":"Read","args":{"k":"x"}}]})";
    lines += call + "\n" + R"({"kind":"return","operation":")" + who +
             R"(","claims":[{"reads":[{"path":["value","x"],"value":0}]}]})" + "\n";
  }
  std::ifstream in(folder + "stale.jsonl");
  for (std::string line; std::getline(in, line);) {
    json event = json::parse(line);
    if (event.contains("header")) continue;
    event.erase("seq");
    lines += event.dump() + "\n";
  }
  const std::string trace = Write("history.jsonl", lines);
  const VerbRun run = Check({trace, "--spec", folder + "Register.tla", "--minimize", Path("small")});
  EXPECT_EQ(run.exit, 1) << run.out << run.err;
  EXPECT_NE(run.err.find("minimized: 2 of 10 events"), std::string::npos) << run.err;
  EXPECT_EQ(Check({Path("small"), "--spec", folder + "Register.tla"}).exit, 1);
}

TEST_F(Minimize, ReachesItsLimitsByName) {
  const std::string trace = Trace("bad.jsonl", sell_ + sell_);
  const VerbRun run = Check({trace, "--minimize", Path("small"), "--minimize-events", "1"});
  EXPECT_EQ(run.exit, 1) << "the verdict stands";
  EXPECT_NE(run.err.find("--minimize-events"), std::string::npos) << run.err;
}

}  // namespace
}  // namespace kelpie::cli::minimize_test
