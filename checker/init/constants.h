// Proposes values for the constants of a specification from a log.
#pragma once

#include <string>
#include <vector>

#include "checker/init/pairing.h"
#include "checker/program/program.h"

namespace kelpie::init {

struct ConstantProposal {
  std::string name;
  trace::Value value;  // unknown: neither the model nor the log gives one
  std::string reason;
};

// One proposal for each constant that has no value in the model, or one that does not cover the log.
// `columns`: of the whole log. `names_model_values`: new strings that are identifiers become model values.
[[nodiscard]] std::vector<ConstantProposal> ProposeConstants(const program::Program& program,
                                                             const std::vector<Column>& columns,
                                                             const std::vector<Rule>& rules, bool names_model_values);

// As a model file writes it.
[[nodiscard]] std::string ModelTextOf(const trace::Value& value);

}  // namespace kelpie::init
