#include "trace/cli/trace_output.h"

#include <unistd.h>

#include <filesystem>
#include <system_error>
#include <utility>

#include "trace/file/file_access.h"
#include "trace/file/run.h"
#include "trace/io/output_plan.h"

namespace kelpie::trace::cli {

namespace fs = std::filesystem;

file::Format FormatOf(const WriteOptions& options, const std::string& path) {
  if (options.format == "ktrace") return file::Format::kKtrace;
  if (options.format == "jsonl") return file::Format::kJsonLines;
  if (options.format == "itf") return file::Format::kItf;
  return file::FormatOfName(path);
}

Result<TraceOutput> TraceOutput::Create(const WriteOptions& options, const std::string& path, const Header& header,
                                        const std::set<std::string>& variables) {
  const file::Format format = FormatOf(options, path);
  if (path == "-" && format == file::Format::kKtrace && isatty(STDOUT_FILENO) != 0) {
    return Error{.kind = ErrorKind::kCannotWrite,
                 .message = "a .ktrace file is binary and is not written to a terminal",
                 .hint = "name a file, or redirect standard output"};
  }
  TraceOutput output;
  std::string target = path;
  if (path != "-") {
    output.file_ = std::make_unique<io::OutputFile>(path);
    Result<std::string> name = output.file_->NameForWriter();
    if (!name.ok()) return name.TakeError();
    target = std::move(*name);
  }
  if (format == file::Format::kItf) {
    Result<file::ItfWriter> itf = file::ItfWriter::Create(target, header, variables);
    if (!itf.ok()) return file::ErrorAt({.file = path}, itf.TakeError());
    output.itf_ = std::move(*itf);
  } else {
    file::WriterOptions writer_options{.format = format, .any_first_seq = true};
    if (options.zstd) writer_options.compression = file::Compression::kZstd;
    writer_options.compression_level = options.zstd_level;
    writer_options.block_bytes = options.block_bytes;
    writer_options.index_interval = options.index_interval;
    Result<file::TraceWriter> writer = file::TraceWriter::Create(target, header, writer_options);
    if (!writer.ok()) return file::ErrorAt({.file = path}, writer.TakeError());
    output.writer_ = std::move(*writer);
  }
  return output;
}

Status TraceOutput::AtPath(Status status) const {
  if (status.ok()) return status;
  return file::ErrorAt({.file = file_ ? file_->path() : "standard output"}, status.TakeError());
}

Status TraceOutput::Append(const Event& event) { return AtPath(itf_ ? itf_->Append(event) : writer_->Append(event)); }

Status TraceOutput::Commit() {
  Status closed = itf_ ? itf_->Close() : writer_->Close();
  return AtPath(closed.ok() && file_ ? file_->Commit() : std::move(closed));
}

std::string ConvertedPath(const std::string& input, const WriteOptions& options) {
  const bool is_binary = file::FormatOfName(input) == file::Format::kKtrace;
  const bool to_binary = options.format.empty() ? !is_binary || options.zstd : options.format == "ktrace";
  const char* extension = options.format == "itf" ? ".itf.json" : to_binary ? ".ktrace" : ".jsonl";
  return (fs::path(options.to) / fs::path(input).filename().replace_extension(extension)).string();
}

Status CheckTraceOutputs(const ReadOptions& read, const WriteOptions& write, bool is_merge) {
  constexpr auto kTrace = io::PlannedOutput::Kind::kTrace;
  io::OutputPlan plan;
  for (const std::string& path : read.paths) plan.AddTraceInput(path);
  std::error_code error;
  if (is_merge || read.paths[0] == "-" || !fs::is_directory(read.paths[0], error)) {
    plan.AddOutput({is_merge ? "--out" : "the converted trace", write.to, kTrace});
    return plan.Check();
  }
  Result<std::vector<std::string>> files = file::OpenRun(read.paths[0]);
  if (!files.ok()) return files.TakeError();
  for (const std::string& file : *files) {
    plan.AddOutput({"the conversion of " + file, ConvertedPath(file, write), kTrace});
  }
  return plan.Check();
}

void DetectStandardOutput(WriteOptions& options) {
  if (options.to == "-") return;
  const Result<io::Destination> destination = io::FindDestination(options.to);
  if (!destination.ok() || destination->kind != io::Destination::Kind::kStandardOutput) return;
  const file::Format format = FormatOf(options, options.to);
  options.format = format == file::Format::kKtrace ? "ktrace" : format == file::Format::kItf ? "itf" : "jsonl";
  options.to = "-";
}

}  // namespace kelpie::trace::cli
