#include "checker/os/process_guard.h"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/select.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <string_view>

#include "checker/base/assert.h"
#include "checker/os/system_calls.h"

namespace kelpie::os {

namespace {

// The guard is a fork of a process with threads, so its functions allocate nothing and take no lock. Its own fork is
// safe: that call takes only the locks that the first fork has reset.
namespace guard {

constexpr int kLifeline = 3;
constexpr int kStatus = 4;
constexpr int kStartError = 5;
constexpr int kDescriptorCount = 6;

struct Launch {
  char* const* command;
  char** environment;
  const char* folder;
  std::array<int, kDescriptorCount> descriptors;  // by the number that each gets
};

void WriteNumber(int descriptor, int number) {
  while (::write(descriptor, &number, sizeof number) < 0 && errno == EINTR) {
  }
}

// Another guard would never see the end of its lifeline if this one kept a copy.
void KeepOnly(std::array<int, kDescriptorCount> descriptors) {
  for (int& descriptor : descriptors) descriptor = ::fcntl(descriptor, F_DUPFD, kDescriptorCount);
  for (int i = 0; i < kDescriptorCount; ++i) ::dup2(descriptors[i], i);
  for (int i = kLifeline; i < kDescriptorCount; ++i) ::fcntl(i, F_SETFD, FD_CLOEXEC);
#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)
  if (::close_range(kDescriptorCount, ~0U, 0) == 0) return;
#endif
  rlimit limit{};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  for (rlim_t i = kDescriptorCount; i < std::min<rlim_t>(limit.rlim_cur, 1U << 16U); ++i) ::close(static_cast<int>(i));
}

[[noreturn]] void Execute(const Launch& launch) {
  ::setpgid(0, 0);
  for (int number = 1; number < NSIG; ++number) ::signal(number, SIG_DFL);
  sigset_t none;
  sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  environ = launch.environment;
  if (*launch.folder == '\0' || ::chdir(launch.folder) == 0) ::execvp(launch.command[0], launch.command);
  WriteNumber(kStartError, errno);
  ::_exit(127);
}

#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)

constexpr bool kInheritsOrphans = true;

void BecomeReaper() {
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  ::prctl(PR_SET_NAME, "adapter-guard");
}

pid_t ParentOf(int proc, const char* name) {
  const int folder = ::openat(proc, name, O_RDONLY | O_DIRECTORY);
  const int file = ::openat(folder, "stat", O_RDONLY);
  std::array<char, 256> buffer{};
  const ssize_t size = ::read(file, buffer.data(), buffer.size());
  ::close(file);
  ::close(folder);
  const std::string_view text(buffer.data(), size > 0 ? static_cast<std::size_t>(size) : 0);
  const std::size_t name_end = text.rfind(')');  // "7 (name) S 1 ..."
  pid_t parent = 0;
  if (name_end != std::string_view::npos && name_end + 4 < text.size())
    std::from_chars(text.data() + name_end + 4, text.data() + text.size(), parent);
  return parent;
}

void SignalChildren(int number) {
  const int proc = ::open("/proc", O_RDONLY | O_DIRECTORY);
  alignas(dirent64) std::array<char, 4096> buffer{};
  for (ssize_t size = 0; (size = ::getdents64(proc, buffer.data(), buffer.size())) > 0;) {
    for (ssize_t at = 0; at < size;) {
      const auto* const entry = reinterpret_cast<const dirent64*>(buffer.data() + at);
      at += entry->d_reclen;
      pid_t process = 0;
      std::from_chars(entry->d_name, entry->d_name + std::strlen(entry->d_name), process);
      if (process > 0 && ParentOf(proc, entry->d_name) == ::getpid()) ::kill(process, number);
    }
  }
  ::close(proc);
}

#else

// Orphans are reached through the process group alone, so one that has left it lives on.
constexpr bool kInheritsOrphans = false;
void BecomeReaper() {}
void SignalChildren(int /*number*/) {}

#endif

// False: no child is left.
bool Reap(pid_t program) {
  int status = 0;
  pid_t ended = 0;
  while ((ended = ::waitpid(-1, &status, WNOHANG)) > 0) {
    if (ended == program) WriteNumber(kStatus, status);
  }
  return ended == 0;
}

bool HasProcesses(pid_t program) { return Reap(program) || (!kInheritsOrphans && ::kill(-program, 0) == 0); }

// True: the lifeline has ended. No signal reports the end of a process that is not a child, so the group is looked at
// in intervals: once it is empty, its id may become that of another.
bool AwaitLifeline() {
  sigset_t all_but_child;
  sigfillset(&all_but_child);
  sigdelset(&all_but_child, SIGCHLD);
  fd_set readable;
  FD_ZERO(&readable);
  FD_SET(kLifeline, &readable);
  const timespec interval{.tv_sec = 0, .tv_nsec = 50'000'000};
  const timespec* const timeout = kInheritsOrphans ? nullptr : &interval;
  return ::pselect(kLifeline + 1, &readable, nullptr, nullptr, timeout, &all_but_child) > 0;
}

void EndAll(pid_t program) {
  constexpr int kPauseMs = 5;
  constexpr int kGraceRounds = 100;
  constexpr int kRoundsMax = 1000;  // a process of another user cannot be killed
  for (int round = 0; round < kRoundsMax; ++round) {
    // After SIGKILL a group may still hold ended processes that another parent has to collect.
    if (!(round <= kGraceRounds ? HasProcesses(program) : Reap(program))) return;
    if (round == 0 || round >= kGraceRounds) {
      const int number = round == 0 ? SIGTERM : SIGKILL;
      if (round <= kGraceRounds) ::kill(-program, number);
      SignalChildren(number);
    }
    ::poll(nullptr, 0, kPauseMs);
  }
}

// All signals are blocked from the fork on, and SIGCHLD only wakes the wait.
[[noreturn]] void Run(const Launch& launch) {
  ::setpgid(0, 0);
  BecomeReaper();
  KeepOnly(launch.descriptors);
  ::signal(SIGCHLD, [](int) {});
  const pid_t program = ::fork();
  if (program == 0) Execute(launch);
  if (program < 0) WriteNumber(kStartError, errno);
  for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO, kStartError}) ::close(descriptor);
  if (program < 0) ::_exit(0);
  ::setpgid(program, program);
  while (HasProcesses(program) && !AwaitLifeline()) {
  }
  EndAll(program);
  ::_exit(0);
}

}  // namespace guard

bool ReadNumber(int descriptor, int& number) {
  ssize_t size = 0;
  while ((size = ::read(descriptor, &number, sizeof number)) < 0 && errno == EINTR) {
  }
  return size == sizeof number;
}

}  // namespace

int ProcessGuard::Start(std::vector<std::string> command, std::vector<std::string> environment,
                        const std::string& folder, const std::array<int, 3>& streams) {
  KELPIE_ASSERT(!command.empty() && guard_ < 0, "one program runs at a time");
  std::array<int, 2> lifeline{-1, -1};
  std::array<int, 2> status{-1, -1};
  std::array<int, 2> start_error{-1, -1};
  const std::vector<char*> words = NullTerminated(command);
  std::vector<char*> variables = NullTerminated(environment);
  sigset_t all;
  sigset_t before;
  sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &before);
  if (OpenPipe(lifeline) && OpenPipe(status) && OpenPipe(start_error)) guard_ = ::fork();
  if (guard_ == 0) {
    guard::Run({words.data(),
                variables.data(),
                folder.c_str(),
                {streams[0], streams[1], streams[2], lifeline[0], status[1], start_error[1]}});
  }
  int reason = guard_ < 0 ? errno : 0;
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  lifeline_ = lifeline[1];
  status_ = status[0];
  for (const int descriptor : {lifeline[0], status[1], start_error[1]}) ::close(descriptor);
  if (reason != 0 || ReadNumber(start_error[0], reason)) End();
  ::close(start_error[0]);
  return reason;
}

std::string ProcessGuard::ReadExit() const {
  int status = 0;
  if (!ReadNumber(status_, status)) return "an unknown status";
  if (WIFEXITED(status)) return "exit code " + std::to_string(WEXITSTATUS(status));
  const char* const name = ::strsignal(WTERMSIG(status));
  return "signal " + std::to_string(WTERMSIG(status)) + (name != nullptr ? " (" + std::string(name) + ")" : "");
}

void ProcessGuard::End() {
  CloseDescriptor(lifeline_);
  while (guard_ > 0 && ::waitpid(guard_, nullptr, 0) < 0 && errno == EINTR) {
  }
  CloseDescriptor(status_);
  guard_ = -1;
}

}  // namespace kelpie::os
