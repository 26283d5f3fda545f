// The states that explain everything so far, each with the steps that nobody reported on its way.
#pragma once

#include <bitset>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "checker/liveness/owed.h"
#include "checker/refine/way.h"
#include "checker/value/value.h"

namespace kelpie::refine {

// A step between two events, in the chain of those before it. Chains share their beginnings.
struct HiddenStep {
  std::uint64_t before = 0;  // the event that it came before, 1-based
  trace::EventId before_id;
  std::string before_file;
  std::uint64_t before_line = 0;
  std::string action;
  std::vector<std::pair<std::string, eval::Value>> arguments;
  std::uint64_t count = 1;   // its position among the hidden steps of the behavior; the chain may skip some
  mutable eval::State from;  // the state before it, until the event that it came before is explained
  mutable std::shared_ptr<const HiddenStep> earlier;

  HiddenStep() = default;
  HiddenStep(const HiddenStep&) = delete;
  HiddenStep& operator=(const HiddenStep&) = delete;
  ~HiddenStep();  // a long chain without a deep stack
};
using HiddenTrail = std::shared_ptr<const HiddenStep>;

[[nodiscard]] inline std::uint64_t LengthOf(const HiddenTrail& trail) { return trail ? trail->count : 0; }

// Fewer hidden steps, or as many and the last one later: people look for a step near the event that needs it.
[[nodiscard]] bool IsBetter(const HiddenTrail& a, const HiddenTrail& b);

struct PendingStep;  // coverage_tracker.h

// By position in ExaminedInvariants (coverage/antecedents.h).
using InvariantSet = std::bitset<256>;
[[nodiscard]] std::vector<std::size_t> PositionsOf(const InvariantSet& invariants);

struct Candidate {
  eval::State state;
  HiddenTrail hidden;                              // null: every step was an event
  Way way;                                         // null: nobody wants a witness, or nothing happened yet
  liveness::Owed owed = nullptr;                   // null: the model has no liveness property
  std::shared_ptr<PendingStep> pending = nullptr;  // null: all its steps are counted in the coverage
  // Of the step that led here, while the frontier is being made.
  resolve::DefinitionId action = {};  // invalid: an unnamed disjunct
  std::uint32_t parent = 0;           // index in the frontier before
  // The invariants whose premises held in an earlier state of its behavior, as far as the Stepper has watched them.
  InvariantSet tested = {};
};
using Frontier = std::vector<Candidate>;

// The event at which its behavior first violated a temporal property, or UINT64_MAX.
[[nodiscard]] std::uint64_t FirstViolationOf(const Candidate& candidate);
// Of two equal candidates, `a` violates later or else has the better trail. A trace has violated a property only when
// its last behavior has.
[[nodiscard]] bool IsPreferred(const Candidate& a, const Candidate& b);

// The candidate whose behavior is reported: the first with the fewest hidden steps. Null: there is none.
[[nodiscard]] const Candidate* BestCandidate(const Frontier& frontier);

[[nodiscard]] std::vector<eval::State> StatesOf(const Frontier& frontier);

// Values that are equal in both become those of the first one, so that nobody compares them again.
void ShareEqual(const eval::State& known, eval::State& state);

// Of equal states that owe the same one is kept, in the place of the first: the preferred one.
// The candidates before `begin` take no part.
void MergeEqual(Frontier& frontier, std::size_t begin = 0);

}  // namespace kelpie::refine
