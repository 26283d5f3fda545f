// Random specifications over strings, whose traces leave out which strings were meant: the checker, for which STRING
// has no end, against the oracle, which lists all that a few strings can be.
//
// Such a specification only asks which strings are equal. So of strings that nobody mentions one is as good as another,
// and the oracle needs no more of them than there are steps.
#include <gtest/gtest.h>

#include <map>

#include "tests/semantics/laws/laws.h"
#include "tests/support/seeds.h"

namespace kelpie::laws::name_law_test {
namespace {

using refine::Verdict;

class NameSpecs {
 public:
  explicit NameSpecs(std::uint64_t seed) : rng_(seed) {
    std::string next;
    for (const char* const name : {"A1", "A2", "A3"}) {
      const std::string action = std::string(name) + "(s)";
      actions_ += action + " ==\n  /\\ " + Guard() + "\n  /\\ held' = " + Held() + "\n  /\\ seen' = " + Seen() +
                  "\n  /\\ last' = " + Last() + "\n";
      next += "\n  \\/ \\E s \\in Names : " + action;
    }
    // An argument that is a set of strings.
    actions_ += "All(w) ==\n  /\\ w \\cap seen = {}\n  /\\ held' = [x \\in w |-> " + Number() +
                "] @@ held\n  /\\ seen' = " + (rng_.OneIn(2) ? "seen" : "seen \\cup w") + "\n  /\\ UNCHANGED last\n";
    actions_ += "Next ==" + next + "\n  \\/ \\E w \\in SUBSET Names : All(w)\n";
  }

  // `names`: what Names stands for.
  [[nodiscard]] SpecText With(const std::string& names) const {
    return {"Named",
            "---- MODULE Named ----\nEXTENDS Integers, TLC, FiniteSets\nCONSTANT Names\nVARIABLES held, seen, last\n"
            "vars == <<held, seen, last>>\nTheNames == " +
                names + "\nInit == held = [x \\in {} |-> 0] /\\ seen = {} /\\ last = \"a\"\n" + actions_ +
                "Spec == Init /\\ [][Next]_vars\nSmall == Cardinality(seen) < 4\n"
                "Positive == \\A x \\in DOMAIN held : held[x] >= 0\n====\n",
            "CONSTANT Names <- TheNames\nSPECIFICATION Spec\nINVARIANTS Small Positive\nCHECK_DEADLOCK FALSE\n"};
  }

 private:
  std::string Number() { return std::to_string(rng_.Below(3)); }
  std::string OneOf(std::vector<std::string> texts) { return texts[rng_.Below(texts.size())]; }
  std::string Guard() {
    return OneOf({"TRUE", "s \\in DOMAIN held", "s \\notin DOMAIN held", "s \\in seen", "s \\notin seen", "s # last",
                  "s = last", "\\A x \\in seen : x # s", "Cardinality(seen) < 2", "s # \"b\"",
                  "(s \\in DOMAIN held /\\ held[s] = " + Number() + ")",
                  "\\E x \\in DOMAIN held : held[x] = " + Number()});
  }
  std::string Held() {
    return OneOf({"held", "(s :> " + Number() + ") @@ held", "held @@ (s :> " + Number() + ")",
                  "[x \\in DOMAIN held \\ {s} |-> held[x]]", "[held EXCEPT ![s] = (@ + 1) % 3]",
                  "[x \\in DOMAIN held \\cup {s} |-> IF x \\in DOMAIN held THEN held[x] ELSE 1]",
                  "[x \\in seen |-> IF x = s THEN 2 ELSE 0]"});
  }
  std::string Seen() {
    return OneOf({"seen", "seen \\cup {s}", "seen \\ {s}", "DOMAIN held", "{s}", "{x \\in seen : x # last}"});
  }
  std::string Last() { return OneOf({"last", "s", "IF s \\in seen THEN s ELSE last"}); }

  Rng rng_;
  std::string actions_;
};

// Says all but some of the arguments.
Events WithoutArguments(Events events, Rng& rng) {
  for (Json& event : events) {
    Json& claim = event["claims"][0];
    if (claim.contains("args") && rng.OneIn(2)) claim["args"] = Json::object();
  }
  return events;
}

TEST(NameLaws, WhatIsLeftOutOfAnEndlessSetIsDecidedAsTheOracleDoes) {
  test::Seeds seeds(1, 150);
  std::map<std::pair<Verdict, Verdict>, std::uint64_t> verdicts;  // of the oracle and the checker
  for (const std::uint64_t seed : seeds) {
    const NameSpecs specs(seed);
    const LawSpec small = LoadLawSpec(specs.With(R"({"a", "b", "c"})"));
    const LawSpec listed = LoadLawSpec(specs.With(R"({"a", "b", "c", "other 1", "other 2", "other 3"})"));
    const LawSpec endless = LoadLawSpec(specs.With("STRING"));
    ASSERT_TRUE(small.program && listed.program && endless.program) << endless.diagnostics << endless.text.module;
    Rng rng(seed);
    std::string error;
    const auto behavior = RandomBehavior(small, rng, 3, error);
    ASSERT_EQ(error, "") << small.text.module;
    if (!behavior || behavior->steps.empty()) continue;
    Events events = Observe(small, *behavior);
    if (rng.OneIn(2)) events = Alter(std::move(events), rng);
    events = rng.OneIn(2) ? Hide(std::move(events), rng) : WithoutArguments(std::move(events), rng);
    const Judgement expected = JudgeByOracle(listed, events);
    const Judgement found = JudgeByDriver(endless, events);
    ++verdicts[{expected.verdict, found.verdict}];
    if (found.verdict == Verdict::kInconclusive) continue;
    std::string lines;
    for (const Json& event : events) lines += event.dump() + "\n";
    EXPECT_TRUE(found == expected) << refine::NameOf(found.verdict) << " at " << found.failed_at << " in place of "
                                   << refine::NameOf(expected.verdict) << " at " << expected.failed_at << "\n"
                                   << lines << endless.text.module;
  }
  const std::uint64_t conforming = verdicts[{Verdict::kConforms, Verdict::kConforms}];
  const std::uint64_t refused = verdicts[{Verdict::kViolates, Verdict::kViolates}];
  std::cout << conforming << " conform, " << refused
            << " violate; inconclusive: " << verdicts[{Verdict::kConforms, Verdict::kInconclusive}]
            << " that conform and " << verdicts[{Verdict::kViolates, Verdict::kInconclusive}] << " that violate\n";
  if (!seeds.are_fixed()) return;
  const std::uint64_t count = seeds.count();
  EXPECT_GT(conforming, count / 3);
  EXPECT_GT(refused, count / 20);
  const std::uint64_t undecided = verdicts[{Verdict::kConforms, Verdict::kInconclusive}];
  EXPECT_LE(undecided, count / 100);
}

}  // namespace
}  // namespace kelpie::laws::name_law_test
