// The behavior that leads to a candidate, kept for who wants a witness (--witness) or a page (--html).
//
//   Budget budget{.is_witness_wanted = true};
//   for (const WitnessStep& step : result.witness) ...        // of a trace that conforms, from the initial state on
//
// Chains share their beginnings, and a step holds only what it changed. Memory: O(changes x frontier).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/action/claimed_action.h"
#include "checker/eval/eval_types.h"
#include "checker/refine/explain/state_edits.h"
#include "trace/value/event.h"

namespace kelpie::eval {
class Evaluator;
}  // namespace kelpie::eval

namespace kelpie::refine {

enum class WitnessKind : std::uint8_t {
  kInitial,
  kStep,
  kHidden,
  kObserve,
  kLost,    // a step in the place of a `lost` event
  kEffect,  // of an operation, between its call and its return
  kPlace,   // an event that is no step, where other orders were possible: a call, a return, a loss
};
// As JSON has it: initial, step, hidden, observe, lost, effect, place.
[[nodiscard]] const char* NameOf(WitnessKind kind);

// One state of the behavior, and the step that leads to it.
struct WitnessStep {
  WitnessKind kind = WitnessKind::kInitial;
  std::uint64_t index = 0;  // of the event; of a hidden step: of the event that it came before
  trace::EventId event;     // of a step or an observation
  std::string action;       // empty: an unnamed disjunct of Next
  std::vector<std::pair<std::string, eval::Value>> arguments;
  std::vector<StateEdit> edits;  // that make the state of the one before; of the initial state: every variable
};

struct WayStep {
  WitnessKind kind = WitnessKind::kInitial;
  std::uint64_t index = 0;
  trace::EventId event;
  eval::Symbol file;  // of the event
  std::uint64_t offset = 0;
  std::uint64_t line = 0;
  std::shared_ptr<const eval::ClaimedAction> claim;  // null: any step of Next
  std::vector<StateEdit> edits;
  mutable std::shared_ptr<const WayStep> earlier;
  // The rest is set only in a way that StartWay began. Its oldest step always has `state`.
  resolve::DefinitionId action = {};
  eval::State state;                  // after the step; empty in most steps
  const WayStep* snapshot = nullptr;  // the last step up to this one that has `state`
  std::uint64_t distance = 0;         // from that step; a step with many edits counts several times
  // The variables in which the possible states after this step differ. Null: the search did not list those states.
  mutable std::shared_ptr<const std::vector<std::uint32_t>> open_slots;

  WayStep() = default;
  WayStep(const WayStep&) = delete;
  WayStep& operator=(const WayStep&) = delete;
  ~WayStep();  // a long chain without a deep stack
};
using Way = std::shared_ptr<const WayStep>;

class Inversion;
struct EventReference;

// A way without steps, which begins after `event_count` events.
[[nodiscard]] Way StartWay(const eval::State& state, std::uint64_t event_count);
// `way`, which ends in `before`, and one more step. Null: `before` is the initial state. If `kept_min` is not 0, a way
// that StartWay began keeps between one and two times that many steps.
[[nodiscard]] Way ExtendWay(const Way& way, const eval::State& before, const eval::State& after, WitnessKind kind,
                            const std::optional<eval::ClaimedAction>& claim, const EventReference& where,
                            resolve::DefinitionId action = {}, std::uint64_t kept_min = 0);
// The behavior that ends in the state `last`. Cost: each step is evaluated once more, for its action and arguments.
[[nodiscard]] std::vector<WitnessStep> WitnessOf(const Way& end, const eval::State& last, eval::Evaluator& evaluator,
                                                 Inversion& inversion);

}  // namespace kelpie::refine
