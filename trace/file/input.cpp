#include "trace/file/input.h"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

#include "trace/file/file_access.h"
#include "trace/file/followed_file.h"
#include "trace/file/follower.h"

namespace kelpie::trace::file {

Result<Input> Input::Open(const std::string& path, std::size_t buffer_bytes, Wait wait) {
  const Follower* const follower = Follower::Of(wait);
  const bool is_named = path != "-";
  if (std::shared_ptr<FollowedFile> file = follower != nullptr && is_named ? follower->Open(path) : nullptr) {
    Input input(path, -1, buffer_bytes, true, std::move(wait));
    input.followed_ = std::make_unique<Followed>(Followed{std::move(file)});
    return input;
  }
  const int descriptor = is_named ? open(path.c_str(), O_RDONLY | O_CLOEXEC) : dup(STDIN_FILENO);
  if (descriptor < 0 && is_named) {
    Error error = FileError(ErrorKind::kCannotOpen, path, "the trace cannot be opened", errno);
    error.expected = "a readable file, a directory of them, or - for standard input";
    return error;
  }
  Input input(is_named ? path : "<stdin>", descriptor, buffer_bytes, is_named, nullptr);
  struct stat facts {};
  (void)fstat(descriptor, &facts);
  // The end of a pipe is final, but a signal may come before it.
  if (!S_ISREG(facts.st_mode) && follower != nullptr) {
    input.pipe_wait_ = std::move(wait);
  } else if (S_ISREG(facts.st_mode) && is_named) {
    input.wait_ = std::move(wait);
  }
  if (is_named && S_ISDIR(facts.st_mode)) {
    return Error{.kind = ErrorKind::kCannotOpen,
                 .place = {.file = path},
                 .message = "the trace is a directory where one file belongs",
                 .expected = "a file"};
  }
  return input;
}

Result<bool> Input::Ensure(std::size_t count) {
  while (end_ - begin_ < count && !ended_) {
    if (begin_ > 0) {
      std::memmove(buffer_.data(), buffer_.data() + begin_, end_ - begin_);
      end_ -= begin_;
      begin_ = 0;
    }
    if (count > buffer_.size()) buffer_.resize(std::max(count, 2 * buffer_.size()));
    char* const out = buffer_.data() + end_;
    Result<std::size_t> size = packed_ ? ReadPacked(out, buffer_.size() - end_) : ReadFile(out, buffer_.size() - end_);
    if (!size.ok()) return size.TakeError();
    ended_ = *size == 0;
    end_ += *size;
    counts_.bytes += *size;
    if (utf16_) Transcode(end_ - *size);
  }
  return end_ - begin_ >= count;
}

Result<std::size_t> Input::ReadFile(char* out, std::size_t size) {
  if (followed_) return ReadFollowed(out, size);
  if (pipe_wait_) size = AwaitPipe(size);
  while (true) {
    const ssize_t got = read(descriptor_.get(), out, size);
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return ReadError(file_offset_);
    file_offset_ += static_cast<std::size_t>(got);
    if (copy_ && size > 0) copy_({out, static_cast<std::size_t>(got)});
    if (got > 0 || !wait_ || !wait_(path_)) return static_cast<std::size_t>(got);
    if (FileBytes() < file_offset_) return ShrunkError();
  }
}

Result<std::size_t> Input::ReadFollowed(char* out, std::size_t size) {
  Result<std::size_t> got = followed_->file->Read(file_offset_, out, size);
  // Bytes may have come just before the wait ended.
  for (bool may_grow = static_cast<bool>(wait_); may_grow && got.ok() && *got == 0;) {
    may_grow = wait_(path_);
    got = followed_->file->Read(file_offset_, out, size);
  }
  if (!got.ok() || *got == 0) return got;
  if (followed_->file->BeginsLaterPart(file_offset_))
    followed_->parts.emplace_back(file_offset_, followed_->line_count);
  followed_->line_count += static_cast<std::uint64_t>(std::count(out, out + *got, '\n'));
  file_offset_ += *got;
  return got;
}

bool Input::AwaitLine() {
  if (ended_ || data().find('\n', data().find_first_not_of(" \t\r\n")) != std::string_view::npos) return true;
  if (const Follower* const follower = Follower::Of(pipe_wait_))
    return follower->is_stopped() || follower->IsPipeReady(descriptor_.get());
  char next = 0;
  const Result<std::size_t> got = followed_ ? followed_->file->Read(file_offset_, &next, 1)
                                            : Result<std::size_t>(FileBytes() == file_offset_ ? 0 : 1);
  return !got.ok() || *got > 0 || !wait_ || !wait_(path_);
}

std::uint64_t Input::LinesBeforePartOf(std::uint64_t offset) const {
  if (!followed_) return 0;
  const auto& parts = followed_->parts;
  const auto next = std::ranges::upper_bound(parts, std::pair(offset, UINT64_MAX));
  return next == parts.begin() ? 0 : std::prev(next)->second;
}

std::size_t Input::AwaitPipe(std::size_t size) {
  const Follower& follower = *Follower::Of(pipe_wait_);
  while (!pipe_end_) {
    if (follower.is_stopped()) {
      int waiting_bytes = 0;
      (void)ioctl(descriptor_.get(), FIONREAD, &waiting_bytes);
      pipe_end_ = file_offset_ + static_cast<std::uint64_t>(waiting_bytes);
    } else if (follower.IsPipeReady(descriptor_.get())) {
      return size;
    }
  }
  return std::min<std::uint64_t>(size, *pipe_end_ - file_offset_);
}

Status Input::DetectCompression(std::uint64_t bytes_max) {
  Result<bool> enough = Ensure(Decompressor::kMagicBytes);
  if (enough.ok() && data().starts_with('\0')) enough = Ensure(Decompressor::kLengthBytes + Decompressor::kMagicBytes);
  if (!enough.ok()) return enough.TakeError();
  std::unique_ptr<Decompressor> decompressor = Decompressor::For(data());
  if (!decompressor) return Status();
  packed_ = std::make_unique<Packed>(Packed{std::move(decompressor), bytes_max, buffer_});
  counts_.bytes -= end_;
  packed_->unread = {packed_->buffer.data(), std::exchange(end_, 0)};
  ended_ = false;
  enough = Ensure(Decompressor::kMagicBytes);
  return enough.ok() ? Status() : enough.TakeError();
}

Result<std::size_t> Input::ReadPacked(char* out, std::size_t size) {
  Packed& packed = *packed_;
  while (packed.problem.empty()) {
    std::size_t written = 0;
    packed.problem = packed.decompressor->Run(packed.unread, out, size, written);
    packed.unpacked_bytes += written;
    if (packed.unpacked_bytes > packed.bytes_max) {
      return Error{.kind = ErrorKind::kTooLong,
                   .place = {.file = path_, .offset = offset_},
                   .message = "the compressed file holds more than " + std::to_string(packed.bytes_max) + " bytes",
                   .hint = "raise the limit with --unpacked-bytes-max, or decompress the file first"};
    }
    if (written > 0) return written;
    if (!packed.problem.empty() || !packed.unread.empty()) continue;
    Result<std::size_t> got = ReadFile(packed.buffer.data(), packed.buffer.size());
    if (!got.ok() || (*got == 0 && packed.decompressor->is_complete())) return got;
    if (*got == 0) packed.problem = "the file ends inside the compressed data";
    packed.unread = {packed.buffer.data(), *got};
  }
  return Error{.kind = packed.unpacked_bytes == 0 ? ErrorKind::kUnknownFormat : ErrorKind::kCannotRead,
               .place = {.file = path_, .offset = offset_ + data().size()},
               .message = "the file cannot be decompressed",
               .found = packed.problem,
               .hint = "copy the file again, or decompress what is left of it and check that"};
}

void Input::DecodeUtf16(bool is_big_endian) {
  utf16_.emplace(is_big_endian);
  Transcode(begin_);
}

void Input::Transcode(std::size_t from) {
  std::string text;
  utf16_->Append({buffer_.data() + from, end_ - from}, text);
  counts_.bytes = counts_.bytes - (end_ - from) + text.size();
  end_ = from + text.size();
  if (end_ > buffer_.size()) buffer_.resize(std::max(end_, 2 * buffer_.size()));
  std::copy(text.begin(), text.end(), buffer_.begin() + static_cast<std::ptrdiff_t>(from));
}

std::uint64_t Input::SeekableBytes() const { return packed_ ? 0 : FileBytes(); }

std::uint64_t Input::FileBytes() const {
  struct stat facts {};
  if (!is_named_ || fstat(descriptor_.get(), &facts) != 0 || !S_ISREG(facts.st_mode)) return 0;
  return static_cast<std::uint64_t>(facts.st_size);
}

Result<bool> Input::ReadAt(std::uint64_t offset, std::size_t count, std::string& out) const {
  out.resize(count);
  const ssize_t got = ReadFully(descriptor_.get(), offset, out);
  if (got < 0) return ReadError(offset);
  return got == std::ssize(out);
}

Status Input::SeekTo(std::uint64_t offset) {
  if (lseek(descriptor_.get(), static_cast<off_t>(offset), SEEK_SET) < 0) return ReadError(offset);
  counts_.bytes = counts_.bytes - data().size() + offset - offset_;
  counts_.skipped_bytes += offset - offset_;
  begin_ = 0;
  end_ = 0;
  offset_ = offset;
  file_offset_ = offset;
  ended_ = false;
  return Status();
}

Error Input::ShrunkError() const {
  return {.kind = ErrorKind::kCannotRead,
          .place = {.file = path_, .offset = offset_},
          .message = "the trace has become shorter while it was followed",
          .found = std::to_string(FileBytes()) + " bytes",
          .expected = "a file that only grows",
          .hint = "let each process write a file of its own, and rename none"};
}

Error Input::ReadError(std::uint64_t offset) const {
  Error error = FileError(ErrorKind::kCannotRead, path_, "the trace cannot be read", errno);
  error.place.offset = offset;
  return error;
}

}  // namespace kelpie::trace::file
