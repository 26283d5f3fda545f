// Runs shell commands in a temporary folder that holds a small specification and its traces.
//
//   const ShellRun run = Shell("kelpie check good.jsonl --spec Say.tla");
//
// `kelpie` is a script on the PATH that picks the program of a verb in the build directory.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <sstream>
#include <string>

#include "tests/support/places.h"

namespace kelpie::outputs_test {

namespace fs = std::filesystem;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

struct ShellRun {
  int exit = -1;
  std::string out;
  std::string err;
};

class ShellTest : public ::testing::Test {
 protected:
  static constexpr const char* kEvent = "{\"action\":\"Say\",\"args\":{\"s\":\"a\"}}\n";

  void SetUp() override {
    std::string pattern = (fs::temp_directory_path() / "kelpie-outputs-XXXXXX").string();
    ASSERT_NE(mkdtemp(pattern.data()), nullptr);
    root_ = pattern;
    Write("../bin/kelpie", "#!/bin/sh\nbin='" + std::string(kBinaryDir) + R"(/bin'
case $1 in
  trace) exec "$bin/kelpie-trace" "$@" ;;
  simulate | wal) verb=$1; shift; exec "$bin/kelpie-$verb" "$@" ;;
  *) exec "$bin/kelpie-checker" "$@" ;;
esac
)");
    fs::permissions(root_ / "bin/kelpie", fs::perms::owner_all);
    Write("Base.tla", "---- MODULE Base ----\nEXTENDS Naturals\nLimit == 2\n====\n");
    Write("Say.tla", R"(---- MODULE Say ----
EXTENDS Base
VARIABLES last, n
Init == last = "" /\ n = 0
Say(s) == n < Limit /\ last' = s /\ n' = n + 1
Next == \E s \in STRING : Say(s)
====
)");
    Write("Say.cfg", "INIT Init\nNEXT Next\n");
    Write("Flip.tla", "---- MODULE Flip ----\nEXTENDS Base\nVARIABLE x\nInit == x = 0\nNext == x' = 1 - x\n====\n");
    Write("Flip.cfg", "INIT Init\nNEXT Next\n");
    Write("good.jsonl", std::string(kEvent) + kEvent);
    Write("bad.jsonl", std::string(kEvent) + kEvent + kEvent);
  }
  void TearDown() override { fs::remove_all(root_); }

  [[nodiscard]] fs::path Path(const std::string& name) const { return (root_ / "work" / name).lexically_normal(); }

  void Write(const std::string& name, const std::string& text) const {
    fs::create_directories(Path(name).parent_path());
    std::ofstream(Path(name), std::ios::binary) << text;
  }

  [[nodiscard]] std::string Read(const std::string& name) const {
    std::ostringstream text;
    text << std::ifstream(Path(name), std::ios::binary).rdbuf();
    return text.str();
  }

  // The name of everything in the folder, with a digest of each regular file. GoogleTest needs gigabytes to show the
  // difference of two long texts.
  [[nodiscard]] std::map<std::string, std::size_t> Snapshot() const {
    std::map<std::string, std::size_t> files;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(root_ / "work")) {
      const std::string name = entry.path().lexically_relative(root_ / "work").string();
      files[name] = fs::is_regular_file(entry.symlink_status()) ? std::hash<std::string>()(Read(name)) : 0;
    }
    return files;
  }

  ShellRun Shell(const std::string& script) const {
    Write("../script", script + "\n");
    const std::string command = "cd '" + Path("").string() + "' && PATH='" + (root_ / "bin").string() +
                                "':$PATH timeout 300 sh ../script >../out 2>../err";
    const int status = std::system(command.c_str());
    return {WIFEXITED(status) ? WEXITSTATUS(status) : -1, ReadWithoutProgress("../out"), ReadWithoutProgress("../err")};
  }

 private:
  // Lines of progress depend on the load of the machine.
  [[nodiscard]] std::string ReadWithoutProgress(const std::string& name) const {
    std::istringstream lines(Read(name));
    std::string kept;
    for (std::string line; std::getline(lines, line);) {
      if (!line.starts_with("still working: ")) kept.append(line).append(lines.eof() ? "" : "\n");
    }
    return kept;
  }

  fs::path root_;
};

}  // namespace kelpie::outputs_test
