// How often the steps of each action were met.
//
//   ActionCounter counter(program);
//   counter.Count(step.definition, 1);
//   if (is_new) counter.CountDistinct(step.definition);
//   result.actions = counter.Counts();
#pragma once

#include <cstdint>
#include <vector>

#include "checker/explore/explore_types.h"
#include "checker/program/program.h"

namespace kelpie::explore {

// The definition whose text holds the steps that no operator names: the model's NEXT, or else its SPECIFICATION.
// Invalid if the model has neither.
[[nodiscard]] resolve::DefinitionId OwnerOfNext(const program::Program& program);

class ActionCounter {
 public:
  explicit ActionCounter(const program::Program& program)
      : program_(program), effective_(program.spec->definitions.size()), counts_(effective_.size()),
        owner_(OwnerOfNext(program)) {
    for (std::uint32_t i = 0; i < effective_.size(); ++i) effective_[i] = program.Effective({i}).index;
  }

  // Steps that no operator names count for OwnerOfNext.
  void Count(resolve::DefinitionId definition, std::uint64_t generated) {
    if (Numbers* count = Of(definition)) count->generated += generated;
  }
  // One of those that were counted found a state, or was taken.
  void CountDistinct(resolve::DefinitionId definition) {
    if (Numbers* count = Of(definition)) ++count->distinct;
  }

  // In the order of the text: each operator in which steps are written, Next too, and what else named a step.
  [[nodiscard]] std::vector<ActionCount> Counts() const;

  struct Numbers {
    std::uint64_t generated = 0;
    std::uint64_t distinct = 0;
  };
  // For checkpoints.
  [[nodiscard]] std::vector<Numbers>& by_definition() { return counts_; }

 private:
  Numbers* Of(resolve::DefinitionId definition) {
    if (!definition.is_valid()) definition = owner_;
    return definition.is_valid() ? &counts_[effective_[definition.index]] : nullptr;
  }
  const program::Program& program_;
  std::vector<std::uint32_t> effective_;  // by DefinitionId: what the model puts in its place
  std::vector<Numbers> counts_;           // by that
  resolve::DefinitionId owner_;
};

}  // namespace kelpie::explore
