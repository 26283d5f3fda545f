// Tests the guesses of the draft that the search found. Each function keeps a change only if the draft explains as much
// of the log with it.
#pragma once

#include "checker/init/proposal/rule_choices.h"
#include "checker/init/trial/trials.h"

namespace kelpie::init {

// Removes the bindings that no line has confirmed, since the draft fails before them or at them.
void RemoveUntestedBindings(const Inputs& inputs, Trials& trials, Draft& draft);

// Removes the hidden actions, first values and constants that the log does not need. It also removes a hidden action
// that is needed at a single place, since that place may be a bug.
void RemoveNeedlessAssumptions(const Inputs& inputs, Trials& trials, Draft& draft);

// Ignores a kind whose action neither a name, the state nor a later line supports. Where another action fits as well,
// the one that confirms more fields wins; otherwise the rule allows both, and a note names them.
void ReviewGuessedSteps(const Inputs& inputs, RuleChoices& choices, Trials& trials, Draft& draft);

// Gives an open argument the one field with which the log is accepted.
void FillOpenArguments(const Inputs& inputs, const RuleChoices& choices, Trials& trials, Draft& draft);

// Takes each of InitialConstantRepairs that the whole sample confirms.
void FitInitialConstants(const Inputs& inputs, const RuleChoices& choices, Trials& trials, Draft& draft);

}  // namespace kelpie::init
