#include "impl/disk/power_loss.h"

#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <system_error>
#include <utility>

namespace kelpie::disk {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kSectorBytes = 512;

// Takes the entries of one file, the latest first.
class FileRewinder {
 public:
  explicit FileRewinder(std::string bytes) : bytes_(std::move(bytes)) {}

  [[nodiscard]] const std::string& bytes() const { return bytes_; }
  [[nodiscard]] bool has_changed() const { return has_changed_; }

  void NoteSync(const Change& sync) { syncs_.push_back(sync); }

  // Returns whether any of the write or truncation was undone.
  bool Undo(const JournalEntry& entry, const Survival& survives) {
    // The first sync after a change decides. After a failed one the pages count as clean, and are never written.
    const auto sync = std::find_if(syncs_.rbegin(), syncs_.rend(),
                                   [&entry](const Change& one) { return one.offset > entry.position; });
    const Survival decided = [&] { return sync->kind == Change::kSync; };
    const bool is_pending = sync == syncs_.rend();
    const Survival& stays = is_pending ? survives : decided;
    const bool is_write = entry.change.kind == Change::kWrite;
    const bool is_undone = is_write ? UndoWrite(entry, is_pending, stays) : UndoTruncate(entry, stays);
    has_changed_ = has_changed_ || is_undone;
    return is_undone;
  }

 private:
  bool UndoWrite(const JournalEntry& entry, bool is_pending, const Survival& stays) {
    const Change& change = entry.change;
    bool is_undone = false;
    for (std::uint64_t end = change.offset + change.size_bytes, begin = 0; end > change.offset; end = begin) {
      const std::uint64_t sector = (end - 1) / kSectorBytes;
      begin = std::max(change.offset, sector * kSectorBytes);
      const bool grows = end > change.old_size_bytes;
      // A size reaches the disk after the data that it covers, unless a failed sync has dropped that data.
      const bool is_below_size = grows && is_size_final_ && is_pending;
      if (final_sectors_.contains(sector) || is_below_size || stays()) {
        final_sectors_.insert(sector);
        is_size_final_ = is_size_final_ || grows;
        continue;
      }
      Restore(entry, begin, end);
      const std::uint64_t size_bytes = std::max(change.old_size_bytes, begin > change.offset ? begin : 0);
      if (grows && !is_size_final_) bytes_.resize(size_bytes);
      is_undone = true;
    }
    return is_undone;
  }

  bool UndoTruncate(const JournalEntry& entry, const Survival& stays) {
    if (is_size_final_ || !final_sectors_.empty() || stays()) {
      is_size_final_ = true;
      const std::uint64_t end = entry.change.old_size_bytes;
      for (std::uint64_t at = entry.change.offset; at < end; at += kSectorBytes - at % kSectorBytes) {
        final_sectors_.insert(at / kSectorBytes);
      }
      return false;
    }
    bytes_.resize(entry.change.old_size_bytes);
    Restore(entry, entry.change.offset, bytes_.size());
    return true;
  }

  void Restore(const JournalEntry& entry, std::uint64_t begin, std::uint64_t end) {
    for (std::uint64_t at = begin; at < std::min<std::uint64_t>(end, bytes_.size()); ++at) {
      const std::uint64_t index = at - entry.change.offset;
      bytes_[at] = index < entry.old_bytes.size() ? entry.old_bytes[index] : '\0';
    }
  }

  std::string bytes_;
  std::vector<Change> syncs_;              // the latest first
  std::set<std::uint64_t> final_sectors_;  // on the disk as they are now, and so with all earlier writes
  bool is_size_final_ = false;
  bool has_changed_ = false;
};

// Takes all entries, the latest first.
class FolderRewinder {
 public:
  explicit FolderRewinder(const fs::path& folder) : parent_(folder.parent_path()) {
    if (!fs::exists(folder)) return;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder)) {
      if (!entry.is_regular_file()) continue;
      struct stat status {};
      std::string bytes(entry.file_size(), '\0');
      std::ifstream file(entry.path(), std::ios::binary);
      if (stat(entry.path().c_str(), &status) != 0 || !file.read(bytes.data(), std::ssize(bytes))) {
        throw std::system_error(errno, std::generic_category(), "cannot read " + entry.path().string());
      }
      files_[status.st_ino] = found_[entry.path().lexically_relative(parent_)] =
          std::make_shared<FileRewinder>(std::move(bytes));
    }
  }

  // Returns whether any of the change was undone.
  bool Undo(const JournalEntry& entry, const Survival& survives) {
    const Change& change = entry.change;
    const File file = files_[change.inode];
    switch (change.kind) {
      case Change::kWrite:
      case Change::kTruncate: return file && file->Undo(entry, survives);
      case Change::kSync:
      case Change::kFailedSync:
        if (file) file->NoteSync(change);
        return false;
      case Change::kSyncFolder: KeepNames(entry.path, change.offset); return false;
      case Change::kCreate:
      case Change::kReplace: break;
    }
    const fs::path folder = fs::path(entry.path).parent_path();
    files_.erase(change.inode);  // until this change the number was another file's, or none's
    if (entry.position < final_before_[folder] || survives()) {
      KeepNames(folder, entry.position);
      return false;
    }
    if (change.kind == Change::kReplace && change.inode != 0) {
      std::string bytes(entry.old_bytes);
      bytes.resize(change.old_size_bytes);
      files_[change.inode] = std::make_shared<FileRewinder>(std::move(bytes));
    }
    renamed_[entry.path] = files_[change.inode];
    if (!entry.other_path.empty()) renamed_[entry.other_path] = files_[change.other_inode];
    return true;
  }

  void WriteBack() {
    std::map<fs::path, File> changed = renamed_;
    for (const auto& [path, file] : found_) {
      if (file->has_changed()) changed.emplace(path, file);
    }
    // A folder comes before its files.
    for (const auto& [path, file] : changed) {
      fs::remove_all(parent_ / path);
      if (!file || !fs::exists((parent_ / path).parent_path())) continue;
      std::ofstream out(parent_ / path, std::ios::binary);
      if (!(out << file->bytes() << std::flush)) {
        throw std::system_error(errno, std::generic_category(), "cannot write " + (parent_ / path).string());
      }
    }
  }

 private:
  using File = std::shared_ptr<FileRewinder>;

  void KeepNames(const fs::path& folder, std::uint64_t before) {
    final_before_[folder] = std::max(final_before_[folder], before);
  }

  fs::path parent_;
  std::map<fs::path, File> found_;
  std::map<fs::path, File> renamed_;                // the names whose changes were undone; null: it is gone
  std::map<std::uint64_t, File> files_;             // by inode, at the time of the present entry
  std::map<fs::path, std::uint64_t> final_before_;  // by folder: changes of names before this position stay
};

}  // namespace

std::uint64_t UndoUnsynced(const fs::path& folder, const std::vector<JournalEntry>& entries, const Survival& survives) {
  FolderRewinder rewinder(folder);
  std::uint64_t count = 0;
  for (std::size_t left = entries.size(); left > 0; --left) count += rewinder.Undo(entries[left - 1], survives) ? 1 : 0;
  rewinder.WriteBack();
  return count;
}

}  // namespace kelpie::disk
