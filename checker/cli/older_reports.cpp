#include "checker/cli/older_reports.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <ostream>
#include <string_view>
#include <system_error>

#include "checker/ci/project.h"
#include "trace/io/file_content.h"
#include "trace/io/output_file.h"
#include "trace/value/printable.h"

namespace kelpie::cli {

namespace {

namespace fs = std::filesystem;

bool IsReportOption(std::string_view word) {
  constexpr std::array<std::string_view, 6> kOptions = {"--junit", "--html",     "--sarif",
                                                        "--lcov",  "--markdown", "--save-json"};
  return std::ranges::find(kOptions, word) != kOptions.end();
}

// Only a JSON result is ever read from a folder.
bool MayBeInput(const fs::path& file, const std::string& word, bool reads_folders) {
  std::error_code error;
  const fs::path input = fs::canonical(word, error);
  if (error) return false;
  return fs::equivalent(file, input, error) ||
         (reads_folders && file.extension() == ".json" && std::ranges::mismatch(input, file).in1 == input.end());
}

}  // namespace

void RemoveOlderReports(const std::vector<std::string>& words, const std::string& project_file, std::ostream& err,
                        bool reads_folders) {
  std::vector<std::string> reports;
  std::vector<std::string> given;
  std::vector<std::string> others;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] == "--") {
      others.insert(others.end(), words.begin() + static_cast<std::ptrdiff_t>(i), words.end());
      break;
    }
    const std::size_t equals = words[i].starts_with("--") ? words[i].find('=') : std::string::npos;
    const std::string option = words[i].substr(0, equals);
    const bool is_report = IsReportOption(option);
    if (is_report) given.push_back(option);
    if (equals == std::string::npos && (is_report || option == "--source-root") && ++i == words.size()) break;
    if (option != "--source-root") (is_report ? reports : others).push_back(words[i].substr(equals + 1));
  }
  for (const auto& [option, path] : ci::ReadReportPaths(project_file)) {
    if (std::ranges::count(given, option) == 0) reports.push_back(path);
  }
  for (const std::string& report : reports) {
    std::error_code error;
    const fs::path file = fs::canonical(report, error);
    if (error || !fs::is_regular_file(file, error) || trace::io::ContentOf(file) != trace::io::FileContent::kReport ||
        std::ranges::any_of(others, [&](const std::string& word) { return MayBeInput(file, word, reads_folders); }))
      continue;
    if (!trace::io::OutputFile(report).RemoveOlder().ok())
      err << "warning: cannot remove " << trace::PrintableLine(report) << ", which is the report of an earlier call\n";
  }
}

}  // namespace kelpie::cli
