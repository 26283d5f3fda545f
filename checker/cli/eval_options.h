// Options of the evaluator, the same for each verb that evaluates.
#pragma once

#include <memory>

#include "checker/eval/evaluator.h"
#include "checker/os/outside.h"

namespace CLI {
class App;
}

namespace kelpie::cli {

// The options write into `options` and what is returned, both of which outlive the parsing.
[[nodiscard]] std::shared_ptr<os::OutsideOptions> AddEvalOptions(CLI::App& app, eval::EvalOptions& options);

// --library DIR, which may be given several times; `library` outlives the parsing.
void AddLibraryOption(CLI::App& app, std::vector<std::string>& library);

}  // namespace kelpie::cli
