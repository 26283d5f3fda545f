// The inputs and outputs of one call, checked against each other before anything is written.
//
//   OutputPlan plan;
//   plan.AddTraceInput("run-7");
//   plan.AddOutput({.option = "--junit", .path = "report.xml"});
//   if (Status safe = plan.Check(); !safe.ok()) ... exit 3 ...
//
// Files are compared by device and inode, so links and other spellings of a path make no difference. An empty path
// stands for an option that was not given, and is ignored. Threads: any.
#pragma once

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "trace/io/destination.h"
#include "trace/value/result.h"

namespace kelpie::trace::io {

struct PlannedOutput {
  enum class Kind : std::uint8_t {
    kReport,  // replaces only an empty file, or an earlier output of Kelpie that is no trace
    kTrace,   // also replaces a trace that Kelpie wrote; "-" is standard output
    kFolder,  // is replaced as a whole, so it contains no input and no other output
    kOfTlc,   // has no form to know it by, so as in TLC it replaces any file but a specification or a model file
  };
  std::string option;  // names the output in messages
  std::string path;
  Kind kind = Kind::kReport;
  std::string updated_input;  // an input that this output alone may replace: --checkpoint F --resume F
};

class OutputPlan {
 public:
  void AddInput(const std::string& path);
  // A trace file, a folder of trace files, or "-" for standard input.
  void AddTraceInput(const std::string& path);
  void AddOutput(PlannedOutput output);

  // Fails if an output would replace an input, another output, or a file that its kind must not replace.
  // Cost: O(outputs * (inputs + outputs)), and a read of the start of each existing output.
  [[nodiscard]] Status Check() const;

  // For a data file that a specification is about to read. Fails if it is an output; from then on Check fails too.
  [[nodiscard]] Status CheckDataRead(const std::string& path);
  // For a data file that a specification is about to write. Fails if it is an input or an output.
  [[nodiscard]] Status CheckDataWrite(const std::string& path) const;

 private:
  struct Input {
    std::string path;
    std::optional<FileIdentity> identity;
    std::string resolved_path;
  };
  struct Output {
    PlannedOutput planned;
    Destination destination;
  };

  [[nodiscard]] static Input Examine(const std::string& path);
  [[nodiscard]] static Status CheckInput(const Output& output, const Input& input);
  [[nodiscard]] static Status CheckPair(const Output& output, const Output& other);

  mutable std::mutex mutex_;
  std::vector<Input> inputs_;
  std::vector<Output> outputs_;
  std::optional<Error> failure_;
};

}  // namespace kelpie::trace::io
