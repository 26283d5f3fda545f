// LogLines of the module Kelpie: the lines of a log as they are written, file after file.
//
//   program = WithLogLines(program, module, "logs", header, options);
//
// The log is read when LogLines is first evaluated, and is then held in memory for all readings. A mapping that uses
// only LogLines[1] or other literal indices holds only that many lines.
//
// If a constant has no value because a field has both integers and text, the integers of an id field become text. Any
// other such field is an error that names a line of each kind.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "checker/driver/settings.h"
#include "checker/program/program.h"

namespace kelpie::driver {

// What all readings of one finished log share. Threads: it belongs to one, but any may use the cache.
class SharedLog {
 public:
  explicit SharedLog(const CheckOptions& options);
  SharedLog(const SharedLog&) = delete;
  SharedLog& operator=(const SharedLog&) = delete;
  ~SharedLog();

  std::shared_ptr<trace::file::LogCache> cache;
  std::map<std::string, std::shared_ptr<program::LogSource>> log_lines;  // by path, module and model values
};

// The part of a spool that stays in memory.
[[nodiscard]] std::size_t SpoolMemoryOf(const CheckOptions& options);

// `shared` may be null. `later_parts`: as in Reading. `program` itself if the mapping `module` does not use LogLines.
[[nodiscard]] std::shared_ptr<const program::Program> WithLogLines(std::shared_ptr<const program::Program> program,
                                                                   const resolve::ResolvedSpec& module,
                                                                   const std::string& path, const trace::Header& header,
                                                                   const CheckOptions& options, SharedLog* shared,
                                                                   const std::vector<std::string>& later_parts = {});

}  // namespace kelpie::driver
