// Finds the part of a draft that rejects a line: the step of its rule, or one binding.
//
//   const Failure failure = Diagnose(inputs, trials, draft, trials.Run(draft));
#pragma once

#include <optional>

#include "checker/init/trial/trials.h"

namespace kelpie::init {

struct Failure {
  Outcome outcome;  // without the bindings after the one that fails
  std::size_t line = 0;
  std::size_t lines_max = SIZE_MAX;         // a trial of so many lines shows it
  std::optional<std::size_t> rule = {};     // nothing: the check names no line of an active rule
  std::optional<std::size_t> binding = {};  // nothing: the step fails
  std::size_t held = 0;                     // earlier lines of that rule

  // The number of the rule's bindings that suffice to show it.
  [[nodiscard]] std::size_t binding_count() const { return binding ? *binding + 1 : 0; }
};

// A changed draft that may not have the failure.
struct Repair {
  Draft draft;
  int cost = 0;
  std::size_t binding_count = 0;  // it helps if the line is accepted with so many bindings of its rule
  bool changes_step = false;
  bool is_evidence = false;  // if it helps, that speaks for the rules of the draft
};

// Cost: a trial for each halving of the rule's bindings.
[[nodiscard]] Failure Diagnose(const Inputs& inputs, Trials& trials, const Draft& draft, const Outcome& outcome);

[[nodiscard]] bool Helps(const Repair& repair, const Failure& failure, Trials& trials);

}  // namespace kelpie::init
