#include "checker/load/second_model.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "tla/resolve/modules.h"
#include "trace/value/text.h"

namespace kelpie::load {

namespace {

using syntax::ModelFile;
using syntax::ModelName;
using syntax::ModelValue;

std::optional<ModelFile> ReadModelFile(const std::string& path, tla::SourceMap& sources,
                                       tla::Diagnostics& diagnostics) {
  std::optional<std::string> text =
      resolve::ReadFile(path, resolve::ModelOptions().file_size_bytes_max, {}, diagnostics);
  if (!text) return std::nullopt;
  ModelFile file = syntax::ParseModelFile(sources.Add(path, std::move(*text)), sources, diagnostics);
  return diagnostics.has_errors() ? std::nullopt : std::optional(std::move(file));
}

std::optional<ModelFile> ReadModelFile(const std::string& path) {
  tla::SourceMap sources;
  tla::Diagnostics diagnostics;
  return ReadModelFile(path, sources, diagnostics);
}

// The constants and definitions that the file gives a value or a replacement.
std::set<std::string> AssignedNames(const ModelFile& file) {
  std::set<std::string> names;
  for (const syntax::ModelAssignment& one : file.assignments) names.insert(one.name.text);
  return names;
}

// Adds the formulas that the file lists and the model lacks. `first`: the file of the model.
bool AddListedChecks(const std::string& path, const std::string& first, const resolve::ResolvedSpec& spec,
                     resolve::Model& model, tla::SourceMap& sources, tla::Diagnostics& diagnostics) {
  const ModelFile file = ReadModelFile(path, sources, diagnostics).value_or(ModelFile());
  const std::string hint = first + " inherits the formulas of this file; to check without them, give --config " + first;
  const auto add = [&](const std::vector<ModelName>& names, resolve::Level level_max, const char* expected,
                       std::vector<resolve::DefinitionId>& checks) {
    for (const ModelName& name : names) {
      const std::optional<resolve::DefinitionId> id = spec.FindDefinition(name.text);
      if (!id) {
        diagnostics.Add(tla::DiagnosticKind::kModelUnknownName, name.span,
                        {.found = name.text, .expected = "its definitions here", .hint = hint});
      } else if (!spec.definition(*id).parameters.empty() || spec.definition(*id).level > level_max) {
        diagnostics.Add(tla::DiagnosticKind::kLevel, name.span,
                        {.found = "`" + name.text + "` cannot be checked here", .expected = expected, .hint = hint});
      } else if (std::ranges::count(checks, *id) == 0) {
        checks.push_back(*id);
      }
    }
  };
  add(file.invariants, resolve::Level::kState, "an invariant is a state predicate without parameters",
      model.invariants);
  add(file.properties, resolve::Level::kTemporal, "a property has no parameters", model.properties);
  return !diagnostics.has_errors();
}

std::string WrittenText(const ModelValue& value) {
  if (value.kind == ModelValue::Kind::kBool) return value.integer != 0 ? "TRUE" : "FALSE";
  if (value.kind == ModelValue::Kind::kString) return "\"" + value.text + "\"";
  if (value.kind != ModelValue::Kind::kSet) return value.text.empty() ? std::to_string(value.integer) : value.text;
  return "{" + trace::Joined(value.elements, ", ", WrittenText) + "}";
}

}  // namespace

bool IsInheritable(const syntax::ModelAssignment& assignment, const resolve::ResolvedSpec& spec) {
  return assignment.value && assignment.arguments.empty() && !assignment.module &&
         spec.FindConstant(assignment.name.text);
}

std::string ParentConfig(const std::string& config, const std::string& mapping_file, const std::string& spec_file,
                         tla::SourceMap* sources) {
  std::error_code ignored;
  const bool is_own =
      !config.empty() && std::filesystem::equivalent(config, DefaultConfig(mapping_file, true), ignored);
  return is_own ? DefaultConfig(spec_file, true, sources) : "";
}

std::shared_ptr<const resolve::Model> WithBehaviorOf(const std::string& file,
                                                     std::shared_ptr<const resolve::Model> model,
                                                     const resolve::ResolvedSpec& spec) {
  if (!model || file.empty() || model->specification || model->init || model->next) return model;
  const auto find = [&](const std::vector<ModelName>& names, resolve::Level level_max) {
    const auto id = names.size() == 1 ? spec.FindDefinition(names.front().text) : std::nullopt;
    return id && spec.definition(*id).parameters.empty() && spec.definition(*id).level <= level_max ? id : std::nullopt;
  };
  const ModelFile original = ReadModelFile(file).value_or(ModelFile());
  auto whole = std::make_shared<resolve::Model>(*model);
  whole->specification = find(original.specification, resolve::Level::kTemporal);
  whole->init = find(original.init, resolve::Level::kState);
  whole->next = find(original.next, resolve::Level::kAction);
  return whole;
}

std::vector<std::string> InheritedConstants(const std::string& file, const std::string& own,
                                            const resolve::ResolvedSpec& spec, const resolve::ModelOptions& options) {
  std::set<std::string> assigned = options.constants_supplied;
  for (const std::string& given : options.given) assigned.insert(given.substr(0, given.find_first_of("=< ")));
  assigned.merge(AssignedNames(ReadModelFile(own).value_or(ModelFile())));
  std::vector<std::string> inherited;
  const ModelFile original = ReadModelFile(file).value_or(ModelFile());
  for (const syntax::ModelAssignment& one : original.assignments) {
    const std::string& name = one.name.text;
    if (IsInheritable(one, spec) && !assigned.contains(name)) inherited.push_back(name + "=" + WrittenText(*one.value));
  }
  return inherited;
}

InheritedChecks::InheritedChecks(std::vector<std::string> files)
    : files_(std::move(files)), first_(ReadModelFile(files_.front()).value_or(ModelFile())) {
  std::vector<std::string> givers;
  for (const std::string& path : std::span(files_).subspan(1)) {
    const std::optional<ModelFile> file = ReadModelFile(path);
    has_invalid_file_ = has_invalid_file_ || !file;
    if (!file) continue;
    const std::size_t known_count = names_.size();
    for (const auto checks : {&ModelFile::invariants, &ModelFile::properties}) {
      for (const ModelName& name : (*file).*checks) {
        if (std::ranges::count(first_.*checks, name.text, &ModelName::text) + std::ranges::count(names_, name.text) ==
            0)
          names_.push_back(name.text);
      }
    }
    if (names_.size() > known_count) givers.push_back(path);
  }
  report_ = {.file = trace::Joined(givers, " or "), .added = names_};
}

void InheritedChecks::ListReplacements(const std::string& parent, const resolve::Model& model,
                                       const resolve::ResolvedSpec& spec) {
  if (!first_.specification.empty() || !first_.init.empty() || !first_.next.empty()) return;
  if (report_.file.empty()) report_.file = parent;
  const std::set<std::string> own = AssignedNames(first_);
  for (const std::string& name : AssignedNames(ReadModelFile(parent).value_or(ModelFile()))) {
    if (!own.contains(name) && !model.given.contains(name) && !spec.FindConstant(name))
      report_.left_out.push_back("the replacement of " + name);
  }
}

std::shared_ptr<const resolve::Model> InheritedChecks::AddTo(const resolve::Model& model,
                                                             const resolve::ResolvedSpec& spec, tla::SourceMap& sources,
                                                             tla::Diagnostics& diagnostics) {
  auto all = std::make_shared<resolve::Model>(model);
  for (const std::string& path : std::span(files_).subspan(1)) {
    tla::SourceMap own_sources;
    tla::Diagnostics own_diagnostics;
    if (AddListedChecks(path, files_.front(), spec, *all, own_sources, own_diagnostics)) continue;
    // The file joins the sources of the check only for its errors.
    (void)AddListedChecks(path, files_.front(), spec, *all, sources, diagnostics);
    return nullptr;
  }
  return all;
}

}  // namespace kelpie::load
