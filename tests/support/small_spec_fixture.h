// Checks a trace of a few lines against a specification of a few lines.
#pragma once

#include <string>
#include <vector>

#include "tests/support/cli_fixture.h"

namespace kelpie::cli {

class SmallSpecTest : public CliTest {
 protected:
  void Specify(const std::string& text, const std::string& config = "") {
    Write("T.tla", "---- MODULE T ----\nEXTENDS Integers, Sequences, TLC, Randomization\n" + text + "\n====\n");
    Write("T.cfg", config.starts_with("SPECIFICATION") ? config : "INIT Init\nNEXT Next\n" + config);
  }
  VerbRun Run(const std::string& lines, std::vector<std::string> options = {}) {
    options.insert(options.begin(), {Write("t.jsonl", lines + "\n"), "--spec", Path("T.tla")});
    return Check(std::move(options));
  }
  // The same exit code by each guard engine, and by the depth-first search.
  void ExpectExit(int exit, const std::string& lines) {
    const std::vector<std::vector<std::string>> searches = {
        {}, {"--guards", "concrete"}, {"--guards", "z3"}, {"--guards", "both"}, {"--depth-first"}};
    for (const std::vector<std::string>& options : searches) {
      const VerbRun run = Run(lines, options);
      EXPECT_EQ(run.exit, exit) << lines << " " << ::testing::PrintToString(options) << "\n" << run.out << run.err;
    }
  }
};

}  // namespace kelpie::cli
