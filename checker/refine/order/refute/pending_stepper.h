// The easier problem that a Refuter solves: the footprint and the steps that each item has in it.
//
//   PendingStepper steps(setup, {.suspect = &explanation});
//   steps.Describe(item);
//   const Frontier next = steps.After(state, item);
//
// Every order that the specification explains is explained here, too. No invariant or property is checked but the
// suspected one. With a focus, only the items near it are checked against that, and the others are relaxed
// (relaxed_step.h). Hidden steps that are split into parts keep their guards and lose their bounds.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/refine/event_stepper.h"
#include "checker/refine/footprint/hidden_parts.h"
#include "checker/refine/order/refute/access_index.h"

namespace kelpie::refine {

struct Relaxation {
  const Explanation* suspect = nullptr;  // if it names an invariant or a property, that one is checked
  // The invariant is checked in the last state alone, so it makes no items conflict.
  bool checks_at_end = false;
  bool splits_hidden = false;
  std::optional<std::uint64_t> focus = std::nullopt;  // the index of an event
  std::uint64_t radius = 0;                           // so many events before the focus are near it
};

class PendingStepper {
 public:
  PendingStepper(const OrderSetup& setup, const Relaxation& relaxation);

  // Sets what the item needs for its steps, and its footprint.
  void Describe(PendingItem& item);
  [[nodiscard]] Frontier After(const eval::State& state, const PendingItem& item);
  // No successor has been missed since the last Reset().
  [[nodiscard]] bool is_exact() const { return steps_.incomplete() == nullptr && !steps_.error() && !has_failed_; }
  void Reset();

  // The suspected property makes all writers of a variable conflict.
  [[nodiscard]] bool is_property_wide() const { return is_property_wide_; }
  [[nodiscard]] const OrderSetup& setup() const { return setup_; }
  [[nodiscard]] Stepper& stepper() { return stepper_; }
  [[nodiscard]] std::uint64_t hidden_step_count() { return steps_.hidden().step_count(); }
  // Empty: they cannot all be listed.
  [[nodiscard]] std::vector<eval::State> InitialStates(ItemReader& reader);

 private:
  [[nodiscard]] bool ChecksSuspect(const PendingItem& item) const;

  Relaxation relaxation_;
  OrderSetup setup_;  // without the properties that are not checked at every step
  Stepper stepper_;
  EventStepper steps_;
  FootprintFinder finder_;
  std::vector<Footprint> properties_;
  std::optional<HiddenParts> hidden_parts_;
  bool is_property_wide_ = false;
  bool has_failed_ = false;
  // With a focus.
  std::optional<eval::Evaluator> suspect_evaluator_;
  Footprint suspect_reads_;
};

}  // namespace kelpie::refine
