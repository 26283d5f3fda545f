// Undoes the changes to a folder that no sync has covered.
//
//   const std::uint64_t count = UndoUnsynced("run/data/n1", journal.Entries(), [&] { return random.Chance(300); });
//
// README.md has the outcomes that it takes as legal. It holds the folder's files in memory.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <vector>

#include "impl/disk/journal.h"

namespace kelpie::disk {

// Decides whether one unsynced sector, size or name had reached the disk anyway.
using Survival = std::function<bool()>;

// Returns the number of changes that it undid, wholly or in part. Throws std::system_error.
// Requires: no process uses the folder.
std::uint64_t UndoUnsynced(const std::filesystem::path& folder, const std::vector<JournalEntry>& entries,
                           const Survival& survives);

}  // namespace kelpie::disk
