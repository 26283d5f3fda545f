// How specific the conditions are by which a disjunct of a mapping takes a line.
//
//   Specificity of_rule{.has_action = true};
//   of_rule.Add(module, condition);                        // for each true one
//   if (of_rule.Outranks(of_another)) ...
//
// docs/contributing/heuristics.md, "Overlapping rules", has the ranking.
#pragma once

#include <cstddef>
#include <set>
#include <string>

#include "checker/observe/mapping/mapping_formula.h"

namespace kelpie::observe {

struct Specificity {
  bool has_action = false;
  std::size_t condition_count = 0;
  std::set<std::string> fields = {};
  std::set<std::string> literals = {};  // without the elements of a set, which widen a condition

  void Add(const resolve::ResolvedSpec& module, const MappingFormula::Node& condition);
  // False in both directions if the conditions are alike, because the user has then offered a choice.
  [[nodiscard]] bool Outranks(const Specificity& other) const;
};

}  // namespace kelpie::observe
