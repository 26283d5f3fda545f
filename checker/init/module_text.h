// Writes a proposed mapping as a TLA+ module.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "checker/init/envelope.h"
#include "checker/init/pairing.h"
#include "tla/resolve/resolved_module.h"

namespace kelpie::init {

// Separated by commas.
[[nodiscard]] std::string Listed(const std::vector<std::string>& items);
// Ends with dots if it was cut.
[[nodiscard]] std::string Shortened(std::string_view text, std::size_t bytes_max);

// The action of a rule with its arguments, such as `\E n : Pay(event.buyer, n)`. Requires: it has an action.
[[nodiscard]] std::string ActionText(const Rule& rule, const resolve::ResolvedSpec& spec);

// The fields of its kind that a rule does not read.
[[nodiscard]] std::vector<std::string> UnreadFields(const Rule& rule);

// The leaf actions that no active rule names.
[[nodiscard]] std::vector<std::string> UnpairedActions(const std::vector<Action>& actions,
                                                       const std::vector<Rule>& rules);

struct ModuleParts {
  const std::string& name;
  const resolve::ResolvedSpec& spec;
  const std::vector<Line>& lines;
  const EnvelopeProposal& envelope;
  const std::vector<Rule>& rules;
  const std::vector<Action>& actions;
  bool uses_patterns = false;
};

// Limit: the 50 most frequent kinds without an active rule get a comment.
[[nodiscard]] std::string ModuleText(const ModuleParts& parts);

}  // namespace kelpie::init
