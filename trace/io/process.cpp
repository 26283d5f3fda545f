#include "trace/io/process.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sched.h>
#include <sys/prctl.h>
#endif

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <map>
#include <set>
#include <string_view>

#include "trace/io/process_guard.h"

#ifndef __linux__
extern "C" char** environ;  // POSIX leaves the declaration to the program
#endif

namespace kelpie::trace::io {

namespace {

using Tie = Launch::Tie;
using ForkDescriptors = std::array<int, guard::kDescriptorCount>;  // by the number that each gets

#if defined(__linux__) && !defined(KELPIE_POSIX_FALLBACKS)

bool OpenPipeEnds(std::array<int, 2>& ends) { return ::pipe2(ends.data(), O_CLOEXEC) == 0; }
bool CloseAtOnceFrom(int first) { return ::close_range(first, ~0U, 0) == 0; }
int AddCloseFrom(posix_spawn_file_actions_t& actions, int first) {
  return posix_spawn_file_actions_addclosefrom_np(&actions, first);
}
bool EnterNetwork(int descriptor) { return ::setns(descriptor, CLONE_NEWNET) == 0; }
// The parent may have ended before the request.
bool DieWithParent(pid_t parent) { return ::prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && ::getppid() == parent; }

#else

// A program that another thread starts between these calls inherits the ends.
bool OpenPipeEnds(std::array<int, 2>& ends) {
  if (::pipe(ends.data()) != 0) return false;
  for (const int end : ends) ::fcntl(end, F_SETFD, FD_CLOEXEC);
  return true;
}
bool CloseAtOnceFrom(int /*first*/) { return false; }
// Only the reference system asks for the next three, and it needs Linux.
int AddCloseFrom(posix_spawn_file_actions_t& /*actions*/, int /*first*/) { return ENOSYS; }
bool EnterNetwork(int /*descriptor*/) {
  errno = ENOSYS;
  return false;
}
bool DieWithParent(pid_t /*parent*/) {
  errno = ENOSYS;
  return false;
}

#endif

// As NAME=VALUE.
std::vector<std::string> EnvironmentWith(const Variables& added) {
  std::map<std::string, std::string> all;
  for (auto& [name, value] : OwnEnvironment()) all[name] = std::move(value);
  for (const auto& [name, value] : added) all[name] = value;
  std::vector<std::string> lines;
  lines.reserve(all.size());
  for (const auto& [name, value] : all) lines.push_back((name + "=").append(value));
  return lines;
}

// The calls that start a program take mutable strings, and change none.
std::vector<char*> NullTerminated(const std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (const std::string& text : texts) pointers.push_back(const_cast<char*>(text.c_str()));
  pointers.push_back(nullptr);
  return pointers;
}

// Returns 0 or an errno value.
int SpawnProgram(const Launch& launch, char* const* words, char* const* variables, const std::array<int, 3>& streams,
                 pid_t& program) {
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  int reason = 0;
  for (int i = 0; i <= STDERR_FILENO && reason == 0; ++i)
    reason = posix_spawn_file_actions_adddup2(&actions, streams[i], i);
  if (reason == 0 && launch.tie == Tie::kNone) {
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
    // A program that outlives this one must not keep its locks or its ports.
    reason = AddCloseFrom(actions, STDERR_FILENO + 1);
  }
  const auto spawn = launch.searches_path ? ::posix_spawnp : ::posix_spawn;
  if (reason == 0) reason = spawn(&program, words[0], &actions, &attributes, words, variables);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  return reason;
}

// Another guard would never see the end of its lifeline if this process kept a copy.
void KeepOnly(ForkDescriptors descriptors) {
  constexpr int kCount = guard::kDescriptorCount;
  for (int& descriptor : descriptors) descriptor = ::fcntl(descriptor, F_DUPFD, kCount);
  for (int i = 0; i < kCount; ++i) ::dup2(descriptors[i], i);
  for (int i = STDERR_FILENO + 1; i < kCount; ++i) ::fcntl(i, F_SETFD, FD_CLOEXEC);
  if (CloseAtOnceFrom(kCount)) return;
  rlimit limit{};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  for (rlim_t i = kCount; i < std::min<rlim_t>(limit.rlim_cur, 1U << 16U); ++i) ::close(static_cast<int>(i));
}

// The fork of a process with threads: other threads may have held locks, so it makes only system calls. All signals are
// blocked, because their handlers are those of the parent.
[[noreturn]] void RunForked(const Launch& launch, char* const* words, char** variables,
                            const ForkDescriptors& descriptors, pid_t parent) {
  // A kill of the parent's group must spare a guard. And if a group is orphaned while a member is paused, the kernel
  // sends SIGHUP to all of it.
  ::setpgid(0, 0);
  if (launch.network_namespace >= 0 && !EnterNetwork(launch.network_namespace)) {
    guard::WriteNumber(descriptors[guard::kStartError], errno);
    ::_exit(127);
  }
  KeepOnly(descriptors);
  if ((launch.tie == Tie::kGuarded ? guard::ForkProgram() : DieWithParent(parent)) &&
      (launch.folder.empty() || ::chdir(launch.folder.c_str()) == 0)) {
    for (int number = 1; number < NSIG; ++number) ::signal(number, SIG_DFL);
    sigset_t none;
    sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    environ = variables;
    (launch.searches_path ? ::execvp : ::execv)(words[0], words);
  }
  guard::WriteNumber(guard::kStartError, errno);
  ::_exit(127);
}

ProcessEnd EndOfStatus(int status) {
  return WIFEXITED(status) ? ProcessEnd{.code = WEXITSTATUS(status)} : ProcessEnd{.signal = WTERMSIG(status)};
}

}  // namespace

Variables OwnEnvironment() {
  Variables variables;
  std::set<std::string_view> names;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view text = *entry;
    const std::size_t at = text.find('=');
    if (at == std::string_view::npos || at == 0 || !names.insert(text.substr(0, at)).second) continue;
    variables.emplace_back(text.substr(0, at), text.substr(at + 1));
  }
  return variables;
}

bool Pipe::Open() {
  std::array<int, 2> ends{};
  if (!OpenPipeEnds(ends)) return false;
  reader = file::Descriptor(ends[0]);
  writer = file::Descriptor(ends[1]);
  return true;
}

bool Pipe::ReadInto(std::string& text) {
  std::array<char, std::size_t{1} << 16U> buffer;
  const ssize_t size = ::read(reader.get(), buffer.data(), buffer.size());
  if (size > 0) text.append(buffer.data(), static_cast<std::size_t>(size));
  if (size == 0 || (size < 0 && errno != EINTR)) reader.Close();
  return size > 0;
}

std::string ProcessEnd::Text() const {
  if (signal == 0) return is_known() ? "exit code " + std::to_string(code) : "an unknown status";
  const char* const name = ::strsignal(signal);
  return "signal " + std::to_string(signal) + (name != nullptr ? " (" + std::string(name) + ")" : "");
}

int Process::Start(const Launch& launch) {
  End();
  end_.reset();
  // posix_spawn does not copy the page tables of a large search, but it cannot take the steps of these ties.
  const bool needs_fork = launch.tie == Tie::kDiesWithThread || launch.tie == Tie::kGuarded;
  if (launch.command.empty() || (!needs_fork && (!launch.folder.empty() || launch.network_namespace >= 0)))
    return EINVAL;
  leads_group_ = launch.tie != Tie::kSameGroup;

  std::array<int, 3> streams = launch.streams;
  const bool needs_null = std::ranges::count(streams, -1) > 0;
  const file::Descriptor null(needs_null ? ::open("/dev/null", O_RDWR | O_CLOEXEC) : -1);
  if (needs_null && null.get() < 0) return errno;
  std::ranges::replace(streams, -1, null.get());

  const std::vector<std::string> environment = EnvironmentWith(launch.variables);
  const std::vector<char*> words = NullTerminated(launch.command);
  std::vector<char*> variables = NullTerminated(environment);
  if (needs_fork) return Fork(launch, words.data(), variables.data(), streams);
  pid_t program = -1;
  const int reason = SpawnProgram(launch, words.data(), variables.data(), streams, program);
  if (reason == 0) program_ = program;
  return reason;
}

int Process::Fork(const Launch& launch, char* const* words, char** variables, const std::array<int, 3>& streams) {
  const bool is_guarded = launch.tie == Tie::kGuarded;
  Pipe start_error;
  Pipe lifeline;
  Pipe status;
  if (!start_error.Open() || (is_guarded && (!lifeline.Open() || !status.Open()))) return errno;
  ForkDescriptors descriptors = {streams[0], streams[1], streams[2]};
  descriptors[guard::kStartError] = start_error.writer.get();
  descriptors[guard::kLifeline] = lifeline.reader.get();
  descriptors[guard::kStatus] = status.writer.get();

  sigset_t all;
  sigset_t before;
  sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &before);
  const pid_t parent = ::getpid();
  const pid_t child = ::fork();
  if (child == 0) RunForked(launch, words, variables, descriptors, parent);
  const int fork_error = errno;
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  if (child < 0) return fork_error;

  (is_guarded ? guard_ : program_) = child;
  lifeline_ = std::move(lifeline.writer);
  status_ = std::move(status.reader);
  // A successful exec closes the last writer.
  start_error.writer.Close();
  const std::optional<int> reason = guard::ReadNumber(start_error.reader.get());
  if (reason) End();
  return reason.value_or(0);
}

std::optional<int> Process::Reap(int options) {
  if (program_ < 0) return std::nullopt;
  int status = 0;
  pid_t changed = 0;
  while ((changed = ::waitpid(program_, &status, options)) < 0 && errno == EINTR) {
  }
  if (changed == 0) return std::nullopt;
  if (changed < 0 || WIFEXITED(status) || WIFSIGNALED(status)) {
    end_ = changed < 0 ? ProcessEnd() : EndOfStatus(status);
    program_ = -1;
  }
  return changed < 0 ? std::nullopt : std::optional(status);
}

std::optional<ProcessEnd> Process::Poll() {
  pollfd ended{status_.get(), POLLIN, 0};
  if (guard_ > 0 && ::poll(&ended, 1, 0) > 0) return Wait();
  Reap(WNOHANG);
  return end_;
}

ProcessEnd Process::Wait() {
  if (guard_ > 0 && !end_) {
    const std::optional<int> status = guard::ReadNumber(status_.get());
    end_ = status ? EndOfStatus(*status) : ProcessEnd();
  }
  Reap(0);
  return end_.value_or(ProcessEnd());
}

void Process::End() {
  if (program_ > 0 && leads_group_) ::kill(-program_, SIGKILL);
  (void)Signal(SIGKILL);  // it may have left its group
  Reap(0);
  lifeline_.Close();
  while (guard_ > 0 && ::waitpid(guard_, nullptr, 0) < 0 && errno == EINTR) {
  }
  status_.Close();
  guard_ = -1;
}

bool Process::Signal(int number) const { return program_ > 0 && ::kill(program_, number) == 0; }

bool Process::Pause() {
  const int status = Signal(SIGSTOP) ? Reap(WUNTRACED).value_or(0) : 0;
  return WIFSTOPPED(status);
}

bool Process::Resume() {
  const int status = Signal(SIGCONT) ? Reap(WCONTINUED | WNOHANG).value_or(0) : 0;
  return WIFCONTINUED(status);
}

}  // namespace kelpie::trace::io
