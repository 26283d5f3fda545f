#include "tests/reference_system/parts/synced_files.h"

#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iterator>

namespace kelpie::impl_test {
namespace {

namespace fs = std::filesystem;

SyncedFiles* notes = nullptr;

ino_t InodeOf(const fs::path& path) {
  struct stat about = {};
  return ::stat(path.c_str(), &about) == 0 ? about.st_ino : 0;
}

int Sync(int fd, long call) {
  if (notes == nullptr) return static_cast<int>(::syscall(call, fd));
  notes->Note(fd);
  return 0;
}

}  // namespace

SyncedFiles::SyncedFiles() { notes = this; }
SyncedFiles::~SyncedFiles() {
  notes = nullptr;
  for (const auto& [inode, fd] : held_) ::close(fd);
}

void SyncedFiles::Note(int fd) {
  const fs::path path = "/proc/self/fd/" + std::to_string(fd);
  if (!held_.contains(InodeOf(path))) held_[InodeOf(path)] = ::dup(fd);
  if (!fs::is_directory(path)) {
    std::ifstream file(path, std::ios::binary);
    files_[InodeOf(path)] = std::string(std::istreambuf_iterator<char>(file), {});
    return;
  }
  std::map<std::string, ino_t>& names = folders_[InodeOf(path)];
  names.clear();
  for (const fs::directory_entry& entry : fs::directory_iterator(path))
    names[entry.path().filename()] = InodeOf(entry.path());
}

void SyncedFiles::Restore(const std::string& folder, const std::string& to) const { Restore(InodeOf(folder), to); }

void SyncedFiles::Restore(ino_t folder, const std::string& to) const {
  fs::create_directory(to);
  const auto names = folders_.find(folder);
  if (names == folders_.end()) return;
  for (const auto& [name, inode] : names->second) {
    if (folders_.contains(inode)) {
      Restore(inode, to + "/" + name);
      continue;
    }
    const auto bytes = files_.find(inode);
    std::ofstream(to + "/" + name, std::ios::binary) << (bytes == files_.end() ? "" : bytes->second);
  }
}

}  // namespace kelpie::impl_test

// In place of the system's, for all that is linked into this program.
extern "C" int fsync(int fd) { return kelpie::impl_test::Sync(fd, SYS_fsync); }
extern "C" int fdatasync(int fd) { return kelpie::impl_test::Sync(fd, SYS_fdatasync); }
