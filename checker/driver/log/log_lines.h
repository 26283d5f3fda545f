// LogLines of the module Kelpie: the lines of a log as they are written, file after file.
//
//   program = WithLogLines(program, module, "logs", header, options);
//
// The log is read apart from the check, when LogLines is first evaluated, and is then held in memory. A mapping that
// uses only LogLines[1] or other literal indices holds only that many lines.
//
// If a constant has no value because a field has both integers and text, the integers of an id field become text. Any
// other such field is an error that names a line of each kind.
#pragma once

#include <memory>
#include <string>

#include "checker/driver/settings.h"
#include "checker/program/program.h"

namespace kelpie::driver {

// `program` itself if the mapping `module` does not use LogLines.
[[nodiscard]] std::shared_ptr<const program::Program> WithLogLines(std::shared_ptr<const program::Program> program,
                                                                   const resolve::ResolvedSpec& module,
                                                                   const std::string& path, const trace::Header& header,
                                                                   const CheckOptions& options);

}  // namespace kelpie::driver
