// TLC's options, taken out of a command line.
//
//   const CommandLine line = SplitCommandLine({"-workers", "4", "--json", "Queue"});
//   line.Value("-workers")      // "4"; line.rest is {"--json", "Queue"}
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "checker/driver/checkpoint_options.h"

namespace kelpie::tlc {

inline constexpr const char* kStopAfter = "-Dtlc2.TLC.stopAfter";
inline constexpr const char* kStateQueue = "-Dtlc2.tool.queue.IStateQueue";

enum class Support : std::uint8_t {
  kFull,
  kNeedless,  // tunes a part of TLC that Kelpie does not have
  kIgnored,   // asks for output that Kelpie does not give; the result is the same
  kRejected,  // would change what is checked
};

struct Option {
  std::string name;  // in TLC's spelling; of -DKEY=VALUE, -DKEY
  std::vector<std::string> values;
  Support support = Support::kFull;
};

// `-simulate num=5,file=run` gives the options -simulate, `-simulate num` and `-simulate file`.
struct CommandLine {
  std::vector<Option> options;
  std::vector<std::string> rest;
  std::string error;       // empty: none
  std::string run_folder;  // that of -recover, or one in -metadir that is named by the starting time, as in TLC
  bool dumps_to_run_folder = false;  // the file of -dump began with ${metadir}, which has been replaced

  [[nodiscard]] bool Has(std::string_view name) const;
  // The last value of the option's last occurrence; empty: there is none.
  [[nodiscard]] std::string Value(std::string_view name) const;
};

[[nodiscard]] CommandLine SplitCommandLine(const std::vector<std::string>& words);

// `name` with the extension, if it lacks it and only that file exists.
[[nodiscard]] std::string CompleteFileName(const std::string& name, std::string_view extension);

// Whether the option is a -DKEY that configures neither TLC nor Java.
[[nodiscard]] bool IsUserProperty(std::string_view name);
// The values of all -DKEY=VALUE, by -DKEY.
[[nodiscard]] std::map<std::string, std::string> PropertiesOf(const CommandLine& line);

// The folders of -DTLA-Library.
[[nodiscard]] std::vector<std::string> LibraryOf(const CommandLine& line);

// Creates the folder of the run if -dump needs it. A failure shows when the file is opened.
void CreateDumpFolder(const CommandLine& line);

// From -checkpoint, -metadir and -recover.
// Requires: SplitCommandLine has made the line, without an error.
[[nodiscard]] driver::CheckpointOptions CheckpointsOf(const CommandLine& line);

}  // namespace kelpie::tlc
