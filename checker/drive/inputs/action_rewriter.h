// Writes a Next whose steps are those of one action, and carry the input and what the strategies want to know about it.
//
//   RewrittenAction probes = RewriteAction(form, {.lists = Rewrite::Lists::kProbes});
//   ... successor.state[probes.first_slot] is the first argument, and state[probes.guard_slot] the false guard ...
//
// The rewritten program has further variables, which a step leaves unchanged unless it has something to record. So the
// ordinary evaluator enumerates inputs, whatever form Next has.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "checker/drive/inputs/action_form.h"

namespace kelpie::drive {

struct Rewrite {
  enum class Lists : std::uint8_t {
    kSteps,        // the steps of the action
    kSolvedSteps,  // the same, where an equation gives each output from a large set its value
    kDrawnSteps,   // some steps, with drawn values for those outputs
    kProbes,       // its branches with at most one false guard, without their effects
    kFirstGuards,  // its branches up to a false guard
    kArguments,    // its branches without guards and effects
  };
  Lists lists = Lists::kSteps;
  bool is_given = false;  // only for the arguments in the state
};

struct RewrittenAction {
  // The caller puts a set of drawn values into the slot.
  struct Pool {
    program::NameId name = 0;
    std::uint32_t slot = 0;
  };

  std::shared_ptr<const program::Program> program;
  std::optional<program::ClaimPaths> paths;  // absent: every step is one of the action
  std::uint32_t first_slot = 0;              // of the arguments, in their order
  std::uint32_t given_slot = 0;              // the first of the arguments that the caller gives
  std::uint32_t guard_slot = 0;              // gets the index of the false guard's expression
  std::uint32_t output_slot = 0;             // with given arguments: gets the parameters that are outputs
  std::uint32_t drawn_slot = 0;              // becomes TRUE if a range that depends on the state was too large to list
  std::uint32_t mark_slot = 0;               // the first of one slot for each mark, which becomes TRUE
  std::vector<Pool> pools;
};

[[nodiscard]] RewrittenAction RewriteAction(const ActionForm& form, Rewrite rewrite);

}  // namespace kelpie::drive
