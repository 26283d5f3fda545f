#include "checker/diff/run_input.h"

#include <utility>

#include "checker/report/text.h"

namespace kelpie::diff {

namespace {

CheckOptions FollowerOptions(CheckOptions options) {
  options = driver::ForVerdictOnly(std::move(options));
  options.keeps_time_stamps = true;
  options.is_depth_first = false;
  options.is_frontier_only = true;
  options.budget.frontier_max = 1'000;  // beyond it the comparison goes on without states and guard measures
  options.budget.is_vacuity_wanted = false;
  return options;
}

}  // namespace

tl::unexpected<Failure> Fail(const report::CheckCase& failed) {
  return tl::unexpected<Failure>(
      {failed.result.bad_input ? failed.result.bad_input->code : "evaluation", report::CheckText(failed)});
}

RunInput::RunInput(std::string path, const DiffOptions& options)
    : options_(options), trace_(std::move(path), FollowerOptions(options.check)) {}

Result<void> RunInput::Open() {
  if (!trace_.is_complete_file())
    return Fail("not-a-file", path(), "this comparison reads a run more than once", "save the stream in a file");
  while (true) {
    const driver::TraceInput::Opened events = trace_.Open(driver::TraceInput::Specs::kOptional);
    if (!events && MustRestart()) continue;
    if (!events) return Fail(events.error());
    header_ = events->merged().header();
    return {};
  }
}

}  // namespace kelpie::diff
