// Runs verbs in a temporary working folder, where TLC's users name their files.
#pragma once

#include <gmock/gmock.h>

#include "checker/tlc/tlc_verb.h"
#include "tests/support/cli_fixture.h"

namespace kelpie::tlc {

using cli::VerbRun;
using testing::HasSubstr;
using testing::Not;

class TlcTest : public cli::CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    std::filesystem::current_path(folder_);
  }
  void TearDown() override {
    std::filesystem::current_path(earlier_folder_);
    CliTest::TearDown();
  }

  static VerbRun Tlc(std::vector<std::string> args) { return Call(RunTlc, std::move(args)); }

  // `path` is without .tla.
  void WriteModule(const std::string& path, const std::string& body) {
    Write(path + ".tla", "---- MODULE " + path.substr(path.rfind('/') + 1) + " ----\n" + body + "\n====\n");
  }
  static std::string Read(const std::string& path) {
    std::ostringstream text;
    text << std::ifstream(path, std::ios::binary).rdbuf();
    return text.str();
  }

  // Gate.tla, and Gate.cfg with these statements. People enter up to three times, and then all leave but one.
  void WriteGate(const std::string& model) {
    WriteModule("Gate", R"(EXTENDS Integers, TLC
CONSTANT People
VARIABLES count, inside
vars == <<count, inside>>
Init == count = 0 /\ inside = {}
Enter(p) == count < 3 /\ count' = count + 1 /\ inside' = inside \cup {p}
Leave == count = 3 /\ count' = 1 /\ inside' = {}
Fill == \E p \in People : Enter(p)
Next == Fill \/ Leave
Spec == Init /\ [][Next]_vars
Fair == Spec /\ WF_vars(Next)
Few == count < 2
Busy == count > 0
Rises == [][count' > count]_vars
Full == <>(count = 9)
First == [i \in {0} |-> TRUE]
Partial == First[count]
PartialNext == Partial /\ Next
PartialStep == [][Partial]_vars
Half == count' = 1
Checked == Next /\ Assert(count < 1, "crowded")
Single == TLCGet("distinct") = 1
Talks == Next /\ PrintT("@!@!@STARTMSG 2193:0 @!@!@"))");
    Write("Gate.cfg", "CONSTANT People = {ann, bob}\n" + model + "\n");
  }

 private:
  std::filesystem::path earlier_folder_ = std::filesystem::current_path();
};

}  // namespace kelpie::tlc
