// Looking again only at what changed, held to looking at everything: on the first states and steps of a model, and on
// such as are put together of them. A difference fails the test that calls.
#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"

namespace kelpie::test {

// With the model file beside it. Null: it cannot be evaluated here, as some recorded models cannot.
std::shared_ptr<const program::Program> Load(const std::filesystem::path& spec_file);

// Of an evaluator that takes every set and function for a large one.
[[nodiscard]] inline eval::EvalOptions AllLarge() { return eval::AlongBehaviors({.cached_loop_min = 1, .large_min = 1}); }

// The first `count` states that are found, then such as have variables of several of them.
[[nodiscard]] std::vector<eval::State> StatesToAsk(eval::Evaluator& evaluator, std::size_t& count);

// The first `skipped_count` invariants are compared only together with the others.
void CompareIncrements(const std::shared_ptr<const program::Program>& program, const std::string& name,
                       std::size_t& broken_count, std::size_t skipped_count = 0);

struct StepTally {
  std::size_t true_count = 0;
  std::size_t false_count = 0;
};

// The first `skipped_count` properties are left out.
void CompareStepIncrements(const std::shared_ptr<const program::Program>& program, const std::string& name,
                           std::map<std::string, StepTally>& tallies, std::size_t skipped_count = 0);

}  // namespace kelpie::test
