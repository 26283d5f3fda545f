#include <ostream>
#include <span>

#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/load/spec_loading.h"
#include "checker/os/stack.h"
#include "checker/program/compile.h"
#include "checker/report/json.h"
#include "checker/tlc/command_line.h"
#include "tla/resolve/dump.h"
#include "tla/resolve/load.h"
#include "tla/syntax/dump.h"
#include "tla/syntax/parse.h"

namespace kelpie::cli {

namespace {

// A stage's dump, or nothing without a stage or after an error that is in `diagnostics`.
std::string DumpStage(const std::string& file, const std::string& stage, const std::string& config,
                      const std::vector<std::string>& library, tla::SourceMap& sources, tla::Diagnostics& diagnostics) {
  if (stage == "program") {
    const load::LoadedSpec loaded = load::LoadProgram(file, config, false, {}, sources, diagnostics, library);
    return loaded.program ? program::DumpProgram(*loaded.program) : "";
  }
  if (stage.empty() || stage == "resolved") {
    const auto spec = resolve::LoadSpec(file, {.library_paths = library}, sources, diagnostics);
    return spec && !stage.empty() ? resolve::DumpResolved(*spec) : "";
  }
  std::optional<std::string> text = load::ReadBytes(file);
  if (!text) {
    diagnostics.Add(tla::DiagnosticKind::kFileUnreadable, {}, {.found = file, .expected = "no such file"});
    return "";
  }
  const tla::FileId id = sources.Add(file, std::move(*text));
  if (stage == "tokens") return syntax::DumpTokens(id, sources, {}, diagnostics);
  const auto module = syntax::ParseModule(id, sources, {}, diagnostics);
  return module ? syntax::DumpAst(*module) : "";
}

}  // namespace

int RunParse(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  os::ExitOnStackOverflow();
  trace::options::Command command(
      "kelpie parse", "Checks the syntax, names and levels of TLA+ modules. Exit code: 0 no error, 3 errors.");
  std::vector<std::string> files;
  std::string stage;
  std::string config;
  std::vector<std::string> library;
  bool is_json = false;
  command.Add("SPEC", files, "the modules").ValueName("FILE").Required();
  command.Add("--dump", stage, "print the output of a stage of the front end")
      .OneOf({"tokens", "ast", "resolved", "program"});
  command.Add("--config", config, "the model file for --dump program (default: F.cfg beside F.tla)").ValueName("FILE");
  AddLibraryOption(command, library);
  AddJsonOption(command, is_json);
  std::vector<std::string> words;
  std::vector<std::string> java_options;
  for (const std::string_view word : std::span(argv + 1, argv + argc))
    (word.starts_with("-DTLA-Library=") ? java_options : words).emplace_back(word);
  if (const auto exit = ParseWords(command, words, out, err)) return *exit;
  for (std::string& folder : tlc::LibraryOf(tlc::SplitCommandLine(java_options))) library.push_back(std::move(folder));
  for (std::string& file : files) file = tlc::CompleteFileName(file, ".tla");
  tla::SourceMap sources;
  bool has_errors = false;
  std::vector<report::ParsedModule> modules;
  for (const std::string& file : files) {
    tla::Diagnostics diagnostics;
    const std::string dump = DumpStage(file, stage, config, library, sources, diagnostics);
    has_errors = has_errors || diagnostics.has_errors();
    if (is_json) {
      modules.push_back(
          {file, !diagnostics.has_errors(), stage.empty() ? std::nullopt : std::optional(dump), diagnostics.list()});
      continue;
    }
    err << tla::Render(sources, diagnostics.list());
    if (!stage.empty()) {
      out << dump;
    } else if (!diagnostics.has_errors()) {
      out << file << ": ok\n";
    }
  }
  const int exit = has_errors ? 3 : 0;
  if (is_json) out << report::ParseJson(modules, sources, exit);
  return exit;
}

}  // namespace kelpie::cli
