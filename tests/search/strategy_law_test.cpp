// Every strategy gives the verdict of the plain frontier, on specifications whose names are almost interchangeable.
#include <gmock/gmock.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include "checker/kelpie.h"
#include "checker/refine/order/all_orders.h"
#include "tests/search/search_fixture.h"
#include "tests/support/chance.h"
#include "tests/support/seeds.h"

namespace kelpie::cli::strategy_law_test {
namespace {

// Each but the first few tells some names apart, in a way of its own.
std::string Condition(test::Choices& choices) {
  return choices.Pick({
      "Cardinality(in) = 2",
      "in = N",
      R"(\E n \in in : link[n] \in in /\ link[n] # n)",
      R"(\E n \in N \ in : link[n] \in in)",
      R"(in # {} /\ Greatest({Cardinality(in), 1}) = 2)",
      R"("c" \in in)",
      R"("a" \notin in)",
      R"(Leader \in in)",
      R"(Fixed \in in)",
      R"(Quorum \subseteq in)",
      R"(in \in {{"a", "dd"}, {"b", "c"}})",
      R"((CHOOSE n \in N : TRUE) \notin in)",
      R"(in # {} /\ (CHOOSE n \in in : TRUE) # CHOOSE n \in in \cup DOMAIN link : TRUE)",
      R"(\E n \in in : Len(n) = 2)",
      R"(\E n \in in : Len(n \o n) = 4)",
      R"(\E n \in in : SubSeq(n, 1, 1) # n)",
      R"(\E n \in in : Len(ToString(n)) > 3)",
      R"(\E n \in in : Ring[n] \in in)",
      R"(\E n \in in : n \in DOMAIN [c |-> in])",
      R"(link.c \in in)",
      R"([link EXCEPT !.b = link[link.b]] # link)",
      R"(\E sets \in {SUBSET {"a", "b"}} : in \in sets)",
      R"(Some(LAMBDA n : n = "c"))",
  });
}

class StrategyLawTest : public SearchTest {
 protected:
  void RandomSpec(test::Choices& choices) {
    std::string body = R"(CONSTANTS N, Leader, Quorum
VARIABLES in, link
Fixed == "a"
Ring == [a |-> "b", b |-> "c", c |-> "dd", dd |-> "a"]
Some(P(_)) == \E n \in in : P(n)
Greatest(S) == CHOOSE x \in S : \A y \in S : x >= y
Init == in = {} /\ link = [n \in N |-> n]
Join(n) == n \notin in /\ in' = in \cup {n} /\ UNCHANGED link
Leave(n) == n \in in /\ in' = in \ {n} /\ UNCHANGED link
Follow(n, m) == n \in in /\ link[n] = n /\ link' = [link EXCEPT ![n] = m] /\ UNCHANGED in
Next == Finish \/ \E n \in N : Join(n) \/ Leave(n) \/ \E m \in N : Follow(n, m)
)";
    body.insert(body.find("Next =="), "Finish == (" + Condition(choices) + ") /\\ UNCHANGED <<in, link>>\n");
    body += "Inv == Cardinality(in) = 3 => (" + Condition(choices) + ")\n";
    body += "Prop == [][Cardinality(in') < Cardinality(in) => (" + Condition(choices) + ")]_in\n";
    Spec(body, R"(CONSTANTS N = {"a", "b", "c", "dd"} Leader = "dd" Quorum = {"b", "c"} Fixed = "c" )" +
                   choices.Pick({"", "", "", "INVARIANT Inv", "PROPERTY Prop"}));
    Write("M.tla", R"(---- MODULE M ----
EXTENDS S
VARIABLE event
LogFields == <<>>
Mapping ==
  \/ event.op = "join" /\ \E n : Join(n)
  \/ event.op = "joins" /\ Join(event.who)
  \/ event.op = "other" /\ \E n : Join(n) /\ n # event.who
  \/ event.op = "leave" /\ \E n : Leave(n)
  \/ event.op = "follow" /\ \E n, m : Follow(n, m)
  \/ event.op = "leads" /\ \E n : Follow(n, link[event.who])
  \/ event.op = "has" /\ event.who \in in
  \/ event.op = "any" /\ Next
  \/ event.op = "finish" /\ Finish
  \/ event.op = "test" /\ ()" +
                       Condition(choices) + ")\n====\n");
  }

  static std::string RandomTrace(test::Choices& choices, bool is_mapped) {
    std::string trace;
    for (std::size_t i = 0, count = 4 + choices.Below(5); i < count; ++i) {
      const std::string who = '"' + choices.Pick({"a", "b", "c", "dd"}) + '"';
      const auto op = [&](const char* name, bool names) {
        return std::string(R"({"op":")") + name + (names ? R"(","who":)" + who + "}" : "\"}");
      };
      if (i < 2) {
        trace += is_mapped ? op("join", false) : R"({"action":"Join"})";
      } else if (is_mapped) {
        trace += choices.Pick({op("join", false), op("joins", true), op("other", true), op("leave", false),
                               op("follow", false), op("leads", true), op("has", true), op("any", false),
                               op("finish", false), op("test", false), op("test", false)});
      } else {
        trace += choices.Pick({R"({"action":"Join"})", R"({"action":"Leave"})", R"({"action":"Follow"})",
                               R"({"action":"Finish"})", R"({"action":"Finish"})", R"({"action":"Next"})",
                               R"({"action":"Leave","args":{"n":)" + who + "}}",
                               R"({"action":"Follow","args":{"m":)" + who + "}}",
                               R"({"claims":[{"steps":[{"action":"Leave"},{"action":"Join"}]}]})",
                               R"({"kind":"observe","updates":{"in":{"#set":["c",)" + who + "]}}}",
                               R"({"action":"Next","updates":[{"path":["link",)" + who + R"(],"value":"c"}]})"});
      }
      trace += "\n";
    }
    return trace;
  }

  static refine::CheckResult Run(const std::string& trace, const CheckOptions& options) {
    const auto results = CheckTraces({trace}, options);
    if (!results) throw std::runtime_error(results.error().message);
    return results->front().result;
  }
};

struct Variant {
  const char* name;
  std::function<void(CheckOptions&)> set;
  bool may_give_up = false;
};

std::vector<Variant> Variants() {
  return {{"depth first", [](CheckOptions& o) { o.is_depth_first = true; }},
          {"a small frontier", [](CheckOptions& o) { o.budget.small_frontier_max = 3; }},
          {"a short window",
           [](CheckOptions& o) {
             o.budget.small_frontier_max = 4;
             o.budget.backtrack_max = 1;
           }},
          {"few states",
           [](CheckOptions& o) {
             o.is_depth_first = true;
             o.budget.orders.cuts_max = 12;
           }},
          {"after an overflow", [](CheckOptions& o) { o.budget.frontier_max = 20; }, true},
          {"narrowed",
           [](CheckOptions& o) {
             o.budget.frontier_max = 5;
             o.budget.backtrack_max = 1;
           },
           true}};
}

TEST_F(StrategyLawTest, AllStrategiesAgreeWithTheFrontier) {
  test::Seeds seeds(1, 200);
  std::map<Verdict, std::uint64_t> verdicts;
  std::uint64_t undecided = 0;
  for (const std::uint64_t seed : seeds) {
    test::Choices choices(seed);
    RandomSpec(choices);
    CheckOptions options;
    options.specs = {Path("S.tla")};
    options.config = Path("S.cfg");
    options.budget.repairs_max = 0;
    if (seed % 2 == 0) options.maps = {Path("M.tla")};
    if (seed % 7 == 0) options.budget.hidden.Allow({"Leave", 1});
    if (seed % 5 == 0) options.budget.hidden.Allow({"Join", 1});
    const std::string lines = RandomTrace(choices, !options.maps.empty());
    const std::string trace = Write("t.jsonl", lines);
    CheckOptions plain = options;
    plain.is_frontier_only = true;
    const refine::CheckResult expected = Run(trace, plain);
    ASSERT_THAT(expected.verdict, ::testing::AnyOf(Verdict::kConforms, Verdict::kViolates)) << seed << "\n" << lines;
    ++verdicts[expected.verdict];
    for (const Variant& variant : Variants()) {
      CheckOptions changed = options;
      variant.set(changed);
      const refine::CheckResult result = Run(trace, changed);
      if (variant.may_give_up && result.verdict == Verdict::kInconclusive) {
        ++undecided;
        continue;
      }
      const auto event_of = [](const refine::CheckResult& one) { return one.failed_at ? one.failed_at->index : 0; };
      ASSERT_EQ(result.verdict, expected.verdict) << variant.name << ", seed " << seed << "\n" << lines;
      // A search that gives up may stop early, and its report then says that only a later event is proved to fail.
      const bool is_suspect = variant.may_give_up && std::ranges::any_of(result.doubts, [](const trace::Doubt& doubt) {
                                return doubt.key == refine::kFirstSuspectKey;
                              });
      ASSERT_EQ(event_of(result), is_suspect ? std::min(event_of(result), event_of(expected)) : event_of(expected))
          << variant.name << ", seed " << seed << "\n"
          << lines;
    }
  }
  if (!seeds.are_fixed()) return;
  const std::uint64_t count = seeds.count();
  EXPECT_GT(verdicts[Verdict::kConforms], count / 5);
  EXPECT_GT(verdicts[Verdict::kViolates], count / 5);
  EXPECT_GT(undecided, 0U);
  EXPECT_LT(undecided, count);
}

}  // namespace
}  // namespace kelpie::cli::strategy_law_test
