#include "trace/file/follower.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "trace/file/followed_file.h"
#include "trace/file/log/log_parts.h"
#include "trace/file/run.h"

namespace kelpie::trace::file {

Follower::Follower(const std::string& trace, Wait wait, std::function<bool()> is_stopped, AwaitPipe await_pipe,
                   bool reads_logs)
    : shared_(std::make_shared<Shared>(Shared{trace, std::move(is_stopped), {}, std::move(await_pipe), reads_logs})),
      wait_(std::move(wait)) {}

Follower::Wait Follower::WithoutWaiting(const Wait& wait) {
  const Follower* const follower = Of(wait);
  const auto is_rotated = [](const auto& file) { return file.second->is_rotated(); };
  if (follower == nullptr || std::ranges::none_of(follower->shared_->files, is_rotated)) return nullptr;
  Follower copy = *follower;
  copy.wait_ = nullptr;
  return copy;
}

Result<std::vector<std::string>> Follower::FilesOfFolder(const std::string& trace, bool reads_logs) {
  Result<std::vector<std::string>> listed = OpenRun(trace);
  std::error_code ignored;
  if (!reads_logs || trace == "-" || !std::filesystem::is_directory(trace, ignored)) return listed;
  std::set<std::string> files;
  if (listed.ok()) files.insert(listed->begin(), listed->end());
  for (const auto& [name, parts] : LogPartsIn(trace)) {
    if (IsLogName(name) && parts.back().file == name) files.insert((std::filesystem::path(trace) / name).string());
  }
  if (files.empty()) return listed;
  return std::vector<std::string>(files.begin(), files.end());
}

Result<std::vector<std::string>> Follower::ListFiles(const Wait& wait, const std::string& trace) {
  const Follower* const follower = Of(wait);
  Result<std::vector<std::string>> listed = FilesOfFolder(trace, follower != nullptr && follower->shared_->reads_logs);
  if (follower == nullptr || follower->shared_->files.empty()) return listed;
  std::set<std::string> files;
  if (listed.ok()) files.insert(listed->begin(), listed->end());
  for (const std::string& part : EarlierFiles(wait)) files.erase(part);
  for (const auto& [path, file] : follower->shared_->files) files.insert(path);
  return std::vector<std::string>(files.begin(), files.end());
}

std::set<std::string> Follower::EarlierFiles(const Wait& wait) {
  std::set<std::string> parts;
  const Follower* const follower = Of(wait);
  if (follower == nullptr) return parts;
  for (const auto& [path, file] : follower->shared_->files) {
    file->Refresh();
    for (std::string& part : file->EarlierFiles()) parts.insert(std::move(part));
  }
  return parts;
}

bool Follower::operator()(const std::string& file) const {
  // While the reader waits for one file, the others may be rotated.
  for (const auto& [path, other] : shared_->files) {
    if (path != file) other->Refresh();
  }
  return wait_ && wait_(file);
}

std::shared_ptr<FollowedFile> Follower::Open(const std::string& file) const {
  constexpr std::size_t kFilesMax = 256;  // each stays open
  if (const auto known = shared_->files.find(file); known != shared_->files.end()) return known->second;
  auto opened = shared_->files.size() < kFilesMax ? FollowedFile::Open(file, shared_->is_stopped) : nullptr;
  if (opened) shared_->files.emplace(file, opened);
  return opened;
}

}  // namespace kelpie::trace::file
