// What a loss of power leaves of real files: the bytes and names that their last sync saw, and nothing else.
//
//   const SyncedFiles synced;                    // from now on
//   ... make, write, sync and rename files below `folder` ...
//   synced.Restore(folder, other);               // as the disk has them for sure
//
// This program's fsync and fdatasync (synced_files.cpp) take note and do nothing else, so a call that is left out of
// the code shows as a file that is not there. At most one object at a time. Threads: one.
#pragma once

#include <sys/types.h>

#include <map>
#include <string>

namespace kelpie::impl_test {

class SyncedFiles {
 public:
  SyncedFiles();
  ~SyncedFiles();
  SyncedFiles(const SyncedFiles&) = delete;
  SyncedFiles& operator=(const SyncedFiles&) = delete;

  // Requires: `to` is not there.
  void Restore(const std::string& folder, const std::string& to) const;
  // For fsync and fdatasync.
  void Note(int fd);

 private:
  void Restore(ino_t folder, const std::string& to) const;

  std::map<ino_t, std::map<std::string, ino_t>> folders_;
  std::map<ino_t, std::string> files_;
  std::map<ino_t, int> held_;  // open, so that no other file gets the number of one that was deleted
};

}  // namespace kelpie::impl_test
