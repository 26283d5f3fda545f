// Takes an argument from the name of a line's file, where each file is the log of one process.
#pragma once

#include "checker/init/proposal/rule_choices.h"
#include "checker/init/trial/trials.h"

namespace kelpie::init {

// For each set of processes, gives the file to the parameters that no field gives, if the replay confirms that. A field
// with one value in several files does not name their writers.
void TakeArgumentsFromFiles(const Inputs& inputs, const RuleChoices& choices, Trials& trials, Draft& draft);

}  // namespace kelpie::init
