// What a pass says that it rests on, the warnings about a mapping, and --sensitivity under a mapping.
#include "tests/support/mapped_log_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::basis_test {

using nlohmann::json;
using ::testing::HasSubstr;

class BasisTest : public MappedLogTest {
 protected:
  void SetUp() override {
    MappedLogTest::SetUp();
    UseSpec(R"(VARIABLES waterLevel, fills
Init == waterLevel = 0 /\ fills = 0
Fill(amount) == waterLevel' = waterLevel + amount /\ fills' = fills + 1
Drain == waterLevel > 0 /\ waterLevel' = waterLevel - 1 /\ UNCHANGED fills
Next == Drain \/ \E amount \in 1..3 : Fill(amount))");
  }
  static std::string Rules(const std::string& fill, const std::string& more = "") {
    return "LogFields == <<>>\nMapping == \\/ event.op = \"empty\" /\\ Drain\n           \\/ event.op = \"refill\" "
           "/\\ " +
           fill + "\n" + more;
  }
  json BasisOf(const std::string& fill) { return Map(Rules(fill), log_, {"--json"}).json()["basis"]; }
  VerbRun WithLine(const std::string& line, const std::string& more = "") {
    return Map(Rules(kWhole, kOpen + more), {line, log_[0], log_[1]}, {"--strict"});
  }

  static constexpr const char* kOpen = "OtherLines == \"ignored\"\n";
  static constexpr const char* kWhole = "Fill(event.by) /\\ waterLevel' = event.state.water_level";
  const std::vector<std::string> log_ = {
      R"({"op": "refill", "by": 2, "caller": "a.go", "state": {"water_level": 2, "up": 5, "gone": null}})",
      R"({"op": "empty"})"};
};

TEST_F(BasisTest, APassNamesWhatWasCompared) {
  EXPECT_TRUE(Gives(Map(Rules(kWhole), log_, {"--strict"}), 0,
                    {"  compared with the log: 1 of 2 variables (waterLevel); arguments Fill(amount)\n"
                     "  no rule reads the fields caller, state.up\n"}));
  const json basis = BasisOf(kWhole);
  EXPECT_EQ(basis["variables"], json({"waterLevel"}));
  EXPECT_EQ(basis["uncompared_variables"], json({"fills"}));
  EXPECT_EQ(basis["arguments"], json::parse(R"({"Fill": ["amount"]})"));
  EXPECT_EQ(basis["unread_fields"], json({"caller", "state.up"}));
  EXPECT_TRUE(Map(Rules("Drain"), log_, {"--json"}).json()["basis"].is_null());
}

TEST_F(BasisTest, OnlyWhatDependsOnTheLineCounts) {
  EXPECT_EQ(BasisOf("Fill(2) /\\ fills' = fills + 1 /\\ waterLevel < 9")["text"][0],
            "compared with the log: no state (0 of 2 variables); no argument");
  EXPECT_EQ(BasisOf(R"(\E n : Fill(n) /\ n = event.by /\ fills < n)")["text"][0],
            "compared with the log: 1 of 2 variables (fills); arguments Fill(amount)");
}

TEST_F(BasisTest, ATraceByNameSaysItToo) {
  EXPECT_TRUE(Gives(ByName({R"({"action": "Fill", "updates": {"fills": {"#unknown": true}}})"}), 0,
                    {"compared with the log: no state (0 of 2 variables); no argument"}));
  EXPECT_TRUE(Gives(ByName({R"({"action": "Fill", "args": [1], "reads": {"fills": 0}})"}), 0,
                    {"1 of 2 variables (fills); arguments Fill(amount)"}));
}

TEST_F(BasisTest, FieldsAreFollowedThroughDefinitions) {
  const std::string definitions = "Get(r, f) == r[f]\nState == event.state\nHas(r, f) == f \\in DOMAIN r\n";
  const auto unread = [&](const std::string& formula) {
    return Map(definitions + Rules("Fill(2) /\\ " + formula), log_, {"--json"}).json()["basis"]["unread_fields"];
  };
  EXPECT_EQ(unread(R"(\A i \in {1} : Get(State, "up") > i /\ Has(event, "by") /\ Has(State, "water_level"))"),
            json({"by", "caller", "state.water_level"}));
  EXPECT_EQ(unread(R"(\A f \in DOMAIN State : State[f] > 0)"), json({"by", "caller"}));
}

TEST_F(BasisTest, AnUnreadFieldWithANamesakeIsAWarning) {
  const std::string rules = Rules("Fill(event.by)");
  EXPECT_TRUE(Gives(Map(rules, log_), 0,
                    {"app.log:1: no rule reads the field `state.water_level`, which is named like the variable "
                     "waterLevel",
                     "[unread-field]"}));
  EXPECT_TRUE(Gives(Map(rules, log_, {"--strict"}), 2, {"log: no state"}));
  for (const char* declared : {R"(UnreadFields == {"state.water_level"})", R"(UnreadFields == {"state"})"})
    EXPECT_TRUE(Gives(Map(rules + declared, log_, {"--strict"}), 0, {"water_level"}));
  EXPECT_TRUE(
      Gives(Map(Rules("Fill(2)"), {R"({"op": "refill", "amount": 3})", log_[1]}, {"--strict"}), 2, {"amount of Fill"}));
  EXPECT_TRUE(Gives(Map(rules + "UnreadFields == 3", log_), 3, {"UnreadFields is no set"}));
}

TEST_F(BasisTest, AnIgnoredLineThatLooksLikeACheckedOneIsAWarning) {
  for (const auto& [line, reason] : std::vector<std::pair<std::string, std::string>>{
           {R"({"op": "Empty "})", R"(a rule takes op = "empty")"},
           {R"({"op": "reflil"})", R"(a rule takes op = "refill")"},
           {R"({"operation": "empty"})", R"(a rule takes op = "empty")"},
           {R"(10:00 stray op: empty now)", R"(a rule takes op = "empty")"},
           {R"({"op": "drain"})", "it names the action Drain"},
           {R"({"op": "leak", "by": 1, "caller": "", "state": {}})", "it has the same fields as app.log:2"}})
    EXPECT_TRUE(Gives(WithLine(line), 2, {"app.log:1: ", reason, "[similar-line]"})) << line;
  for (const char* line : {R"({"op": "tick"})", R"({"op": "tick", "by": 1})", "the tank is empty"})
    EXPECT_TRUE(Gives(WithLine(line), 0)) << line;
  const std::string declared = R"(IgnoredLines == event.msg = "x" \/ event.op \in {"drain"})";
  EXPECT_TRUE(Gives(WithLine(R"({"op": "drain"})", declared), 0));
  EXPECT_TRUE(Gives(WithLine(R"({"op": "Empty"})", declared), 2));
  EXPECT_TRUE(Gives(WithLine(R"({"op": "tick"})", R"(IgnoredLines == {"tick"})"), 3, {"IgnoredLines is no condition"}));
}

TEST_F(BasisTest, AResumedCheckSaysTheSame) {
  std::vector<std::string> lines = {log_[0], R"({"op": "Empty"})", log_[1]};
  lines.resize(40, R"({"op": "size"})");
  const std::string rules =
      Rules("Fill(event.by) /\\ fills < event.state.up\n           \\/ event.op = \"size\" /\\ Fill(1)", kOpen);
  const json whole = Map(rules, lines, {"--json", "--checkpoint", Path("saved"), "--checkpoint-every", "0"}).json();
  const json resumed = Map(rules, lines, {"--json", "--resume", Path("saved")}).json();
  EXPECT_EQ(whole["vacuity"]["unread_fields"].size(), 2U) << whole;
  EXPECT_EQ(resumed["text"], whole["text"]);
}

TEST_F(BasisTest, TheReportsForCiHaveIt) {
  const std::vector<std::string> files = {"markdown", "sarif", "junit", "html"};
  std::vector<std::string> options;
  for (const std::string& file : files) options.insert(options.end(), {"--" + file, Path("report." + file)});
  ASSERT_TRUE(Gives(Map(Rules(kWhole), log_, options), 0));
  for (const std::string& file : files) {
    std::ostringstream text;
    text << std::ifstream(Path("report." + file)).rdbuf();
    EXPECT_THAT(text.str(), HasSubstr("compared with the log: 1 of 2 variables (waterLevel)")) << file;
    EXPECT_THAT(text.str(), Mentions("no rule", "caller, state.up")) << file;
  }
}

TEST_F(BasisTest, SensitivityAltersTheFieldsOfTheLog) {
  const auto counts = [&](const std::string& mapping, const std::vector<std::string>& lines) {
    std::map<std::string, std::pair<int, int>> rejected_of_tried;
    const json result = Map(mapping, lines, {"--json", "--sensitivity"}).json();
    for (const json& count : result["sensitivity"])
      rejected_of_tried[count["place"]] = {count["rejected"], count["tried"]};
    return json(rejected_of_tried);
  };
  EXPECT_EQ(counts(Rules(kWhole), {log_[0]}),
            json::parse(R"({"by": [1, 1], "state.up": [0, 1], "state.water_level": [1, 1]})"));
  EXPECT_EQ(counts(R"(Mapping == (Fill(2) \/ Drain) /\ ToString(waterLevel') = event.level)",
                   {R"({"level": "2"})", R"({"level": "1"})", R"({"level": "3"})"}),
            json::parse(R"({"level": [3, 3]})"));
  // A wrong `by` shows only in the next line.
  EXPECT_EQ(counts(R"(Mapping == IF "by" \in DOMAIN event THEN Fill(event.by) ELSE waterLevel = event.level)",
                   {R"({"by": 2})", R"({"level": 2})"}),
            json::parse(R"({"by": [1, 1], "level": [1, 1]})"));
  EXPECT_EQ(counts(R"(LogFields == [node |-> event.p, kind |-> event.type]
Mapping == Fill(event.call.n) /\ waterLevel' = event.return.n + 1)",
                   {R"({"p": 1, "type": "call", "n": 2})", R"({"p": 1, "type": "return", "n": 1})"}),
            json::parse(R"({"call.n": [1, 1], "return.n": [1, 1]})"));
}

}  // namespace kelpie::cli::basis_test
