// graph_oracle: the comparisons of this folder as a program. README.md describes its options.
#include <charconv>
#include <filesystem>
#include <iostream>
#include <stdexcept>

#include "tests/semantics/oracle/files.h"
#include "tests/semantics/oracle/generator/generated_run.h"
#include "tests/semantics/oracle/models/model_run.h"

namespace kelpie::oracle {

namespace {

constexpr const char* kUsage = R"(Compares `kelpie check` with a walk over the state graph.
usage: graph_oracle [--systems N] [--forms N] [OPTION]...                                 generated specifications
       graph_oracle --spec F.tla [--config F.cfg] [--library DIR] [--max-states N] [OPTION]...   a given one
options: --checker PROGRAM  --seed N  --traces N  --steps N  --modes auto,concrete,z3,both,depth-first  --keep DIR
exit: 0 agreement, 1 a disagreement or too few traces decided, 3 bad input
)";

// Options of the form `--name value`.
class Arguments {
 public:
  explicit Arguments(const Words& words) {
    if (words.size() % 2 != 0) throw std::runtime_error("every option takes one value; see --help");
    for (std::size_t i = 0; i < words.size(); i += 2) values_[words[i]] = words[i + 1];
  }

  std::string Take(const std::string& name, const std::string& otherwise) {
    const auto entry = values_.extract(name);
    return entry.empty() ? otherwise : entry.mapped();
  }

  std::size_t TakeNumber(const std::string& name, std::size_t otherwise) {
    const std::string text = Take(name, std::to_string(otherwise));
    std::size_t number = 0;
    const char* const end = text.data() + text.size();
    if (std::from_chars(text.data(), end, number).ptr != end || number == 0) {
      throw std::runtime_error(name + " " + text + ": expected a number of at least 1");
    }
    return number;
  }

  std::vector<Mode> TakeModes() {
    std::string rest = Take("--modes", "");
    if (rest.empty()) return AllModes();
    rest = "," + rest + ",";
    std::vector<Mode> modes;
    for (const Mode& mode : AllModes()) {
      const std::size_t at = rest.find("," + mode.name + ",");
      if (at == std::string::npos) continue;
      rest.erase(at, mode.name.size() + 1);
      modes.push_back(mode);
    }
    if (rest != ",") throw std::runtime_error("--modes: unknown mode among " + rest + "; see --help");
    return modes;
  }

  void RequireAllTaken() const {
    if (!values_.empty()) throw std::runtime_error("unexpected option " + values_.begin()->first + "; see --help");
  }

 private:
  std::map<std::string, std::string> values_;
};

Report RunGenerated(const Checker& checker, Arguments& arguments, const std::string& folder, bool keeps_files) {
  GeneratedOptions options{.modes = arguments.TakeModes(), .keeps_files = keeps_files};
  options.form_count = arguments.TakeNumber("--forms", options.form_count);
  options.trace_count = arguments.TakeNumber("--traces", options.trace_count);
  options.steps_max = arguments.TakeNumber("--steps", options.steps_max);
  const std::size_t first = arguments.TakeNumber("--seed", 1);
  const std::size_t count = arguments.TakeNumber("--systems", 20);
  arguments.RequireAllTaken();
  GeneratedRun run(checker, options, folder);
  for (std::size_t i = 0; i < count; ++i) run.Add(first + i);
  return run.report();
}

Report RunModel(const Checker& checker, Arguments& arguments, const std::string& folder, const std::string& spec) {
  Model model{spec, arguments.Take("--config", std::filesystem::path(spec).replace_extension(".cfg").string())};
  const std::string library = arguments.Take("--library", "");
  if (!library.empty()) model.options = {"--library", library};
  ModelOptions options{.modes = arguments.TakeModes()};
  options.seed = arguments.TakeNumber("--seed", options.seed);
  options.trace_count = arguments.TakeNumber("--traces", options.trace_count);
  options.steps_max = arguments.TakeNumber("--steps", options.steps_max);
  options.states_max = arguments.TakeNumber("--max-states", options.states_max);
  arguments.RequireAllTaken();
  Report report;
  const std::string description = CompareModel(checker, model, options, folder, report);
  std::cout << "graph: " << description << "\n";
  return report;
}

int RunOracle(const Words& words) {
  Arguments arguments(words);
  const Checker checker(arguments.Take("--checker", DefaultCheckerProgram()));
  const std::string spec = arguments.Take("--spec", "");
  const std::string kept = arguments.Take("--keep", "");
  WorkFolder folder(kept);
  const Report report = spec.empty() ? RunGenerated(checker, arguments, folder.path(), !kept.empty())
                                     : RunModel(checker, arguments, folder.path(), spec);
  if (!report.failures.empty()) folder.Keep();
  for (const std::string& failure : report.failures) std::cout << failure << "\n";
  std::cout << report.Summary() << (report.Passes() ? "passed" : "FAILED") << "\n";
  return report.Passes() ? 0 : 1;
}

}  // namespace

}  // namespace kelpie::oracle

int main(int argc, char** argv) {
  try {
    const kelpie::oracle::Words words(argv + 1, argv + argc);
    if (words != kelpie::oracle::Words{"--help"}) return kelpie::oracle::RunOracle(words);
    std::cout << kelpie::oracle::kUsage;
    return 0;
  } catch (const std::exception& error) {
    std::cerr << "graph_oracle: " << error.what() << "\n";
    return 3;
  }
}
