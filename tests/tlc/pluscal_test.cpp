// The warning about a stale PlusCal translation. testdata/Pool.tla has a current one.
#include "tests/tlc/tlc_fixture.h"

namespace kelpie::tlc::pluscal_test {
namespace {

class StaleTranslation : public TlcTest {
 protected:
  // What `parse` reports after the first occurrence of `old` was replaced.
  std::string WarningsAfter(const std::string& old, const std::string& replacement) {
    const std::size_t at = text_.find(old);
    EXPECT_NE(at, std::string::npos) << old;
    const VerbRun run = Parse({Write("Pool.tla", std::string(text_).replace(at, old.size(), replacement))});
    EXPECT_EQ(run.exit, 0) << run.err;
    return run.err;
  }

  std::string text_ = Read(std::string(kSourceDir) + "/tests/tlc/testdata/Pool.tla");
};

TEST_F(StaleTranslation, LayoutAndCommentsChangeNothing) {
  EXPECT_EQ(WarningsAfter("await free > 0;", "\\* first\n await (* a (* b *) *) (free>0) ;"), "");
  for (std::size_t at = 0; (at = text_.find('\n', at)) != std::string::npos; at += 2) text_.insert(at, "\r");
  EXPECT_EQ(WarningsAfter("await", "when"), "");
}

TEST_F(StaleTranslation, AChangedAlgorithmIsReported) {
  for (const auto& [old, replacement] :
       std::vector<std::pair<std::string, std::string>>{{"free = 2,", "free = 3,"},
                                                        {"free > 0", "free >= 0"},
                                                        {"free + count", "free + count + 1"},
                                                        {"free - 1 ||", "free ||"},
                                                        {"Note(self);", ""},
                                                        {"mine := 1;", "mine := 1; await Idle;"},
                                                        {"assert free < 2", "skip"},
                                                        {"assert free < 2", "await free < 2"},
                                                        {"Append(log, what)", "<<what>>"},
                                                        {"Idle == free = 2", "Idle == free = 1"},
                                                        {"back:", "home:"},
                                                        {"variable mine = 0", "variable mine = 0, extra"}}) {
    EXPECT_THAT(WarningsAfter(old, replacement), HasSubstr("the PlusCal algorithm has changed")) << replacement;
  }
  EXPECT_THAT(WarningsAfter("free > 0", "free > 1"), HasSubstr("Pool.tla:14:"));
  Write("Pool.cfg", "SPECIFICATION Spec CONSTANT defaultInitValue = none");
  EXPECT_THAT(Tlc({"Pool"}).out, HasSubstr("*** Warnings: 1\n\nline 14, "));
}

TEST_F(StaleTranslation, AnEditedTranslationIsReported) {
  EXPECT_THAT(WarningsAfter("Next ==", "Next  =="), HasSubstr("translation of the PlusCal algorithm has changed"));
}

TEST_F(StaleTranslation, WithoutChecksumsNothingIsCompared) {
  const std::size_t begin = text_.find(" (chksum");
  text_.erase(begin, text_.find('\n', begin) - begin);
  EXPECT_EQ(WarningsAfter("free > 0", "free > 1"), "");
}

TEST_F(StaleTranslation, ReadsTheSyntaxWithKeywords) {
  text_ = R"(---- MODULE Pool ----
EXTENDS Naturals
(* --algorithm Pool
variable n = 0;
begin more: while n < 3 do n := n + 1; end while;
end algorithm *)
\* BEGIN TRANSLATION (chksum(pcal) = "1" /\ chksum(tla) \in STRING)
VARIABLES pc, n
vars == << pc, n >>
Init == n = 0 /\ pc = "more"
more == pc = "more" /\ IF n < 3 THEN n' = n + 1 /\ pc' = "more" ELSE pc' = "Done" /\ n' = n
Next == more
\* END TRANSLATION
====
)";
  EXPECT_EQ(WarningsAfter("do n", "do\n n"), "");
  EXPECT_THAT(WarningsAfter("n := n + 1", "skip"), HasSubstr("[stale-translation]"));
}

}  // namespace
}  // namespace kelpie::tlc::pluscal_test
