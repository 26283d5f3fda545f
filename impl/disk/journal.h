// The memory that a process under test shares with its FaultyDisk: the fault that is armed, and an undo log of the
// changes to one folder.
//
//   journal.Append({.kind = Change::kWrite, .inode = inode, .offset = 4, .size_bytes = 2}, "", "", old_bytes);
//   for (const JournalEntry& entry : journal.Entries()) ...
//
// Paths are relative to the folder's parent, and "" is that parent. Zeroed memory is an empty journal. Forgetting all
// entries is always legal, because a kernel may write everything back at any time. One writer at a time.
#pragma once

#include <array>
#include <atomic>
#include <climits>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>
#include <vector>

namespace kelpie::disk {

// The environment variable that names the journal's file.
inline constexpr const char* kJournalVariable = "KELPIE_DISK_JOURNAL";

enum class Fault : std::uint8_t {
  kNone,
  kHeldSyncs,    // no sync returns
  kFailedSyncs,  // a sync fails with EIO if the next bit of the pattern is set
  kShortWrites,  // each write takes half of its bytes
  kFailedWrite,  // one write takes half of its bytes, and the next one fails with EIO
  kNoSpace,      // posix_fallocate fails with ENOSPC
};

struct Change {
  enum Kind : std::uint8_t {
    kWrite,       // old bytes: those that it overwrote
    kTruncate,    // to `offset`; old bytes: those that it cut off
    kCreate,      // of the file or folder `path`
    kReplace,     // the name `path` is taken from the file, if there is one, whose content are the old bytes;
                  // after a rename it is that of `other_inode`, which had the name `other_path`
    kSync,        // of a file
    kFailedSync,  // of a file
    kSyncFolder,  // `path`
  };
  Kind kind = kWrite;
  std::uint64_t inode = 0;
  std::uint64_t other_inode = 0;
  std::uint64_t offset = 0;      // of a sync: it covers the entries before this position
  std::uint64_t size_bytes = 0;  // of a write
  std::uint64_t old_size_bytes = 0;
};

struct JournalEntry {
  std::uint64_t position = 0;
  Change change;
  std::string_view path;
  std::string_view other_path;
  std::string_view old_bytes;  // without the zeros at their end
};

class Journal {
 public:
  std::array<char, PATH_MAX> folder;  // canonical
  std::array<char, PATH_MAX> scope;   // the fault applies to the paths with this prefix
  std::atomic<Fault> fault;
  std::atomic<std::uint64_t> pattern;
  std::atomic<std::uint64_t> hit_count;  // of the calls that the fault has affected
  std::atomic<bool> is_changing;         // a change may have been made that has no entry yet

  // Positions only grow.
  [[nodiscard]] std::uint64_t end() const { return end_; }
  void Forget() { begin_ = end_.load(); }

  // A full journal forgets its entries.
  void Append(const Change& change, std::string_view path = "", std::string_view other_path = "",
              std::string_view old_bytes = "") {
    old_bytes = old_bytes.substr(0, old_bytes.find_last_not_of('\0') + 1);
    const Head head{change, path.size(), other_path.size(), old_bytes.size()};
    const std::size_t size_bytes = sizeof head + path.size() + other_path.size() + old_bytes.size();
    if (end_ - begin_ + size_bytes > bytes_.size()) return Forget();
    char* at = &bytes_[end_ - begin_];
    std::memcpy(at, &head, sizeof head);
    at += sizeof head;
    for (const std::string_view part : {path, other_path, old_bytes}) at += part.copy(at, part.size());
    end_ += size_bytes;
  }

  // They point into the journal.
  [[nodiscard]] std::vector<JournalEntry> Entries() const {
    std::vector<JournalEntry> entries;
    std::string_view rest(bytes_.data(), end_ - begin_);
    const auto take = [&rest](std::size_t size_bytes) {
      const std::string_view part = rest.substr(0, size_bytes);
      rest.remove_prefix(size_bytes);
      return part;
    };
    while (!rest.empty()) {
      const std::uint64_t position = end_ - rest.size();
      Head head;
      std::memcpy(&head, take(sizeof head).data(), sizeof head);
      entries.push_back({position, head.change, take(head.path_bytes), take(head.other_bytes), take(head.old_bytes)});
    }
    return entries;
  }

 private:
  struct Head {
    Change change;
    std::size_t path_bytes = 0;
    std::size_t other_bytes = 0;
    std::size_t old_bytes = 0;
  };

  std::atomic<std::uint64_t> begin_;
  std::atomic<std::uint64_t> end_;
  std::array<char, std::size_t{64} << 20U> bytes_;
};

}  // namespace kelpie::disk
