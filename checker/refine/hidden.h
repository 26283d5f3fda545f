// Steps that nobody reports: which actions may happen unseen between two events, and how often.
//
//   HiddenOptions hidden{.actions = {{"Restock", 3}}};
//   Checker checker(program, header, constants, {.hidden = hidden}, {});
//
// docs/semantics.md: between two adjacent events each declared action may be taken up to its bound; the bound
// is part of what is claimed, so that a trace that needs more violates. `steps_max` is a budget for all of them
// together: a search that reaches it is no longer complete. A hidden step keeps the invariants and action properties,
// as any step.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/value/value.h"
#include "trace/value/event.h"

namespace kelpie::refine {

struct HiddenAction {
  static constexpr std::uint32_t kAny = UINT32_MAX;  // Nat in a mapping, and `any` after --hidden

  std::string name;
  std::uint32_t times_max = 1;  // between two adjacent events

  [[nodiscard]] bool is_unbounded() const { return times_max == kAny; }
  // As --hidden takes it: "Restock:3".
  [[nodiscard]] std::string Text() const { return name + ":" + (is_unbounded() ? "any" : std::to_string(times_max)); }
};

struct HiddenOptions {
  // Of two bounds of one action the larger one holds: they do not add up.
  void Allow(const HiddenAction& action);
  [[nodiscard]] bool has_unbounded() const;

  std::vector<HiddenAction> actions;  // each once
  std::uint64_t steps_max = 10;       // --max-hidden
  std::uint64_t listed_max = 1'000;   // --list-hidden: the result names the first so many, and counts the rest
  // A mapping's HiddenStep where no event follows. Null: every step of the actions may be hidden.
  std::shared_ptr<const observe::ObservedStep> last_rule;
};

// What was taken on the way that explains the trace; equal steps in a row are one entry.
struct HiddenUse {
  std::uint64_t before = 0;  // event
  trace::EventId before_id;
  std::string action;
  std::vector<std::pair<std::string, eval::Value>> arguments;
  std::uint64_t count = 0;
  bool is_lost = false;  // in the place of the lost event `before`
  std::string before_file = {};
  std::uint64_t before_line = 0;
};

}  // namespace kelpie::refine
