#include "checker/cli/older_reports.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <ostream>
#include <string_view>
#include <system_error>

#include "checker/ci/project.h"
#include "trace/value/printable.h"

namespace kelpie::cli {

namespace {

namespace fs = std::filesystem;

bool IsReportOption(std::string_view word) {
  constexpr std::array<std::string_view, 6> kOptions = {"--junit", "--html",     "--sarif",
                                                        "--lcov",  "--markdown", "--save-json"};
  return std::ranges::find(kOptions, word) != kOptions.end();
}

bool IsOwnReport(const fs::path& file) {
  std::string start(1024, '\0');
  std::ifstream(file, std::ios::binary).read(start.data(), std::ssize(start));
  const auto has = [&](std::string_view text) { return start.find(text) != std::string::npos; };
  return start.starts_with("<!-- kelpie report -->") || has("<testsuites name=\"kelpie") ||
         (start.starts_with('{') && (has("\"kelpie.check/") || has("\"kelpie.diff") || has("\"Kelpie\""))) ||
         (start.starts_with("<!DOCTYPE html>") && has("--soft:")) || (start.starts_with("TN:\nSF:") && has(".tla\n"));
}

// Only a JSON result is ever read from a folder.
bool MayBeInput(const fs::path& file, const std::string& word) {
  std::error_code error;
  const fs::path input = fs::canonical(word, error);
  if (error) return false;
  return fs::equivalent(file, input, error) ||
         (file.extension() == ".json" && std::ranges::mismatch(input, file).in1 == input.end());
}

}  // namespace

void RemoveOlderReports(const std::vector<std::string>& words, const std::string& project_file, std::ostream& err) {
  std::vector<std::string> reports;
  std::vector<std::string> given;
  std::vector<std::string> others;
  for (std::size_t i = 0; i < words.size(); ++i) {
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
    if (error || !fs::is_regular_file(file, error) || !IsOwnReport(file) ||
        std::ranges::any_of(others, [&](const std::string& word) { return MayBeInput(file, word); }))
      continue;
    err << (fs::remove(file, error) ? "note: removed " : "warning: cannot remove ") << trace::PrintableLine(report)
        << ", which is the report of an earlier call\n";
  }
}

}  // namespace kelpie::cli
