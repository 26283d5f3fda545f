#include "checker/tlc/model_loading.h"

#include <filesystem>
#include <mutex>

#include "checker/load/spec_loading.h"
#include "trace/io/output_file.h"
#include "trace/io/temporary_path.h"

namespace kelpie::tlc {

namespace {

std::string AddedName(const char* kind, std::size_t index) { return kind + std::to_string(index + 1); }

// A module that extends the specification and defines what the command line adds to the model.
std::string ExtensionText(const ModelRequest& request) {
  std::string extended = std::filesystem::path(request.spec.file).stem().string();
  std::string definitions;
  for (std::size_t i = 0; i < request.invariants.size(); ++i)
    definitions += AddedName("CommandLineInvariant", i) + " ==\n" + request.invariants[i] + "\n";
  for (std::size_t i = 0; i < request.postconditions.size(); ++i) {
    const std::string& named = request.postconditions[i];
    extended += ", " + named.substr(0, named.find('!'));
    definitions += AddedName("CommandLinePostcondition", i) + " == " + named.substr(named.find('!') + 1) + "\n";
  }
  return "---- MODULE CommandLine ----\nEXTENDS " + extended + "\n" + definitions + "====\n";
}

// The result has the name and the files of the specification itself.
std::shared_ptr<const resolve::ResolvedSpec> LoadExtended(const ModelRequest& request, tla::SourceMap& sources,
                                                          tla::Diagnostics& diagnostics) {
  const auto folder = trace::io::TemporaryPath::CreateScratchFolder();
  const std::string file = folder.ok() ? folder->path() + "/CommandLine.tla" : "CommandLine.tla";
  const trace::Status written =
      folder.ok() ? trace::io::OutputFile(file).Write(ExtensionText(request)) : folder.error();
  if (!written.ok()) {
    diagnostics.Add(tla::DiagnosticKind::kFileUnreadable, {}, {.found = file, .expected = written.error().message});
    return nullptr;
  }
  const auto loaded = resolve::LoadSpec(file, {.library_paths = request.spec.library}, sources, diagnostics);
  if (!loaded) return nullptr;
  auto spec = std::make_shared<resolve::ResolvedSpec>(*loaded);
  spec->name = std::filesystem::path(request.spec.file).stem().string();
  spec->file = request.spec.file;
  spec->module_files.erase(spec->module_files.begin());
  return spec;
}

void AddToModel(const resolve::ResolvedSpec& spec, const char* kind, std::size_t count,
                std::vector<resolve::DefinitionId>& list, tla::Diagnostics& diagnostics) {
  for (std::size_t i = 0; i < count; ++i) {
    const std::optional<resolve::DefinitionId> id = spec.FindDefinition(AddedName(kind, i));
    if (id && spec.definition(*id).level <= resolve::Level::kState) {
      list.push_back(*id);
      continue;
    }
    diagnostics.Add(tla::DiagnosticKind::kLevel, id ? spec.definition(*id).span : tla::Span(),
                    {.found = AddedName(kind, i) + " is no state predicate", .expected = "it must have no primes"});
  }
}

}  // namespace

LoadedModel LoadModel(const ModelRequest& request) {
  const std::lock_guard loading(load::LoadingMutex());
  const auto sources = std::make_shared<tla::SourceMap>();
  LoadedModel loaded{.spec = {.config_file = request.spec.config, .sources = sources}};
  tla::Diagnostics of_modules;
  const auto spec =
      request.invariants.empty() && request.postconditions.empty()
          ? resolve::LoadSpec(request.spec.file, {.library_paths = request.spec.library}, *sources, of_modules)
          : LoadExtended(request, *sources, of_modules);
  loaded.of_modules = of_modules.list();
  loaded.are_modules_valid = spec != nullptr;
  if (!spec || request.only_modules) return loaded;

  tla::Diagnostics of_model;
  std::shared_ptr<const program::Program> program;
  if (const auto read = resolve::LoadModel(request.spec.config, *spec, {}, *sources, of_model)) {
    auto model = std::make_shared<resolve::Model>(*read);
    AddToModel(*spec, "CommandLineInvariant", request.invariants.size(), model->invariants, of_model);
    AddToModel(*spec, "CommandLinePostcondition", request.postconditions.size(), model->postconditions, of_model);
    if (!of_model.has_errors()) program = load::MakeProgram(spec, model, false, of_model);
  }
  load::ReportUntranslated({request.spec.file, request.spec.config, program}, *sources, of_model);
  loaded.of_model = of_model.list();
  if (!of_model.has_errors()) loaded.spec.program = program;
  return loaded;
}

}  // namespace kelpie::tlc
