// The false formulas of an explanation and their causes, in one list.
//
//   for (const ShownFormula& formula : ShownFormulas(spec, mapping, explanation)) ...
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "checker/refine/verdict.h"

namespace kelpie::refine {

struct ShownFormula {
  const resolve::ResolvedSpec* module = nullptr;  // null: its expression was not found
  resolve::ExprId expr;
  std::vector<eval::ConjunctValue::Part> parts;
  bool is_true = false;
  tla::Span span = {};
  std::shared_ptr<eval::FormulaInstance> instance = {};
  bool is_of_first = true;    // it belongs to the first false conjunct
  bool is_deciding = true;    // it alone makes that conjunct false
  bool is_condition = false;  // it has only chosen a branch
  bool is_leaf = true;        // no other cause explains its truth
};

// The deciding formulas of each conjunct come first, from the innermost outwards. `mapping`: its module; may be null.
[[nodiscard]] std::vector<ShownFormula> ShownFormulas(const resolve::ResolvedSpec& spec,
                                                      const resolve::ResolvedSpec* mapping,
                                                      const Explanation& explanation);

// `mismatch`, and then those of `also`.
[[nodiscard]] std::vector<observe::Mismatch> MismatchesOf(const Explanation& explanation);

// Nothing: the part is no path of the state before the step.
[[nodiscard]] std::optional<observe::StatePath> PathOf(const resolve::ResolvedSpec& spec,
                                                       const eval::ConjunctValue::Part& part);
[[nodiscard]] bool AreSamePath(const observe::StatePath& a, const observe::StatePath& b);
[[nodiscard]] bool IsPathWithin(const observe::StatePath& inner, const observe::StatePath& outer);
// Also true if the path leads nowhere in both states.
[[nodiscard]] bool IsSameAt(const eval::State& a, const eval::State& b, const observe::StatePath& path);

}  // namespace kelpie::refine
