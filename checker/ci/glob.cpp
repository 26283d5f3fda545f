#include "checker/ci/glob.h"

#include <fnmatch.h>

#include <filesystem>
#include <set>
#include <system_error>
#include <utility>

namespace kelpie::ci {

namespace {

// Holds the paths that match the parts of a pattern so far.
class GlobWalk {
 public:
  explicit GlobWalk(const std::filesystem::path& start) : paths_{start.string()} {}

  void Step(const std::string& part) {
    for (const std::string& path : std::exchange(paths_, {})) {
      if (part == "**") {
        AddFoldersFrom(path);
      } else if (part.find_first_of("*?[\\") == std::string::npos) {
        AddIfPresent(std::filesystem::path(path) / part);
      } else {
        for (const std::filesystem::path& entry : List(path)) {
          if (fnmatch(part.c_str(), entry.filename().c_str(), FNM_PERIOD) == 0) paths_.insert(entry.string());
        }
      }
    }
  }

  [[nodiscard]] Expected<std::vector<std::string>> Finish(bool only_folders) const {
    if (!error_.empty()) return tl::make_unexpected(error_);
    std::vector<std::string> matches;
    for (const std::string& path : paths_) {
      if (!only_folders || IsFolder(path)) matches.push_back(path);
    }
    return matches;
  }

 private:
  static constexpr std::size_t kEntriesMax = 1'000'000;

  static std::filesystem::path OrCurrent(const std::string& path) { return path.empty() ? "." : path; }

  static bool IsFolder(const std::string& path) {
    std::error_code ignored;
    return std::filesystem::is_directory(OrCurrent(path), ignored);
  }

  // A dangling link counts as present, so that the check reports it.
  void AddIfPresent(const std::filesystem::path& path) {
    std::error_code error;
    const std::filesystem::file_type type = std::filesystem::symlink_status(path, error).type();
    if (!error) paths_.insert(path.string());
    if (type == std::filesystem::file_type::none) error_ = "cannot examine " + path.string() + ": " + error.message();
  }

  void AddFoldersFrom(const std::string& start) {
    if (!IsFolder(start)) return;
    for (std::vector<std::string> pending = {start}; !pending.empty();) {
      const std::string folder = std::move(pending.back());
      pending.pop_back();
      paths_.insert(folder);
      for (const std::filesystem::path& entry : List(folder)) {
        std::error_code ignored;
        const bool is_folder = std::filesystem::is_directory(std::filesystem::symlink_status(entry, ignored));
        if (is_folder && !entry.filename().string().starts_with('.')) pending.push_back(entry.string());
      }
    }
  }

  std::vector<std::filesystem::path> List(const std::string& folder) {
    std::vector<std::filesystem::path> entries;
    if (!error_.empty() || !IsFolder(folder)) return entries;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(OrCurrent(folder), error), end; !error && entry != end;
         entry.increment(error)) {
      if (++entry_count_ > kEntriesMax) {
        error_ = "the pattern covers more than " + std::to_string(kEntriesMax) + " files";
        break;
      }
      entries.push_back(folder / entry->path().filename());
    }
    if (error) error_ = "cannot list " + OrCurrent(folder).string() + ": " + error.message();
    return entries;
  }

  std::set<std::string> paths_;
  std::size_t entry_count_ = 0;
  std::string error_;
};

}  // namespace

Expected<std::vector<std::string>> ExpandGlob(const std::string& folder, const std::string& pattern) {
  const std::filesystem::path parts(pattern);
  GlobWalk walk(parts.is_absolute() ? parts.root_path() : std::filesystem::path(folder));
  for (const std::filesystem::path& part : parts.relative_path()) {
    if (!part.empty() && part != ".") walk.Step(part.string());
  }
  Expected<std::vector<std::string>> matches = walk.Finish(pattern.ends_with('/'));
  if (matches && !matches->empty() && matches->front().empty()) matches->front() = ".";
  return matches;
}

}  // namespace kelpie::ci
