// The verdicts of runs as `check` gives them, and the runs that --replay reads back.
//
//   SavedRuns saved(options, spec, files);
//   report::CheckCase c = saved.Check("run.jsonl", "seed 1, run 4", run, live);
//   const auto replay = saved.Read("failure/shrunk.jsonl", program);
//
// The header of a flaky run has the counts of its replays. Its name repeats them: ", reproduced 13 of 40".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "checker/drive/driven_spec.h"
#include "checker/drive/replay/script.h"
#include "checker/drive/run/runner.h"

namespace kelpie::drive {

struct SavedRun {
  Script script;
  std::uint64_t repeat_count = 1;  // replays that an unrepaired system is unlikely to pass
};

// What the name of a saved run says about its rate. It is empty if every replay failed.
[[nodiscard]] std::string RateText(const FailedRun& failure);

// Makes a fault of the adapter the verdict. Requires: it is no death, which a saved run shows itself.
void ReportFault(const AdapterFault& fault, const DriveOptions& options, refine::CheckResult& result,
                 std::optional<refine::EventReference> last);

class SavedRuns {
 public:
  // All outlive the object.
  SavedRuns(const DriveOptions& options, const DrivenSpec& spec, RunFiles& files)
      : options_(options), spec_(spec), files_(files) {}

  // `failure` gives the counts of the replays, if there were any.
  void Save(const std::string& file, const std::string& name, const std::vector<trace::Event>& events,
            const FailedRun& failure = {});
  // Saves a run and checks the file. `live`: the result that the run got while it was made.
  [[nodiscard]] report::CheckCase Check(const std::string& file, const std::string& name, const Run& run,
                                        const refine::CheckResult& live, const FailedRun& failure = {});
  [[nodiscard]] tl::expected<SavedRun, driver::StreamError> Read(const std::string& file,
                                                                 const program::Program& program) const;

 private:
  const DriveOptions& options_;
  const DrivenSpec& spec_;
  RunFiles& files_;
};

}  // namespace kelpie::drive
