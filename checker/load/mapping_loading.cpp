#include "checker/load/mapping_loading.h"

#include <algorithm>
#include <filesystem>
#include <iterator>

#include "checker/load/ignored_files.h"
#include "checker/load/pattern_check.h"
#include "checker/load/second_model.h"
#include "checker/load/shared_specs.h"
#include "checker/observe/mapping/line_variables.h"
#include "checker/observe/mapping/word_rewriting.h"
#include "checker/program/expr_editor.h"
#include "checker/slice/clock.h"
#include "checker/slice/this_entity.h"

namespace kelpie::load {

namespace fs = std::filesystem;
using tla::DiagnosticKind;

namespace {

// `spec` with the definitions of a mapping module that extends it, under the ids that they have there, but with the
// names and variables of `spec` alone. A variable of the mapping becomes a name without a value, whose `text`
// says why.
std::shared_ptr<const resolve::ResolvedSpec> WithDefinitionsOf(const resolve::ResolvedSpec& module,
                                                               const resolve::ResolvedSpec& spec) {
  auto merged = std::make_shared<resolve::ResolvedSpec>(module);
  merged->name = spec.name;
  merged->file = spec.file;
  merged->module_files = spec.module_files;
  merged->variables = spec.variables;
  std::erase_if(merged->top_level, [&](const auto& named) { return !spec.FindDefinition(named.first); });
  for (resolve::Expr& e : merged->exprs) {
    if (e.kind != resolve::ExprKind::kVariable) continue;
    const std::string& name = module.variables[e.variable.index].name;
    if (const auto in_spec = spec.FindVariable(name)) {
      e.variable = *in_spec;
      continue;
    }
    e.kind = resolve::ExprKind::kLocal;
    e.text = "an invariant or a property cannot read a variable of the mapping; test it in a rule of Mapping";
    e.local = {static_cast<std::uint32_t>(merged->local_names.size())};
    merged->local_names.push_back(name);
  }
  return merged;
}

// The mapping's own name, or that of the mapping from which it inherits its rules.
const std::string& ModuleOfRules(const resolve::ResolvedSpec& module) {
  const auto rules = module.FindDefinition("Mapping");
  return rules && module.FindVariable("event") ? module.definition(*rules).module : module.name;
}

// The names and files of the user's modules that `importer` extends, and that are no mappings themselves.
std::vector<std::pair<std::string, std::string>> SpecsExtendedBy(const std::string& importer, const resolve::ResolvedSpec& module,
                                                                 const std::set<std::string>& wanted) {
  const auto imports = module.imports.find(importer);
  std::vector<std::pair<std::string, std::string>> extended;
  for (const std::string& file : module.module_files) {
    const std::string name = fs::path(file).stem().string();
    if (imports != module.imports.end() && imports->second.contains(name) && (wanted.empty() || wanted.contains(name)) &&
        std::ranges::count(module.ImportClosure(name), ModuleOfRules(module)) == 0)
      extended.emplace_back(name, file);
  }
  return extended;
}

// The file of this mapping and of those from which it inherits its rules, the nearest first.
std::vector<std::string> MappingsOf(const resolve::ResolvedSpec& module) {
  std::vector<std::string> files;
  for (const std::string& name : module.ImportClosure(module.name)) {
    if (std::ranges::count(module.ImportClosure(name), ModuleOfRules(module)) == 0) continue;
    std::ranges::copy_if(module.module_files, std::back_inserter(files),
                         [&](const std::string& file) { return fs::path(file).stem() == name; });
  }
  return files;
}

// The nearest of those that has a model file.
std::string MappingWithModel(const resolve::ResolvedSpec& module) {
  for (const std::string& file : MappingsOf(module)) {
    if (!DefaultConfig(file, true).empty()) return file;
  }
  return module.file;
}

// The first is the model file of a check without --config, and inherits from the others.
std::vector<std::string> ModelFilesBeside(const std::vector<std::string>& modules, tla::SourceMap& sources) {
  std::vector<std::string> files;
  for (const std::string& module : modules) {
    for (const bool for_trace : {true, false}) {
      std::string file = DefaultConfig(module, for_trace, &sources);
      if (!file.empty() && std::ranges::count(files, file) == 0) files.push_back(std::move(file));
    }
  }
  return files;
}

// A declaration counts as the mapping's own if it comes from any extended module that is no part of the specification.
std::shared_ptr<const resolve::ResolvedSpec> WithInheritedDeclarations(
    std::shared_ptr<const resolve::ResolvedSpec> module, const std::string& spec_name) {
  const std::vector<std::string> of_spec = module->ImportClosure(spec_name);
  std::shared_ptr<resolve::ResolvedSpec> copy;
  for (const std::string_view name : {"Hidden", "HiddenStep", "LogFields", "LogInit", "Unlogged", "UnreadFields", "IgnoredLines",
                                      "Entities", "EntityStart", "EntityDone", "EntityTick"}) {
    const auto id = module->FindDefinition(name);
    if (!id) continue;
    const resolve::Definition& one = module->definition(*id);
    const bool is_ordinary =
        !one.parameters.empty() || (name == "Hidden" && module->expr(one.body).kind != resolve::ExprKind::kRecord);
    if (is_ordinary || one.module == module->name || std::ranges::count(of_spec, one.module) > 0) continue;
    if (!copy) copy = std::make_shared<resolve::ResolvedSpec>(*module);
    copy->definitions[id->index].module = module->name;
  }
  return copy ? copy : std::move(module);
}

// The user has chosen `used` by --config, so what only `file` checks is merely listed.
OtherModel ChecksLeftOut(const std::string& file, const std::string& used) {
  return {.file = fs::path(file).filename().string(), .left_out = InheritedChecks({used, file}).names()};
}

// `program` with the variables that only the mapping declares, but for `event`.
std::shared_ptr<const program::Program> Carrying(std::shared_ptr<const program::Program> program,
                                                 const resolve::ResolvedSpec& module) {
  std::optional<program::ExprEditor> editor;
  for (const resolve::Variable& variable : module.variables) {
    if (variable.name == "event" || program->spec->FindVariable(variable.name)) continue;
    if (!editor) editor.emplace(*program);
    const resolve::ExprId name = editor->Variable(editor->AddVariable(variable.name, variable.span), variable.span);
    const resolve::ExprId none = editor->Add({.kind = resolve::ExprKind::kString, .text = observe::kNoValueYet});
    editor->program()->init.push_back(editor->Add(resolve::Builtin::kEqual, {name, none}, variable.span));
    ++editor->program()->carried_count;
  }
  return editor ? editor->program() : std::move(program);
}

// Slice reports a refusal.
std::shared_ptr<const program::Program> Projected(std::shared_ptr<const program::Program> spec,
                                                  tla::Diagnostics& diagnostics) {
  const slice::SpecProof proof = slice::ProveSpecification(*spec);
  if (proof.refusal) return spec;
  if (proof.has_two_ids)
    spec = MakeProgram(slice::WithProjection(*spec, proof.projection), spec->model, true, diagnostics);
  return spec && proof.clock ? slice::WithAddedTick(*spec, *proof.clock) : spec;
}

// For `Id <- ThisEntity`. False: it has added an error.
bool Slice(const program::Program& spec, program::Program& module, const tla::SourceMap& sources,
           tla::Diagnostics& diagnostics) {
  const slice::SpecProof proof = slice::ProveSpecification(spec);
  const slice::MappingProof rules =
      proof.refusal ? slice::MappingProof{.refusal = proof.refusal} : slice::ProveMapping(module, spec, proof);
  if (rules.refusal) {
    rules.refusal->Report(sources, diagnostics);
    return false;
  }
  const std::size_t variable_count = module.spec->variables.size();
  module.spec = slice::WithTickOfRules(module, spec, proof, rules);
  module.spec = slice::WithLineIds(module, rules);
  for (auto& [definition, slot] : module.abstract_slots)
    slot += static_cast<std::uint32_t>(module.spec->variables.size() - variable_count);
  return true;
}

}  // namespace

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
  for (const std::string& folder : SpecFolders(trace_path)) options.library_paths.push_back(folder);
  std::replace(options.library_paths.begin(), options.library_paths.end(), std::string(), std::string("."));
  for (const std::string& file : files) {
    const auto module = LoadSharedSpec(file, options, sources, diagnostics);
    if (!module) continue;
    CheckPatterns(*module, diagnostics);
    CheckIgnoredFiles(*module, diagnostics);
    auto extended = SpecsExtendedBy(module->name, *module, wanted);
    if (extended.empty()) extended = SpecsExtendedBy(ModuleOfRules(*module), *module, wanted);
    if (extended.size() != 1) {
      diagnostics.Add(DiagnosticKind::kLevel, {},
                      {.found = "the mapping " + file + " extends " +
                                (extended.empty() ? "none of the specs" : "several modules that may be the spec"),
                       .expected = "a mapping module begins with EXTENDS and the spec's name; of several, name it with "
                                   "--spec"});
      continue;
    }
    if (const resolve::ResolvedSpec* const other = Find(extended.front().first)) {
      if (fs::equivalent(other->file, file, error)) continue;
      diagnostics.Add(
          DiagnosticKind::kLevel, {},
          {.found = "the mappings " + other->file + " and " + file + " both extend " + extended.front().first,
           .expected = "one mapping for each specification; check the log with each in a call of its own"});
      continue;
    }
    const auto& [spec_name, spec_file] = extended.front();
    modules_.push_back({WithInheritedDeclarations(module, spec_name), spec_name, spec_file});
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

const resolve::ResolvedSpec* MappingFiles::Find(const std::string& spec_name) const {
  const auto found = std::ranges::find(modules_, spec_name, &Module::spec_name);
  return found == modules_.end() ? nullptr : found->module.get();
}

LoadedSpec MappingFiles::LoadProgram(const std::string& spec_file, const std::string& config,
                                     const resolve::ModelOptions& options, tla::SourceMap& sources,
                                     tla::Diagnostics& diagnostics, const std::vector<std::string>& library) const {
  const auto mapping = std::ranges::find(modules_, fs::path(spec_file).stem().string(), &Module::spec_name);
  const resolve::ResolvedSpec* const module = mapping != modules_.end() ? mapping->module.get() : nullptr;
  std::vector<std::string> owners = module != nullptr ? MappingsOf(*module) : std::vector<std::string>();
  owners.push_back(spec_file);
  const std::vector<std::string> files = config.empty() ? ModelFilesBeside(owners, sources) : std::vector{config};
  const std::string used = files.empty() ? "" : files.front();
  const std::string model_owner = module != nullptr ? MappingWithModel(*module) : "";
  const std::string parent = module != nullptr ? ParentConfig(used, model_owner, spec_file, &sources) : "";
  resolve::ModelOptions overlaid = options;
  if (!parent.empty())
    std::ranges::move(InheritedConstants(parent, used, *module, options), std::back_inserter(overlaid.given));
  const tla::Diagnostics before = diagnostics;
  LoadedSpec loaded = load::LoadProgram(spec_file, used, true, overlaid, sources, diagnostics, library);
  std::optional<InheritedChecks> inherited;
  if (files.size() > 1) inherited.emplace(files);
  program::LogWords words;
  if (module != nullptr && loaded.program)
    words = observe::FindLogWords(*loaded.program->spec, *loaded.program->model, module);
  if (loaded.program ? inherited && inherited->is_needed() : module != nullptr && !used.empty()) {
    tla::Diagnostics again = before;
    const auto spec = LoadSharedSpec(spec_file, {.library_paths = library}, sources, again);
    if (!spec) return loaded;
    // A model file may name definitions of the mapping.
    const auto is_of_mapping = [&](const std::string& name) {
      return module->FindDefinition(name) && !spec->FindDefinition(name);
    };
    const bool needs_module =
        module != nullptr && (!loaded.program || std::ranges::any_of(inherited->names(), is_of_mapping));
    const resolve::ResolvedSpec& names = needs_module ? *module : *spec;
    auto model = WithBehaviorOf(parent, resolve::LoadModel(used, names, overlaid, sources, again), names);
    if (model && inherited) model = inherited->AddTo(*model, names, sources, again);
    if (model && module != nullptr) words = observe::FindLogWords(*spec, *model, module);
    const auto checked = needs_module ? WithDefinitionsOf(*observe::WithLogWords(*module, *spec, words), *spec) : spec;
    loaded.program = model ? MakeProgram(checked, model, true, again) : nullptr;
    diagnostics = std::move(again);
  }
  if (inherited && loaded.program && !parent.empty())
    inherited->ListReplacements(parent, *loaded.program->model, *module);
  if (inherited) {
    loaded.other_model = inherited->report();
  } else if (!parent.empty()) {
    loaded.other_model = ChecksLeftOut(parent, used);
  }
  if (module == nullptr) return loaded;
  if (config.empty()) loaded.mapping_config = DefaultConfig(model_owner, true);
  if (loaded.program && slice::IsSliced(*loaded.program)) loaded.program = Projected(loaded.program, diagnostics);
  if (!loaded.program) return loaded;
  auto program = std::make_shared<program::Program>(*loaded.program);
  program->log_words = std::make_shared<const program::LogWords>(std::move(words));
  loaded.program = Carrying(std::move(program), *module);
  return loaded;
}

std::unique_ptr<observe::Mapping> MappingFiles::Bind(const LoadedSpec& loaded, const trace::Header& header,
                                                     const eval::EvalOptions& options, tla::SourceMap& sources,
                                                     tla::Diagnostics& diagnostics) const {
  const auto found = std::ranges::find(modules_, loaded.program->spec->name, &Module::spec_name);
  if (found == modules_.end()) return nullptr;
  const resolve::ModelOptions model_options = ModelOptionsOf(header, *loaded.program->model);
  const auto own = loaded.config_file.empty()
                       ? resolve::DefaultModel(*found->module, model_options, sources, diagnostics)
                       : resolve::LoadModel(loaded.config_file, *found->module, model_options, sources, diagnostics);
  const auto model =
      WithBehaviorOf(ParentConfig(loaded.config_file, MappingWithModel(*found->module), loaded.spec_file), own, *found->module);
  if (!model) return nullptr;
  const auto words = std::make_shared<const program::LogWords>(observe::ModelValueNames(*loaded.program, header));
  const auto rewritten = observe::WithLogWords(*found->module, *loaded.program->spec, *words);
  const auto built = program::BuildProgram(slice::WithThisEntity(observe::WithLineVariables(rewritten)), model, diagnostics);
  if (!built) return nullptr;
  auto module = std::make_shared<program::Program>(*built);
  module->words_as_read = loaded.program->words_as_read;  // CHOOSE takes what it takes in the specification
  module->log = loaded.program->log;
  module->log_words = words;
  if (slice::IsSliced(*module) && !Slice(*loaded.program, *module, sources, diagnostics)) return nullptr;
  return observe::Mapping::Make(loaded.program, module, header, options, diagnostics);
}

}  // namespace kelpie::load
