// Splits a property into the conjuncts that are checked in different ways.
//
//   for (const PropertyPart& part : SplitProperty(program, formula)) ...    // of Init /\ []Safe /\ <>Done: three parts
//
// The split goes through conjunctions and definitions without parameters. Of `Spec => P` it takes only P, if Spec is
// the behavior of the program (assumed_spec.h).
#pragma once

#include <cstdint>
#include <vector>

#include "checker/program/program.h"

namespace kelpie::program {

struct PropertyPart {
  enum class Kind : std::uint8_t {
    kFirstState,  // P
    kFirstStep,   // A
    kEachState,   // []P
    kEachStep,    // [][A]_v
    kTemporal,    // any other formula
  };
  Kind kind = Kind::kTemporal;
  ExprId formula;  // of kEachState and kEachStep: without the []
};

// In the order of the text.
[[nodiscard]] std::vector<PropertyPart> SplitProperty(const Program& program, ExprId property);

}  // namespace kelpie::program
