// Which lines of a log a checkpoint covers, however the log has been rotated since.
//
//   const bool is_covered = position.IsCovered(event, located, has_keys);
//   for (trace::file::LocatedEvent& earlier : position.TakeReleased()) ... check that line ...
//   if (!is_covered) ... check the line ...
//
// A part is a file, or what a followed file held between two rotations. Its head identifies it, and a digest of its
// lines with keys shows that it has only grown. Memory: the last kPartsMax parts.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/entities/storage/bytes.h"
#include "trace/file/located_event.h"

namespace kelpie::entities {

// For each line of a part up to its first one with a key, a digest of the lines so far.
using LogHead = std::vector<std::uint64_t>;

struct LogPart {
  std::string file = {};
  LogHead head = {};
  std::uint64_t count = 0;  // of its lines with keys
  std::uint64_t digest = 0;
  std::uint64_t line_count = 0;  // with or without keys
  bool is_open = true;           // more lines may have been written to it
  // Transfer leaves out the rest, which is 0 in a released checkpoint.
  std::uint64_t last_line = 0;  // the greatest that was read; a further line is new, even if it is read first
  // Of its first line with a key, as it is written. That identifies a file whose head sorting has changed.
  std::uint64_t sample_offset = 0;
  std::uint64_t sample_digest = 0;
};

template <typename Io, OfType<LogPart> T>
void Transfer(Io& io, T& part) {
  io(part.file, part.head, part.count, part.digest, part.line_count, part.is_open);
}

class LogPosition {
 public:
  static constexpr std::size_t kPartsMax = 10'000;
  static constexpr std::size_t kHeadLinesMax = 256;

  // kPossible: the known part had no key yet, and each part may begin with the same lines.
  enum class Match : std::uint8_t { kNone, kPossible, kSure };

  using OnRename = std::function<void(const std::string& from, const std::string& to)>;

  // `is_followed`: a file may begin again. `on_rename` is called when a rotation has renamed a known part.
  LogPosition(std::vector<LogPart> known, bool is_followed, OnRename on_rename)
      : parts_(std::move(known)), is_followed_(is_followed), on_rename_(std::move(on_rename)) {}

  // For each line in turn. A line that is not covered is covered from now on. Lines that may be the head of a known
  // part count as covered, and are held until that is decided.
  [[nodiscard]] bool IsCovered(const trace::Event& event, const trace::file::LocatedEvent& located, bool has_keys);
  // The held lines that have turned out to be new.
  [[nodiscard]] std::vector<trace::file::LocatedEvent> TakeReleased() { return std::exchange(released_, {}); }
  void Extend(const trace::Event& event, std::uint64_t line, LogHead& head);
  // Whether a file with this head is a known part.
  [[nodiscard]] Match MatchOf(const LogHead& head) const;
  // The files that were read have ended for the present.
  void EndFiles();

  // A file that begins as a known part does, and has other lines or fewer.
  [[nodiscard]] const std::optional<std::string>& changed_file() const { return changed_file_; }
  // The parts that were open at the checkpoint, and have not been read since.
  [[nodiscard]] std::vector<std::string> MissingFiles() const;
  [[nodiscard]] bool has_met_known_part() const { return has_met_known_part_; }
  // False while a new line has come before covered ones that were not read again yet.
  [[nodiscard]] bool CanSave() const;
  // For a checkpoint. `has_ended`: the files were finished, and were read to their ends.
  [[nodiscard]] std::vector<LogPart> Save(bool has_ended) const;

 private:
  struct Cursor {
    std::optional<std::size_t> part = {};  // absent while the lines are held
    std::vector<trace::file::LocatedEvent> held = {};
    LogPart read = {};  // all lines so far; they replace the part if one is new
    bool has_new_line = false;
    // Of the lines that the part may cover:
    std::uint64_t line_count = 0;
    std::uint64_t count = 0;
    std::uint64_t digest = 0;
    std::uint64_t first_line = 0;
  };

  [[nodiscard]] std::uint64_t DigestOf(const trace::Event& event, std::uint64_t line, std::uint64_t before);
  // Whether a file that has no part yet may be this one.
  [[nodiscard]] bool IsFree(std::size_t part) const;
  [[nodiscard]] bool MayBecomeKnown(const LogHead& head) const;
  // Gives the cursor the known part with the longest head that begins its own, or a new one.
  void Identify(const std::string& file, Cursor& cursor);
  static void Update(const Cursor& cursor, LogPart& part);
  void End(const std::string& file, Cursor& cursor);
  // It has no effect if a part has been read under the name `from` since the checkpoint.
  void Rename(const std::string& from, const std::string& to);
  void NamePart(std::size_t part, const std::string& file);

  std::vector<LogPart> parts_;
  std::vector<bool> are_read_ = std::vector<bool>(parts_.size());  // since the checkpoint
  bool is_followed_;
  OnRename on_rename_;
  std::map<std::string, Cursor> cursors_;  // by file
  std::vector<trace::file::LocatedEvent> released_;
  std::optional<std::string> changed_file_;
  bool has_met_known_part_ = false;
  std::string content_;  // kept for its memory
};

}  // namespace kelpie::entities
