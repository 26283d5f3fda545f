#include "trace/file/output.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

#include "trace/file/file_access.h"
#include "trace/value/printable.h"

namespace kelpie::trace::file {

Result<Output> Output::Open(const std::string& path, std::size_t buffer_bytes, bool append) {
  constexpr mode_t kMode = 0666;
  const int flags = (append ? O_RDWR | O_APPEND : O_WRONLY | O_TRUNC) | O_CREAT | O_CLOEXEC;
  const int descriptor = path == "-" ? dup(STDOUT_FILENO) : open(path.c_str(), flags, kMode);
  if (descriptor < 0) return FileError(ErrorKind::kCannotOpen, path, "the trace cannot be created", errno);
  struct stat facts {};
  const bool has_size = append && fstat(descriptor, &facts) == 0 && S_ISREG(facts.st_mode);
  Output output(path, descriptor, buffer_bytes, has_size ? static_cast<std::uint64_t>(facts.st_size) : 0);
  output.is_terminal_ = isatty(descriptor) != 0;
  return output;
}

Status Output::Flush() {
  if (descriptor_.get() < 0) return WriteError("nothing can be written behind a close or a failed write", EBADF);
  if (is_terminal_) {
    std::string escaped;
    AppendForTerminal(buffer_, false, escaped);
    buffer_ = std::move(escaped);
  }
  if (const int reason = WriteFully(descriptor_.get(), buffer_); reason != 0) {
    descriptor_.Close();
    buffer_.clear();
    return WriteError("the trace cannot be written", reason);
  }
  written_ += buffer_.size();
  buffer_.clear();
  return Status();
}

Status Output::Close() {
  if (descriptor_.get() < 0) return Status();
  Status flushed = Flush();
  if (!flushed.ok()) return flushed;
  if (!descriptor_.Close()) return WriteError("the trace cannot be closed", errno);
  return Status();
}

bool Output::ReadAt(std::uint64_t offset, std::size_t count, std::string& out) const {
  out.resize(count);
  return ReadFully(descriptor_.get(), offset, out) == std::ssize(out);
}

Status Output::CutAt(std::uint64_t offset) {
  if (ftruncate(descriptor_.get(), static_cast<off_t>(offset)) != 0)
    return WriteError("the trace cannot be cut", errno);
  written_ = offset;
  return Status();
}

Error Output::WriteError(std::string message, int reason) const {
  return FileError(ErrorKind::kCannotWrite, path_, std::move(message), reason);
}

}  // namespace kelpie::trace::file
