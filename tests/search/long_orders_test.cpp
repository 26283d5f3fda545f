// Runs that are longer than the window of the search over orders are decided, and a limit still explains.
#include <gmock/gmock.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tests/search/search_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::long_orders_test {
namespace {

using nlohmann::json;
using ::testing::HasSubstr;

class LongOrdersTest : public SearchTest {
 protected:
  enum class Fault : std::uint8_t { kNone, kValue, kOverdraft, kMoneyMade };
  enum class Order : std::uint8_t { kVersions, kClocks };
  static constexpr int kWriterCount = 8;
  static constexpr int kRowCount = 30;

  int Below(int bound) {
    seed_ = seed_ * 6364136223846793005ULL + 1442695040888963407ULL;
    return static_cast<int>((seed_ >> 33U) % static_cast<std::uint64_t>(bound));
  }

  // Eight writers move money between rows.
  json Bank(int event_count, Fault fault, Order order, std::vector<std::string> options = {"--max-open", "400"}) {
    Spec(R"(VARIABLE bal
Init == bal = [r \in 1..30 |-> 5000]
Move(a, b, out, in) == bal' = [bal EXCEPT ![a] = @ - out, ![b] = @ + in]
Next == \E a, b \in 1..30, out, in \in Nat : Move(a, b, out, in)
RECURSIVE Sum(_)
Sum(n) == IF n = 0 THEN 0 ELSE bal[n] + Sum(n - 1)
Inv == Sum(30) = 150000 /\ \A r \in 1..30 : bal[r] >= 0)",
         "INVARIANT Inv");
    std::array<std::string, kWriterCount> files;
    std::map<int, int> changes;
    std::map<int, int> versions;
    for (int i = 0; i < event_count; ++i) {
      const Fault own = i == event_count * 9 / 10 ? fault : Fault::kNone;
      const int writer = Below(kWriterCount);
      const int a = 1 + Below(kRowCount);
      const int b = 1 + (a + Below(kRowCount - 1)) % kRowCount;
      const int out = own == Fault::kOverdraft ? 9999 : 1 + Below(9);
      const int in = own == Fault::kMoneyMade ? out + 1 : out;
      changes[b] += in;
      const int shown = 5000 + (changes[a] -= out) + (own == Fault::kValue ? 999 : 0);
      json event = {{"node", "w" + std::to_string(writer)},
                    {"action", "Move"},
                    {"args", {a, b, out, in}},
                    {"updates", {{{"path", {"bal", a}}, {"value", shown}}}}};
      if (order == Order::kVersions)
        event["versions"] = {{std::to_string(a), ++versions[a]}, {std::to_string(b), ++versions[b]}};
      if (order == Order::kClocks) event["hybrid_ns"] = 10 * i + 5 * writer;
      if (order == Order::kClocks && files.at(writer).empty())
        files.at(writer) = json{{"header", {{"node", event["node"]}, {"clock_error_ns", 40}}}}.dump() + "\n";
      files.at(writer) += event.dump() + "\n";
      if (own != Fault::kNone) faulty_ = {event["node"], std::ranges::count(files.at(writer), '\n')};
    }
    for (int writer = 0; writer < kWriterCount; ++writer)
      Write("run/w" + std::to_string(writer) + ".jsonl", files.at(writer));
    options.insert(options.end(), {Path("run"), "--spec", Path("S.tla"), "--json", "--repairs", "0"});
    return Check(options).json();
  }

  void ExpectFaultFound(const json& result) const {
    EXPECT_EQ(result["verdict"], "violates") << result["text"];
    EXPECT_EQ(json({result["event"]["node"], result["event"]["line"]}), faulty_) << result["text"];
  }

  struct History {
    int operation_count = 3'000;
    int key_count = 1;
    bool has_stale_read = false;
    int timeout_period = 0;  // every so many operations one never returns
  };
  // Five clients read and write registers.
  json Registers(const History& history) {
    Spec("VARIABLE value\nInit == value = [k \\in 1.." + std::to_string(history.key_count) + R"( |-> 0]
Read(k) == UNCHANGED value
Write(k, v) == value' = [value EXCEPT ![k] = v]
Next == \E k \in DOMAIN value : Read(k) \/ \E v \in Nat : Write(k, v))");
    struct Client {  // NOLINT(bugprone-exception-escape): json does not throw when it is moved
      int number = 0;
      int key = 0;
      bool is_write = false;
      json result;  // null: the operation has not taken effect
    };
    std::array<Client, 5> clients;
    std::map<int, std::vector<int>> written;
    std::string lines;
    bool is_stale_due = history.has_stale_read;
    for (int called = 0; called < history.operation_count;) {
      Client& client = clients.at(Below(5));
      if (client.number == 0) {
        client = {++called, 1 + Below(history.key_count), Below(2) == 0, nullptr};
        json call = {
            {"kind", "call"}, {"operation", std::to_string(called)}, {"action", "Read"}, {"args", {client.key}}};
        if (client.is_write) call.update({{"action", "Write"}, {"args", {client.key, called}}});
        lines += call.dump() + "\n";
      } else if (client.result.is_null()) {
        std::vector<int>& values = written.try_emplace(client.key, 1, 0).first->second;
        client.result = {{"kind", "return"}, {"operation", std::to_string(client.number)}};
        const bool is_stale = !client.is_write && called > history.operation_count * 9 / 10 && values.size() > 8 &&
                              std::exchange(is_stale_due, false);
        if (client.is_write) values.push_back(client.number);
        if (!client.is_write)
          client.result["reads"] = {{{"path", {"value", client.key}}, {"value", is_stale ? 0 : values.back()}}};
        if (is_stale) client.key = -1;
      } else {
        const bool times_out = history.timeout_period > 0 && client.number % history.timeout_period == 0;
        if (!times_out || client.key < 0) lines += client.result.dump() + "\n";
        if (client.key < 0) faulty_ = std::ranges::count(lines, '\n');
        client = {};
      }
    }
    return Result(lines, {"--max-open", "400", "--repairs", "0"});
  }

  std::uint64_t seed_ = 7;
  json faulty_;  // where the fault is
};

TEST_F(LongOrdersTest, AWrongValueAmongVersionedRowsCostsOneStepForEachEvent) {
  const json result = Bank(3'000, Fault::kValue, Order::kVersions);
  ExpectFaultFound(result);
  EXPECT_EQ(result["cuts"], result["failed_at"]);
  EXPECT_EQ(result["events"], 3'000);
}

// In each round twelve workers insert at once, and then remove at once.
TEST_F(LongOrdersTest, AValueThatOvertakesAnotherInAQueueIsFound) {
  Spec(R"(VARIABLE q
Init == q = <<>>
Put(v) == q' = Append(q, v)
Get(v) == q # <<>> /\ v = Head(q) /\ q' = Tail(q)
Next == \E v \in Nat : Put(v) \/ Get(v))");
  std::string lines;
  const auto overlap = [&](const std::string& action, int first, int count) {
    for (int v = first; v < first + count; ++v)
      lines +=
          json{{"kind", "call"}, {"operation", std::to_string(v)}, {"action", action}, {"args", {v}}}.dump() + "\n";
    for (int v = first; v < first + count; ++v)
      lines += json{{"kind", "return"}, {"operation", std::to_string(v)}}.dump() + "\n";
  };
  for (int first = 100; first <= 500; first += 100) {
    overlap("Put", first, 12);
    overlap("Get", first, 12);
  }
  overlap("Put", 1, 1);
  overlap("Put", 2, 1);
  const std::string before = lines;
  overlap("Get", 1, 2);
  EXPECT_EQ(Result(lines)["verdict"], "conforms");
  lines = before;
  overlap("Get", 2, 1);
  overlap("Get", 1, 1);
  const json result = Result(lines, {"--repairs", "0"});
  EXPECT_EQ(result["verdict"], "violates") << result["text"];
  EXPECT_EQ(result["failed_at"], 5 * 48 + 6);
}

TEST_F(LongOrdersTest, AnInvariantOfOneRowIsRefutedBesideOneOverAllRows) {
  const json result = Bank(3'000, Fault::kOverdraft, Order::kVersions);
  ExpectFaultFound(result);
  EXPECT_EQ(result["check"], 6);
}

TEST_F(LongOrdersTest, AnInvariantOverAllRowsIsRefutedByTheLastState) {
  const json result = Bank(3'000, Fault::kMoneyMade, Order::kVersions);
  ExpectFaultFound(result);
  EXPECT_THAT(result["text"].get<std::string>(), Mentions("all end", "breaks Inv"));
}

// The two steps touch different variables, and only the invariant says which must come first.
TEST_F(LongOrdersTest, StepsRaceThroughAnInvariant) {
  for (const char* invariant : {"\\A k \\in 1..2 : a[k] <= b[k]", "a[1] + a[2] <= b[1] + b[2]"}) {
    Spec(std::string(R"(VARIABLES a, b, c
Init == a = <<0, 0>> /\ b = <<0, 0>> /\ c = 0
A == a' = [a EXCEPT ![1] = 1] /\ UNCHANGED <<b, c>>
B == b' = [b EXCEPT ![1] = 1] /\ UNCHANGED <<a, c>>
C == c' = c + 1 /\ UNCHANGED <<a, b>>
Next == A \/ B \/ C
Inv == )") + invariant,
         "INVARIANT Inv");
    const std::string others = Repeat(R"({"node":"c","action":"C"})", 200) + "\n";
    const std::string first = others + R"({"node":"a","action":"A"})" + "\n";
    EXPECT_EQ(Text(first + R"({"node":"b","action":"B"})", {"--order", "causal"}).exit, 0) << invariant;
    EXPECT_EQ(Text(first + R"({"node":"a","action":"B"})").exit, 1) << invariant;
  }
}

class MappedOrdersTest : public LongOrdersTest, public testing::WithParamInterface<const char*> {
 protected:
  // The formula of a line "look" says that row event.k has been hit at least event.n times.
  json Mapped(const std::string& lines) {
    Spec(R"(VARIABLES hits, seen
Init == hits = [k \in 1..30 |-> 0] /\ seen = {}
Hit(k) == hits' = [hits EXCEPT ![k] = @ + 1] /\ seen' = seen \cup {k}
Look(k, n) == n >= 0 /\ UNCHANGED <<hits, seen>>
Next == \E k \in 1..30 : Hit(k) \/ \E n \in Int : Look(k, n)
AtLeast(k, n) == hits[k] >= n)");
    Write("M.tla", std::string(R"(---- MODULE M ----
EXTENDS S
VARIABLE event
Mapping == \/ event.op = "hit" /\ Hit(event.k)
           \/ event.op = "look" /\ )") +
                       GetParam() + "\n====\n");
    return Result(lines, {"--map", Path("M.tla"), "--order", "causal", "--max-open", "100", "--repairs", "0"});
  }
};

TEST_P(MappedOrdersTest, AFormulaRacesWithTheWritersOfItsRow) {
  const std::string look = R"({"node":"a","op":"look","k":7,"n":1})";
  EXPECT_EQ(Mapped(look + "\n" + R"({"node":"b","op":"hit","k":7})")["verdict"], "conforms");
  EXPECT_EQ(Mapped(look + "\n" + R"({"node":"b","op":"hit","k":8})")["verdict"], "violates");
}

TEST_P(MappedOrdersTest, AFormulaDoesNotRaceWithTheWritersOfOtherRows) {
  constexpr int kWrongLine = 901;
  std::map<int, int> hits;
  std::map<int, int> versions;
  std::string lines;
  for (int number = 1; number <= 1'000; ++number) {
    const int k = number == kWrongLine ? kRowCount : 1 + Below(kRowCount - 1);
    json line = {{"node", "w" + std::to_string(Below(kWriterCount))}, {"op", "hit"}, {"k", k}};
    line["versions"] = {{std::to_string(k), ++versions[k]}};
    if (number == kWrongLine || (hits[k] > 0 && Below(2) == 0)) {
      line.update({{"op", "look"}, {"n", std::max(hits[k], 1)}});
    } else {
      ++hits[k];
    }
    lines += line.dump() + "\n";
  }
  const json result = Mapped(lines);
  ASSERT_EQ(result["verdict"], "violates") << result["text"];
  EXPECT_EQ(result["event"]["line"], kWrongLine);
}

INSTANTIATE_TEST_SUITE_P(Forms, MappedOrdersTest,
                         testing::Values("hits[event.k] >= event.n", "AtLeast(event.k, event.n)",
                                         "Look(event.k, 0) /\\ hits'[event.k] >= event.n",
                                         "Look(event.k, 0) /\\ (hits[event.k + 0] >= event.n)'",
                                         "Look(event.k, hits[event.k] - event.n)", "event.k \\in seen",
                                         "LET k == event.k IN \\A i \\in 1..event.n : i <= hits[k]"));

TEST_F(LongOrdersTest, SkewedClocksAreDecidedBothWays) {
  const json correct = Bank(2'000, Fault::kNone, Order::kClocks);
  EXPECT_EQ(correct["verdict"], "conforms") << correct["text"];
  EXPECT_FALSE(correct["cuts"].is_null()) << "the canonical order was enough";
  ExpectFaultFound(Bank(2'000, Fault::kValue, Order::kClocks));
}

TEST_F(LongOrdersTest, TheOrderOfManyWindowsIsAWitness) {
  const json result = Bank(1'000, Fault::kNone, Order::kClocks,
                           {"--max-open", "100", "--witness", Path("witness.json"), "--write-order", Path("order")});
  ASSERT_EQ(result["verdict"], "conforms") << result["text"];
  const VerbRun recheck = Call(RunRecheck, {Path("witness.json")});
  EXPECT_EQ(recheck.exit, 0) << recheck.out << recheck.err;
  std::ifstream order(Path("order"));
  EXPECT_EQ(std::count(std::istreambuf_iterator<char>(order), {}, '\n'), 1'000);
}

// With many keys, a wrong order of two writes shows only many windows later.
TEST_F(LongOrdersTest, HistoriesAreDecidedBothWays) {
  for (const auto& [key_count, timeout_period] : {std::pair(1, 0), std::pair(100, 0), std::pair(5, 200)}) {
    History history{.key_count = key_count, .timeout_period = timeout_period};
    const json correct = Registers(history);
    EXPECT_EQ(correct["verdict"], "conforms") << key_count << correct["text"];
    history.has_stale_read = true;
    const json stale = Registers(history);
    EXPECT_EQ(stale["verdict"], "violates") << key_count << stale["text"];
    EXPECT_EQ(stale["event"]["line"], faulty_) << key_count;
  }
}

// The write that explains the read comes after all that any window holds.
TEST_F(LongOrdersTest, ARaceBeyondTheWindowIsNoViolation) {
  Spec(R"(VARIABLES x, y
Init == x = 0 /\ y = 0
Set == x' = 1 /\ UNCHANGED y
Need == x = 1 /\ UNCHANGED <<x, y>>
Tick == y' = y + 1 /\ UNCHANGED x
Next == Set \/ Need \/ Tick)");
  const std::string trace = R"({"node":"a","action":"Need"})"
                            "\n" +
                            Repeat(R"({"node":"b","action":"Tick"})", 50) + "\n" + R"({"node":"b","action":"Set"})";
  EXPECT_EQ(Text(trace, {"--order", "causal"}).exit, 0);
  const VerbRun narrow = Text(trace, {"--max-open", "10"});
  EXPECT_EQ(narrow.exit, 2);
  for (const char* part : {"max-open", "not proved: the search got furthest to event 1", "> x = 1", "log `causes`"})
    EXPECT_THAT(narrow.out, HasSubstr(part));
  EXPECT_EQ(narrow.out.find("--assume-order"), std::string::npos) << "it would reject this correct run";
  const json result = Result(trace, {"--max-open", "10"});
  EXPECT_EQ(result["explanations"][0]["proved"], false);
  EXPECT_EQ(result["check"], nullptr);
  EXPECT_EQ(Result(trace, {"--assume-order"})["explanations"][0]["proved"], true);
}

TEST_F(LongOrdersTest, ALimitOfTheDepthFirstSearchShowsTheFalseGuard) {
  Spec(R"(VARIABLE out
Init == out = {}
Leave(w) == out' = out \cup {w}
Done == Cardinality(out) > 20 /\ UNCHANGED out
Next == Done \/ \E w \in 1..24 : Leave(w))");
  const VerbRun run = Text(Repeat(R"({"action":"Leave"})", 12) + "\n" + R"({"action":"Done"})", {"--max-cuts", "2000"});
  EXPECT_EQ(run.exit, 2);
  for (const char* part : {"not proved: the search got furthest to event 13", "> Cardinality(out) > 20", "cause: "})
    EXPECT_THAT(run.out, HasSubstr(part));
}

// Neither search can end by itself: they have 30! orders and about 2^39 states.
TEST_F(LongOrdersTest, TheTimeLimitEndsASearchAndIsNoPass) {
  Spec(R"(VARIABLE x
Init == x = <<>>
Push(v) == x' = <<v>> \o x
Flip == \E v \in 0..1 : x' = <<v>> \o x
Done == Len(x) > 0 /\ x[1] + x[Len(x)] > 60 /\ UNCHANGED x
Next == Done \/ Flip \/ \E v \in 1..30 : Push(v))");
  std::string concurrent;
  for (int v = 1; v <= 30; ++v)
    concurrent += json{{"node", std::to_string(v)}, {"action", "Push"}, {"args", {v}}}.dump() + "\n";
  concurrent += R"({"node":"1","action":"Done"})";
  for (const std::string& trace : {concurrent, Repeat(R"({"action":"Flip"})", 39) + "\n" + R"({"action":"Done"})"}) {
    const VerbRun run = Text(trace, {"--seconds", "0.5", "--max-cuts", "1000000000"});
    EXPECT_EQ(run.exit, 2) << run.out;
    EXPECT_THAT(run.out, HasSubstr("raise it with --seconds"));
  }
  EXPECT_EQ(Text(R"({"action":"Flip"})", {"--seconds", "3600"}).exit, 0);
  EXPECT_EQ(Text(R"({"action":"Done"})", {"--seconds", "3600"}).exit, 1);
  for (const char* bad : {"0", "-1", "nan", "soon"}) EXPECT_EQ(Text(concurrent, {"--seconds", bad}).exit, 3) << bad;
}

TEST_F(LongOrdersTest, ALossThatWasCutOffShowsTheFalseGuard) {
  Spec(R"(VARIABLE x
Init == x = 0
Up == x' = x + 1
Full == x = 9 /\ UNCHANGED x
Next == Up \/ Full)");
  const VerbRun run = Text(R"({"kind":"lost"})"
                           "\n"
                           R"({"action":"Full"})");
  EXPECT_EQ(run.exit, 2);
  for (const char* part : {"--max-lost", "not proved", "> x = 9"}) EXPECT_THAT(run.out, HasSubstr(part));
}

}  // namespace
}  // namespace kelpie::cli::long_orders_test
