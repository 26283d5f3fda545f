// A process that this one started, and that cannot outlive it.
//
//   ChildProcess child({"/usr/bin/sleep", "10"}, "sleep.log");
//   child.Pause();  child.Resume();  child.Kill();
//
// The kernel kills the child when the thread that started it ends. A failed system call throws std::system_error.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace kelpie::torture {

// Returns the path of a program in PATH or /usr/sbin. The error names Debian's package.
[[nodiscard]] std::string FindProgram(const std::string& name, const std::string& package);

class ChildProcess {
 public:
  // Standard output and standard error go to a new file. `net` is a descriptor of the network namespace that the
  // process runs in; -1: that of this thread. `environment` has NAME=VALUE for variables that differ from this
  // process's.
  ChildProcess(const std::vector<std::string>& command, const std::string& output_path, int net = -1,
               const std::vector<std::string>& environment = {});
  ~ChildProcess() { (void)Kill(); }
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;

  [[nodiscard]] int pid() const { return pid_; }

  // Each returns whether the kernel reported that the signal had its effect.
  bool Kill();
  bool Pause();
  bool Resume();

  // Any later write of the process beyond this offset of a file fails. None: the limit is lifted.
  bool LimitFileSize(std::optional<std::uint64_t> size_bytes);
  // Sends SIGTERM.
  void Terminate();
  // The exit code, or 128 plus the signal that ended the process. None: it has not ended.
  [[nodiscard]] std::optional<int> Poll();
  int Wait();

 private:
  // Returns the status of waitpid.
  std::optional<int> Reap(int options);

  int pid_ = 0;
  std::optional<int> exit_;  // once it is set, the id may be another process's
};

}  // namespace kelpie::torture
