// What the values in a false formula are called, and where the two sides of a false equation differ.
#pragma once

#include <string>
#include <vector>

#include "checker/report/json.h"
#include "checker/report/phrases.h"

namespace kelpie::report {

// `text` is that of the part. x' and x are two values, and the text of both is "x".
[[nodiscard]] std::string WithPrime(std::string text, const eval::ConjunctValue::Part& part);
[[nodiscard]] std::string PartName(const eval::ConjunctValue::Part& part, const CheckCase& c);
// The place of the state with the values of its keys, such as term'[a]. Empty if the text of the part shows as much.
[[nodiscard]] std::string PlaceName(const eval::ConjunctValue::Part& part, const CheckCase& c);

struct SideDifference {
  std::string path;  // below both sides, such as [2].owner; empty: they differ as a whole
  eval::Value computed;
  eval::Value logged;
  std::string text;  // one line
};

// The first few. Empty if the formula has no false equation, or if its sides are easy to compare.
[[nodiscard]] std::vector<SideDifference> SideDifferences(const observe::FalseFormula& formula, const CheckCase& c);

// The words before the formula of a cause.
[[nodiscard]] std::string CauseLead(const eval::ConjunctValue::Cause& cause);

}  // namespace kelpie::report
