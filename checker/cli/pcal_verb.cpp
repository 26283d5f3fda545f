#include <fstream>
#include <ostream>

#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/report/json.h"
#include "checker/tlc/command_line.h"
#include "tla/pluscal/module.h"
#include "tla/resolve/modules.h"
#include "trace/io/output_file.h"

namespace kelpie::cli {

namespace {

constexpr const char* kPcalOptionsHelp = R"(
PlusCal options, also for a comment `PlusCal options (wf, label)` in the module:
  -wf, -sf                    weak or strong fairness of each process that is not marked fair
  -wfNext                     weak fairness of Next
  -nof                        no fairness at all
  -termination                like -wf, unless another fairness is chosen
  -label, -reportLabels       add missing labels
  -labelRoot NAME             how added labels begin (default: Lbl_)
  -noDoneDisjunct             make termination a deadlock
  -nocfg, -unixEOL, -lineWidth N, -version N
                              accepted, without effect

Examples:
  kelpie pcal Pool.tla
      Write or renew the translation.
)";

// Moves the options with one dash, and their values, out of `words`.
std::string TakePcalOptions(std::vector<std::string>& words) {
  std::string options;
  std::vector<std::string> rest;
  bool is_value = false;
  for (const std::string& word : words) {
    if (is_value || (word.starts_with('-') && !word.starts_with("--") && word != "-h")) {
      options.append(" ").append(word);
    } else {
      rest.push_back(word);
    }
    is_value = word == "-labelRoot" || word == "-lineWidth" || word == "-version";
  }
  words = std::move(rest);
  return options;
}

// `text` is what ReadFile made of the file. Returns the byte order mark that it dropped, or nothing for UTF-16.
std::optional<std::string> Utf8PrefixOf(const std::string& file, std::string_view text) {
  std::string start(3, '\0');
  std::ifstream(file, std::ios::binary).read(start.data(), 3);
  if (start == "\xEF\xBB\xBF") return start;
  return text.starts_with(start) ? std::optional<std::string>("") : std::nullopt;
}

// Returns what was done, or nothing after an error in `diagnostics` or `err`.
std::optional<std::string> TranslateFile(const std::string& file, const pluscal::Options& options,
                                         tla::SourceMap& sources, tla::Diagnostics& diagnostics, std::ostream& err) {
  const std::optional<std::string> text =
      resolve::ReadFile(file, resolve::LoadOptions().file_size_bytes_max, {}, diagnostics);
  if (!text) return std::nullopt;
  const std::optional<std::string> translated =
      pluscal::WithTranslation(sources.Add(file, *text), sources, options, diagnostics);
  if (!translated) return std::nullopt;
  if (*translated == *text) return "the translation is up to date";
  const std::optional<std::string> prefix = Utf8PrefixOf(file, *text);
  if (!prefix) {
    diagnostics.Add(tla::DiagnosticKind::kFileUnreadable, {},
                    {.found = file, .expected = "TLC reads no UTF-16; save it as UTF-8"});
    return std::nullopt;
  }
  if (!Succeeded(trace::io::OutputFile(file).Write(*prefix + *translated), err)) return std::nullopt;
  const bool has_default = translated->find("CONSTANT defaultInitValue") != std::string::npos;
  return has_default ? "translated; TLC needs `CONSTANT defaultInitValue = defaultInitValue` in the model file"
                     : "translated";
}

}  // namespace

int RunPcal(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  trace::options::Command command("kelpie pcal",
                                  "Writes the TLA+ translation of a PlusCal algorithm into its module, for other "
                                  "tools. Exit code: 0 done, 3 errors.");
  std::vector<std::string> files;
  bool is_json = false;
  command.Add("SPEC", files, "the modules").ValueName("FILE").Required();
  AddJsonOption(command, is_json);
  std::vector<std::string> words(argv + 1, argv + argc);
  pluscal::Options options;
  if (const std::string error = pluscal::ReadOptions(TakePcalOptions(words), options); !error.empty())
    return ReportBadInput("kelpie pcal: " + error + "; see kelpie pcal --help", err);
  if (const auto exit = ParseWords(command, words, out, err)) {
    if (*exit == 0) out << kPcalOptionsHelp;
    return *exit;
  }
  tla::SourceMap sources;
  std::vector<report::ParsedModule> modules;
  int exit = 0;
  for (const std::string& given : files) {
    const std::string file = tlc::CompleteFileName(given, ".tla");
    tla::Diagnostics diagnostics;
    const std::optional<std::string> done = TranslateFile(file, options, sources, diagnostics, err);
    if (!done) exit = 3;
    modules.push_back({file, done.has_value(), std::nullopt, diagnostics.list()});
    if (is_json) continue;
    err << tla::Render(sources, diagnostics.list());
    if (done) out << file << ": " << *done << "\n";
  }
  if (is_json) out << report::ParseJson(modules, sources, exit);
  return exit;
}

}  // namespace kelpie::cli
