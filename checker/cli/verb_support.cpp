#include "checker/cli/verb_support.h"

#include <algorithm>
#include <ostream>

#include "checker/load/spec_loading.h"
#include "checker/report/json.h"
#include "trace/value/text.h"

namespace kelpie::cli {

void AddJsonOption(trace::options::Command& command, bool& is_json) {
  command.AddFlag("--json", is_json, "print the result as one JSON object");
}

void AddConstantOption(trace::options::Command& command, std::vector<std::string>& constants) {
  command.Add("--constant", constants, "set a constant in place of the model file, as in N=3 or Ids=1..4")
      .ValueName("NAME=VALUE")
      .SingleValue();
}

trace::options::Option AddLibraryOption(trace::options::Command& command, std::vector<std::string>& library) {
  return command.Add("--library", library, "a further folder to search for modules")
      .ValueName("DIR")
      .ExistingDirectory();
}

void AddEvaluationOptions(trace::options::Command& command, EvaluationOptions& options) {
  os::OutsideOptions& outside = options.outside;
  command.BeginGroup("Evaluation");
  command.Add("--max-depth", options.limits.depth_max, "nesting of operator applications")
      .Range(1, 20'000)
      .ShowDefault();
  command.Add("--max-set", options.limits.set_size_max, "elements of one set or function").AtLeastOne().ShowDefault();
  command.Add("--max-text", outside.limits.bytes_max, "bytes that the specification may read from one file or program")
      .AtLeastOne()
      .ShowDefault();
  command.Add("--max-exec", outside.limits.seconds_max, "seconds that a program started by IOExec may run")
      .AtLeastOne()
      .ShowDefault();
  command.Add("--allow-write", outside.write_folder, "let the specification write files in this folder")
      .ValueName("DIR");
  command.AddFlag("--allow-exec", outside.may_execute, "let the specification run programs (IOExec)");
}

void AddNoCachesOption(trace::options::Command& command, EvaluationOptions& options) {
  command.AddOffFlag("--no-caches", options.use_caches, "turn off all caches; slower, with the same result");
}

std::optional<int> ParseWords(trace::options::Command& command, std::span<const std::string> words, std::ostream& out,
                              std::ostream& err) {
  std::vector<const char*> argv = {"kelpie"};
  for (const std::string& word : words) argv.push_back(word.c_str());
  return command.Parse(static_cast<int>(argv.size()), argv.data(), out, err);
}

std::string AllowHidden(const std::vector<std::string>& values, refine::HiddenOptions& hidden) {
  constexpr std::uint32_t kTimesMax = 1000;
  for (const std::string& text : values) {
    const std::size_t colon = text.find(':');
    const std::string times = colon == std::string::npos ? "1" : text.substr(colon + 1);
    refine::HiddenAction action{text.substr(0, colon), refine::HiddenAction::kAny};
    const bool is_number =
        trace::ParseNumber(times, action.times_max) && action.times_max > 0 && action.times_max <= kTimesMax;
    if (action.name.empty() || (!is_number && times != "any"))
      return "--hidden " + text + ": expected ACTION or ACTION:N, where N is 1 to 1000 or `any`";
    hidden.Allow(action);
  }
  return "";
}

int ReportError(const Error& error, std::ostream& err) {
  switch (error.kind) {
    case Error::Kind::kBadInput: err << error.message << "\n"; return 3;
    case Error::Kind::kNoMemory: err << "kelpie: limit reached: " << error.message << "\n"; return 2;
    case Error::Kind::kNoThread:
      err << "kelpie: " << error.message
          << "\n  hint: lower --workers or --jobs, or raise `ulimit -v` or `ulimit -u`\n";
      return 3;
    case Error::Kind::kInternal: break;
  }
  err << "kelpie: internal error: " << error.message << "\n";
  return 70;
}

int ReportBadInput(const std::string& message, std::ostream& err) { return ReportError({.message = message}, err); }

bool Succeeded(const trace::Status& status, std::ostream& err) {
  if (!status.ok()) err << status.error().Render();
  return status.ok();
}

void AddSpecInputs(const program::Program& program, const std::string& config_file, trace::io::OutputPlan& plan) {
  for (const std::string& module : program.spec->module_files) plan.AddInput(module);
  plan.AddInput(config_file);
}

std::optional<report::OtherCoverage> ReadOtherCoverage(const std::vector<std::string>& explored_files,
                                                       const std::vector<std::string>& covered_files,
                                                       std::ostream& err) {
  report::OtherCoverage other;
  const auto read = [&](const std::vector<std::string>& files, const auto& add, const char* command) {
    return std::ranges::all_of(files, [&](const std::string& file) {
      const std::optional<std::string> text = load::ReadBytes(file);
      const std::string problem = text ? add(*text, other) : "cannot be read";
      if (!problem.empty()) err << file << ": " << problem << "; expected what `" << command << "` prints\n";
      return problem.empty();
    });
  };
  const bool has_explored = read(explored_files, &report::AddExploredPairs, "kelpie explore SPEC --coverage --json");
  const bool has_covered = read(covered_files, &report::AddCovered, "kelpie check ... --coverage --json");
  return has_explored && has_covered ? std::optional(std::move(other)) : std::nullopt;
}

}  // namespace kelpie::cli
