#include "checker/load/second_model.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "tla/resolve/modules.h"
#include "trace/value/text.h"

namespace kelpie::load {

namespace {

using syntax::ModelFile;
using syntax::ModelName;
using syntax::ModelValue;

std::optional<ModelFile> ReadModelFile(const std::string& path) {
  tla::SourceMap sources;
  tla::Diagnostics diagnostics;
  std::optional<std::string> text =
      resolve::ReadFile(path, resolve::ModelOptions().file_size_bytes_max, {}, diagnostics);
  if (!text) return std::nullopt;
  ModelFile file = syntax::ParseModelFile(sources.Add(path, std::move(*text)), sources, diagnostics);
  return diagnostics.has_errors() ? std::nullopt : std::optional(std::move(file));
}

// Equal values have equal texts, in whatever order a set is written.
std::string ComparableText(const ModelValue& value) {
  std::set<std::string> elements;
  for (const ModelValue& element : value.elements) elements.insert(ComparableText(element));
  std::string text = std::to_string(static_cast<int>(value.kind)) + ":" + std::to_string(value.integer) + ":" +
                     std::to_string(value.text.size()) + ":" + value.text + "{";
  for (const std::string& element : elements) text += element;
  return text + "}";
}

// By the name of a constant or definition: what the file says of it.
std::map<std::string, std::set<std::string>> AssignmentsOf(const ModelFile& file) {
  std::map<std::string, std::set<std::string>> all;
  for (const syntax::ModelAssignment& one : file.assignments) {
    std::string text = one.module ? one.module->text : "";
    for (const ModelValue& argument : one.arguments) text += ComparableText(argument);
    text += one.value ? "=" + ComparableText(*one.value) : "<-" + one.replacement.value_or(one.name).text;
    all[one.name.text].insert(std::move(text));
  }
  return all;
}

// Empty: the file names none.
std::string BehaviorOf(const ModelFile& file) {
  std::string text;
  for (const auto* names : {&file.specification, &file.init, &file.next}) {
    for (const ModelName& name : *names) text += (text.empty() ? "" : " and ") + name.text;
  }
  return text;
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
  for (const auto& [name, texts] : AssignmentsOf(ReadModelFile(own).value_or(ModelFile()))) assigned.insert(name);
  std::vector<std::string> inherited;
  const ModelFile original = ReadModelFile(file).value_or(ModelFile());
  for (const syntax::ModelAssignment& one : original.assignments) {
    const std::string& name = one.name.text;
    if (IsInheritable(one, spec) && !assigned.contains(name)) inherited.push_back(name + "=" + WrittenText(*one.value));
  }
  return inherited;
}

SecondModel::SecondModel(const std::string& file, const std::string& first)
    : first_(ReadModelFile(first).value_or(ModelFile())), first_name_(first), report_{file} {
  if (std::optional<ModelFile> own = ReadModelFile(file)) {
    own_ = std::move(*own);
  } else {
    report_.unused.emplace_back("it is no valid model file");
  }
}

std::vector<std::string> SecondModel::ExtraChecks() const {
  std::vector<std::string> extra;
  for (const auto checks : {&ModelFile::invariants, &ModelFile::properties}) {
    for (const ModelName& name : own_.*checks) {
      if (std::ranges::count(first_.*checks, name.text, &ModelName::text) == 0) extra.push_back(name.text);
    }
  }
  return extra;
}

void SecondModel::ListReplacements(const resolve::Model& model, const resolve::ResolvedSpec& spec) {
  if (!BehaviorOf(first_).empty()) return;
  const auto first = AssignmentsOf(first_);
  for (const auto& [name, texts] : AssignmentsOf(own_)) {
    if (!first.contains(name) && !model.given.contains(name) && !spec.FindConstant(name))
      report_.left_out.push_back("the replacement of " + name);
  }
}

std::shared_ptr<const resolve::Model> SecondModel::AddChecks(const resolve::Model& model,
                                                             const resolve::ResolvedSpec& spec) {
  auto both = std::make_shared<resolve::Model>(model);
  const auto add = [&](const std::vector<ModelName>& names, const char* keyword, resolve::Level level_max,
                       std::vector<resolve::DefinitionId>& checks) {
    for (const ModelName& name : names) {
      const std::optional<resolve::DefinitionId> id = spec.FindDefinition(name.text);
      if (id && std::ranges::find(checks, *id) != checks.end()) continue;
      if (id && spec.definition(*id).parameters.empty() && spec.definition(*id).level <= level_max) {
        checks.push_back(*id);
        report_.added.push_back(name.text);
      } else {
        report_.unused.push_back(std::string("its ") + keyword + " " + name.text +
                                 (id ? " cannot be checked as one" : " is not defined"));
      }
    }
  };
  add(own_.invariants, "INVARIANT", resolve::Level::kState, both->invariants);
  add(own_.properties, "PROPERTY", resolve::Level::kTemporal, both->properties);
  return both;
}

void SecondModel::CompareSettings(const resolve::Model& model, const resolve::ModelOptions& options) {
  const std::string behavior = BehaviorOf(own_);
  if (!behavior.empty() && behavior != BehaviorOf(first_))
    report_.unused.push_back("its behavior is " + behavior + ", and that of " + first_name_ + " was checked");
  auto own = AssignmentsOf(own_);
  auto first = AssignmentsOf(first_);
  // A whole model also differs by a definition that only the first one replaces.
  for (const auto& [name, texts] : first) {
    if (!behavior.empty()) own.try_emplace(name);
  }
  std::string differing;
  for (const auto& [name, texts] : own) {
    if (texts == first[name] || options.constants_supplied.contains(name) || model.given.contains(name)) continue;
    differing += (differing.empty() ? "" : ", ") + name;
  }
  if (!differing.empty())
    report_.unused.push_back("it differs in " + differing + " from " + first_name_ + ", which counted");
}

}  // namespace kelpie::load
