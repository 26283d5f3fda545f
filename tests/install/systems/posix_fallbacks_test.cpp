// What systems other than Linux get: this program has the sources compiled with KELPIE_POSIX_FALLBACKS.
#include <fcntl.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/stat.h>

#include <csignal>
#include <cstring>
#include <filesystem>
#include <string>
#include <vector>

#include "checker/explore/store/large_memory.h"
#include "checker/os/memory_guard.h"
#include "checker/os/program_path.h"
#include "checker/os/stack.h"
#include "checker/os/worker_pool.h"
#include "tests/support/temp_dir.h"
#include "trace/io/process.h"
#include "trace/io/temporary_path.h"
#include "trace/record/ring_files.h"

namespace kelpie::posix_fallbacks_test {
namespace {

namespace fs = std::filesystem;
using test::TempDir;
using testing::ExitedWithCode;
using testing::KilledBySignal;
using trace::io::TemporaryPath;

constexpr int kWaitMs = 60'000;

// A shell script under a guard. Its output ends when all of its processes have ended.
class Script {
 public:
  Script() { EXPECT_TRUE(output_.Open()); }

  int Start(const std::string& text, const std::string& program = "sh") {
    const int reason = guard_.Start({.command = {program, "-c", text},
                                     .variables = {{"PATH", "/usr/bin:/bin"}, {"WORD", "given"}},
                                     .streams = {-1, output_.writer.get(), STDERR_FILENO},
                                     .tie = trace::io::Launch::Tie::kGuarded});
    output_.writer.Close();
    return reason;
  }
  // Empty at the end of the output.
  std::string Read() {
    pollfd readable{output_.reader.get(), POLLIN, 0};
    if (poll(&readable, 1, kWaitMs) != 1) return "no output and no end";
    std::string text;
    output_.ReadInto(text);
    return text;
  }
  trace::io::Process& guard() { return guard_; }

 private:
  trace::io::Pipe output_;
  trace::io::Process guard_;
};

TEST(PosixProcesses, AProgramGetsItsEnvironmentAndNoOtherDescriptor) {
  const int other = fcntl(STDERR_FILENO, F_DUPFD, 20);
  Script script;
  ASSERT_EQ(script.Start("for n in 3 4 5 " + std::to_string(other) + "; do [ -e /dev/fd/$n ] && echo $n; done; " +
                         "echo $WORD; exit 3"),
            0);
  EXPECT_EQ(script.Read(), "given\n");
  EXPECT_EQ(script.guard().Wait().Text(), "exit code 3");
  close(other);
}

TEST(PosixProcesses, FailuresAreNamed) {
  EXPECT_EQ(Script().Start("", "./no-such-program"), ENOENT);
  Script script;
  ASSERT_EQ(script.Start("kill -KILL $$"), 0);
  EXPECT_EQ(script.guard().Wait().Text(), "signal 9 (Killed)");
}

TEST(PosixProcesses, AnOrphanThatIgnoresSigtermIsEnded) {
  Script script;
  ASSERT_EQ(script.Start("trap '' TERM; sleep 100 &"), 0);
  EXPECT_EQ(script.guard().Wait().Text(), "exit code 0");
  script.guard().End();
  EXPECT_EQ(script.Read(), "");
}

TEST(PosixProcesses, ARunningProgramIsEnded) {
  Script script;
  ASSERT_EQ(script.Start("sleep 100 & echo ready; wait"), 0);
  EXPECT_EQ(script.Read(), "ready\n");
  script.guard().End();
  EXPECT_EQ(script.Read(), "");
}

TEST(PosixProcesses, PipesAreClosedOnExec) {
  trace::io::Pipe pipe;
  ASSERT_TRUE(pipe.Open());
  for (const int end : {pipe.reader.get(), pipe.writer.get()}) EXPECT_EQ(fcntl(end, F_GETFD), FD_CLOEXEC);
}

TEST(PosixProcesses, TheProgramFindsItselfAndItsCores) {
  EXPECT_EQ(os::ProgramPath(), fs::read_symlink("/proc/self/exe").string());
  EXPECT_EQ(os::CoreCount(), static_cast<std::size_t>(sysconf(_SC_NPROCESSORS_ONLN)));
}

int Recurse(int depth) {
  std::array<volatile char, 1U << 16U> frame;
  frame[0] = 1;
  return depth == 0 ? 0 : Recurse(depth - 1) + frame[0];
}

void RunWithOverflowHandler(const std::function<void()>& body) {
  const rlimit no_core{0, 0};
  setrlimit(RLIMIT_CORE, &no_core);
  for (const int signal : {SIGSEGV, SIGBUS}) std::signal(signal, SIG_DFL);  // in place of a sanitizer's handlers
  os::ExitOnStackOverflow();
  os::RunOnLargeStack(body);
}

TEST(PosixMemory, OnlyAStackOverflowIsReportedAsOne) {
  EXPECT_EXIT(RunWithOverflowHandler([] { Recurse(1 << 30); }), ExitedWithCode(3), "the stack is used up");
  EXPECT_EXIT(RunWithOverflowHandler([] { std::raise(SIGSEGV); }), KilledBySignal(SIGSEGV), "");
  EXPECT_EXIT(RunWithOverflowHandler([] { std::raise(SIGBUS); }), KilledBySignal(SIGBUS), "");
}

// Exits with 5 if the guard reports its limit of 256 MiB, and with 0 if it does not within the time.
void HoldMemory(std::size_t mebibytes, int wait_ms) {
  const rlimit limit{256U << 20U, 256U << 20U};
  setrlimit(RLIMIT_RSS, &limit);
  const os::MemoryGuard guard([](std::uint64_t limit_mib) { _exit(limit_mib == 256 ? 5 : 6); });
  const std::vector<char> held(mebibytes << 20U, 1);
  poll(nullptr, 0, wait_ms);
  _exit(held.back() - 1);
}

TEST(PosixMemory, TheLimitIsReportedOnlyWhenItIsReached) {
  EXPECT_EXIT(HoldMemory(1, 100), ExitedWithCode(0), "");
  EXPECT_EXIT(HoldMemory(260, kWaitMs), ExitedWithCode(5), "");
}

TEST(PosixMemory, TablesGrowInMemoryAndIntoFiles) {
  constexpr std::size_t kBytes = explore::LargeMemory::kMappedBytes;
  const TempDir dir;
  explore::LargeMemory memory;
  void* table = memory.Grow(nullptr, 0, kBytes);
  std::memset(table, 'x', kBytes);
  table = memory.Grow(table, kBytes, 2 * kBytes);
  memory.MoveToFiles(dir.path());
  table = memory.Grow(table, 2 * kBytes, 3 * kBytes + 1);
  EXPECT_TRUE(std::string(static_cast<char*>(table), 3 * kBytes + 1) ==
              std::string(kBytes, 'x') + std::string(2 * kBytes + 1, '\0'));
  EXPECT_EQ(memory.file_bytes(), 3 * kBytes + 1);
  EXPECT_TRUE(fs::is_empty(dir.path()));
  memory.Give(table, 3 * kBytes + 1);
}

TEST(PosixFiles, ARingHasItsLengthAndIsMappedTwice) {
  constexpr std::size_t kCapacity = 1U << 16U;
  const TempDir dir;
  ASSERT_TRUE(trace::record::ControlFile::Create(dir.path()).ok());
  EXPECT_EQ(fs::file_size(dir.File("control")), sizeof(trace::record::ControlPage));
  const auto ring = trace::record::RingFile::Create(dir.path(), 1, kCapacity);
  ASSERT_TRUE(ring.ok());
  ring->data()[2 * kCapacity - 1] = 'x';
  const auto opened = trace::record::RingFile::Open(ring->path());
  ASSERT_TRUE(opened.ok());
  EXPECT_EQ(opened->data()[kCapacity - 1], 'x');
}

// Exits with the number of files that were refused and left nothing behind.
void FillDisk(const std::string& folder) {
  const rlimit limit{1U << 16U, 1U << 16U};
  setrlimit(RLIMIT_FSIZE, &limit);
  std::signal(SIGXFSZ, SIG_IGN);
  int refused_count = trace::record::RingFile::Create(folder, 1, 1U << 20U).ok() ? 0 : 1;
  explore::LargeMemory memory;
  memory.MoveToFiles(folder);
  try {
    (void)memory.Grow(nullptr, 0, 1U << 20U);
  } catch (const explore::SpillFailure&) {
    ++refused_count;
  }
  _exit(fs::is_empty(folder) ? refused_count : 0);
}

TEST(PosixFiles, AFileThatDoesNotFitIsAnError) {
  const TempDir dir;
  EXPECT_EXIT(FillDisk(dir.path()), ExitedWithCode(2), "");
}

// Replaces the folder `out`, fills another temporary folder, and calls `then` while that and the earlier one exist.
void ReplaceFolder(const TempDir& dir, const std::function<void()>& then) {
  dir.Write("out/old", "");
  TemporaryPath fresh = *TemporaryPath::CreateFor(dir.File("out"), TemporaryPath::Kind::kFolder);
  const TemporaryPath scratch = *TemporaryPath::Create(dir.path(), TemporaryPath::Kind::kFolder);
  for (int i = 0; i < 200; ++i) std::ofstream(scratch.path() + "/" + std::to_string(i)) << i;
  if (fresh.Commit().ok()) then();
}

TEST(PosixFiles, TemporaryFoldersAreRemovedAlsoByASignal) {
  const TempDir dir;
  const auto remove_only_folder = [&] { return rmdir(dir.File("out").c_str()) == 0 && fs::is_empty(dir.path()); };
  ReplaceFolder(dir, [] {});
  EXPECT_TRUE(remove_only_folder());
  const auto terminate = [] {
    std::signal(SIGTERM, trace::io::EndBySignal);
    std::raise(SIGTERM);
  };
  EXPECT_EXIT(ReplaceFolder(dir, terminate), KilledBySignal(SIGTERM), "");
  EXPECT_TRUE(remove_only_folder());
}

}  // namespace
}  // namespace kelpie::posix_fallbacks_test
