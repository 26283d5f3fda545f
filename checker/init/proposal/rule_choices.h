// The rules that a kind of line may have: an action, any step of a process, any step, no step, or none.
//
//   for (const RuleChoice& choice : choices.Of(kind)) ...
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "checker/init/proposal/candidates.h"

namespace kelpie::init {

struct RuleChoice {
  Rule rule;  // with its likely bindings
  int cost = 0;
};

class RuleChoices {
 public:
  explicit RuleChoices(const Inputs& inputs) : inputs_(inputs), readings_(inputs) {}

  // The cheapest first. Ignoring the kind is always among them.
  [[nodiscard]] const std::vector<RuleChoice>& Of(const Kind& kind);
  // The rule with the first candidate of each field that a name supports, in place of its bindings.
  [[nodiscard]] Rule WithLikelyBindings(Rule rule) const;
  [[nodiscard]] std::vector<LoggedField> FieldsOf(const std::vector<Rule>& rules) const {
    return ProposeBindings(inputs_, readings_, rules);
  }

 private:
  [[nodiscard]] std::vector<RuleChoice> StepsOf(const Kind& kind) const;

  const Inputs& inputs_;
  Readings readings_;
  std::map<const Kind*, std::vector<RuleChoice>> cache_;
};

// The choice that keeps the lines of a kind without a step from being noise, or null. Its action shows two of three
// signs: its name is similar, the fields give its arguments, and it is not among the `used` ones.
[[nodiscard]] const Rule* FindPossibleStep(const std::vector<RuleChoice>& choices, const std::set<std::string>& used);

// The surcharge for giving this rule to a kind, if the rule of another kind names one of its actions.
[[nodiscard]] int SharingCost(const Draft& draft, const Rule& rule);

}  // namespace kelpie::init
