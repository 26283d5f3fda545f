#include "impl/torture/file_steps.h"

#include <cstdint>
#include <filesystem>
#include <map>
#include <string_view>
#include <utility>

namespace kelpie::torture {
namespace {

// The store acknowledges the commits of a log by a write to that log's mark, before it replies.
void AddStoreStep(disk::Change::Kind kind, std::filesystem::path path, std::vector<FileStep>& steps) {
  const bool is_mark = path.extension() == ".newest";
  if (path.parent_path().filename() != "store" || (!is_mark && path.extension() != ".log")) return;
  path.replace_extension(".log");
  const std::vector<std::string> names(path.begin(), path.end());
  if (kind == disk::Change::kWrite) steps.push_back({is_mark ? "AcknowledgeCommits" : "WriteCommits", names});
  if (kind == disk::Change::kSync && !is_mark) steps.push_back({"SyncPath", names});
}

}  // namespace

std::vector<FileStep> FileStepsOf(const std::vector<disk::JournalEntry>& entries) {
  std::vector<FileStep> steps;
  const auto add = [&steps](const char* action, const std::filesystem::path& path) {
    std::vector<std::string> names(path.begin(), path.end());
    const bool is_of_store = names.size() > 1 && names[1] == "store";
    if (!names.empty() && !is_of_store) steps.push_back({action, std::move(names)});
  };
  std::map<std::uint64_t, std::string_view> paths;  // by inode
  for (const disk::JournalEntry& entry : entries) {
    const disk::Change& change = entry.change;
    AddStoreStep(change.kind, paths[change.inode], steps);
    switch (change.kind) {
      case disk::Change::kCreate: paths[change.inode] = entry.path; break;
      case disk::Change::kWrite:
      case disk::Change::kTruncate: add("WriteFile", paths[change.inode]); break;
      case disk::Change::kSync: add("SyncPath", paths[change.inode]); break;
      case disk::Change::kSyncFolder: add("SyncPath", entry.path); break;
      case disk::Change::kFailedSync: break;
      case disk::Change::kReplace:
        paths.erase(change.inode);
        if (entry.other_path.empty()) {
          add("RemoveFile", entry.path);
        } else {
          add("RenameFile", entry.other_path);
          paths[change.other_inode] = entry.path;
        }
        break;
    }
  }
  return steps;
}

}  // namespace kelpie::torture
