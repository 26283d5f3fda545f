// Proposes values for the constants of a specification from a log, and writes the model file that has them.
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
[[nodiscard]] std::vector<ConstantProposal> ProposeConstants(const program::Program& program,
                                                             const std::vector<Line>& lines,
                                                             const std::vector<Rule>& rules);

// As a model file writes it.
[[nodiscard]] std::string ModelTextOf(const trace::Value& value);

// The text of `config_file` with the proposed values. Without that file, a model file for the program's behavior.
[[nodiscard]] std::string ModelFileText(const program::Program& program, const std::string& config_file,
                                        const std::vector<ConstantProposal>& proposals);

}  // namespace kelpie::init
