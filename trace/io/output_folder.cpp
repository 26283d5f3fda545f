#include "trace/io/output_folder.h"

#include <cerrno>
#include <filesystem>
#include <system_error>

#include "trace/io/destination.h"

namespace kelpie::trace::io {

namespace fs = std::filesystem;

Result<OutputFolder> OutputFolder::Create(const std::string& path) {
  Result<Destination> destination = FindDestination(path);
  if (!destination.ok()) return destination.TakeError();
  if (destination->kind != Destination::Kind::kAbsent && destination->kind != Destination::Kind::kFolder) {
    return CannotWrite(path, ENOTDIR);
  }
  const fs::path parent = fs::path(destination->path).parent_path();
  std::error_code error;
  fs::create_directories(parent, error);
  if (error) return CannotWrite(path, error.value());
  Result<TemporaryPath> temporary = TemporaryPath::Create(parent.string(), TemporaryPath::Kind::kFolder);
  if (!temporary.ok()) return temporary.TakeError();
  return OutputFolder(std::move(destination->path), std::move(*temporary));
}

Status OutputFolder::Commit() {
  std::error_code error;
  const fs::file_status old = fs::symlink_status(target_, error);
  if (!fs::is_directory(old)) return temporary_.RenameTo(target_);
  fs::permissions(temporary_.path(), old.permissions(), error);
  Result<TemporaryPath> displaced =
      TemporaryPath::Create(fs::path(target_).parent_path().string(), TemporaryPath::Kind::kFolder);
  if (!displaced.ok()) return displaced.TakeError();
  return temporary_.RenameTo(target_, &*displaced);
}

}  // namespace kelpie::trace::io
