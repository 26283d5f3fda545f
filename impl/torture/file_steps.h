// What a process did to its own files, in order, as steps of KelpieNodeOutside.
//
//   const std::vector<FileStep> steps = FileStepsOf(disk.Entries());
//
// Of the store's files, only RocksDB's logs and their marks count. Writes to files that an earlier process created are
// left out.
#pragma once

#include <string>
#include <vector>

#include "impl/disk/journal.h"

namespace kelpie::torture {

struct FileStep {
  std::string action;
  std::vector<std::string> path;  // from the name of the data directory on; of a rename: the old one
};

[[nodiscard]] std::vector<FileStep> FileStepsOf(const std::vector<disk::JournalEntry>& entries);

}  // namespace kelpie::torture
