#include "checker/load/mapping_loading.h"

#include <algorithm>
#include <filesystem>

namespace kelpie::load {

namespace fs = std::filesystem;
using tla::DiagnosticKind;

MappingFiles::MappingFiles(const std::vector<std::string>& files, const std::vector<std::string>& spec_files,
                           const std::string& trace_path, tla::SourceMap& sources, tla::Diagnostics& diagnostics) {
  resolve::LoadOptions options;
  std::set<std::string> wanted;
  std::error_code error;
  for (const std::string& file : spec_files) {
    if (fs::is_directory(file, error)) {
      options.library_paths.push_back(file);
      continue;
    }
    wanted.insert(fs::path(file).stem().string());
    options.library_paths.push_back(fs::path(file).parent_path().string());
  }
  const fs::path trace(trace_path);
  options.library_paths.push_back((fs::is_directory(trace, error) ? trace : trace.parent_path()).string());
  for (const std::string& folder : ShippedSpecFolders()) options.library_paths.push_back(folder);
  std::replace(options.library_paths.begin(), options.library_paths.end(), std::string(), std::string("."));
  for (const std::string& file : files) {
    Module mapping;
    mapping.module = resolve::LoadSpec(file, options, sources, diagnostics);
    if (!mapping.module) continue;
    const auto imports = mapping.module->imports.find(mapping.module->name);
    std::vector<std::pair<std::string, std::string>> extended;  // name, file
    for (const std::string& module_file : mapping.module->module_files) {
      const std::string name = fs::path(module_file).stem().string();
      const bool is_extended = imports != mapping.module->imports.end() && imports->second.contains(name);
      if (is_extended && (wanted.empty() || wanted.contains(name))) extended.emplace_back(name, module_file);
    }
    if (extended.size() != 1) {
      diagnostics.Add(DiagnosticKind::kLevel, {},
                      {.found = "the mapping " + file + " extends " +
                                (extended.empty() ? "none of the specs" : "several modules that may be the spec"),
                       .expected = "a mapping module begins with EXTENDS and the spec's name; of several, name it with "
                                   "--spec"});
      continue;
    }
    mapping.spec_name = extended.front().first;
    mapping.spec_file = extended.front().second;
    modules_.push_back(std::move(mapping));
  }
}

std::vector<std::string> MappingFiles::SpecFiles() const {
  std::vector<std::string> files;
  for (const Module& mapping : modules_) files.push_back(mapping.spec_file);
  return files;
}

bool MappingFiles::Defines(const std::string& name) const {
  return std::any_of(modules_.begin(), modules_.end(), [&](const Module& one) {
    const auto id = one.module->FindDefinition(name);
    return id && one.module->definition(*id).module != one.spec_name;
  });
}

std::vector<std::string> MappingFiles::ModulesFor(const std::string& spec_name) const {
  const auto found =
      std::find_if(modules_.begin(), modules_.end(), [&](const Module& one) { return one.spec_name == spec_name; });
  return found == modules_.end() ? std::vector<std::string>() : found->module->module_files;
}

std::unique_ptr<observe::Mapping> MappingFiles::Bind(const LoadedSpec& loaded, const trace::Header& header,
                                                     const eval::EvalOptions& options, tla::SourceMap& sources,
                                                     tla::Diagnostics& diagnostics) const {
  const auto found = std::find_if(modules_.begin(), modules_.end(),
                                  [&](const Module& one) { return one.spec_name == loaded.program->spec->name; });
  if (found == modules_.end()) return nullptr;
  resolve::ModelOptions model_options;
  for (const auto& [name, value] : header.constants) model_options.constants_supplied.insert(name);
  const auto model = loaded.config_file.empty()
                         ? resolve::DefaultModel(*found->module, model_options, sources, diagnostics)
                         : resolve::LoadModel(loaded.config_file, *found->module, model_options, sources, diagnostics);
  if (!model) return nullptr;
  const auto built = program::BuildProgram(found->module, model, diagnostics);
  if (!built) return nullptr;
  auto module = std::make_shared<program::Program>(*built);
  module->words_as_read = loaded.program->words_as_read;  // CHOOSE takes what it takes in the specification
  return observe::Mapping::Make(loaded.program, module, header, options, diagnostics);
}

}  // namespace kelpie::load
