// What is kept along a trace: coverage of one explaining behavior, hidden steps, and the witness.
#include <gmock/gmock.h>

#include <random>
#include <set>

#include "checker/refine/explain/state_edits.h"
#include "checker/value/value_order.h"
#include "tests/search/search_fixture.h"

namespace kelpie::cli::long_trace_test {
namespace {

using eval::Value;
using nlohmann::json;

class LongTraceTest : public SearchTest {
 protected:
  // Two behaviors stay apart until the last event says which one it was.
  void Lanes() {
    Spec(R"(VARIABLES lane, n
Init == lane \in {1, 2} /\ n = 0
Left == lane = 1 /\ n' = n + 1 /\ UNCHANGED lane
Right == lane = 2 /\ n' = n + 1 /\ UNCHANGED lane
Next == Left \/ Right)");
  }
  static std::string Counting(int count) {
    std::string lines;
    for (int n = 1; n <= count; ++n) lines += R"({"updates":{"n":)" + std::to_string(n) + "}}\n";
    return lines;
  }
  static std::string LaneIs(int lane) {
    return R"({"kind":"observe","updates":{"lane":)" + std::to_string(lane) + "}}";
  }
  void Refill() {
    Spec("VARIABLE x\nInit == x = 1\nTake == x = 1 /\\ x' = 0\nRefill == x = 0 /\\ x' = 1\nNext == Take \\/ Refill");
  }
  // Each kind of value grows with the trace.
  std::uintmax_t WitnessSize(int event_count) {
    Spec(R"(VARIABLES n, log, ids, owner, queue
Init == n = 0 /\ log = [a |-> <<>>] /\ ids = {} /\ owner = <<>> /\ queue = <<>>
Add == /\ n' = n + 1
       /\ log' = [log EXCEPT !.a = Append(@, n)]
       /\ ids' = ids \cup {n}
       /\ owner' = owner @@ (2 * n :> n)
       /\ queue' = IF n % 3 = 2 THEN Tail(queue) ELSE Append(queue, n)
Next == Add)");
    EXPECT_EQ(Text(Repeat(R"({"action":"Add"})", event_count), {"--witness", Path("w.jsonl")}).exit, 0);
    return std::filesystem::file_size(Path("w.jsonl"));
  }
  std::string WitnessText() {
    std::ostringstream text;
    text << std::ifstream(Path("w.jsonl")).rdbuf();
    return text.str();
  }
};

TEST_F(LongTraceTest, StepsOfCandidatesThatDieAreNotCounted) {
  Spec(R"(VARIABLES open, out
Init == open = TRUE /\ out = {}
Close == open /\ open' = FALSE /\ UNCHANGED out
Leave(w) == ~open /\ out' = out \cup {w} /\ UNCHANGED open
Wait == open /\ UNCHANGED <<open, out>>
Next == Close \/ (\E w \in 1..3 : Leave(w)) \/ Wait)");
  const std::string trace = Repeat(R"({"updates":{}})", 2) + "\n" + R"({"action":"Close"})";
  for (const char* option : {"--guards=auto", "--guards=z3", "--depth-first"}) {
    EXPECT_EQ(Result(trace, {option})["coverage"], json({{"Close", 1}, {"Leave", 0}, {"Wait", 2}})) << option;
  }
}

TEST_F(LongTraceTest, NorWhenTheyDieAfterManyEvents) {
  Lanes();
  const json result = Result(Counting(200) + LaneIs(2), {"--coverage"});
  EXPECT_EQ(result["coverage"], json({{"Left", 0}, {"Right", 200}}));
  const json& exercised = result["exercised"][0];
  EXPECT_EQ(exercised["pairs"], json::parse(R"([{"first":"Right","second":"Right","events":199}])"));
  EXPECT_THAT(exercised["never_true"].dump(), ::testing::HasSubstr("Left"));
  EXPECT_THAT(exercised["never_true"].dump(), ::testing::Not(::testing::HasSubstr("Right")));
}

TEST_F(LongTraceTest, ACheckpointHasTheCoverageOfEachCandidate) {
  Lanes();
  ASSERT_EQ(
      Text(Counting(99) + R"({"updates":{"n":100}})", {"--checkpoint", Path("at"), "--checkpoint-every", "0"}).exit, 0);
  EXPECT_EQ(Result(Counting(120) + LaneIs(2), {"--resume", Path("at")})["coverage"],
            json({{"Left", 0}, {"Right", 120}}));
  EXPECT_EQ(Result(Counting(120) + LaneIs(1), {"--resume", Path("at")})["coverage"],
            json({{"Left", 120}, {"Right", 0}}));
}

TEST_F(LongTraceTest, HiddenStepsBeyondTheListAreCountedAndNotKept) {
  Refill();
  const std::string take = R"({"action":"Take"})";
  const std::vector<std::string> options{"--hidden", "Refill", "--list-hidden", "5"};
  auto saving = options;
  saving.insert(saving.end(), {"--checkpoint", Path("at"), "--checkpoint-every", "0"});
  const json result = Result(Repeat(take, 101), saving);
  EXPECT_EQ(result["hidden_steps"], 100);
  EXPECT_EQ(result["hidden_unlisted"], 95);
  ASSERT_EQ(result["hidden"].size(), 5U);
  EXPECT_EQ(result["hidden"][4]["before"], 6);
  // A checkpoint holds every step that the candidates still refer to.
  EXPECT_LE(json::parse(std::ifstream(Path("at")))["specs"][0]["known"]["hidden"].size(), 7U);
  auto resuming = options;
  resuming.insert(resuming.end(), {"--resume", Path("at")});
  EXPECT_EQ(Result(Repeat(take, 121), resuming)["hidden_steps"], 120);
}

TEST_F(LongTraceTest, AWitnessGrowsLinearlyAndIsRechecked) {
  const std::uintmax_t half = WitnessSize(400);
  EXPECT_LT(WitnessSize(800), 2 * half);
  EXPECT_THAT(WitnessText(), ::testing::HasSubstr("kelpie.witness/2"));
  EXPECT_EQ(Call(RunRecheck, {Path("w.jsonl")}).exit, 0);

  const auto recheck_with = [&, text = WitnessText()](const std::string& edit) {
    const std::string original = R"({"path":["ids"],"op":"add","value":700})";
    std::string changed = text;
    return Call(RunRecheck, {Write("w.jsonl", changed.replace(text.find(original), original.size(), edit))}).exit;
  };
  EXPECT_EQ(recheck_with(R"({"path":["ids"],"op":"add","value":-1})"), 1);
  EXPECT_EQ(recheck_with(R"({"path":["n"],"op":"add","value":1})"), 3);
  EXPECT_EQ(recheck_with(R"({"path":["queue"],"op":"splice","at":1,"count":9999,"value":[]})"), 3);
  EXPECT_EQ(recheck_with(R"({"op":"add"})"), 3);
}

TEST_F(LongTraceTest, AWitnessOfSmallValuesHasNoEdits) {
  (void)WitnessSize(20);
  EXPECT_THAT(WitnessText(), ::testing::HasSubstr("kelpie.witness/1"));
  EXPECT_THAT(WitnessText(), ::testing::Not(::testing::HasSubstr("edits")));
}

// A set, a sequence or a function that mostly has the given numbers, with some left out and some changed.
Value RandomCollection(std::mt19937& random, std::size_t kind, int depth) {
  std::vector<Value> keys;
  std::vector<Value> items;
  const std::size_t size = 60 + random() % 12;
  for (std::size_t i = 1 + random() % 2; i <= size; ++i) {
    if (random() % 60 == 0) continue;
    const auto number = static_cast<std::int64_t>(i);
    keys.push_back(Value::Int(number));
    const bool is_nested = depth > 0 && i == 30;
    items.push_back(is_nested ? RandomCollection(random, random() % 3, depth - 1)
                              : Value::Int(random() % 50 == 0 ? 0 : number));
  }
  Value domain = Value::SetFromSorted(std::move(keys));
  if (kind == 0) return domain;
  return kind == 1 ? Value::Sequence(std::move(items)) : Value::Function(domain, std::move(items));
}

// Blame replays every step of a run, so a copy of the queue for each would be quadratic.
TEST(StateEdits, ShareTheItemsOfALongQueue) {
  Value queue = Value::Sequence({});
  for (std::int64_t i = 0; i < 1000; ++i) queue = queue.Appended(Value::Int(i));
  const Value tail = queue.Slice(1, queue.size() - 1);
  for (const Value& after : {tail, tail.Appended(Value::Int(0)), queue.Slice(0, queue.size() - 1)}) {
    eval::State state{queue};
    for (const refine::StateEdit& edit : refine::DiffStates(state, {after}))
      ASSERT_TRUE(refine::ApplyEdit(edit, state));
    EXPECT_TRUE(eval::Same(state[0], after));
    EXPECT_TRUE(state[0].is_slice());
  }
}

TEST(StateEdits, MakeTheSecondStateOfTheFirst) {
  std::mt19937 random(1);
  std::set<refine::EditKind> kinds;
  for (std::size_t round = 0; round < 1000; ++round) {
    eval::State state{RandomCollection(random, round % 3, 2)};
    const eval::State after{RandomCollection(random, round % 3, 2)};
    for (const refine::StateEdit& edit : refine::DiffStates(state, after)) {
      kinds.insert(edit.kind);
      ASSERT_TRUE(refine::ApplyEdit(edit, state)) << round;
    }
    ASSERT_TRUE(eval::SameState(state, after)) << round;
  }
  EXPECT_EQ(kinds.size(), 5U);
}

}  // namespace
}  // namespace kelpie::cli::long_trace_test
