// Proposes bindings: for each logged field, the formulas that might relate it to the state or to a message.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "checker/init/proposal/readings.h"

namespace kelpie::init {

// One way to bind a field. Its formula differs between rules only in their arguments and tests.
struct Candidate {
  std::string form;  // equal for the same way in different rules
  std::map<std::size_t, Binding> by_rule;
  std::string way = {};  // equal for different fields that are compared at the same keys and side of the step

  [[nodiscard]] bool is_value_after_step() const;
};

struct LoggedField {
  // Why the field has candidates. Fields are tried in this order.
  enum class Role : std::uint8_t {
    kPart,     // it has the name of a field of a record parameter, or of the records in a collection
    kNamed,    // it has the name of a variable
    kResult,   // an operation returns it
    kSimilar,  // its name resembles that of a variable
    kUnnamed,  // only the type fits, so the replay is the only evidence
  };

  std::string name;  // its expression
  Role role = Role::kUnnamed;
  std::map<std::size_t, std::vector<std::size_t>> events = {};  // that have it, by rule
  std::map<std::size_t, std::string> presence = {};             // the test for it, by rule; empty: all events have it
  std::vector<Candidate> candidates = {};                       // the most likely first
  // Of the first candidate, by rule: as Rule::keys.
  std::map<std::size_t, std::vector<std::pair<resolve::ConstantId, FieldValues>>> keys = {};
};

// For the active rules. Limit: 16 candidates for a field in a rule, and 10 if no name supports them.
[[nodiscard]] std::vector<LoggedField> ProposeBindings(const Inputs& inputs, const Readings& readings,
                                                       const std::vector<Rule>& rules);

}  // namespace kelpie::init
