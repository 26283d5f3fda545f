#include "impl/main/run_directory.h"

#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

#include "trace/io/output_plan.h"

namespace kelpie::cluster {
namespace {

namespace fs = std::filesystem;

// A run consists of run.json and of traces named NODE.INCARNATION.FORMAT.
bool IsPartOfRun(const fs::path& path) {
  if (path.filename() == "run.json") return true;
  const std::string incarnation = path.stem().extension().string();
  std::error_code error;
  return (path.extension() == ".ktrace" || path.extension() == ".jsonl") && incarnation.size() > 1 &&
         incarnation.find_first_not_of("0123456789", 1) == std::string::npos &&
         fs::exists(path.parent_path() / "run.json", error);
}

}  // namespace

std::string RunDirectory::CheckTarget() const {
  std::error_code error;
  const fs::path target = options_.path;
  if (!fs::exists(target, error)) return error ? "cannot look at " + options_.path + ": " + error.message() : "";
  if (!fs::is_directory(target, error)) return options_.path + " is not a directory; name another with --out";
  fs::directory_iterator entries(target, error);
  if (error) return "cannot read " + options_.path + ": " + error.message();
  for (const fs::directory_entry& entry : entries) {
    if (!options_.force)
      return options_.path + " is not empty; name another with --out, or replace the run with --force";
    if (!fs::is_regular_file(entry.symlink_status(error)) || !IsPartOfRun(entry.path())) {
      return options_.path + " holds " + entry.path().filename().string() +
             ", which is no part of a simulated run; --force replaces runs only";
    }
  }
  return "";
}

std::string RunDirectory::Open() {
  if (options_.path.empty()) return "no directory to write to; name one with --out";
  if (std::string problem = CheckTarget(); !problem.empty()) return problem;
  trace::io::OutputPlan plan;
  plan.AddInput(options_.input_file);
  plan.AddOutput({"--out", options_.path, trace::io::PlannedOutput::Kind::kFolder});
  if (const trace::Status safe = plan.Check(); !safe.ok()) return safe.error().Render();
  auto folder = trace::io::TemporaryPath::CreateFor(options_.path, trace::io::TemporaryPath::Kind::kFolder);
  if (!folder.ok()) return folder.error().Render();
  folder_.emplace(std::move(*folder));
  trace::record::RecorderOptions options;
  options.directory = folder_->path();
  options.header = header_;
  options.json_lines = options_.json_lines;
  auto recorder = trace::record::Recorder::Create(options);
  if (!recorder.ok()) return recorder.error().Render();
  recorder_ = std::move(recorder.value());
  return "";
}

void RunDirectory::Take(trace::Event&& event) {
  if (!failure_.empty()) return;
  const auto id = recorder_->Record(std::move(event));
  if (!id.ok()) failure_ = id.error().Render();
}

void RunDirectory::Discard() {
  recorder_.reset();
  folder_.reset();
}

std::string RunDirectory::Publish(const std::string& run_json) {
  if (failure_.empty()) {
    const trace::Status closed = recorder_->Close();
    if (!closed.ok()) failure_ = closed.error().Render();
  }
  if (!failure_.empty()) return failure_;
  const fs::path partial = folder_->path();
  {
    std::ofstream file(partial / "run.json", std::ios::binary);
    file << run_json;
    file.close();
    if (!file) return "cannot write " + (partial / "run.json").string();
  }
  // Checked when the run was opened, and again: only files of an older run are removed.
  if (std::string problem = CheckTarget(); !problem.empty()) return problem;
  const trace::Status committed = folder_->Commit();
  folder_.reset();  // and with it the files of the older run
  return committed.ok() ? "" : committed.error().Render();
}

}  // namespace kelpie::cluster
