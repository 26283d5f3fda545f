// Runs the verbs that read traces against a small specification: x counts up by one, and y by one or two.
#pragma once

#include <gmock/gmock.h>

#include <string>
#include <utility>
#include <vector>

#include "tests/support/cli_fixture.h"
#include "trace/cli/trace_verbs.h"

namespace kelpie::cli {

class InputsTest : public CliTest {
 protected:
  static constexpr const char* kCounters = R"(VARIABLES x, y
Init == x = 0 /\ y = 0
IncX == x' = x + 1 /\ UNCHANGED y
IncY(n) == y' = y + n /\ UNCHANGED x
Next == IncX \/ \E n \in 1..2 : IncY(n)
)";
  // Takes every action, so that --strict finds nothing else.
  static constexpr const char* kBothActions =
      "{\"action\":\"IncX\",\"updates\":{\"x\":1}}\n{\"action\":\"IncY\",\"updates\":{\"y\":2}}\n";
  // For tests of what Kelpie notices about lines that it skips.
  static constexpr const char* kSkipsOthers = "\nOtherLines == \"ignored\"";

  void SetUp() override {
    CliTest::SetUp();
    UseSpec(kCounters);
  }
  void UseSpec(const std::string& body, const std::string& extends = "Integers") {
    Write("spec/S.tla", "---- MODULE S ----\nEXTENDS " + extends + "\n" + body + "\n====\n");
    Write("spec/S.cfg", "INIT Init\nNEXT Next\n");
  }
  std::string WriteMapping(const std::string& formula) {
    return Write("spec/M.tla", "---- MODULE M ----\nEXTENDS S\nVARIABLE event\nMapping ==\n" + formula + "\n====\n");
  }
  [[nodiscard]] VerbRun CheckFile(const std::string& path, std::vector<std::string> more = {}) const {
    more.insert(more.begin(), {path, "--spec", Path("spec/S.tla")});
    return Check(std::move(more));
  }
  VerbRun CheckText(const std::string& text, std::vector<std::string> more = {}) {
    return CheckFile(Write("trace", text), std::move(more));
  }
  static VerbRun Trace(std::vector<std::string> args) { return Call(trace::cli::RunTrace, std::move(args)); }
  static std::string BytesOf(const std::string& path) {
    std::ostringstream text;
    text << std::ifstream(path, std::ios::binary).rdbuf();
    return text.str();
  }
  // What f859846 stored: tests/logs/testdata/release, as a copy.
  void CopyRelease() {
    std::filesystem::copy(std::filesystem::path(kSourceDir) / "tests/logs/testdata/release", folder_,
                          std::filesystem::copy_options::recursive);
    // Every file of the repository has an extension; the recorder gives these two none.
    for (const std::string name : {"killed-recorder/rings/control", "killed-recorder/rings/definitions"})
      std::filesystem::rename(Path(name + ".bin"), Path(name));
  }
};

inline ::testing::AssertionResult Exits(const VerbRun& run, int exit, const std::string& text = "") {
  if (run.exit == exit && (run.out + run.err).find(text) != std::string::npos) return ::testing::AssertionSuccess();
  return ::testing::AssertionFailure() << "expected exit " << exit << " and \"" << text << "\", got exit " << run.exit
                                       << "\n"
                                       << run.out << run.err;
}

}  // namespace kelpie::cli
