// What ends an exploration, as its result tells it.
//
//   if (!holds) return Fail(result, Outcome::kInvariant, name);      // always false: the exploration does not go on
#pragma once

#include <string>
#include <utility>

#include "checker/explore/explorer.h"
#include "checker/explore/tlc/assumptions.h"

namespace kelpie::explore {

inline bool Fail(ExploreResult& result, Outcome outcome, std::string violated) {
  result.outcome = outcome;
  result.violated = std::move(violated);
  return false;
}

inline bool FailWithError(ExploreResult& result, const eval::EvalError& error) {
  result.error = error;
  return Fail(result, OutcomeOf(error), "");
}

inline bool Accept(ExploreResult& result, const std::optional<BrokenAssumption>& broken) {
  if (!broken) return true;
  return broken->error ? FailWithError(result, *broken->error) : Fail(result, Outcome::kAssumption, broken->name);
}

// `name`: of the option that raises it.
inline bool FailAtLimit(ExploreResult& result, const char* name, std::uint64_t value) {
  result.limit_name = name;
  result.limit_value = value;
  return Fail(result, Outcome::kLimit, "");
}

}  // namespace kelpie::explore
