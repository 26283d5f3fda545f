#include "tests/semantics/laws/law_sample.h"

#include <gtest/gtest.h>

#include <map>
#include <vector>

#include "checker/refine/coverage/coverage_tracker.h"
#include "tests/support/seeds.h"

namespace kelpie::laws {

namespace {

// Three behaviors of each random spec; every fifth case is of a spec of this repository.
const LawSpec& SpecOf(std::uint64_t seed) {
  static std::map<std::string, LawSpec> kept;
  if (seed % 5 == 0) {
    static const std::vector<SpecText> texts = KeptSpecs();
    const SpecText& text = texts[seed / 5 % texts.size()];
    return kept.try_emplace(text.name, LoadLawSpec(text)).first->second;
  }
  static std::uint64_t last_seed = 0;
  static LawSpec last;
  if (!last.program || last_seed != seed / 3) {
    last_seed = seed / 3;
    last = LoadLawSpec(RandomSpec(last_seed));
  }
  return last;
}

}  // namespace

Sample SampleOf(std::uint64_t seed) {
  Sample sample{.spec = SpecOf(seed), .behavior = std::nullopt, .error = ""};
  if (!sample.spec.program) {
    sample.error = sample.spec.diagnostics;
    return sample;
  }
  Rng rng(seed);
  const std::size_t length = 1 + rng.Below(8) + (seed % 29 == 0 ? 2 * refine::CoverageTracker::kFoldInterval : 0);
  sample.behavior = RandomBehavior(sample.spec, rng, length, sample.error);
  return sample;
}

void ExpectAgreementThroughFiles(const Judge& judge) {
  for (const std::uint64_t seed : test::Seeds(1, 30)) {
    const Sample sample = SampleOf(seed);
    if (!sample.behavior || sample.behavior->steps.empty()) continue;
    const Complaint complaint = Agreement({sample.spec, *sample.behavior, seed}, judge);
    EXPECT_FALSE(complaint) << *complaint << "\n" << sample.spec.text.module;
  }
}

}  // namespace kelpie::laws
