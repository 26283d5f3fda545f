// A file system of its own under a folder, which can be made full.
//
//   const std::unique_ptr<SmallDisk> disk = SmallDisk::Mount("run/data/n1");
//   if (disk) disk->SetFreeBytes(4096);
//
// It is a tmpfs in a mount namespace that the process enters for good, so the kernel removes it when the run ends.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace kelpie::torture {

class SmallDisk {
 public:
  // Creates the folder. Null: the process may not mount. Requires: it has one thread.
  [[nodiscard]] static std::unique_ptr<SmallDisk> Mount(const std::string& folder);
  // Copies the files to the folder underneath.
  ~SmallDisk();
  SmallDisk(const SmallDisk&) = delete;
  SmallDisk& operator=(const SmallDisk&) = delete;

  // None: there is plenty of space again. False: the kernel refuses. Requires: no process writes meanwhile.
  bool SetFreeBytes(std::optional<std::uint64_t> bytes);

 private:
  explicit SmallDisk(std::string folder) : folder_(std::move(folder)) {}

  std::string folder_;
};

}  // namespace kelpie::torture
