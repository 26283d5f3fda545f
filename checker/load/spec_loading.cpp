#include "checker/load/spec_loading.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "checker/eval/reading_order.h"
#include "checker/load/shared_specs.h"
#include "checker/os/program_path.h"
#include "checker/program/action_names.h"
#include "checker/program/safety_parts.h"

// Defined only in a program that links kelpie::checker of an installation (cmake/kelpie-config.cmake.in).
extern "C" __attribute__((weak)) const char* kelpie_installed_specs();

namespace kelpie::load {

namespace fs = std::filesystem;

namespace {

bool LookForPath(const fs::path& path, tla::SourceMap* sources) {
  if (sources != nullptr) sources->AddSearchedPath(path);
  std::error_code error;
  return fs::exists(path, error);
}

// Who misses a constant's value is told which model file was looked for.
std::shared_ptr<const resolve::Model> ModelWithoutFile(const std::string& spec_file, const resolve::ResolvedSpec& spec,
                                                       const resolve::ModelOptions& options, tla::SourceMap& sources,
                                                       tla::Diagnostics& diagnostics) {
  tla::Diagnostics met;
  auto model = resolve::DefaultModel(spec, options, sources, met);
  const std::string config = fs::path(spec_file).replace_extension(".cfg").string();
  for (const tla::Diagnostic& one : met.list()) {
    const bool is_missing = one.kind == tla::DiagnosticKind::kModelConstantMissing;
    const std::string where = is_missing ? " in " + config + ", which is not there; another model file: --config" : "";
    diagnostics.Add(one.kind, one.span, {.found = one.found, .expected = one.expected, .hint = one.hint + where});
  }
  return model;
}

}  // namespace

std::string DefaultConfig(const std::string& spec_file, bool for_trace, tla::SourceMap* sources) {
  const fs::path trace_config = fs::path(spec_file).replace_extension(".trace.cfg");
  const fs::path config = fs::path(spec_file).replace_extension(".cfg");
  if (!for_trace || !LookForPath(trace_config, sources)) return LookForPath(config, sources) ? config.string() : "";
  // `report` then notices if the model file is renamed to the other name.
  if (std::error_code error; sources != nullptr && !fs::exists(config, error)) sources->AddSearchedPath(config);
  return trace_config.string();
}

resolve::ModelOptions ModelOptionsOf(const trace::Header& header) {
  resolve::ModelOptions options;
  for (const auto& [name, value] : header.constants) {
    options.constants_supplied.insert(name);
    if (value.kind() == trace::ValueKind::kBool) options.switches.emplace(name, value.as_bool());
  }
  return options;
}

resolve::ModelOptions ModelOptionsOf(const trace::Header& header, const resolve::Model& model) {
  resolve::ModelOptions options = ModelOptionsOf(header);
  for (const auto& [name, text] : model.given) options.given.push_back(text);
  return options;
}

LoadedSpec LoadProgram(const std::string& spec_file, const std::string& config, bool for_trace,
                       const resolve::ModelOptions& options, tla::SourceMap& sources, tla::Diagnostics& diagnostics,
                       const std::vector<std::string>& library) {
  LoadedSpec loaded;
  loaded.spec_file = spec_file;
  loaded.config_file = config.empty() ? DefaultConfig(spec_file, for_trace, &sources) : config;
  const auto spec = LoadSharedSpec(spec_file, {.library_paths = library}, sources, diagnostics);
  if (!spec) return loaded;
  const auto model = loaded.config_file.empty()
                         ? ModelWithoutFile(spec_file, *spec, options, sources, diagnostics)
                         : resolve::LoadModel(loaded.config_file, *spec, options, sources, diagnostics);
  if (model) loaded.program = MakeProgram(spec, model, for_trace, diagnostics);
  return loaded;
}

std::shared_ptr<const program::Program> MakeProgram(std::shared_ptr<const resolve::ResolvedSpec> spec,
                                                    std::shared_ptr<const resolve::Model> model, bool for_trace,
                                                    tla::Diagnostics& diagnostics) {
  const auto built = program::BuildProgram(std::move(spec), std::move(model), diagnostics);
  if (!built) return nullptr;
  auto program = std::make_shared<program::Program>(*built);
  program->words_as_read = eval::WordsAsRead(*program);
  program->draws_are_choices = for_trace;
  if (for_trace) program::NameCallersOfHelpers(*program);
  if (for_trace) program::ExtractSafetyParts(*program);
  return program;
}

// An algorithm with a wrong header, or outside the module, stays a comment, and exploring nothing finds no error.
void ReportUntranslated(const LoadedSpec& loaded, const tla::SourceMap& sources, tla::Diagnostics& diagnostics) {
  constexpr tla::FileId kSpecification{0};
  const std::string_view text = sources.text(kSpecification);
  const std::size_t at = std::min(text.find("--algorithm"), text.find("--fair algorithm"));
  if (at == std::string_view::npos || !loaded.program || !loaded.program->spec->variables.empty()) return;
  const auto line =
      static_cast<std::uint32_t>(std::count(text.begin(), text.begin() + static_cast<long>(at), '\n') + 1);
  diagnostics.Add(
      tla::DiagnosticKind::kModelIncomplete, {kSpecification, line, 1, line, 2},
      {.found = "the PlusCal algorithm was not translated",
       .expected = "`kelpie pcal FILE` says why",
       .hint = ""});
}

std::string JavaOverrideOf(const std::string& module_file) {
  const fs::path java = fs::path(module_file).replace_extension(".class");
  std::error_code error;
  return fs::exists(java, error) ? java.string() : "";
}

std::optional<std::string> ReadBytes(const std::string& path) {
  const std::ifstream file(path, std::ios::binary);
  std::ostringstream text;
  text << file.rdbuf();
  return file ? std::optional(text.str()) : std::nullopt;
}

std::recursive_mutex& LoadingMutex() {
  static std::recursive_mutex mutex;
  return mutex;
}

std::vector<std::string> ShippedSpecFolders() {
  std::vector<std::string> folders;
  if (const char* given = std::getenv("KELPIE_SPECS")) folders.emplace_back(given);
  if (kelpie_installed_specs != nullptr) folders.emplace_back(kelpie_installed_specs());
  std::error_code error;
  const fs::path program = os::ProgramPath();
  if (program.empty()) return folders;
  for (const char* relative : {"../share/kelpie/specs", "../../share/kelpie/specs"}) {  // from bin, libexec/kelpie
    const fs::path folder = fs::weakly_canonical(program.parent_path() / relative, error);
    if (!error && fs::is_directory(folder, error)) folders.push_back(folder.string());
  }
  return folders;
}

std::vector<std::string> SpecFolders(const std::string& trace_path) {
  std::error_code error;
  const fs::path trace(trace_path);
  const fs::path own = fs::is_directory(trace, error) ? trace : trace.parent_path();
  std::vector<std::string> folders = {own.empty() ? "." : own.string()};
  for (std::string& folder : ShippedSpecFolders()) folders.push_back(std::move(folder));
  return folders;
}

std::string FindSpecFile(const std::string& module, const std::string& trace_path, tla::SourceMap* sources) {
  for (const std::string& folder : SpecFolders(trace_path)) {
    const fs::path file = fs::path(folder) / (module + ".tla");
    if (LookForPath(file, sources)) return file.string();
  }
  return "";
}

}  // namespace kelpie::load
