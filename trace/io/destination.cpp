#include "trace/io/destination.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <system_error>

#include "trace/file/file_access.h"

namespace kelpie::trace::io {

namespace fs = std::filesystem;

namespace {

std::optional<FileIdentity> IdentityFromStatus(const struct stat& status) {
  if (!S_ISREG(status.st_mode) && !S_ISFIFO(status.st_mode) && !S_ISDIR(status.st_mode)) return std::nullopt;
  return FileIdentity{static_cast<std::uint64_t>(status.st_dev), status.st_ino};
}

bool IsOpenAs(int descriptor, const struct stat& file) {
  struct stat status {};
  return fstat(descriptor, &status) == 0 && status.st_dev == file.st_dev && status.st_ino == file.st_ino;
}

// Empty if the path stands for an open descriptor and not for a name: a link in /proc, or without /proc /dev/fd/N.
fs::path ResolveLinks(const std::string& given, std::error_code& error) {
  constexpr int kLinksMax = 40;  // the kernel's limit
  fs::path path = fs::absolute(given, error);
  for (int i = 0; i < kLinksMax && !error; ++i) {
    while (!path.has_filename() && path.has_relative_path()) path = path.parent_path();
    std::error_code absent;
    if (!fs::is_symlink(path, absent)) break;
    const fs::path folder = fs::canonical(path.parent_path(), error);
    if (error || folder.string().starts_with("/proc/")) return {};
    path = folder / fs::read_symlink(path, error);
  }
  if (!error) path = fs::weakly_canonical(path, error);
  if (path.parent_path() == "/dev/fd") return {};
  return path.has_filename() ? path : path.parent_path();
}

}  // namespace

Result<Destination> FindDestination(const std::string& path) {
  using Kind = Destination::Kind;
  struct stat status {};
  const bool exists = stat(path.c_str(), &status) == 0;
  if (!exists && errno != ENOENT) return CannotWrite(path, errno);
  const std::optional<FileIdentity> identity = exists ? IdentityFromStatus(status) : std::nullopt;
  if (exists && S_ISBLK(status.st_mode)) {
    return Error{.kind = ErrorKind::kCannotWrite, .place = {.file = path}, .message = "the output is a block device"};
  }
  if (exists && !S_ISDIR(status.st_mode)) {
    if (IsOpenAs(STDOUT_FILENO, status)) return Destination{Kind::kStandardOutput, path, identity};
    if (IsOpenAs(STDERR_FILENO, status)) return Destination{Kind::kStandardError, path, identity};
    if (!S_ISREG(status.st_mode)) return Destination{Kind::kStream, path, identity};
  }
  std::error_code error;
  const fs::path resolved = ResolveLinks(path, error);
  if (error) return CannotWrite(path, error.value());
  if (resolved.empty()) return Destination{Kind::kStream, path, identity};
  const Kind kind = !exists ? Kind::kAbsent : S_ISDIR(status.st_mode) ? Kind::kFolder : Kind::kRegular;
  return Destination{kind, resolved.string(), identity};
}

std::optional<FileIdentity> IdentityOf(const std::string& path) {
  struct stat status {};
  return stat(path.c_str(), &status) == 0 ? IdentityFromStatus(status) : std::nullopt;
}

std::optional<FileIdentity> IdentityOf(int descriptor) {
  struct stat status {};
  return fstat(descriptor, &status) == 0 ? IdentityFromStatus(status) : std::nullopt;
}

int WriteAll(int descriptor, std::string_view bytes) { return file::WriteFully(descriptor, bytes); }

Error CannotWrite(const std::string& path, int reason) {
  return file::FileError(ErrorKind::kCannotWrite, path, "the output cannot be written", reason);
}

}  // namespace kelpie::trace::io
