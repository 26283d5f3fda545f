// Single faults in traces and in specifications, whose truth is known without the checker.
//
//   for (const SpecFault& fault : SpecFaults(spec)) {
//     LawSpec faulty = LoadLawSpec(fault.spec);
//     auto difference = FindDifference(spec, faulty, 500);     // the shortest behavior that only one of them has
//   }
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tests/semantics/laws/laws.h"

namespace kelpie::laws {

struct SpecFault {
  std::string kind;  // weakened guard, strengthened guard, changed effect
  std::string conjunct;
  SpecText spec;
};

struct Separation {
  Behavior behavior;        // its last step is the one that differs
  bool is_of_whole = true;  // false: only the faulty specification has it
};

[[nodiscard]] std::vector<SpecFault> SpecFaults(const LawSpec& spec);
// Nothing: they have the same steps, as far as was looked.
[[nodiscard]] std::optional<Separation> FindDifference(const LawSpec& whole, const LawSpec& faulty,
                                                       std::size_t states_max);

}  // namespace kelpie::laws
