// Is a behavior that somebody found one of the spec? Judged state by state, without the search that found it.
//
//   Recheck recheck(program, constants, {});
//   if (auto refusal = recheck.Begin(first)) ...
//   if (auto refusal = recheck.Step(before, after, {"Sell", {{"item", apple}, {"n", two}}})) ...
//
// A refusal is a sentence: what does not hold. Cost: O(Next and all invariants) a step.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/program/program.h"

namespace kelpie::recheck {

using Arguments = std::vector<std::pair<std::string, eval::Value>>;

struct ClaimedStep {
  std::string action;  // empty: any step of Next
  // A name means what it means in a trace (checker/program/claim_arguments.h). Where it is repeated, the last entry is
  // for the last parameter of that name, the one before it for the one before; an unset value leaves a parameter open.
  Arguments arguments;
};

class Recheck {
 public:
  Recheck(std::shared_ptr<const program::Program> program, eval::ConstantValues constants, eval::EvalOptions options);

  // Requires, here and below: a value for each variable.
  [[nodiscard]] std::optional<std::string> Begin(const eval::State& state);
  [[nodiscard]] std::optional<std::string> Step(const eval::State& before, const eval::State& after,
                                                const ClaimedStep& claim);
  // The invariants alone, for a first state that is assumed.
  [[nodiscard]] std::optional<std::string> JudgeState(const eval::State& state);
  // The claimed action alone. Step asks for it, too.
  [[nodiscard]] std::optional<std::string> Takes(const eval::State& before, const eval::State& after,
                                                 const ClaimedStep& claim);
  // Steps of which nobody can say whether they are one: a set without an end is left, of which no element is known.
  [[nodiscard]] std::uint64_t unjudged_count() const { return unjudged_count_; }

 private:
  // Nothing: an argument has a name that the action lacks.
  std::optional<eval::ClaimedAction> ClaimOf(const program::ActionOperator& action, const Arguments& arguments);

  std::shared_ptr<const program::Program> program_;
  eval::Evaluator evaluator_;
  std::map<program::DefinitionId, program::ClaimPaths> paths_;
  std::uint64_t unjudged_count_ = 0;
};

}  // namespace kelpie::recheck
