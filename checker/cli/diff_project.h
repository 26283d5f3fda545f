// The [[diff]] tables of the project file, as command lines of `kelpie diff`.
//
//   const auto jobs = MakeDiffJobs(command_line, {argv + 1, argv + argc});
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/ci/expected.h"
#include "checker/ci/project_results.h"
#include "checker/cli/diff_arguments.h"
#include "checker/report/results.h"

namespace kelpie::cli {

struct DiffJob {
  std::string name;
  std::unique_ptr<DiffArguments> arguments;
  report::ProjectInputs inputs;
  ci::InputDigests digests;  // for the modules, which only the comparison finds
};

// `words`: the command line, whose options replace the keys of every diff.
[[nodiscard]] ci::Expected<std::vector<DiffJob>> MakeDiffJobs(const DiffArguments& command_line,
                                                              const std::vector<std::string>& words);

}  // namespace kelpie::cli
