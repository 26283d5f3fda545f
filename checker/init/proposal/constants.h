// Proposes values for the constants of a specification from a log.
#pragma once

#include <string>
#include <vector>

#include "checker/init/proposal/pairing.h"
#include "checker/program/program.h"

namespace kelpie::init {

// How any log of the system gives the value of a constant.
struct ConstantOrigin {
  enum class Form : std::uint8_t {
    kAll,       // the set of the fields' values, and the elements of `base`
    kGreatest,  // the greatest of them plus `offset`, and at least `base`
    kStated,    // the one value of the field, or `base` in a log without it
  };
  Form form = Form::kAll;
  std::vector<FieldValues> fields = {};  // empty: no log gives it
  trace::Value base = {};
  std::int64_t offset = 0;
};

struct ConstantProposal {
  std::string name;
  trace::Value value;  // unknown: neither the model nor the log gives one
  std::string reason;
  ConstantOrigin origin = {};
  bool is_as_in_model = false;  // only another log needs another value
  std::string definition = {};  // the name of the mapping's definition that replaces it; empty: `value` does
};

// One proposal for each constant that has no value in the model, or whose value the log shows.
// `columns`: of the whole log. `names_model_values`: new strings that are identifiers become model values.
[[nodiscard]] std::vector<ConstantProposal> ProposeConstants(const program::Program& program,
                                                             const std::vector<Variable>& variables,
                                                             const std::vector<Column>& columns,
                                                             const std::vector<Rule>& rules, bool names_model_values);

// Also of digits in strings. Nothing if there is no integer.
[[nodiscard]] std::optional<std::int64_t> GreatestOf(const Column& column);

// As a model file writes it.
[[nodiscard]] std::string ModelTextOf(const trace::Value& value);

}  // namespace kelpie::init
