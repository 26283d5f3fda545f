// Checks a log through a mapping, with the specification, the model file and the mapping given as text.
#pragma once

#include <gmock/gmock.h>

#include "tests/support/cli_fixture.h"

namespace kelpie::cli {

class MappedLogTest : public CliTest {
 protected:
  // The module is S. `constants`: of the model file.
  void UseSpec(const std::string& body, const std::string& constants = "") {
    Write("S.tla", "---- MODULE S ----\nEXTENDS Integers, Sequences, TLC\n" + body + "\n====\n");
    Write("S.cfg", "INIT Init\nNEXT Next\n" + (constants.empty() ? "" : "CONSTANTS " + constants));
  }
  // The definitions begin in line 4 of M.tla.
  VerbRun Map(const std::string& definitions, const std::vector<std::string>& lines,
              std::vector<std::string> options = {}) {
    const std::string module = "---- MODULE M ----\nEXTENDS S, Kelpie\nVARIABLE event\n" + definitions + "\n====\n";
    options.insert(options.end(), {"--map", Write("M.tla", module)});
    return ByName(lines, std::move(options));
  }
  VerbRun ByName(const std::vector<std::string>& lines, std::vector<std::string> options = {}) {
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    options.insert(options.begin(), {Write("app.log", text), "--spec", Path("S.tla")});
    return Check(options);
  }
  static ::testing::AssertionResult Gives(const VerbRun& run, int exit, const std::vector<std::string>& texts = {}) {
    const auto is_there = [&](const std::string& text) { return run.out.find(text) != std::string::npos; };
    if (run.exit == exit && std::ranges::all_of(texts, is_there)) return ::testing::AssertionSuccess();
    return ::testing::AssertionFailure() << "exit " << run.exit << "\n" << run.out << run.err;
  }
};

}  // namespace kelpie::cli
