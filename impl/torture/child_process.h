// A process of a torture run, which writes to a log and cannot outlive the run.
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

#include "trace/io/process.h"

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

  [[nodiscard]] int pid() const { return process_.pid(); }

  // Each returns whether the kernel reported that the signal had its effect.
  bool Kill();
  bool Pause() { return process_.Pause(); }
  bool Resume() { return process_.Resume(); }

  // Any later write of the process beyond this offset of a file fails. None: the limit is lifted.
  bool LimitFileSize(std::optional<std::uint64_t> size_bytes) const;
  // Sends SIGTERM.
  void Terminate();
  // The exit code, or 128 plus the signal that ended the process. None: it has not ended.
  [[nodiscard]] std::optional<int> Poll();
  int Wait();

 private:
  trace::io::Process process_;
};

}  // namespace kelpie::torture
