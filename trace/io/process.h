// Another program, from its start to its end. Every process that Kelpie starts is one of these.
//
//   Pipe output;
//   Process process;
//   if (!output.Open() || process.Start({.command = {"uname"}, .streams = {-1, output.writer.get(), -1}}) != 0) ...
//   output.writer.Close();
//   while (output.is_readable()) output.ReadInto(text);
//   const int exit_code = process.Wait().code;
//
// The destructor ends the program and collects it, so it leaves no zombie. Threads: one object, one thread at a time.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "trace/file/descriptor.h"

namespace kelpie::trace::io {

using Variables = std::vector<std::pair<std::string, std::string>>;

// This process's environment, each name once.
[[nodiscard]] Variables OwnEnvironment();

struct Pipe {
  // Both ends are closed on exec. False: errno says why there is no pipe.
  [[nodiscard]] bool Open();
  // Appends the bytes of one read, and closes the reader at the end of the data. False: there were none.
  bool ReadInto(std::string& text);
  [[nodiscard]] bool is_readable() const { return reader.get() >= 0; }

  file::Descriptor reader{-1};
  file::Descriptor writer{-1};
};

struct Launch {
  // What ties the program to this process. Except with the first, it leads a new process group, and inherits no
  // descriptor but its streams.
  enum class Tie : std::uint8_t {
    kSameGroup,       // Ctrl-C reaches it, and it may use the terminal
    kNone,            // it goes on if this process is killed
    kDiesWithThread,  // the kernel kills it when the thread that started it ends; only on Linux
    kGuarded,         // none of its processes outlives this one (process_guard.h)
  };

  std::vector<std::string> command;
  bool searches_path = true;                  // for a program without a slash; false: that is in the working folder
  Variables variables;                        // added to this process's environment
  std::array<int, 3> streams = {-1, -1, -1};  // its descriptors 0, 1 and 2; -1: /dev/null
  Tie tie = Tie::kSameGroup;
  // These two need one of the last two ties.
  std::string folder;          // its working folder; empty: ours
  int network_namespace = -1;  // a descriptor; -1: that of this thread
};

struct ProcessEnd {
  int code = -1;   // -1: it did not exit
  int signal = 0;  // 0: none ended it

  // False if this process ignores SIGCHLD, for example.
  [[nodiscard]] bool is_known() const { return code >= 0 || signal != 0; }
  [[nodiscard]] int shell_code() const { return signal != 0 ? 128 + signal : code; }
  // "exit code 3" or "signal 11 (Segmentation fault)".
  [[nodiscard]] std::string Text() const;
};

class Process {
 public:
  Process() = default;
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;
  ~Process() { End(); }

  // Ends an earlier program. Returns 0 once the new one runs, or the errno value that says why it does not.
  [[nodiscard]] int Start(const Launch& launch);
  // How the program's first process ended. None: it has not.
  [[nodiscard]] std::optional<ProcessEnd> Poll();
  ProcessEnd Wait();
  // Kills the program if it still runs, with its group if it has one. A guard also ends the processes that it has left.
  void End();

  // With a guard: becomes readable when Wait would return. Otherwise -1.
  [[nodiscard]] int end_descriptor() const { return status_.get(); }

  // Without a guard: the program's id, or -1 once it is collected and the id may be another's.
  [[nodiscard]] int pid() const { return program_; }
  // These three are false with a guard, and after the end. The last two tell whether the signal had its effect.
  [[nodiscard]] bool Signal(int number) const;
  bool Pause();
  bool Resume();

 private:
  [[nodiscard]] int Fork(const Launch& launch, char* const* words, char** variables, const std::array<int, 3>& streams);
  // The status that waitpid reports with these options, if it reports one.
  std::optional<int> Reap(int options);

  int program_ = -1;  // at most one of the two ids is set
  int guard_ = -1;
  bool leads_group_ = false;
  std::optional<ProcessEnd> end_;
  file::Descriptor lifeline_{-1};
  file::Descriptor status_{-1};
};

}  // namespace kelpie::trace::io
