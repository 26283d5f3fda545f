#include "trace/io/process_guard.h"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/select.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include <array>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <string_view>

// The guard is a fork of a process with threads, so its functions allocate nothing and take no lock. Its own fork is
// safe: that call takes only the locks that the first fork has reset.
namespace kelpie::trace::io::guard {

namespace {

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

}  // namespace

void WriteNumber(int descriptor, int number) {
  while (::write(descriptor, &number, sizeof number) < 0 && errno == EINTR) {
  }
}

std::optional<int> ReadNumber(int descriptor) {
  int number = 0;
  ssize_t size = 0;
  while ((size = ::read(descriptor, &number, sizeof number)) < 0 && errno == EINTR) {
  }
  return size == sizeof number ? std::optional(number) : std::nullopt;
}

bool ForkProgram() {
  BecomeReaper();
  ::signal(SIGCHLD, [](int) {});  // it only wakes the wait
  const pid_t program = ::fork();
  if (program < 0) return false;
  ::setpgid(program, program);  // in both processes, because either may run first
  if (program == 0) return true;
  for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO, kStartError}) ::close(descriptor);
  while (HasProcesses(program) && !AwaitLifeline()) {
  }
  EndAll(program);
  ::_exit(0);
}

}  // namespace kelpie::trace::io::guard
