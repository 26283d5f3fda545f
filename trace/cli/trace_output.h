// A trace file that a verb writes: of any format, and there only once it is whole.
//
//   Result<TraceOutput> output = TraceOutput::Create(options, path, header, variables);
//   Status status = output->Append(event);
//   status = output->Commit();
//
// It chooses the writer for the format; io::OutputFile puts the file in place. "-" is standard output.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "trace/cli/commands.h"
#include "trace/file/itf_writer.h"
#include "trace/file/trace_writer.h"
#include "trace/io/output_file.h"

namespace kelpie::trace::cli {

class TraceOutput {
 public:
  // `variables` are those of all events; only ITF needs them.
  [[nodiscard]] static Result<TraceOutput> Create(const WriteOptions& options, const std::string& path,
                                                  const Header& header, const std::set<std::string>& variables);

  [[nodiscard]] Status Append(const Event& event);
  [[nodiscard]] Status Commit();
  // False: the format has no loop.
  bool SetLoop(std::uint64_t index) {
    if (itf_) itf_->set_loop(index);
    return itf_.has_value();
  }
  // ITF: values in states that no event gives.
  [[nodiscard]] std::uint64_t unknown_count() const { return itf_ ? itf_->unknown_count() : 0; }

 private:
  TraceOutput() = default;
  // Names the output, not its temporary file, in an error.
  [[nodiscard]] Status AtPath(Status status) const;

  std::unique_ptr<io::OutputFile> file_;  // null: standard output
  std::optional<file::TraceWriter> writer_;
  std::optional<file::ItfWriter> itf_;
};

// The format that the options ask for, or else the name.
[[nodiscard]] file::Format FormatOf(const WriteOptions& options, const std::string& path);

// The file that `convert` writes into the folder `options.to` for the file `input` of a folder.
[[nodiscard]] std::string ConvertedPath(const std::string& input, const WriteOptions& options);

// Fails if the files that `convert` or `merge` would write replace an input, each other, or a specification.
[[nodiscard]] Status CheckTraceOutputs(const ReadOptions& read, const WriteOptions& write, bool is_merge);

// Turns a path that leads to standard output, such as /dev/stdout, into "-", so that no summary is printed there.
void DetectStandardOutput(WriteOptions& options);

}  // namespace kelpie::trace::cli
