// Runs a program so that none of its processes outlives this one, even if this one is killed.
//
//   ProcessGuard guard;
//   if (const int reason = guard.Start(command, environment, "", {in, out, err})) ...
//   guard.End();                                       // the destructor does so too
//
// A guard process is the parent of the program, and inherits its orphans. It waits for the end of a pipe that only this
// process holds. Then it sends SIGTERM to the program's process group, and half a second later SIGKILL to the group and
// to every descendant that has left it. Threads: one object, one thread.
#pragma once

#include <array>
#include <string>
#include <vector>

namespace kelpie::os {

class ProcessGuard {
 public:
  ProcessGuard() = default;
  ProcessGuard(const ProcessGuard&) = delete;
  ProcessGuard& operator=(const ProcessGuard&) = delete;
  ~ProcessGuard() { End(); }

  // Returns 0, or the errno value that says why the program did not start. `environment`: lines NAME=VALUE. `folder`:
  // its working folder; empty: ours. `streams`: its descriptors 0, 1 and 2. Requires: none is running.
  [[nodiscard]] int Start(std::vector<std::string> command, std::vector<std::string> environment,
                          const std::string& folder, const std::array<int, 3>& streams);
  // Becomes readable when the program's first process has ended.
  [[nodiscard]] int exit_descriptor() const { return status_; }
  // "exit code 3" or "signal 11 (Segmentation fault)". Requires: exit_descriptor() is readable.
  [[nodiscard]] std::string ReadExit() const;
  // Returns when all processes have ended.
  void End();

 private:
  int guard_ = -1;  // a process id
  int lifeline_ = -1;
  int status_ = -1;
};

}  // namespace kelpie::os
