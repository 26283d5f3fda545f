// A log that is still being written, as one sequence of bytes across its rotations. Private to this library.
//
//   std::shared_ptr<FollowedFile> file = FollowedFile::Open("app.log", is_stopped);
//   Result<std::size_t> count = file->Read(offset, out, size);     // 0: there is no more at present
//
// The log is a list of parts, of which the last is the file at its path. A rotation renames that file, or copies and
// truncates it. The first and the last bytes that were seen of it identify the copy.
// Invariant: an offset always gives the same byte or an error, so a check may read the log several times.
#pragma once

#include <cstdint>
#include <cstdio>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "trace/value/result.h"

namespace kelpie::trace::file {

class FollowedFile {
 public:
  static constexpr std::size_t kOpenPartsMax = 32;  // older parts cannot be read again

  // Null if the path is no regular file that can be read. Once `is_stopped` is true, the log grows one last time.
  [[nodiscard]] static std::shared_ptr<FollowedFile> Open(const std::string& path, std::function<bool()> is_stopped);

  // Reads from one part only.
  [[nodiscard]] Result<std::size_t> Read(std::uint64_t offset, char* out, std::size_t size);
  // Notices growth and rotations. Read reports a failure.
  void Refresh();

  [[nodiscard]] bool is_rotated() const { return parts_.size() > 1; }
  // Whether a part other than the first begins there.
  [[nodiscard]] bool BeginsLaterPart(std::uint64_t offset) const;
  // The files beside the log that hold its earlier parts.
  [[nodiscard]] std::vector<std::string> EarlierFiles() const;

 private:
  using Handle = std::shared_ptr<std::FILE>;
  struct Part {
    Handle file;              // null: it was closed
    std::uint64_t start = 0;  // its offset in the log
    std::uint64_t begin = 0;  // in the file, after the zero bytes that a truncation has left
    std::uint64_t end = 0;
  };
  struct Rotated {
    Handle own;                 // what has become of the last part; null: it was not found
    std::vector<Handle> later;  // whole parts that were written since, oldest first
  };

  FollowedFile(std::string path, std::function<bool()> is_stopped)
      : path_(std::move(path)), is_stopped_(std::move(is_stopped)) {}

  [[nodiscard]] Status Update();
  // False if the last part no longer has the bytes that were seen.
  [[nodiscard]] bool Grow();
  [[nodiscard]] bool HasSeenBytes(const Handle& file) const;
  [[nodiscard]] Status Rotate(Handle next, bool is_truncated);
  [[nodiscard]] Result<Rotated> FindRotated(const Handle& next, bool is_truncated) const;
  void AddPart(Handle file);
  [[nodiscard]] std::uint64_t size() const { return parts_.back().start + parts_.back().end - parts_.back().begin; }
  [[nodiscard]] Error Failure(std::string message, std::string hint) const;

  std::string path_;
  std::function<bool()> is_stopped_;
  std::vector<Part> parts_;
  // Of the last part, as it was last seen.
  std::string head_;
  std::string tail_;
  std::int64_t changed_ns_ = 0;
  std::optional<std::uint64_t> final_size_;
  std::optional<Error> failure_;
};

}  // namespace kelpie::trace::file
