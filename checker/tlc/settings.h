// The options of one run of `kelpie tlc`.
//
//   Settings settings;
//   const std::string error = ApplyCommandLine(line, "Queue", settings);
#pragma once

#include <set>
#include <string>
#include <vector>

#include "checker/kelpie.h"
#include "checker/tlc/command_line.h"
#include "checker/tlc/model_loading.h"
#include "checker/tlc/trace_files.h"

namespace kelpie::tlc {

struct Settings {
  ModelRequest model;
  ExploreOptions explore;  // without callbacks
  TraceFileOptions traces;
  std::string dump_file;           // of -dump; empty: none
  bool has_action_labels = false;  // -dump dot,actionlabels
  bool is_dump_dot = false;
  std::string user_file;
  bool only_changes = false;
  bool with_coverage = false;
  std::set<std::uint64_t> hidden_codes;
  std::vector<std::string> needless;  // options
  std::vector<std::string> ignored;
};

// Returns what is wrong with the command line, or an empty string. `spec`: the file, with or without .tla.
[[nodiscard]] std::string ApplyCommandLine(const CommandLine& line, const std::string& spec, Settings& settings);

}  // namespace kelpie::tlc
