#include "impl/torture/small_disk.h"

#include <sched.h>
#include <sys/mount.h>

#include <filesystem>

namespace kelpie::torture {
namespace {

constexpr const char* kPlentyOfSpace = "size=25%";

}  // namespace

std::unique_ptr<SmallDisk> SmallDisk::Mount(const std::string& folder) {
  std::filesystem::create_directories(folder);
  const bool is_mounted = unshare(CLONE_NEWNS) == 0 && mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) == 0 &&
                          mount("tmpfs", folder.c_str(), "tmpfs", 0, kPlentyOfSpace) == 0;
  return is_mounted ? std::unique_ptr<SmallDisk>(new SmallDisk(folder)) : nullptr;
}

SmallDisk::~SmallDisk() {
  const std::string copy = folder_ + ".copy";
  std::error_code error;
  std::filesystem::copy(folder_, copy, std::filesystem::copy_options::recursive, error);
  if (umount2(folder_.c_str(), MNT_DETACH) == 0) std::filesystem::rename(copy, folder_, error);
}

bool SmallDisk::SetFreeBytes(std::optional<std::uint64_t> bytes) {
  std::string size = kPlentyOfSpace;
  if (bytes) {
    // RocksDB sets space aside behind the end of its log, which truncation gives back.
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder_)) {
      if (entry.is_regular_file()) std::filesystem::resize_file(entry.path(), entry.file_size());
    }
    const std::filesystem::space_info space = std::filesystem::space(folder_);
    size = "size=" + std::to_string(space.capacity - space.free + *bytes);
  }
  return mount(nullptr, folder_.c_str(), nullptr, MS_REMOUNT, size.c_str()) == 0;
}

}  // namespace kelpie::torture
