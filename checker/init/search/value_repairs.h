// Proposes the first state and the integer constants that the logged state needs.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/init/proposal/rule_choices.h"
#include "checker/init/search/failure.h"

namespace kelpie::init {

// The value that the model file gives the constant, if that is an integer of 32 bits.
[[nodiscard]] std::optional<std::int64_t> ModelNumber(const Inputs& inputs, resolve::ConstantId constant);

// A first value comes only from the first line that shows the variable under its key. A constant changes only if the
// specification allows the step and gives another value, or if Init gives the constant to that variable.
[[nodiscard]] std::vector<Repair> ValueRepairs(const Inputs& inputs, const Draft& draft, const Failure& failure);

// For a variable that Init gives a constant and that no rule compares: drafts that bind it to a field of another name,
// and change the constant to fit. The field must vary, and occur in the first `line_count` lines. The cheapest come
// first.
[[nodiscard]] std::vector<Repair> InitialConstantRepairs(const Inputs& inputs, const RuleChoices& choices,
                                                         const Draft& draft, std::size_t line_count);

// For a binding that is dropped after it held on `held` lines. Too few lines are no evidence for a fitted constant.
void WithdrawInitialConstant(const Inputs& inputs, const Binding& binding, std::size_t held, Draft& draft);

}  // namespace kelpie::init
