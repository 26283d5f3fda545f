#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <optional>
#include <ostream>

#include "checker/base/ticker.h"
#include "checker/cli/progress_display.h"
#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/init/result/summary.h"
#include "checker/init/trial/check_call.h"
#include "checker/os/shell_quote.h"
#include "checker/os/stack.h"
#include "trace/io/output_file.h"

namespace kelpie::cli {

namespace {

using NewFiles = std::vector<std::pair<std::filesystem::path, std::string>>;

bool IsPathTaken(const std::filesystem::path& path, std::ostream& err) {
  std::error_code ignored;
  if (!std::filesystem::exists(std::filesystem::symlink_status(path, ignored))) return false;
  err << "kelpie: " << path.string() << " exists, and init overwrites no file\n"
      << "  hint: move it away, or choose another name with --out\n";
  return true;
}

// Creates all files or none. Returns the problem, or an empty string.
std::string CreateAll(const NewFiles& files) {
  std::vector<std::filesystem::path> created;
  for (const auto& [path, text] : files) {
    // Mode x fails if the name exists, also if another process has just taken it.
    std::FILE* const claim = std::fopen(path.c_str(), "wx");
    std::string problem = claim == nullptr ? "cannot create " + path.string() + ": " + std::strerror(errno) + "\n" : "";
    if (claim != nullptr) {
      std::fclose(claim);
      created.push_back(path);
      const trace::Status written = trace::io::OutputFile(path.string()).Write(text);
      if (!written.ok()) problem = written.error().Render();
    }
    if (problem.empty()) continue;
    std::error_code ignored;
    for (const std::filesystem::path& one : created) std::filesystem::remove(one, ignored);
    return problem;
  }
  return "";
}

std::string CheckCommandFor(const InitOptions& options, const std::string& module_file) {
  std::string command = "kelpie check " + (options.log == "-" ? "-" : os::QuotePathForShell(options.log)) + " --spec " +
                        os::QuotePathForShell(options.spec) + " --map " + os::QuotePathForShell(module_file);
  for (const std::string& folder : options.library) command += " --library " + os::QuotePathForShell(folder);
  return command;
}

Result<FirstMapping> ProposeWithProgress(const InitOptions& options) {
  constexpr std::uint64_t kIntervalMs = 1'000;
  StatusLine status;
  std::optional<base::Ticker> ticker;
  if (status.is_terminal()) {
    ticker.emplace(kIntervalMs, [&] {
      const std::uint64_t count = init::EndedCheckCount();
      status.Show(options.log + ": searching for a mapping, " + std::to_string(count) +
                  (count == 1 ? " draft checked" : " drafts checked"));
    });
  }
  return kelpie::ProposeMapping(options);
}

}  // namespace

int RunInit(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  os::ExitOnStackOverflow();
  trace::options::Command command(
      "kelpie init",
      "Writes a first mapping from the lines of a log to the actions of a specification. It compares logged fields "
      "with the state where a check of the log confirms that, and overwrites no file. "
      "Exit code: 0 the mapping can run, 2 it needs a rule, a constant or a correction from you, 3 bad input.");
  InitOptions options;
  std::string module_file;
  bool is_json = false;
  command.Add("LOG", options.log, "a log file or a folder of logs").ValueName("PATH").Required();
  command.Add("--spec", options.spec, "the specification").ValueName("FILE").Required();
  command.Add("--config", options.config, "the model file to start from (default: F.trace.cfg or F.cfg beside F.tla)")
      .ValueName("FILE");
  command.Add("-o,--out", module_file, "the mapping to write (default: FMap.tla in the working folder)")
      .ValueName("FILE");
  command.Add("--kind", options.kind, "the field that gives the kind of a line, or `text` for its constant words")
      .ValueName("FIELD");
  command.Add("--max-lines", options.lines_max, "lines of the log to read").AtLeastOne().ShowDefault();
  AddLibraryOption(command, options.library);
  AddJsonOption(command, is_json);
  command.SetExamples({{"kelpie init --spec Lock.tla app.log", "write LockMap.tla, and LockMap.cfg if it is needed"}});
  if (const auto exit = command.Parse(argc, argv, out, err)) return *exit;

  if (module_file.empty()) module_file = std::filesystem::path(options.spec).stem().string() + "Map";
  if (!module_file.ends_with(".tla")) module_file += ".tla";
  const std::filesystem::path module_path(module_file);
  const std::filesystem::path model_path = std::filesystem::path(module_path).replace_extension(".cfg");
  options.module = module_path.stem().string();
  // `check` would use a model file of that name, so it is in the way even if none is written.
  if (IsPathTaken(module_path, err) || IsPathTaken(model_path, err)) return 3;
  const Result<FirstMapping> mapping = ProposeWithProgress(options);
  if (!mapping) return ReportError(mapping.error(), err);

  NewFiles files = {{module_path, mapping->module_text}};
  if (!mapping->model_text.empty()) files.emplace_back(model_path, mapping->model_text);
  if (const std::string problem = CreateAll(files); !problem.empty()) {
    err << "kelpie: " << problem;
    return 3;
  }
  const init::WrittenFiles written{module_file, files.size() > 1 ? model_path.string() : "",
                                   CheckCommandFor(options, module_file)};
  err << mapping->warnings;
  out << (is_json ? init::SummaryJson(*mapping, written) : init::SummaryText(*mapping, written));
  return mapping->CanRun() ? 0 : 2;
}

}  // namespace kelpie::cli
