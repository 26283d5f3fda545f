// Which operators of Next are actions: those that name a step in reports and coverage, and those an event may claim.
//
//   NameActions(program);
//   program.FindAction("Send");      // names steps
//   program.FindClaimable("Reply");  // an event may claim it, also where another operator names the step
//
// A step is named by the last operator applied on its branch before a conjunction of actions splits the formula.
#pragma once

#include "checker/program/program.h"

namespace kelpie::program {

// Sets Program::actions, other_actions and named_conjuncts. Requires: Program::next and let_of are set.
void NameActions(Program& program);

// Names the actions again. In `Start == Move("idle", "busy")` and `Finish == Move("busy", "idle")`, Move is a helper:
// it is the only action of each of several operators, and those name the steps. TLC, and NameActions, call both Move.
// Likewise Open and Shut, and not Normal, name the steps of `Normal == (Open \/ Shut) /\ Tick`.
void NameCallersOfHelpers(Program& program);

}  // namespace kelpie::program
