// Translates TLC's options for `explore`.
//
//   TlcOptions::From({"-workers", "4", "-deadlock", "Spec"}).arguments      // Spec --workers 4 --deadlock off
#pragma once

#include <string>
#include <vector>

#include "checker/tlc/command_line.h"

namespace kelpie::cli {

struct TlcOptions {
  // The options that have a counterpart, and all other words.
  std::vector<std::string> arguments;
  std::vector<std::string> ignored;
  tlc::CommandLine line;  // for the options about modules, trace files and checkpoints

  [[nodiscard]] static TlcOptions From(const std::vector<std::string>& given);
};

}  // namespace kelpie::cli
