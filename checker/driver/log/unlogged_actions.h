// The actions that a mapping's Unlogged and Hidden exempt from --strict and --require-coverage, and the invariants that
// only those actions exercise.
//
//   ExemptUnloggedActions(*program, constants, *mapping, result);
//
// The name of a group of actions stands for each of them.
#pragma once

#include "checker/observe/mapping.h"
#include "checker/refine/verdict.h"

namespace kelpie::driver {

// Moves them from `vacuity.never_taken` and `vacuity.trivial_invariants` to `vacuity.unlogged`.
void ExemptUnloggedActions(const program::Program& program, const eval::ConstantValues& constants,
                           const observe::Mapping& mapping, refine::CheckResult& result);

// Adds a note for each action of Unlogged that a line took.
void NoteLoggedActions(const program::Program& program, const observe::Mapping& mapping,
                       const refine::HiddenOptions& hidden_options, refine::CheckResult& result);

}  // namespace kelpie::driver
