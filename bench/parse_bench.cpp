// The front end: text to syntax tree, and file to resolved specification and model.
#include <benchmark/benchmark.h>

#include "bench/suite.h"
#include "bench/support.h"
#include "tests/support/places.h"
#include "tla/resolve/load.h"
#include "tla/syntax/parse.h"

namespace kelpie::bench::parse_bench {
namespace {

// `count` actions of a dozen lines: junction lists, EXCEPT, records, quantifiers, IF and LET.
std::string GeneratedSpec(std::int64_t count) {
  std::string text = "---- MODULE Generated ----\nEXTENDS Naturals, Sequences\nCONSTANT Nodes\nVARIABLES rows, log\n";
  for (std::int64_t i = 0; i < count; ++i) {
    const std::string n = std::to_string(i);
    text += "\nStep" + n +
            "(node, value) ==\n"
            "  /\\ node \\in Nodes\n"
            "  /\\ \\/ rows[node].count < " +
            n +
            " + 3\n"
            "     \\/ \\A other \\in Nodes : other # node => rows[other].owner = node\n"
            "  /\\ LET old == rows[node].count\n"
            "         new == IF old > 2 * value THEN old - value ELSE old + " +
            n +
            "\n"
            "     IN  rows' = [rows EXCEPT ![node].count = new, ![node].owner = CHOOSE m \\in Nodes : TRUE]\n"
            "  /\\ log' = Append(log, [node |-> node, value |-> value, kind |-> \"step" +
            n + "\"])\n";
  }
  return text + "====\n";
}

void ParseGenerated(benchmark::State& state, std::int64_t count) {
  const std::string text = GeneratedSpec(count);
  for (auto _ : state) {
    tla::SourceMap sources;
    tla::Diagnostics diagnostics;
    const auto file = sources.Add("Generated.tla", text);
    auto module = syntax::ParseModule(file, sources, {}, diagnostics);
    Require(module.has_value(), "the generated specification does not parse");
    benchmark::DoNotOptimize(module);
  }
  state.SetBytesProcessed(static_cast<std::int64_t>(text.size()) * state.iterations());
  state.SetLabel(HashLabel(text));
}

// What `check` does before the first event.
void LoadShipped(benchmark::State& state, const std::string& spec_file, const std::string& model_file) {
  const std::string folder = std::string(kSourceDir) + "/";
  for (auto _ : state) {
    tla::SourceMap sources;
    tla::Diagnostics diagnostics;
    const auto spec = resolve::LoadSpec(folder + spec_file, {}, sources, diagnostics);
    Require(spec != nullptr, tla::Render(sources, diagnostics.list()));
    auto model = resolve::LoadModel(folder + model_file, *spec, {}, sources, diagnostics);
    Require(model != nullptr, tla::Render(sources, diagnostics.list()));
    benchmark::DoNotOptimize(model);
  }
}

void Register() {
  BENCHMARK_CAPTURE(ParseGenerated, tiny, 2);
  BENCHMARK_CAPTURE(ParseGenerated, 30_actions, 30)->Unit(benchmark::kMillisecond);
  BENCHMARK_CAPTURE(ParseGenerated, 1000_actions, 1000)->Unit(benchmark::kMillisecond);
  BENCHMARK_CAPTURE(LoadShipped, tiny, "bench/specs/Clocks.tla", "bench/specs/Clocks.cfg");
  // A fixed text, so that the count measures the front end and not the growth of the specification.
  BENCHMARK_CAPTURE(LoadShipped, KelpieLease, "bench/released/KelpieLease.tla", "bench/released/KelpieLease.cfg")
      ->Unit(benchmark::kMillisecond);
}
const Suite kSuite("parse_bench", Register);

}  // namespace
}  // namespace kelpie::bench::parse_bench
