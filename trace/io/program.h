// The body of every `main`: the standard streams and the signals of a program.
//
//   int main(int argc, char** argv) {
//     return RunProgram([&](std::ostream& out, std::ostream& err) { return RunVerb(argc, argv, out, err); });
//   }
//
// Both streams pass through AppendForTerminal, and several threads may write to them. SIGHUP, SIGINT, SIGQUIT and
// SIGTERM remove the temporary files before they end the process, unless the caller ignores them. SIGPIPE and SIGXFSZ
// do not end it: the write fails.
#pragma once

#include <array>
#include <csignal>
#include <functional>
#include <iosfwd>

namespace kelpie::trace::io {

inline constexpr std::array kEndSignals = {SIGHUP, SIGINT, SIGQUIT, SIGTERM};

// Returns the exit code of `verb`, or 3 with a message if a write to standard output failed.
[[nodiscard]] int RunProgram(const std::function<int(std::ostream& out, std::ostream& err)>& verb);

}  // namespace kelpie::trace::io
