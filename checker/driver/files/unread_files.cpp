#include "checker/driver/files/unread_files.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "trace/file/log/related_logs.h"
#include "trace/file/run.h"
#include "trace/file/trace_reader.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::driver {

namespace {

using EntryPaths = std::set<std::string>;

// The name with a star for each number, which may be a process id or a date and so differ in the next run.
std::string WithoutNumbers(const std::string& name) {
  std::string pattern;
  for (const char c : name) {
    const bool is_digit = trace::IsDigit(c);
    if (!is_digit || !pattern.ends_with('*')) pattern += is_digit ? '*' : c;
  }
  return pattern.find_first_not_of("*.-_") == std::string::npos ? name : pattern;
}

// Adds patterns that match all of `skipped`, and none of `kept`.
std::vector<std::string> CoverEntries(std::vector<std::string> patterns, const EntryPaths& skipped,
                                      const EntryPaths& kept) {
  for (const std::string& path : skipped) {
    if (trace::file::MatchesFileName(patterns, path)) continue;
    const std::string name = std::filesystem::path(path).filename().string();
    const std::vector<std::string> wide = {WithoutNumbers(name)};
    const auto matches = [&](const std::string& other) { return trace::file::MatchesFileName(wide, other); };
    patterns.push_back(matches(path) && std::ranges::none_of(kept, matches) ? wide.front() : name);
  }
  return patterns;
}

std::string IgnoredFilesText(const std::vector<std::string>& patterns) {
  const auto quoted = [](const std::string& pattern) { return trace::QuotedString(pattern); };
  return "\nIgnoredFiles == {" + trace::Joined(patterns, ", ", quoted) + "}";
}

// Whether a rule takes a line of the file, or of a file in the folder. What follows an error is no text.
bool HasStepLine(const std::string& path, TraceInput& input) {
  std::error_code ignored;
  for (std::filesystem::recursive_directory_iterator entry(path, ignored), end; entry != end;
       entry.increment(ignored)) {
    if (entry->is_regular_file(ignored) && HasStepLine(entry->path().string(), input)) return true;
  }
  if (!std::filesystem::is_regular_file(path, ignored) || !trace::file::MayBeLog(path)) return false;
  const trace::file::ReaderOptions& of_logs = input.reading().lanes.reader;
  trace::Result<trace::file::TraceReader> reader =
      trace::file::TraceReader::Open(path, {.is_foreign = true,
                                            .unpacked_bytes_max = of_logs.unpacked_bytes_max,
                                            .is_verbatim = of_logs.is_verbatim,
                                            .allows_plain_clocks = true,
                                            .reads_field = of_logs.reads_field});
  const trace::file::IsStep is_step = input.StepTest();
  for (trace::file::LocatedEvent line; trace::file::TryNext(reader, line);) {
    if (is_step(line)) return true;
  }
  return false;
}

}  // namespace

void OfferIgnoredFiles(LogSurvey& survey, Attempt& attempt) {
  if (!survey.is_folder() || survey.options().maps.empty()) return;
  EntryPaths unread;
  EntryPaths empty;
  for (const trace::Doubt& doubt : attempt.cases.front().result.doubts) {
    if (doubt.place.file == survey.path() || trace::IsAccepted(survey.options().accepted_doubts, doubt.code)) continue;
    if (doubt.is(trace::DoubtKind::kEmptyLog)) empty.insert(doubt.place.file);
    // The rings of a recorder have a remedy of their own.
    const bool is_folder = doubt.is(trace::DoubtKind::kUnreadFolder) && doubt.key.empty();
    if (is_folder || doubt.is(trace::DoubtKind::kUnreadFile)) unread.insert(doubt.place.file);
  }
  if (unread.empty() && empty.empty()) return;
  EntryPaths with_steps;
  std::erase_if(unread, [&](const std::string& path) {
    return HasStepLine(path, *attempt.input) && with_steps.insert(path).second;
  });
  EntryPaths kept = with_steps;
  for (const trace::file::Log& log : survey.Logs(*attempt.input)) kept.insert(log.path);
  const std::optional<std::vector<std::string>>& declared = attempt.input->reading().lanes.reader.ignored_files;
  const std::vector<std::string> patterns = CoverEntries(declared.value_or(std::vector<std::string>()), unread, kept);
  // A followed folder, and one with traces that have headers, is read by the names of its files.
  const bool reads_others = !declared && !survey.options().follow && !attempt.has_header;
  for (report::CheckCase& c : attempt.cases) {
    trace::Doubts doubts = c.result.doubts;
    for (trace::Doubt& doubt : doubts) {
      const bool is_about_entry = doubt.is(trace::DoubtKind::kUnreadFile) || doubt.is(trace::DoubtKind::kEmptyLog) ||
                                  doubt.is(trace::DoubtKind::kUnreadFolder);
      if (!is_about_entry) continue;
      const bool has_steps = with_steps.contains(doubt.place.file);
      if (has_steps) doubt.message = "the file was not read because of its name, although a rule takes lines of it";
      if (has_steps && doubt.is(trace::DoubtKind::kUnreadFolder)) {
        doubt.message = "the subfolder was not read, although a rule takes lines of its files";
        doubt.cure = "move its logs beside the others; if they are of another run, move it out of this folder";
      } else if (has_steps && !reads_others) {
        doubt.cure = "name the file like the other logs";
      } else if (has_steps || unread.contains(doubt.place.file)) {
        doubt.cure = "say in the mapping which files and subfolders are no logs" +
                     std::string(reads_others ? "; all other files are then read:" : ":") + IgnoredFilesText(patterns);
      } else if (empty.contains(doubt.place.file)) {
        doubt.cure = "bring the lines of its writer; if it never has a step, say so in the mapping:" +
                     IgnoredFilesText(CoverEntries(patterns, empty, kept));
      }
    }
    c.result.SetDoubts(std::move(doubts));
  }
}

}  // namespace kelpie::driver
