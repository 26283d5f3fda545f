// What the readers and writers share: errors that name a place, and reads and writes that are not cut short.
//
//   if (ReadFully(descriptor, offset, bytes) < 0) return FileError(kind, path, "cannot be read", errno);
#pragma once

#include <poll.h>
#include <unistd.h>

#include <cerrno>
#include <span>
#include <system_error>

#include "trace/value/result.h"

namespace kelpie::trace::file {

[[nodiscard]] inline Error ErrorAt(Place place, Error error) {
  error.place = std::move(place);
  return error;
}

// `reason` is an errno value.
[[nodiscard]] inline Error FileError(ErrorKind kind, const std::string& path, std::string message, int reason) {
  return {kind, {.file = path}, std::move(message), std::generic_category().message(reason)};
}

// As pread, but it gives fewer bytes only at the end of the file.
[[nodiscard]] inline ssize_t ReadFully(int descriptor, std::uint64_t offset, std::span<char> out) {
  std::size_t done = 0;
  while (done < out.size()) {
    const ssize_t got = pread(descriptor, out.data() + done, out.size() - done, static_cast<off_t>(offset + done));
    if (got == 0) break;
    if (got < 0 && errno != EINTR) return got;
    if (got > 0) done += static_cast<std::size_t>(got);
  }
  return static_cast<ssize_t>(done);
}

// Retries after an interrupted or partial write, and waits for a full pipe. Returns 0 or an errno value.
[[nodiscard]] inline int WriteFully(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = write(descriptor, bytes.data(), bytes.size());
    if (count >= 0) {
      bytes.remove_prefix(static_cast<std::size_t>(count));
    } else if (errno == EAGAIN) {  // the caller left the descriptor non-blocking
      pollfd writable{.fd = descriptor, .events = POLLOUT};
      poll(&writable, 1, -1);
    } else if (errno != EINTR) {
      return errno;
    }
  }
  return 0;
}

}  // namespace kelpie::trace::file
