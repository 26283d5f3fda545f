#include "trace/io/output_plan.h"

#include <unistd.h>

#include <filesystem>
#include <system_error>
#include <utility>

#include "trace/file/log/log_folder.h"
#include "trace/io/file_content.h"

namespace kelpie::trace::io {

namespace {

constexpr const char* kNameAnother = "name another output; nothing was written";

Error Refusal(const PlannedOutput& output, const std::string& problem, std::string hint = kNameAnother) {
  return {.kind = ErrorKind::kCannotWrite,
          .place = {.file = output.path},
          .message = output.option + " " + problem,
          .hint = std::move(hint)};
}

// Both paths are absolute and without links.
bool IsInFolder(const std::string& path, const std::string& folder) {
  return path.starts_with(folder) && (path.size() == folder.size() || path[folder.size()] == '/' || folder == "/");
}

// What the existing file is, if an output of this kind must not replace it; else null.
const char* ProtectedContent(const PlannedOutput& output) {
  using Kind = PlannedOutput::Kind;
  switch (ContentOf(output.path)) {
    case FileContent::kEmpty:
    case FileContent::kReport:
    case FileContent::kResult: return nullptr;
    case FileContent::kTrace: return output.kind == Kind::kReport ? "a trace" : nullptr;
    case FileContent::kForeign: return output.kind == Kind::kOfTlc ? nullptr : "a file that Kelpie did not write";
    case FileContent::kSpecification: return "a specification";
    case FileContent::kModelFile: return "a model file";
    case FileContent::kUnreadable: return "a file that cannot be read";
  }
  return nullptr;
}

Status CheckExisting(const PlannedOutput& output, const Destination& destination) {
  if (output.kind == PlannedOutput::Kind::kFolder) {
    if (!destination.identity || destination.identity != IdentityOf(".")) return {};
    return Refusal(output, "would replace the current folder");
  }
  const char* const content = destination.kind == Destination::Kind::kRegular ? ProtectedContent(output) : nullptr;
  if (content == nullptr) return {};
  return Refusal(output, std::string("would replace ") + content,
                 "if the name of the output was left out, add it; to replace this file, remove it first");
}

}  // namespace

OutputPlan::Input OutputPlan::Examine(const std::string& path) {
  std::error_code error;
  return {path, IdentityOf(path), std::filesystem::weakly_canonical(std::filesystem::absolute(path, error), error)};
}

void OutputPlan::AddInput(const std::string& path) {
  if (path.empty()) return;
  const std::lock_guard lock(mutex_);
  inputs_.push_back(Examine(path));
}

void OutputPlan::AddTraceInput(const std::string& path) {
  if (path == "-") {
    const std::lock_guard lock(mutex_);
    inputs_.push_back({"standard input", IdentityOf(STDIN_FILENO), ""});
    return;
  }
  AddInput(path);
  for (const std::string& file : file::LogNamedFiles(path)) AddInput(file);
}

void OutputPlan::AddOutput(PlannedOutput output) {
  if (output.path.empty()) return;
  const bool is_standard_output = output.kind == PlannedOutput::Kind::kTrace && output.path == "-";
  Result<Destination> destination =
      is_standard_output ? Destination{Destination::Kind::kStandardOutput, "-", IdentityOf(STDOUT_FILENO)}
                         : FindDestination(output.path);
  const std::lock_guard lock(mutex_);
  if (destination.ok()) {
    outputs_.push_back({std::move(output), std::move(*destination)});
  } else if (!failure_) {
    failure_ = destination.TakeError();
  }
}

Status OutputPlan::CheckInput(const Output& output, const Input& input) {
  const bool is_same_file = input.identity && input.identity == output.destination.identity;
  if (is_same_file || input.resolved_path == output.destination.path) {
    return Refusal(output.planned, "would replace " + input.path + ", which this call reads");
  }
  if (output.planned.kind == PlannedOutput::Kind::kFolder && IsInFolder(input.resolved_path, output.destination.path)) {
    return Refusal(output.planned, "would replace a folder that holds " + input.path + ", which this call reads");
  }
  return {};
}

Status OutputPlan::CheckPair(const Output& output, const Output& other) {
  const Destination& own = output.destination;
  if (own.is_stream() || other.destination.is_stream()) return {};  // one text follows the other
  const bool is_folder = output.planned.kind == PlannedOutput::Kind::kFolder;
  const bool collides = own.path == other.destination.path ||
                        (own.identity && own.identity == other.destination.identity) ||
                        (is_folder && IsInFolder(other.destination.path, own.path));
  if (!collides) return {};
  return Refusal(output.planned, "would replace " + other.planned.path + ", which " + other.planned.option + " writes");
}

Status OutputPlan::Check() const {
  const std::lock_guard lock(mutex_);
  if (failure_) return *failure_;
  for (const Output& output : outputs_) {
    for (const Input& input : inputs_) {
      if (Status safe = CheckInput(output, input); !safe.ok()) return safe;
    }
    for (const Output& other : outputs_) {
      if (&other == &output) continue;
      if (Status safe = CheckPair(output, other); !safe.ok()) return safe;
      if (other.planned.updated_input.empty()) continue;
      if (Status safe = CheckInput(output, Examine(other.planned.updated_input)); !safe.ok()) return safe;
    }
    if (Status safe = CheckExisting(output.planned, output.destination); !safe.ok()) return safe;
  }
  return {};
}

Status OutputPlan::CheckDataRead(const std::string& path) {
  const std::lock_guard lock(mutex_);
  for (const Output& output : outputs_) {
    Status safe = CheckInput(output, Examine(path));
    if (safe.ok()) continue;
    failure_ = safe.error();
    return safe;
  }
  return {};
}

Status OutputPlan::CheckDataWrite(const std::string& path) const {
  Result<Destination> destination = FindDestination(path);
  if (!destination.ok()) return destination.TakeError();
  const Output data{{.option = "the specification", .path = path}, std::move(*destination)};
  const std::lock_guard lock(mutex_);
  for (const Input& input : inputs_) {
    if (Status safe = CheckInput(data, input); !safe.ok()) return safe;
  }
  for (const Output& output : outputs_) {
    if (Status safe = CheckPair(data, output); !safe.ok()) return safe;
  }
  return {};
}

}  // namespace kelpie::trace::io
