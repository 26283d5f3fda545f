// The main function of the programs that hold several suites.
#include <benchmark/benchmark.h>

#include <filesystem>
#include <iostream>
#include <map>
#include <string>

#include "bench/suite.h"

namespace kelpie::bench {

namespace {

std::map<std::string, void (*)()>& Suites() {
  static std::map<std::string, void (*)()> suites;
  return suites;
}

}  // namespace

Suite::Suite(const char* name, void (*register_benchmarks)()) { Suites().emplace(name, register_benchmarks); }

}  // namespace kelpie::bench

int main(int argc, char** argv) {
  const auto& suites = kelpie::bench::Suites();
  const auto suite = suites.find(std::filesystem::path(argv[0]).filename().string());
  if (suite == suites.end()) {
    std::cerr << "call this program by one of its links:";
    for (const auto& other : suites) std::cerr << ' ' << other.first;
    std::cerr << '\n';
    return 3;
  }
  suite->second();
  benchmark::Initialize(&argc, argv);
  if (benchmark::ReportUnrecognizedArguments(argc, argv)) return 1;
  benchmark::RunSpecifiedBenchmarks();
  benchmark::Shutdown();
}
