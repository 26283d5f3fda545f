#include "trace/file/run.h"

#include <fnmatch.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "trace/file/file_access.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/folder_list.h"
#include "trace/value/text.h"

namespace kelpie::trace::file {

namespace fs = std::filesystem;

namespace {

bool HasTraceName(const fs::path& path) {
  const fs::path extension = path.extension();
  return extension == ".ktrace" || extension == ".jsonl" || extension == ".ndjson";
}

ReadWarning UnreadEntry(const fs::path& path) {
  std::error_code ignored;
  const Place place{.file = path.string()};
  if (!fs::is_directory(path, ignored)) {
    return {DoubtKind::kUnreadFile, place,
            "the file was not read; its name is not like those of the run's trace files"};
  }
  if (path.filename() == "rings" && fs::exists(path / "control", ignored)) {
    return Doubt(DoubtKind::kUnreadFolder, place,
                 "the recorder's rings were not read; if it was killed, `kelpie trace recover` adds their events to the run")
        .WithKey("rings")
        .WithCure("run `kelpie trace recover` on the folder when the recorder has ended");
  }
  return {DoubtKind::kUnreadFolder, place, "the subfolder was not read"};
}

}  // namespace

bool BelongsBesideTrace(const std::string& path) {
  const fs::path file(path);
  if (file.extension() == ".tla" || file.extension() == ".cfg") return true;
  if (file.filename() == kFolderListName || file.filename() == "kelpie.toml") return true;
  if (IsReadOnce(path)) return false;
  constexpr std::size_t kHeadBytes = 64;
  std::string head(kHeadBytes, ' ');
  std::ifstream(file, std::ios::binary).read(head.data(), static_cast<std::streamsize>(head.size()));
  std::erase_if(head, [](char c) { return c == ' ' || c == '\n'; });
  return head.starts_with(R"({"format":"kelpie.)");
}

bool MatchesFileName(const std::vector<std::string>& patterns, const std::string& path) {
  const std::string name = fs::path(path).filename().string();
  return std::ranges::any_of(patterns, [&](const std::string& pattern) {
    return pattern == name || fnmatch(pattern.c_str(), name.c_str(), 0) == 0;
  });
}

Result<std::vector<std::string>> OpenRun(const std::string& path) {
  std::error_code error;
  if (path == "-" || !fs::is_directory(path, error)) return std::vector<std::string>{path};
  std::vector<std::string> files;
  fs::directory_iterator entry(path, error);
  for (; !error && entry != fs::directory_iterator(); entry.increment(error)) {
    if (!HasTraceName(entry->path())) continue;
    std::error_code ignored;
    if (!entry->is_directory(ignored)) files.push_back(entry->path().string());
  }
  if (error) return FileError(ErrorKind::kCannotRead, path, "the directory cannot be read", error.value());
  if (files.empty()) {
    const ReadWarnings others = UnreadEntries({path});
    return Error{.kind = ErrorKind::kEmptyRun,
                 .place = {.file = path},
                 .message = "the directory holds no trace",
                 .found = others.empty() ? "" : others.front().place.file + (others.size() > 1 ? " and others" : ""),
                 .expected = "files named *.ktrace, *.jsonl or *.ndjson",
                 .hint = others.empty() ? "" : "give a trace with another name, or a subfolder, by its own path"};
  }
  std::sort(files.begin(), files.end());
  return files;
}

ReadWarnings UnreadEntries(const std::vector<std::string>& paths, const std::set<std::string>& also_read,
                           const std::vector<std::string>& ignored_files) {
  constexpr std::size_t kNamedMax = 100;  // of one folder; further ones are counted
  ReadWarnings warnings;
  for (const std::string& path : paths) {
    std::error_code error;
    if (path == "-" || !fs::is_directory(path, error)) continue;
    std::vector<fs::path> unread;
    for (fs::directory_iterator entry(path, error); !error && entry != fs::directory_iterator();
         entry.increment(error)) {
      std::error_code ignored;
      const fs::path& name = entry->path();
      if (also_read.contains(name.string()) || MatchesFileName(ignored_files, name.string())) continue;
      if (!entry->is_directory(ignored) && (HasTraceName(name) || BelongsBesideTrace(name.string()))) continue;
      if (entry->is_regular_file(ignored) && entry->file_size(ignored) == 0) continue;  // it hides nothing
      const auto is_it = [&](const std::string& named) { return fs::equivalent(named, name, ignored); };
      if (std::none_of(paths.begin(), paths.end(), is_it)) unread.push_back(name);
    }
    std::sort(unread.begin(), unread.end());
    for (std::size_t i = 0; i < std::min(unread.size(), kNamedMax); ++i) warnings.push_back(UnreadEntry(unread[i]));
    if (unread.size() > kNamedMax) {
      warnings.push_back({DoubtKind::kUnreadFile,
                          {.file = path},
                          std::to_string(unread.size() - kNamedMax) + " more files and subfolders were not read"});
    }
  }
  return warnings;
}

bool IsReadOnce(const std::string& path) {
  std::error_code ignored;
  return path == "-" || fs::is_other(path, ignored);
}

std::string FileNameOf(const std::string& node, std::uint64_t incarnation, bool json_lines) {
  return PercentEncoded(node, "-_") + "." + std::to_string(incarnation) + (json_lines ? ".jsonl" : ".ktrace");
}

}  // namespace kelpie::trace::file
