// The body of every `main`: the standard streams and the signals of a program.
//
//   int main(int argc, char** argv) {
//     return RunProgram(argc, argv, [&](std::ostream& out, std::ostream& err) { return Run(argc, argv, out, err); });
//   }
//
// Both streams pass through AppendForTerminal and a RunnerGuard, and several threads may write to them. SIGHUP, SIGINT,
// SIGQUIT and SIGTERM remove the temporary files before they end the process, unless the caller ignores them. SIGPIPE
// and SIGXFSZ do not end it: the write fails.
#pragma once

#include <array>
#include <csignal>
#include <cstdint>
#include <functional>
#include <iosfwd>
#include <string>
#include <string_view>

namespace kelpie::trace::io {

inline constexpr std::array kEndSignals = {SIGHUP, SIGINT, SIGQUIT, SIGTERM};

// Returns the exit code of `verb`, or 3 with a message if a write to standard output failed.
[[nodiscard]] int RunProgram(const std::function<int(std::ostream& out, std::ostream& err)>& verb);

// The same, for a program with the option --json. If that is among the arguments and `verb` fails without a result,
// standard output gets the object kelpie.error/1, whose message is the end of what `verb` wrote to `err`.
[[nodiscard]] int RunProgram(int argc, const char* const* argv,
                             const std::function<int(std::ostream& out, std::ostream& err)>& verb);

// That object as one line. Without `own_code`, the exit code decides its code.
[[nodiscard]] std::string ErrorJson(int exit, std::string_view message, std::string_view own_code = {});

enum class OutputKind : std::uint8_t {
  kResult,  // the default: whatever is printed is the result, also that of a failure
  kLines,   // JSON lines, of which kelpie.error/1 is the last after any failure
  kFile,    // the content of an output file, to which nothing is added
};

// Tells the running RunProgram what standard output holds.
void SetOutputKind(OutputKind kind);

// From now on standard output may have commands for GitHub Actions. The caller switches them off around other text.
void AllowAnnotations();

// Ends the process from a signal handler or a watchdog: removes the temporary files, and prints `message`, also as
// kelpie.error/1 if RunProgram would. Requires: `exit` is 2 or 3, and the first line of the message needs no
// escape in JSON.
[[noreturn]] void ExitAtOnce(int exit, std::string_view message);

}  // namespace kelpie::trace::io
