// How often the steps of each action were met.
//
//   ActionCounter counter(program);
//   counter.Count(step.definition, 1);
//   if (is_new) counter.CountDistinct(step.definition);
//   result.actions = counter.Counts();
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checker/explore/explore_types.h"
#include "checker/program/program.h"

namespace kelpie::explore {

class ActionCounter {
 public:
  explicit ActionCounter(const program::Program& program)
      : program_(program), effective_(program.spec->definitions.size()), counts_(effective_.size()) {
    for (std::uint32_t i = 0; i < effective_.size(); ++i) effective_[i] = program.Effective({i}).index;
  }

  // Steps that no operator names are nobody's.
  void Count(resolve::DefinitionId definition, std::uint64_t generated) {
    if (Numbers* count = Of(definition)) count->generated += generated;
  }
  // One of those that were counted found a state, or was taken.
  void CountDistinct(resolve::DefinitionId definition) {
    if (Numbers* count = Of(definition)) ++count->distinct;
  }

  // In the order of the text: the actions that hold no further ones, and what else named a step.
  [[nodiscard]] std::vector<ActionCount> Counts() const {
    std::vector<ActionCount> all;
    for (const program::ActionOperator& action : program_.actions) {
      const Numbers& count = counts_[action.definition.index];
      if (action.is_leaf || count.generated > 0) all.push_back({action.name, count.generated, count.distinct});
    }
    return all;
  }

  struct Numbers {
    std::uint64_t generated = 0;
    std::uint64_t distinct = 0;
  };
  // For checkpoints.
  [[nodiscard]] std::vector<Numbers>& by_definition() { return counts_; }

 private:
  Numbers* Of(resolve::DefinitionId definition) {
    return definition.is_valid() ? &counts_[effective_[definition.index]] : nullptr;
  }
  const program::Program& program_;
  std::vector<std::uint32_t> effective_;  // by DefinitionId: what the model puts in its place
  std::vector<Numbers> counts_;           // by that
};

}  // namespace kelpie::explore
