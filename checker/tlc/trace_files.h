// The files of -dumpTrace, -loadTrace and -simulate file=.
//
//   TraceFiles files(TraceFilesOf(line), spec);
//   if (!files.Prepare(plan, options)) Report(files.error());
//   ... Explore(spec, options) ...
//   for (const std::string& path : files.WriteCounterexample(result)) ...
//
// An output may replace an earlier one of its kind, but no other module and no input.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "checker/kelpie.h"
#include "checker/tlc/command_line.h"
#include "trace/io/output_plan.h"

namespace kelpie::tlc {

struct TraceFileOptions {
  struct File {
    std::string format;
    std::string path;
  };
  std::vector<File> dumped;
  File loaded;                             // an empty path: none
  std::string behavior_prefix;             // behaviors go to PREFIX_WORKER_NUMBER; empty: nowhere
  std::uint64_t behaviors_per_worker = 0;  // 0: all are of worker 0
};

[[nodiscard]] TraceFileOptions TraceFilesOf(const CommandLine& line);
// Names a format that is not supported; empty: there is none.
[[nodiscard]] std::string UnsupportedFormat(const TraceFileOptions& options);

class TraceFiles {
 public:
  // `spec` and `plan` must outlive it.
  TraceFiles(TraceFileOptions options, const Spec& spec, trace::io::OutputPlan& plan)
      : options_(std::move(options)), program_(*spec.program), plan_(plan) {}

  // Tests the outputs, reads the input, and sets the callbacks of `explore`, which refer to this object.
  [[nodiscard]] bool Prepare(ExploreOptions& explore);
  // Returns the files that were written: none if the result has no trace.
  std::vector<std::string> WriteCounterexample(const explore::ExploreResult& result);

  // Of the first file that could not be read or written; empty: none.
  [[nodiscard]] const std::string& error() const { return error_; }
  // About what the loaded file holds and was not compared.
  [[nodiscard]] const std::vector<std::string>& warnings() const { return warnings_; }
  // Says which loaded state the specification does not allow; empty: there is none.
  [[nodiscard]] std::string ReplayMismatch(const explore::ExploreResult& result) const;

 private:
  using LoadedState = std::vector<std::pair<std::size_t, trace::Value>>;  // by slot

  bool Load();
  bool Succeeded(const trace::Status& status);
  [[nodiscard]] std::string BehaviorPath() const;
  bool MayWriteModule(const std::string& option, const std::string& path);
  void WriteBehavior(const std::vector<explore::TraceState>& behavior);

  TraceFileOptions options_;
  const program::Program& program_;
  trace::io::OutputPlan& plan_;
  std::vector<LoadedState> loaded_;
  std::uint64_t behavior_count_ = 0;
  std::vector<std::string> warnings_;
  std::string error_;
};

}  // namespace kelpie::tlc
