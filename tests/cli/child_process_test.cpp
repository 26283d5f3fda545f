// The class by which Kelpie starts all programs, with each way to tie a program to its parent.
#include <fcntl.h>
#include <gtest/gtest.h>

#include <csignal>
#include <filesystem>
#include <optional>
#include <string>
#include <thread>

#include "tests/support/temp_dir.h"
#include "trace/io/process.h"

namespace kelpie::trace::io::child_process_test {
namespace {

using Tie = Launch::Tie;

// A shell script. Its output ends when all of its processes have ended.
struct Script {
  Script(Tie tie, const std::string& text, Launch launch = {}) {
    EXPECT_TRUE(output.Open());
    launch.command = {"sh", "-c", text};
    launch.streams = {-1, output.writer.get(), -1};
    launch.tie = tie;
    EXPECT_EQ(process.Start(launch), 0);
    output.writer.Close();
  }
  std::string ReadOnce() {
    std::string text;
    output.ReadInto(text);
    return text;
  }
  std::string ReadAll() {
    std::string text;
    while (output.is_readable()) output.ReadInto(text);
    return text;
  }

  Pipe output;
  Process process;
};

class EachTie : public testing::TestWithParam<Tie> {};
INSTANTIATE_TEST_SUITE_P(Process, EachTie,
                         testing::Values(Tie::kSameGroup, Tie::kNone, Tie::kDiesWithThread, Tie::kGuarded));

TEST_P(EachTie, AProgramGetsItsStreamsAndVariables) {
  Script script(GetParam(), "cat; echo lost >&2; echo $WORD $HOME; exit 3",
                {.variables = {{"WORD", "given"}, {"HOME", "replaced"}}});
  EXPECT_EQ(script.ReadAll(), "given replaced\n");
  EXPECT_EQ(script.process.Wait().code, 3);
  EXPECT_EQ(script.process.Poll().value_or(ProcessEnd()).code, 3);
  EXPECT_FALSE(script.process.Signal(SIGTERM));
}

TEST_P(EachTie, ASignalIsToldApartFromAnExit) {
  const ProcessEnd end = Script(GetParam(), "kill -KILL $$").process.Wait();
  EXPECT_EQ(end.signal, SIGKILL);
  EXPECT_EQ(end.shell_code(), 137);
  EXPECT_EQ(Script(GetParam(), "exit 137").process.Wait().signal, 0);
}

TEST_P(EachTie, AFailedStartHasItsReason) {
  Process process;
  EXPECT_EQ(process.Start({.command = {"./no-such-program"}, .tie = GetParam()}), ENOENT);
  EXPECT_EQ(process.Start({.command = {"true"}, .searches_path = false, .tie = GetParam()}), ENOENT);
  EXPECT_EQ(process.Start({.command = {"true"}, .tie = GetParam()}), 0);
  EXPECT_EQ(process.Wait().code, 0);
}

TEST_P(EachTie, OnlyAProgramOfTheSameGroupInheritsDescriptors) {
  const file::Descriptor other(fcntl(STDERR_FILENO, F_DUPFD, 20));
  Script script(GetParam(), "[ -e /dev/fd/" + std::to_string(other.get()) + " ] && echo open");
  EXPECT_EQ(script.ReadAll(), GetParam() == Tie::kSameGroup ? "open\n" : "");
}

TEST_P(EachTie, AProgramSharesTheGroupOrLeadsOne) {
  Script script(GetParam(), "echo $$; exec sleep 1000");
  const int pid = std::stoi(script.ReadOnce());
  EXPECT_EQ(getpgid(pid), GetParam() == Tie::kSameGroup ? getpgrp() : pid);
}

TEST_P(EachTie, ARunningProgramIsEndedWithItsGroup) {
  Script script(GetParam(),
                GetParam() == Tie::kSameGroup ? "echo ready; exec sleep 1000" : "sleep 1000 & echo ready; wait");
  EXPECT_EQ(script.ReadOnce(), "ready\n");
  EXPECT_FALSE(script.process.Poll());
  script.process.End();
  EXPECT_EQ(script.ReadAll(), "");
}

TEST(StartedProcess, ItCanBePausedAndResumed) {
  Script script(Tie::kDiesWithThread, "exec sleep 1000");
  EXPECT_TRUE(script.process.Pause());
  EXPECT_TRUE(script.process.Resume());
  EXPECT_TRUE(script.process.Signal(SIGTERM));
  EXPECT_EQ(script.process.Wait().signal, SIGTERM);
  EXPECT_FALSE(script.process.Pause());
}

TEST(StartedProcess, ItDiesWithTheThreadThatStartedIt) {
  std::optional<Script> script;
  std::thread([&] { script.emplace(Tie::kDiesWithThread, "exec sleep 1000"); }).join();
  EXPECT_EQ(script->process.Wait().signal, SIGKILL);
}

TEST(StartedProcess, AFolderIsEnteredOrRefused) {
  const test::TempDir folder;
  EXPECT_EQ(Script(Tie::kGuarded, "pwd -P", {.folder = folder.path()}).ReadAll(),
            std::filesystem::canonical(folder.path()).string() + "\n");
  EXPECT_EQ(Process().Start({.command = {"true"}, .tie = Tie::kGuarded, .folder = folder.File("absent")}), ENOENT);
  EXPECT_EQ(Process().Start({.command = {"true"}, .folder = folder.path()}), EINVAL);
}

}  // namespace
}  // namespace kelpie::trace::io::child_process_test
