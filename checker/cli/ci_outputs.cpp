#include "checker/cli/ci_outputs.h"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include "checker/ci/formats.h"
#include "checker/cli/verb_support.h"
#include "trace/io/program.h"

namespace kelpie::cli {

void CreateFolderOfReport(const std::string& path) {
  std::error_code ignored;
  std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
}

void CiOutputs::AddOptions(trace::options::Command& command, bool with_junit_and_html) {
  const auto add = [&](const char* option, decltype(File::render) render, const char* help) {
    File& file = files_.emplace_back();
    file.option = option;
    file.render = std::move(render);
    command.Add(option, file.path, help).ValueName("FILE");
  };
  command.AddFlag("--github", is_github_, "also print annotations for GitHub Actions").Excludes("--json");
  add("--markdown", &ci::Markdown, "also write a summary in Markdown");
  add("--sarif", &ci::Sarif, "also write the findings as SARIF 2.1.0");
  add("--lcov", &ci::Lcov, "also write the coverage of the specification's lines in the format of LCOV");
  if (with_junit_and_html) {
    add("--junit", &ci::JUnit, "also write the results as JUnit XML");
    const auto html = [this](const ci::Model& model) { return ci::Html(model, html_title_); };
    add("--html", html, "also write an HTML report");
    command.Add("--html-title", html_title_, "the title of the HTML report");
  }
  add("--save-json", nullptr, "also write what --json prints");
  command
      .Add("--source-root", root_, "the folder that reports name files from (default: the root of the git repository)")
      .ValueName("DIR")
      .ExistingDirectory();
}

void CiOutputs::Apply(const ci::Setting& setting) {
  const std::string value = setting.arguments.front().substr(setting.option.size() + 1);
  if (setting.option == "--html-title") html_title_ = value;
  for (File& file : files_) {
    if (file.option == setting.option) file.path = value;
  }
}

bool CiOutputs::needs_coverage() const {
  return std::ranges::any_of(files_, [](const File& file) { return file.option == "--lcov" && !file.path.empty(); });
}

bool CiOutputs::is_wanted() const { return is_github_ || !outputs().empty(); }

std::vector<trace::io::PlannedOutput> CiOutputs::outputs() const {
  std::vector<trace::io::PlannedOutput> planned;
  for (const File& file : files_) {
    if (!file.path.empty()) planned.push_back({file.option, file.path});
  }
  return planned;
}

bool CiOutputs::Open(std::ostream& err) {
  return std::ranges::all_of(
      files_, [&](File& file) { return file.path.empty() || Succeeded(file.file.emplace(file.path).Prepare(), err); });
}

std::string CiOutputs::ForLog(const std::string& text, const ci::Model& model) const {
  if (!is_github_) return text;
  trace::io::AllowAnnotations();
  return ci::WithoutWorkflowCommands(text) + ci::Annotations(model);
}

bool CiOutputs::Write(const ci::Model& model, const std::string& json, std::ostream& err) {
  bool is_written = true;
  for (File& file : files_) {
    if (file.file) is_written &= Succeeded(file.file->Write(file.render ? file.render(model) : json), err);
  }
  return is_written;
}

}  // namespace kelpie::cli
