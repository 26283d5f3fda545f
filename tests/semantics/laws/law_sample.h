// The specifications and behaviors on which the laws are tested, one for each seed.
//
//   const Sample sample = SampleOf(seed);
//   EXPECT_FALSE(Prefix({sample.spec, *sample.behavior, seed}, JudgeInMemory));
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "tests/semantics/laws/laws.h"

namespace kelpie::laws {

struct Sample {
  const LawSpec& spec;  // valid until the next call of SampleOf
  std::optional<Behavior> behavior;
  std::string error;
};

[[nodiscard]] Sample SampleOf(std::uint64_t seed);

// The agreement law for a judge that writes files. That is slower, so it gets a tenth of the cases.
void ExpectAgreementThroughFiles(const Judge& judge);

}  // namespace kelpie::laws
