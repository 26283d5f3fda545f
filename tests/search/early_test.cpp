// `check` where more than one order of events was possible: what is told before the end, steps of several nodes, one
// way after another.
#include <poll.h>
#include <sys/inotify.h>

#include <functional>
#include <thread>

#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::early_test {
namespace {

using nlohmann::json;

// Sees a file being opened, from the construction on.
class OpenWatch {
 public:
  explicit OpenWatch(const std::string& path) : fd_(inotify_init1(IN_CLOEXEC)) {
    // The closings keep the kernel from merging consecutive openings.
    EXPECT_GE(inotify_add_watch(fd_, path.c_str(), IN_OPEN | IN_CLOSE_NOWRITE), 0);
  }
  OpenWatch(const OpenWatch&) = delete;
  OpenWatch& operator=(const OpenWatch&) = delete;
  ~OpenWatch() { close(fd_); }

  // False: the file was not touched for a minute.
  [[nodiscard]] bool WaitForOpenings(int count) const {
    pollfd readable{.fd = fd_, .events = POLLIN};
    while (count > 0) {
      inotify_event event{};
      if (poll(&readable, 1, 60'000) != 1 || read(fd_, &event, sizeof event) != sizeof event) return false;
      if ((event.mask & IN_OPEN) != 0) --count;
    }
    return true;
  }

 private:
  int fd_;
};

class EarlyTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Two.tla",
          "---- MODULE Two ----\nEXTENDS Naturals\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\n"
          "Up == x' = x + 1 /\\ UNCHANGED y\nOther == y' = y + 1 /\\ UNCHANGED x\n"
          "Set(v) == x' = v /\\ UNCHANGED y\nSeen == x = 1 /\\ y' = 9 /\\ UNCHANGED x\n"
          "Tick == y' = y + 1 /\\ UNCHANGED x\nNext == Up \\/ Other \\/ Seen \\/ Tick \\/ \\E v \\in 0..3 : Set(v)\n"
          "Spec == Init /\\ [][Next]_<<x, y>>\n====\n");
    Write("Two.cfg", "SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\n");
  }
  static std::string Header(const std::string& node, const std::string& more = "") {
    return R"({"header":{"node":")" + node + R"(","incarnation":1)" + more + "}}\n";
  }
  static std::string Of(const std::string& node, int seq, const std::string& fields) {
    return R"({"node":")" + node + R"(","incarnation":1,"seq":)" + std::to_string(seq) + "," + fields + "}\n";
  }
  static std::string Shows(const std::string& action, const std::string& variable, int value) {
    return R"("action":")" + action + R"(","updates":{")" + variable + "\":" + std::to_string(value) + "}";
  }
  void Append(const std::string& name, const std::string& text) const {
    std::ofstream(folder_ / name, std::ios::binary | std::ios::app) << text;
  }
  VerbRun Run(const std::string& trace, std::vector<std::string> options = {}) {
    options.insert(options.begin(), {Path(trace), "--spec", Path("Two.tla"), "--json"});
    return Check(options);
  }
  VerbRun Follow(const std::string& trace, const std::function<void()>& write, std::vector<std::string> options = {}) {
    std::thread writer(write);
    options.emplace_back("--follow");
    VerbRun run = Run(trace, options);
    writer.join();
    return run;
  }
};

// --- a trace that is still written

// n2 is listed, and its file comes when n1 has gone on: its event stands between those of n1.
TEST_F(EarlyTest, AListedNodeIsWaitedFor) {
  const std::string nodes = R"(,"nodes":["n1","n2"])";
  Write("run/n1.1.jsonl", Header("n1", nodes) + Of("n1", 1, Shows("Up", "x", 1) + R"(,"versions":{"w":1})") +
                              Of("n1", 2, Shows("Up", "x", 3) + R"(,"versions":{"w":3})") +
                              Of("n1", 3, R"("kind":"end")"));
  const OpenWatch watch(Path("run/n1.1.jsonl"));
  const VerbRun run = Follow("run", [&] {
    // A waiting checker reads the header again and again. One that does not wait has listed the folder by then.
    EXPECT_TRUE(watch.WaitForOpenings(20));
    Append("run/n2.1.jsonl", Header("n2", nodes) + Of("n2", 1, Shows("Up", "x", 2) + R"(,"versions":{"w":2})") +
                                 Of("n2", 2, R"("kind":"end")"));
  });
  EXPECT_EQ(run.exit, 0) << run.out << run.err;
  EXPECT_EQ(run.json()["events"], 3);
}

// Nothing that n2 may still say comes before what it has heard of.
TEST_F(EarlyTest, AViolationAmongOpenOrdersIsToldAsSoonAsItIsOne) {
  Write("run/n1.1.jsonl", Header("n1") + Of("n1", 1, Shows("Up", "x", 1)) + Of("n1", 2, Shows("Up", "x", 7)));
  Write("run/n2.1.jsonl", Header("n2") + Of("n2", 1, Shows("Other", "y", 1)));
  const VerbRun run = Follow("run", [&] {
    Append("run/n2.1.jsonl", Of("n2", 2, Shows("Other", "y", 2) + R"(,"causes":[["n1",1,2]])"));
    Append("run/n1.1.jsonl", Of("n1", 3, Shows("Other", "y", 3) + R"(,"causes":[["n2",1,2]])"));
  });  // neither file has an end
  EXPECT_EQ(run.exit, 1) << run.out << run.err;
  EXPECT_EQ(run.json()["event"]["node"], "n1");
  EXPECT_EQ(run.json()["event"]["seq"], 2);
}

// n2 was first, which an assumed order does not look for.
TEST_F(EarlyTest, AnAssumedOrderIsFollowedToo) {
  for (const bool is_assumed : {false, true}) {
    Write("run/n1.1.jsonl", Header("n1") + Of("n1", 1, Shows("Up", "x", 2)));
    Write("run/n2.1.jsonl", Header("n2") + Of("n2", 1, Shows("Up", "x", 1)));
    const auto write = [&] {
      Append("run/n1.1.jsonl", Of("n1", 2, R"("kind":"end")"));
      Append("run/n2.1.jsonl", Of("n2", 2, R"("kind":"end")"));
    };
    std::vector<std::string> options = {"--accept-doubt", "unknown-end"};  // no header lists the nodes
    if (is_assumed) options.emplace_back("--assume-order");
    const VerbRun run = Follow("run", write, options);
    EXPECT_EQ(run.exit, is_assumed ? 1 : 0) << run.out << run.err;
  }
}

// --- a trace that is longer than what is held

TEST_F(EarlyTest, WhatLaterEventsCannotTouchIsDecidedWithoutRoomForThem) {
  std::string a;
  std::string b;
  for (int i = 1; i <= 300; ++i) {
    a += Of("a", i, Shows("Up", "x", i == 10 ? 77 : i));
    b += Of("b", i, Shows("Other", "y", i));
  }
  Write("run/a.jsonl", a);
  Write("run/b.jsonl", b);
  const VerbRun run = Run("run", {"--max-open", "400"});
  EXPECT_EQ(run.exit, 1) << run.out;
  EXPECT_EQ(run.json()["event"]["seq"], 10);
  EXPECT_GT(run.json()["cuts"], 0);
  // b sets x behind all that there is room for: it may have come first.
  Write("run/b.jsonl", b + Of("b", 301, Shows("Set", "x", 2)));
  EXPECT_EQ(Run("run", {"--max-open", "400"}).exit, 2);
  // A step of both nodes, of which both events are here.
  const std::string group = R"(,"group":"g")";
  b = Of("b", 1, R"("action":"Up")" + group);
  for (int i = 2; i <= 300; ++i) b += Of("b", i, Shows("Other", "y", i - 1));
  Write("run/a.jsonl", Of("a", 1, Shows("Up", "x", 1) + group) + a.substr(a.find('\n') + 1));
  Write("run/b.jsonl", b);
  const VerbRun joined = Run("run", {"--max-open", "400"});
  EXPECT_EQ(joined.exit, 1) << joined.out;
  EXPECT_EQ(joined.json()["event"]["seq"], 10);
}

// The step between a silent call and its return may come behind what the return says.
TEST_F(EarlyTest, WhatOnlyTheReturnSaysMayHaveHappenedBefore) {
  Write("late.jsonl", Of("a", 1, R"("kind":"call","operation":"o")") + Of("a", 2, Shows("Seen", "y", 9)) +
                          Of("a", 3, R"("kind":"return","operation":"o","action":"Set","args":{"v":1})"));
  const VerbRun run = Run("late.jsonl");
  EXPECT_EQ(run.exit, 0) << run.out << run.err;
}

// Nobody knows what comes before an event whose cause is nowhere: what stands before it may be refused wrongly.
TEST_F(EarlyTest, AMissingCauseBehindAViolationIsTold) {
  Write("cause.jsonl", Of("a", 1, Shows("Up", "x", 7)) + Of("a", 2, R"("action":"Other","causes":[["b",1,1]])"));
  const VerbRun run = Run("cause.jsonl");
  EXPECT_EQ(run.exit, 3) << run.out << run.err;
  EXPECT_EQ(run.json()["diagnostics"][0]["code"], "missing-cause");
}

// g is a step of C, which alone there is no room for: what its other events stand between is not known without it.
TEST_F(EarlyTest, AGroupWithoutRoomForItsLastEventIsNotRefuted) {
  const std::string both = R"("action":"Tick","group":"g")";
  Write("group.jsonl", Of("A", 1, R"("action":"Set","args":{"v":2},"reads":{"x":1})") + Of("A", 2, both) +
                           Of("B", 1, both) + Of("B", 2, R"("action":"Set","args":{"v":1})") +
                           Of("C", 1, both + R"(,"causes":[["A",1,2],["B",1,1]],"updates":{"y":1})"));
  EXPECT_EQ(Run("group.jsonl").exit, 0);
  const VerbRun run = Run("group.jsonl", {"--max-open", "4"});
  EXPECT_EQ(run.exit, 2) << run.out;
  EXPECT_EQ(run.json()["limit"]["option"], "--max-open");
}

TEST_F(EarlyTest, RoomForLossesAloneDecidesNothing) {
  const std::string lost = R"("kind":"lost","lost_count":1)";
  Write("lost.jsonl", Of("a", 1, lost) + Of("a", 2, lost) + Of("a", 3, Shows("Up", "x", 2)));
  EXPECT_EQ(Run("lost.jsonl", {"--accept-doubt", "lost-events"}).exit, 0);
  EXPECT_EQ(Run("lost.jsonl", {"--max-open", "1", "--accept-doubt", "lost-events"}).exit, 0);
  Write("lost.jsonl", Of("a", 1, lost) + Of("a", 2, lost) + Of("a", 3, Shows("Up", "x", 9)));
  EXPECT_EQ(Run("lost.jsonl").exit, 1);
  const VerbRun run = Run("lost.jsonl", {"--max-open", "1"});
  EXPECT_EQ(run.exit, 2) << run.out;
  EXPECT_EQ(run.json()["limit"]["option"], "--max-open");
}

// --- an assumed order

// It has the events that were recorded. What a node lost is between its own, wherever the order has the loss.
TEST_F(EarlyTest, AnAssumedOrderHasRoomForWhatWasLost) {
  const auto with = [&](const std::string& trace, const std::string& doubt) {
    return Run(trace, {"--assume-order", "--order", "causal", "--accept-doubt", doubt}).exit;
  };
  const std::string first = Of("a", 1, Shows("Up", "x", 1));
  const std::string cause = R"(,"causes":[["a",1,2]])";
  Write("cause.jsonl", first + Of("b", 1, Shows("Up", "x", 3) + cause));
  EXPECT_EQ(with("cause.jsonl", "missing-cause"), 0);
  Write("later.jsonl", first + Of("b", 1, Shows("Up", "x", 3)) + Of("b", 2, Shows("Up", "x", 4) + cause));
  EXPECT_EQ(with("later.jsonl", "missing-cause"), 0);
  for (const int shown : {2, 5}) {
    Write("loss.jsonl", Of("a", 1, Shows("Up", "x", shown)) + Of("b", 1, R"("kind":"lost","lost_count":1)"));
    EXPECT_EQ(with("loss.jsonl", "lost-events"), shown == 2 ? 0 : 1);
  }
  Write("run/a.jsonl", Header("a", R"(,"nodes":["a","b"])") + Of("a", 1, Shows("Up", "x", 2)));
  EXPECT_EQ(Run("run", {"--salvage", "--assume-order", "--accept-doubt", "lost-events"}).exit, 0);
}

// --- one step of several nodes

TEST_F(EarlyTest, AGroupStandsBehindAllThatPrecedesItsEvents) {
  const std::string set = R"("action":"Set","args":{"v":1},"group":"g")";
  const std::string seen = R"("action":"Seen")";
  // Seen needs x = 1. Before an event of the group it comes too early, behind one it comes in time.
  Write("before.jsonl", Of("b", 1, set) + Of("a", 1, seen) + Of("a", 2, set));
  EXPECT_EQ(Run("before.jsonl").exit, 1);
  Write("behind.jsonl", Of("a", 1, set) + Of("a", 2, seen) + Of("b", 1, set));
  const VerbRun behind = Run("behind.jsonl", {"--order", "causal"});
  EXPECT_EQ(behind.exit, 0) << behind.out;
}

TEST_F(EarlyTest, GroupsThatWaitForEachOtherAreBadInput) {
  const auto set = [](const char* group) {
    return R"("action":"Set","args":{"v":1},"group":")" + std::string(group) + "\"";
  };
  Write("circle.jsonl", Of("a", 1, set("g")) + Of("a", 2, set("h")) + Of("b", 1, set("h")) + Of("b", 2, set("g")));
  const VerbRun run = Run("circle.jsonl");
  EXPECT_EQ(run.exit, 3) << run.out;
  EXPECT_EQ(run.json()["diagnostics"][0]["code"], "group");
  EXPECT_GT(run.json()["event"]["seq"], 0) << run.out;
}

// --- one way after another

TEST_F(EarlyTest, DepthFirstFollowsOneWay) {
  std::string trace;
  for (int i = 0; i < 6; ++i) trace += "{\"claims\":[{}]}\n";
  trace += R"({"kind":"observe","updates":{"x":3,"y":3}})" + std::string("\n");
  Write("open.jsonl", trace);
  EXPECT_EQ(Run("open.jsonl", {"--max-frontier", "5"}).exit, 2);
  const VerbRun run = Run("open.jsonl", {"--max-frontier", "5", "--depth-first"});
  EXPECT_EQ(run.exit, 0) << run.out;
  EXPECT_EQ(run.json()["events"], 7);
  Write("open.jsonl", trace + R"({"kind":"observe","updates":{"x":2}})" + "\n");
  EXPECT_EQ(Run("open.jsonl", {"--depth-first"}).exit, 1);
}

// --- hidden steps

TEST_F(EarlyTest, ADeclaredBoundCanBeReached) {
  Write("ticks.jsonl", R"({"action":"Up"})" + std::string("\n") + R"({"kind":"observe","updates":{"y":50}})" + "\n");
  EXPECT_EQ(Run("ticks.jsonl", {"--hidden", "Tick:60"}).exit, 0);
  EXPECT_EQ(Run("ticks.jsonl", {"--hidden", "Tick:60", "--max-hidden", "10"}).exit, 2);
}

// Of a run with two specifications one has the action.
TEST_F(EarlyTest, AHiddenActionBelongsToTheSpecThatHasIt) {
  Write("Own.tla", "---- MODULE Own ----\nVARIABLE z\nInit == z = 0\nFlip == z' = 1\nNext == Flip\n====\n");
  Write("Own.cfg", "INIT Init\nNEXT Next\n");
  Write("both.jsonl", R"({"spec":"Two","action":"Up","updates":{"y":1}})" + std::string("\n") +
                          R"({"spec":"Own","action":"Flip"})" + "\n");
  const std::vector<std::string> args = {Path("both.jsonl"), "--spec",        Path("Two.tla"),
                                         "--spec",           Path("Own.tla"), "--hidden"};
  const auto with = [&](const char* action) {
    std::vector<std::string> all = args;
    all.emplace_back(action);
    return Check(all);
  };
  EXPECT_EQ(with("Tick").exit, 0) << with("Tick").out;
  const VerbRun unknown = with("Tock");
  EXPECT_EQ(unknown.exit, 3);
  EXPECT_THAT(unknown.out, Mentions("action", "Two, Own")) << unknown.out;
}

// --- no pass without an observation

TEST_F(EarlyTest, ClaimingNextIsClaimingNothing) {
  Write("next.jsonl", "{\"action\":\"Next\"}\n");
  const VerbRun run = Run("next.jsonl");
  EXPECT_EQ(run.exit, 3) << run.out;
  EXPECT_EQ(run.json()["diagnostics"][0]["code"], "nothing-observed");
  Write("next.jsonl", "{\"action\":\"Next\",\"updates\":{\"x\":1}}\n");
  EXPECT_EQ(Run("next.jsonl").exit, 0);
}

// What a search found nobody reported, and nothing is altered there.
TEST_F(EarlyTest, AStateThatASearchFoundIsNoObservation) {
  const std::string step = "{\"claims\":[{}]}\n";
  Write("silent.jsonl", step + step);
  Write("lost.jsonl", step + R"({"kind":"lost","lost_count":1})" + "\n" + step);
  for (const char* trace : {"silent.jsonl", "lost.jsonl"}) {
    const VerbRun run = Run(trace, {"--depth-first"});
    EXPECT_EQ(run.exit, 3) << run.out;
    EXPECT_EQ(run.json()["diagnostics"][0]["code"], "nothing-observed");
  }
  Write("shown.jsonl", "{\"action\":\"Up\",\"updates\":{\"x\":1}}\n{\"action\":\"Up\"}\n");
  const json altered = Run("shown.jsonl", {"--sensitivity", "--depth-first"}).json()["sensitivity"];
  EXPECT_EQ(altered, Run("shown.jsonl", {"--sensitivity"}).json()["sensitivity"]);
  EXPECT_EQ(altered.size(), 1U) << altered;
}

}  // namespace
}  // namespace kelpie::cli::early_test
