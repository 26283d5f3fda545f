// Verdicts on ITF files: those of other tools, those that `trace convert` writes, and both after an edit.
#include "tests/logs/inputs_fixture.h"

namespace kelpie::cli::itf_verdicts_test {
namespace {

using nlohmann::json;

class ItfVerdicts : public InputsTest {
 protected:
  json Converted(const std::string& text) {
    EXPECT_TRUE(Exits(Trace({"convert", Write("from", text), Path("to.itf.json")}), 0));
    return json::parse(BytesOf(Path("to.itf.json")));
  }
  static json With(json itf, int state, const char* variable, const json& value) {
    itf["states"][state][variable] = value;
    return itf;
  }
};

TEST_F(ItfVerdicts, ARepeatedStateIsAStutter) {
  const std::string states = R"({"states":[{"x":0,"y":0},{"x":1,"y":0},{"y":0,"x":{"#bigint":"1"}},)";
  for (const char* option : {"--guards=auto", "--guards=z3", "--guards=both", "--depth-first"}) {
    EXPECT_TRUE(Exits(CheckText(states + R"({"x":1,"y":2}]})", {option}), 0)) << option;
    EXPECT_TRUE(Exits(CheckText(states + R"({"x":1,"y":3}]})", {option}), 1, "at event 4")) << option;
  }
  EXPECT_TRUE(Exits(CheckText(states + R"({"x":1,"y":2}]})", {"--witness", Path("witness")}), 0));
  EXPECT_TRUE(Exits(Call(RunRecheck, {Path("witness")}), 0));
  EXPECT_TRUE(Exits(Trace({"convert", Path("trace"), Path("t.ktrace")}), 0));
  EXPECT_TRUE(Exits(CheckFile(Path("t.ktrace")), 0));
  // An event of a log is a step, unless it says otherwise.
  EXPECT_TRUE(Exits(CheckText(R"({"updates":{"x":0,"y":0}})"), 1));
  EXPECT_TRUE(Exits(CheckText(R"({"action":"[IncX]_vars","updates":{"x":0,"y":0}})"), 0));
  EXPECT_TRUE(Exits(CheckText(R"({"action":"[IncX]_vars","updates":{"x":0,"y":1}})"), 1));
}

TEST_F(ItfVerdicts, ARepeatedStateMayBeAStepOfAVariableThatItLacks) {
  UseSpec(R"(VARIABLES x, ready
Init == x = 0 /\ ready = FALSE
Next == IF ready THEN x' = x + 1 /\ ready' = FALSE ELSE ready' = TRUE /\ UNCHANGED x)");
  EXPECT_TRUE(Exits(CheckText(R"({"states":[{"x":0},{"x":0},{"x":1}]})"), 0));
  EXPECT_TRUE(Exits(CheckText(R"({"states":[{"x":0},{"x":0},{"x":0},{"x":1}]})"), 0));
  EXPECT_TRUE(Exits(CheckText(R"({"states":[{"x":0},{"x":0},{"x":1},{"x":2}]})"), 1, "at event 4"));
}

TEST_F(ItfVerdicts, AStateRepeatsInAnyOrderOfItsParts) {
  UseSpec("VARIABLES s, f\nInit == s = {1, 2} /\\ f = [a |-> 1, b |-> 2]\nNext == s' = {} /\\ s # {} /\\ f' = f");
  EXPECT_TRUE(Exits(CheckText(R"({"states":[{"s":{"#set":[1,2]},"f":{"a":1,"b":2}},
                                            {"s":{"#set":[2,1]},"f":{"#map":[["b",2],["a",1]]}}]})"),
                    0));
}

TEST_F(ItfVerdicts, ARepeatedStateIsAStutterUnderAMapping) {
  const std::string states = R"({"vars":["a"],"states":[{"a":0},{"a":1},{"a":1},)";
  for (const std::string step : {"[Next]_<<x, y>>", "Next", "IncX"}) {
    const std::string map = WriteMapping(R"(event.kind = "step" /\ x' = event.updates.a /\ y' = 0 /\ )" + step +
                                         "\nIgnoredLines == event.kind = \"init\"");
    EXPECT_TRUE(Exits(CheckText(states + R"({"a":2}]})", {"--map", map}), 0)) << step;
    EXPECT_TRUE(Exits(CheckText(states + R"({"a":3}]})", {"--map", map}), 1, "at event 4")) << step;
  }
  const std::string log = "{\"a\":1}\n{\"a\":1}\n";
  const std::string facts = R"(x' = event.a /\ y' = 0 /\ )";
  EXPECT_TRUE(Exits(CheckText(log, {"--map", WriteMapping(facts + "[Next]_<<x, y>>")}), 0));
  EXPECT_TRUE(Exits(CheckText(log, {"--map", WriteMapping(facts + "(IncX \\/ UNCHANGED <<x, y>>)")}), 0));
  EXPECT_TRUE(Exits(CheckText(log, {"--map", WriteMapping(facts + "Next")}), 1));
}

TEST_F(ItfVerdicts, NotesOfToolsAreNoVariablesUnlessDeclared) {
  const std::string itf = R"({"vars":["x","y","mbt::actionTaken","__n"],"states":[
      {"x":0,"y":0,"mbt::actionTaken":"init","__n":0}, {"x":0,"y":0,"mbt::actionTaken":"skip","__n":1},
      {"x":1,"y":0,"mbt::actionTaken":"IncX","__n":5}]})";
  EXPECT_TRUE(Exits(CheckText(itf), 0));
  const std::string map = WriteMapping(R"(event.updates["mbt::actionTaken"] = "IncX" /\ IncY(1)
IgnoredLines == event.updates["mbt::actionTaken"] \in {"init", "skip"})");
  EXPECT_TRUE(Exits(CheckText(itf, {"--map", map}), 0, "checked 1 event ("));
  UseSpec(
      "VARIABLES x, y, __n\nInit == x = 0 /\\ y = 0 /\\ __n = 0\nNext == x' \\in 0..1 /\\ y' = y /\\ __n' = __n + 1");
  EXPECT_TRUE(Exits(CheckText(itf), 1, "at event 3"));
}

TEST_F(ItfVerdicts, VariantsMatchAndRecordsStayRecords) {
  UseSpec(R"(VARIABLES v, seen, r
Init == v = Variant("Idle", UNIT) /\ seen = {} /\ r = [tag |-> "plain", value |-> 1]
Next == v' = Variant("Busy", Variant("Job", 2)) /\ seen' = seen \cup {v} /\ UNCHANGED r)",
          "Variants");
  const auto itf = [](const std::string& unit, const std::string& job) {
    const std::string idle = R"({"tag":"Idle","value":)" + unit + "}";
    return R"({"states":[{"v":)" + idle + R"(,"r":{"tag":"plain","value":1}},{"seen":{"#set":[)" + idle +
           R"(]},"v":{"tag":"Busy","value":)" + job + "}}]}";
  };
  EXPECT_TRUE(Exits(CheckText(itf(R"("U_OF_UNIT")", R"({"tag":"Job","value":2})")), 0));
  EXPECT_TRUE(Exits(CheckText(itf(R"({"#tup":[]})", R"({"Job":2})")), 0));
  EXPECT_TRUE(Exits(CheckText(itf(R"("U_OF_UNIT")", R"({"tag":"Job","value":{"#unserializable":"unknown"}})")), 0));
  EXPECT_TRUE(Exits(CheckText(itf(R"("U_OF_UNIT")", R"({"tag":"Job","value":3})")), 1, "at event 2"));
  EXPECT_TRUE(Exits(CheckText(itf(R"("U_OF_UNIT")", R"({"tag":"Idle","value":2})")), 1, "at event 2"));
}

TEST_F(ItfVerdicts, ATagOfBothAVariantAndARecordMatchesEither) {
  UseSpec(R"(VARIABLES v, r, s
Init == v = Variant("A", 1) /\ r = [tag |-> "A", value |-> 1] /\ s = {v}
Next == UNCHANGED <<v, r, s>>)",
          "Variants");
  EXPECT_TRUE(Exits(CheckText(R"({"states":[{"v":{"tag":"A","value":1},"r":{"tag":"A","value":1}}]})"), 0));
  EXPECT_TRUE(Exits(CheckText(R"({"states":[{"v":{"tag":"A","value":2}}]})"), 1));
  EXPECT_TRUE(Exits(CheckText(R"({"states":[{"s":{"#set":[{"tag":"A","value":1}]}}]})"), 3, "ambiguous-variant"));
}

TEST_F(ItfVerdicts, TheMetaOfOtherToolsIsNotRead) {
  EXPECT_TRUE(Exits(CheckText(R"({"#meta":{"header":{"by":"a tool"}},"states":[
      {"#meta":{"event":"start"},"x":0,"y":0},{"#meta":{"event":{"n":1.5}},"x":1,"y":0}]})"),
                    0));
  EXPECT_TRUE(Exits(CheckText(R"({"#meta":{"header":"a title"},"states":[
      {"x":0,"y":0},{"#meta":{"event":"{\"action\":\"IncX\"}"},"x":7,"y":0}]})"),
                    1));
}

TEST_F(ItfVerdicts, EditedStatesAreChecked) {
  const json itf = Converted(kBothActions);
  EXPECT_TRUE(Exits(CheckText(itf.dump(1), {"--strict"}), 0, "checked 2 events"));
  EXPECT_TRUE(Exits(CheckText(With(itf, 1, "x", 7).dump()), 3, "disagree about x"));
  EXPECT_TRUE(Exits(CheckText(With(itf, 2, "x", 1).dump()), 0));
  EXPECT_TRUE(Exits(CheckText(With(itf, 2, "x", 7).dump()), 1, "at event 2"));
  EXPECT_TRUE(Exits(CheckText(With(itf, 0, "x", 0).dump()), 0));
  EXPECT_TRUE(Exits(CheckText(With(itf, 0, "x", 7).dump()), 1, "at event 1"));
  // A value that equals the one before is checked, too.
  EXPECT_TRUE(
      Exits(CheckText(With(Converted("{\"updates\":{\"x\":1}}\n{\"action\":\"IncX\"}\n"), 2, "x", 1).dump()), 1));
  const json closed = Converted("{\"updates\":{\"x\":1}}\n{\"frame\":{\"x\":\"closed\"}}\n{\"kind\":\"end\"}\n");
  EXPECT_TRUE(Exits(CheckText(closed.dump()), 0));
  for (const int state : {2, 3}) EXPECT_TRUE(Exits(CheckText(With(closed, state, "x", 7).dump()), 3, "disagree"));
}

TEST_F(ItfVerdicts, StatesThatWereCarriedForwardAreCheckedWhereTheyChange) {
  CopyRelease();
  const json itf = json::parse(BytesOf(Path("tickets.itf.json")));
  const auto check = [&](const json& one) { return Check({Write("t", one.dump()), "--spec", Path("Tickets.tla")}); };
  EXPECT_TRUE(Exits(check(itf), 0, "checked 10 events"));
  EXPECT_TRUE(Exits(check(With(itf, 9, "free", 3)), 1, "at event 10"));
  EXPECT_TRUE(Exits(check(With(itf, 9, "sold", 2)), 3, "disagree about sold"));
  EXPECT_TRUE(Exits(check(With(itf, 0, "sold", 0)), 0));
  EXPECT_TRUE(Exits(check(With(itf, 0, "sold", 1)), 1, "at event 1"));
}

TEST_F(ItfVerdicts, WrittenStatesHoldWithoutTheirEvents) {
  CopyRelease();
  json itf = Converted(BytesOf(Path("tickets.jsonl")));
  ASSERT_EQ(itf["states"].size(), 11U);
  EXPECT_EQ(itf["states"][5]["free"], (json{{"#unserializable", "unknown"}}));
  itf.erase("#meta");
  EXPECT_TRUE(Exits(Check({Write("t", itf.dump()), "--spec", Path("Tickets.tla")}), 0, "checked 11 events"));
}

TEST_F(ItfVerdicts, ConvertKeepsTheLoopAndTagsIntegers) {
  const json itf = Converted(R"({"vars":["x"],"states":[{"x":[5]},{"x":{"#map":[[-1,2]]}}],"loop":1})");
  EXPECT_EQ(itf["loop"], 1);
  EXPECT_EQ(itf["states"][0]["x"], json::parse(R"([{"#bigint":"5"}])"));
  EXPECT_EQ(itf["states"][1]["x"], json::parse(R"({"#map":[[{"#bigint":"-1"},{"#bigint":"2"}]]})"));
  EXPECT_EQ(Converted(itf.dump()), itf);
  EXPECT_TRUE(Exits(Trace({"convert", "--strict", Path("from"), Path("again.itf.json")}), 0));
  EXPECT_TRUE(Exits(Trace({"convert", "--strict", Path("from"), Path("lines.jsonl")}), 2, "[itf-loop]"));
}

TEST_F(ItfVerdicts, ALogMayBeginWithAKeyOfItf) {
  const std::string map = WriteMapping("IncX /\\ x' = event.n");
  for (const std::string key : {"params", "vars", "states", "loop", "#meta"}) {
    const std::string line = "{\"" + key + R"(":[1],"n":)";
    const std::string first = line + "1}\n";
    EXPECT_TRUE(Exits(CheckText(first, {"--map", map}), 0)) << key;
    EXPECT_TRUE(Exits(CheckText(std::string(first).append(line).append("3}\n"), {"--map", map}), 1, "at event 2"))
        << key;
  }
  EXPECT_TRUE(Exits(CheckText(R"({"params":{},"n":1})"), 3, "--map"));
}

}  // namespace
}  // namespace kelpie::cli::itf_verdicts_test
