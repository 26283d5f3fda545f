// Finds the lines that a shipper has sent again, after it had sent later ones.
//
//   options.resent_lines = std::make_shared<const ResentLines>(FindResentLines(logs));
//
// A copy equals an earlier line of its log, with its time stamp, and that stamp goes back. Equal lines in a row are no
// copies, because a program may well do the same thing twice in one instant. Memory: the late lines.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "trace/file/log/log_folder.h"

namespace kelpie::trace::file {

struct ResentLines {
  std::set<std::pair<std::string, std::uint64_t>> places;  // files and offsets
  Place first;                                             // of those
  std::uint64_t original_line = 0;                         // of the first
};

// Reads each log twice if it has a late line up to line `last_line`, and otherwise only that far. Requires: the logs
// can be read again.
[[nodiscard]] ResentLines FindResentLines(std::vector<Log> logs, std::uint64_t last_line = UINT64_MAX);

}  // namespace kelpie::trace::file
