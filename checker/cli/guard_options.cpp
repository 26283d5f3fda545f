#include "checker/cli/guard_options.h"

#include <CLI/CLI.hpp>
#include <map>

#include "checker/cli/at_least_one.h"
#include "checker/os/interrupt.h"

namespace kelpie::cli {

namespace {
const std::map<std::string, refine::GuardEngine>& Engines() {
  static const std::map<std::string, refine::GuardEngine> engines{{"auto", refine::GuardEngine::kAuto},
                                                                  {"concrete", refine::GuardEngine::kConcrete},
                                                                  {"z3", refine::GuardEngine::kZ3},
                                                                  {"both", refine::GuardEngine::kBoth}};
  return engines;
}

// CLI11's own transformer lists numbers beside the names where one is mistyped.
std::string ReadEngine(std::string& text) {
  const auto known = Engines().find(text);
  if (known == Engines().end()) return text + " is none of auto, concrete, z3, both";
  text = std::to_string(static_cast<int>(known->second));
  return "";
}

}  // namespace

void AddGuardOptions(CLI::App& app, refine::GuardOptions& options) {
  options.limits.solver.is_interrupted = &os::Interrupt::is_met;
  app.add_option(
         "--guards", options.engine,
         "who decides steps: concrete searches, auto asks the solver where a set has no end, z3 always, both compares")
      ->transform(CLI::Validator(ReadEngine, ""))
      ->option_text("auto|concrete|z3|both [auto]");
  app.add_option("--max-witnesses", options.limits.witnesses_max,
                 "successors of one state in one step, with --guards z3|both")
      ->check(AtLeastOne())
      ->capture_default_str();
  app.add_option("--max-forks", options.limits.paths_max, "ways to go in one expression with unknowns")
      ->check(AtLeastOne())
      ->capture_default_str();
  app.add_option("--max-unknown-sequence", options.limits.sequence_length_max,
                 "length of a sequence of which nothing is known")
      ->check(CLI::Range(std::size_t{0}, std::size_t{64}))
      ->capture_default_str();
  app.add_option("--max-terms", options.limits.terms_max, "terms of one step's queries")
      ->check(AtLeastOne())
      ->capture_default_str();
  app.add_option("--max-queries", options.queries_max,
                 "queries for one event, where earlier ones left more open than can be listed")
      ->check(AtLeastOne())
      ->capture_default_str();
  app.add_option("--max-back", options.back_max, "events to go back over for that")
      ->check(AtLeastOne())
      ->capture_default_str();
  app.add_option("--solver-resources", options.limits.solver.resource_max,
                 "Z3's resource units for one query; 0: no limit")
      ->capture_default_str();
  app.add_option("--solver-timeout", options.limits.solver.timeout_ms,
                 "milliseconds for one query; 0: only a nonlinear query has a limit, of 5000 ms of processor time")
      ->capture_default_str();
}

std::string GuardCommand(const refine::GuardOptions& options) {
  for (const auto& [name, engine] : Engines()) {
    if (engine == options.engine && engine != refine::GuardEngine::kAuto) return " --guards " + name;
  }
  return "";
}

}  // namespace kelpie::cli
