// The guard against orphans, which only process.cpp uses: no process of a program outlives this one, even if this one
// is killed.
//
// The guard is the parent of the program, and inherits its orphans. It waits for the end of the lifeline, a pipe that
// only this process writes. Then it sends SIGTERM to the program's process group, and half a second later SIGKILL to
// the group and to every descendant that has left it.
#pragma once

#include <optional>

namespace kelpie::trace::io::guard {

// The descriptors of a fork, after those of the program's streams.
inline constexpr int kStartError = 3;  // gets an errno value if the program cannot be executed
inline constexpr int kLifeline = 4;
inline constexpr int kStatus = 5;  // gets the status of waitpid for the program's first process
inline constexpr int kDescriptorCount = 6;

void WriteNumber(int descriptor, int number);
// None: the pipe has ended.
[[nodiscard]] std::optional<int> ReadNumber(int descriptor);

// Makes this process the guard. Returns true in its child, which leads a new group; the guard itself never returns.
// False: errno says why there is no child. Requires: this is a fork with those descriptors, and all signals are
// blocked.
[[nodiscard]] bool ForkProgram();

}  // namespace kelpie::trace::io::guard
