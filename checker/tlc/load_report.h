// Kelpie's diagnostics in the layout of SANY and TLC, from which editors take the places.
#pragma once

#include "checker/tlc/messages.h"
#include "checker/tlc/model_loading.h"

namespace kelpie::tlc {

// Prints what SANY would: the files, and the errors and warnings of the modules.
void ReportModules(const LoadedModel& loaded, Messages& messages);

// Prints all from the start of parsing to the errors of the model file. Returns kExitSuccess if there is a program.
[[nodiscard]] ExitCode ReportLoading(const LoadedModel& loaded, Messages& messages);

}  // namespace kelpie::tlc
