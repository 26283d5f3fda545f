#include "trace/io/output_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <map>
#include <mutex>

#include "trace/file/file_access.h"
#include "trace/value/printable.h"

namespace kelpie::trace::io {

namespace {

// The modes of the files that RemoveOlder has removed, by path.
struct RemovedModes {
  std::mutex mutex;
  std::map<std::string, mode_t> by_path;
};

RemovedModes& TheRemovedModes() {
  static RemovedModes modes;
  return modes;
}

std::optional<mode_t> ModeOfRemoved(const std::string& path) {
  RemovedModes& modes = TheRemovedModes();
  const std::lock_guard lock(modes.mutex);
  const auto found = modes.by_path.find(path);
  return found == modes.by_path.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace

OutputFile::~OutputFile() { Discard(); }

void OutputFile::Discard() {
  if (descriptor_ >= 0) close(std::exchange(descriptor_, -1));
  temporary_.reset();
}

Error OutputFile::Fail(int reason) {
  Discard();
  return CannotWrite(path_, reason);
}

Status OutputFile::Begin() {
  Result<Destination> found = FindDestination(path_);
  if (!found.ok()) return found.TakeError();
  destination_ = std::move(*found);
  if (destination_.is_stream()) return {};
  Result<TemporaryPath> created = TemporaryPath::CreateFor(path_, TemporaryPath::Kind::kFile);
  if (!created.ok()) {
    Discard();
    return file::ErrorAt({.file = path_}, created.TakeError());
  }
  temporary_.emplace(std::move(*created));
  const std::optional<mode_t> mode = ModeOfRemoved(destination_.path);
  if (mode && destination_.kind == Destination::Kind::kAbsent)
    chmod(temporary_->path().c_str(), (*mode & 0777U) | S_IWUSR);
  return {};
}

Status OutputFile::RemoveOlder() {
  Result<Destination> found = FindDestination(path_);
  if (!found.ok()) return found.TakeError();
  if (found->kind != Destination::Kind::kRegular) return {};
  const char* const target = found->path.c_str();
  struct stat old {};
  if (stat(target, &old) != 0 || access(target, W_OK) != 0 || unlink(target) != 0)
    return errno == ENOENT ? Status() : Status(CannotWrite(path_, errno));
  RemovedModes& modes = TheRemovedModes();
  const std::lock_guard lock(modes.mutex);
  modes.by_path[found->path] = old.st_mode;
  return {};
}

Status OutputFile::Open() {
  if (descriptor_ >= 0) return {};
  if (Status begun = Begin(); !begun.ok()) return begun;
  if (destination_.kind == Destination::Kind::kStandardOutput) {
    descriptor_ = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
  } else if (destination_.kind == Destination::Kind::kStandardError) {
    descriptor_ = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0);
  } else {
    descriptor_ = open((temporary_ ? temporary_->path() : path_).c_str(), O_WRONLY | O_APPEND | O_NOCTTY | O_CLOEXEC);
  }
  return descriptor_ >= 0 ? Status() : Status(Fail(errno));
}

Status OutputFile::Prepare() {
  Status opened = Open();
  if (temporary_) Discard();
  return opened;
}

Status OutputFile::Write(std::string_view text) {
  Status appended = Append(text);
  return appended.ok() ? Commit() : std::move(appended);
}

Status OutputFile::Append(std::string_view text) {
  if (Status opened = Open(); !opened.ok()) return opened;
  std::string escaped;
  if (isatty(descriptor_) != 0) {
    AppendForTerminal(text, false, escaped);
    text = escaped;
  }
  const int reason = WriteAll(descriptor_, text);
  return reason == 0 ? Status() : Status(Fail(reason));
}

Result<std::string> OutputFile::NameForWriter() {
  if (Status begun = Begin(); !begun.ok()) return begun.TakeError();
  return temporary_ ? temporary_->path() : path_;
}

Status OutputFile::Commit() {
  if (!temporary_) return {};
  if (descriptor_ >= 0 && fsync(descriptor_) != 0 && errno != EINVAL) return Fail(errno);
  Status renamed = temporary_->Commit();
  Discard();
  return renamed;
}

}  // namespace kelpie::trace::io
