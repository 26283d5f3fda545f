#include "impl/torture/child_process.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <sstream>
#include <string_view>
#include <system_error>

#include "impl/server/posix.h"

namespace kelpie::torture {
namespace {

constexpr int kExitCannotExecute = 127;
constexpr int kExitBySignal = 128;

}  // namespace

std::string FindProgram(const std::string& name, const std::string& package) {
  const char* path = std::getenv("PATH");
  std::istringstream folders(std::string(path == nullptr ? "" : path) + ":/usr/sbin");
  for (std::string program; std::getline(folders, program, ':');) {
    program.append("/").append(name);
    if (access(program.c_str(), X_OK) == 0) return program;
  }
  throw std::system_error(ENOENT, std::generic_category(), name + " (Debian's " + package + ") is not in PATH");
}

ChildProcess::ChildProcess(const std::vector<std::string>& command, const std::string& output_path, int net,
                           const std::vector<std::string>& environment) {
  const server::Descriptor output(open(output_path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644));
  if (output.get() < 0) throw std::system_error(errno, std::generic_category(), "cannot create " + output_path);
  std::vector<char*> arguments;
  arguments.reserve(command.size() + 1);
  for (const std::string& word : command) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  std::vector<char*> variables;
  variables.reserve(environment.size());
  for (const std::string& variable : environment) variables.push_back(const_cast<char*>(variable.c_str()));
  for (char** variable = environ; *variable != nullptr; ++variable) {
    const std::string_view name(*variable, std::strcspn(*variable, "=") + 1);
    const auto has_name = [name](const std::string& own) { return own.starts_with(name); };
    if (std::none_of(environment.begin(), environment.end(), has_name)) variables.push_back(*variable);
  }
  variables.push_back(nullptr);
  const pid_t parent = getpid();
  pid_ = fork();
  if (pid_ < 0) throw std::system_error(errno, std::generic_category(), "cannot start " + command.front());
  if (pid_ > 0) return;
  // Other threads may have held locks at the fork, so only system calls follow.
  // The child gets its own process group: the kernel sends SIGHUP to a group that is orphaned while a member is
  // stopped.
  if (setpgid(0, 0) == 0 && prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid() == parent &&
      (net < 0 || setns(net, CLONE_NEWNET) == 0) && dup2(output.get(), STDOUT_FILENO) >= 0 &&
      dup2(output.get(), STDERR_FILENO) >= 0) {
    execve(arguments.front(), arguments.data(), variables.data());
  }
  _exit(kExitCannotExecute);
}

std::optional<int> ChildProcess::Reap(int options) {
  if (exit_) return std::nullopt;
  int status = 0;
  pid_t changed = 0;
  do {
    changed = waitpid(pid_, &status, options);
  } while (changed < 0 && errno == EINTR);
  if (changed < 0) exit_ = kExitCannotExecute;
  if (changed <= 0) return std::nullopt;
  if (WIFEXITED(status)) exit_ = WEXITSTATUS(status);
  if (WIFSIGNALED(status)) exit_ = kExitBySignal + WTERMSIG(status);
  return status;
}

bool ChildProcess::Kill() { return !exit_ && kill(pid_, SIGKILL) == 0 && Wait() == kExitBySignal + SIGKILL; }

bool ChildProcess::Pause() {
  if (exit_ || kill(pid_, SIGSTOP) != 0) return false;
  const int status = Reap(WUNTRACED).value_or(0);
  return WIFSTOPPED(status);
}

bool ChildProcess::Resume() {
  if (exit_ || kill(pid_, SIGCONT) != 0) return false;
  const int status = Reap(WCONTINUED | WNOHANG).value_or(0);
  return WIFCONTINUED(status);
}

bool ChildProcess::LimitFileSize(std::optional<std::uint64_t> size_bytes) {
  rlimit limit{};
  if (exit_ || prlimit(pid_, RLIMIT_FSIZE, nullptr, &limit) != 0) return false;
  limit.rlim_cur = size_bytes.value_or(limit.rlim_max);
  return prlimit(pid_, RLIMIT_FSIZE, &limit, nullptr) == 0;
}

void ChildProcess::Terminate() {
  if (!Poll()) kill(pid_, SIGTERM);
}

std::optional<int> ChildProcess::Poll() {
  Reap(WNOHANG);
  return exit_;
}

int ChildProcess::Wait() {
  Reap(0);
  return exit_.value_or(kExitCannotExecute);
}

}  // namespace kelpie::torture
