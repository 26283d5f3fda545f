// Names of files that their folder has not been synced since, so that a loss of power may take the change back.
//
//   names.Make("store/a");  names.Rename("store/a", "store/b");  names.Remove("store/c");
//   names.Sync("store");         // what was done in that folder stays
//   names.Lose(1);               // of all else the first change stays, as a file system with a journal leaves it
//
// The names in a folder that is renamed itself count as durable. Works on files of the system. What is removed or
// replaced is kept beside its folder until it is certain to be gone. Threads: one at a time.
#pragma once

#include <cstddef>
#include <filesystem>
#include <vector>

namespace kelpie::impl_test {

class LossyNames {
 public:
  using Path = std::filesystem::path;

  // Of a file or folder that was just made.
  void Make(const Path& name) { changes_.push_back({{}, Normal(name), {}}); }
  // These do it. The place that a removed or replaced file has from now on is the answer; empty: there was none.
  Path Rename(const Path& from, const Path& to);
  Path Remove(const Path& name);
  void Sync(const Path& folder);
  void Lose(std::size_t kept);
  [[nodiscard]] std::size_t size() const { return changes_.size(); }

 private:
  struct Change {
    Path from;      // empty: it was made
    Path to;        // empty: it was removed
    Path replaced;  // where the file is that had the name `to`, or was removed
  };
  static Path Normal(const Path& name);
  Path PutAside(const Path& name);
  static void Forget(const Change& change);

  std::vector<Change> changes_;
  std::size_t put_aside_ = 0;
};

}  // namespace kelpie::impl_test
