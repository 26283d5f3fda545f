// The agreement law of tests/semantics/laws/laws.h for the verb `check` and its JSON.
#include <gtest/gtest.h>

#include <sstream>
#include <string>

#include "checker/cli/verbs.h"
#include "tests/semantics/laws/law_sample.h"

namespace kelpie::laws::law_verb_test {
namespace {

using refine::Verdict;

Judgement JudgeByVerb(const LawSpec& spec, const Events& events) {
  const trace::test::TempDir folder;
  const CaseFiles files = WriteCase(folder, spec, events);
  const char* const argv[] = {"check", files.trace.c_str(), "--spec", files.spec.c_str(), "--json"};
  std::ostringstream out;
  std::ostringstream err;
  (void)cli::RunCheck(5, argv, out, err);
  const Json result = Json::parse(out.str());
  Judgement judgement{Verdict::kBadInput, 0, ""};
  for (const Verdict verdict : {Verdict::kConforms, Verdict::kViolates, Verdict::kInconclusive, Verdict::kEvaluation}) {
    if (result["verdict"] == refine::NameOf(verdict)) judgement.verdict = verdict;
  }
  if (!result["failed_at"].is_null()) judgement.failed_at = result["failed_at"];
  return judgement;
}

TEST(Laws, AgreementOfTheVerb) { ExpectAgreementThroughFiles(JudgeByVerb); }

}  // namespace
}  // namespace kelpie::laws::law_verb_test
