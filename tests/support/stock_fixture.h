// Checks of traces about the small specification Stock (tests/support/testdata).
#pragma once

#include <fstream>
#include <string>
#include <vector>

#include "tests/support/cli_fixture.h"

namespace kelpie::cli {

class StockTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    CopyTestdata("Stock.tla");
    CopyTestdata("Stock.cfg");
  }
  std::string Trace(const std::string& name, const std::string& lines) {
    return Write(name, "{\"header\":{\"specs\":[{\"name\":\"Stock\"}]}}\n" + lines);
  }
  [[nodiscard]] std::vector<std::string> Lines(const std::string& name) const {
    std::ifstream in(folder_ / name, std::ios::binary);
    std::vector<std::string> lines;
    for (std::string line; std::getline(in, line);) lines.push_back(line);
    return lines;
  }
  // Twice in a row there is too little left.
  const std::string sell_ = R"({"action":"Sell","args":{"i":"apple","q":2}})"
                            "\n";
};

}  // namespace kelpie::cli
