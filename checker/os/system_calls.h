// The calls that several files need. Some differ between Linux and other POSIX systems.
//
//   std::array<int, 2> ends{-1, -1};
//   if (!OpenPipe(ends)) return errno;
//
// KELPIE_POSIX_FALLBACKS selects on Linux what other systems get. Threads: any.
#pragma once

#include <unistd.h>

#include <array>
#include <string>
#include <vector>

#ifndef __linux__
extern "C" char** environ;  // POSIX leaves the declaration to the program
#endif

namespace kelpie::os {

// Both ends are closed on exec. False: errno says why there is no pipe.
[[nodiscard]] bool OpenPipe(std::array<int, 2>& ends);
void CloseDescriptor(int& descriptor);  // unless it is -1, which it becomes

[[nodiscard]] std::vector<char*> NullTerminated(std::vector<std::string>& texts);

// The file of this program, behind its symbolic links; empty if it is unknown.
[[nodiscard]] std::string ProgramPath();

}  // namespace kelpie::os
