// Finds what a step of two ids needs, so that it can be checked for one of them: which conjuncts are about which id.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "checker/slice/formula_rules.h"

namespace kelpie::slice {

class Projector {
 public:
  Projector(ProofState& state, FormulaRules& formulas) : state_(state), formulas_(formulas) {}

  // The key of a field of the line that serves as an id.
  [[nodiscard]] Key KeyOfField(ExprId field, const std::string& path);
  // For the operands of a formula about two ids.
  void Project(const std::vector<ExprId>& operands, const std::vector<Sort>& sorts);

 private:
  void ProjectPart(ExprId id, const Sort& formula);

  ProofState& state_;
  FormulaRules& formulas_;
  std::map<std::string, Key> field_keys_;
  std::map<Key, ExprId> fields_;
};

}  // namespace kelpie::slice
