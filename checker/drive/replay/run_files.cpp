#include "checker/drive/replay/run_files.h"

#include <filesystem>
#include <fstream>
#include <utility>

#include "checker/base/assert.h"
#include "checker/driver/trace_check.h"
#include "checker/refine/explain/abridged_text.h"
#include "trace/file/json_write.h"

namespace kelpie::drive {

namespace {

// An event with `steps` has no action of its own.
void NameRejectedStep(refine::CheckResult& result) {
  if (!result.failed_at || !result.failed_at->action.empty() || result.explanations.empty()) return;
  result.failed_at->action = result.explanations.front().action;
  for (const auto& [name, value] : result.explanations.front().arguments)
    result.failed_at->arguments.emplace_back(name, refine::AbridgedText(value));
}

}  // namespace

RunFiles::RunFiles(std::string folder) : folder_(std::move(folder)) {
  if (folder_.empty()) {
    auto made = trace::io::TemporaryPath::CreateScratchFolder();
    if (made.ok()) staging_ = temporary_.emplace(std::move(*made)).path() + "/";
    if (!made.ok()) error_ = made.error().Render();
    return;
  }
  final_ = (std::filesystem::path(folder_) / "").string();
  error_ = os::WhyNotWritten(folder_);
  if (!error_.empty()) {
    error_ += "; name a folder that is new or empty";
    return;
  }
  staging_ = kept_.emplace(folder_).fresh() + "/";
  if (kept_->fresh().empty()) error_ = kept_->Commit({});
}

std::string RunFiles::Write(const std::string& name, const std::string& text) {
  if (!error_.empty()) return "";
  std::ofstream file(staging_ + name, std::ios::binary);
  file << text;
  file.close();
  if (!file) error_ = "cannot write " + (kept_ ? final_ : staging_) + name;
  names_.push_back(name);
  return staging_ + name;
}

std::string RunFiles::Save(const std::string& name, const trace::Header& header,
                           const std::vector<trace::Event>& events) {
  std::string text;
  trace::file::AppendJson(header, text);
  for (const trace::Event& event : events) trace::file::AppendJson(event, text += '\n');
  return Write(name, text + "\n");
}

report::CheckCase RunFiles::Check(const std::string& name, const CheckOptions& options) const {
  std::vector<report::CheckCase> cases = driver::CheckTrace(staging_ + name, options);
  KELPIE_ASSERT(cases.size() == 1, "a run has one specification");
  report::CheckCase& c = cases.front();
  NameRejectedStep(c.result);
  Rename(c);
  return std::move(c);
}

void RunFiles::Rename(report::CheckCase& c) const {
  const auto rename = [this](std::string& text) {
    for (std::size_t at = text.find(staging_); at != std::string::npos; at = text.find(staging_, at + final_.size()))
      text.replace(at, staging_.size(), final_);
  };
  rename(c.trace);
  if (c.result.failed_at) rename(c.result.failed_at->file);
  if (c.result.bad_input) rename(c.result.bad_input->hint);
  for (refine::Explanation& explanation : c.result.explanations) {
    for (refine::Writer& writer : explanation.written_by) rename(writer.event.file);
    for (refine::BlamedElement& element : explanation.elements) rename(element.event.file);
    if (explanation.last_held) rename(explanation.last_held->event.file);
    if (!explanation.entity) continue;
    for (refine::EventReference& event : explanation.entity->events) rename(event.file);
  }
  trace::Doubts doubts = c.result.doubts;
  for (trace::Doubt& doubt : doubts) {
    rename(doubt.place.file);
    rename(doubt.message);
  }
  c.result.SetDoubts(std::move(doubts));
  for (refine::EventReference& event : c.owed_since) rename(event.file);
  for (observe::IgnoredLines& lines : c.ignored) rename(lines.file);
}

std::vector<std::string> RunFiles::Commit() {
  if (!kept_ || !error_.empty()) return {};
  error_ = kept_->Commit(names_);
  std::vector<std::string> paths;
  paths.reserve(names_.size());
  for (const std::string& name : names_) paths.push_back(final_ + name);
  return paths;
}

}  // namespace kelpie::drive
