// What an output path leads to, and so how it has to be written.
//
//   Result<Destination> destination = FindDestination("report.xml");
//   if (destination->kind == Destination::Kind::kRegular) ... rename a finished file to destination->path ...
//
// Symbolic links are followed, also to a file that does not exist yet. Nothing is opened or changed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "trace/value/result.h"

namespace kelpie::trace::io {

// Equal for all names and links of one file.
struct FileIdentity {
  std::uint64_t device = 0;
  std::uint64_t inode = 0;
  friend bool operator==(const FileIdentity&, const FileIdentity&) = default;
};

struct Destination {
  enum class Kind : std::uint8_t {
    kAbsent,
    kRegular,
    kFolder,
    kStream,  // a pipe, a character device, or a file that the caller opened for this process (/dev/fd/3)
    kStandardOutput,
    kStandardError,
  };
  Kind kind = Kind::kAbsent;
  std::string path;  // absolute and without links, unless it is a stream
  std::optional<FileIdentity> identity;

  [[nodiscard]] bool is_stream() const { return kind >= Kind::kStream; }
};

// Fails for a path that cannot be examined, and for a block device.
[[nodiscard]] Result<Destination> FindDestination(const std::string& path);

// Empty for a path that does not exist, and for a terminal, device or socket: writing to those destroys no input.
[[nodiscard]] std::optional<FileIdentity> IdentityOf(const std::string& path);
[[nodiscard]] std::optional<FileIdentity> IdentityOf(int descriptor);

// Retries after an interrupted or partial write. Returns 0 or an errno value.
[[nodiscard]] int WriteAll(int descriptor, std::string_view bytes);

// The error `cannot-write`; `reason` is an errno value.
[[nodiscard]] Error CannotWrite(const std::string& path, int reason);

}  // namespace kelpie::trace::io
