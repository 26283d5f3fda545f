// A run of a comparison, opened as `check` opens it, with the failures of this library.
//
//   RunInput input("run-7", options);
//   if (input.Open()) for (const std::string& file : input.spec_files()) ... StepReader::Open(input, file) ...
#pragma once

#include <string>
#include <vector>

#include "checker/diff/failure.h"
#include "checker/diff/options.h"
#include "checker/driver/input/trace_input.h"

namespace kelpie::diff {

// The text of a result that is no verdict, such as a specification with errors.
[[nodiscard]] tl::unexpected<Failure> Fail(const report::CheckCase& failed);

class RunInput {
 public:
  // `options` outlives this object.
  RunInput(std::string path, const DiffOptions& options);

  // Fails for a pipe, because a run is read more than once.
  [[nodiscard]] Result<void> Open();
  // True once after a reader failed because a reserved field turned out to be the log's own. The run must then be
  // read again, and that field no longer fails.
  [[nodiscard]] bool MustRestart() { return trace_.LearnedOwnField(); }

  [[nodiscard]] driver::TraceInput& trace() { return trace_; }
  // Empty if neither the options nor the run name a specification.
  [[nodiscard]] const std::vector<std::string>& spec_files() const { return trace_.spec_files(); }
  [[nodiscard]] const std::string& path() const { return trace_.path(); }
  [[nodiscard]] const DiffOptions& options() const { return options_; }
  [[nodiscard]] const trace::Header& header() const { return header_; }

 private:
  const DiffOptions& options_;
  driver::TraceInput trace_;
  trace::Header header_;
};

}  // namespace kelpie::diff
