// The verb tlc: model checking with TLC's command line, output and exit codes (docs/tlc.md).
#pragma once

#include <iosfwd>

namespace kelpie::tlc {

// Returns the exit code. Ignores argv[0]. As in TLC, errors go to `out` too.
[[nodiscard]] int RunTlc(int argc, const char* const* argv, std::ostream& out, std::ostream& err);

}  // namespace kelpie::tlc
