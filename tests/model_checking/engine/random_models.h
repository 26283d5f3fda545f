// Small models as protocols are written, at random from a seed: what several nodes know, messages, steps that read and
// change a few places of the state.
//
//   const RandomModel model = MakeRandomModel(17);
//   model.module   // VARIABLES .., Next == .., Inv1 == .., Step1 == ..
//
// Except in mapped and impure models, every operator is total on the states that can be reached, so that no evaluation
// fails. The states are a few thousand at most of most seeds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tests/support/temp_dir.h"

namespace kelpie::test {

// What has to happen in the end, of the state predicates P and Q of the module.
enum class Liveness : std::uint8_t { kAgainAndAgain, kForGood, kOnce, kLeadsTo };

struct RandomModel {
  std::string module;               // named R
  std::string config;               // names Constraint, the invariants and the properties
  std::size_t invariant_count = 0;  // Inv1 and so on
  std::size_t property_count = 0;   // Prop1 == [][Step1]_vars and so on
  bool has_view = false;            // View tells states apart

  std::string live_config;  // Spec, with the fairness below, and the property Live alone
  Liveness live = Liveness::kOnce;
  std::vector<std::string> weak;  // actions
  std::vector<std::string> strong;
};

[[nodiscard]] RandomModel MakeRandomModel(std::uint64_t seed);
// The same with functions and sets that are derived from the state, as a refinement mapping has them, and with
// invariants and properties about those. Shown is all of them, Primed the same in the next state.
[[nodiscard]] RandomModel MakeMappedModel(std::uint64_t seed);
// The same steps, with formulas that no cache or skip may pass over: the invariant Impure reads TLCGet("level"), and the
// property Partial fails to evaluate on some steps.
[[nodiscard]] RandomModel MakeImpureModel(std::uint64_t seed);
// Three nodes that may be exchanged, which the configuration says by SYMMETRY; View is a state's images, all of them.
[[nodiscard]] RandomModel MakeSymmetricModel(std::uint64_t seed);

// As files of a folder: the path of R.cfg, with R.tla beside it.
std::string WriteModel(const test::TempDir& folder, const std::string& module, const std::string& config);

}  // namespace kelpie::test
