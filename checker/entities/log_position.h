// Which lines of a log a checkpoint covers, however the log has been rotated since.
//
//   if (!position.IsCovered(event, located, has_keys)) ... check the line ...
//
// A part is a file, or what a followed file held between two rotations. Its first line with a key identifies it, and a
// digest of its lines with keys shows that it has only grown. Memory: the last kPartsMax parts.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checker/entities/bytes.h"
#include "trace/file/located_event.h"

namespace kelpie::entities {

struct LogPart {
  std::string file;
  std::uint64_t identity = 0;
  std::uint64_t count = 0;  // of its lines with keys
  std::uint64_t digest = 0;
  std::uint64_t last_line = 0;  // with or without keys
  bool is_open = true;          // more lines may have been written to it
};

template <typename Io, OfType<LogPart> T>
void Transfer(Io& io, T& part) {
  io(part.file, part.identity, part.count, part.digest, part.last_line, part.is_open);
}

class LogPosition {
 public:
  static constexpr std::size_t kPartsMax = 10'000;

  using OnRename = std::function<void(const std::string& from, const std::string& to)>;

  // `is_followed`: a file may begin again. `on_rename` is called when a rotation has renamed a known part.
  LogPosition(std::vector<LogPart> known, bool is_followed, OnRename on_rename)
      : parts_(std::move(known)), is_followed_(is_followed), on_rename_(std::move(on_rename)) {}

  // For each line in turn. A line that is not covered is covered from now on.
  [[nodiscard]] bool IsCovered(const trace::Event& event, const trace::file::LocatedEvent& located, bool has_keys);
  // Whether a part begins with this line, which has keys.
  [[nodiscard]] bool BeginsKnownPart(const trace::Event& event, const trace::file::LocatedEvent& located);
  // The files that were read have ended for the present.
  void EndFiles();

  // A file that begins as a known part does, and has other lines or fewer.
  [[nodiscard]] const std::optional<std::string>& changed_file() const { return changed_file_; }
  // The parts that were open at the checkpoint, and have not been read since.
  [[nodiscard]] std::vector<std::string> MissingFiles() const;
  [[nodiscard]] bool has_met_known_part() const { return has_met_known_part_; }
  // For a checkpoint. `has_ended`: the files were finished, and were read to their ends.
  [[nodiscard]] std::vector<LogPart> Save(bool has_ended) const;

 private:
  struct Cursor {
    std::optional<std::size_t> part;  // absent before the first line with a key
    std::uint64_t count = 0;
    std::uint64_t digest = 0;
    std::uint64_t first_line = 0;
  };

  [[nodiscard]] std::uint64_t DigestOf(const trace::Event& event, std::uint64_t line, std::uint64_t before);
  void End(const std::string& file, const Cursor& cursor);
  // It has no effect if a part has been read under the name `from` since the checkpoint.
  void Rename(const std::string& from, const std::string& to);
  void NamePart(std::size_t part, const std::string& file);

  std::vector<LogPart> parts_;
  std::vector<bool> are_read_ = std::vector<bool>(parts_.size());  // since the checkpoint
  bool is_followed_;
  OnRename on_rename_;
  std::map<std::string, Cursor> cursors_;  // by file
  std::optional<std::string> changed_file_;
  bool has_met_known_part_ = false;
  std::string content_;  // kept for its memory
};

}  // namespace kelpie::entities
