#include "impl/server/run_command.h"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>

#include "impl/server/posix.h"

namespace kelpie::server {
namespace {

constexpr int kCommandPollMs = 20;

struct Pipe {
  Descriptor read;
  Descriptor write;
};

Pipe OpenPipe(int flags) {
  std::array<int, 2> ends = {-1, -1};
  if (pipe2(ends.data(), O_CLOEXEC | flags) != 0) return {Descriptor(-1), Descriptor(-1)};
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

// Returns the id of the process, which leads a new group, or 0 with errno set.
pid_t SpawnCommand(const std::vector<std::string>& command, int input, int output) {
  std::vector<char*> arguments;
  arguments.reserve(command.size() + 1);
  for (const std::string& word : command) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
  posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
  // A program that outlives the node must not keep its locks or its ports.
  posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
  pid_t process = 0;
  const int error = posix_spawn(&process, arguments.front(), &files, &attributes, arguments.data(), environ);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&files);
  errno = error;
  return error == 0 ? process : 0;
}

}  // namespace

tl::expected<CommandResult, std::string> RunCommand(const std::vector<std::string>& command, const std::string& input,
                                                    std::size_t output_bytes_max,
                                                    const std::function<bool()>& is_late) {
  const auto fail = [&command] { return tl::make_unexpected(SystemError("cannot run " + command.front())); };
  // The pipe takes all input before the program starts, so the program need not read it.
  Pipe in = OpenPipe(O_NONBLOCK);
  Pipe out = OpenPipe(0);
  if (in.read.get() < 0 || out.read.get() < 0) return fail();
  if (write(in.write.get(), input.data(), input.size()) != static_cast<ssize_t>(input.size())) return fail();
  in.write.Close();
  const pid_t process = SpawnCommand(command, in.read.get(), out.write.get());
  if (process == 0) return fail();
  out.write.Close();

  CommandResult result;
  bool is_open = true;
  // Returns whether there was any output.
  const auto read_output = [&](int wait_ms) {
    pollfd readable{out.read.get(), POLLIN, 0};
    if (poll(&readable, 1, wait_ms) <= 0) return false;
    std::array<char, 4096> buffer{};
    const ssize_t count = read(out.read.get(), buffer.data(), buffer.size());
    is_open = count != 0;
    if (count <= 0) return false;
    result.output.append(buffer.data(),
                         std::min(static_cast<std::size_t>(count), output_bytes_max - result.output.size()));
    return true;
  };
  // The program's end counts, and not that of its output, which a child of it may keep open. An end is noticed also if
  // this process was paused until after the deadline.
  int status = 0;
  pid_t reaped = 0;
  while ((reaped = waitpid(process, &status, WNOHANG)) == 0 && !is_late()) {
    if (is_open) {
      read_output(kCommandPollMs);
    } else {
      SleepMs(1);
    }
  }
  while (result.output.size() < output_bytes_max && read_output(0)) continue;
  if (reaped == 0) {
    kill(-process, SIGKILL);
    waitpid(process, &status, 0);
    return tl::make_unexpected("the time was up");
  }
  if (reaped < 0) return fail();
  if (!WIFEXITED(status)) return tl::make_unexpected("signal " + std::to_string(WTERMSIG(status)));
  result.exit = WEXITSTATUS(status);
  return result;
}

}  // namespace kelpie::server
