// Checks a trace against a small specification, both given as text.
#pragma once

#include <string>
#include <vector>

#include "tests/support/cli_fixture.h"

namespace kelpie::cli {

class SearchTest : public CliTest {
 protected:
  // `body` declares the variables and defines Init and Next.
  void Spec(const std::string& body, const std::string& model = "") {
    Write("S.tla", "---- MODULE S ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n" + body + "\n====\n");
    Write("S.cfg", "INIT Init NEXT Next " + model + "\n");
  }
  VerbRun Text(const std::string& trace, std::vector<std::string> options = {}) {
    options.insert(options.begin(), {Write("t.jsonl", trace + "\n"), "--spec", Path("S.tla")});
    return Check(std::move(options));
  }
  nlohmann::json Result(const std::string& trace, std::vector<std::string> options = {}) {
    options.emplace_back("--json");
    return Text(trace, std::move(options)).json();
  }
  static std::string Repeat(const std::string& line, int count) {
    std::string lines;
    for (int i = 0; i < count; ++i) lines += (i > 0 ? "\n" : "") + line;
    return lines;
  }
};

}  // namespace kelpie::cli
