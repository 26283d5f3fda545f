// The elements of a collection that a line may describe: an appended record, a sent or received message, a new member.
#pragma once

#include <string>

#include "checker/init/spec/variables.h"

namespace kelpie::init {

struct ElementSet {
  std::string text;
  std::string definition = {};  // of the operator that it applies
};

// The elements that a step adds or removes. Adding a member again leaves a set unchanged, so all its members count
// then.
[[nodiscard]] ElementSet MovedElements(const resolve::ResolvedSpec& spec, const Variable& variable,
                                       const std::vector<std::string>& keys);

// The elements that the collection has after the step.
[[nodiscard]] ElementSet PresentElements(const resolve::ResolvedSpec& spec, const Variable& variable,
                                         const std::vector<std::string>& keys);

}  // namespace kelpie::init
