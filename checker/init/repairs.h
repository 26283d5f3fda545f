// Changes to the steps and constants of a draft, each kept only if a trial shows that it helps.
#pragma once

#include "checker/init/trials.h"

namespace kelpie::init {

// While the check ends with an error, tries model values for new names, the model's own constants, no vector clock,
// open arguments, and ignoring the kind of the failing line.
void RepairErrors(const Inputs& inputs, Trials& trials, Draft& draft);

// If the log is refused, tries ignoring the messages of a node to itself, and hiding actions that no line names. The
// changes are kept only if the log then conforms. Hidden steps must be needed at several places, since a single place
// may be a bug. Limit: 4 actions.
void RepairRefusal(const Inputs& inputs, Trials& trials, Draft& draft);

// Gives the node of a line to the first open parameter of its action.
void PassNodes(Trials& trials, Draft& draft);

// Narrows each rule that allows any step to an observation, or to the one action that explains its lines.
void NarrowSteps(const Inputs& inputs, Trials& trials, Draft& draft);

}  // namespace kelpie::init
