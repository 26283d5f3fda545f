// When a string of a log is a model value, a number or the text of a value, and what null is.
#include "tests/support/mapped_log_fixture.h"

namespace kelpie::cli::log_words_test {

class LogWordsTest : public MappedLogTest {
 protected:
  void UseRoles(const std::string& more = "") {
    UseSpec(R"(CONSTANTS Server, Follower, Leader
VARIABLE role
Init == role = [s \in Server |-> Follower]
Win(s) == (\A t \in Server : role[t] = Follower) /\ role' = [role EXCEPT ![s] = Leader]
Resign(s) == role[s] = Leader /\ role' = [role EXCEPT ![s] = Follower]
Next == \E s \in Server : Win(s) \/ Resign(s)
)" + more,
            "Server = {s1, s2} Follower = Follower Leader = Leader");
  }
  void UseCell(const std::string& values, const std::string& constants = "") {
    UseSpec((constants.empty() ? "" : "CONSTANT C\n") + ("VARIABLE x\nValues == " + values) +
                "\nInit == x \\in Values\nPut(v) == x' = v\nNext == \\E v \\in Values : Put(v)",
            constants);
  }
  const std::vector<std::string> two_leaders_ = {R"({"who": "s1", "role": "Leader", "action": "Leader"})",
                                                 R"({"who": "s2", "role": "Leader", "action": "Leader"})"};
};

TEST_F(LogWordsTest, EveryFormOfAWordIsTheModelValue) {
  for (const char* more : {"", "Label == \"Leader\"", "Note == [Leader |-> 1]"}) {
    UseRoles(more);
    for (const std::string test :
         {R"(event.role = "Leader")", R"("Leader" = event.role)", R"(event.role \in {"Leader", "other"})",
          "event.role = Leader", "event.action = Leader", R"(event.action = "Leader")", R"(Is(event.role, "Leader"))",
          R"(Matches(event.role, "Leader"))", R"(event.role = "Lead" \o "er")", "event.role = ToString(Leader)",
          R"x(Captures(event.role, "(.*)")[1] = "Leader")x"}) {
      const std::string mapping =
          "Is(a, b) == a = b\nMapping == IF " + test + " THEN Win(event.who) ELSE [Resign(event.who)]_role";
      EXPECT_TRUE(Gives(Map(mapping, two_leaders_), 1, {"violated at event 2"})) << test << "\n" << more;
    }
  }
}

TEST_F(LogWordsTest, ATableOfTheMappingHasModelValuesAsKeys) {
  UseRoles();
  for (const std::string test : {"Table[event.role]", "event.role \\in DOMAIN Table", "event.role \\in STRING",
                                 "Table.Leader /\\ ~Table.other"}) {
    const std::string mapping = "Table == [Leader |-> TRUE, other |-> FALSE]\nMapping == IF " + test +
                                " THEN Win(event.who) ELSE [Resign(event.who)]_role";
    EXPECT_TRUE(Gives(Map(mapping, two_leaders_), 1, {"violated at event 2"})) << test;
  }
}

TEST_F(LogWordsTest, AWordSelectsAFieldOfTheSpecificationsRecord) {
  UseRoles("Powers == [Leader |-> TRUE, other |-> FALSE]");
  for (const std::string test : {"event.role \\in DOMAIN Powers", "Powers[event.role]"}) {
    const std::string mapping = "Mapping == IF " + test + " THEN Win(event.who) ELSE [Resign(event.who)]_role";
    EXPECT_TRUE(Gives(Map(mapping, two_leaders_), 1, {"violated at event 2"})) << test;
  }
}

TEST_F(LogWordsTest, AStringOfAFileIsTheModelValue) {
  UseRoles();
  const std::string file = Write("roles.json", R"({"top": ["Leader"], "s1": true, "Leader": true})");
  const std::string head = "INSTANCE Json\nRoles == JsonDeserialize(\"" + file + "\")\nMapping == IF ";
  for (const std::string test : {"event.role = Roles.top[1]", "Roles.s1", "event.role \\in DOMAIN Roles"}) {
    const std::string mapping = head + test + " THEN Win(event.who) ELSE [Resign(event.who)]_role";
    EXPECT_TRUE(Gives(Map(mapping, two_leaders_), 1, {"violated at event 2"})) << test;
  }
}

TEST_F(LogWordsTest, ALiteralMeetsTheStateAsAModelValue) {
  UseRoles();
  for (const std::string formula : {R"(role'[event.who] = "Leader")", R"(role'["s1"] = Leader)", "role'.s1 = Leader",
                                    R"(ToString(role'[event.who]) = "Leader")", R"(Len(event.who \o "x") = 3)"})
    EXPECT_TRUE(Gives(Map("Mapping == Win(event.who) /\\ " + formula, {two_leaders_[0]}), 0)) << formula;
  EXPECT_TRUE(Gives(Map(R"(Mapping == Win(event.who) /\ role'["s1"] # "Leader")", {two_leaders_[0]}), 1));
}

TEST_F(LogWordsTest, AKeyThatNamesAModelValueIsFound) {
  for (const char* more : {"", "Note == [s1 |-> 1]", "Label == \"s1\""}) {
    UseRoles(more);
    const std::vector<std::string> log = {R"({"s1": "Follower", "roles": {"s1": "Follower", "s2": "Follower"}})"};
    for (const std::string formula :
         {R"("s1" \in DOMAIN event.roles => event.roles.s1 \in {role'[s] : s \in Server} \ {Follower})",
          R"("s1" \in DOMAIN event => \A s \in Server : role'[s] = event.s1)", "role' = event.roles"})
      EXPECT_TRUE(Gives(Map("Mapping == Next /\\ (" + formula + ")", log), 1)) << formula << "\n" << more;
    for (const std::string formula : {"role = event.roles", R"(\A s \in Server : role[s] = event.roles[s])"})
      EXPECT_TRUE(Gives(Map("Mapping == " + formula, log), 0)) << formula << "\n" << more;
  }
}

TEST_F(LogWordsTest, AFieldOfTheSpecificationMayBeNamedLikeAModelValue) {
  UseSpec(R"(CONSTANT Node
VARIABLES row, seen
Init == row = [a |-> 0] /\ seen = [n \in Node |-> 0]
Bump(n) == row' = [a |-> row.a + 1] /\ seen' = [seen EXCEPT ![n] = 1]
Next == \E n \in Node : Bump(n))",
          "Node = {a, b}");
  const std::string seen = R"("seen": {"a": 1, "b": 0})";
  EXPECT_TRUE(Gives(ByName({R"({"action": "Bump", "args": ["a"], "updates": {"row": {"a": 1}, )" + seen + "}}"}), 0));
  EXPECT_TRUE(Gives(ByName({R"({"action": "Bump", "updates": [{"path": ["row", "a"], "value": 1}]})"}), 0));
  const std::string mapping = R"(Mapping == Bump(event.n) /\ row'.a = event.row.a /\ seen' = event.seen)";
  EXPECT_TRUE(Gives(Map(mapping, {R"({"n": "a", "row": {"a": 1}, )" + seen + "}"}), 0));
  EXPECT_TRUE(Gives(Map(mapping, {R"({"n": "a", "row": {"a": 2}, )" + seen + "}"}), 1));
}

TEST_F(LogWordsTest, TheModelFileMayNameDefinitionsOfTheMapping) {
  UseRoles("CONSTANT Limit");
  Write("M.cfg", "INIT Init NEXT Next CONSTANTS Server = {s1, s2} Follower = Follower Leader = Leader Limit <- Two");
  const std::string mapping = R"(LogFields == <<>>
Two == 2
Quiet == {"s1"}
Hidden == [Resign |-> 1]
HiddenStep == \E s \in Quiet : Resign(s)
Mapping == Win(event.who))";
  EXPECT_TRUE(Gives(Map(mapping, two_leaders_), 0, {"Resign(s = s1)"}));
  EXPECT_TRUE(Gives(Map(mapping, {two_leaders_[1], two_leaders_[0]}), 1));
}

TEST_F(LogWordsTest, ConstantsOfTheHeaderDecideWhatAKeyIs) {
  const std::string spec = R"(CONSTANTS Node, Weight
VARIABLE term
Init == term = [n \in Node |-> 0]
Timeout(n) == term' = [term EXCEPT ![n] = @ + Weight[n]]
Next == \E n \in Node : Timeout(n))";
  for (const auto& [model, nodes] : {std::pair("{n1, n2}", "[1, 2]"), std::pair("{1, 2}", R"(["1", "2"])")}) {
    UseSpec(spec, std::string("Node = ") + model);
    const std::string header = R"({"header": {"format": "kelpie.trace/1", "constants": {"Weight": {"1": 5, "2": 7}, )"
                               R"("Node": )" +
                               std::string(nodes) + "}}}";
    EXPECT_TRUE(Gives(ByName({header, R"({"action": "Timeout", "updates": {"term": {"1": 5, "2": 0}}})"}), 0));
    EXPECT_TRUE(Gives(ByName({header, R"({"action": "Timeout", "updates": {"term": {"1": 7, "2": 0}}})"}), 1));
    EXPECT_TRUE(Gives(Map("Mapping == term' = event.t", {header, R"({"args": {"t": {"1": 0, "2": 7}}})"}), 0));
  }
}

TEST_F(LogWordsTest, DigitsAreWhatTheirPlaceHolds) {
  const std::string put = "LogFields == <<>>\nMapping == Put(event.v)";
  UseCell("C", R"(C = {"4812907", "4812a07"})");
  EXPECT_TRUE(Gives(Map(put, {"v=4812a07", "v=4812907"}), 0));
  EXPECT_TRUE(Gives(Map(put, {"v=4812908"}), 1));
  UseCell("0..9");
  EXPECT_TRUE(Gives(Map(put, {R"({"v": "7"})"}), 0));
  EXPECT_NE(Map(put, {R"({"v": "07"})"}).exit, 0);
  for (const std::string test : {"event.k = 1", R"(event.k = "1")", "event.k \\in 1..2", "event.k > 0"}) {
    for (const std::string line : {R"({"k": 1})", R"({"k": "1"})"})
      EXPECT_TRUE(Gives(Map("Mapping == IF " + test + " THEN x # x ELSE Next", {line}), 1)) << test << line;
  }
  const std::string apart = R"(Mapping == (event.k = 1 /\ Put(1)) \/ (event.k = "1" /\ x # x))";
  EXPECT_TRUE(Gives(Map(apart, {R"({"k": 1})", R"({"k": "1"})"}), 1, {"at event 2"}));
}

TEST_F(LogWordsTest, AComparisonThatIsNeverTrueForItsKindsIsReported) {
  UseCell("0..9");
  for (const auto& [test, line] : {std::pair("event.k = 7", R"({"k": "007"})"),
                                   {"event.k \\in {7}", R"({"k": "07"})"},
                                   {R"(event.k = "true")", R"({"k": true})"}}) {
    const std::string mapping = std::string("Mapping == IF ") + test + " THEN x # x ELSE Put(1)";
    EXPECT_TRUE(Gives(Map(mapping, {line}), 2, {"M.tla:4: `" + std::string(test) + "` compares", "[never-equal]"}));
    EXPECT_TRUE(Gives(Map(mapping, {line}, {"--accept-doubt", "never-equal"}), 0));
  }
  EXPECT_TRUE(Gives(Map("Mapping == IF event.k = 7 THEN x # x ELSE Put(1)", {R"({"k": "x"})"}, {"--strict"}), 0));
  UseRoles("Label == \"Leader\"");
  EXPECT_TRUE(Gives(Map(R"(Mapping == Win(event.who) /\ role'[event.who] # "Leader")", {two_leaders_[0]}), 2,
                    {"`\"Leader\"` is a string", "[never-equal]"}));
}

TEST_F(LogWordsTest, TextIsTheValueThatItsPlaceHolds) {
  struct Row {
    const char* values;
    const char* good;
    const char* bad;
  };
  for (const Row& row : {Row{"SUBSET (1..3)", "{2, 1}", "{4}"},
                         {"SUBSET (1..3)", "1..3", "0..3"},
                         {"SUBSET C", "{ a }", "{c}"},
                         {"BOOLEAN \\X {-1}", "<<TRUE, -1>>", "<<TRUE>>"},
                         {"{TRUE}", "TRUE", "FALSE"},
                         {R"({"p\"q"})", R"(\"p\\\"q\")", R"(\"p\")"},
                         {"[C -> {{}}]", "(a :> {} @@ b :> {})", "(a :> {})"},
                         {"[1..2 -> {0}]", "((1) :> (0) @@ (2) :> (0))", "(1 :> 0 @@ 2 :> 1)"},
                         {R"([to : C, tag : {"x"}])", R"([to |-> a, tag |-> \"x\"])", R"([to |-> a, tag |-> \"y\"])"},
                         {R"({"{2}"})", "{2}", "{ 2}"}}) {
    UseCell(row.values, "C = {a, b}");
    const std::string mapping = "Mapping == Next /\\ x' = event.v";
    EXPECT_TRUE(Gives(Map(mapping, {R"({"v": ")" + std::string(row.good) + "\"}"}), 0)) << row.good;
    EXPECT_TRUE(Gives(Map(mapping, {R"({"v": ")" + std::string(row.bad) + "\"}"}), 1)) << row.bad;
  }
  UseCell("SUBSET (1..3)");
  for (const std::string& text : std::vector<std::string>{"{1,}", "{1}}", "{\\\"}", "{[a |-> 1, a |-> 2]}",
                                                          "0..999999999999", std::string(999, '{') + "}"})
    EXPECT_NE(Map("Mapping == Next /\\ x' = event.v", {R"({"v": ")" + text + "\"}"}).exit, 0) << text;
}

TEST_F(LogWordsTest, NullIsAbsentUnlessTheMappingNamesIt) {
  UseCell("0..9");
  const std::vector<std::string> log = {R"({"op": "put", "v": null, "in": {"w": null}})"};
  EXPECT_TRUE(Gives(Map(R"(Mapping == event.op = "put" /\ Put(event.v))", log), 3, {"v is null"}));
  EXPECT_TRUE(Gives(Map(R"(Mapping == event.op = "put" /\ Put(event.in.w))", log), 3, {"the field in.w is null"}));
  EXPECT_TRUE(Gives(Map(R"(Mapping == IF "v" \in DOMAIN event THEN x # x ELSE Put(0))", log), 0));
  EXPECT_TRUE(Gives(Map("Mapping == IF event.v = LogNull /\\ event.in.w = LogNull THEN x # x ELSE Put(0)", log), 1));
  EXPECT_TRUE(Gives(Map("Mapping == IF event.v = LogNull THEN x # x ELSE Put(event.v)", {R"({"v": 3})"}), 0));
}

TEST_F(LogWordsTest, ANullInAnArrayLeavesTheOtherElements) {
  UseSpec(R"(CONSTANT Nil
VARIABLE v
Init == v = [k \in 0..1 |-> Nil]
Write(k, x) == v' = [v EXCEPT ![k] = x]
Read(k, x) == v[k] = x /\ UNCHANGED v
Next == \E k \in 0..1, x \in 0..9 \cup {Nil} : Write(k, x) \/ Read(k, x))",
          "Nil = Nil");
  const std::string write = "{:f :write :value [0 1]}";
  const std::string read = "{:f :read :value [0 nil]}";
  const auto rules = [](const std::string& rule) {
    return "LogFields == <<>>\nV == event.value\nMapping == \\/ event.f = \"write\" /\\ Write(V[1], V[2])\n"
           "           \\/ event.f = \"read\" /\\ " +
           rule;
  };
  for (const char* rule : {R"(Read(V[1], IF 2 \in DOMAIN V THEN V[2] ELSE Nil))",
                           R"(IF 2 \notin DOMAIN V THEN v[V[1]] \in {Nil} ELSE v[V[1]] = V[2])",
                           R"(Read(V[1], IF V[2] = LogNull THEN Nil ELSE V[2]))"}) {
    EXPECT_TRUE(Gives(Map(rules(rule), {read, write, "{:f :read :value [0 1]}"}), 0)) << rule;
    EXPECT_TRUE(Gives(Map(rules(rule), {write, read}), 1)) << rule;
  }
  for (const char* rule : {"Read(V[1], V[2])", "v[V[1]] \\in {V[2]}"})
    EXPECT_TRUE(Gives(Map(rules(rule), {read}), 3, {"is null"})) << rule;
}

TEST_F(LogWordsTest, WordsAndTextsAreConverted) {
  UseRoles();
  const std::string formula = R"(LogWord(LogText(Leader)) = Leader /\ LogText(Leader) # Leader /\ LogWord(3) = 3)";
  EXPECT_TRUE(Gives(Map("Mapping == Win(event.who) /\\ " + formula, {two_leaders_[0]}), 0));
}

}  // namespace kelpie::cli::log_words_test
